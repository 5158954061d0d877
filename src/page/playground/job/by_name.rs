//! Serde adapters that write a value as its name, for types of crates that do not depend on serde.

use lockstep_analysis::explore::{FaultKind, Goal};
use lockstep_scenario::Parameter;
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serializer};

use crate::i18n::Locale;

pub(super) trait Named: Copy {
    fn name(self) -> &'static str;
    fn of_name(name: &str) -> Option<Self>;
}

macro_rules! named {
    ($($kind:ty),*) => {$(
        impl Named for $kind {
            fn name(self) -> &'static str {
                <$kind>::name(self)
            }

            fn of_name(name: &str) -> Option<Self> {
                <$kind>::of_name(name)
            }
        }
    )*};
}

named!(FaultKind, Goal, Parameter);

impl Named for Locale {
    fn name(self) -> &'static str {
        self.tag()
    }

    fn of_name(name: &str) -> Option<Self> {
        Some(Self::of_tag(name))
    }
}

fn parse<T: Named, E: Error>(name: &str) -> Result<T, E> {
    T::of_name(name).ok_or_else(|| E::custom(format_args!("unknown name `{name}`")))
}

pub(super) fn serialize<T: Named, S: Serializer>(value: &T, to: S) -> Result<S::Ok, S::Error> {
    to.serialize_str(value.name())
}

pub(super) fn deserialize<'de, T: Named, D: Deserializer<'de>>(from: D) -> Result<T, D::Error> {
    parse(&String::deserialize(from)?)
}

/// The same for a list of values.
pub(super) mod list {
    use super::{Deserialize, Deserializer, Named, Serializer, parse};

    pub(crate) fn serialize<T: Named, S: Serializer>(
        values: &[T],
        to: S,
    ) -> Result<S::Ok, S::Error> {
        to.collect_seq(values.iter().map(|value| value.name()))
    }

    pub(crate) fn deserialize<'de, T: Named, D: Deserializer<'de>>(
        from: D,
    ) -> Result<Vec<T>, D::Error> {
        Vec::<String>::deserialize(from)?.iter().map(|name| parse(name)).collect()
    }
}
