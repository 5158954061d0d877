//! Throttled evaluation of the guarantees: at most a few times per second, regardless of the render
//! rate.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use lockstep_analysis::guarantee::{verdicts_at, Verdict};
use lockstep_sim::base::ids::Ms;
use yew::prelude::*;

use crate::platform::animation_frame::in_frame;
use crate::state::frame::Frame;

/// Minimum interval between evaluations of an advancing run, in wall-clock ms.
const THROTTLE_MS: u32 = 400;

/// The last verdicts, the run state they describe and the wall-clock time of their evaluation.
struct Last {
    verdicts: Rc<Vec<Verdict>>,
    of: (u32, u32, usize),
    second: Ms,
    at_ms: f64,
}

fn real_ms() -> f64 {
    web_sys::window().and_then(|window| window.performance()).map_or(0.0, |p| p.now())
}

/// Returns current or slightly stale verdicts. A new run, the first violation and a backward seek
/// bypass the throttle; after a backward seek, stale verdicts could name entities that do not exist
/// yet.
#[hook]
pub fn use_verdicts(frame: &Rc<Frame>) -> Rc<Vec<Verdict>> {
    let last = use_mut_ref(|| None::<Last>);
    let pending = use_mut_ref(|| None::<Timeout>);
    let redraw = use_force_update();
    let mut last = last.borrow_mut();
    // Use the session's event, which may be ahead of the frame.
    let of = (frame.generation, frame.core.read().session.event(), frame.violations.len());
    let second = frame.now_ms / 1_000;
    if let Some(known) = &*last {
        let elapsed_ms = real_ms() - known.at_ms;
        let at_once = (known.of.0, known.of.2 > 0) != (of.0, of.2 > 0) || of.1 < known.of.1;
        // An ongoing stall grows every second, even without events.
        let lasts = || known.verdicts.iter().any(|v| v.longest.is_some_and(|block| block.lasts));
        if known.of == of && (known.second == second || !lasts()) {
            *pending.borrow_mut() = None;
            return known.verdicts.clone();
        }
        if !at_once && elapsed_ms < f64::from(THROTTLE_MS) {
            pending.borrow_mut().get_or_insert_with(|| {
                Timeout::new(THROTTLE_MS, move || in_frame(move || redraw.force_update()))
            });
            return known.verdicts.clone();
        }
    }
    *pending.borrow_mut() = None;
    let judged = Rc::new(verdicts_at(&frame.core.read().session, frame.now_ms));
    *last = Some(Last { verdicts: judged.clone(), of, second, at_ms: real_ms() });
    judged
}
