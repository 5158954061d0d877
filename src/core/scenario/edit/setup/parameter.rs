//! The settings that a sweep varies, and the source of each variant.

use super::apply::set;
use super::declaration::Declaration;
use super::read::client;
use super::source::{LineEdit, Source, checked};
use super::traffic::{first_rate, rate_edits};
use super::{Setup, SetupError, SetupInput, SetupItem, SetupKey as Key};
use crate::compile::load;
use crate::edit::diff::affects_run;
use crate::syntax::action::Action;
use crate::syntax::ast::Statement;
use crate::syntax::value::write_time;

const MAX_RATE: i64 = 1_000_000;

/// A setting that decides a consumer group's throughput.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Parameter {
    /// The number of its consumers.
    Consumers,
    /// The queue count, per broker, of each topic that it reads.
    Queues,
    /// The threads of each consumer.
    Threads,
    /// The rate of every load, whose duration stays the same.
    Rate,
    /// The duration of a listener call.
    ProcessingTime,
    /// `maxReconsumeTimes`, or `retryMaxTimes` for gRPC consumers.
    RetryLimit,
}

/// A scenario with one value of a [`Parameter`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Varied {
    /// The value in its canonical spelling.
    pub value: String,
    /// The source, with only the statements that affect the run and the same end.
    pub source: String,
    /// The statements that were left out because they name a consumer or queue that is gone.
    pub dropped: Vec<String>,
}

impl Parameter {
    /// All parameters, in menu order.
    pub const ALL: &'static [Self] = &[
        Self::Consumers,
        Self::Queues,
        Self::Threads,
        Self::Rate,
        Self::ProcessingTime,
        Self::RetryLimit,
    ];

    /// Returns the name used on the command line and in JSON.
    pub fn name(self) -> &'static str {
        match self {
            Self::Consumers => "consumers",
            Self::Queues => "queues",
            Self::Threads => "threads",
            Self::Rate => "rate",
            Self::ProcessingTime => "processing-time",
            Self::RetryLimit => "retry-limit",
        }
    }

    /// Looks up a parameter by name.
    pub fn of_name(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|parameter| parameter.name() == name)
    }

    /// Returns the value that a scenario declares for a consumer group. Returns `None` if the source
    /// has errors, or lacks the group or, for the rate, a load.
    pub fn value(self, text: &str, group: &str) -> Option<String> {
        let source = Source::of(text).ok()?;
        if self == Self::Rate {
            return first_rate(&source).map(|rate| rate.to_string());
        }
        let (item, key) = self.settings(&source, group).ok()?.into_iter().next()?;
        Some(Setup::of(&source).field(&item, key)?.value.clone())
    }

    /// Returns the scenario with another value for a consumer group.
    ///
    /// # Errors
    /// Fails if the source or the value is invalid, and with [`SetupError::NotFound`] if there is
    /// nothing to vary.
    pub fn vary(self, text: &str, group: &str, typed: &str) -> Result<Varied, SetupError> {
        let mut text = run_only(&Source::of(text)?);
        let (mut value, mut dropped) = (String::new(), Vec::new());
        if self == Self::Rate {
            let rate = Key::Seed.canonical(typed).ok().and_then(|rate| rate.parse().ok());
            let rate = rate.filter(|rate| (1..=MAX_RATE).contains(&i64::from(*rate)));
            let rate: u32 = rate.ok_or(SetupError::Value(SetupInput::Number(1, MAX_RATE)))?;
            let source = Source::of(&text)?;
            first_rate(&source).ok_or(SetupError::NotFound)?;
            let source = source.edited(&rate_edits(&source, rate)?)?;
            return Ok(Varied { value: rate.to_string(), source, dropped });
        }
        let settings = self.settings(&Source::of(&text)?, group)?;
        for (item, key) in settings {
            value = key.canonical(typed)?;
            let source = Source::of(&text)?;
            let mut edits = set(&source, &item, key, &value)?;
            if self == Self::Threads {
                edits.extend(own_threads(&source, group, &value));
            }
            text = without_invalid_actions(&source.unchecked(&edits), &mut dropped);
        }
        checked(&text)?;
        Ok(Varied { value, source: text, dropped })
    }

    /// Returns the settings of the form that hold the parameter; at least one.
    fn settings(
        self,
        source: &Source<'_>,
        name: &str,
    ) -> Result<Vec<(SetupItem, Key)>, SetupError> {
        let group = SetupItem::Group(name.to_owned());
        let Action::Group { reads, .. } = source.declaration(&group)?.action else {
            return Err(SetupError::NotFound);
        };
        let is_classic =
            source.consumers(name).into_iter().map(|entry| client(entry) == Some("push"));
        let settings: Vec<_> = match self {
            Self::Queues => reads
                .iter()
                .map(|r| (SetupItem::Topic(r.topic.value.clone()), Key::Queues))
                .collect(),
            Self::Consumers => vec![(group, Key::Consumers)],
            Self::Threads => vec![(group, Key::Threads)],
            Self::ProcessingTime => vec![(group, Key::HandlingTime)],
            Self::RetryLimit => [(true, Key::MaxReconsumeTimes), (false, Key::RetryMaxTimes)]
                .into_iter()
                .filter(|(classic, _)| is_classic.clone().any(|is| is == *classic))
                .map(|(_, key)| (group.clone(), key))
                .collect(),
            Self::Rate => Vec::new(),
        };
        Some(settings).filter(|settings| !settings.is_empty()).ok_or(SetupError::NotFound)
    }
}

/// Returns the statements that affect the run, with an explicit end.
fn run_only(source: &Source<'_>) -> String {
    let is_kept = |s: &Statement| affects_run(s) && !matches!(s, Statement::RunUntil(_));
    let lines = source.tree.statements().filter(|(_, statement)| is_kept(statement));
    let lines: String = lines.flat_map(|(line, _)| [&line.text, "\n"]).collect();
    format!("run until {}\n{lines}", write_time(source.program.until_ms))
}

/// Returns the edits for the consumers that do not take their threads from their group.
fn own_threads(source: &Source<'_>, group: &str, count: &str) -> Vec<LineEdit> {
    let place = Key::SenderThreads.syntax().1;
    let own = source
        .consumers(group)
        .into_iter()
        .filter(|entry| entry.get(place).is_some() || client(*entry) == Some("simple in a loop"));
    own.filter_map(|entry| {
        Some(LineEdit::Replace(
            entry.line.number,
            Declaration::of(&entry.line.text)?.with(place, count),
        ))
    })
    .collect()
}

/// Moves the timed statements that have errors to `dropped`.
fn without_invalid_actions(text: &str, dropped: &mut Vec<String>) -> String {
    let problems = load(text).err().unwrap_or_default();
    let mut kept = String::new();
    for (line, number) in text.lines().zip(1..) {
        let words: Vec<&str> = line.split_whitespace().collect();
        match words.first() == Some(&"at") && problems.iter().any(|p| p.span.line == number) {
            true => dropped.push(words.join(" ")),
            false => kept.extend([line, "\n"]),
        }
    }
    kept
}
