//! Shared client IDs, mixed allocation strategies and broadcasting.

use lockstep_analysis::diagnose::SymptomKind::{Duplicated, Lost, NeverDelivered, Stalled};

use super::measured_symptoms::{assert_only_finding, findings, fixed_sources, summary};

const SAME_ID: &str = include_str!("../../../www/lessons/09-8-same-client-id.scn");
const MIXED: &str = include_str!("../../../www/lessons/09-9-mixed-strategies.scn");
const BROADCASTING: &str = include_str!("../../../www/lessons/03-9-broadcasting.scn");

#[test]
fn members_that_disagree_cause_both_the_duplicate_and_the_stall() {
    for (text, code) in [(SAME_ID, "same-client-id"), (MIXED, "mixed-allocation-strategies")] {
        let found = findings(text);
        assert_eq!(found.len(), 1, "{found:#?}");
        assert_eq!(
            summary(&found),
            [
                (code, Duplicated, 1),
                (code, Stalled, 1),
                (code, lockstep_analysis::diagnose::SymptomKind::TwoOwners, 1)
            ]
        );
        let [fixed] = &fixed_sources(text, &found[0])[..] else { panic!("{found:#?}") };
        assert_eq!(findings(fixed), []);
    }
}

#[test]
fn broadcasting_consumer_without_its_offset_file_misses_messages() {
    assert_only_finding(BROADCASTING, ("no-offset-file", NeverDelivered, 1), &["stable-client-id"]);
}

#[test]
fn failure_at_one_broadcasting_consumer_is_a_loss_although_another_succeeds() {
    let text = "topic T 1 queue
series A without message-group
group G reads T concurrent
message-model of G is broadcasting
producer p1 selects by round-robin
consumer c1 in G
consumer c2 in G
at 5s p1 sends A1 A2
run until 2m
";
    assert_eq!(findings(text), []);
    let failing = format!("{text}at 1s A1 fails once, at c2\n");
    assert_only_finding(
        &failing,
        ("broadcast-not-retried", Lost, 1),
        &["listener-retries", "orderly-listener"],
    );
}

const TWO_ORDERLY: &str = "topic T 1 queue
group G reads T orderly, handles in 200ms
message-model of G is broadcasting
producer p1 selects by hash
consumer c1 in G
consumer c2 in G
at 3s p1 sends A1..A3
run until 3m
";

#[test]
fn healthy_broadcasting_consumer_does_not_hide_a_stuck_one() {
    assert_eq!(findings(TWO_ORDERLY), []);
    for fault in ["at 1s A2 takes 1h, at c2", "at 2s cut c2 from broker", "at 2s c2 hangs"] {
        let found = summary(&findings(&format!("{TWO_ORDERLY}{fault}\n")));
        assert!(found.contains(&("broadcast-consumer-stuck", Stalled, 1)), "{fault}: {found:?}");
    }
}
