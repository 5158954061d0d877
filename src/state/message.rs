//! The state of a message in one place: a producer, a queue, a consumer or the Processed column.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::base::listener::Outcome;
use lockstep_view::stage::{SlotState, TokenState};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MessageState {
    Initialized,
    /// A delayed message or a half message.
    Scheduled,
    Ready,
    Blocked,
    /// In flight, as seen from a place that has handed it on.
    HandedOn,
    /// In flight at a consumer that is not processing it.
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
    Acknowledged,
    DeadLetter,
    /// Left behind without a delivery.
    Skipped,
    /// Left behind after a failure.
    Failed,
}

impl MessageState {
    /// Whether the message is in this place and has yet to be processed.
    pub(crate) fn is_pending(self) -> bool {
        !matches!(
            self,
            Self::HandedOn | Self::Acknowledged | Self::DeadLetter | Self::Skipped | Self::Failed
        )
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
