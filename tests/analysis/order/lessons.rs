//! No solution or repair that a lesson recommends is lucky.

use lockstep_analysis::order::OrderCheck;
use lockstep_scenario::{load, solution};

use super::{run, verdicts};
use crate::support::each;

#[test]
fn no_repaired_lesson_has_a_counterexample() {
    each("www/lessons", 100, |name, source| {
        if !name.contains("repaired") {
            return Vec::new();
        }

        let found = verdicts(source).into_iter().filter_map(|order| order.counterexample);
        found.map(|found| format!("{name}: {:?} {:?}", found.flaw, found.variation)).collect()
    });
}

#[test]
fn no_solution_reaches_its_goal_by_luck() {
    each("www/lessons", 100, |name, source| {
        let Some(solved) = solution(source) else { return Vec::new() };
        let session = run(&solved);

        let goals = load(&solved).unwrap().goals.into_iter();
        let all =
            goals.flat_map(|goal| OrderCheck::for_goal(&session, &solved, &goal.when).finish());
        let lucky = all.filter(|order| order.is_lucky());
        lucky.map(|order| format!("{name}: {} {:?}", order.group, order.flaws)).collect()
    });
}
