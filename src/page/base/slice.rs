//! Time slices: long work runs in short pieces, between which the browser handles input and paints.
//!
//! Work is a closure that does one small unit per call. The real-time clock is a parameter, so
//! neither the work nor the simulation knows it.

/// Real time of the slice that runs in the handler of a request, in ms. Work that fits in it shows
/// no progress.
pub(crate) const FIRST_SLICE_MS: f64 = 30.0;

/// Real time of every later slice, in ms.
pub(crate) const SLICE_MS: f64 = 20.0;

/// Simulation events in one unit of work. Reading the clock after every event would slow down
/// light runs, and an event of a heavy run can take milliseconds.
pub(crate) const EVENTS_PER_UNIT: usize = 8;

/// The state of work after a unit or a slice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Status {
    /// Work remains.
    Pending,
    /// The work is complete.
    Done,
}

impl Status {
    /// Returns [`Self::Done`] if `is_done`.
    pub(crate) fn done_if(is_done: bool) -> Self {
        if is_done { Self::Done } else { Self::Pending }
    }
}

/// A budget of real time.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Slice<C> {
    clock: C,
    end_ms: f64,
}

impl<C: Fn() -> f64> Slice<C> {
    /// Starts a slice of `budget_ms`. `clock` returns the real time in ms.
    pub(crate) fn new(clock: C, budget_ms: f64) -> Self {
        Self { end_ms: clock() + budget_ms, clock }
    }

    /// Whether the budget is spent.
    pub(crate) fn is_over(&self) -> bool {
        (self.clock)() >= self.end_ms
    }

    /// Calls `unit` until the work is done or the budget is spent. At least one unit runs, so that
    /// work advances on any machine.
    pub(crate) fn run(&self, mut unit: impl FnMut() -> Status) -> Status {
        loop {
            let status = unit();
            if status == Status::Done || self.is_over() {
                return status;
            }
        }
    }
}

/// Returns how far `at` is on the way from `from` to `to`, in percent. The result is below 100,
/// because it describes unfinished work.
pub(crate) fn percent(from: i64, at: i64, to: i64) -> u8 {
    let share = at.saturating_sub(from) as f64 / to.saturating_sub(from).max(1) as f64;
    (share * 100.0).clamp(0.0, 99.0) as u8
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use super::*;

    /// Runs `units` units that each take `unit_ms`, and returns how many ran in each slice.
    fn slices(units: usize, unit_ms: f64) -> Vec<usize> {
        let now_ms = Cell::new(1_000.0);
        let (mut left, mut counts) = (units, Vec::new());
        loop {
            let before = left;
            let status = Slice::new(|| now_ms.get(), 20.0).run(|| {
                now_ms.set(now_ms.get() + unit_ms);
                left -= 1;
                Status::done_if(left == 0)
            });
            counts.push(before - left);
            if status == Status::Done {
                return counts;
            }
        }
    }

    #[test]
    fn work_within_the_budget_finishes_in_one_slice() {
        assert_eq!(slices(20, 1.0), [20]);
    }

    #[test]
    fn a_slice_ends_with_the_unit_that_spends_the_budget() {
        assert_eq!(slices(8, 7.0), [3, 3, 2]);
    }

    #[test]
    fn units_longer_than_the_budget_still_advance() {
        assert_eq!(slices(3, 500.0), [1, 1, 1]);
    }

    #[test]
    fn progress_stays_in_range() {
        assert_eq!(percent(100, 150, 300), 25);
        assert_eq!(percent(100, 0, 300), 0);
        assert_eq!(percent(100, 300, 300), 99);
        assert_eq!(percent(5, 5, 5), 0);
        assert_eq!(percent(-1, i64::MAX / 2, i64::MAX), 50);
    }
}
