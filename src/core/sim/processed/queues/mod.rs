//! The lag and the stalls of each queue, at every event.
//!
//! The lag counts the messages that have no outcome yet. A queue is stalled while it has unfinished
//! messages and its consumer group makes no progress there; [`StallKind`] has the three ways.

mod dispatch;
mod state;
mod tracker;

use crate::base::compact_sort::CompactSort as _;
use crate::base::ids::{GroupId, MessageQueue, Ms};
use crate::nodes::consumer::status::Status;
use crate::world::World;

use super::reader::Reader;
use super::{Processed, broadcast_consumer};
pub(super) use dispatch::Dispatcher;
use state::{QueueState, Step};
pub(super) use tracker::Moment;
pub use tracker::Queues;

/// The length from which a wait without an evident obstacle is a stall.
pub const MIN_STALL_MS: Ms = 10_000;
/// The length from which every stall is a symptom. Shorter ones are normal recovery, such as a
/// handover or a short invisible time.
pub const LONG_STALL_MS: Ms = 30_000;
/// Time for which one message may hold up later ones.
pub const BLOCKING_MS: Ms = 60_000;

/// The way in which a queue makes no progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StallKind {
    /// No listener call is running: for 10 s, or because the queue lacks a working consumer or broker.
    Unserved,
    /// A message is being retried in order.
    Retries,
    /// One call holds up later messages: for 60 s, or for 30 s if the listener is usually faster.
    SlowCall,
}

/// An interval in which a queue was stalled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QueueStall {
    /// The way in which it stalled.
    pub kind: StallKind,
    /// The start, in ms.
    pub from_ms: Ms,
    /// The end, in ms; `None` if it is ongoing.
    pub until_ms: Option<Ms>,
}

/// The history of one queue in one consumer group, up to an event.
#[derive(Clone, Copy, Debug)]
pub struct QueueHistory<'a> {
    state: Option<&'a QueueState>,
    event: u32,
}

impl Processed {
    /// Returns the history of a queue up to the state `world`. In broadcasting mode, it is that of
    /// the live consumer that is furthest behind.
    pub fn queue(&self, world: &World, group: GroupId, queue: MessageQueue) -> QueueHistory<'_> {
        let event = world.event();
        let histories = self.shown_readers(world, group).into_iter().map(|reader| {
            let history = QueueHistory { state: reader.queues.states.get(&queue), event };
            (is_live(world, reader), history)
        });

        match histories.max_by_key(|(is_live, history)| (*is_live, history.lag())) {
            Some((_, history)) => history,
            None => QueueHistory { state: None, event },
        }
    }

    /// Returns a consumer group's lag just before a time, or in the state `world` if that is earlier.
    /// It includes the messages that are on their way to a retry queue.
    pub fn lag_before(&self, world: &World, group: GroupId, at_ms: Ms) -> u32 {
        let readers = self.shown_readers(world, group).into_iter();
        let steps = readers.map(|reader| Step::before(&reader.queues.totals, world.event(), at_ms));
        steps.map(|step| step.lag).max().unwrap_or(0)
    }
}

fn is_live(world: &World, reader: &Reader) -> bool {
    let mut live = world.clients.iter().filter(|one| !matches!(one.status(), Status::Ended(_)));
    reader.id.1.is_none() || live.any(|one| broadcast_consumer(world, one.id()) == reader.id.1)
}

impl QueueHistory<'_> {
    /// Returns the number of its messages that are not yet processed, lost or dead-lettered.
    pub fn lag(&self) -> u32 {
        self.lag_before(Ms::MAX)
    }

    /// Returns the lag just before a time.
    pub fn lag_before(&self, at_ms: Ms) -> u32 {
        self.step_before(at_ms).lag
    }

    /// Returns the part of an interval in which a listener call was running, in ms.
    pub fn busy_ms(&self, from_ms: Ms, until_ms: Ms) -> Ms {
        let total_ms = |at_ms| self.step_before(at_ms).busy_ms(at_ms);
        total_ms(until_ms) - total_ms(from_ms)
    }

    /// Returns the stall that goes on at `now_ms`, which is at or after the event. Of several, it is
    /// the latest.
    pub fn stall(&self, now_ms: Ms) -> Option<QueueStall> {
        self.state?.ongoing_stalls(self.event, now_ms).max_by_key(|stall| stall.from_ms)
    }

    /// Returns the stalls up to `now_ms`, oldest first. Those that overlap are merged into the first.
    pub fn stalls(&self, now_ms: Ms) -> Vec<QueueStall> {
        let Some(state) = self.state else { return Vec::new() };
        let mut all: Vec<_> = state
            .ended_stalls(self.event)
            .chain(state.ongoing_stalls(self.event, now_ms))
            .collect();
        all.order_by_key(|stall| stall.from_ms);

        let mut merged: Vec<QueueStall> = Vec::new();
        for stall in all {
            match merged.last_mut() {
                Some(last) if last.until_ms.is_none_or(|ms| stall.from_ms < ms) => {
                    last.until_ms = last.until_ms.zip(stall.until_ms).map(|(a, b)| a.max(b));
                }
                _ => merged.push(stall),
            }
        }
        merged
    }

    fn step_before(&self, at_ms: Ms) -> Step {
        self.state.map(|state| Step::before(&state.steps, self.event, at_ms)).unwrap_or_default()
    }
}
