//! Edits of an action on the timeline.

use lockstep_analysis::counterfactual::{Change, source_with_change};
use lockstep_i18n::sentence::Speaker;
use lockstep_i18n::span;
use lockstep_scenario::load;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::{Attempts, Command, HandlerRule};
use lockstep_sim::protocol::fact::{BrokerStop, StopKind};

use super::{ControlText, Mark, board};

const QUEUE_COUNTS: [u16; 5] = [1, 2, 3, 4, 8];
const DELAY_LEVELS: [u8; 3] = [0, 2, 3];
const CALLS_MS: [Ms; 4] = [500, 2_000, 10_000, 90_000];
const FAILURES: [Attempts; 4] =
    [Attempts::First(1), Attempts::First(3), Attempts::First(10), Attempts::All];

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Revision {
    Replace(Command),
    Move(Ms),
    Remove,
}

impl Revision {
    /// Returns the source with the edit; `None` if another statement depends on the action.
    pub(super) fn apply(&self, text: &str, action: &Mark) -> Option<String> {
        let journal = load(text).ok()?.journal();
        let index = journal
            .iter()
            .position(|(at_ms, command)| (*at_ms, command) == (action.at_ms, &action.command))?
            as u32;

        // The listener's rules for a message go with its send.
        let rules = (0..).zip(&journal).filter_map(|(index, (at_ms, command))| {
            let Command::Handle(HandlerRule { label: Some(label), .. }) = command else {
                return None;
            };
            board::labels(&action.command).any(|sent| sent == label).then_some((index, *at_ms))
        });

        let change = match self {
            Self::Replace(command) => Change::Instead(vec![(index, command.clone())]),
            Self::Remove => Change::Without(rules.map(|(rule, _)| rule).chain([index]).collect()),
            Self::Move(to_ms) => {
                let passed = rules.filter(|(_, at_ms)| (*to_ms..=action.at_ms).contains(at_ms));
                Change::Moved(
                    passed.map(|(rule, _)| (rule, to_ms - 1)).chain([(index, *to_ms)]).collect(),
                )
            }
        };
        source_with_change(text, &change, action.at_ms)
    }
}

/// Returns the other ways to do an action on the same object.
pub(crate) fn replacements(action: &Command) -> Vec<Command> {
    let mut all: Vec<Command> = match action {
        Command::StopConsumer { name, .. } => {
            [StopKind::Clean, StopKind::Crash, StopKind::Hang, StopKind::Silent]
                .map(|how| Command::StopConsumer { name: name.clone(), how })
                .into()
        }
        Command::StopBroker { broker, how } if !how.loses_files() => {
            [BrokerStop::Clean, BrokerStop::Crash, BrokerStop::PowerLoss]
                .map(|how| Command::StopBroker { broker: broker.clone(), how })
                .into()
        }
        Command::UpdateTopic { name, .. } => QUEUE_COUNTS
            .map(|count| Command::UpdateTopic {
                name: name.clone(),
                read_queues: count,
                write_queues: count,
            })
            .into(),
        Command::Handle(rule) if rule.handle_ms.is_some() => CALLS_MS
            .map(|ms| Command::Handle(HandlerRule { handle_ms: Some(ms), ..rule.clone() }))
            .into(),
        Command::Handle(rule) => FAILURES
            .map(|attempts| Command::Handle(HandlerRule { attempts, ..rule.clone() }))
            .into(),
        Command::Send { .. } => DELAY_LEVELS.map(|level| with_delay(action.clone(), level)).into(),
        _ => Vec::new(),
    };
    all.retain(|other| other != action);
    all
}

/// Names an action, including what distinguishes it from its [`replacements`].
pub(crate) fn action_name(speaker: &Speaker<'_>, action: &Command) -> String {
    let text = ControlText(speaker.locale);
    let name = speaker.command(action);

    match action {
        Command::Handle(HandlerRule { attempts: Attempts::First(count), .. }) => {
            text.for_attempts(&name, *count)
        }
        Command::Send { messages, .. } => {
            let level = messages.first().map_or(0, |message| usize::from(message.delay_level));
            let Some(broker) = speaker.world.masters().next() else { return name };

            // A level beyond the table has its last delay.
            match broker.delay.table.delays_ms().iter().take(level).next_back() {
                Some(delay_ms) => text.with_delay(&name, &span(*delay_ms)),
                None => name,
            }
        }
        _ => name,
    }
}

fn with_delay(mut send: Command, level: u8) -> Command {
    if let Command::Send { messages, .. } = &mut send {
        for message in messages {
            message.delay_level = level;
            message.timer_delay_ms = 0;
            message.travel_ms = 0;
        }
    }
    send
}
