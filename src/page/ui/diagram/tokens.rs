//! The released states of a standalone token, for those of the stage.

use lockstep_view::stage::{self, SlotState};

use crate::state::message::MessageState;
use crate::ui::token::TokenState;

/// The stage's projection has none of the states that only the diagram derives.
fn look(state: MessageState) -> TokenState {
    match state {
        MessageState::Initialized => TokenState::Initialised,
        MessageState::Scheduled => TokenState::Scheduled,
        MessageState::Blocked => TokenState::Blocked,
        MessageState::HandedOn => TokenState::Away,
        MessageState::Held => TokenState::InFlight(None),
        MessageState::Processing { from_ms, until_ms, .. } => {
            TokenState::InFlight(Some((from_ms, until_ms)))
        }
        MessageState::Invisible { from_ms, until_ms } => {
            TokenState::Invisible(Some((from_ms, until_ms)))
        }
        MessageState::WaitingForRetry(failures) => TokenState::Retry(failures),
        MessageState::Acknowledged => TokenState::Acknowledged,
        MessageState::DeadLetter => TokenState::Dead,
        MessageState::Skipped | MessageState::Discarded => TokenState::Passed,
        _ => TokenState::Ready,
    }
}

/// Maps a message state to its token appearance.
pub fn state(state: stage::TokenState) -> TokenState {
    look(state.into())
}

/// Returns the appearance of a slot whose token has left, or `None` if the token is in the slot.
pub fn resting(state: SlotState) -> Option<TokenState> {
    let has_left =
        matches!(state, SlotState::Away | SlotState::Done | SlotState::Dead | SlotState::Passed);
    has_left.then(|| look(state.into()))
}
