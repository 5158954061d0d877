//! Messages that wait for another attempt: POP retry copies, send-backs and rollbacks.

use lockstep_analysis::explain::Reason;
use lockstep_i18n::Locale;
use lockstep_i18n::sentence::Speaker;
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::command::{Command, GroupSetting};
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::pop::PopFact;

use crate::analysis::helpers::{at, commands, has_cause, now, offered, played, reason_at};

/// A1 fails. Its copy reaches the retry topic while c1's receive is suspended at the broker.
const COPY: &str = "\
topic orders NORMAL 1 queue
series A without message-group
producer p1
group billing reads orders concurrent, handles in 3s
consumer c1 in billing grpc push
at 1s A1 fails once
at 3s p1 sends A1
run until 60s
";

#[test]
fn retry_copy_waits_for_a_suspended_receive_to_end() {
    let session = played(COPY);
    let popped = |again: bool| {
        let mut all =
            session.facts().iter().filter(|r| matches!(r.fact, Fact::Pop(PopFact::Popped { .. })));
        all.nth(usize::from(again)).unwrap().at_ms
    };
    let again_ms = popped(true);
    let reason = reason_at(COPY, again_ms - 1_000, "A1");
    let Reason::PollSleeps { until_ms, .. } = reason else { panic!("{reason:?}") };
    assert_eq!(until_ms, again_ms);
}

#[test]
fn failed_manual_attempt_reports_when_it_is_visible_again() {
    let reported = |text: &str| {
        let (session, _) = at(text, 40_000, "A1");
        let speaker = Speaker { world: session.world(), locale: Locale::ALL[0] };
        let failed = session
            .facts()
            .iter()
            .find(|r| matches!(r.fact, Fact::Pop(PopFact::AttemptFailed { .. })));
        speaker.record(failed.unwrap(), None)
    };
    let hidden = reported(COPY);
    assert!(hidden.contains("Its invisible time ends at"), "{hidden}");
    let ordered = COPY
        .replace("orders NORMAL", "orders FIFO")
        .replace("without message-group", "message-group order-1")
        .replace("concurrent", "fifo");
    let kept = reported(&ordered);
    assert!(kept.contains("Retrying at"), "{kept}");
}

#[test]
fn send_back_that_is_stored_nowhere_is_not_consumed() {
    let text = "\
topic orders FIFO 1 queue
series A message-group order-1
producer p1 selects by hash
group billing reads orders concurrent, handles in 100ms, retry-queue-nums 0
consumer c1 in billing
at 2s A1 fails always
at 3s p1 sends A1 A2
run until 200s
";
    let grpc = text.replace("concurrent,", "fifo, retry-max-times 2,");
    let grpc = grpc.replace("c1 in billing", "c1 in billing grpc push");
    for text in [text, &grpc] {
        let one = at(text, 200_000, "A1");
        assert_eq!(one.1.headline.reason(), Some(Reason::SentNowhere), "{text}");
        assert!(has_cause(&one, |f| matches!(f, Fact::SentNowhere { .. })), "{text}");
        assert!(has_cause(&one, |f| matches!(f, Fact::HandlingEnded { .. })), "{text}");
        assert_eq!(reason_at(text, 200_000, "A2"), Reason::Done, "{text}");
    }
}

#[test]
fn rolled_back_message_has_its_own_fix() {
    let text = "\
series A message-group order-1
group billing reads orders orderly, autocommit off
consumer c1 in billing
at 2s A2 returns rollback always
at 3s p1 sends A1 A2 A3
run until 60s
";
    let one = at(text, 10_000, "A2");
    let commits = |c: &Command| matches!(c, Command::Handle(_));
    assert!(now(&offered(&one), commits), "{:?}", one.1.headline);
}

#[test]
fn rolled_back_messages_report_the_rollback_and_autocommit() {
    let text = "\
series A message-group order-1
group billing reads orders orderly, handles in 100ms, autocommit off
consumer c1 in billing
at 1s A2 returns rollback once
at 3s p1 sends A1 A2 A3
run until 60s
";
    for label in ["A1", "A2", "A3"] {
        let one = at(text, 3_700, label);
        let formatted = commands(&one);
        let off = |c: &Command| {
            matches!(c, Command::SetGroup { setting: GroupSetting::AutoCommit(false), .. })
        };
        assert!(formatted.iter().any(off), "{label}: {formatted:?}");
        let rolls = |c: &Command| matches!(c, Command::Handle(rule) if rule.outcome == Some(Outcome::Rollback));
        assert!(formatted.iter().any(rolls), "{label}: {formatted:?}");
        let commits = |c: &Command| matches!(c, Command::Handle(rule) if rule.outcome == Some(Outcome::Commit));
        let offers = offered(&one);
        // A2 itself is handled at the same time whatever the listener returns.
        assert!(label == "A2" || now(&offers, commits), "{label}: {offers:?}");
    }
}
