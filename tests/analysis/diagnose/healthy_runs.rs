//! Healthy runs have no findings, and a lesson has exactly those that are listed for it.

use lockstep_analysis::diagnose::Finding;

use crate::analysis::helpers::{LESSONS, REPORTS, map_scenarios, word};

/// Lessons that have findings, with the expected problems. All other lessons are healthy.
const UNHEALTHY: &[(&str, &[&str])] = &[
    ("01-2-life-of-a-message", &["GivenUp"]),
    ("01-4-topic-types", &["TypeMismatch", "TypeMismatch"]),
    ("01-5-who-checks", &["TypeMismatch", "TypeMismatch"]),
    ("02-1-two-services", &["SeveralProducers"]),
    ("02-2-sends-in-flight", &["AsyncSends"]),
    ("02-3-round-robin", &["RoundRobin"]),
    ("02-4-two-in-one-request", &["ManyInRequest"]),
    ("02-5-negative-key", &["NegativeKey"]),
    ("02-6-broker-lost", &["BrokersChanged"]),
    ("02-8-two-threads", &["SeveralThreads"]),
    ("03-1-demo-concurrent", &["ConcurrentListener"]),
    ("03-3-unordered-group", &["UnorderedGroup"]),
    ("03-4-four-combinations", &["ConcurrentListener", "RoundRobin"]),
    ("03-5-answers-early", &["AnswersEarly"]),
    ("03-6-batch-of-two", &["BatchFails"]),
    ("03-7-two-tag-filters", &["Subscriptions"]),
    ("03-9-broadcasting", &["no-offset-file"]),
    ("04-1-kill-minus-nine", &["DeadOwner", "consumer-crashed"]),
    ("04-4-two-readers", &["TwoOwners"]),
    ("04-5-hand-over", &["queue-reassigned"]),
    ("04-6-long-handler", &["Held", "TwoOwners"]),
    ("04-9-broker-restart", &["injected-fault"]),
    ("05-1-poison-message", &["Poison"]),
    ("05-2-max-reconsume", &["GivenUp"]),
    ("05-3-max-reconsume-5.0", &["ToRetryTopic"]),
    ("05-3-max-reconsume-5.0-repaired", &["GivenUp"]),
    ("05-4-three-ways-out", &["Reset", "GivenUp", "Poison", "Poison"]),
    ("05-4-three-ways-out-repaired", &["GivenUp", "Poison"]),
    ("05-5-neighbour-pays", &["OneQueue"]),
    ("05-6-dead-letter-again", &["TypeMismatch", "GivenUp"]),
    ("05-7-batch-of-ten", &["BatchFails"]),
    ("05-8-wrong-answer", &["not-committed"]),
    ("06-2-invisible-time", &["InvisibleTooShort"]),
    ("06-3-gap-in-the-acks", &["Application", "consumer-crashed"]),
    ("06-4-push-runs-out", &["GivenUp"]),
    ("06-6-first-is-missing", &["UnorderedGroup"]),
    ("06-7-attempts-used-up", &["NeverAcknowledged"]),
    ("06-7-attempts-used-up-repaired", &["NeverAcknowledged"]),
    ("06-8-pause-after-batch", &["message-status"]),
    ("06-9-no-renewal", &["invisible-time-not-renewed", "call-blocks-queue"]),
    ("06-9-no-renewal-repaired", &["Slow"]),
    ("07-4-ordered-and-delayed", &["Delays", "TypeMismatch", "SendsFailed"]),
    ("07-5-table-changed", &["CommandsRefused"]),
    ("08-1-where-a-group-begins", &["BeginsBehind", "BeginsBehind"]),
    ("08-2-skipped-at-the-start", &["BeginsBehind"]),
    ("08-3-reset-while-it-runs", &["skipped-by-reset", "offset-rewound"]),
    ("08-4-reset-that-does-nothing", &["skipped-by-reset", "Poison"]),
    ("08-4-reset-that-does-nothing-repaired", &["Poison"]),
    ("08-5-old-messages-leave", &["Lost"]),
    ("08-6-reset-to-now", &["skipped-by-reset", "Poison"]),
    ("08-6-reset-to-now-repaired", &["skipped-by-reset", "Poison"]),
    ("08-7-reset-and-delay", &["skipped-by-reset"]),
    ("08-8-held-offset", &["call-holds-offset"]),
    ("09-1-hot-group", &["HotGroup"]),
    ("09-2-common-factor", &["FewQueues"]),
    ("09-3-four-to-eight", &["QueuesChanged", "queue-reassigned"]),
    ("09-6-queues-taken-away", &["WriteAboveRead", "QueuesChanged"]),
    ("09-7-half-the-cluster", &["FewQueues"]),
    ("09-8-same-client-id", &["same-client-id"]),
    ("09-9-mixed-strategies", &["mixed-allocation-strategies"]),
    ("10-1-key-shared", &["SentBack"]),
    ("10-2-sqs-message-groups", &["OneQueue"]),
    ("10-3-sessions", &["SentBack"]),
    ("10-4-failed-send", &["SentLate"]),
    ("10-5-active-consumer-stops", &["shutdown-did-not-wait"]),
    ("11-1-master-dies", &["no-failover"]),
    ("11-2-old-offsets", &["master-has-old-offsets"]),
    ("11-3-failed-but-delivered", &["send-timed-out-at-sync-master"]),
    ("11-4-power-loss", &["Lost"]),
    ("11-5-late-commit", &["CommittedLate"]),
    ("11-6-check-and-commit", &["committed-twice"]),
    ("core-01-why-order-matters", &["ConcurrentListener"]),
    ("core-02-message-groups", &["RoundRobin"]),
    ("core-03-sending-in-order", &["SeveralThreads"]),
    ("core-04-one-queue-or-many", &["OneQueue"]),
    ("core-05-consumer-offsets", &["Lost"]),
    ("core-07-consumer-crash", &["DeadOwner"]),
    ("core-08-poison-message", &["Poison"]),
    ("core-09-dead-letters", &["GivenUp"]),
    ("core-10-idempotence", &["DeadOwner", "consumer-crashed"]),
    ("core-11-invisible-time", &["InvisibleTooShort"]),
    ("core-12-delay-levels", &["Delays"]),
];

/// Names a cause by its `Cause` or root cause, or else by its code.
fn cause(finding: &Finding) -> String {
    match finding.category {
        Some(_) => word(&finding.cause),
        None => finding.code().to_owned(),
    }
}

#[test]
fn lessons_have_exactly_their_listed_findings() {
    let lessons = map_scenarios(&[LESSONS], |scenario| {
        let name = &scenario.name;
        let expected = UNHEALTHY.iter().find(|(lesson, _)| lesson == name).map_or(&[][..], |l| l.1);
        let formatted: Vec<String> = scenario.diagnosis().findings.iter().map(cause).collect();
        (formatted != expected).then(|| format!("(\"{name}\", &{formatted:?}),"))
    });
    let faults: Vec<String> = lessons.iter().flatten().cloned().collect();
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
    assert!(lessons.len() - UNHEALTHY.len() > 40, "hardly any lesson is healthy");
}

#[test]
fn healthy_runs_of_reports_have_no_findings() {
    let healthy = [
        "R01-orderly",
        "R08-keyed",
        "R09-single",
        "R10-awaited",
        "R12-one-at-a-time",
        "R17-drained",
        "R21-one-key",
        "R44-5.3",
        "R49-orderly",
        "R65-stop",
        "R66-equal",
    ];
    let checked = map_scenarios(&[REPORTS], move |scenario| {
        let name = &scenario.name;
        if !healthy.contains(&name.as_str()) {
            return false;
        }
        let findings = scenario.findings();
        assert!(findings.is_empty(), "{name}: {findings:?}");
        true
    });
    let seen = checked.into_iter().filter(|checked| *checked).count();
    assert_eq!(seen, healthy.len());
}
