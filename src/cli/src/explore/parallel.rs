//! Tries fault schedules on several threads.

use std::sync::atomic::{AtomicBool, AtomicU32, AtomicU64, Ordering::Relaxed};
use std::sync::mpsc;

use lockstep_analysis::explore::{Attributed, Options, Search};

use crate::threads::on_threads;

/// The result of a search, which does not depend on the number of threads.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Scan {
    /// The lowest schedule number with a violation.
    pub(super) first: Option<u32>,
    /// Whether there is no violation, but a schedule reached its event limit.
    pub(super) cut_short: bool,
}

/// Tries schedules `0..runs` up to the first violation, and calls `tried` after each one.
pub(super) fn scan(
    source: &str,
    options: &Options,
    (runs, threads): (u32, usize),
    tried: &(dyn Fn() + Sync),
) -> Scan {
    // Numbers are handed out in order, so all those below a violation are tried to their end.
    let (next, end, cut_short) = (AtomicU64::new(0), AtomicU32::new(runs), AtomicBool::new(false));
    let work = || {
        // A search cannot be shared between threads. The caller has reported errors in the source.
        let Ok(search) = Search::new(source, options.clone()) else { return };
        let take = || u32::try_from(next.fetch_add(1, Relaxed)).ok();
        while let Some(index) = take().filter(|index| *index < end.load(Relaxed)) {
            if search.try_schedule(index).is_some() {
                end.fetch_min(index, Relaxed);
            }
            tried();
        }
        cut_short.fetch_or(search.is_cut_short(), Relaxed);
    };
    on_threads(threads.min(runs as usize), &work);
    let first = Some(end.into_inner()).filter(|index| *index < runs);
    Scan { first, cut_short: first.is_none() && cut_short.into_inner() }
}

/// Tries all of the schedules `0..runs`, and calls `tried` after each one. Returns their violations
/// in schedule order, and whether a schedule reached its event limit.
pub(super) fn scan_all(
    source: &str,
    options: &Options,
    (runs, threads): (u32, usize),
    tried: &(dyn Fn() + Sync),
) -> (Vec<Attributed>, bool) {
    let (next, cut_short) = (AtomicU64::new(0), AtomicBool::new(false));
    let (sender, receiver) = mpsc::channel();
    on_threads(threads.min(runs as usize), &|| {
        let Ok(search) = Search::new(source, options.clone()) else { return };
        let take = || u32::try_from(next.fetch_add(1, Relaxed)).ok();
        while let Some(index) = take().filter(|index| *index < runs) {
            for one in search.attribute(index) {
                // The receiver outlives the threads.
                let _ = sender.send(one);
            }
            tried();
        }
        cut_short.fetch_or(search.is_cut_short(), Relaxed);
    });
    let mut all: Vec<Attributed> = receiver.try_iter().collect();
    all.sort_by_key(Attributed::index);
    (all, cut_short.into_inner())
}

#[cfg(test)]
mod tests {
    use lockstep_analysis::explore::{FaultKind, Goal};

    use super::*;

    const SOURCE: &str = "topic orders FIFO 1 queue\ngroup billing reads orders orderly, handles in 1s\n\
        producer p1\nconsumer c1 in billing\nconsumer c2 in billing\nat 3s p1 sends A1..A4";

    #[test]
    fn lowest_schedule_wins_on_any_number_of_threads() {
        for seed in 1..=5 {
            let options = Options::default().with_goals(&[Goal::OneOwner]).with_seed(seed);
            let search = Search::new(SOURCE, options.clone()).unwrap();
            let first = (0..1_000).find(|index| search.try_schedule(*index).is_some());
            assert!(first.is_some());
            for threads in [1, 2, 7] {
                let found = scan(SOURCE, &options, (1_000, threads), &|| ());
                assert_eq!(found, Scan { first, cut_short: false });
            }
        }
    }

    #[test]
    fn every_schedule_is_tried_once_if_none_has_a_violation() {
        let options = Options::default().with_faults(&[FaultKind::ListenerFailure]);
        let count = AtomicU32::new(0);
        let tried = || {
            count.fetch_add(1, Relaxed);
        };
        assert_eq!(scan(SOURCE, &options, (25, 3), &tried).first, None);
        assert_eq!(count.into_inner(), 25);
    }
}
