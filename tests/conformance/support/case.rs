//! A conformance case. A driver sees all given values but only the names of the expected ones, so
//! it cannot echo the expectation.

use std::cell::RefCell;
use std::collections::BTreeSet;

use serde_json::{Map, Value};

/// Keys of `expect` that hold prose and are not compared.
pub(crate) const PROSE: &[&str] = &["note", "rule", "effect", "reason", "bound", "naive_failure"];

/// Reason why a case has no comparable result.
#[derive(Debug)]
pub(crate) enum Trouble {
    /// No driver supports this form or a part of it.
    Unsupported(String),
    /// The feature is not simulated.
    Pending(&'static str),
    /// An expectation, or a condition that the case states, does not hold.
    Wrong(String),
}

impl Trouble {
    pub(crate) fn unsupported<T>(what: impl Into<String>) -> Result<T, Self> {
        Err(Self::Unsupported(what.into()))
    }
}

/// A case.
pub(crate) struct Case {
    pub id: String,
    pub area: String,
    pub when: String,
    given: Map<String, Value>,
    expect: Map<String, Value>,
    read: RefCell<BTreeSet<String>>,
}

impl Case {
    /// Reads one element of the collection.
    pub(crate) fn parse(value: &Value) -> Result<Self, String> {
        let text = |key: &str| match value.get(key) {
            Some(Value::String(text)) => Ok(text.clone()),
            _ => Err(format!("no text `{key}` in {value}")),
        };
        let object = |key: &str| match value.get(key) {
            Some(Value::Object(map)) => Ok(map.clone()),
            _ => Err(format!("no object `{key}` in {value}")),
        };
        Ok(Self {
            id: text("id")?,
            area: text("area")?,
            when: text("when")?,
            given: object("given")?,
            expect: object("expect")?,
            read: RefCell::default(),
        })
    }

    /// The expected values, for the comparison only.
    pub(crate) fn expectations(&self) -> &Map<String, Value> {
        &self.expect
    }

    /// Whether `when` contains these words, ignoring case.
    pub(crate) fn says(&self, words: &str) -> bool {
        self.when.to_lowercase().contains(&words.to_lowercase())
    }

    /// Whether a key is given.
    pub(crate) fn has(&self, key: &str) -> bool {
        self.given.contains_key(key)
    }

    /// Whether a key is expected.
    pub(crate) fn asks(&self, key: &str) -> bool {
        self.expect.contains_key(key)
    }

    /// The expected keys, without prose.
    pub(crate) fn asked(&self) -> impl Iterator<Item = &str> {
        self.expect.keys().map(String::as_str).filter(|key| !PROSE.contains(key))
    }

    /// The names inside an expected object.
    pub(crate) fn asked_in(&self, key: &str) -> Vec<&str> {
        match self.expect.get(key) {
            Some(Value::Object(map)) => map.keys().map(String::as_str).collect(),
            _ => Vec::new(),
        }
    }

    /// How many elements an expected list has.
    pub(crate) fn asked_len(&self, key: &str) -> Option<usize> {
        self.expect.get(key)?.as_array().map(Vec::len)
    }

    /// The given value, without counting it as used: for recognising a form.
    pub(crate) fn peek(&self, key: &str) -> Option<&Value> {
        self.given.get(key)
    }

    /// The given keys.
    pub(crate) fn given_keys(&self) -> impl Iterator<Item = &str> {
        self.given.keys().map(String::as_str)
    }

    /// Whether any given text, or `when`, contains these words, ignoring case.
    pub(crate) fn mentions(&self, words: &str) -> bool {
        let words = words.to_lowercase();
        let texts = self.given.values().filter_map(Value::as_str);
        self.says(&words) || texts.into_iter().any(|text| text.to_lowercase().contains(&words))
    }

    /// The given value, if there is one. The key counts as used, so the value must be.
    #[must_use]
    pub(crate) fn get(&self, key: &str) -> Option<&Value> {
        let value = self.given.get(key)?;
        self.read.borrow_mut().insert(key.to_owned());
        Some(value)
    }

    /// The given value.
    pub(crate) fn value(&self, key: &str) -> Result<&Value, Trouble> {
        self.get(key).ok_or_else(|| Trouble::Unsupported(format!("`{key}` is not given")))
    }

    /// A given integer.
    pub(crate) fn int(&self, key: &str) -> Result<i64, Trouble> {
        let value = self.value(key)?;
        value.as_i64().ok_or_else(|| Trouble::Unsupported(format!("`{key}` is not a whole number")))
    }

    /// A given integer of a narrower type.
    pub(crate) fn number<T: TryFrom<i64>>(&self, key: &str) -> Result<T, Trouble> {
        let value = self.int(key)?;
        T::try_from(value).map_err(|_| Trouble::Unsupported(format!("`{key}` is out of range")))
    }

    /// A given integer, or the default.
    pub(crate) fn int_or(&self, key: &str, otherwise: i64) -> Result<i64, Trouble> {
        if self.has(key) { self.int(key) } else { Ok(otherwise) }
    }

    /// A given boolean, or the default.
    pub(crate) fn flag_or(&self, key: &str, otherwise: bool) -> Result<bool, Trouble> {
        match self.get(key) {
            None => Ok(otherwise),
            Some(Value::Bool(value)) => Ok(*value),
            Some(_) => Trouble::unsupported(format!("`{key}` is neither true nor false")),
        }
    }

    /// A given text.
    pub(crate) fn text(&self, key: &str) -> Result<&str, Trouble> {
        let value = self.value(key)?;
        value.as_str().ok_or_else(|| Trouble::Unsupported(format!("`{key}` is not a text")))
    }

    /// A given list.
    pub(crate) fn list(&self, key: &str) -> Result<&[Value], Trouble> {
        match self.value(key)? {
            Value::Array(list) => Ok(list),
            _ => Trouble::unsupported(format!("`{key}` is not a list")),
        }
    }

    /// A given list of integers.
    pub(crate) fn ints(&self, key: &str) -> Result<Vec<i64>, Trouble> {
        let read = |value: &Value| value.as_i64();
        let all: Option<Vec<i64>> = self.list(key)?.iter().map(read).collect();
        all.ok_or_else(|| Trouble::Unsupported(format!("`{key}` is not a list of whole numbers")))
    }

    /// A given list of texts.
    pub(crate) fn texts(&self, key: &str) -> Result<Vec<&str>, Trouble> {
        let all: Option<Vec<&str>> = self.list(key)?.iter().map(Value::as_str).collect();
        all.ok_or_else(|| Trouble::Unsupported(format!("`{key}` is not a list of texts")))
    }

    /// A given object.
    pub(crate) fn object(&self, key: &str) -> Result<&Map<String, Value>, Trouble> {
        let value = self.value(key)?;
        value.as_object().ok_or_else(|| Trouble::Unsupported(format!("`{key}` is not an object")))
    }

    /// Fails if the key is given with another value. For conditions that the simulation fixes.
    pub(crate) fn must_be(&self, key: &str, value: impl Into<Value>) -> Result<(), Trouble> {
        let value = value.into();
        match self.get(key) {
            Some(given) if *given != value => {
                Err(Trouble::Wrong(format!("`{key}`: given {given}, the core has {value}")))
            }
            _ => Ok(()),
        }
    }

    /// Fails as unsupported if the key is given with another value. For conditions that select a
    /// form.
    pub(crate) fn only_if(&self, key: &str, value: impl Into<Value>) -> Result<(), Trouble> {
        let value = value.into();
        match self.get(key) {
            Some(given) if *given != value => Trouble::unsupported(format!("`{key}` = {given}")),
            _ => Ok(()),
        }
    }

    /// The integers in `when`, in order; `a..b` expands to the whole range.
    pub(crate) fn numbers_said(&self) -> Vec<i64> {
        numbers_in(&self.when)
    }

    /// Given keys that the driver never read.
    pub(crate) fn unread(&self) -> Vec<String> {
        let read = self.read.borrow();
        self.given.keys().filter(|key| !read.contains(*key)).cloned().collect()
    }
}

/// The integers in a text; `a..b` expands to the whole range. Digits within a word (`q0`, `4.x`)
/// are ignored.
pub(crate) fn numbers_in(text: &str) -> Vec<i64> {
    let mut found = Vec::new();
    for word in text.split(|c: char| c.is_whitespace() || "(),;[]=".contains(c)) {
        if let Some((from, to)) = word.split_once("..") {
            if let (Ok(from), Ok(to)) = (from.parse::<i64>(), to.parse::<i64>()) {
                found.extend(from..=to);
            }
        } else if let Ok(number) = word.parse() {
            found.push(number);
        }
    }
    found
}
