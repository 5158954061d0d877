//! Compares a simulated run with the runs of a recording.

use std::collections::BTreeSet;

use lockstep_scenario::Program;
use lockstep_sim::base::ids::Ms;

use super::observe::{Simulated, Streams, observe};
use super::recording::{Recorded, Recording, Run};

/// Time for which both runs continue after the scenario ends (`Plan.MARGIN_MS` in the driver).
const MARGIN_MS: Ms = 5_000;

/// How far a simulated time may lie outside the recorded range: 1.5 s plus 2%.
fn window_ms(at_ms: Ms) -> Ms {
    1_500 + at_ms / 50
}

/// The first difference in a stream.
pub(super) struct Difference {
    pub stream: String,
    pub detail: String,
}

/// The result of a comparison.
pub(super) struct Comparison {
    /// The number of recorded runs that match the simulated run in every stream.
    pub matching_runs: usize,
    /// The differences from the closest run; empty if a run matches.
    pub differences: Vec<Difference>,
}

/// Simulates a program and compares it with each recorded run.
pub(super) fn compare(program: &Program, recording: &Recording) -> Comparison {
    let simulated = observe(program, recording.until_ms + MARGIN_MS);
    let each = recording.runs.iter().map(|run| compare_run(&simulated, run, recording.until_ms));
    let each: Vec<Vec<Difference>> = each.collect();
    Comparison {
        matching_runs: each.iter().filter(|differences| differences.is_empty()).count(),
        differences: each.into_iter().min_by_key(Vec::len).unwrap(),
    }
}

fn compare_run(simulated: &Streams, real: &Run, until_ms: Ms) -> Vec<Difference> {
    let streams: BTreeSet<&String> = simulated.keys().chain(real.keys()).collect();
    let compare = |stream: &String| {
        let simulated = simulated.get(stream).map_or(&[][..], Vec::as_slice);
        let real = real.get(stream).map_or(&[][..], Vec::as_slice);
        let detail = first_difference(simulated, real, until_ms)?;
        Some(Difference { stream: stream.clone(), detail })
    };
    streams.into_iter().filter_map(compare).collect()
}

/// Events after the end of the scenario only serve as counterparts of earlier ones.
fn first_difference(
    mut simulated: &[Simulated],
    mut real: &[Recorded],
    until_ms: Ms,
) -> Option<String> {
    let is_late = |event: &Recorded| *event.times.start() > until_ms;
    loop {
        match (simulated.first(), real.first()) {
            (None, None) => return None,
            (Some(ours), Some(theirs)) if ours.text == theirs.text => {
                let both_late = ours.at_ms > until_ms && is_late(theirs);
                if !both_late && !is_on_time(ours, theirs) {
                    return Some(describe(Some(ours), Some(theirs)));
                }
                (simulated, real) = (&simulated[1..], &real[1..]);
            }
            (_, Some(theirs)) if is_late(theirs) => real = &real[1..],
            (Some(ours), _) if ours.at_ms > until_ms => simulated = &simulated[1..],
            (ours, theirs) => return Some(describe(ours, theirs)),
        }
    }
}

fn is_on_time(ours: &Simulated, theirs: &Recorded) -> bool {
    let window = window_ms(ours.at_ms);
    (theirs.times.start() - window..=theirs.times.end() + window).contains(&ours.at_ms)
}

fn describe(ours: Option<&Simulated>, theirs: Option<&Recorded>) -> String {
    format!(
        "RocketMQ has {}; the engine has {}",
        theirs.map_or("nothing more".to_owned(), |e| format!("`{}` at {:?}", e.text, e.times)),
        ours.map_or("nothing more".to_owned(), |e| format!("`{}` at {}", e.text, e.at_ms)),
    )
}

mod tests {
    use super::*;

    const SCENARIO: &str = "\
        topic t 1 queue\n\
        group g reads t orderly\n\
        producer p selects by hash\n\
        consumer c in g\n\
        at 5s p sends A1 A2\n";

    const RECORDING: &str = "\
        scenario x.scn\nrelease 5.3.3\ncommands 0\nuntil 10000\nruns 1\n\n\
        [delivered to g from t q0] runs 1\n\
        A1 offset 0 attempt 1 by c @ 5020..5040\n\
        A2 offset 1 attempt 1 by c @ 5050..5060\n\n\
        [stored in t q0] runs 1\n\
        A1 offset 0 @ 5010..5010\n\
        A2 offset 1 @ 5011..5011\n";

    fn matches(from: &str, to: &str) -> bool {
        assert!(RECORDING.contains(from));
        let recording = Recording::parse(&RECORDING.replace(from, to)).unwrap();
        compare(&lockstep_scenario::load(SCENARIO).unwrap(), &recording).matching_runs == 1
    }

    #[test]
    fn everything_but_time_must_be_equal() {
        assert!(matches("by c", "by c"));
        assert!(!matches("by c", "by d"));
        assert!(!matches("t q0", "t q1"));
        assert!(!matches("offset 1 attempt", "offset 2 attempt"));
        assert!(!matches("attempt 1", "attempt 2"));
        assert!(!matches("A2 offset 1 @ 5011..5011\n", ""));
        assert!(!matches("5011..5011\n", "5011..5011\n\n[errors of p] runs 1\nsend A2: 13 @ 1..1"));
    }

    #[test]
    fn a_time_must_be_within_the_window_of_its_range() {
        assert!(matches("5050..5060", "6600..9000"));
        assert!(!matches("5050..5060", "6601..9000"));
        assert!(!matches("5050..5060", "1000..3399"));
        assert!(!matches("5050..5060", "12000..12000"));
    }

    #[test]
    fn only_events_after_the_end_may_lack_a_counterpart() {
        assert!(matches("5011..5011\n", "5011..5011\nA3 offset 2 @ 10001..10001\n"));
        assert!(!matches("5011..5011\n", "5011..5011\nA3 offset 2 @ 10000..10001\n"));
    }
}
