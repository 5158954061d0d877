//! What counts as a violation of each guarantee.

use lockstep_analysis::explore::{FaultKind, Goal};

use super::fixture::{ORDERLY, assert_passes_check, explore, options};

/// Returns the expectation for the violation of a one-queue scenario without added faults.
fn own_violation(goal: Goal, settings: &str, actions: &str) -> Option<String> {
    let source = format!(
        "topic orders FIFO 1 queue\ngroup billing reads orders {settings}\n\
         producer p1 selects by hash\n{actions}"
    );
    let counterexample = explore(&source, options(goal, &[]), 1)?;
    assert_passes_check(actions, &counterexample);
    let text = counterexample.source("");
    text.lines().find_map(|line| Some(line.strip_prefix("expect")?.trim().to_owned()))
}

const CONSUMED: &str = "consumer c1 in billing\nat 3s p1 sends A1 A2\n";

#[test]
fn unflushed_message_is_lost_with_the_power() {
    let actions = "at 3.1s p1 sends A1\nat 3.101s broker loses power\nat 5s broker starts";
    let expected = "A1 lost and A1 not handled in billing";
    assert_eq!(own_violation(Goal::NoLoss, "orderly", actions).as_deref(), Some(expected));
}

#[test]
fn message_without_a_retry_queue_is_lost() {
    let actions = format!("{CONSUMED}at 0 A1 fails once");
    let found = own_violation(Goal::NoLoss, "concurrent, retry-queue-nums 0", &actions);
    assert_eq!(found.as_deref(), Some("A1 sent-nowhere and A1 not handled in billing"));
}

#[test]
fn dead_letters_waiting_messages_and_failed_sends_are_not_lost() {
    let failing = format!("{CONSUMED}at 0 A1 fails always");
    assert_eq!(own_violation(Goal::NoLoss, "orderly, max-reconsume-times 1", &failing), None);
    assert_eq!(own_violation(Goal::NoLoss, "orderly", &failing), None);
    let unconfirmed = "at 3s lose next send-answer\nat 3.1s p1 sends A1\n\
                       at 3.101s broker loses power\nat 20s broker starts";
    assert_eq!(own_violation(Goal::NoLoss, "orderly", unconfirmed), None);
}

#[test]
fn second_success_is_a_duplicate() {
    let actions = format!("{CONSUMED}at 4s c1 crashes\nat 5s c1 starts");
    let found = own_violation(Goal::NoDuplicates, "orderly, handles in 100ms", &actions);
    assert_eq!(found.as_deref(), Some("A1 handled at least 2 times in billing"));
}

#[test]
fn retries_interrupted_calls_and_resets_are_not_duplicates() {
    for actions in [
        "at 0 A1 fails twice",
        "at 0 A1 takes 2s\nat 4s c1 crashes\nat 5s c1 starts",
        "at 20s reset billing to time 0",
    ] {
        let actions = format!("{CONSUMED}{actions}");
        assert_eq!(own_violation(Goal::NoDuplicates, "orderly", &actions), None, "{actions}");
    }
}

#[test]
fn only_the_selected_guarantee_is_reported() {
    let unordered = "concurrent, handles in 1s";
    let found = own_violation(Goal::Order, unordered, CONSUMED);
    assert_eq!(found.as_deref(), Some("order broken in A at A2 in billing"));
    for goal in [Goal::OneOwner, Goal::NoLoss, Goal::NoDuplicates] {
        assert_eq!(own_violation(goal, unordered, CONSUMED), None, "{goal:?}");
    }
}

#[test]
fn faults_break_each_guarantee() {
    for goal in Goal::ALL {
        let counterexample = explore(ORDERLY, options(goal, &FaultKind::ALL), 2_000).unwrap();
        assert_eq!(counterexample.goal(), goal);
        assert!(!counterexample.faults().is_empty());
        assert_passes_check(goal.name(), &counterexample);
    }
}

#[test]
fn broadcasting_consumers_are_counted_separately() {
    let actions =
        format!("{CONSUMED}consumer c2 in billing\nmessage-model of billing is broadcasting\n");
    assert_eq!(own_violation(Goal::NoDuplicates, "orderly", &actions), None);
}

#[test]
fn retention_is_a_loss_only_for_a_group_that_was_reading() {
    let with = |consumer: &str| {
        format!(
            "set mappedFileSizeCommitLog 5000\nat 0 A1 fails always\nat 3s p1 sends A1..A9, body 1000 bytes\n\
             at 50s disk 86% full\nat 65s disk 50% full\n{consumer}"
        )
    };
    assert_eq!(own_violation(Goal::NoLoss, "orderly", &with("at 70s c1 joins billing")), None);
    let stopped = with("consumer c1 in billing\nat 10s c1 stops");
    let found = own_violation(Goal::NoLoss, "orderly", &stopped);
    assert_eq!(found.as_deref(), Some("A1 deleted and A1 not handled in billing"));
}
