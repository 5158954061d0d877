//! The distinct causes of a search, and its limitation to promised guarantees.

use lockstep_analysis::explore::{Causes, DistinctCause, FaultKind, Goal, Options, Search};

use super::fixture::{ORDERLY, assert_passes_check};
use crate::analysis::helpers::word;

fn causes(source: &str, options: Options, runs: u32) -> Causes {
    let (search, mut causes) = (Search::new(source, options).unwrap(), Causes::default());
    for violation in (0..runs).flat_map(|index| search.attribute(index)) {
        causes.add(&search, &violation);
    }
    causes
}

#[test]
fn each_cause_is_listed_once_and_fewest_faults_come_first() {
    let found = causes(ORDERLY, Options::default().with_goals(&Goal::ALL), 150);
    let list = found.list();
    let root_cause = |cause: &DistinctCause| word(&cause.finding().0.unwrap().cause);
    let key =
        |cause: &DistinctCause| (cause.counterexample().goal(), cause.code(), root_cause(cause));
    let mut keys: Vec<_> = list.iter().map(key).collect();
    keys.sort_unstable();
    assert!(keys.len() >= 4 && keys.windows(2).all(|pair| pair[0] != pair[1]), "{keys:?}");
    assert!(keys.iter().all(|(_, code, _)| *code != "unknown"), "{keys:?}");
    assert!(list.is_sorted_by_key(|cause| cause.fault_count()));
    assert!(list.iter().any(|cause| cause.schedules() > 1));
    for cause in list {
        assert_passes_check(cause.code(), cause.counterexample());
    }
}

#[test]
fn guarantee_broken_without_faults_does_not_hide_the_others() {
    let source = ORDERLY.replace("orderly", "concurrent");
    let options = Options::default().with_goals(&[Goal::Order, Goal::NoDuplicates]);
    let found = causes(&source, options.with_faults(&[FaultKind::Crash]), 40);
    let summary = |at: usize| {
        let cause = &found.list()[at];
        (cause.counterexample().goal(), cause.fault_count())
    };
    assert_eq!([0, 1].map(summary), [(Goal::Order, 0), (Goal::NoDuplicates, 1)]);
    assert_eq!(found.list()[0].schedules(), 1);
}

#[test]
fn only_consumer_groups_with_the_promise_are_tested() {
    let source = format!(
        "{ORDERLY}group audit reads orders concurrent, handles in 1s\nconsumer c3 in audit\n"
    );
    let options = Options::default().with_goals(&[Goal::Order]);
    assert!(Search::new(&source, options.clone()).unwrap().try_schedule(0).is_some());
    let search = Search::new(&source, options.promised_only()).unwrap();
    assert_eq!(search.not_tested(), [(Goal::Order, "audit".to_owned())]);
    assert!(search.has_goals() && search.try_schedule(0).is_none());
}
