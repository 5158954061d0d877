//! Rendering of a change to a run's commands as replaced, inserted and removed scenario lines.

use crate::change::ChangedCommands;
use std::collections::BTreeMap;

use lockstep_scenario::Quote;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::{Command, GroupSetting};
use lockstep_sim::protocol::pop::{PopCommand, PopSetting};
use lockstep_sim::protocol::property::Property;

/// Lookup of a command's scenario source line by journal index.
pub type Quoted<'a> = &'a dyn Fn(u32) -> Option<Quote>;

/// A command with its journal index and time.
type JournalEntry = (u32, Ms, Command);

/// The scenario lines affected by a change.
#[derive(Default)]
#[non_exhaustive]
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
        let now = |index: &u32| -> Option<JournalEntry> {
            let (at_ms, command) = match changed.get(index) {
                Some(new) => new.clone()?,
                None => journal.get(*index as usize)?.clone(),
            };
            Some((*index, at_ms, command))
        };
        let left: Vec<JournalEntry> = quote.commands.iter().filter_map(now).collect();
        let is_gone = |index: &u32| matches!(changed.get(index), Some(None));
        let gone = quote.commands.iter().filter(|index| is_gone(index));
        let gone: Vec<&Command> = gone.map(|index| &journal[*index as usize].1).collect();
        // Settings are removed together with the command that they belong to.
        let stays =
            |(_, _, command): &&JournalEntry| !gone.iter().any(|made| belongs(command, made));
        if !left.iter().any(|one| stays(&one)) {
            self.replaced.insert(quote.line, Vec::new());
            self.gone.push(quote.text);
            return;
        }
        let first = self.after.len();
        self.before.push(quote.text);
        for (place, one) in left.iter().enumerate() {
            let seen = left.iter().enumerate();
            let mut others = seen.filter(|(other, _)| *other != place).map(|(_, one)| one);
            if others.any(|(_, at_ms, made)| *at_ms == one.1 && belongs(&one.2, made)) {
                continue;
            }
            let own = left.iter().filter(|(_, at_ms, c)| *at_ms == one.1 && belongs(c, &one.2));
            let before = &journal[..(one.0 as usize).min(journal.len())];
            self.after.extend(print_lines(before, one, own.map(|(_, _, command)| command)));
        }
        self.replaced.insert(quote.line, self.after[first..].to_vec());
    }
}

/// Prints a command that has no source line, with its group or producer settings inline.
fn unquoted(journal: &[(Ms, Command)], index: u32, at_ms: Ms, command: &Command) -> Vec<String> {
    let following = journal.get(index as usize + 1..).unwrap_or_default();
    let same = following.iter().take_while(|(ms, _)| *ms == at_ms).map(|(_, c)| c);
    let before = &journal[..(index as usize).min(journal.len())];
    let own = same.filter(|c| is_setting_of(c, command));
    print_lines(before, &(index, at_ms, command.clone()), own)
}

/// Prints a command that follows the journal `before` as scenario lines, with its dependent
/// commands inline. Declarations have no time prefix.
fn print_lines<'a>(
    before: &[(Ms, Command)],
    (_, at_ms, command): &JournalEntry,
    own: impl Iterator<Item = &'a Command>,
) -> Vec<String> {
    let printed = lockstep_scenario::say_behind(before, *at_ms, command);
    let mut printed: Vec<String> = printed.lines().map(str::to_owned).collect();
    for line in &mut printed {
        if let Some(head) = line.strip_prefix("at 0 ").filter(|_| is_head(command)) {
            *line = head.to_owned();
        }
    }
    for one in own {
        let [line] = printed.as_mut_slice() else { return printed };
        let ordered = GroupSetting::Pop(PopSetting::Orderly(true));
        let is_ordered = matches!(one, Command::SetGroup { setting, .. } if *setting == ordered);
        // The keyword `fifo` stands for an orderly listener plus a group setting.
        match line.strip_suffix(" orderly").filter(|_| is_ordered) {
            Some(reads) => *line = format!("{reads} fifo"),
            None => line.extend(words_of(one, *at_ms)),
        }
    }
    printed
}

/// Returns the suffix that a dependent command adds to its parent's line.
fn words_of(own: &Command, at_ms: Ms) -> Option<String> {
    if let Command::Subscribe { .. } | Command::OwnKey { .. } = own {
        let printed = lockstep_scenario::print_command(at_ms, own);
        let verb = [" reads ", " handles only "].into_iter().find_map(|verb| printed.find(verb))?;
        return Some(printed[verb..].to_owned());
    }
    lockstep_scenario::print_setting(own).map(|words| format!(", {words}"))
}

/// Whether a command can be written inline in the line of another.
fn belongs(own: &Command, made: &Command) -> bool {
    let started = match made {
        Command::StartConsumer { name, .. } | Command::Pop(PopCommand::Start { name, .. }) => {
            Some(name)
        }
        _ => None,
    };
    match own {
        Command::Subscribe { consumer, .. } | Command::OwnKey { consumer, .. } => {
            started == Some(consumer)
        }
        _ => is_setting_of(own, made),
    }
}

/// Whether a command configures the group or producer that another one creates.
fn is_setting_of(setting: &Command, made: &Command) -> bool {
    match (setting, made) {
        (Command::SetGroup { group, .. }, Command::CreateGroup { name, .. }) => group == name,
        (
            Command::Pop(PopCommand::SetProducer { producer, .. }),
            Command::CreateProducer { name, .. },
        ) => producer == name,
        (_, Command::CreateGroup { name, .. }) => Property::of(setting).is_some_and(|property| {
            property.kind().descriptor().is_option && property.owner() == name
        }),
        _ => false,
    }
}

fn is_head(command: &Command) -> bool {
    matches!(
        command,
        Command::CreateTopic { .. }
            | Command::CreateGroup { .. }
            | Command::CreateProducer { .. }
            | Command::NameMessageGroup { .. }
            | Command::StartConsumer { .. }
            | Command::Pop(PopCommand::Start { .. } | PopCommand::AddProxy { .. })
            | Command::AddBroker { .. }
    )
}
