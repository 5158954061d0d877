//! Two sends of one label are one business event.

use lockstep_analysis::diagnose::{Finding, RemedyKind};
use lockstep_scenario::{load, play};

use super::answers::answer;
use super::reported_cases::{diagnosed, kinds};
use crate::account;
use crate::support::broken_expectations;

const SYSTEM: &str = "topic t 2 queues\ngroup g reads t orderly, handles in 2s\n\
                      producer p selects by hash\nconsumer c in g\nrun until 1m\n";
const LOST_RESPONSE: &str = "at 3s lose next send-answer\nat 3s p sends A1\n";

#[test]
fn a_resend_of_a_processed_message_is_one_duplicate_and_no_disorder() {
    let concurrent = SYSTEM.replace("orderly", "concurrent");
    for (system, sends, processed, stale) in [
        (SYSTEM, format!("{LOST_RESPONSE}at 9s p sends A1"), 1, 0),
        (SYSTEM, format!("{LOST_RESPONSE}at 8s p sends A2\nat 9s p sends A1"), 2, 1),
        (SYSTEM, "at 3s p sends A1 A2 A1".to_owned(), 2, 1),
        (&concurrent, "at 3s p sends A1 A1".to_owned(), 1, 0),
    ] {
        let text = format!("{system}{sends}\n");
        let (diagnosis, report) = diagnosed(&text);
        let total = diagnosis.summary.total();

        let counts = (total.processed, total.duplicates, total.stale_duplicates);
        assert_eq!(counts, (processed, 1, stale), "{text}{report}");
        assert!(total.out_of_order == 0 && total.disorder.is_empty(), "{text}{report}");
        assert_eq!(account::check(&play(&load(&text).unwrap()), &diagnosis.summary), Ok(()));

        let codes: Vec<_> = diagnosis.findings.iter().map(Finding::code).collect();
        assert_eq!(codes, ["resent"], "{text}{report}");
        assert_eq!(kinds(&diagnosis.findings[0]), [RemedyKind::Idempotence], "{report}");
        assert!(report.contains("different message IDs"), "{report}");
        assert!(!report.contains("different queues"), "{report}");
    }
}

#[test]
fn an_idempotent_listener_ignores_a_resend() {
    let text = format!(
        "{SYSTEM}listener of g is idempotent\n{LOST_RESPONSE}at 9s p sends A1\n\
         expect handled exactly A1\n"
    );
    let total = diagnosed(&text).0.summary.total();

    assert_eq!((total.duplicates, total.deduplicated), (0, 1));
    assert_eq!(answer(&text), "No problems found.");
    assert_eq!(broken_expectations("resend", &load(&text).unwrap()), [""; 0]);
}

#[test]
fn a_label_is_no_duplicate_in_another_topic_or_after_a_send_that_stored_nothing() {
    let two_topics = SYSTEM.replace("group g reads t", "topic u 1 queue\ngroup g reads t and u");
    let two_topics = two_topics.replace("producer p", "producer p to t");
    for text in [
        format!("{SYSTEM}at 3s lose next send\nat 3s p sends A1\nat 9s p sends A1\n"),
        format!("{two_topics}at 3s p sends A1\nat 9s p sends A1 to u\n"),
    ] {
        assert_eq!(answer(&text), "No problems found.", "{text}");
    }
}

#[test]
fn a_late_resend_of_a_dead_letter_is_out_of_order() {
    let text = format!(
        "{SYSTEM}at 0s g max-reconsume-times 0\nat 1s A1 fails always\nat 3s p sends A1 A2\n\
         at 20s A1 succeeds\nat 21s p sends A1\n"
    );
    let (diagnosis, report) = diagnosed(&text);
    let total = diagnosis.summary.total();

    assert_eq!((total.duplicates, total.disorder.overtaken), (0, 1), "{report}");
    assert!(diagnosis.findings.iter().any(|finding| finding.code() == "sent-late"), "{report}");
}
