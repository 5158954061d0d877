//! The guarantee list keeps what happened apart from what the configuration cannot rule out.

use lockstep_analysis::diagnose::Diagnosis;
use lockstep_analysis::guarantee::verdicts;
use lockstep_analysis::index::FactIndex;
use lockstep_i18n::Locale;
use lockstep_i18n::sentence::Speaker;
use lockstep_sim::monitor::guarantee::Guarantee;

use crate::analysis::helpers::played;

/// Returns the English line of a guarantee for the first consumer group.
fn line(text: &str, guarantee: Guarantee) -> String {
    let session = played(text);
    let speaker = Speaker { world: session.world(), locale: Locale::En };
    let verdict = verdicts(&session).into_iter().find(|v| v.guarantee == guarantee).unwrap();
    format!("{}: {}", speaker.guarantee(guarantee), speaker.verdict(&verdict))
}

const CRASH: &str = "group billing reads orders orderly, handles in 300ms\n\
    consumer c1 in billing\nconsumer c2 in billing\nat 3s p1 sends A1..A60, every 1s\n\
    at 27s c1 crashes\nrun until 3m";

#[test]
fn stall_after_a_crash_is_not_blamed_on_the_retry_limit() {
    assert_eq!(
        line(CRASH, Guarantee::Progress),
        "No endless blocking by a failing message: not guaranteed, because billing has no retry \
         limit (maxReconsumeTimes)"
    );
    let limited = CRASH.replace("300ms", "300ms, max-reconsume-times 3");
    assert_eq!(
        line(&limited, Guarantee::Progress),
        "No endless blocking by a failing message: satisfied"
    );
}

#[test]
fn violation_is_stated_apart_from_the_missing_precondition() {
    let text = "group billing reads orders concurrent, handles in 1s\nconsumer c1 in billing\n\
        at 3s p1 sends A1 A2, every 2s\nrun until 20s";
    let because = "not guaranteed, because billing uses a concurrent listener instead of \
        MessageListenerOrderly";
    assert_eq!(
        line(text, Guarantee::OrderHandled),
        format!("Processed in order: not violated in this run; {because}")
    );
    assert_eq!(
        line(&text.replace("every 2s", "every 500ms"), Guarantee::OrderHandled),
        format!(
            "Processed in order: violated 1 time; first violation: A2 at 00:03.500; in any case \
             {because}"
        )
    );
}

#[test]
fn processing_order_has_the_names_and_figures_of_the_counters() {
    let session = played(
        "group billing reads orders concurrent, handles in 1s\nconsumer c1 in billing\n\
         at 1s A1 takes 5s\nat 3s p1 sends A1..A4, every 600ms\nrun until 20s",
    );
    let diagnosis = Diagnosis::without_fixes(&session, &FactIndex::of(session.facts()), 20_000);
    let all = verdicts(&session);
    let verdict = all.iter().find(|one| one.guarantee == Guarantee::OrderHandled).unwrap();

    let speaker = Speaker { world: session.world(), locale: Locale::En };
    let line = speaker.diagnosed_verdict(verdict, &all, &diagnosis);
    assert!(line.starts_with("1 message out of order, 2 messages overlapped;"), "{line}");
}

#[test]
fn await_termination_is_named_only_for_releases_that_have_it() {
    let text = CRASH.replace("crashes", "stops");
    assert!(line(&text, Guarantee::OneOwner).contains("awaitTerminationMillisWhenShutdown"));
    let old = line(&format!("model 4.5.2\n{text}"), Guarantee::OneOwner);
    assert!(old.contains("before 4.7.1") && !old.contains("awaitTermination"), "{old}");
}
