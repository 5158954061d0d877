//! Scenarios and checks shared by the search tests.

use lockstep_analysis::explore::{Counterexample, FaultKind, Goal, Options, Search};

use crate::support;

/// Two orderly consumers, with a backlog on two queues.
pub(super) const ORDERLY: &str = "topic orders FIFO 2 queues
group billing reads orders orderly, handles in 1s
producer p1 selects by hash
consumer c1 in billing
consumer c2 in billing
at 3s p1 sends A1..A4 B1..B4
at 35s p1 sends A5..A8 B5..B8
";

pub(super) fn options(goal: Goal, faults: &[FaultKind]) -> Options {
    Options::default().with_goals(&[goal]).with_faults(faults)
}

/// Returns the shrunk first violation among `runs` schedules.
pub(super) fn explore(source: &str, options: Options, runs: u32) -> Option<Counterexample> {
    let search = Search::new(source, options).unwrap();
    let found = (0..runs).find_map(|index| search.try_schedule(index))?;
    Some(search.shrink(&found))
}

/// Asserts that the saved scenario is formatted, expects something and passes `check`.
pub(super) fn assert_passes_check(name: &str, counterexample: &Counterexample) {
    let text = counterexample.source("Found");
    let program = support::program(name, &text).unwrap_or_else(|e| panic!("{e:?}\n{text}"));
    let mut problems = support::ill_formed(name, &text);
    problems.extend(support::broken_expectations(name, &program));
    assert!(problems.is_empty(), "{problems:?}\n{text}");
    assert!(counterexample.is_verified() && !program.expectations.is_empty(), "{name}\n{text}");
}

/// Removes the first line that equals `line`, ignoring alignment and a trailing comment.
pub(super) fn without(source: &str, line: &str) -> String {
    let code = |text: &str| text.split('#').next().unwrap().split_whitespace().collect::<String>();
    let mut lines: Vec<&str> = source.lines().collect();
    let position = lines.iter().position(|other| code(other) == code(line));
    lines.remove(position.unwrap_or_else(|| panic!("no line `{line}` in\n{source}")));
    lines.join("\n") + "\n"
}

/// Asserts that the saved scenario keeps its guarantee if any one added line is removed.
pub(super) fn assert_minimal(counterexample: &Counterexample) {
    let text = counterexample.source("");
    for line in counterexample.faults() {
        // The scenario does not compile if another line depends on this one.
        let Ok(program) = support::program("", &without(&text, line)) else { continue };
        let failures = support::broken_expectations("", &program);
        assert!(!failures.is_empty(), "`{line}` is not needed in\n{text}");
    }
}
