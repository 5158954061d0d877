//! Stepping of two runs on one clock. Their events are merged by time; at equal times the first run
//! goes first.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::session::Session;

use super::Side;

/// One run, or two on one clock.
pub struct Runs<'a> {
    /// The first run.
    pub first: &'a mut Session,
    /// The second one, if there is one.
    pub second: Option<&'a mut Session>,
}

impl Runs<'_> {
    /// Returns a run; `None` if there is no second run.
    pub fn run(&self, side: Side) -> Option<&Session> {
        match side {
            Side::First => Some(&*self.first),
            Side::Second => self.second.as_deref(),
        }
    }

    fn run_mut(&mut self, side: Side) -> Option<&mut Session> {
        match side {
            Side::First => Some(&mut *self.first),
            Side::Second => self.second.as_deref_mut(),
        }
    }

    /// Returns the side and time of the next event; `None` if neither run has one up to `end_ms`.
    pub fn next(&self, end_ms: Ms) -> Option<(Side, Ms)> {
        let at = |side: Side| self.run(side)?.next_event_at().filter(|at_ms| *at_ms <= end_ms);
        match (at(Side::First), at(Side::Second)) {
            (Some(a), Some(b)) if b < a => Some((Side::Second, b)),
            (Some(a), _) => Some((Side::First, a)),
            (None, Some(b)) => Some((Side::Second, b)),
            (None, None) => None,
        }
    }

    /// Executes the next event of either run. Returns its side, or `None` if there is none.
    pub fn step(&mut self, end_ms: Ms) -> Option<Side> {
        let (side, _) = self.next(end_ms)?;
        self.run_mut(side)?.step().then_some(side)
    }

    /// Returns the side of the last event; `None` at the start.
    pub fn last(&self) -> Option<Side> {
        let at = |side: Side| {
            self.run(side).filter(|run| run.event() > 0).map(|run| run.world().now_ms())
        };
        match (at(Side::First), at(Side::Second)) {
            (Some(a), Some(b)) if a > b => Some(Side::First),
            (_, Some(_)) => Some(Side::Second),
            (Some(_), None) => Some(Side::First),
            (None, None) => None,
        }
    }

    /// Moves each run to its last event at or before `at_ms`.
    pub fn seek_time(&mut self, at_ms: Ms) {
        for side in Side::BOTH {
            if let Some(run) = self.run_mut(side) {
                run.seek_time(at_ms);
            }
        }
    }

    /// Moves one run to an event, and the other to its position at that point in the merged
    /// sequence.
    pub fn seek_event(&mut self, side: Side, event: u32) {
        let Some(run) = self.run_mut(side) else { return };
        run.seek_event(event);
        let (begins, at_ms) = (run.event() == 0, run.world().now_ms());
        let Some(other) = self.run_mut(side.other()) else { return };
        match side {
            _ if begins => other.seek_event(0),
            // At equal times, the first run's events come first.
            Side::First => other.seek_time(at_ms - 1),
            Side::Second => other.seek_time(at_ms),
        }
    }

    /// Returns the time of the last event of either run.
    pub fn now_ms(&self) -> Ms {
        let at = |side: Side| self.run(side).map(|run| run.world().now_ms());
        Side::BOTH.into_iter().filter_map(at).max().unwrap_or(0)
    }
}
