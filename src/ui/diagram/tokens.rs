//! The appearance of each message state.

use lockstep_view::stage::{SlotState, TokenState as State};

use crate::ui::token::TokenState;

/// Maps a message state to its token appearance.
pub fn state(state: State) -> TokenState {
    match state {
        State::Initialised => TokenState::Initialised,
        State::Ready => TokenState::Ready,
        State::InFlight { from_ms, until_ms, .. } => {
            TokenState::InFlight(Some((from_ms, until_ms)))
        }
        State::Held => TokenState::InFlight(None),
        State::Invisible { from_ms, until_ms } => TokenState::Invisible(Some((from_ms, until_ms))),
        State::Retry(failures) => TokenState::Retry(failures),
        State::Blocked => TokenState::Blocked,
        State::Scheduled => TokenState::Scheduled,
        State::Dead => TokenState::Dead,
    }
}

/// Returns the appearance of a slot whose token has left, or `None` if the token is in the slot.
pub fn resting(state: SlotState) -> Option<TokenState> {
    match state {
        SlotState::Done => Some(TokenState::Acknowledged),
        SlotState::Dead => Some(TokenState::Dead),
        SlotState::Passed => Some(TokenState::Passed),
        SlotState::Away => Some(TokenState::Away),
        _ => None,
    }
}
