//! A backlog or a pause is explained by where its time went.

use lockstep_analysis::diagnose::{Diagnosis, RemedyKind, RootFactor, WaitKind};
use lockstep_analysis::sweep::{Bottleneck, Throughput};
use lockstep_i18n::Locale;
use lockstep_i18n::summary::verdict;
use lockstep_scenario::Parameter;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::fact::Fact;

use super::injected_faults::without_fixes;
use super::reported_cases::{case, diagnosed, kinds};
use super::verdicts::swept;
use crate::analysis::helpers::played;

fn limit(diagnosis: &Diagnosis) -> Option<&Throughput> {
    diagnosis.findings.iter().find_map(|finding| match &finding.factor {
        Some(RootFactor::Limit(limit)) => Some(limit),
        _ => None,
    })
}

/// Sums the times from storing to the first success, in a run that processes every message.
fn waited_ms(text: &str) -> Ms {
    let mut stored = std::collections::BTreeMap::new();
    let mut total_ms = 0;
    for record in played(text).facts() {
        match record.fact {
            Fact::MessageStored { msg, .. } => _ = stored.insert(msg, record.at_ms),
            Fact::HandlingEnded { msg, outcome: Outcome::Success, .. } => {
                total_ms += stored.remove(&msg).map_or(0, |at_ms| record.at_ms - at_ms);
            }
            _ => {}
        }
    }
    total_ms
}

#[test]
fn the_parts_add_up_to_the_waiting_and_the_largest_is_the_incident() {
    for seed in 1..=6 {
        let (order, client, peer) =
            [("orderly", "", "broker"), ("fifo", "grpc push", "proxy")][seed % 2];
        let partition = format!("at 20s cut c from {peer}\nat 80s heal c and {peer}");
        for (incident, kind) in [
            ("at 20s g handles in 2s\nat 80s g handles in 20ms", WaitKind::Work),
            ("at 20s every message fails\nat 60s every message succeeds", WaitKind::Failures),
            ("at 20s c hangs\nat 60s c resumes", WaitKind::NoOwner),
            (&partition, WaitKind::Unavailable),
        ] {
            let text = format!(
                "model 5.5\nseed {seed}\ntopic t FIFO 4 queues\ngroup g reads t {order}, handles in 20ms\n\
                 producer p\nconsumer c in g {client}\n\
                 at 5s p sends 300 messages over 50 groups, 5 a second\n{incident}\nrun until 6m\n"
            );
            let waits = without_fixes(&text).backlogs[0].waits;
            let total_ms: Ms = WaitKind::ALL.iter().map(|kind| waits.part_ms(*kind)).sum();
            assert_eq!(total_ms, waited_ms(&text), "{text}");
            assert!(waits.share(kind) > 0.5, "{text}{waits:?}");
        }
    }
}

#[test]
fn an_overload_stays_reported_beside_a_join_a_restart_or_an_outage() {
    for seed in 1..=3 {
        for incident in [
            "",
            "at 150s c2 joins g",
            "at 150s c1 stops\nat 155s c1 starts",
            "at 150s broker stops\nat 160s broker starts",
            "at 150s cut c1 from broker\nat 165s heal c1 and broker",
            "at 150s c1 hangs\nat 165s c1 resumes",
        ] {
            let text = format!("seed {seed}\n")
                + &case("hidden-overload").replace("at 150s c2 joins g", incident);
            let capacity = limit(&without_fixes(&text)).expect(&text).capacity;
            assert!((4.0..5.5).contains(&capacity), "{text}{capacity}");
        }
    }

    let (diagnosis, report) = diagnosed(&case("hidden-overload"));
    assert!(!diagnosis.after.expect(&report).total().is_lag_growing, "{report}");

    let (trials, verdict) = swept(&case("hidden-overload"), Parameter::Queues, "4");
    assert!(trials[0].throughput.as_ref().is_some_and(|limit| limit.capacity < 5.5), "{verdict}");
}

#[test]
fn a_hot_key_is_named_although_consumers_join() {
    let (diagnosis, report) = diagnosed(&case("hot-key-and-joins"));
    assert_eq!(limit(&diagnosis).expect(&report).bottleneck, Bottleneck::MessageGroup("A".into()));
    assert!(!report.contains("growing backlog 0 →"), "{report}");
}

#[test]
fn sharing_a_queue_with_a_poison_message_gets_no_resize() {
    let (diagnosis, report) = diagnosed(
        "topic orders FIFO 1 queue
group billing reads orders orderly
producer p1
consumer c1 in billing
at 3s A1 fails always
at 4s p1 sends A1 A2 B1
run until 10m",
    );

    assert!(
        diagnosis.findings.iter().any(|finding| finding.code() == "one-queue-used"),
        "{report}"
    );
    assert!(
        !diagnosis.findings.iter().flat_map(kinds).any(|kind| kind == RemedyKind::MoreQueues),
        "{report}"
    );
}

#[test]
fn failures_at_a_low_load_get_no_resize() {
    let poison =
        ["2m", "5m", "15m", "30m", "2h"].map(|end| case("poison-capacity").replace("30m", end));
    for text in poison.into_iter().chain([case("dependency-outage")]) {
        let (diagnosis, report) = diagnosed(&text);
        assert_eq!(limit(&diagnosis), None, "{report}");
        assert!(
            !diagnosis.findings.iter().flat_map(kinds).any(|kind| kind == RemedyKind::MoreQueues),
            "{report}"
        );
        assert!(diagnosis.backlogs[0].waits.share(WaitKind::Failures) > 0.8, "{report}");
    }
}

#[test]
fn a_wait_that_is_no_finding_has_its_cause_and_no_reassurance() {
    for (name, cause) in [
        ("late-peak", "The bottleneck is the queues"),
        ("burst", "The bottleneck is the queues"),
        ("deploy-pause", "rebalance"),
    ] {
        let (diagnosis, report) = diagnosed(&case(name));
        assert_eq!(diagnosis.findings, [], "{report}");
        assert!(report.contains(cause) && !report.contains("No problems"), "{report}");
        assert!(verdict(&diagnosis.summary, Locale::En).contains(", but "), "{name}");
    }
}

#[test]
fn waiting_in_the_producer_is_in_the_verdict() {
    let summary = without_fixes(&case("blocked-producer")).summary;
    assert!(summary.held_sends > 400 && summary.longest_send_wait_ms > 50_000, "{summary:?}");
    assert!(verdict(&summary, Locale::En).contains("messages waited in a producer for up to"));
}

#[test]
fn a_backlog_behind_one_long_call_is_no_overload() {
    for (order, client, time) in [("orderly", "push", "1h"), ("fifo", "simple in a loop", "20s")] {
        let diagnosis = without_fixes(&format!(
            "topic t FIFO 4 queues\ngroup g reads t {order}, handles in 50ms\nproducer p\n\
             consumer c1 in g {client}\nconsumer c2 in g {client}\n\
             at 30s p sends 1500 messages over 100 groups, 10 a second\n\
             at 50s A1 takes {time}\nat 60s p sends A1\nrun until 5m\n"
        ));
        let total = diagnosis.summary.total();
        assert!(total.has_backlog && total.is_stalled && !total.is_lag_growing, "{total:?}");
    }
}

#[test]
fn the_retries_during_one_outage_do_not_count_against_the_capacity() {
    let (diagnosis, report) = diagnosed(&case("short-listener-outage"));
    assert!(matches!(&diagnosis.findings[..], [only] if only.has_recovered()), "{report}");
    assert!(!report.contains("would fall behind"), "{report}");
}

#[test]
fn receives_that_fail_for_a_stopped_broker_are_part_of_its_outage() {
    let (_, report) = diagnosed(&case("receives-during-a-broker-crash"));
    assert!(report.contains("stuck at D3") && !report.contains("rejects receives"), "{report}");
}
