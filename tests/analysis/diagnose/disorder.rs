//! The verdict, the findings and the remedies state disorder in the same terms.

use lockstep_i18n::Locale;
use lockstep_i18n::summary::verdict;

use super::reported_cases::{case, diagnosed};

#[test]
fn every_overtaken_message_counts_and_overlaps_count_separately() {
    for (slow, counts, total, effect) in [
        ("A1 A2 A3", [3, 0], "3 messages out of order", "out of order 3 → 0"),
        ("A1", [1, 0], "1 message out of order", "out of order 1 → 0"),
        ("A1 A2 A3 A4", [0, 3], "3 messages overlapped", "overlapped 3 → 0"),
    ] {
        let (diagnosis, report) = diagnosed(&case("overtaken").replace("A1 A2 A3", slow));
        let figures = diagnosis.summary.total();
        assert_eq!([figures.disorder.overtaken, figures.disorder.overlapped], counts, "{slow}");
        assert_eq!(figures.out_of_order, 1, "the released figure keeps its meaning");
        assert!(
            report.contains(&format!("Total: {total}\n")) && report.contains(effect),
            "{report}"
        );

        let sentence = verdict(&diagnosis.summary, Locale::En);
        let stated = ["out of order", "overlapped"].map(|words| sentence.contains(words));
        assert_eq!(stated, counts.map(|count| count > 0), "{sentence}");
    }
}

#[test]
fn a_repeat_after_later_messages_is_in_the_verdict_and_has_a_cause() {
    let (diagnosis, report) = diagnosed(&case("stale-repeat"));
    let sentence = verdict(&diagnosis.summary, Locale::En);
    assert!(sentence.contains("1 duplicate (1 after a later message"), "{sentence}");
    assert!(!sentence.contains("preserved"), "{sentence}");
    assert!(report.contains("does not renew") && report.contains("RocketMQ 5.5.0"), "{report}");

    let idempotent =
        case("stale-repeat").replace("producer p", "listener of g is idempotent\nproducer p");
    let sentence = verdict(&diagnosed(&idempotent).0.summary, Locale::En);
    assert!(sentence.starts_with("Order was preserved"), "{sentence}");
}
