//! The exercise's rows before and after a change.

use super::super::contrast::{Contrast, Outcomes};
use super::super::waits::{Wait, Waits};
use super::Fixture;
use crate::base::message::MessageState as State;

const ORDERS: &str = "topic t FIFO 1 queue\ngroup g reads t orderly\nproducer p1\nconsumer c1 in g\nat 3s p1 sends A1\n";

fn between(before: &str, after: &str) -> Option<Contrast> {
    let outcomes = |text| Outcomes::of(&lockstep_scenario::load(text).unwrap());
    Contrast::of(&outcomes(before), &outcomes(after), None)
}

#[test]
fn the_exercise_contrasts_the_first_difference() {
    let contrast = |id: &str| {
        let text = Fixture::lesson(id).scenario.text.clone();
        between(&text, &lockstep_scenario::solution(&text).unwrap()).unwrap()
    };
    let order = contrast("03-1-demo-concurrent");
    assert_eq!(order.before[0].state, State::OutOfOrder);
    assert_eq!(order.after.iter().map(|o| &*o.label).collect::<Vec<_>>(), ["A0", "A1", "A2"]);
    assert_eq!(order.times, None);
    assert_eq!(
        contrast("07-1-unpaid-order-30m").times.map(|ms| ms.map(|ms| ms / 60_000)),
        Some([31, 21])
    );
}

#[test]
fn equal_rows_and_rows_that_one_run_lacks_are_not_contrasted() {
    assert_eq!(between(ORDERS, ORDERS), None);
    let second_group = format!("{ORDERS}group h reads t orderly\nconsumer c2 in h\n");
    assert_eq!(between(&second_group, ORDERS), None);
    assert_eq!(between(&format!("{ORDERS}at 4s p1 sends B1\n"), ORDERS), None);
}

#[test]
fn a_message_that_was_rejected_before_the_change_is_contrasted() {
    let rejected = format!("series A without message-group\n{ORDERS}")
        .replace("producer p1", "producer p1 to t, type-check off");
    let contrast = between(&rejected, ORDERS).unwrap();
    assert_eq!((contrast.before.len(), contrast.after.len()), (0, 1));
}

#[test]
fn merged_groups_show_the_second_processing_as_a_repeat() {
    let outcomes = |text: &str| Outcomes::of(&lockstep_scenario::load(text).unwrap()).merged();
    let second_group = format!("{ORDERS}group h reads t orderly\nconsumer c2 in h\n");
    let contrast = Contrast::of(&outcomes(&second_group), &outcomes(ORDERS), None).unwrap();
    let states: Vec<State> = contrast.before.iter().map(|outcome| outcome.state).collect();
    assert_eq!((states, contrast.after.len()), (vec![State::Acknowledged, State::Duplicate], 1));
}

#[test]
fn a_message_that_is_still_retried_is_shown_with_those_that_it_blocks() {
    let healthy = format!("{ORDERS}at 4s p1 sends A2 A3\nrun until 9s\n");
    let contrast = between(&format!("{healthy}at 0s A2 throws always\n"), &healthy).unwrap();

    let states: Vec<State> = contrast.before.iter().map(|outcome| outcome.state).collect();
    assert!(
        matches!(states[..], [State::Acknowledged, State::WaitingForRetry(2..), State::Blocked]),
        "{states:?}"
    );
}

/// Returns the waits of a lesson with one of its options, or else with its solution.
fn waits(id: &str, option: Option<usize>) -> Option<Waits> {
    let scenario = Fixture::lesson(id).scenario;
    let outcomes = |text: &str| Outcomes::of(&lockstep_scenario::load(text).unwrap()).merged();

    let solved = lockstep_scenario::solution(&scenario.text).unwrap();
    let changed = option.map_or(solved.clone(), |index| {
        let replacement = &scenario.presentation().options()[index].replacement;
        lockstep_scenario::solution_with(&scenario.text, replacement).unwrap()
    });
    let runs = [&*scenario.text, &solved, &changed].map(outcomes);
    Waits::of(&scenario.program.goals[0].when, runs.each_ref())
}

#[test]
fn an_exercise_about_time_compares_the_waits_of_one_message() {
    let wait = |ms, is_over, misses_goal| Wait { ms, is_over, misses_goal };
    let crash = wait(55_500, true, true);
    let level_3 = wait(10_000, true, true);

    for (id, option, label, before, after) in [
        ("core-04-one-queue-or-many", None, "B1", wait(7_000, true, true), wait(0, true, false)),
        ("core-07-consumer-crash", None, "A2", crash, wait(500, true, false)),
        ("core-07-consumer-crash", Some(1), "A2", crash, wait(61_000, false, true)),
        ("core-12-delay-levels", None, "A3", level_3, wait(180_000, true, false)),
        ("core-12-delay-levels", Some(1), "A3", level_3, wait(185_000, false, true)),
    ] {
        assert_eq!(waits(id, option), Some(Waits { label: label.to_owned(), before, after }));
    }
}

#[test]
fn a_longer_wait_is_no_subject_unless_the_goal_sets_a_time() {
    assert_eq!(waits("03-2-demo-orderly", None), None);
}

#[test]
fn no_bar_hides_a_harm() {
    assert_eq!(waits("core-03-sending-in-order", None), None);
    assert_eq!(waits("core-09-dead-letters", None), None);
    assert!(waits("core-06-queue-ownership", Some(0)).is_some());
    assert_eq!(waits("core-06-queue-ownership", Some(1)), None);
}
