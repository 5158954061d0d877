//! Spring's configuration: the merged properties of each module, with profiles and placeholders.

mod profiles;
mod releases;
mod starter;
mod stream;

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

pub(crate) use releases::Starter;
pub(crate) use stream::{Bindings, Declarations};

use crate::Status;
use crate::properties::Pair;
use crate::reader::{Reader, relaxed};
use crate::report::{At, excerpt, is_private};
use crate::source::Input;
use crate::text::Text;

/// The most placeholders that one value may need.
const MAX_PLACEHOLDERS: usize = 8;
const MAX_VALUE_BYTES: usize = 1_024;
/// The prefixes of the keys that are accounted for.
const SCOPE: [&str; 2] = ["rocketmq.", "spring.cloud.stream."];

/// The properties of one module.
#[derive(Default)]
struct Properties {
    /// The values, by their relaxed keys.
    values: BTreeMap<String, Pair>,
    /// The keys that a profile sets, while it is unknown whether that profile is active.
    undecided: BTreeSet<String>,
    /// The keys that have an entry.
    reported: RefCell<BTreeSet<String>>,
}

pub(crate) struct Spring<'a> {
    modules: BTreeMap<&'a str, Properties>,
    releases: releases::Releases<'a>,
}

fn is_in_scope(key: &str) -> bool {
    SCOPE.iter().any(|prefix| key.starts_with(prefix))
}

/// Returns the end of a key, for a message.
fn shown(key: &str) -> String {
    let key = key.strip_prefix("spring.cloud.stream.").unwrap_or(key);
    let start = key.char_indices().rev().take(58).last().map_or(0, |(index, _)| index);
    format!("{}{}", if start > 0 { "…" } else { "" }, excerpt(&key[start..]))
}

impl Properties {
    /// Iterates over the properties below a relaxed prefix, with the rest of their keys.
    fn below<'a>(&'a self, prefix: &str) -> impl Iterator<Item = (&'a str, &'a Pair)> + use<'a> {
        let (from, prefix) = (self.values.range(prefix.to_owned()..), prefix.to_owned());
        from.map_while(move |(key, pair)| Some((key.strip_prefix(&*prefix)?, pair)))
    }

    /// Records that a property is being reported.
    fn claim<'a>(&self, pair: &'a Pair) -> &'a Pair {
        self.reported.borrow_mut().insert(relaxed(&pair.key));
        pair
    }

    fn is_claimed(&self, pair: &Pair) -> bool {
        self.reported.borrow().contains(&relaxed(&pair.key))
    }

    /// Returns a property that the caller reports.
    fn take(&self, key: &str) -> Option<&Pair> {
        self.values.get(key).map(|pair| self.claim(pair))
    }
}

impl<'a> Spring<'a> {
    pub(crate) fn collect(inputs: &'a [Input<'a>], reader: &mut Reader<'_>) -> Self {
        Self { modules: profiles::merge(inputs, reader), releases: releases::Releases::of(inputs) }
    }

    /// Looks a key up in a module or else in the others, if those that have it agree.
    fn find<'s>(&'s self, module: &str, key: &str) -> Option<(&'s Properties, &'s Pair)> {
        let lookup = |all: &'s Properties| all.values.get(key).map(|pair| (all, pair));
        if let Some(own) = self.modules.get(module).and_then(lookup) {
            return Some(own);
        }
        let mut others = self.modules.values().filter_map(lookup);
        others.next().filter(|(_, first)| others.all(|(_, other)| other.value == first.value))
    }

    pub(crate) fn has(&self, module: &str, key: &str) -> bool {
        self.find(module, &relaxed(key)).is_some()
    }

    /// Replaces each `${name}` and `${name:default}`. Reports a name without a value.
    pub(crate) fn resolve(
        &self,
        module: &str,
        text: Text,
        at: At,
        reader: &mut Reader<'_>,
    ) -> Text {
        let mut value = text.into_inner().trim().to_owned();
        for _ in 0..MAX_PLACEHOLDERS {
            let Some((start, end)) = value
                .rfind("${")
                .and_then(|start| Some((start, start + value[start..].find('}')?)))
            else {
                break;
            };
            let inner = &value[start + 2..end];
            let (name, default) =
                inner.split_once(':').map_or((inner, None), |(n, d)| (n, Some(d)));
            // A placeholder may name an environment variable as it is written.
            let key = relaxed(&if name.contains(char::is_lowercase) {
                name.to_owned()
            } else {
                name.replace('_', ".")
            });
            let found = self.find(module, &key);
            let is_undecided =
                self.modules.get(module).is_some_and(|all| all.undecided.contains(&key));
            // A credential must not become a name by way of a placeholder.
            let is_usable =
                |value: &&str| !is_private(name) && !is_undecided && value.len() <= MAX_VALUE_BYTES;
            let replacement =
                match found.map(|(_, pair)| pair.value.trim()).or(default).filter(is_usable) {
                    Some(replacement) => Text::known(replacement).into_inner(),
                    None => {
                        reader.missing(at, reader.text.placeholder(&excerpt(name)));
                        Text::unknown(&format!("{module} {key}")).into_inner()
                    }
                };
            if let Some((all, pair)) = found.filter(|(all, pair)| {
                is_in_scope(&key) && !is_private(name) && !all.is_claimed(pair)
            }) {
                reader.note(
                    Status::Read,
                    Some(all.claim(pair).at),
                    reader.text.fills_placeholder(&shown(&pair.key)),
                );
            }
            value = format!("{}{replacement}{}", &value[..start], &value[end + 1..]);
        }
        let maven = value.split('@').nth(1).filter(|_| value.matches('@').count() > 1);
        if let Some(name) =
            maven.or(Some(&*value).filter(|value| value.contains("${") || value.contains("#{")))
        {
            reader.missing(at, reader.text.placeholder(&excerpt(name)));
            return Text::unknown(&value);
        }
        Text::from_inner(value)
    }

    /// Returns a property's value, with its placeholders replaced.
    fn value(&self, module: &str, pair: &Pair, reader: &mut Reader<'_>) -> Text {
        self.resolve(module, Text::known(&pair.value), pair.at, reader)
    }

    /// Reads the keys of the starters, and reports all that no reader has used.
    pub(crate) fn read_starter(&self, reader: &mut Reader<'_>) {
        for (module, all) in &self.modules {
            starter::read(self, module, all, reader);
            let in_scope = all.values.iter().filter(|(key, _)| is_in_scope(key));
            for (_, pair) in in_scope.filter(|(_, pair)| !all.is_claimed(pair)) {
                skip(pair, reader);
            }
        }
    }
}

/// Reports a key that no reader knows, without its value.
fn skip(pair: &Pair, reader: &mut Reader<'_>) {
    match misspelt_key(pair) {
        Some(key) => reader.ignored(pair.at, reader.text.missing_space(&excerpt(key))),
        None => reader.skip(&shown(&pair.key), pair.at),
    }
}

/// Returns the key at the start of a value, if YAML took it for text because of its colon.
fn misspelt_key(pair: &Pair) -> Option<&str> {
    let sections = ["push", "pull", "consumer", "producer"];
    let is_section = sections.iter().any(|name| pair.key.rsplit('.').next() == Some(name));
    let (key, _) = pair.value.split_once([':', '：']).filter(|_| is_section)?;
    key.chars().all(|c| c.is_ascii_alphabetic() || c == '-').then_some(key)
}
