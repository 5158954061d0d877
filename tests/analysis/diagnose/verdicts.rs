//! The verdicts of a summary, a diagnosis and a sweep agree with each other.

use lockstep_analysis::sweep::{Sweep, Trial};
use lockstep_i18n::Locale;
use lockstep_i18n::summary::verdict;
use lockstep_i18n::sweep::SweepReport;
use lockstep_scenario::Parameter;

use super::reported_cases::{case, diagnosed};

pub(super) fn swept(text: &str, parameter: Parameter, values: &str) -> (Vec<Trial>, String) {
    let sweep = Sweep::new(text, None, parameter, values, 1).unwrap();
    let trials: Vec<Trial> = (0..).map_while(|number| sweep.trial(number)).collect();
    let verdict = SweepReport::of(&sweep, &trials, Locale::En).verdict.join(" ");
    (trials, verdict)
}

#[test]
fn late_messages_are_in_the_verdict() {
    let sentence = verdict(&diagnosed(&case("late")).0.summary, Locale::En);
    assert!(sentence.contains("2 delayed messages were late"), "{sentence}");
}

#[test]
fn a_check_that_contradicts_the_local_transaction_is_reported() {
    let committed = case("transaction");
    let rolled_back = committed.replace(
        "commits after 1s, checks answered rollback",
        "rolls back after 1s, checks answered commit",
    );

    for (text, cause) in [(committed, "of T2 committed"), (rolled_back, "of T2 rolled back")] {
        let (diagnosis, report) = diagnosed(&text);
        assert!(report.contains(cause), "{report}");
        assert!(verdict(&diagnosis.summary, Locale::En).contains("1 message got the opposite"));
    }
}

#[test]
fn a_group_that_falls_behind_has_less_capacity_than_traffic() {
    let (trials, verdict) = swept(&case("slow-consumer"), Parameter::Queues, "4");
    assert!(trials[0].falls_behind(), "{verdict}");
    assert!(
        trials[0].throughput.as_ref().is_some_and(|limit| limit.capacity < limit.rate),
        "{verdict}"
    );
}

#[test]
fn a_backlog_that_drains_after_an_outage_does_not_decide_a_sweep() {
    let (trials, verdict) = swept(&case("plan-skips-worst"), Parameter::Consumers, "1,2");
    assert!(trials.iter().all(Trial::keeps_up) && verdict.contains("and drained"), "{verdict}");
}

#[test]
fn a_diagnosis_mentions_the_brief_overload_that_fails_a_sweep() {
    let text = "topic t 1 queue\ngroup g reads t orderly, handles in 110ms\nproducer p selects by hash\n\
                consumer c in g\nat 3s p sends A1..A150, every 100ms\nrun until 1m\n";
    assert!(swept(text, Parameter::Queues, "1").0[0].falls_behind());
    assert!(diagnosed(text).1.contains("g would fall behind"));
}

#[test]
fn a_sweep_does_not_ask_to_wait_for_a_blocked_queue() {
    let (trials, verdict) = swept(&case("poison-deploy"), Parameter::Consumers, "2,4");
    assert!(trials.iter().all(Trial::falls_behind), "{verdict}");
    assert!(verdict.contains("still blocked") && !verdict.contains("too early"), "{verdict}");
}

#[test]
fn a_diagnosis_mentions_the_stall_of_the_verdict() {
    let (diagnosis, report) = diagnosed(&case("slow-consumer"));
    assert!(verdict(&diagnosis.summary, Locale::En).contains("stalled for 15.1 s"));
    assert!(report.contains("stall lasted 15.1 s"), "{report}");
}

#[test]
fn an_offset_that_stands_while_messages_are_processed_is_no_stalled_queue() {
    let text = "topic t 1 queue\ngroup g reads t orderly, autocommit off\nproducer p selects by hash\n\
                consumer c in g\nat 3s p sends A1\nat 30s p sends A2\nrun until 2m\n";
    let sentence = verdict(&diagnosed(text).0.summary, Locale::En);
    assert!(sentence.contains("a consumer offset did not advance for"), "{sentence}");
}
