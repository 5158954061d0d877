//! The answers to ordinary incidents. `incidents/first-remedies.txt` has the first remedy of each.

use lockstep_analysis::counterfactual::source_with_change;
use lockstep_analysis::diagnose::RemedyKind::*;

use super::answers::answer;
use super::reported_cases::{diagnosed, kinds};
use crate::analysis::helpers::scenario;

pub(super) fn incident(name: &str) -> String {
    scenario(&format!("tests/data/scenarios/incidents/{name}.scn"))
}

fn overload(per_second: u32, keys: u32, option: &str) -> String {
    format!(
        "topic t FIFO 2 queues\ngroup g reads t orderly, handles in 200ms{option}\nproducer p selects by hash\n\
         consumer c1 in g\n\
         at 25s p sends {} messages over {keys} groups, {per_second} a second\nrun until 3m\n",
        120 * per_second
    )
}

#[test]
fn each_answer_starts_with_the_expected_remedy() {
    for line in include_str!("../../data/scenarios/incidents/first-remedies.txt").lines().skip(1) {
        let (name, expected) = line.split_once(' ').unwrap();
        let (diagnosis, report) = diagnosed(&incident(name));

        let first = diagnosis.findings.first().and_then(|finding| finding.remedies.first());
        assert_eq!(first.map_or("none", |remedy| remedy.kind.code()), expected, "{report}");

        let first_line = |text: &str, heading| {
            Some(text.split_once(heading)?.1.lines().nth(1)?.trim().to_owned())
        };
        let short = answer(&incident(name));
        assert_eq!(first_line(&short, "What to do:"), first_line(&report, "Change in production:"));
    }
}

#[test]
fn one_outage_is_one_finding_with_a_resend_and_a_higher_limit() {
    let (diagnosis, report) = diagnosed(&incident("outage-dead-letters"));
    let with_symptoms: Vec<_> =
        diagnosis.findings.iter().filter(|one| !one.symptoms.is_empty()).collect();

    assert_eq!(with_symptoms.len(), 1, "{report}");
    assert_eq!(kinds(with_symptoms[0]), [DeadLetterHandling, RetryLimit]);
    assert!(report.contains("reaches every consumer group"), "{report}");
}

#[test]
fn a_long_stall_behind_a_poison_message_gets_a_small_limit_for_now() {
    let (diagnosis, report) = diagnosed(&incident("grpc-poison"));
    assert_eq!(kinds(&diagnosis.findings[0]), [DeadLetterHandling, RetryLimit, CatchErrors]);
    assert!(
        report.contains("-o true -r 2") && report.contains("raise the limit again"),
        "{report}"
    );
    assert!(report.contains("each delivery has attempts of its own"), "{report}");

    let limit = diagnosis.findings[0].remedies[1].change.as_ref().unwrap();
    let changed = source_with_change(&incident("grpc-poison"), limit, 0).unwrap();
    let after = diagnosed(&changed).0.summary.total();
    assert_eq!((after.duplicates, after.is_stalled), (0, false));
}

#[test]
fn neither_slower_calls_nor_a_topic_that_has_grown_enough_get_a_resize() {
    for name in ["slow-database", "already-resized"] {
        let (_, report) = diagnosed(&incident(name));
        assert!(!report.contains("updateTopic"), "{report}");
    }

    let short = answer(&incident("slow-database"));
    assert!(short.contains("900 ms instead of the earlier 30 ms"), "{short}");
    assert!(!short.contains("per minute"), "{short}");
}

#[test]
fn a_steady_overload_gets_the_least_that_suffices_within_its_keys() {
    let first = |text: String| {
        let (diagnosis, report) = diagnosed(&text);
        let remedy = diagnosis.findings[0].remedies.first().expect(&report);
        assert!(remedy.is_complete, "{report}");
        (remedy.kind, remedy.value)
    };

    // 20 messages a second of 200 ms keep four queues busy.
    assert_eq!(first(overload(20, 400, "")), (MoreQueues, 6));
    assert_eq!(first(overload(7, 400, ", threads 1")), (Threads, 20));

    // Three keys cannot use more than three queues.
    let (diagnosis, report) = diagnosed(&overload(20, 3, ""));
    assert_eq!(kinds(&diagnosis.findings[0]), [FinerMessageGroups, ShorterCalls], "{report}");
}

#[test]
fn a_setting_that_the_run_has_already_changed_is_not_advised() {
    let text = incident("outage-dead-letters") + "at 70s g max-reconsume-times 1000\n";
    let (diagnosis, report) = diagnosed(&text);
    assert_eq!(kinds(&diagnosis.findings[0]), [DeadLetterHandling], "{report}");
}

#[test]
fn a_run_without_findings_says_what_may_surprise() {
    let all_down = answer(&incident("all-down"));
    assert!(all_down.contains("no running consumer from 01:00.200 to 04:00.000"), "{all_down}");

    let young = answer(&incident("start-ignored"));
    assert!(young.contains("had no effect, so it also got older messages such as M1"), "{young}");

    let restarted = answer(
        "topic t 1 queue\ngroup g reads t orderly\nproducer p selects by hash\nconsumer c in g\n\
         at 3s p sends A1\nat 9s c stops\nat 10s g from first\nat 11s c starts\nrun until 1m\n",
    );
    assert!(restarted.contains("the group already had an offset"), "{restarted}");

    let as_asked = answer(&incident("start-ignored").replace("timestamp 50s", "first"));
    assert_eq!(as_asked, "No problems found.");
}

#[test]
fn an_answer_has_the_fact_that_decides_what_to_do() {
    for (name, fact) in [
        ("resize-handover", "the queue count of shipments changed at 00:50.000"),
        ("poison-without-renewal", "only after many more failures"),
        ("other-tags", "48 messages were skipped"),
        ("other-tags", "First make the subscriptions agree."),
        ("proxy-down", "Run more than one proxy"),
        ("proxy-still-down", "Start the broker or proxy that is still down"),
        ("close-restarts", "let a consumer run for longer than `unlockDelayTimeMills`"),
    ] {
        let short = answer(&incident(name));
        assert!(short.contains(fact), "{short}");
    }
}

#[test]
fn an_early_unlock_is_in_no_plan() {
    let (diagnosis, report) = diagnosed(&incident("resize-handover"));
    assert!(kinds(&diagnosis.findings[0]).contains(&HandoverDelays), "{report}");
    assert!(diagnosis.plan.steps.iter().all(|step| step.kind != HandoverDelays), "{report}");
}

#[test]
fn filtered_messages_are_no_backlog() {
    let short = answer(&incident("filtered-at-once"));
    assert!(short.contains("22 messages were skipped."), "{short}");
    assert!(!short.contains("waited"), "{short}");
}
