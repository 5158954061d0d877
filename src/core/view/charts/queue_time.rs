//! Time accounting of a queue: processing, blocked, unserved or idle.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::processed::{QueueHistory, StallKind};

use super::MAX_POINTS;

/// Time that a queue spent in each state, in ms.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Spent {
    /// At least one listener call was running, and the queue was not stalled.
    pub handling_ms: Ms,
    /// Stalled by the retries or the slow call of one message.
    pub suspended_ms: Ms,
    /// Stalled because no consumer was working on the queue.
    pub unowned_ms: Ms,
    /// Neither processing nor stalled.
    pub idle_ms: Ms,
}

impl Spent {
    pub(super) fn of(history: QueueHistory<'_>, from_ms: Ms, now_ms: Ms) -> Self {
        let now_ms = now_ms.max(from_ms);
        let mut spent = Self { handling_ms: history.busy_ms(from_ms, now_ms), ..Self::default() };
        for (kind, start_ms, end_ms) in stalls_since(history, from_ms, now_ms) {
            spent.handling_ms -= history.busy_ms(start_ms, end_ms);
            match kind {
                StallKind::Unserved => spent.unowned_ms += end_ms - start_ms,
                _ => spent.suspended_ms += end_ms - start_ms,
            }
        }

        spent.idle_ms =
            now_ms - from_ms - spent.handling_ms - spent.suspended_ms - spent.unowned_ms;
        spent
    }
}

/// Returns the stall intervals of a range. If there are too many to draw, close ones are merged.
pub(super) fn stall_intervals(history: QueueHistory<'_>, from_ms: Ms, now_ms: Ms) -> Vec<(Ms, Ms)> {
    let stalls = stalls_since(history, from_ms, now_ms);
    let gap_ms = if stalls.len() > MAX_POINTS { (now_ms - from_ms) / MAX_POINTS as Ms } else { 0 };

    let mut intervals: Vec<(Ms, Ms)> = Vec::new();
    for (_, start_ms, end_ms) in stalls {
        match intervals.last_mut() {
            Some(last) if start_ms - last.1 < gap_ms => last.1 = end_ms,
            _ => intervals.push((start_ms, end_ms)),
        }
    }
    intervals
}

fn stalls_since(history: QueueHistory<'_>, from_ms: Ms, now_ms: Ms) -> Vec<(StallKind, Ms, Ms)> {
    let stalls = history.stalls(now_ms).into_iter();
    stalls
        .map(|stall| (stall.kind, stall.from_ms.max(from_ms), stall.until_ms.unwrap_or(now_ms)))
        .filter(|(_, _, end_ms)| *end_ms > from_ms)
        .collect()
}
