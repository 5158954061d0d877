//! No look has two meanings.

use crate::base::message::{Commits, MessageState as State};
use crate::diagram::geometry::Rect;
use crate::i18n::Locale;

/// Returns a state's meaning to a reader. States share one only if they differ in their place alone.
fn meaning(state: State) -> String {
    match state {
        State::Ready | State::Held => "waits here".to_owned(),
        State::Cached | State::HandedOn => "is in a consumer".to_owned(),
        _ => format!("{state:?}"),
    }
}

/// Returns a state of each kind. The match makes a new kind an error here.
fn all_states() -> Vec<State> {
    let stored = |commits: &[bool]| State::Stored(Commits::of(commits.iter().copied()));
    let processing = |again| State::Processing { from_ms: 0, until_ms: 1, again };
    let next = |state: &State| {
        Some(match *state {
            State::Initialized => State::Scheduled,
            State::Scheduled => State::Uncommitted,
            State::Uncommitted => State::Ready,
            State::Ready => State::Blocked,
            State::Blocked => State::Cached,
            State::Cached => State::HandedOn,
            State::HandedOn => State::Held,
            State::Held => processing(false),
            State::Processing { again: false, .. } => processing(true),
            State::Processing { .. } => State::Invisible { from_ms: 0, until_ms: 1 },
            State::Invisible { .. } => State::WaitingForRetry(1),
            State::WaitingForRetry(1) => State::WaitingForRetry(7),
            State::WaitingForRetry(_) => stored(&[true, false]),
            State::Stored(_) => State::Acknowledged,
            State::Acknowledged => State::OutOfOrder,
            State::OutOfOrder => State::Duplicate,
            State::Duplicate => State::BadlyTimed(55),
            State::BadlyTimed(_) => State::Ignored,
            State::Ignored => State::Unacknowledged,
            State::Unacknowledged => State::Unfinished { is_lost: false },
            State::Unfinished { is_lost: false } => State::Unfinished { is_lost: true },
            State::Unfinished { .. } => State::DeadLetter,
            State::DeadLetter => State::Lost,
            State::Lost => State::Skipped,
            State::Skipped => State::Discarded,
            State::Discarded => State::Failed,
            State::Failed => return None,
        })
    };

    let others = [stored(&[false, false]), stored(&[false, true]), stored(&[true, true])];
    std::iter::successors(Some(State::Initialized), next).chain(others).collect()
}

#[test]
fn no_look_has_two_meanings() {
    let all = all_states();
    for (index, state) in all.iter().enumerate() {
        for other in all[..index].iter().filter(|other| meaning(**other) != meaning(*state)) {
            // Neither the class nor a colour may be the only difference.
            let shape = |state: &State| {
                let look = state.look();
                let sign = look.mark.map(|mark| format!("{mark:?}").replace("Harm", "Reason"));
                (look.body, sign)
            };
            assert_ne!(shape(state), shape(other), "{state:?} and {other:?}");
        }
    }
}

#[test]
fn each_state_has_a_word_and_a_cached_token_shows_its_mark() {
    let token = Rect { x: 0.0, y: 0.0, w: 44.0, h: 32.0 };
    for state in all_states() {
        let look = state.look();
        assert_eq!(look.placed_mark(token).map(|(mark, _)| mark), look.mark);
        assert_ne!(state.words(Locale::En), state.words(Locale::Zh), "{state:?}");
    }
}
