//! The user's actions in a run. They are the timed commands that its script lacks, whether they are
//! still injected or have become lines of the source.

use lockstep_scenario::{load, say_behind};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::Command;

pub(super) type Journal = [(Ms, Command)];

/// The timed commands that a run had before the user's first action.
#[derive(Clone, Debug, Default)]
pub(super) struct Script(Vec<Position>);

/// Identifies a command of the script even after a setting has changed its options. Only a listener
/// rule of the user can have the time of such a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Position {
    at_ms: Ms,
    is_rule: bool,
}

impl Position {
    fn of(at_ms: Ms, command: &Command) -> Self {
        Self { at_ms, is_rule: matches!(command, Command::Handle(_)) }
    }
}

impl Script {
    pub(super) fn of(text: &str) -> Self {
        let journal = load(text).map(|program| program.journal()).unwrap_or_default();
        Self(journal.iter().map(|(at_ms, command)| Position::of(*at_ms, command)).collect())
    }

    /// Returns the journal indices of the user's actions, in time order.
    pub(super) fn actions(&self, journal: &Journal) -> Vec<usize> {
        let mut unmatched = self.0.clone();
        let mut actions = Vec::new();
        for (index, (at_ms, command)) in journal.iter().enumerate() {
            match unmatched.iter().position(|known| *known == Position::of(*at_ms, command)) {
                Some(matched) => drop(unmatched.swap_remove(matched)),
                None if *at_ms > 0 => {
                    let later =
                        actions.partition_point(|other: &usize| journal[*other].0 <= *at_ms);
                    actions.insert(later, index);
                }
                None => {}
            }
        }
        actions
    }

    /// Returns a journal without the actions after a time.
    pub(super) fn journal_until(&self, journal: &Journal, until_ms: Ms) -> Vec<(Ms, Command)> {
        let mut later = self.actions(journal);
        later.retain(|index| journal[*index].0 > until_ms);
        without(journal, &later)
    }

    /// Returns a source without the lines of the actions that `is_removed` accepts.
    pub(super) fn source_without(
        &self,
        text: &str,
        is_removed: impl Fn(Ms, &Command) -> bool,
    ) -> String {
        let Ok(program) = load(text) else { return text.to_owned() };
        let actions = self.actions(&program.journal()).into_iter().map(|i| &program.commands[i]);
        let removed = actions.filter(|action| is_removed(action.at_ms, &action.command));
        let removed: Vec<u32> = removed.map(|action| action.line).collect();
        let lines = text.split_inclusive('\n').zip(1..);
        lines.filter(|(_, number)| !removed.contains(number)).map(|(line, _)| line).collect()
    }
}

pub(super) fn without(journal: &Journal, indices: &[usize]) -> Vec<(Ms, Command)> {
    let remaining = journal.iter().enumerate().filter(|(index, _)| !indices.contains(index));
    remaining.map(|(_, entry)| entry.clone()).collect()
}

/// Returns a source with further lines at its end, which run `commands` at a time.
pub(crate) fn source_with(text: &str, at_ms: Ms, commands: &[Command]) -> String {
    let journal = load(text).map(|program| program.journal()).unwrap_or_default();
    let earlier = &journal[..journal.partition_point(|(other_ms, _)| *other_ms < at_ms)];
    let lines = commands.iter().map(|command| say_behind(earlier, at_ms, command) + "\n");
    let separator = if text.ends_with('\n') { "" } else { "\n" };
    format!("{text}{separator}{}", lines.collect::<String>())
}
