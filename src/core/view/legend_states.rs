//! The message states that occur in a run, for a legend that does not change during playback.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::pop::PopFact;
use lockstep_sim::session::Session;
use lockstep_sim::world::World;

use crate::diagram::{DiagramView, SlotState, TokenState};

/// Maximum number of events that the look-ahead runs.
const MAX_EVENTS: u32 = 20_000;
/// Size of a generated load from which the look-ahead would exceed [`MAX_EVENTS`] anyway.
const HEAVY_LOAD: u32 = 2_000;

/// A set of message states.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct States(u16);

impl States {
    /// Being sent.
    pub const INITIALIZED: Self = Self(1);
    /// Stored and deliverable.
    pub const READY: Self = Self(1 << 1);
    /// At a consumer, with an empty slot in its queue.
    pub const IN_FLIGHT: Self = Self(1 << 2);
    /// Delivered by POP and held by no consumer.
    pub const INVISIBLE: Self = Self(1 << 3);
    /// Waiting for a retry.
    pub const RETRY: Self = Self(1 << 4);
    /// Blocked by an earlier message.
    pub const BLOCKED: Self = Self(1 << 5);
    /// Delayed, or a half message.
    pub const SCHEDULED: Self = Self(1 << 6);
    /// Acknowledged.
    pub const ACKNOWLEDGED: Self = Self(1 << 7);
    /// A dead letter.
    pub const DEAD: Self = Self(1 << 8);
    const NONE: Self = Self(0);

    /// Returns the union of two sets.
    #[must_use]
    pub fn with(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// Whether every state of `other` is in this set.
    pub fn contains(self, other: Self) -> bool {
        self.with(other) == self
    }

    /// Returns the states that occur up to `until_ms`, by running a copy of the session. For a run
    /// that is too long for this, returns every state that its client types can have.
    pub fn of_run(session: &Session, until_ms: Ms) -> Self {
        let commands = || session.journal().iter().map(|(_, command)| command);
        let is_heavy =
            |c: &Command| matches!(c, Command::SendLoad { load, .. } if load.count >= HEAVY_LOAD);
        let possible = || match commands().any(|command| matches!(command, Command::Pop(_))) {
            true => Self(u16::MAX),
            false => Self(!Self::INVISIBLE.0),
        };
        if commands().any(is_heavy) {
            return possible();
        }
        let (journal, injected) = (session.journal().to_vec(), session.injected().to_vec());
        let copy = Session::replay(session.seed(), session.model().clone(), journal, injected);
        let mut copy = copy.unwatched().with_event_limit(MAX_EVENTS);
        copy.run_until(until_ms);
        if copy.is_cut_short(until_ms) {
            return possible();
        }
        let states = copy.facts().iter().map(|record| Self::of_fact(record.fact, copy.world()));
        states.fold(Self::NONE, Self::with)
    }

    /// Returns the states that the diagram can show as a result of a fact.
    fn of_fact(fact: Fact, world: &World) -> Self {
        match fact {
            Fact::MessageBuilt { .. } => Self::INITIALIZED,
            Fact::MessageStored { .. } => Self::READY,
            Fact::HandlingStarted { .. } | Fact::Pop(PopFact::Received { .. }) => Self::IN_FLIGHT,
            Fact::HandlingEnded { outcome: Outcome::Success | Outcome::Commit, .. } => {
                Self::ACKNOWLEDGED
            }
            Fact::MessageAcknowledged { .. } | Fact::Pop(PopFact::Acked { .. }) => {
                Self::ACKNOWLEDGED
            }
            Fact::QueueSuspended { .. } | Fact::Pop(PopFact::AttemptFailed { .. }) => {
                Self::RETRY.with(Self::BLOCKED)
            }
            Fact::SentBack { .. } | Fact::SendBackFailed { .. } => Self::RETRY,
            Fact::Pop(PopFact::Popped { group, attempt, .. }) => {
                let orderly = world.shared.group(group).pop.orderly;
                let blocked = if orderly { Self::BLOCKED } else { Self::NONE };
                // A message waits for its redelivery once its invisible time has ended.
                let retry = if attempt > 1 { Self::RETRY } else { Self::NONE };
                Self::INVISIBLE.with(blocked).with(retry)
            }
            Fact::MessageScheduled { dead_for: Some(_), .. } => Self::SCHEDULED.with(Self::DEAD),
            Fact::MessageScheduled { .. } | Fact::TransactionPrepared { .. } => Self::SCHEDULED,
            Fact::DeadLettered { .. } => Self::DEAD,
            _ => Self::NONE,
        }
    }

    /// Returns the states that a diagram shows.
    pub fn of_diagram(view: &DiagramView) -> Self {
        let tokens = view.tokens.iter().map(|token| match token.state {
            TokenState::Initialised => Self::INITIALIZED,
            TokenState::Ready => Self::READY,
            TokenState::InFlight { .. } | TokenState::Held => Self::IN_FLIGHT,
            TokenState::Invisible { .. } => Self::INVISIBLE,
            TokenState::Retry(_) => Self::RETRY,
            TokenState::Blocked => Self::BLOCKED,
            TokenState::Scheduled => Self::SCHEDULED,
            TokenState::Dead => Self::DEAD,
        });
        let slots =
            view.queues.iter().flat_map(|queue| &queue.slots).map(|slot| match slot.state {
                SlotState::Done => Self::ACKNOWLEDGED,
                SlotState::Dead => Self::DEAD,
                _ => Self::NONE,
            });
        tokens.chain(slots).fold(Self::NONE, Self::with)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_runs::{diagram, session};

    #[test]
    fn a_run_without_failures_has_only_the_four_basic_states() {
        let text = include_str!("../../../www/lessons/09-4-global-order.scn");
        let basic = States::INITIALIZED.with(States::READY).with(States::IN_FLIGHT);
        assert_eq!(States::of_run(&session(text, 0), 10_000), basic.with(States::ACKNOWLEDGED));
    }

    #[test]
    #[allow(clippy::disallowed_methods, reason = "the test reads the lessons")]
    fn every_state_on_a_lesson_step_is_known_in_advance() {
        let mut missing = Vec::new();
        let lessons = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../www/lessons");
        let files = std::fs::read_dir(lessons).unwrap().map(|entry| entry.unwrap().path());
        for path in files.filter(|path| path.extension().is_some_and(|ext| ext == "scn")) {
            let text = std::fs::read_to_string(&path).unwrap();
            let program = lockstep_scenario::load(&text).unwrap();
            let mut session = session(&text, 0);
            let known = States::of_run(&session, program.until_ms);
            for step in &program.steps {
                session.seek_time(step.at_ms);
                let groups = 0..session.world().shared.names.groups.len();
                let shown = groups.map(|group| States::of_diagram(&diagram(&session, group)));
                let shown = shown.fold(States::NONE, States::with);
                if !known.contains(shown) {
                    missing.push((path.clone(), step.at_ms, shown.0 & !known.0));
                }
            }
        }
        assert_eq!(missing, []);
    }
}
