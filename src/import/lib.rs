//! Makes a scenario from what people have: Java fragments, Spring configuration, `mqadmin` commands
//! and output, the broker's JSON tables and `broker.conf`. `docs/import.md` lists what is read.
//!
//! Every reader looks at every input and takes the parts that it recognises, so a paste may mix
//! formats and prose. Readers put only known keys into a `System`, and the scenario is written from
//! that alone.

mod admin;
mod broker_conf;
mod complete;
mod java;
mod objects;
mod properties;
mod reader;
mod spring;
mod system;
mod tables;
#[cfg(test)]
mod tests;
mod write;
mod yaml;

use lockstep_i18n::import::ImportText;
use lockstep_i18n::{number, Locale};
use lockstep_scenario::load;
use lockstep_scenario::spelling::unify_line_breaks;
use reader::{At, Reader};

/// The maximum size of all inputs together, in bytes.
pub const MAX_BYTES: usize = 1_000_000;

/// The way in which a value was handled.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Status {
    /// An input could not be read.
    Error,
    /// The input refers to something that it does not contain.
    Missing,
    /// It has no effect in RocketMQ itself, or a later value replaces it.
    Ignored,
    /// It is not in the scenario.
    NotModelled,
    /// No input gives it, so the scenario has a default or an example.
    Assumed,
    /// It is in the scenario as the input gives it.
    Read,
}

impl Status {
    /// Returns the code in JSON.
    pub fn code(self) -> &'static str {
        match self {
            Self::Error => "error",
            Self::Missing => "missing",
            Self::Ignored => "ignored",
            Self::NotModelled => "not-modelled",
            Self::Assumed => "assumed",
            Self::Read => "read",
        }
    }

    /// Returns the heading of the entries with this status.
    pub fn heading(self, locale: Locale) -> &'static str {
        let text = ImportText(locale);
        match self {
            Self::Error => text.errors(),
            Self::Missing => text.missing(),
            Self::Ignored => text.ignored(),
            Self::NotModelled => text.not_modelled(),
            Self::Assumed => text.assumed(),
            Self::Read => text.read(),
        }
    }
}

/// One value, and what has become of it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Entry {
    /// The way in which it was handled.
    pub status: Status,
    /// The index of its input.
    pub input: Option<usize>,
    /// Its line in that input, from 1.
    pub line: Option<u32>,
    /// The description. Text between backticks is code.
    pub text: String,
}

/// Something that the inputs do not say and that changes the outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Question {
    /// The name by which it is answered.
    pub id: String,
    /// The question.
    pub text: String,
    /// The possible answers.
    pub choices: Vec<String>,
    /// The answer that the scenario uses.
    pub answer: String,
    /// Whether that answer was given rather than assumed.
    pub is_answered: bool,
}

/// The result of an import.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Import {
    /// The scenario, unless no input could be read.
    pub scenario: Option<String>,
    /// The values, by status and then by position.
    pub entries: Vec<Entry>,
    /// The questions.
    pub questions: Vec<Question>,
}

/// Reads and merges the inputs. `answers` are the ids of questions with their answers; those that fit
/// no question are not used.
pub fn import(inputs: &[&str], answers: &[(String, String)], locale: Locale) -> Import {
    let mut reader = Reader::new(answers, locale);
    let text = reader.text;
    if inputs.iter().map(|input| input.len()).sum::<usize>() > MAX_BYTES {
        reader.note(Status::Error, None, text.too_large(&number(MAX_BYTES as i64)));
        return reader.finish(None);
    }
    let inputs: Vec<String> = inputs.iter().map(|input| with_line_feeds(input)).collect();
    let spring = spring::Properties::collect(&inputs, &mut reader);
    java::read(&inputs, &spring, &mut reader);
    spring.read(&mut reader);
    for (index, input) in inputs.iter().enumerate() {
        broker_conf::read(index, input, &mut reader);
        let topics = admin::read(index, input, &mut reader);
        tables::read(index, input, &topics, &mut reader);
    }
    let has_values = !reader.entries.iter().all(|entry| entry.status == Status::Error);
    for (index, input) in inputs.iter().enumerate() {
        let log = input.lines().position(is_log_line).map(|line| At::new(index, line));
        match (reader.entries.iter().any(|entry| entry.input == Some(index)), log) {
            (true, None) => {}
            (true, at) => reader.note(Status::NotModelled, at, text.log_lines().into()),
            (false, at @ Some(_)) => reader.note(Status::Error, at, text.logs().into()),
            (false, None) => {
                let is_scenario = load(input).is_ok_and(|program| !program.commands.is_empty());
                let message = if is_scenario { text.is_scenario() } else { text.unrecognised() };
                reader.note(Status::Error, Some(At::whole(index)), message.into());
            }
        }
    }
    let scenario = has_values.then(|| {
        complete::complete(&mut reader);
        write::scenario(&mut reader)
    });
    reader.finish(scenario)
}

fn with_line_feeds(input: &str) -> String {
    let input = without_colours(input.trim_start_matches('\u{feff}'));
    let input = unify_line_breaks(&input);
    // A page's code blocks are often indented with no-break spaces.
    input.replace("\r\n", "\n").replace('\r', "\n").replace('\u{a0}', " ")
}

/// Removes the escape sequences that colour a terminal's output.
fn without_colours(input: &str) -> String {
    let mut parts = input.split("\u{1b}[");
    let first = parts.next();
    let rest = parts.map(|part| {
        let text = part.trim_start_matches(|c: char| c.is_ascii_digit() || c == ';');
        text.strip_prefix(['m', 'K']).unwrap_or(part)
    });
    first.into_iter().chain(rest).collect()
}

/// Whether a line has a time of day and is not a row of an `mqadmin` table or a comment.
fn is_log_line(line: &str) -> bool {
    let is_time = |window: &[u8; 8]| {
        (0..).zip(window).all(|(index, byte)| match index % 3 {
            2 => *byte == b':',
            _ => byte.is_ascii_digit(),
        })
    };
    let numbers = line.split_whitespace().take(5).filter(|word| word.parse::<i64>().is_ok());
    let is_comment = line.trim_start().starts_with(['#', '*', '/']);
    let is_dump =
        ["MessageExt [", "SendResult [", "MessageViewImpl{"].iter().any(|d| line.contains(d));
    is_dump || !is_comment && numbers.count() < 3 && line.as_bytes().array_windows().any(is_time)
}
