//! Spring's YAML, flattened to dotted keys.

use std::collections::{BTreeMap, BTreeSet};

use saphyr_parser::{Event, Parser};

use crate::Status;
use crate::properties::Pair;
use crate::reader::Reader;
use crate::report::At;
use crate::source::{Format, Input};

const MAX_DEPTH: usize = 16;
const MAX_BROKEN_BLOCKS: usize = 3;
const MAX_KEY_BYTES: usize = 512;
/// The most values, and bytes of values, that the aliases of one input may add.
const MAX_COPIES: usize = 10_000;
const MAX_COPIED_BYTES: usize = 1_000_000;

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
            is_inside = key(line).is_some() || line.starts_with("---");
        }
        if is_inside { line } else { "" }
    });
    Some(lines.flat_map(|line| [line, "\n"]).collect())
}

/// Quotes the values that start with a Maven placeholder, which is replaced before YAML is parsed.
fn with_quoted_placeholders(text: &str) -> String {
    let quoted = |line: &str| {
        let start = line
            .find(": @")
            .or_else(|| line.find("- @"))
            .filter(|at| !line[..*at].contains(['"', '\'', '#']))?;
        let value = line[start + 2..].split(" #").next()?.trim_end();
        Some(format!("{}'{}'", &line[..start + 2], value.replace('\'', "''")))
    };
    text.lines().map(|line| quoted(line).unwrap_or_else(|| line.to_owned()) + "\n").collect()
}

/// Empties the top-level blocks that have a syntax error and do not concern RocketMQ. Spring's
/// parser accepts some that this one does not.
fn without_broken_blocks(mut text: String, input: &Input<'_>, reader: &mut Reader<'_>) -> String {
    for _ in 0..MAX_BROKEN_BLOCKS {
        let Some(error) = Parser::new_from_str(&text).find_map(Result::err) else { break };
        let mut lines: Vec<&str> = text.lines().collect();
        let line = error.marker().line().clamp(1, lines.len().max(1)) - 1;
        let is_start = |index: &usize| {
            lines.get(*index).is_some_and(|line| key(line).is_some() || line.starts_with("---"))
        };
        let start = (0..=line).rfind(is_start).unwrap_or(0);
        let block = start..(line + 1..lines.len()).find(is_start).unwrap_or(lines.len());
        if lines[block.clone()]
            .iter()
            .any(|line| line.starts_with("spring") || line.contains("rocketmq"))
        {
            break;
        }
        reader.left_out(At::new(input.index, line), reader.text.invalid_block(error.info()));
        lines[block].fill("");
        text = lines.join("\n");
    }
    text
}

/// A mapping or a list that is being read.
struct Node {
    /// The key of the value that comes next; `None` in a mapping that waits for a key.
    key: Option<String>,
    is_list: bool,
    anchor: usize,
    /// The values, with keys relative to this node.
    pairs: Vec<Pair>,
    /// The values of `<<`, which the node's own override.
    merged: Vec<Pair>,
    items: usize,
}

impl Node {
    fn new(is_list: bool, anchor: usize) -> Self {
        Self { key: None, is_list, anchor, pairs: Vec::new(), merged: Vec::new(), items: 0 }
    }

    fn add(&mut self, value: Vec<Pair>) {
        let key = self.key.take().unwrap_or_else(|| format!("[{}]", self.items));
        self.items += 1;
        if key == "<<" {
            // The keys of a list of aliases start with its indices.
            return self.merged.extend(value.into_iter().rev().map(|mut pair| {
                if let Some((_, rest)) =
                    pair.key.split_once("].").filter(|_| pair.key.starts_with('['))
                {
                    pair.key = rest.to_owned();
                }
                pair
            }));
        }
        let pairs = value.into_iter().filter(|pair| key.len() + pair.key.len() <= MAX_KEY_BYTES);
        self.pairs.extend(pairs.map(|pair| {
            let dot = if pair.key.is_empty() || pair.key.starts_with('[') { "" } else { "." };
            Pair { key: format!("{key}{dot}{}", pair.key), ..pair }
        }));
    }

    fn finish(mut self) -> Vec<Pair> {
        // Spring binds a list of scalars like a value with commas.
        if self.is_list
            && !self.pairs.is_empty()
            && self.pairs.iter().all(|pair| pair.key.ends_with(']'))
        {
            let value = Vec::from_iter(self.pairs.iter().map(|pair| &*pair.value)).join(",");
            return vec![Pair { key: String::new(), value, at: self.pairs[0].at }];
        }
        // A merge is shallow: a key of the node replaces the merged one with all that is below it.
        let head = |pair: &Pair| pair.key.split('.').next().unwrap_or_default().to_owned();
        let own: BTreeSet<String> = self.pairs.iter().map(head).collect();
        self.merged.retain(|pair| !own.contains(&head(pair)));
        self.merged.append(&mut self.pairs);
        self.merged
    }
}

/// Returns the scalar values of each document.
pub(crate) fn documents(input: &Input<'_>, reader: &mut Reader<'_>) -> Vec<Vec<Pair>> {
    let is_yaml = input.format == Format::Yaml
        || [".yml", ".yaml"].iter().any(|end| input.file_name.ends_with(end));
    let text =
        (input.format == Format::Yaml).then(|| input.text.clone()).or_else(|| blocks(&input.text));
    let Some(text) = text.or_else(|| is_yaml.then(|| input.text.clone())) else {
        return Vec::new();
    };
    let text = without_broken_blocks(with_quoted_placeholders(&text), input, reader);
    // A project's file that does not concern RocketMQ is no reason to fail.
    let is_needed = input.format == Format::Any || text.contains("rocketmq");
    let fail = |reader: &mut Reader<'_>, at: At, text: String| {
        reader.note(if is_needed { Status::Error } else { Status::NotModelled }, Some(at), text);
    };
    let (mut documents, mut open, mut anchors) =
        (Vec::new(), Vec::<Node>::new(), BTreeMap::<usize, Vec<Pair>>::new());
    let (mut copies, mut copied_bytes) = (0, 0);
    let mut close = |open: &mut Vec<Node>, value: Vec<Pair>| match open.last_mut() {
        Some(parent) => parent.add(value),
        None => documents.push(value),
    };
    for event in Parser::new_from_str(&text) {
        let (event, span) = match event {
            Ok(event) => event,
            Err(error) => {
                let at = At::new(input.index, error.marker().line().saturating_sub(1));
                fail(reader, at, reader.text.invalid_yaml(error.info()));
                break;
            }
        };
        let at = At::new(input.index, span.start.line().saturating_sub(1));
        let (value, anchor) = match event {
            Event::MappingStart(anchor, _) | Event::SequenceStart(anchor, _) => {
                if open.len() == MAX_DEPTH {
                    fail(reader, at, reader.text.too_deep().into());
                    break;
                }
                open.push(Node::new(matches!(event, Event::SequenceStart(..)), anchor));
                continue;
            }
            Event::MappingEnd | Event::SequenceEnd => {
                let Some(node) = open.pop() else { continue };
                let anchor = node.anchor;
                (node.finish(), anchor)
            }
            Event::Scalar(text, _, anchor, _) => {
                if let Some(node) =
                    open.last_mut().filter(|node| !node.is_list && node.key.is_none())
                {
                    node.key = Some(text.into_owned());
                    continue;
                }
                (vec![Pair { key: String::new(), value: text.into_owned(), at }], anchor)
            }
            Event::Alias(anchor) => {
                let value = anchors
                    .get(&anchor)
                    .filter(|_| copies < MAX_COPIES && copied_bytes < MAX_COPIED_BYTES);
                if value.is_none() {
                    reader.missing(at, reader.text.yaml_alias());
                }
                let value = value.cloned().unwrap_or_default();
                copies += value.len();
                copied_bytes += value.iter().map(|pair| pair.value.len()).sum::<usize>();
                (value, 0)
            }
            _ => continue,
        };
        if anchor > 0 {
            anchors.insert(anchor, value.clone());
        }
        close(&mut open, value);
    }
    // What precedes an error still counts.
    while let Some(node) = open.pop() {
        close(&mut open, node.finish());
    }
    documents
}
