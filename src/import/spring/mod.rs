//! Spring's configuration: the merged properties of all inputs, with profiles and placeholders.

mod starter;
mod stream;

use std::collections::BTreeMap;

use crate::properties::{pairs, Pair};
use crate::reader::{excerpt, relaxed, At, Reader};
use crate::{yaml, Status};

/// The most placeholders that one value may need.
const MAX_PLACEHOLDERS: usize = 8;
const MAX_VALUE_BYTES: usize = 1_024;
const MAX_PROFILES: usize = 8;
const NO_PROFILE: &str = "none";

/// Words in the keys of addresses and credentials.
const PRIVATE: [&str; 6] = ["nameserver", "namesrv", "endpoint", "key", "secret", "password"];

/// The properties, by their relaxed keys.
#[derive(Default)]
pub(crate) struct Properties(BTreeMap<String, Pair>);

impl Properties {
    pub(crate) fn collect(inputs: &[String], reader: &mut Reader<'_>) -> Self {
        let mut documents = Vec::new();
        for (index, input) in inputs.iter().enumerate() {
            let mut own = pairs(index, input);
            own.retain(|pair| {
                pair.key.contains('.') && !pair.key.contains('(') && !pair.value.is_empty()
            });
            documents.push(own);
            documents.extend(yaml::documents(index, input, reader));
        }
        let value = |document: &[Pair], keys: &[&str]| {
            let pair = document.iter().rfind(|pair| keys.contains(&&*relaxed(&pair.key)))?;
            Some(excerpt(pair.value.trim()))
        };
        let profile = |document: &[Pair]| {
            value(document, &["spring.config.activate.onprofile", "spring.profiles"])
        };
        let mut profiles: Vec<String> =
            documents.iter().filter_map(|document| profile(document)).collect();
        profiles.dedup();
        let active = documents
            .iter()
            .rev()
            .find_map(|document| value(document, &["spring.profiles.active"]));
        let active = match active.filter(|active| !active.contains("${")) {
            Some(active) => active,
            None if profiles.is_empty() => String::new(),
            None => {
                let named = profiles.iter().take(MAX_PROFILES).map(String::as_str);
                let choices: Vec<&str> = [NO_PROFILE].into_iter().chain(named).collect();
                reader.ask("profile".into(), reader.text.ask_profile().into(), &choices)
            }
        };
        // A profile's values take precedence wherever they stand.
        documents.sort_by_key(|document| profile(document).is_some());
        let mut all = Self::default();
        for document in documents {
            match (profile(&document), document.first()) {
                (Some(profile), Some(first))
                    if !active.split(',').any(|one| one.trim() == profile) =>
                {
                    reader.note(
                        Status::Ignored,
                        Some(first.at),
                        reader.text.inactive_profile(&profile),
                    );
                }
                _ => all.0.extend(document.into_iter().map(|pair| (relaxed(&pair.key), pair))),
            }
        }
        all
    }

    /// Replaces each `${name}` and `${name:default}`. Reports a name without a value.
    pub(crate) fn resolve(&self, value: &str, at: At, reader: &mut Reader<'_>) -> Option<String> {
        let mut value = value.trim().to_owned();
        for _ in 0..=MAX_PLACEHOLDERS {
            let Some(start) = value.rfind("${") else { return Some(value) };
            let Some(end) = value[start..].find('}').map(|end| start + end) else { break };
            let inner = &value[start + 2..end];
            let (name, default) =
                inner.split_once(':').map_or((inner, None), |(n, d)| (n, Some(d)));
            let found = self.0.get(&relaxed(name)).map(|pair| pair.value.trim());
            // A credential must not become a name by way of a placeholder.
            let is_secret = ["secret", "password", "accesskey", "token"]
                .iter()
                .any(|word| relaxed(name).contains(word));
            let Some(found) =
                found.or(default).filter(|found| !is_secret && found.len() <= MAX_VALUE_BYTES)
            else {
                reader.note(Status::Missing, Some(at), reader.text.placeholder(&excerpt(name)));
                return None;
            };
            value = format!("{}{found}{}", &value[..start], &value[end + 1..]);
        }
        reader.note(Status::Missing, Some(at), reader.text.placeholder(&excerpt(&value)));
        None
    }

    /// Iterates over the properties below a relaxed prefix, with the rest of their keys.
    fn below<'a>(&'a self, prefix: &'a str) -> impl Iterator<Item = (&'a str, &'a Pair)> {
        let from = self.0.range(prefix.to_owned()..);
        from.map_while(move |(key, pair)| Some((key.strip_prefix(prefix)?, pair)))
    }

    /// Returns a property's value, with its placeholders replaced.
    fn get(&self, key: &str, reader: &mut Reader<'_>) -> Option<(String, At)> {
        let pair = self.0.get(key)?;
        Some((self.resolve(&pair.value, pair.at, reader)?, pair.at))
    }

    pub(crate) fn read(&self, reader: &mut Reader<'_>) {
        stream::read(self, reader);
        starter::read(self, reader);
    }
}

/// Reports a key that no reader knows, without its value.
fn skip(pair: &Pair, reader: &mut Reader<'_>) {
    let name = pair.key.rsplit('.').next().unwrap_or_default();
    match PRIVATE.iter().any(|word| relaxed(name).contains(word)) {
        true => reader.left_out(pair.at, reader.text.private()),
        false => reader.left_out(pair.at, reader.text.unknown_key(&excerpt(name))),
    }
}
