//! Applies a [`SetupEdit`] during a run, as timed statements.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::Command;

use super::apply::client_suffix;
use super::key::NEVER;
use super::read::members;
use super::source::{LineEdit, Source, checked};
use super::{Setup, SetupEdit, SetupError, SetupItem, SetupKey as Key};
use crate::syntax::lex::quote;
use crate::syntax::value::write_time;

impl SetupEdit {
    /// Returns `text` with statements that make the change at `at_ms`, below all others.
    ///
    /// # Errors
    /// Fails like [`Self::apply`], and if the setting cannot change during a run.
    pub fn apply_at(&self, text: &str, at_ms: Ms) -> Result<String, SetupError> {
        let Self::Set(item @ (SetupItem::Topic(name) | SetupItem::Group(name)), key, typed) = self
        else {
            return Err(SetupError::NeedsRestart);
        };
        if !key.is_live() {
            return Err(SetupError::NeedsRestart);
        }
        let (source, value, quoted) = (Source::of(text)?, key.canonical(typed)?, quote(name));
        let setup = Setup::of(&source);
        let current = setup.field(item, *key).ok_or(SetupError::NotFound)?.value_at(at_ms);
        let statements = match (key, key.syntax().1) {
            (Key::Consumers, _) => resize(&source, name, value.parse().unwrap_or(0), at_ms),
            (Key::Failures, _) => {
                // A rule for some attempts leaves the other attempts to earlier rules.
                let succeeds = (current != NEVER).then(|| "succeeds".to_owned());
                let fails = (value != NEVER).then(|| format!("fails {value}"));
                let results = succeeds.into_iter().chain(fails);
                results.map(|result| format!("every message {result}, in {quoted}")).collect()
            }
            // The language has no statement that restores the default policy.
            (Key::RetryPolicy, _) if value.is_empty() => return Err(SetupError::NeedsRestart),
            (_, place) => vec![format!("{quoted} {}", place.option(key.spelled(&value)))],
        };
        let at = format!("at {}", write_time(at_ms));
        let insert = |s: &String| LineEdit::Insert(source.last_entry(), source.aligned(&at, s));
        source.edited(&statements.iter().map(insert).collect::<Vec<_>>())
    }
}

/// Returns the statements that start or stop consumers until `count` are running.
fn resize(source: &Source<'_>, group: &str, count: usize, at_ms: Ms) -> Vec<String> {
    let history = members(source, group);
    let running = history.iter().rfind(|(since_ms, _)| *since_ms <= at_ms);
    let running = running.map_or(&[][..], |(_, names)| names);
    let stops = running.iter().skip(count).map(|name| format!("{} stops", quote(name)));
    let rest = format!("joins {}{}", quote(group), client_suffix(source, group));
    let added = source.free_names("c").take(count.saturating_sub(running.len()));
    stops.chain(added.map(|name| format!("{name} {rest}"))).collect()
}

/// Returns the commands that make `edits` in a run of `text` at `at_ms`.
///
/// # Errors
/// Returns the error of the first edit for which [`SetupEdit::apply_at`] fails.
pub fn live_commands(
    text: &str,
    edits: &[SetupEdit],
    at_ms: Ms,
) -> Result<Vec<Command>, SetupError> {
    let last_line = Source::of(text)?.last_entry();
    let edited =
        edits.iter().try_fold(text.to_owned(), |text, edit| edit.apply_at(&text, at_ms))?;
    let added = checked(&edited)?.commands.into_iter().filter(|planned| planned.line > last_line);
    Ok(added.map(|planned| planned.command).collect())
}
