//! Skipped messages that are still stored are recovered before anything is prevented.

use lockstep_analysis::counterfactual::source_with_change;
use lockstep_analysis::diagnose::RemedyKind::*;
use lockstep_analysis::diagnose::{Finding, SymptomKind, Unaddressed};

use super::answers::answer;
use super::incidents::incident;
use super::reported_cases::{case, diagnosed, kinds};

#[test]
fn the_reset_recovers_every_skipped_message_and_states_its_time() {
    let grpc = |text: String| {
        let text = text.replace("model 4.9", "model 5.5").replace("c1 in g", "c1 in g grpc push");
        text.replace("orders orderly", "orders fifo")
    };
    for (text, time, prevention) in [
        (incident("reset-in-outage"), "00:39.000", CheckResetTarget),
        (grpc(incident("reset-in-outage")), "00:40.000", CheckResetTarget),
        (incident("power-loss-skips"), "01:08.000", SyncFlush),
        (incident("tag-added-late"), "00:09.000", ConsumersFirst),
    ] {
        let (diagnosis, report) = diagnosed(&text);
        let finding = &diagnosis.findings[0];
        assert_eq!(kinds(finding), [ResetOffset, prevention], "{report}");
        assert!(answer(&text).contains(&format!("reset the offsets of g to {time}")), "{report}");

        let reset = finding.remedies[0].change.as_ref().unwrap();
        let recovered = source_with_change(&text, reset, diagnosis.summary.until_ms).unwrap();
        assert_eq!(diagnosed(&recovered).0.summary.total().lost, 0, "{report}");
    }
}

#[test]
fn destroyed_messages_get_no_reset() {
    let (diagnosis, report) = diagnosed(
        "topic t 1 queue\ngroup g reads t orderly, handles in 20s\nproducer p selects by hash\n\
         consumer c in g\nat 2s c stops\nat 3s p sends A1 A2\nat 3.1s broker loses power\n\
         at 5s broker starts\nat 9s c starts\nrun until 2m\n",
    );
    assert_eq!(kinds(&diagnosis.findings[0]), [SyncFlush], "{report}");
}

#[test]
fn subscriptions_that_still_differ_are_corrected_before_the_reset() {
    let (diagnosis, report) = diagnosed(&incident("other-tags"));
    let expected = [SameSubscription, GroupPerListener, ResetOffset];
    assert_eq!(kinds(&diagnosis.findings[0]), expected, "{report}");
}

#[test]
fn a_late_subscription_is_named_as_the_cause() {
    let (diagnosis, report) = diagnosed(&incident("tag-added-late"));
    assert_eq!(diagnosis.findings[0].code(), "subscribed-late");
    assert!(report.contains("subscribed to the tag of R1 only at 01:15.000"), "{report}");
}

#[test]
fn a_reset_during_an_outage_is_one_finding_beside_that_of_the_outage() {
    let (diagnosis, report) = diagnosed(&incident("reset-in-outage"));
    let codes: Vec<_> = diagnosis.findings.iter().map(Finding::code).collect();
    assert_eq!(codes, ["skipped-by-reset", "poison-message"], "{report}");

    let answer = answer(&incident("reset-in-outage"));
    assert!(answer.starts_with("80 messages were skipped"), "{answer}");
    assert!(!answer.contains("overlapped") && !answer.contains("a retry processed"), "{answer}");
}

#[test]
fn a_skipped_poison_message_is_not_brought_back_before_its_repair() {
    let skipping = |messages: &str| {
        format!(
            "topic t 1 queue\ngroup g reads t orderly\nproducer p selects by hash\nconsumer c in g\n\
             at 1s A1 fails always\nat 3s p sends {messages}\nat 30s reset g to latest\nrun until 2m\n"
        )
    };

    let (diagnosis, report) = diagnosed(&skipping("A1"));
    assert_eq!(kinds(&diagnosis.findings[0]), [CheckResetTarget], "{report}");

    let answer = answer(&skipping("A1 A2"));
    assert!(
        answer.contains("resetOffsetByTime") && answer.contains("First repair the listener."),
        "{answer}"
    );
}

#[test]
fn a_step_for_another_finding_is_not_credited_with_skipped_messages() {
    let (diagnosis, report) = diagnosed(&incident("reset-in-overload"));
    let plan = &diagnosis.plan;

    let effects = Vec::from_iter(plan.effects.iter().map(|effect| effect.kind));
    assert_eq!(effects, [SymptomKind::GrowingLag], "{report}");
    assert_eq!(plan.steps[0].kind, MoreQueues, "{report}");
    assert_eq!(plan.unaddressed, Some(Unaddressed::NotReplayed), "{report}");
}

#[test]
fn the_repair_of_a_consumer_is_not_credited_with_skipped_messages() {
    let answer = answer(&case("failure-overlaps-success"));
    assert!(!answer.contains("never delivered 49 →"), "{answer}");
    assert!(answer.contains("First repair or replace c2. To get the skipped"), "{answer}");
}

#[test]
fn a_reset_that_nothing_hinders_has_no_prerequisite() {
    let answer = answer(&incident("reset-in-overload"));
    assert!(answer.contains("What to do:\n  To get the skipped messages"), "{answer}");
}

#[test]
fn the_reset_follows_the_start_of_a_broker_that_is_still_down() {
    let answer = answer(&(incident("power-loss-skips") + "at 120s broker stops\n"));
    assert!(answer.contains("First start the broker. To get the skipped messages"), "{answer}");
    assert_eq!(answer.matches("that is still down").count(), 1, "{answer}");
}
