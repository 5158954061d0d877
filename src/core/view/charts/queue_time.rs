//! Time accounting of a queue: processing, suspended, unowned or idle.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_sim::base::ids::{ClientId, Ms};

/// Time that a queue spent in each state, in ms.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Spent {
    /// At least one listener call was running.
    pub handling_ms: Ms,
    /// Stalled after a failure or, with ordered POP, blocked by an unacknowledged message.
    pub suspended_ms: Ms,
    /// No consumer owned the queue. Always 0 for POP.
    pub unowned_ms: Ms,
    /// Owned, but no listener call was running.
    pub idle_ms: Ms,
}

/// Tracker of a queue's state and of the time spent in each state.
#[derive(Clone, Debug, Default)]
pub(super) struct QueueClock {
    since_ms: Ms,
    spent: Spent,
    running: BTreeSet<(ClientId, u32)>,
    owners: BTreeSet<ClientId>,
    blocked_until_ms: Ms,
    /// Ordered POP: the end of the invisible time of each delivered, unacknowledged offset.
    invisible: BTreeMap<u32, Ms>,
    stood: Vec<(Ms, Ms)>,
}

impl QueueClock {
    pub fn begin(&mut self, at_ms: Ms, client: ClientId, offset: u32) {
        self.advance_to(at_ms);
        self.running.insert((client, offset));
        self.blocked_until_ms = 0;
    }

    pub fn end(&mut self, at_ms: Ms, client: ClientId, offset: u32) {
        self.advance_to(at_ms);
        self.running.remove(&(client, offset));
    }

    pub fn block(&mut self, at_ms: Ms, until_ms: Ms) {
        self.advance_to(at_ms);
        self.blocked_until_ms = until_ms;
    }

    pub fn hide(&mut self, at_ms: Ms, offset: u32, until_ms: Ms) {
        self.advance_to(at_ms);
        self.invisible.insert(offset, until_ms);
    }

    /// Stops counting the offsets that match `over` as blocking.
    pub fn release(&mut self, at_ms: Ms, over: impl Fn(u32) -> bool) {
        self.advance_to(at_ms);
        self.invisible.retain(|offset, _| !over(*offset));
    }

    pub fn own(&mut self, at_ms: Ms, client: ClientId, owns: bool) {
        self.advance_to(at_ms);
        if owns {
            self.owners.insert(client);
        } else {
            self.owners.remove(&client);
        }
    }

    /// Removes a terminated consumer. After a clean shutdown its calls continue until they return.
    pub fn remove_consumer(&mut self, at_ms: Ms, client: ClientId, clean: bool) {
        self.own(at_ms, client, false);
        if !clean {
            self.running.retain(|(c, _)| *c != client);
        }
    }

    fn advance_to(&mut self, at_ms: Ms) {
        let held_ms = self.invisible.values().copied().fold(self.blocked_until_ms, Ms::max);
        while self.since_ms < at_ms {
            let until_ms = if self.running.is_empty() && held_ms > self.since_ms {
                at_ms.min(held_ms)
            } else {
                at_ms
            };
            let took_ms = until_ms - self.since_ms;
            let spent = &mut self.spent;
            if !self.running.is_empty() {
                spent.handling_ms += took_ms;
            } else if held_ms > self.since_ms {
                spent.suspended_ms += took_ms;
                self.stood.push((self.since_ms, until_ms));
            } else if self.owners.is_empty() {
                spent.unowned_ms += took_ms;
            } else {
                spent.idle_ms += took_ms;
            }
            self.since_ms = until_ms;
        }
    }

    /// Merges stall intervals that are less than `gap_ms` apart, to bound their number.
    pub fn join(&mut self, gap_ms: Ms) {
        let mut joined: Vec<(Ms, Ms)> = Vec::new();
        for (from_ms, to_ms) in std::mem::take(&mut self.stood) {
            match joined.last_mut() {
                Some(last) if from_ms - last.1 < gap_ms => last.1 = to_ms,
                _ => joined.push((from_ms, to_ms)),
            }
        }
        self.stood = joined;
    }

    /// Restarts the accounting at `from_ms`, keeping the current state.
    pub fn begin_at(&mut self, from_ms: Ms) {
        self.advance_to(from_ms);
        self.spent = Spent::default();
        self.stood.clear();
    }

    pub fn stall_count(&self) -> usize {
        self.stood.len()
    }

    /// Returns the time breakdown and the stall intervals up to `now_ms`.
    pub fn until(&self, now_ms: Ms, by_pop: bool) -> (Spent, Vec<(Ms, Ms)>) {
        let mut clock = self.clone();
        clock.advance_to(now_ms);
        let spent = &mut clock.spent;
        if by_pop {
            spent.idle_ms += std::mem::take(&mut spent.unowned_ms);
        }
        (clock.spent, clock.stood)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_parts_add_up() {
        let (mut clock, c1) = (QueueClock::default(), ClientId(1));
        clock.own(100, c1, true);
        clock.begin(300, c1, 0);
        clock.end(600, c1, 0);
        clock.block(600, 1_600);
        let expected = Spent { handling_ms: 300, suspended_ms: 400, unowned_ms: 100, idle_ms: 200 };
        assert_eq!(clock.until(1_000, false), (expected, vec![(600, 1_000)]));
        // The suspension expires; after the crash the queue is unowned.
        clock.remove_consumer(2_000, c1, false);
        let (spent, stood) = clock.until(2_500, false);
        assert_eq!((spent.suspended_ms, spent.idle_ms, spent.unowned_ms), (1_000, 600, 600));
        assert_eq!(stood, [(600, 1_600)]);
        assert_eq!(clock.until(2_500, true).0.idle_ms, 1_200);
    }

    #[test]
    fn ongoing_state_counts_from_the_range_start() {
        let (mut clock, c1) = (QueueClock::default(), ClientId(1));
        clock.own(100, c1, true);
        clock.begin(300, c1, 0);
        clock.begin_at(500);
        clock.end(600, c1, 0);
        clock.block(600, 1_600);
        let expected = Spent { handling_ms: 100, suspended_ms: 400, ..Spent::default() };
        assert_eq!(clock.until(1_000, false), (expected, vec![(600, 1_000)]));
    }

    #[test]
    fn close_stalls_are_merged() {
        let mut clock = QueueClock::default();
        for at_ms in [0, 150, 300, 5_000] {
            clock.block(at_ms, at_ms + 100);
        }
        clock.advance_to(9_000);
        clock.join(100);
        assert_eq!(clock.until(9_000, false).1, [(0, 400), (5_000, 5_100)]);
    }
}
