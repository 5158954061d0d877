//! Throttles the renders of expensive views during playback.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use yew::prelude::*;

use crate::app::frame::Frame;
use crate::web::platform::animation_frame::in_frame;

/// Minimum interval between renders during playback, in wall-clock ms.
const THROTTLE_MS: u32 = 400;

/// The last frame rendered, and when.
struct Last {
    frame: Rc<Frame>,
    at_ms: f64,
}

fn now_ms() -> f64 {
    web_sys::window().and_then(|window| window.performance()).map_or(0.0, |p| p.now())
}

fn group(frame: &Frame) -> Option<usize> {
    frame.diagram.group.as_ref().map(|group| group.index)
}

/// Returns the current frame when paused, and a throttled, slightly older one during playback.
#[hook]
pub fn use_throttled_frame(frame: &Rc<Frame>) -> Rc<Frame> {
    let last = use_mut_ref(|| None::<Last>);
    let pending = use_mut_ref(|| None::<Timeout>);
    let redraw = use_force_update();
    let mut last = last.borrow_mut();
    let now_ms = now_ms();
    if let Some(Last { frame: shown, at_ms }) = &*last {
        // Changes made by the user bypass the throttle.
        let same = shown.playing == frame.playing
            && shown.is_past_of(frame)
            && shown.selection == frame.selection
            && shown.locale == frame.locale
            && group(shown) == group(frame)
            && shown.now_ms <= frame.now_ms;
        if frame.playing && same && now_ms - at_ms < f64::from(THROTTLE_MS) {
            let mut pending = pending.borrow_mut();
            if pending.is_none() {
                *pending = Some(Timeout::new(THROTTLE_MS, move || {
                    in_frame(move || redraw.force_update());
                }));
            }
            return shown.clone();
        }
    }
    *pending.borrow_mut() = None;
    *last = Some(Last { frame: frame.clone(), at_ms: now_ms });
    frame.clone()
}
