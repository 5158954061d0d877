//! Lessons and reports whose violation the search finds again once their faults are removed.

use lockstep_analysis::explore::{Goal, Options};
use lockstep_scenario::{Statement, parse};

use super::fixture::{assert_minimal, assert_passes_check, explore, without};

const RUNS: u32 = 1_000;

/// A file, the guarantee that it breaks, and its fault lines.
const CASES: &[(&str, Goal, &[&str])] = &[
    ("www/lessons/02-6-broker-lost", Goal::Order, &["at 1s a crashes", "at 10s a starts"]),
    (
        "www/lessons/04-1-kill-minus-nine",
        Goal::NoDuplicates,
        &["at 25s c1 crashes", "at 26s c2 joins billing"],
    ),
    (
        "www/lessons/04-6-long-handler",
        Goal::OneOwner,
        &["at 0s X1 takes 45s", "at 22s c2 joins billing"],
    ),
    (
        "www/lessons/05-3-max-reconsume-5.0",
        Goal::Order,
        &["at 3s A2 fails always", "at 5m A2 succeeds always"],
    ),
    ("www/lessons/09-3-four-to-eight", Goal::Order, &["at 4s orders 4 queues"]),
    ("www/lessons/10-1-key-shared", Goal::Order, &["at 2s A1 fails once"]),
    ("www/lessons/10-3-sessions", Goal::Order, &["at 2s A1 fails once"]),
    ("www/lessons/10-5-active-consumer-stops", Goal::OneOwner, &["at 4s c1 stops"]),
    ("tests/data/scenarios/reports/R17-jump-hash", Goal::Order, &["at 4s T 8 queues"]),
    ("tests/data/scenarios/reports/R25-5.0-max-2", Goal::Order, &["at 2s A1 fails always"]),
    ("tests/data/scenarios/reports/R72-retry-topic", Goal::Order, &["at 0 A1 fails once"]),
];

/// Drops the lesson text and expectations, which may name a consumer that a fault line starts.
fn run_only(source: &str) -> String {
    use Statement::{Blocking, Do, Model, RunUntil, Seed, Set};
    let scenario = parse(source).scenario;
    let lines = scenario.statements().filter(|(_, statement)| {
        matches!(statement, Seed(_) | Model(_) | Blocking(_) | Set(..) | RunUntil(_) | Do(..))
    });
    lines.flat_map(|(line, _)| [line.text.as_str(), "\n"]).collect()
}

#[test]
fn violations_are_rediscovered_without_their_fault_lines() {
    let mut missed = Vec::new();
    for (file, goal, lines) in CASES {
        let path = format!("{}/{file}.scn", env!("LOCKSTEP_ROOT"));
        let original = run_only(&std::fs::read_to_string(path).unwrap());
        let stripped = lines.iter().fold(original.clone(), |text, line| without(&text, line));
        let options = Options::default().with_goals(&[*goal]);
        assert!(explore(&original, options.clone(), 1).is_some(), "{file} breaks nothing");
        if explore(&stripped, options.clone(), 1).is_some() {
            missed.push(format!("{file}: broken without faults"));
            continue;
        }
        let Some(counterexample) = explore(&stripped, options, RUNS) else {
            missed.push(format!("{file}: no violation in {RUNS} schedules"));
            continue;
        };
        assert_eq!(counterexample.goal(), *goal, "{file}");
        assert!(!counterexample.faults().is_empty(), "{file}");
        assert_passes_check(file, &counterexample);
        assert_minimal(&counterexample);
    }
    assert!(missed.is_empty(), "{}", missed.join("\n"));
}
