//! Which schedules a search tries, and how it shrinks them.

use std::collections::BTreeSet;

use lockstep_analysis::explore::{FaultKind, Goal, Options, Search};

use super::fixture::{ORDERLY, assert_minimal, assert_passes_check, explore, options};

fn all_goals() -> Options {
    Options::default().with_goals(&Goal::ALL)
}

#[test]
fn result_depends_only_on_source_options_and_index() {
    let results = |options: Options, indices: Vec<u32>| {
        let search = Search::new(ORDERLY, options).unwrap();
        let mut found: Vec<_> = indices.iter().filter_map(|i| search.try_schedule(*i)).collect();
        found.sort_by_key(|found| found.index());
        let first = search.shrink(&found[0]);
        (found, first)
    };
    let forward = results(all_goals(), (0..100).collect());
    assert_eq!(forward, results(all_goals(), (0..100).rev().collect()));
    let mut reordered = FaultKind::ALL;
    reordered.reverse();
    assert_eq!(forward, results(all_goals().with_faults(&reordered), (0..100).collect()));
    assert_ne!(forward.0, results(all_goals().with_seed(2), (0..100).collect()).0);
}

#[test]
fn every_shrunk_schedule_is_minimal() {
    let search = Search::new(ORDERLY, all_goals()).unwrap();
    let mut sizes = BTreeSet::new();
    for found in (0..150).filter_map(|index| search.try_schedule(index)) {
        let counterexample = search.shrink(&found);
        assert_eq!(counterexample.goal(), found.goal());
        assert_passes_check("orderly", &counterexample);
        assert_minimal(&counterexample);
        sizes.insert(counterexample.faults().len());
    }
    assert!(sizes.contains(&1) && sizes.contains(&2), "{sizes:?}");
}

#[test]
fn times_are_rounded_where_the_violation_allows() {
    let counterexample = explore(ORDERLY, options(Goal::Order, &[FaultKind::Resize]), 500).unwrap();
    assert!(counterexample.faults().iter().all(|line| !line.contains('.')), "{counterexample:?}");
}

#[test]
fn only_the_selected_kinds_of_fault_are_added() {
    let grpc = ORDERLY.replace("orderly", "fifo").replace("in billing", "in billing grpc push");
    let grpc = grpc.replace(" selects by hash", "");
    let concurrent = ORDERLY.replace("orderly", "concurrent, threads 1");
    let kinds: [(FaultKind, &[&str]); 7] = [
        (FaultKind::Crash, &[" stops", " crashes", " vanishes", " loses power", " starts"]),
        (FaultKind::Pause, &[" hangs", " resumes", " takes "]),
        (FaultKind::Partition, &[" cut ", " heal "]),
        (FaultKind::LostResponse, &["-answer "]),
        (FaultKind::Join, &[" consumer c"]),
        (FaultKind::Resize, &[" queue"]),
        (FaultKind::ListenerFailure, &[" fails "]),
    ];
    for (kind, words) in kinds {
        let sources =
            [ORDERLY, &grpc, &concurrent, &concurrent.replace("consumer c2 in billing", "")];
        let found = sources.map(|source| explore(source, all_goals().with_faults(&[kind]), 60));
        let lines: Vec<&String> = found.iter().flatten().flat_map(|c| c.faults()).collect();
        assert!(!lines.is_empty(), "{kind:?} breaks nothing");
        for line in lines {
            assert!(words.iter().any(|word| line.contains(word)), "{kind:?}: {line}");
        }
    }
}

#[test]
fn orderly_listener_survives_failures_and_lost_responses() {
    let kinds = [FaultKind::ListenerFailure, FaultKind::LostResponse];
    let search = Search::new(ORDERLY, Options::default().with_faults(&kinds)).unwrap();
    let baseline = search.events();
    assert_eq!((0..300).find_map(|index| search.try_schedule(index)), None);
    assert!(search.events() > 150 * baseline, "the schedules did not run");
    assert!(!search.is_cut_short());
}

#[test]
fn nothing_is_found_without_goals_faults_or_activity() {
    assert_eq!(explore(ORDERLY, all_goals().with_faults(&[]), 20), None);
    assert_eq!(explore(ORDERLY, Options::default().with_goals(&[]), 20), None);
    for source in ["", "topic orders 4 queues"] {
        assert!(!Search::new(source, all_goals()).unwrap().has_activity());
        assert_eq!(explore(source, all_goals(), 20), None);
    }
}

#[test]
fn invalid_scenario_is_reported_with_its_position() {
    let errors = Search::new("topic orders\nprodcer p1", Options::default()).err().unwrap();
    assert_eq!(errors[0].span.line, 2);
}

#[test]
fn names_identify_goals_and_faults() {
    assert!(Goal::ALL.iter().all(|goal| Goal::of_name(goal.name()) == Some(*goal)));
    assert!(FaultKind::ALL.iter().all(|kind| FaultKind::of_name(kind.name()) == Some(*kind)));
    assert_eq!((Goal::of_name("crash"), FaultKind::of_name("order")), (None, None));
}

#[test]
fn scenario_with_a_slave_also_gets_faults_of_replication() {
    let faults = |source: &str| {
        let search = Search::new(source, all_goals()).unwrap();
        let found = (0..300).filter_map(|index| search.try_schedule(index));
        let lost = found.filter(|found| found.goal() == Goal::NoLoss);
        lost.map(|found| search.shrink(&found).source("")).collect::<String>()
    };
    assert!(faults(&format!("{ORDERLY}add slave s1 of broker\n")).contains("loses its disk"));
    assert!(!faults(ORDERLY).contains("loses its disk"));
}
