//! Unfinished messages are judged by why they wait, however few they are.

use lockstep_analysis::diagnose::Finding;
use lockstep_analysis::diagnose::RemedyKind::*;

use super::reported_cases::{case, diagnosed, kinds};

#[test]
fn messages_that_keep_failing_are_the_only_finding() {
    for (name, count) in
        [("failing-few", 20), ("cannot-tell", 20), ("grpc-failing", 1), ("lone-poison", 1)]
    {
        let (diagnosis, report) = diagnosed(&case(name));
        let codes: Vec<_> = diagnosis.findings.iter().map(Finding::code).collect();
        assert_eq!(codes, ["keeps-failing"], "{report}");
        assert_eq!(diagnosis.findings[0].symptoms[0].total, count, "{report}");
        assert!(!diagnosis.summary.is_conclusive(), "{name}");
    }
}

#[test]
fn a_poison_message_with_nothing_behind_it_gets_a_retry_limit() {
    let (diagnosis, report) = diagnosed(&case("lone-poison"));
    assert_eq!(kinds(&diagnosis.findings[0]), [FixListener, RetryLimit, CatchErrors], "{report}");
}

#[test]
fn messages_without_a_consumer_are_a_finding_at_once() {
    for stop in ["crashes", "stops", "vanishes"] {
        let (_, report) = diagnosed(&case("dead-consumer").replace("crashes", stop));
        assert!(report.contains("No consumer is running"), "{stop}: {report}");
    }
}

#[test]
fn only_messages_in_flight_allow_an_all_clear() {
    let text = case("dead-consumer").replace(", fails 0.2%", "");
    let (_, report) = diagnosed(&text.replace("crashes", "hangs"));
    assert!(report.starts_with("Cannot tell"), "{report}");

    let (diagnosis, report) =
        diagnosed(&text.replace("at 598s  c1 crashes", "").replace("604s", "500.01s"));
    assert!(diagnosis.summary.total().waiting > 0);
    assert_eq!(report, "No problems found.");
}
