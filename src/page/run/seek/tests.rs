//! Sliced seeks against the engine's own seeks, with a clock that advances on every reading.

#![allow(clippy::unwrap_used, reason = "a test may fail by panic")]

use lockstep_sim::session::SNAPSHOT_INTERVAL;
use std::cell::Cell;

use lockstep_view::log::is_decision;

use super::*;
use crate::base::slice::Slice;

const LONG_RUN: &str = include_str!("../../../../tests/e2e/long-run.scn");
/// Units of work in one slice.
const UNITS: usize = 5;

fn session(text: &str) -> Session {
    let program = lockstep_scenario::load(text).unwrap();
    Session::new(program.seed, program.model.clone(), program.journal())
}

/// Two runs that differ in the number and times of their events.
struct Pair([Session; 2]);

impl Pair {
    fn new() -> Self {
        Self([session(LONG_RUN), session(&LONG_RUN.replace("200 a second", "70 a second"))])
    }

    fn runs(&mut self) -> Runs<'_> {
        let [first, second] = &mut self.0;
        Runs { first, second: Some(second) }
    }

    fn position(&self) -> [(u32, u64); 2] {
        self.0.each_ref().map(|run| (run.event(), run.hash()))
    }
}

fn one_slice(seek: &mut Seek, runs: &mut Runs<'_>) -> Status {
    let now_ms = Cell::new(0.0);
    Slice::new(|| now_ms.replace(now_ms.get() + 1.0), UNITS as f64).run(|| seek.advance(runs))
}

/// Completes a seek and returns the number of slices.
fn finish(mut seek: Seek, runs: &mut Runs<'_>) -> usize {
    (1..).find(|_| one_slice(&mut seek, runs) == Status::Done).unwrap()
}

#[test]
fn seeks_by_time_and_event_match_the_engine() {
    let (mut sliced, mut direct) = (Pair::new(), Pair::new());
    for at_ms in [5_000, 1_000, 4_321, 4_321, 0, 8_000, 7_999] {
        finish(Seek::to_time(at_ms), &mut sliced.runs());
        direct.runs().seek_time(at_ms);
        assert_eq!(sliced.position(), direct.position(), "{at_ms} ms");
    }
    for event in [3_000, 2_999, 512, 0, 1, 15_000, 511] {
        for side in Side::BOTH {
            finish(Seek::to_event(side, event), &mut sliced.runs());
            direct.runs().seek_event(side, event);
            assert_eq!(sliced.position(), direct.position(), "{side:?} {event}");
        }
    }
}

#[test]
fn a_slice_runs_a_bounded_number_of_events_and_progress_grows() {
    let mut pair = Pair::new();
    let mut seek = Seek::to_time(5_000);
    let (mut events, mut shown) = (0, Vec::new());
    while one_slice(&mut seek, &mut pair.runs()) == Status::Pending {
        let total = pair.0.iter().map(Session::event).sum::<u32>();
        assert_eq!((total - events) as usize, UNITS * EVENTS_PER_UNIT);
        events = total;
        shown.push(seek.percent(&pair.runs()));
    }
    assert!(shown.is_sorted() && shown[0] < 30 && shown.last() > Some(&90), "{shown:?}");
}

#[test]
fn recorded_positions_are_replayed_from_a_snapshot() {
    let mut pair = Pair::new();
    let first_time = finish(Seek::to_time(10_000), &mut pair.runs());
    let most = 2 * SNAPSHOT_INTERVAL as usize / (UNITS * EVENTS_PER_UNIT) + 1;
    assert!(first_time > 10 * most);
    for at_ms in [2_000, 9_000] {
        assert!(finish(Seek::to_time(at_ms), &mut pair.runs()) <= most);
    }
}

#[test]
fn a_cancelled_seek_rests_where_a_link_to_that_time_opens() {
    let seeks = [
        Seek::to_time(9_000),
        Seek::to_event(Side::Second, 2_000),
        Seek::of_run(Side::Second, Target::Time(6_000)),
    ];
    for (seek, slices) in seeks.iter().flat_map(|seek| [1, 7, 30].map(|slices| (seek, slices))) {
        let (mut seek, mut pair, mut linked) = (seek.clone(), Pair::new(), Pair::new());
        pair.0[0].seek_time(6_000);
        for _ in 0..slices {
            assert_eq!(one_slice(&mut seek, &mut pair.runs()), Status::Pending);
        }
        let at_ms = seek.resting_ms(&pair.runs());
        assert!(at_ms < 6_000, "{at_ms}");
        assert!(finish(Seek::to_time(at_ms), &mut pair.runs()) < 15);
        linked.runs().seek_time(at_ms);
        assert_eq!(pair.position(), linked.position());
    }
}

#[test]
fn a_search_stops_at_each_wanted_fact_even_in_recorded_history() {
    let (mut sliced, mut direct) = (Pair::new(), Pair::new());
    sliced.runs().seek_time(5_000);
    sliced.runs().seek_event(Side::First, 0);
    for _ in 0..100 {
        finish(Seek::to_fact(&sliced.runs(), is_decision, 60_000), &mut sliced.runs());
        while let Some(side) = direct.runs().step(60_000) {
            if direct.0[side.index()].world().facts().iter().any(is_decision) {
                break;
            }
        }
        assert_eq!(sliced.position(), direct.position());
    }
}

#[test]
fn a_seek_ends_at_the_event_limit() {
    let mut first = session(LONG_RUN).with_event_limit(700);
    let mut runs = Runs { first: &mut first, second: None };
    finish(Seek::to_time(60_000), &mut runs);
    finish(Seek::to_fact(&runs, |_| false, 60_000), &mut runs);
    assert_eq!(first.event(), 700);
}

/// The browser tests compare the page with the same file.
#[test]
fn the_long_run_has_its_golden_hash() {
    let (mut sliced, mut direct) = (session(LONG_RUN), session(LONG_RUN));
    finish(Seek::to_time(60_000), &mut Runs { first: &mut sliced, second: None });
    direct.run_until(60_000);
    let golden = include_str!("../../../../tests/data/golden/long-run.txt").trim();
    assert_eq!(format!("{:016x}", direct.hash()), golden);
    assert_eq!(sliced.hash(), direct.hash());
    assert!(direct.event() > 60_000);
}
