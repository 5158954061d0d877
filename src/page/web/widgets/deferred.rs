//! Defers low-priority rendering until after the diagram has been drawn.

use gloo_timers::callback::Timeout;
use yew::prelude::*;

use crate::web::platform::animation_frame::in_frame;

/// Maximum delay while paused, in wall-clock ms.
const DELAY_MS: u32 = 300;

/// Maximum delay during playback, when more frequent updates would be unreadable.
const DELAY_PLAYING_MS: u32 = 1_000;

/// Returns a delayed copy of the latest value, or `None` until the first delay has elapsed.
#[hook]
pub(crate) fn use_late<T>(value: &T, is_playing: bool) -> Option<T>
where
    T: Clone + PartialEq + 'static,
{
    let newest = use_mut_ref(|| value.clone());
    let shown = use_state_eq(|| None::<T>);
    let pending = use_mut_ref(|| None::<(u32, Timeout)>);
    *newest.borrow_mut() = value.clone();
    let delay_ms = if is_playing { DELAY_PLAYING_MS } else { DELAY_MS };
    // If playback has paused since the timer was set, switch to the shorter delay.
    let waits = pending.borrow().as_ref().is_some_and(|(ms, _)| *ms <= delay_ms);
    if shown.as_ref() != Some(value) && !waits {
        let (late, shown, again) = (newest, shown.clone(), pending.clone());
        let timeout = Timeout::new(delay_ms, move || {
            in_frame(move || {
                *again.borrow_mut() = None;
                shown.set(Some(late.borrow().clone()));
            });
        });
        *pending.borrow_mut() = Some((delay_ms, timeout));
    }
    (*shown).clone()
}
