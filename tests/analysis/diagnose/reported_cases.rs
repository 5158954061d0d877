//! Runs that users brought, each with the one answer that is true of it.

use lockstep_analysis::diagnose::RemedyKind::{self, *};
use lockstep_analysis::diagnose::{Cause, Diagnosis, Finding, SymptomKind};
use lockstep_analysis::index::FactIndex;
use lockstep_i18n::Locale;
use lockstep_i18n::sentence::Speaker;
use lockstep_scenario::{load, play};

use crate::analysis::helpers::scenario;

pub(super) fn case(name: &str) -> String {
    scenario(&format!("tests/data/scenarios/diagnoses/{name}.scn"))
}

/// The diagnosis of a run and its report in English.
pub(super) fn diagnosed(text: &str) -> (Diagnosis, String) {
    let program = load(text).unwrap();
    let session = play(&program);
    let diagnosis = Diagnosis::of(&session, &FactIndex::of(session.facts()), program.until_ms);
    let speaker = Speaker { world: session.world(), locale: Locale::En };
    let report = speaker.diagnosis_report(&session, &diagnosis, &|_| None).join("\n");
    (diagnosis, report)
}

fn codes(diagnosis: &Diagnosis) -> Vec<&'static str> {
    diagnosis.findings.iter().map(Finding::code).collect()
}

pub(super) fn kinds(finding: &Finding) -> Vec<RemedyKind> {
    finding.remedies.iter().map(|remedy| remedy.kind).collect()
}

fn total(finding: &Finding, kind: SymptomKind) -> u32 {
    finding.symptoms.iter().filter(|one| one.kind == kind).map(|one| one.total).sum()
}

const ONE_QUEUE: &str = "topic t 1 queue\ngroup g reads t concurrent\nproducer p selects by round-robin\nconsumer c in g\n";

#[test]
fn rolling_restart_has_two_causes_whose_totals_are_the_summarys() {
    let (diagnosis, report) = diagnosed(&case("rolling-restart"));
    assert_eq!(codes(&diagnosis), ["queue-reassigned", "shutdown-did-not-wait"]);
    let totals: Vec<u32> =
        diagnosis.findings.iter().map(|finding| total(finding, SymptomKind::Duplicated)).collect();
    assert_eq!((&totals[..], diagnosis.summary.total().duplicates), (&[28, 9][..], 37));
    // The shutdown wait says how little it helps, and nothing but idempotence helps with the rest.
    assert_eq!(kinds(&diagnosis.findings[0]), [Idempotence]);
    assert!(
        report.contains("RocketMQ delivers at least once") && report.contains("duplicates 37 → 32"),
        "{report}"
    );
    assert_eq!(diagnosis.after.unwrap().total().duplicates, 0);
}

#[test]
fn killed_consumer_is_fixed_by_a_shutdown_and_needs_no_retry_limit() {
    let (diagnosis, report) = diagnosed(&case("kill-consumer"));
    assert_eq!(codes(&diagnosis), ["lock-not-released", "consumer-crashed"]);
    assert_eq!(kinds(&diagnosis.findings[0]), [GracefulShutdown, ShorterLease]);
    assert!(report.contains("consumer::shutdown") && report.contains("a real crash"), "{report}");
    assert!(!report.contains("retry limit"), "{report}");
    let (before, after) = (diagnosis.summary.total(), diagnosis.after.unwrap().total());
    assert_eq!((before.longest_stall_ms / 1_000, before.duplicates), (52, 1));
    assert_eq!((after.is_stalled, after.duplicates), (false, 0));
}

#[test]
fn removing_the_incident_is_a_check_and_never_a_fix() {
    for name in ["poison", "broker-outage", "fix-after-end-of-run"] {
        let (diagnosis, report) = diagnosed(&case(name));
        for finding in &diagnosis.findings {
            assert_eq!(finding.checks.len(), 1, "{report}");
            assert!(
                !finding.remedies.is_empty() && !finding.fixes.contains(&finding.checks[0]),
                "{report}"
            );
        }
        assert!(!report.contains("injected"), "{report}");
        assert!(diagnosis.plan.steps.iter().all(|step| step.kind != FixListener), "{report}");
    }
}

#[test]
fn broker_outage_names_each_mechanism_once_and_the_price_of_keeping_order() {
    let (diagnosis, report) = diagnosed(&case("broker-outage"));
    // The backlog lasts as long as the traffic, while sends failed only at the crash.
    assert_eq!(
        codes(&diagnosis),
        ["order-violated", "growing-lag", "sends-failed", "broker-crashed", "queue-reassigned"]
    );
    assert_eq!(kinds(&diagnosis.findings[0]), [PinnedQueues, DrainBeforeMaintenance], "{report}");
    let pinned = &diagnosis.findings[0].remedies[0];
    assert!(
        pinned.side_effects.iter().any(|effect| effect.kind == SymptomKind::Refused),
        "{report}"
    );
    assert!(
        !pinned.is_recommended && report.contains("In this run: failed sends 1 → "),
        "{report}"
    );
}

#[test]
fn short_invisible_time_is_one_finding_whose_fixes_change_every_consumer() {
    let text = case("invisible-time");
    let (diagnosis, report) = diagnosed(&text);
    // Two loops for four queues are too few whatever the invisible time.
    assert_eq!(codes(&diagnosis), ["invisible-time-too-short", "consumers-busy"]);
    let finding = &diagnosis.findings[0];
    assert_eq!(total(finding, SymptomKind::Duplicated), diagnosis.summary.total().duplicates);
    assert_eq!(kinds(finding), [InvisibleDuration, SingleMessageReceives, Idempotence], "{report}");
    let fixed = super::measured_symptoms::fixed_sources(&text, finding).remove(0);
    assert!(!fixed.contains("invisible-duration 10s"), "{fixed}");
}

#[test]
fn healthy_run_has_no_stall() {
    let (diagnosis, report) = diagnosed(&case("healthy-orderly"));
    assert_eq!(
        (report.as_str(), diagnosis.summary.total().is_stalled),
        ("No problems found.", false)
    );
}

#[test]
fn every_dead_letter_is_mentioned_in_one_finding() {
    let retried = format!("{ONE_QUEUE}at 0s A1 fails always\nat 5s p sends A1\nrun until 5h\n");
    for (text, count) in
        [(case("all-dead-lettered"), 4), (case("dead-letters-3000"), 3_000), (retried, 1)]
    {
        let (diagnosis, _) = diagnosed(&text);
        assert_eq!(codes(&diagnosis), ["dead-lettered"]);
        assert_eq!(total(&diagnosis.findings[0], SymptomKind::DeadLettered), count);
        assert_eq!(diagnosis.summary.total().dead_letters, count);
    }
}

#[test]
fn failing_batch_is_blamed_on_the_message_that_fails() {
    let (diagnosis, report) = diagnosed(&case("batch-blames-wrong-message"));
    assert_eq!(codes(&diagnosis), ["poison-message"]);
    assert!(report.contains("Cause: A2 failed"), "{report}");
}

#[test]
fn duplicate_during_the_pause_of_a_legacy_reset_is_the_resets() {
    assert_eq!(codes(&diagnosed(&case("reset-cause-unknown")).0), ["offset-rewound"]);
}

#[test]
fn slow_transaction_that_is_delivered_is_not_reported_as_lost() {
    let text = format!(
        "{ONE_QUEUE}at 5s p sends A1 in a transaction that commits after 40s\nrun until 10m\n"
    );
    let (diagnosis, report) = diagnosed(&text);
    assert_eq!((diagnosis.summary.total().processed, report.as_str()), (1, "No problems found."));
}

#[test]
fn commit_after_a_rollback_is_reported() {
    let text = format!(
        "{ONE_QUEUE}at 5s p sends A1 in a transaction that commits after 40s, checks answered rollback\nrun until 1m\n"
    );
    let (diagnosis, _) = diagnosed(&text);
    assert_eq!(codes(&diagnosis), ["committed-after-rollback"]);
    assert_eq!(kinds(&diagnosis.findings[0]), [TransactionTimeout]);
}

#[test]
fn repeats_behind_a_held_offset_are_the_long_calls() {
    for how in ["stops", "crashes"] {
        let text = format!(
            "series A without message-group\n{ONE_QUEUE}at 0s A1 takes 1h once\nat 5s p sends A1 A2\nat 2m c {how}\nat 125s consumer d in g\nrun until 3m\n"
        );
        let (diagnosis, report) = diagnosed(&text);
        let repeated =
            diagnosis.findings.iter().find(|finding| total(finding, SymptomKind::Duplicated) > 0);
        assert_eq!(repeated.map(Finding::code), Some("call-holds-offset"), "{report}");
    }
}

#[test]
fn shutdown_wait_is_not_offered_before_its_release() {
    let (diagnosis, report) = diagnosed(&case("held-offset"));
    assert_eq!(total(&diagnosis.findings[0], SymptomKind::Duplicated), 2_499);
    assert_eq!(codes(&diagnosis), ["call-holds-offset", "shutdown-did-not-wait"]);
    assert!(!report.to_lowercase().contains("awaittermination"), "{report}");
    assert!(diagnosis.findings.iter().all(|finding| finding.advice.is_none()));
}

#[test]
fn receive_that_waits_on_another_broker_is_named_with_its_fixes() {
    let (diagnosis, _) = diagnosed(&case("two-brokers"));
    assert_eq!(codes(&diagnosis), ["receive-on-other-broker"]);
    assert_eq!(kinds(&diagnosis.findings[0]), [Threads, AwaitDuration]);
}

#[test]
fn reset_that_leaves_retries_is_reported() {
    let (diagnosis, _) = diagnosed(&case("reset-and-retries"));
    assert_eq!(codes(&diagnosis), ["keeps-failing", "reset-left-retries"]);
}

#[test]
fn timeouts_that_duplicate_have_their_setting_and_idempotence() {
    for (name, expected) in [
        ("consume-timeout", &[BoundedCalls, ConsumeTimeout, Idempotence][..]),
        ("slow-transaction", &[TransactionTimeout, Idempotence]),
    ] {
        let (diagnosis, report) = diagnosed(&case(name));
        assert_eq!(kinds(&diagnosis.findings[0]), expected, "{report}");
    }
}

#[test]
fn listeners_of_different_topics_get_separate_groups() {
    let (diagnosis, _) = diagnosed(&case("two-listeners"));
    let [finding] = &diagnosis.findings[..] else { panic!("{diagnosis:?}") };
    assert!(matches!(finding.cause, Cause::Subscriptions { .. }));
    assert_eq!(kinds(finding), [GroupPerListener]);
}

#[test]
fn message_group_that_changes_queue_without_harm_is_mentioned() {
    let (diagnosis, report) = diagnosed(&case("resize-no-problems"));
    assert_eq!((codes(&diagnosis), diagnosis.summary.total().out_of_order), (vec![], 0));
    assert!(
        report.contains("D1 and D2 share a message group but were stored in different"),
        "{report}"
    );
}

#[test]
fn overload_is_reported_wherever_the_run_ends() {
    for name in ["short-overload", "drained-overload"] {
        let (diagnosis, report) = diagnosed(&case(name));
        assert_eq!(codes(&diagnosis), ["growing-lag"], "{report}");
        assert!(kinds(&diagnosis.findings[0]).contains(&ShorterCalls), "{report}");
    }
}

#[test]
fn two_causes_of_reordering_share_the_total_and_are_fixed_together() {
    let (diagnosis, report) = diagnosed(&case("two-mistakes"));
    let totals: Vec<u32> =
        diagnosis.findings.iter().map(|finding| total(finding, SymptomKind::Reordered)).collect();
    assert_eq!((totals.len(), totals.iter().sum()), (2, diagnosis.summary.total().out_of_order));
    assert_eq!(diagnosis.after.map(|after| after.total().out_of_order), Some(0), "{report}");
}

#[test]
fn shutdown_during_a_delayed_unlock_leaves_the_lock() {
    let (diagnosis, report) = diagnosed(&case("quick-restarts"));
    assert_eq!(codes(&diagnosis)[0], "unlock-abandoned", "{report}");
    assert!(kinds(&diagnosis.findings[0]).contains(&HandoverDelays), "{report}");
}

#[test]
fn shutdown_that_overlaps_a_call_is_offered_with_that_side_effect() {
    let (diagnosis, report) = diagnosed(&case("killed-in-a-call"));
    let remedy = &diagnosis.findings[0].remedies[0];
    assert_eq!((remedy.kind, remedy.is_recommended), (GracefulShutdown, true), "{report}");
    assert_eq!(diagnosis.plan.steps[1].kind, AwaitTermination, "{report}");
    assert!(remedy.side_effects.iter().any(|effect| effect.kind == SymptomKind::TwoOwners));
}

#[test]
fn retry_limit_is_not_recommended_if_every_message_fails() {
    let text = ONE_QUEUE.replace("concurrent", "orderly")
        + "at 0 every message fails always\nat 1s p sends A1 A2\nrun until 2m\n";
    let (diagnosis, report) = diagnosed(&text);
    assert_eq!(
        (codes(&diagnosis), &diagnosis.recommended[..]),
        (vec!["poison-message"], &[][..]),
        "{report}"
    );
}

#[test]
fn dead_letter_without_retries_names_the_setting_and_offers_its_removal() {
    let text = ONE_QUEUE.replace("concurrent", "concurrent, delay-level-when-next-consume -1")
        + "at 0 A1 fails once\nat 3s p sends A1\nrun until 1m\n";
    let (diagnosis, report) = diagnosed(&text);
    assert_eq!(kinds(&diagnosis.findings[0]), [DeadLetterHandling, BrokerRetries], "{report}");
    assert!(report.contains("Cause: g sets delayLevelWhenNextConsume to -1"), "{report}");
    assert_eq!(diagnosis.after.unwrap().total().dead_letters, 0);
}

#[test]
fn broadcasting_loss_is_fixed_by_retries_in_the_listener() {
    let text = format!(
        "{ONE_QUEUE}message-model of g is broadcasting\nat 0 A1 fails twice\nat 3s p sends A1\n"
    );
    let (diagnosis, report) = diagnosed(&text);
    assert_eq!(kinds(&diagnosis.findings[0])[0], ListenerRetries, "{report}");
    assert_eq!(diagnosis.after.unwrap().total().lost, 0);
}

#[test]
fn outcomes_of_older_releases_have_their_own_cause_and_a_fix() {
    for (file, code, remedy) in [
        ("delay/progress-beyond-the-queue", "delay-progress-ahead", Upgrade),
        ("delay/batch-with-a-delay-level", "delay-in-batch", SingleMessageSends),
        ("deployments/broadcasting-lock", "broadcast-lock-refused", Upgrade),
        ("deployments/broadcasting-never-locked", "broadcast-never-locked", Upgrade),
        ("deployments/broadcasting-first-pull", "initial-offset-skips-messages", ConsumeFromFirst),
    ] {
        let (diagnosis, report) =
            diagnosed(&scenario(&format!("tests/data/scenarios/regressions/{file}.scn")));
        assert_eq!(codes(&diagnosis), [code], "{report}");
        assert_eq!(kinds(&diagnosis.findings[0]).first(), Some(&remedy), "{report}");
    }
}

#[test]
fn power_loss_is_fixed_by_a_synchronous_flush_that_is_measured() {
    let text = format!(
        "{ONE_QUEUE}at 0 c stops\nat 3s p sends A1\nat 4s broker loses power\nat 6s broker starts\n"
    );
    let (diagnosis, report) = diagnosed(&text);
    let remedy = diagnosis
        .findings
        .iter()
        .flat_map(|finding| &finding.remedies)
        .find(|r| r.kind == SyncFlush);
    assert!(remedy.is_some() && report.contains("Measured: lost 1 → 0"), "{report}");
    let (fixed, report) = diagnosed(&format!("set flushDiskType SYNC_FLUSH\n{text}"));
    assert!(fixed.summary.total().lost == 0 && !report.contains("FLUSH"), "{report}");
}

#[test]
fn wait_behind_a_failing_message_is_not_blamed_on_the_missing_renewal() {
    let (diagnosis, report) = diagnosed(&case("behind-a-failure-in-the-batch"));
    assert!(!codes(&diagnosis).contains(&"invisible-time-not-renewed"), "{report}");
    assert!(report.contains("An earlier message, A2, failed"), "{report}");
}

#[test]
fn a_broadcasting_consumer_is_not_said_to_hand_over_queues() {
    let (_, report) = diagnosed(&case("broadcasting-crash"));
    let advice = report.lines().find(|line| line.contains("SIGTERM")).expect(&report);
    assert!(!advice.contains("queues"), "{advice}");
}

#[test]
fn an_uncommitted_message_is_not_said_to_await_consumption() {
    let (_, report) = diagnosed(&case("never-committed"));
    assert!(report.contains("Cause: billing has not committed A1. c1 processed"), "{report}");
}

#[test]
fn an_overload_after_a_crash_names_the_missing_consumer() {
    let (_, report) = diagnosed(&case("overload-after-crash"));
    assert!(report.contains("c1 is no longer running"), "{report}");
    assert!(report.contains("Remove `at 35.063s c1 crashes`"), "{report}");
}

#[test]
fn an_overload_names_only_the_consumer_whose_stop_was_checked() {
    let earlier_stop = "consumer c0 in g simple in a loop\nat 5s c0 stops\nconsumer    c1";
    let source = case("overload-after-crash").replace("consumer    c1", earlier_stop);
    let (_, report) = diagnosed(&source);

    assert!(report.contains("Remove `at 35.063s c1 crashes`"), "{report}");
    assert!(report.contains("c1 is no longer running"), "{report}");
}

#[test]
fn a_queue_that_nobody_reads_waits_for_no_handover() {
    let (diagnosis, report) = diagnosed(&case("release-of-unreadable-queue"));
    assert!(report.contains("more write queues than read queues"), "{report}");
    assert!(!format!("{:?}", diagnosis.findings).contains("HandOver"), "{report}");
}
