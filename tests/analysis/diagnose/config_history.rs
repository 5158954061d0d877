//! Past events are judged by the configuration at their time (subscriptions, ordering, batch size,
//! autocommit and constants). A fix applied later in the run neither hides nor changes a cause.

use lockstep_analysis::diagnose::Diagnosis;
use lockstep_analysis::diagnose::{Cause, Finding};
use lockstep_analysis::explain::{Reason, SkippedBy};
use lockstep_analysis::guarantee::{Missing, Promise, verdicts};
use lockstep_analysis::violation::RootCause;
use lockstep_sim::monitor::guarantee::Guarantee;

use crate::analysis::helpers::Repairs as _;
use crate::analysis::helpers::{at, commands, find, findings, played, reason_at, with};

/// Inserts the lines `later`, which fix the configuration after the damage is done.
fn repaired(text: &str, later: &str) -> String {
    let (head, end) = text.rsplit_once("run until").unwrap();
    format!("{head}{later}run until{end}")
}

/// The missing precondition of a guarantee for the only group, if any.
fn missing(text: &str, guarantee: Guarantee) -> Option<Missing> {
    let session = played(text);
    let found = verdicts(&session).into_iter().find(|v| v.guarantee == guarantee).unwrap();
    match found.promise {
        Promise::Given => None,
        Promise::NotGiven(missing) => Some(missing),
    }
}

/// Asserts that the finding is the same with and without the later fix.
fn same_when_repaired(text: &str, later: &str, predicate: impl Fn(&Finding) -> bool) -> Finding {
    let [before, after] =
        [text.to_owned(), repaired(text, later)].map(|text| find(&text, &predicate));
    assert_eq!(before.cause, after.cause, "{later}");
    assert_eq!(before.category, after.category, "{later}");
    assert!(!after.repairs().is_empty(), "{after:?}");
    after
}

const TAGS: &str = "\
topic orders FIFO 4 queues
series A message-group order-1001
series B message-group order-1003
producer p1 to orders selects by hash
group billing reads orders tagged paid orderly, handles in 200ms
consumer c1 in billing
consumer c2 in billing reads orders tagged shipped
at 3s p1 sends A1 B1 tag paid
at 4s p1 sends A2 B2 tag shipped
at 60s p1 sends A3 B3 tag paid
run until 100s
";

const SAME_TAGS: &str = "\
at 40s c1 reads orders tagged paid or shipped
at 40s c2 reads orders tagged paid or shipped
";

#[test]
fn past_subscription_mismatch_is_still_diagnosed() {
    let predicate = |f: &Finding| matches!(f.cause, Cause::Subscriptions { .. });
    same_when_repaired(TAGS, SAME_TAGS, predicate);
    let text = repaired(TAGS, SAME_TAGS);
    assert_eq!(reason_at(&text, 90_000, "A1"), Reason::Passed { by: SkippedBy::Filter });
    // c2, subscribed to `shipped` at the time, filtered it out.
    let reported = commands(&at(&text, 90_000, "A1"));
    let subscribes = |c: &&lockstep_sim::protocol::command::Command| {
        matches!(c, lockstep_sim::protocol::command::Command::Subscribe { .. })
    };
    let subscribed: Vec<_> = reported.iter().filter(subscribes).collect();
    assert!(format!("{subscribed:?}").contains("shipped"), "{reported:?}");
    assert!(!format!("{subscribed:?}").contains("paid"), "{reported:?}");
    let lost = missing(&text, Guarantee::NothingLost);
    assert!(matches!(lost, Some(Missing::SameSubscriptions(_))), "{lost:?}");
    // With equal subscriptions from the start nothing is lost.
    let well =
        TAGS.replace("tagged paid orderly", "orderly").replace(" reads orders tagged shipped", "");
    assert_eq!(findings(&well), []);
    assert_eq!(missing(&well, Guarantee::NothingLost), None);
}

#[test]
fn group_made_ordered_later_counts_as_unordered_before() {
    let push = "\
series A message-group order-1001
group billing reads orders concurrent
consumer c1 in billing grpc push
at 2s A1 takes 3s
at 3s p1 sends A1 A2
run until 60s
";
    let simple = "\
series A message-group order-1001
group billing reads orders concurrent
consumer s1 in billing simple by hand
consumer s2 in billing simple by hand
at 1s p1 sends A1 A2
at 2s s1 receives max-message-num 1
at 3s s2 receives max-message-num 1
at 4s s2 acks everything
at 5s s1 acks everything
run until 60s
";
    let predicate = |f: &Finding| {
        matches!(f.cause, Cause::Broken { root_cause: RootCause::UnorderedGroup { .. }, .. })
    };
    for text in [push, simple] {
        let later = "at 20s billing consume-message-orderly on\n";
        let found = same_when_repaired(text, later, predicate);
        let after = repaired(text, later);
        assert!(played(&after).violations().len() == 1);
        assert!(with(&after, &found.repairs()[0]).violations().is_empty());
        let missing = missing(&after, Guarantee::OrderHandled);
        assert!(matches!(missing, Some(Missing::OrderlyGroup(_))), "{missing:?}");
    }
}

#[test]
fn batch_reduced_later_still_failed_as_a_whole_before() {
    let text = "\
group billing reads orders orderly, batch 5
consumer c1 in billing
at 1s A3 fails twice
at 1s p1 sends A1..A5
run until 60s
";
    let predicate = |f: &Finding| matches!(f.cause, Cause::BatchFails { messages: 5, .. });
    same_when_repaired(text, "at 20s billing batch 1\n", predicate);
}

#[test]
fn uncommitted_messages_are_diagnosed_after_autocommit_is_restored() {
    let text = "\
group billing reads orders orderly, autocommit off
consumer c1 in billing
at 1s p1 sends A1..A5
run until 90s
";
    let later = "at 40s billing autocommit on\nat 45s p1 sends A6\n";
    let again = repaired(text, &format!("at 20s c1 stops\nat 25s c1 starts\n{later}"));
    let running = repaired(text, later);
    for (text, wanted) in [(again, true), (running, false)] {
        let found =
            find(&text, |f| matches!(f.cause, Cause::Uncommitted { again, .. } if again == wanted));
        let [repair] = &found.repairs()[..] else { panic!("{found:?}") };
        let after = with(&text, repair);
        let fact_index = lockstep_analysis::index::FactIndex::of(after.facts());
        let left = Diagnosis::of(&after, &fact_index, 90_000).findings;
        assert_eq!(left, [], "{text}");
    }
    // A listener that returns COMMIT needs no autocommit.
    let commits =
        repaired(text, "at 500ms A5 returns commit always\nat 20s c1 stops\nat 25s c1 starts\n");
    assert_eq!(findings(&commits), []);
}
