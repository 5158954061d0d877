//! One added fault with its recovery.

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::{Command, HandlerRule};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Fault {
    pub at_ms: Ms,
    pub command: Command,
    /// The restart, resumption or healing that ends the fault, with its time.
    pub recovery: Option<(Ms, Command)>,
    /// The time from which everything that the command names exists.
    pub earliest_ms: Ms,
}

impl Fault {
    /// Creates a fault without recovery, no earlier than `earliest_ms`.
    pub(crate) fn new(at_ms: Ms, earliest_ms: Ms, command: Command) -> Self {
        Self { at_ms: at_ms.max(earliest_ms), command, recovery: None, earliest_ms }
    }

    pub(crate) fn recovering(self, after_ms: Ms, command: Command) -> Self {
        Self { recovery: Some((self.at_ms + after_ms, command)), ..self }
    }

    /// Returns the time of the recovery, or of the end of a slow listener call.
    pub(crate) fn end_ms(&self) -> Ms {
        match (&self.recovery, &self.command) {
            (Some((at_ms, _)), _) => *at_ms,
            (_, Command::Handle(HandlerRule { handle_ms: Some(ms), .. })) => self.at_ms + ms,
            _ => self.at_ms,
        }
    }
}

/// Returns the commands of a schedule in execution order, each with the position of its fault.
pub(super) fn commands(faults: &[Fault]) -> Vec<(Ms, &Command, usize)> {
    let mut commands = Vec::with_capacity(2 * faults.len());
    for (position, fault) in faults.iter().enumerate() {
        commands.push((fault.at_ms, &fault.command, position));
        commands.extend(fault.recovery.iter().map(|(at_ms, command)| (*at_ms, command, position)));
    }
    commands.order_by_key(|(at_ms, ..)| *at_ms);
    commands
}
