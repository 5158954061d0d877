//! Findings name what is behind a symptom, also when two things are going on.

use lockstep_analysis::diagnose::RemedyKind::*;
use lockstep_analysis::diagnose::{Cause, Diagnosis, Finding, Held, RootFactor, SymptomKind};
use lockstep_analysis::sweep::{Bottleneck, Throughput};
use lockstep_sim::base::ids::ClientId;

use super::reported_cases::{case, diagnosed, kinds};

fn limit(diagnosis: &Diagnosis) -> &Throughput {
    let Some(RootFactor::Limit(limit)) =
        diagnosis.findings.iter().find_map(|one| one.factor.as_ref())
    else {
        panic!("{diagnosis:?}")
    };
    limit
}

fn codes(diagnosis: &Diagnosis) -> Vec<&'static str> {
    diagnosis.findings.iter().map(Finding::code).collect()
}

#[test]
fn pauses_after_failures_limit_the_throughput() {
    for until in ["50s", "1m", "75s"] {
        let text = case("pauses-overload")
            .replace("3420", "5000")
            .replace("until 1m", &format!("until {until}"));
        let (diagnosis, report) = diagnosed(&text);
        assert!(limit(&diagnosis).is_limited_by_pauses(), "{report}");
        let first = &diagnosis.findings[0].remedies[0];
        assert_eq!((first.kind, first.value, first.is_complete), (ShorterPause, 100, true));
    }
}

#[test]
fn a_hot_message_group_is_named_and_gets_no_more_queues() {
    let (diagnosis, report) = diagnosed(&case("hot-key"));
    assert_eq!(limit(&diagnosis).bottleneck, Bottleneck::MessageGroup("A".into()));
    assert!(report.contains("The bottleneck is message group A: it has 31%"), "{report}");
    assert_eq!(kinds(&diagnosis.findings[0]), [FinerMessageGroups, ShorterCalls]);
}

#[test]
fn too_few_threads_or_queues_are_named() {
    let even =
        case("hot-key").replace(", zipf 1.3", "").replace("9000", "4000").replace("93s", "43s");
    let threads = diagnosed(&even.replace("40ms", "40ms, threads 1")).0;
    assert_eq!(limit(&threads).bottleneck, Bottleneck::Threads);
    let queues = diagnosed(&even.replace("8 queues", "2 queues")).0;
    assert_eq!(limit(&queues).bottleneck, Bottleneck::Queues);
    assert!(!kinds(&queues.findings[0]).contains(&MoreConsumers), "the queues alone suffice");
}

#[test]
fn failed_sends_name_the_master_and_its_slave() {
    let (diagnosis, report) = diagnosed(&case("master-down"));
    assert!(
        report.contains("`broker` was down;") && report.contains("Its slave s1 accepts no sends"),
        "{report}"
    );
    assert_eq!(kinds(&diagnosis.findings[0]), [StartServer, AutomaticFailover]);
    assert_eq!(diagnosis.summary.total().account.failed_to_send, 465);
}

#[test]
fn sends_that_fail_for_two_reasons_are_two_findings() {
    let faults = "at 10s proxy stops\nat 20s proxy starts\nat 60s broker crashes";
    let (_, report) = diagnosed(&case("master-down").replace("at 10s broker crashes", faults));
    for title in ["An outage of the proxy makes sends fail", "A broker outage makes sends fail"] {
        assert!(report.contains(title), "{report}");
    }
}

#[test]
fn a_short_send_timeout_is_named_and_raised() {
    let (diagnosis, report) = diagnosed(&case("short-send-timeout"));
    assert!(
        report.contains("after 3 s, before the master answers: it waits for up to 5 s"),
        "{report}"
    );
    let step = &diagnosis.plan.steps[0];
    assert_eq!((step.kind, step.value), (SendTimeout, 6_000));
}

#[test]
fn a_message_that_is_skipped_after_a_power_loss_is_not_blamed_on_a_new_group() {
    let (diagnosis, _) = diagnosed(&case("power-loss-skips"));
    assert_eq!(codes(&diagnosis), ["skipped-after-power-loss", "sends-failed"]);
    assert_eq!(kinds(&diagnosis.findings[0]), [ResetOffset, SyncFlush]);
}

#[test]
fn an_offset_beyond_the_end_has_two_settings_that_help() {
    let (diagnosis, report) = diagnosed(&case("offset-beyond-end"));
    assert!(matches!(diagnosis.findings[0].cause, Cause::OffsetBeyondEnd { from: 34, to: 0, .. }));
    assert_eq!(kinds(&diagnosis.findings[0]), [SyncFlush, Upgrade, Idempotence]);
    assert!(report.contains("OFFSET_OVERFLOW_BADLY"), "{report}");
}

#[test]
fn the_consumer_that_died_at_the_pop_is_blamed_for_the_example() {
    let finding = &diagnosed(&case("three-kills")).0.findings[0];
    let Cause::Held { msg, by, .. } = finding.cause else { panic!("{finding:?}") };
    assert_eq!(
        (by, msg),
        (Held::Dead { client: ClientId(0) }, finding.example.as_ref().unwrap().example)
    );
}

#[test]
fn a_call_that_ends_during_a_shutdown_is_not_blamed_on_latency() {
    let (diagnosis, report) = diagnosed(&case("shutdown-with-latency"));
    assert_eq!(
        codes(&diagnosis),
        ["queue-reassigned", "shutdown-did-not-wait", "stored-despite-failure"]
    );
    assert!(!report.contains("latency"), "{report}");
}

#[test]
fn a_retry_that_reaches_another_listener_is_reported() {
    assert_eq!(codes(&diagnosed(&case("retry-to-other-listener")).0), ["retry-to-other-listener"]);
}

#[test]
fn dead_letters_behind_a_failing_message_share_its_finding() {
    let (diagnosis, _) = diagnosed(&case("dead-behind-a-failure"));
    assert_eq!(
        (codes(&diagnosis), diagnosis.findings[0].symptoms[0].total),
        (vec!["dead-lettered"], 4)
    );
}

#[test]
fn a_hang_is_not_blamed_for_a_queue_that_the_consumer_took_after_resuming() {
    let codes = codes(&diagnosed(&case("queue-taken-after-hang")).0);
    assert!(codes.contains(&"queue-reassigned"), "{codes:?}");
}

#[test]
fn a_fault_that_did_not_change_the_occurrence_is_not_blamed() {
    for (name, innocent) in [
        ("result-discarded-before-crash", "broker-crashed"),
        ("acks-rejected-before-power-loss", "broker-crashed"),
        ("cached-record-lost", "initial-offset-skips-messages"),
        ("stall-in-unreadable-queue", "unlock-delayed"),
        ("queues-added-after-last-message", "few-queues-used"),
        ("reset-before-first-call", "ack-missed"),
    ] {
        let codes = codes(&diagnosed(&case(name)).0);
        assert!(!codes.is_empty() && !codes.contains(&innocent), "{name}: {codes:?}");
    }
}

#[test]
fn a_call_that_outlasts_its_invisible_time_is_not_excused_by_an_outage() {
    let codes = codes(&diagnosed(&case("call-too-long-during-crash")).0);
    assert!(codes.contains(&"invisible-time-too-short"), "{codes:?}");
}

#[test]
fn a_recovery_covers_every_written_queue_and_states_its_side_effects() {
    let (_, report) = diagnosed(&case("resized-twice"));
    let (_, recovery) = report.split_once("End the incident:").expect(&report);
    let recovery: String = recovery.lines().take(3).collect();
    assert!(recovery.contains("13 read queues") && recovery.contains("out of order"), "{recovery}");
}

#[test]
fn an_occurrence_that_remains_without_the_blamed_fault_gets_the_other_one() {
    let (_, report) = diagnosed(&case("host-fails-during-proxy-outage"));
    let (first, second) = report.split_once("second cause").expect(&report);
    assert!(first.contains("proxy was down") && !first.contains("c2 died"), "{report}");
    assert!(second.contains("c2 died"), "{report}");
}

#[test]
fn a_fix_that_leaves_the_group_overloaded_does_not_remove_its_backlog() {
    let (_, report) = diagnosed(&case("hot-key-and-crash"));
    assert!(report.contains("Keep listener calls") && !report.contains("16 queues"), "{report}");
}

#[test]
fn the_pauses_of_one_poison_message_are_not_a_limit_of_throughput() {
    let codes = codes(&diagnosed(&case("poison-and-crash")).0);
    assert!(!codes.is_empty() && !codes.contains(&"growing-lag"), "{codes:?}");
}

#[test]
fn a_fix_is_offered_although_another_fault_has_the_same_symptom() {
    let (diagnosis, _) = diagnosed(&case("wrong-type-and-dead-master"));
    assert_eq!(diagnosis.findings[0].remedies[0].kind, MatchingTopicType);
}

/// Four queues that carry 100 messages a second, and get 40.
fn steady_load(events: &str) -> String {
    format!(
        "topic orders FIFO 4 queues\ngroup billing reads orders orderly, handles in 40ms\n\
         producer p1\nconsumer c1 in billing\n\
         at 3s p1 sends 8000 messages over 200 groups, 40 a second\n{events}\nrun until 4m\n"
    )
}

#[test]
fn a_backlog_in_part_of_the_run_is_measured_over_that_part() {
    let cases = [
        ("at 60s billing handles in 250ms\nat 115s billing handles in 40ms", 16.0, BoundedCalls),
        ("at 60s billing handles in 1s\nat 115s billing handles in 40ms", 4.0, BoundedCalls),
        (
            "producer p2\nat 60s p2 sends 6600 messages over 200 groups, 120 a second",
            100.0,
            MoreQueues,
        ),
    ];
    for (events, capacity, first) in cases {
        let (diagnosis, report) = diagnosed(&steady_load(events));
        assert_eq!(codes(&diagnosis), ["growing-lag"], "{report}");
        let limit = limit(&diagnosis);
        assert!((0.85..1.1).contains(&(limit.capacity / capacity)), "{report}");
        let period = limit.period.as_ref().expect(&report);
        assert!((period.start() - 60_000).abs() < 3_000, "{report}");
        assert!((period.end() - 115_000).abs() < 3_000, "{report}");
        assert!(report.contains("The rates are those from "), "{report}");
        let complete = diagnosis.findings[0].remedies.iter().filter(|one| one.is_complete);
        let complete: Vec<_> = complete.map(|one| one.kind).collect();
        assert_eq!(complete.first(), Some(&first), "{report}");
        assert_eq!(complete.contains(&MoreQueues), first == MoreQueues, "{report}");
    }
}

#[test]
fn the_backlog_of_an_outage_is_not_blamed_on_the_throughput() {
    for events in [
        "at 60s c1 hangs\nat 85s c1 resumes",
        "at 60s c1 crashes\nat 85s c1 starts",
        "at 60s broker stops\nat 85s broker starts",
        "at 60s c1 crashes\nat 150s c1 starts",
        "at 0 billing max-reconsume-times 25\nat 0 A9 fails always",
    ] {
        let (diagnosis, report) = diagnosed(&steady_load(events));
        assert!(!codes(&diagnosis).contains(&"growing-lag"), "{report}");
    }
}

#[test]
fn a_call_that_holds_up_its_queue_is_a_stall_after_the_same_time_as_an_idle_queue() {
    let findings = |took: &str| {
        let text = format!(
            "topic orders FIFO 4 queues\ngroup billing reads orders orderly, handles in 40ms\n\
             producer p1\nconsumer c1 in billing\nat 0 A2 takes {took}\n\
             at 3s p1 sends A1..A60, every 1s\nrun until 2m\n"
        );
        codes(&diagnosed(&text).0)
    };
    assert_eq!(findings("40s"), ["slow-listener"]);
    assert!(findings("20s").is_empty());
}

#[test]
fn two_pop_consumers_on_one_queue_are_explained_by_what_released_it() {
    let names = ["overlapping-retries", "overlap-after-a-reset", "overlap-with-an-expired-batch"];
    let codes = names.map(|name| {
        let mut findings = diagnosed(&case(name)).0.findings;
        findings.retain(|finding| {
            finding.symptoms.iter().any(|one| one.kind == SymptomKind::TwoOwners)
        });
        findings.iter().map(|finding| finding.code()).collect::<Vec<_>>()
    });
    assert_eq!(
        codes,
        [["invisible-time-not-renewed"], ["offset-rewound"], ["invisible-time-too-short"]]
    );
}
