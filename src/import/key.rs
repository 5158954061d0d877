//! The parts of a send's key, by which the keys of two sends are compared.

use std::collections::BTreeSet;

use crate::reader::relaxed;
use crate::words::Words;

/// Endings of the names of values that differ between the messages of one entity.
const PER_MESSAGE: Words = Words(
    "eventid messageid msgid traceid requestid spanid nonce time timestamp millis createdat \
     updatedat occurredat seq seqno sequence version status state type kind action operation step \
     stage phase tag tags priority amount price quantity event eventname message msg payload \
     body json content text date hour minute attempt",
);
/// Names that do not show which entity they identify.
pub(crate) const GENERIC: Words =
    Words("id key hashkey shardingkey shardkey partitionkey orderkey group messagegroup arg");

/// It is only compared, and never shown.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct KeyParts {
    /// The relaxed names of the parameters and properties that it is made from.
    pub names: BTreeSet<String>,
    /// Its literals, and the methods that change its value.
    pub constants: BTreeSet<String>,
    /// Whether it is a string, if that is known. A number has another hash code than its digits.
    pub is_string: Option<bool>,
}

/// The degree to which the messages of one entity share a key. The worst is the greatest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Stability {
    Stable,
    Unknown,
    Changing,
}

impl Stability {
    pub(crate) fn of_name(name: &str) -> Self {
        let name = relaxed(name);
        if PER_MESSAGE.iter().any(|ending| name.ends_with(ending)) {
            Self::Unknown
        } else {
            Self::Stable
        }
    }

    /// Judges a binding's `partition-key-expression`. Only a property or a header is understood.
    pub(crate) fn of_expression(expression: &str) -> Self {
        let is_path =
            expression.trim().chars().all(|c| c.is_alphanumeric() || "._-[]'\"()".contains(c));
        match expression_words(expression)[..] {
            // Source: Spring's `MessageHeaders`.
            ["headers", "id" | "timestamp"] => Self::Changing,
            ["headers" | "payload", .., last]
                if is_path && !["hashCode", "toString"].contains(&last) =>
            {
                Self::of_name(last)
            }
            [only] if only.parse::<u32>().is_ok() => Self::Stable,
            _ if expression.contains("random") => Self::Changing,
            _ => Self::Unknown,
        }
    }
}

/// Returns the names in an expression of Spring's expression language or a Kotlin template.
pub(crate) fn expression_words(expression: &str) -> Vec<&str> {
    let words = expression.split(|c: char| !c.is_alphanumeric() && !"_-".contains(c));
    words.filter(|word| !word.is_empty()).collect()
}

impl KeyParts {
    /// Whether two sends may give one entity different keys.
    pub(crate) fn differs_from(&self, other: &Self, is_same_call: bool) -> bool {
        // The callers of one wrapper may each name an entity by a literal.
        let is_literal_id = |key: &Self| {
            key.names.is_empty()
                && key.constants.iter().any(|text| text.contains(|c: char| c.is_ascii_digit()))
        };
        if is_same_call && (is_literal_id(self) || is_literal_id(other)) {
            return false;
        }

        let is_generic = |key: &Self| key.names.iter().any(|name| GENERIC.has(name));
        self.constants != other.constants
            || self.names.len() != other.names.len()
            || self.is_string.zip(other.is_string).is_some_and(|(one, other)| one != other)
            || self.names != other.names && !is_generic(self) && !is_generic(other)
    }
}
