//! Effects of a full disk on failed messages, delayed messages and sends, with fixes that work.

use lockstep_analysis::diagnose::{Cause, Finding};
use lockstep_analysis::explain::{Headline, LevelState, Reason, Rule};
use lockstep_analysis::guarantee::Missing;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::Fact;

use crate::analysis::helpers::Repairs as _;
use crate::analysis::helpers::{
    at, commands, find, findings, has, has_cause, left_out, now, offered, played, possible,
    reason_at,
};

/// A1 reaches its retry limit, and the broker refuses the send-back after its disk check at 60 s.
const ORDERLY: &str = "\
series A message-group order-1
group billing reads orders orderly, handles in 100ms, max-reconsume-times 1
consumer c1 in billing
at 2s A1 fails always
at 59.95s p1 sends A1 A2
at 59.97s disk 92% full
run until 110s
";

fn concurrent() -> String {
    ORDERLY
        .replace("orderly, handles in 100ms, max-reconsume-times 1", "concurrent, handles in 100ms")
}

fn grpc() -> String {
    let policy = "fifo, handles in 100ms, retry-max-times 1, retry-policy customized 1s";
    let text = ORDERLY.replace("orderly, handles in 100ms, max-reconsume-times 1", policy);
    text.replace("c1 in billing", "c1 in billing grpc push")
}

fn fills(command: &Command) -> bool {
    matches!(command, Command::SetDisk { used_percent: 92, .. })
}

fn empties(command: &Command) -> bool {
    matches!(command, Command::SetDisk { used_percent: 50, .. })
}

#[test]
fn refused_send_back_reports_the_full_disk() {
    for text in [ORDERLY, &concurrent(), &grpc()] {
        let one = at(text, 65_010, "A1");
        let reason = one.1.headline.reason().unwrap();
        assert!(matches!(reason, Reason::NotTaken { .. }), "{text}{reason:?}");
        assert_eq!(one.1.rule, Rule::DiskFull);
        assert!(commands(&one).iter().any(fills), "{text}");
        assert!(has_cause(&one, |f| matches!(f, Fact::HandlingEnded { .. })), "{text}");
        let offers = offered(&one);
        assert!(now(&offers, empties), "{text}{offers:?}");
    }
    // The same holds for the messages after it.
    for text in [ORDERLY, &grpc()] {
        let one = at(text, 65_010, "A2");
        assert!(commands(&one).iter().any(fills), "{text}");
        assert!(now(&offered(&one), empties), "{text}");
    }
}

#[test]
fn failure_below_the_limit_does_not_report_the_disk() {
    let text = ORDERLY.replace(", max-reconsume-times 1", "");
    let one = at(&text, 65_010, "A1");
    assert!(matches!(one.1.headline.reason(), Some(Reason::Suspended { .. })));
    assert!(!commands(&one).iter().any(fills));
    // Nor does a failure after disk space is freed.
    let room = ORDERLY.replace("run until", "at 63.5s disk 20% full\nrun until");
    assert_eq!(reason_at(&room, 99_000, "A1"), Reason::Dead { skipped_retries: false });
    let reported = |f: &Finding| matches!(f.cause, Cause::NotTakenBack { .. });
    assert!(!findings(&text).iter().any(reported));
}

#[test]
fn refused_send_back_is_diagnosed_with_the_command_that_fills_the_disk() {
    for text in [ORDERLY, &concurrent(), &grpc()] {
        let one = find(text, |f| matches!(f.cause, Cause::NotTakenBack { .. }));
        let Cause::NotTakenBack { times, .. } = one.cause else { panic!("{one:?}") };
        assert!(times > 5, "{text}{times}");
        let [change] = &one.repairs()[..] else { panic!("{:?}", one.repairs()) };
        assert!(matches!(&left_out(&played(text), change)[..], [only] if fills(only)), "{text}");
        let facts = one.evidence.iter().map(|i| played(text).facts()[*i as usize].fact);
        let facts: Vec<Fact> = facts.collect();
        assert!(facts.iter().any(|fact| matches!(fact, Fact::CommandApplied { .. })), "{facts:?}");
    }
}

/// Two delayed messages become due while their broker cannot write.
const DELAYED: &str = "\
topic orders DELAY 1 queue
series A without message-group
group billing reads orders concurrent, handles in 100ms
producer p1
consumer c1 in billing
at 52s p1 sends A1 A2, delay level 3
at 52.5s disk 92% full
run until 109s
";

#[test]
fn due_message_reports_the_full_disk() {
    // Later releases drop a message that the timer wheel cannot store.
    let timer = format!("model 5.3.1\n{}", DELAYED.replace("delay level 3", "delay 10s"));
    for text in [DELAYED, &timer] {
        assert!(!matches!(reason_at(text, 61_000, "A1"), Reason::NoRoom { .. }), "not due yet");
        for label in ["A1", "A2"] {
            let one = at(text, 79_000, label);
            let reason = one.1.headline.reason().unwrap();
            assert!(matches!(reason, Reason::NoRoom { due_ms: 62_000, .. }), "{text}{reason:?}");
            assert!(commands(&one).iter().any(fills), "{text}");
            assert!(now(&offered(&one), empties), "{text}");
        }
        let one = find(text, |f| matches!(f.cause, Cause::NotPutBack { .. }));
        let Cause::NotPutBack { waited_ms, .. } = one.cause else { panic!("{one:?}") };
        assert_eq!(waited_ms, 47_000);
    }
    let level = at(DELAYED, 79_000, "level 3").1;
    let Headline::Level { state: LevelState::Full { waiting: 2, .. }, .. } = level.headline else {
        panic!("{:?}", level.headline)
    };
    let room = DELAYED.replace("run until", "at 64s disk 20% full\nrun until");
    let room = room.replace("at 52s p1", "at 58s p1");
    assert_eq!(reason_at(&room, 89_000, "A1"), Reason::Done);
    let reported = |f: &Finding| matches!(f.cause, Cause::NotPutBack { .. });
    assert!(!findings(&room).iter().any(reported), "two seconds are nothing to speak of");
}

#[test]
fn due_message_reports_a_broker_that_is_down() {
    let down = DELAYED.replace("disk 92% full", "broker crashes");
    let reason = reason_at(&down, 79_000, "A1");
    assert!(matches!(reason, Reason::BrokerDown { .. }), "{reason:?}");
}

#[test]
fn refused_grpc_send_reports_the_full_disk() {
    let text = "\
series A message-group order-1
group billing reads orders fifo
consumer c1 in billing grpc push
at 1s cut c1 from proxy
at 2s disk 92% full
at 62s p1 sends A1
run until 80s
";
    let one = at(text, 69_000, "A1");
    let reason = one.1.headline.reason().unwrap();
    assert!(matches!(reason, Reason::SendFailed { full: Some(_), .. }), "{reason:?}");
    assert_eq!(one.1.rule, Rule::DiskFull);
    assert!(commands(&one).iter().any(fills));
    assert!(
        !commands(&one).iter().any(|c| matches!(c, Command::Cut { .. })),
        "{:?}",
        commands(&one)
    );
    assert!(!offered(&one).is_empty());
    let one = find(text, |f| matches!(f.cause, Cause::SendsFailed { full: Some(_), .. }));
    let [change] = &one.repairs()[..] else { panic!("{:?}", one.repairs()) };
    assert!(matches!(&left_out(&played(text), change)[..], [only] if fills(only)));
    // A refusal by the proxy itself is not attributed to the disk.
    let refused = text.replace("disk 92% full", "proxy answers send with INTERNAL_SERVER_ERROR");
    let reason = reason_at(&refused, 69_000, "A1");
    assert!(matches!(reason, Reason::SendFailed { full: None, .. }), "{reason:?}");
}

#[test]
fn dead_letter_on_receipt_and_revive_report_the_full_disk() {
    let text = "\
series A message-group order-1
group billing reads orders fifo, retry-max-times 1
consumer c1 in billing simple by hand
at 51s c1 receives invisible-duration 10s, await-duration 5s
at 52s p1 sends A1
at 53s disk 92% full
at 69s c1 receives invisible-duration 10s
at 89s c1 receives invisible-duration 10s
at 109s c1 receives invisible-duration 10s
run until 149s
";
    let one = at(text, 111_000, "A1");
    let reason = one.1.headline.reason().unwrap();
    assert!(
        matches!(reason, Reason::NotTaken { client: None, until_ms: Some(_), .. }),
        "{reason:?}"
    );
    assert!(commands(&one).iter().any(fills), "{:?}", commands(&one));
    assert!(now(&possible(&one), empties));
    find(text, |f| matches!(f.cause, Cause::NotTakenBack { times: 2, .. }));
    let free = text.replace("fifo, retry-max-times 1", "concurrent");
    let one = at(&free, 79_000, "A1");
    let reason = one.1.headline.reason().unwrap();
    assert!(matches!(reason, Reason::NotTaken { client: None, until_ms: None, .. }), "{reason:?}");
    assert!(commands(&one).iter().any(fills));
}

#[test]
fn message_after_a_failed_dead_letter_does_not_wait_for_an_ack() {
    use lockstep_analysis::explain::Doing;
    let text = grpc().replace("at 59.95s p1 sends A1 A2", "at 50s p1 sends A1 A2");
    let text = text.replace("at 2s A1", "at 0 A1").replace("at 59.97s disk", "at 52s disk");
    let text = text.replace("consumer c1", "at 60.5s consumer c1");
    let one = at(&text, 80_510, "A2");
    let reason = one.1.headline.reason().unwrap();
    assert!(matches!(reason, Reason::Behind { doing: Doing::SendingBack, .. }), "{reason:?}");
    assert!(commands(&one).iter().any(fills), "{:?}", commands(&one));
    assert!(now(&offered(&one), empties));
}

/// The timer wheel drops A1 because the disk is full.
const DROPPED: &str = "\
topic orders DELAY 1 queue
series A without message-group
producer p1
group billing reads orders concurrent, handles in 1s
consumer c1 in billing
at 3s p1 sends A1 delay 100s
at 70s disk 95% full
run until 350s
";

#[test]
fn dropped_timer_message_suggests_disk_space_not_longer_retention() {
    let one = find(DROPPED, |f| matches!(f.cause, Cause::Lost { .. }));
    assert_eq!(one.advice, Some(Missing::Room));
    let [change] = &one.repairs()[..] else { panic!("{:?}", one.repairs()) };
    assert!(matches!(left_out(&played(DROPPED), change)[..], [Command::SetDisk { .. }]));
    assert!(
        !has(DROPPED, |p| matches!(p, Cause::NotPutBack { .. })),
        "it is not waited for any more"
    );
}
