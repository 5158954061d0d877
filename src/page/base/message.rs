//! The state of a message in one place: a producer, a queue, a consumer or the Processed column.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::processed::Mark;
use lockstep_view::diagram::{SlotState, TokenState};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MessageState {
    Initialized,
    /// A delayed message or a half message.
    Scheduled,
    /// A half message, whose transaction has not ended.
    Uncommitted,
    Ready,
    Blocked,
    /// Waiting in the cache of a 4.x consumer, as seen from its queue.
    Cached,
    /// In flight, as seen from a place that has handed it on.
    HandedOn,
    /// Waiting in a consumer that is not processing it.
    Held,
    /// In flight in a listener call.
    Processing {
        from_ms: Ms,
        until_ms: Ms,
        again: bool,
    },
    /// Delivered by POP, but held by no consumer.
    Invisible {
        from_ms: Ms,
        until_ms: Ms,
    },
    /// With the number of failures.
    WaitingForRetry(u32),
    /// In a place that knows only which consumer groups have committed it.
    Stored(Commits),
    Acknowledged,
    /// Processed before an earlier message.
    OutOfOrder,
    Duplicate,
    /// Processed too early or too late for a lesson's goal, this many seconds after it was sent.
    BadlyTimed(u32),
    /// Delivered again, and recognised by an idempotent listener.
    Ignored,
    /// Processed, but too late for its result to count.
    Unacknowledged,
    /// Acknowledged before its work was done. That work is lost if its process has ended.
    Unfinished {
        is_lost: bool,
    },
    DeadLetter,
    /// Lost on the way to the broker.
    Lost,
    /// Left behind without a delivery.
    Skipped,
    /// Pulled, and left behind by the tag filter of its consumer.
    Discarded,
    /// Left behind after a failure.
    Failed,
}

/// For each consumer group that reads a stored message, whether it has committed that.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Commits([Option<bool>; Self::MAX_GROUPS]);

impl Commits {
    pub(crate) const MAX_GROUPS: usize = 4;

    pub(crate) fn of(mut groups: impl Iterator<Item = bool>) -> Self {
        Self(std::array::from_fn(|_| groups.next()))
    }

    pub(crate) fn iter(self) -> impl Iterator<Item = bool> {
        self.0.into_iter().flatten()
    }
}

impl From<Mark> for MessageState {
    fn from(mark: Mark) -> Self {
        match mark {
            Mark::OutOfOrder { .. } => Self::OutOfOrder,
            Mark::Repeated => Self::Duplicate,
            Mark::Deduplicated => Self::Ignored,
            Mark::DeadLettered => Self::DeadLetter,
            Mark::Missing => Self::Skipped,
            _ => Self::Acknowledged,
        }
    }
}

impl From<SlotState> for MessageState {
    fn from(state: SlotState) -> Self {
        match state {
            SlotState::Ready => Self::Ready,
            SlotState::Away => Self::HandedOn,
            SlotState::Retry(failures) => Self::WaitingForRetry(failures),
            SlotState::Blocked => Self::Blocked,
            SlotState::Invisible { from_ms, until_ms } => Self::Invisible { from_ms, until_ms },
            SlotState::Done => Self::Acknowledged,
            SlotState::Dead => Self::DeadLetter,
            SlotState::Passed => Self::Skipped,
        }
    }
}

impl From<TokenState> for MessageState {
    fn from(state: TokenState) -> Self {
        match state {
            TokenState::Initialised => Self::Initialized,
            TokenState::Ready => Self::Ready,
            TokenState::InFlight { from_ms, until_ms, again } => {
                Self::Processing { from_ms, until_ms, again }
            }
            TokenState::Held => Self::Held,
            TokenState::Invisible { from_ms, until_ms } => Self::Invisible { from_ms, until_ms },
            TokenState::Retry(failures) => Self::WaitingForRetry(failures),
            TokenState::Blocked => Self::Blocked,
            TokenState::Scheduled => Self::Scheduled,
            TokenState::Dead => Self::DeadLetter,
        }
    }
}

pub(crate) fn is_failure(outcome: Outcome) -> bool {
    !matches!(outcome, Outcome::Success | Outcome::Commit)
}
