//! Head-of-line blocking: the message that blocks a queue, the reason, and the fixes.

use lockstep_analysis::counterfactual::{Change, Effect, verified_fixes};
use lockstep_analysis::explain::{Bound, Collateral, Doing, Headline, LockState, Reason, Rule};
use lockstep_i18n::Locale;
use lockstep_i18n::sentence::Speaker;
use lockstep_sim::base::ids::Party;
use lockstep_sim::protocol::command::{Command, GroupSetting};
use lockstep_sim::protocol::fact::{Fact, StopKind};

use crate::analysis::helpers::{POISON, at, explain, now, offered, reason_at, reason_of, run_to};

#[test]
fn poison_message_reports_causes_collateral_and_fixes() {
    let (session, fact_index) = run_to(POISON, 6_000);
    let b1 = explain(&session, &fact_index, "B1");
    match b1.headline.reason() {
        Some(Reason::Behind {
            doing: Doing::Suspended { failures: 2, .. },
            same_group,
            between,
            ..
        }) => {
            assert!(!same_group);
            assert_eq!(between, 1);
        }
        other => panic!("{other:?}"),
    }
    assert_eq!(b1.rule, Rule::Suspend);
    let facts: Vec<Fact> =
        b1.causes.iter().map(|c| session.facts()[c.fact as usize].fact).collect();
    assert!(matches!(facts[0], Fact::QueueSuspended { failures: 2, .. }), "{facts:?}");
    assert!(matches!(facts[1], Fact::HandlingEnded { .. }), "{facts:?}");
    // Root causes: the sends, and the listener script that makes A2 fail.
    let commands: Vec<u32> = b1.causes.iter().filter_map(|c| c.command).collect();
    assert_eq!(commands.len(), 2, "{commands:?}");
    assert!(matches!(session.journal()[commands[1] as usize].1, Command::Handle(_)));
    // A3 is in the same message group, B2 in another. B1 itself and A2 are not counted.
    let behind = b1.causes.iter().find_map(|c| match session.facts()[c.fact as usize].fact {
        Fact::HandlingEnded { msg, .. } => Some(msg),
        _ => None,
    });
    let with = Collateral { behind, same_group: 1, others: 1, other_groups: 1, more: false };
    assert_eq!(b1.collateral, with);
    let offered = verified_fixes(&session, &b1);
    let has = |wanted: &dyn Fn(&Change) -> bool| offered.iter().any(|(one, _)| wanted(&one.change));
    let limit = |c: &Change| {
        matches!(c, Change::Now(commands) if matches!(commands[0],
            Command::SetGroup { setting: GroupSetting::MaxReconsumeTimes(2), .. }))
    };
    let succeeds = |c: &Change| matches!(c, Change::Now(c) if matches!(c[0], Command::Handle(_)));
    let skips =
        |c: &Change| matches!(c, Change::Now(c) if matches!(c[0], Command::ResetOffset { .. }));
    assert!(has(&limit) && has(&succeeds) && has(&skips), "{offered:#?}");
    assert!(!has(&|c| matches!(c, Change::Blocking(_))), "RocketMQ has no such setting");
    for (one, tried) in &offered {
        assert!(matches!(one.effect, Effect::Handled { .. }));
        assert!(tried.works && tried.without_ms.is_none(), "{tried:?}");
    }
}

#[test]
fn articles_model_blocks_only_the_message_group() {
    let text = format!("model documents\n{POISON}");
    match reason_of(&text, 6_000, "A3") {
        Reason::Behind { same_group: true, doing: Doing::Suspended { .. }, .. } => {}
        other => panic!("{other:?}"),
    }
    assert_eq!(reason_of(&text, 9_000, "B2"), Reason::Done);
}

#[test]
fn dead_owner_is_reported_with_its_lease() {
    let text = format!("{POISON}at 5s c1 crashes\nat 6s c2 joins billing\n");
    let (session, fact_index) = run_to(&text, 10_000);
    let a2 = explain(&session, &fact_index, "A2");
    match a2.headline.reason() {
        Some(Reason::LockHeld { gone: true, until_ms, .. }) => assert_eq!(until_ms, 61_000),
        other => panic!("{other:?}"),
    }
    assert_eq!(a2.rule, Rule::Lease);
    let facts: Vec<Fact> =
        a2.causes.iter().map(|c| session.facts()[c.fact as usize].fact).collect();
    assert!(facts.iter().any(|f| matches!(f, Fact::ConsumerStopped { how: StopKind::Crash, .. })));
    assert!(facts.iter().any(|f| matches!(f, Fact::LockRefused { .. })));
    let lock = explain(&session, &fact_index, "lock q0");
    assert!(matches!(
        lock.headline,
        Headline::Lock { state: LockState::Held { gone: true, .. }, .. }
    ));
}

#[test]
fn stalled_group_reports_what_blocks_it() {
    let base = POISON.replace("at 2s    A2 fails always\n", "");
    let with = |line: &str| format!("{base}{line}\n");
    let at = |text: &str, at_ms, words| reason_of(text, at_ms, words);
    assert_eq!(at(&with("at 1s billing pauses"), 30_000, "A1"), Reason::Paused);
    let text = with("at 2s c1 hangs");
    assert!(matches!(at(&text, 10_000, "A1"), Reason::Hangs { .. }));
    let text = with("at 2s cut c1 from broker");
    assert!(matches!(at(&text, 10_000, "A1"), Reason::CutOff { .. }));
    let text = with("at 3.5s broker stops").replace("consumer c1 in billing\n", "");
    assert!(matches!(at(&text, 10_000, "A1"), Reason::BrokerDown { .. }));
    let text = with("at 2s c1 stops");
    assert!(matches!(
        at(&text, 10_000, "A1"),
        Reason::NoConsumer { last: Some((_, StopKind::Clean)) }
    ));
    let text = base.replace("consumer c1 in billing\n", "");
    assert_eq!(at(&text, 10_000, "A1"), Reason::NoConsumer { last: None });
    let text = base.replace("consumer c1 in billing\n", "at 4s c1 joins billing\n");
    assert!(matches!(at(&text, 4_500, "A1"), Reason::Starting { at_ms: 5_000, .. }));
    let text = base.replace("reads orders orderly", "reads nothing orderly");
    let (session, fact_index) = run_to(&text, 10_000);
    let a1 = explain(&session, &fact_index, "A1");
    assert!(matches!(
        a1.headline,
        Headline::Message { group: None, reason: Reason::NotSubscribed, .. }
    ));
}

#[test]
fn delays_and_message_types_are_reported() {
    let text = "\
topic    orders DELAY 2 queues
group    billing reads orders orderly
producer p1 selects by hash
consumer c1 in billing
at 3s    p1 sends A1, delay level 3
at 4s    p1 sends A2, delay level 3
";
    match reason_of(text, 5_000, "A2") {
        Reason::Scheduled { level: 3, before: 1, bound: Bound::Queue, .. } => {}
        other => panic!("{other:?}"),
    }
    let (session, fact_index) = run_to(text, 5_000);
    let level = explain(&session, &fact_index, "level 3");
    assert_eq!(level.rule, Rule::DelayLevel);
    let text = "\
topic    orders FIFO 2 queues
series   N without message-group
group    billing reads orders fifo
producer p1
at 3s    p1 sends N1
";
    let (session, fact_index) = run_to(text, 4_000);
    let refused = explain(&session, &fact_index, "N1");
    assert!(matches!(refused.headline.reason(), Some(Reason::SendFailed { .. })));
    assert_eq!(refused.rule, Rule::MessageType);
    assert_eq!(verified_fixes(&session, &refused).len(), 1);
}

#[test]
fn consumer_waits_after_a_refused_lock() {
    let text = format!("{POISON}at 5s c1 crashes\nat 6s c2 joins billing\n");
    let (session, fact_index) = run_to(&text, 10_000);
    let c2 = explain(&session, &fact_index, "c2");
    assert!(matches!(c2.headline.reason(), Some(Reason::LockHeld { gone: true, .. })), "{c2:?}");
}

#[test]
fn rollback_suspends_the_queue_without_a_failure() {
    let text = "\
group    g reads orders orderly, autocommit off, handles in 100ms
consumer c1 in g
at 3s    p1 sends A1 A2 A3
at 3s    A2 returns rollback once
run      until 30s
";
    assert!(matches!(reason_of(text, 3_950, "A1"), Reason::Suspended { failures: 0, .. }));
    match reason_of(text, 3_950, "A2") {
        Reason::Behind { doing: Doing::Suspended { failures: 0, .. }, .. } => {}
        other => panic!("{other:?}"),
    }
}

/// c1 cannot renew its lock on q0 from 5 s on, and treats it as expired at 43 s.
const CUT: &str = "\
series A message-group order-1
group billing reads orders orderly, handles in 20s
consumer c1 in billing
at 3s p1 sends A1..A5
at 5s cut c1 from broker
at 100s heal c1 and broker
run until 150s
";

#[test]
fn blocked_message_reports_the_partition_of_the_head_consumer() {
    let reported = at(CUT, 44_000, "A4");
    let Some(Reason::Behind { doing: Doing::CutOff { from }, .. }) = reported.1.headline.reason()
    else {
        panic!("{:?}", reported.1.headline);
    };
    assert!(matches!(from, Party::Broker(_)));
    assert_eq!(reported.1.rule, Rule::Network);
    let is_cut = |c: &Command| matches!(c, Command::Cut { .. });
    let cut = reported.1.causes.iter().filter_map(|cause| cause.command);
    assert!(cut.into_iter().any(|index| is_cut(&reported.0.journal()[index as usize].1)));
    assert!(now(&offered(&reported), |c| matches!(c, Command::Heal { .. })));
}

#[test]
fn locally_expired_lock_is_not_reported_as_not_held() {
    let text = CUT.replace("handles in 20s", "handles in 5s").replace(
        "at 5s cut c1 from broker\nat 100s heal c1 and broker\n",
        "at 6s clock of c1 40s ahead\n",
    );
    let reported = at(&text, 8_000, "A3");
    let reason = reported.1.headline.reason();
    let distrusted = Some(Doing::LockMissing { expired: true });
    let doing = match reason {
        Some(Reason::Behind { doing, .. }) => Some(doing),
        _ => None,
    };
    assert_eq!(doing, distrusted, "{reason:?}");
    let jumped = reported.1.causes.iter().any(|cause| {
        matches!(reported.0.facts()[cause.fact as usize].fact, Fact::ClockJumped { .. })
    });
    assert!(jumped, "{:?}", reported.1.causes);
}

#[test]
fn blocked_message_suggests_more_threads_when_the_head_needs_one() {
    let text = "\
topic orders FIFO 2 queues
series A message-group order-1
series B message-group order-2
series C message-group order-3
series D message-group order-4
series E message-group order-5
producer p1
group billing reads orders orderly, handles in 1s
consumer c1 in billing 1 thread
at 3s p1 sends A1 B1 C1 D1 E1 A2 B2 C2 D2 E2
run until 30s
";
    let labels = ["A2", "B2", "C2", "D2", "E2"];
    let behind = labels.into_iter().find(|label| {
        matches!(
            reason_at(text, 3_500, label),
            Reason::Behind { doing: Doing::NoThread { threads: 1 }, .. }
        )
    });
    let reported = at(text, 3_500, behind.expect("a queue has no thread"));
    assert_eq!(reported.1.rule, Rule::Threads);
    assert!(!offered(&reported).is_empty());
    let max = reported.1.constants.iter().find(|c| c.name == "consumeThreadMin").map(|c| c.amount);
    assert_eq!(max, Some(lockstep_analysis::explain::Amount::Count(1)), "its own threads count");
}

#[test]
fn handled_uncommitted_message_blocks_nothing() {
    let text = "\
series A message-group order-1
group billing reads orders orderly, handles in 1s, autocommit off
consumer c1 in billing
at 3s p1 sends A1..A4
run until 30s
";
    let reason = reason_at(text, 4_500, "A3");
    let Reason::Behind { doing: Doing::Handled { .. }, head, .. } = reason else {
        panic!("{reason:?}");
    };
    let reported = at(text, 4_500, "A3");
    assert_eq!(reported.0.world().shared.label(head).to_string(), "A2");
}

#[test]
fn batch_across_queues_blocks_all_of_them() {
    let text = "set randomQ 0
topic orders FIFO 2 queues
series A message-group A
series B message-group order-4
group billing reads orders fifo, handles in 50ms
producer p1
at 0s A1..A5 takes 5s
at 0s p1 sends A1..A5 B1..B50
at 1s c1 joins billing grpc push
";
    for (thing, others) in [("B1", 49), ("q1", 49), ("c1", 50), ("A2", 50)] {
        let with = at(text, 10_000, thing).1.collateral;
        assert_eq!((with.same_group, with.others, with.other_groups), (3, others, 1), "{thing}");
    }
}

#[test]
fn blocked_messages_are_described_without_a_count_of_zero() {
    let cases = [
        (
            "A1 A2",
            "A1 also blocks 1 message in the same message group.",
            "A1 还阻塞了同一消息组的 1 条消息。",
        ),
        (
            "A1 B1 B2",
            "A1 also blocks 2 unrelated messages (in 1 other message group).",
            "A1 还阻塞了 2 条无关消息（涉及另外 1 个消息组）。",
        ),
        (
            "A1 A2 C1",
            "A1 also blocks 1 message in the same message group and 1 message without a message \
             group.",
            "A1 还阻塞了同一消息组的 1 条消息，以及 1 条不属于任何消息组的消息。",
        ),
    ];

    for (sent, english, chinese) in cases {
        let text = format!(
            "topic orders MIXED 1 queue
series A message-group A
series B message-group B
series C without message-group
group billing reads orders orderly
producer p1
consumer c1 in billing
at 0s A1 fails always
at 0s p1 sends {sent}
"
        );
        let (session, explanation) = at(&text, 6_000, "A1");

        let sentences = Locale::ALL.map(|locale| {
            let speaker = Speaker { world: session.world(), locale };
            speaker.collateral(&explanation.collateral).unwrap()
        });

        assert_eq!(sentences, [english, chinese]);
    }
}
