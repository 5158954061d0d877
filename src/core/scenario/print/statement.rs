//! Prints the commands of one source line as statements.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::protocol::command::{Command, GroupSetting};
use lockstep_sim::protocol::fact::StopKind;
use lockstep_sim::protocol::pop::{PopCommand, PopSetting};

use super::{declarations, own_key, print_setting, say_behind, sentence, started};
use crate::syntax::lex::quote;
use crate::syntax::value::write_time;

/// A command with the commands that are written as its options, such as a consumer group with its
/// settings.
#[derive(Clone, Debug)]
pub struct CommandStatement<'a> {
    at_ms: Ms,
    command: &'a Command,
    options: Vec<&'a Command>,
}

impl<'a> CommandStatement<'a> {
    /// Creates the statement of a command. Of `others`, it takes those that are its options.
    pub fn new(
        at_ms: Ms,
        command: &'a Command,
        others: impl IntoIterator<Item = &'a (Ms, Command)>,
    ) -> Self {
        let own = others
            .into_iter()
            .filter(|(ms, other)| *ms == at_ms && Self::is_option(other, command));
        Self { at_ms, command, options: own.map(|(_, option)| option).collect() }
    }

    /// Whether a command can be written as an option of another.
    pub fn is_option(option: &Command, of: &Command) -> bool {
        match (option, of) {
            (Command::Subscribe { consumer, .. } | Command::OwnKey { consumer, .. }, _) => {
                started(of) == Some(consumer)
            }
            (Command::SetGroup { group, .. }, Command::CreateGroup { name, .. }) => group == name,
            (
                Command::Pop(PopCommand::SetProducer { producer, .. }),
                Command::CreateProducer { name, .. },
            ) => producer == name,
            (_, Command::CreateGroup { name, .. }) => option.property().is_some_and(|property| {
                property.kind().descriptor().is_option && property.owner() == name
            }),
            _ => false,
        }
    }

    /// Prints the statement for a source in which it follows the commands of `journal`. Only a send
    /// can take several lines.
    pub fn print(&self, journal: &[(Ms, Command)]) -> String {
        let Self { at_ms, command, .. } = *self;
        let at = write_time(at_ms);
        let is_restart = |name| journal.iter().any(|(_, earlier)| started(earlier) == Some(name));
        let ordered = GroupSetting::Pop(PopSetting::Orderly(true));
        let is_ordering = |option: &&Command| matches!(option, Command::SetGroup { setting, .. } if *setting == ordered);
        let mut options = self.options.clone();
        let head = match (command, started(command).filter(|name| is_restart(*name))) {
            // Options are accepted only behind the consumer group.
            (_, Some(name)) if !options.is_empty() => {
                format!("at {at} {} starts in {}", quote(name), declarations::consumer(command))
            }
            (_, None) if is_declaration(command) => {
                let declaration = match command {
                    // `fifo` stands for an orderly listener in an ordered consumer group.
                    Command::CreateGroup {
                        name,
                        subscriptions,
                        listener: ListenerKind::Orderly,
                    } if options.iter().any(is_ordering) => {
                        options.retain(|option| !is_ordering(option));
                        declarations::group(name, subscriptions, "fifo")
                    }
                    _ => sentence(command),
                };
                if at_ms == 0 { declaration } else { format!("at {at} {declaration}") }
            }
            _ => say_behind(journal, at_ms, command),
        };
        options.into_iter().filter_map(print_option).fold(head, |line, option| line + &option)
    }
}

/// Prints an option with the separator before it.
fn print_option(option: &Command) -> Option<String> {
    Some(match option {
        Command::Subscribe { subscriptions, .. } => {
            format!(" reads {}", declarations::reads(subscriptions))
        }
        Command::OwnKey { key, foreign, .. } => format!(" {}", own_key(key, *foreign)),
        _ => format!(", {}", print_setting(option)?),
    })
}

fn is_declaration(command: &Command) -> bool {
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

/// Prints the commands of a `rolling-restart` line again, with `how` as the kind of its stops.
/// Returns `None` if they are not such a line's, or the line cannot stop consumers in that way.
pub fn print_rolling_restart(commands: &[(Ms, Command)], how: StopKind) -> Option<String> {
    let is_stop = |(_, command): &&(Ms, Command)| matches!(command, Command::StopConsumer { .. });
    let mut stops_ms = commands.iter().filter(is_stop).map(|(at_ms, _)| *at_ms);
    let at_ms = stops_ms.next()?;
    let (started_ms, group) = commands.iter().find_map(|(at_ms, command)| match command {
        Command::StartConsumer { group, .. } | Command::Pop(PopCommand::Start { group, .. }) => {
            Some((*at_ms, group))
        }
        _ => None,
    })?;
    let how = match how {
        StopKind::Clean => "graceful",
        StopKind::Crash => "kill",
        StopKind::Silent | StopKind::Hang => return None,
    };
    let every = stops_ms.next().map(|next_ms| format!(", every {}", write_time(next_ms - at_ms)));
    let (at, down) = (write_time(at_ms), write_time(started_ms - at_ms));
    Some(format!(
        "at {at} rolling-restart of {} {how}{}, down {down}",
        quote(group),
        every.unwrap_or_default()
    ))
}
