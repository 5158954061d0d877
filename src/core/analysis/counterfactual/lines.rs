//! Rendering of a change to a run's commands as replaced, inserted and removed scenario lines.

use std::collections::BTreeMap;

use lockstep_scenario::{CommandStatement, Quote, print_rolling_restart};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::Command;

use crate::change::ChangedCommands;

/// Lookup of a command's scenario source line by journal index.
pub type Quoted<'a> = &'a dyn Fn(u32) -> Option<Quote>;

/// The scenario lines affected by a change.
#[derive(Default)]
pub struct Lines {
    /// Lines that are replaced.
    pub before: Vec<String>,
    /// Their replacements.
    pub after: Vec<String>,
    /// Lines that are removed.
    pub gone: Vec<String>,
    /// The new lines for each affected source line, by its number.
    pub(super) replaced: BTreeMap<u32, Vec<String>>,
}

impl Lines {
    /// Computes the affected lines. `changed` maps a journal index to its new command, or to `None`
    /// for a removal.
    pub fn of(journal: &[(Ms, Command)], changed: &ChangedCommands, quoted: Quoted<'_>) -> Self {
        let mut lines = Self::default();
        let mut seen: Vec<u32> = Vec::new();
        for (index, new) in changed {
            if seen.contains(index) {
                continue;
            }
            let Some((at_ms, old)) = journal.get(*index as usize) else { continue };
            match quoted(*index) {
                Some(quote) => {
                    seen.extend(&quote.commands);
                    lines.line(journal, changed, quote);
                }
                None => {
                    let was = unquoted(journal, *index, *at_ms, old);
                    match new {
                        None => lines.gone.extend(was),
                        Some((at_ms, command)) => {
                            lines.before.extend(was);
                            lines.after.extend(unquoted(journal, *index, *at_ms, command));
                        }
                    }
                }
            }
        }
        lines
    }

    /// Records a source line in which some commands change.
    fn line(&mut self, journal: &[(Ms, Command)], changed: &ChangedCommands, quote: Quote) {
        let (mut indices, mut left, mut gone) = (Vec::new(), Vec::new(), Vec::new());
        for (index, old) in
            quote.commands.iter().filter_map(|i| Some((*i, journal.get(*i as usize)?)))
        {
            match changed.get(&index).map_or(Some(old), Option::as_ref) {
                Some(new) => {
                    indices.push(index as usize);
                    left.push(new.clone());
                }
                None => gone.push(&old.1),
            }
        }
        // Options are removed together with the command that they belong to.
        let is_orphan = |command| gone.iter().any(|of| CommandStatement::is_option(command, of));
        let is_option = |(at_ms, command): &(Ms, Command)| {
            left.iter().any(|(ms, of)| ms == at_ms && CommandStatement::is_option(command, of))
        };
        let own =
            indices.iter().zip(&left).filter(|(_, one)| !is_orphan(&one.1) && !is_option(one));
        let printed = own.map(|(index, (at_ms, command))| {
            CommandStatement::new(*at_ms, command, &left).print(&journal[..*index])
        });
        let new: Vec<String> = match rolling_restart(journal, &quote, &left) {
            Some(line) => vec![line],
            None => printed.flat_map(|text| lines(&text)).collect(),
        };
        if new.is_empty() { &mut self.gone } else { &mut self.before }.push(quote.text);
        self.after.extend(new.iter().cloned());
        self.replaced.insert(quote.line, new);
    }
}

fn lines(text: &str) -> Vec<String> {
    text.lines().map(str::to_owned).collect()
}

/// Returns one line for the `new` commands of a rolling restart, if only the kind of its stops changes.
fn rolling_restart(
    journal: &[(Ms, Command)],
    quote: &Quote,
    new: &[(Ms, Command)],
) -> Option<String> {
    let Some((_, Command::StopConsumer { how, .. })) = new.first() else { return None };
    let old = quote.commands.iter().filter_map(|index| journal.get(*index as usize).cloned());
    let expected = old.map(|(at_ms, command)| match command {
        Command::StopConsumer { name, .. } => (at_ms, Command::StopConsumer { name, how: *how }),
        other => (at_ms, other),
    });
    // No other statement stops and starts consumers.
    expected.eq(new.iter().cloned()).then(|| print_rolling_restart(new, *how))?
}

/// Prints a command that has no source line, with the options that follow it in the journal.
fn unquoted(journal: &[(Ms, Command)], index: u32, at_ms: Ms, command: &Command) -> Vec<String> {
    let (before, rest) = journal.split_at((index as usize).min(journal.len()));
    let same_time = rest.iter().skip(1).take_while(|(ms, _)| *ms == at_ms);
    lines(&CommandStatement::new(at_ms, command, same_time).print(before))
}
