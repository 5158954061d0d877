//! What nobody watches closely comes a little later than the picture.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use yew::prelude::*;

use crate::platform::animation_frame::in_frame;
use crate::state::frame::Frame;

/// How much later at most while the clock stands, in real milliseconds.
const LATE_MS: u32 = 300;

/// The same while the run plays, when nobody could read a list of everything several times a second.
const LATE_PLAYING_MS: u32 = 1_000;

/// The newest frame of at most so long ago; None before the first one is due.
#[hook]
pub fn use_late(frame: &Rc<Frame>) -> Option<Rc<Frame>> {
    let newest = use_mut_ref(|| frame.clone());
    let shown = use_state_eq(|| None::<Rc<Frame>>);
    let pending = use_mut_ref(|| None::<(u32, Timeout)>);
    *newest.borrow_mut() = frame.clone();
    let late_ms = if frame.playing { LATE_PLAYING_MS } else { LATE_MS };
    // Where the clock has stopped meanwhile, the shorter wait counts.
    let waits = pending.borrow().as_ref().is_some_and(|(ms, _)| *ms <= late_ms);
    if shown.as_ref() != Some(frame) && !waits {
        let (late, shown, again) = (newest, shown.clone(), pending.clone());
        let timeout = Timeout::new(late_ms, move || {
            in_frame(move || {
                *again.borrow_mut() = None;
                shown.set(Some(late.borrow().clone()));
            });
        });
        *pending.borrow_mut() = Some((late_ms, timeout));
    }
    (*shown).clone()
}
