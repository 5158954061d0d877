//! Throttled evaluation of the guarantees: at most a few times per second, regardless of the render
//! rate.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use lockstep_analysis::guarantee::{Verdict, verdicts};
use lockstep_sim::monitor::guarantee::Guarantee;
use yew::prelude::*;

use crate::app::frame::Frame;
use crate::web::platform::animation_frame::in_frame;

/// Minimum interval between evaluations of an advancing run, in wall-clock ms.
const THROTTLE_MS: u32 = 400;
/// In a large run, the interval is this multiple of the time that an evaluation takes.
const IDLE_FACTOR: f64 = 50.0;

/// The verdicts on a run, and the number of its dead letters that have a message group.
#[derive(Clone)]
pub(super) struct Status {
    pub verdicts: Rc<Vec<Verdict>>,
    pub dead_letters: usize,
}

impl Status {
    fn of(frame: &Frame) -> Self {
        let core = frame.core.read();
        let verdicts = verdicts(&core.session);
        let orders = verdicts.iter().filter(|v| v.guarantee == Guarantee::OrderHandled);
        let rows = orders
            .filter_map(|verdict| verdict.group)
            .flat_map(|group| core.processed.rows(core.session.world(), group, 0));
        let dead_letters =
            rows.filter(|row| row.has_message_group).map(|row| row.dead_lettered).sum();
        Self { verdicts: Rc::new(verdicts), dead_letters }
    }
}

/// The last verdicts, the run state they describe and the wall-clock time of their evaluation.
struct Last {
    status: Status,
    of: (u32, u32, usize),
    at_ms: f64,
    interval_ms: u32,
}

fn real_ms() -> f64 {
    web_sys::window().and_then(|window| window.performance()).map_or(0.0, |p| p.now())
}

/// Returns current or slightly stale verdicts. A new run, the first violation and a backward seek
/// bypass the throttle; after a backward seek, stale verdicts could name entities that do not exist
/// yet.
#[hook]
pub(super) fn use_status(frame: &Rc<Frame>) -> Status {
    let last = use_mut_ref(|| None::<Last>);
    let pending = use_mut_ref(|| None::<Timeout>);
    let redraw = use_force_update();
    let mut last = last.borrow_mut();
    // Use the session's event, which may be ahead of the frame.
    let of = (frame.generation, frame.core.read().session.event(), frame.violations.len());
    if let Some(known) = &*last {
        let elapsed_ms = real_ms() - known.at_ms;
        let at_once = (known.of.0, known.of.2 > 0) != (of.0, of.2 > 0) || of.1 < known.of.1;
        if known.of == of {
            *pending.borrow_mut() = None;
            return known.status.clone();
        }
        if !at_once && elapsed_ms < f64::from(known.interval_ms) {
            pending.borrow_mut().get_or_insert_with(|| {
                Timeout::new(known.interval_ms, move || in_frame(move || redraw.force_update()))
            });
            return known.status.clone();
        }
    }
    *pending.borrow_mut() = None;
    let began_ms = real_ms();
    let status = Status::of(frame);
    let at_ms = real_ms();
    let interval_ms = THROTTLE_MS.max((IDLE_FACTOR * (at_ms - began_ms)) as u32);
    *last = Some(Last { status: status.clone(), of, at_ms, interval_ms });
    status
}
