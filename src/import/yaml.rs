//! Spring's YAML, flattened to dotted keys.

use saphyr_parser::{Event, Parser};

use crate::properties::Pair;
use crate::reader::{At, Reader};
use crate::Status;

const MAX_DEPTH: usize = 16;
const MAX_KEY_BYTES: usize = 512;

/// Returns the key that a line starts with, as in `spring:` or `spring.application.name: demo`.
fn key(line: &str) -> Option<&str> {
    let (key, rest) = line.split_once(':')?;
    let is_key =
        !key.is_empty() && key.bytes().all(|b| b.is_ascii_alphanumeric() || b".-_".contains(&b));
    (is_key && rest.chars().next().is_none_or(char::is_whitespace)).then_some(key)
}

/// Returns the blocks that can hold RocketMQ's settings, with all other lines left empty.
fn blocks(text: &str) -> Option<String> {
    let indent = |line: &str| line.len() - line.trim_start_matches([' ', '\t']).len();
    let is_root = |line: &&str| {
        key(line.trim_start())
            .is_some_and(|key| matches!(key.split('.').next(), Some("spring" | "rocketmq")))
    };
    // A paste may be indented as a whole.
    let margin = text.lines().filter(is_root).map(indent).min()?;
    let margin = if text.lines().any(|line| key(line).is_some() && line.trim_end().ends_with(':')) {
        0
    } else {
        margin
    };
    let mut is_inside = false;
    let lines = text.lines().map(|line| {
        let line = &line[indent(line).min(margin)..];
        if indent(line) == 0 && !line.trim().is_empty() && !line.starts_with('#') {
            is_inside = key(line).is_some() || line.trim_end() == "---";
        }
        if is_inside {
            line
        } else {
            ""
        }
    });
    Some(lines.flat_map(|line| [line, "\n"]).collect())
}

/// Returns the scalar values of each document. Lists are skipped.
pub(crate) fn documents(input: usize, text: &str, reader: &mut Reader<'_>) -> Vec<Vec<Pair>> {
    let Some(text) = blocks(text) else { return Vec::new() };
    let mut documents: Vec<Vec<Pair>> = Vec::new();
    // For each open mapping, the key whose value is being read; `None` for a list.
    let mut open: Vec<Option<Option<String>>> = Vec::new();
    for event in Parser::new_from_str(&text) {
        let (event, span) = match event {
            Ok(event) => event,
            Err(error) => {
                let at = At::new(input, error.marker().line().saturating_sub(1));
                reader.note(Status::Error, Some(at), reader.text.invalid_yaml(error.info()));
                break;
            }
        };
        let at = At::new(input, span.start.line().saturating_sub(1));
        let ends_value = match (event, open.last_mut()) {
            (Event::DocumentStart(_), _) => {
                documents.push(Vec::new());
                false
            }
            (Event::MappingStart(..), _) => {
                open.push(Some(None));
                false
            }
            (Event::SequenceStart(..), _) => {
                open.push(None);
                false
            }
            (Event::MappingEnd | Event::SequenceEnd, _) => open.pop().is_some(),
            (Event::Scalar(text, ..), Some(Some(key @ None))) => {
                *key = Some(text.into_owned());
                false
            }
            (Event::Scalar(value, ..), _) => {
                let path: Option<Vec<&str>> = open
                    .iter()
                    .map(|key| key.as_ref()?.as_deref().filter(|key| key.len() <= MAX_KEY_BYTES))
                    .collect();
                if let Some((path, document)) = path.zip(documents.last_mut()) {
                    document.push(Pair { key: path.join("."), value: value.into_owned(), at });
                }
                true
            }
            (Event::Alias(_), _) => {
                reader.note(Status::Missing, Some(at), reader.text.yaml_alias().into());
                true
            }
            _ => false,
        };
        if open.len() > MAX_DEPTH {
            reader.note(Status::Error, Some(at), reader.text.too_deep().into());
            break;
        }
        if let (true, Some(Some(key))) = (ends_value, open.last_mut()) {
            *key = None;
        }
    }
    documents
}
