//! Messages that a group skips because of its start offset, a pending reset, a filter or data loss.
//!
//! A message that a pending reset rewinds to waits for that reset. A lost message stays lost when
//! its offset is reused.

use lockstep_analysis::counterfactual::Change;
use lockstep_analysis::diagnose::{Cause, Diagnosis, Finding};
use lockstep_analysis::explain::{Headline, LockState, Reason, Rule, SkippedBy};
use lockstep_analysis::index::FactIndex;
use lockstep_scenario::load;
use lockstep_sim::protocol::command::{Command, FromWhere, GroupSetting};
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::fact::Loss;
use lockstep_sim::protocol::pop::PopCommand;

use crate::analysis::helpers::Repairs as _;
use crate::analysis::helpers::{
    at, commands, explain, fifo, findings, reason_at, reason_of, run_to, scenario,
};

/// Facts in a subject's cause chain.
fn causes(text: &str, at_ms: i64, words: &str) -> Vec<Fact> {
    let (session, fact_index) = run_to(text, at_ms);
    let explanation = explain(&session, &fact_index, words);
    explanation.causes.iter().map(|cause| session.facts()[cause.fact as usize].fact).collect()
}

/// The fix for a group that started after existing messages.
fn repair_of_start(text: &str) -> Vec<(String, Vec<Change>)> {
    let program = load(&fifo(text)).unwrap();
    let (session, fact_index) = run_to(text, program.until_ms);
    let found = Diagnosis::of(&session, &fact_index, program.until_ms).findings;
    let behind = found.into_iter().filter_map(|finding| match finding.cause {
        Cause::BeginsBehind { group, .. } => {
            Some((session.world().shared.group(group).name.clone(), finding.repairs()))
        }
        _ => None,
    });
    behind.collect()
}

#[test]
fn pop_group_does_not_get_the_classic_start_offset_fix() {
    let report = scenario("tests/data/scenarios/reports/R56-pop.scn");
    let (session, fact_index) = run_to(&report, 20_000);
    let group = session.world().shared.names.group("cold");
    let run = lockstep_analysis::explain::Run::of(&session, &fact_index);
    let about =
        lockstep_analysis::explain::resolve_subject(&run, &["A5"], Some("cold")).unwrap()[0];
    let a5 = lockstep_analysis::explain::why(&run, about).unwrap();
    assert_eq!(a5.headline.reason(), Some(Reason::Passed { by: SkippedBy::Start }), "{group:?}");
    assert_eq!(a5.rule, Rule::PopStartOffset);
    let lesson = scenario("www/lessons/08-1-where-a-group-begins.scn");
    let all = [repair_of_start(&report), repair_of_start(&lesson)].concat();
    let mut seen = [0, 0];
    for (group, repair) in &all {
        let [change] = &repair[..] else { panic!("{group}: {repair:?}") };
        let first = GroupSetting::FromWhere(FromWhere::First);
        let is_start = matches!(change, Change::From { commands, .. }
            if matches!(&commands[..], [Command::SetGroup { setting, .. }] if *setting == first));
        let is_reset = matches!(change, Change::Now(commands)
            if matches!(&commands[..], [Command::ResetOffset { .. }]));
        let by_pop = ["cold", "popper"].contains(&group.as_str());
        assert!(if by_pop { is_reset } else { is_start }, "{group}: {change:?}");
        seen[usize::from(by_pop)] += 1;
    }
    assert_eq!(seen, [1, 2]);
}

/// A message in flight blocks the queue of an ordered group, whatever its consumer is doing.
#[test]
fn pop_queue_is_blocked_while_the_listener_runs_fails_or_waits() {
    let push = "\
series   A message-group order-1
group    audit reads orders fifo, handles in 5s
consumer c1 in audit grpc push
at 2s    A2 fails once
at 3s    p1 sends A1 A2 A3
run      until 60s
";
    let state = |text: &str, at_ms| {
        let (session, fact_index) = run_to(text, at_ms);
        match explain(&session, &fact_index, "lock q0").headline {
            Headline::Lock { state, .. } => state,
            other => panic!("{other:?}"),
        }
    };
    for at_ms in [4_000, 7_900, 9_000, 13_500, 14_000, 16_000] {
        let now = state(push, at_ms);
        assert!(matches!(now, LockState::Blocked { .. }), "{at_ms}: {now:?}");
        let facts = causes(push, at_ms, "lock q0");
        let delivered =
            |f: &Fact| matches!(f, Fact::Pop(lockstep_sim::protocol::pop::PopFact::Popped { .. }));
        assert!(facts.iter().any(delivered), "{at_ms}: {facts:?}");
    }
    // Nothing blocks once all is acknowledged, or in an unordered group.
    assert_eq!(state(push, 59_000), LockState::Unused { pop: true });
    let free = push.replace("fifo,", "concurrent,");
    assert_eq!(state(&free, 4_000), LockState::Unused { pop: true });
}

/// A consumed message waits again while a reset to an earlier offset is pending.
#[test]
fn rewound_message_waits_for_the_pending_reset() {
    let lesson = scenario("www/lessons/08-3-reset-while-it-runs.scn");
    assert_eq!(reason_of(&lesson, 16_000, "A2"), Reason::ResetPending { offset: 1, drops: None });
    assert_eq!(reason_of(&lesson, 16_000, "A1"), Reason::Done);
    assert_eq!(reason_of(&lesson, 30_000, "A2"), Reason::Done);
    let report = scenario("tests/data/scenarios/reports/R61-handler-15s.scn");
    for at_ms in [21_500, 26_100, 30_900] {
        let why = reason_of(&report, at_ms, "A7");
        let Reason::ResetPause { until_ms: 31_000, .. } = why else { panic!("{at_ms}: {why:?}") };
        assert_eq!(reason_of(&report, at_ms, "A3"), Reason::Done);
    }
    for (text, at_ms, label) in [(&lesson, 16_000, "A2"), (&report, 26_100, "A7")] {
        let facts = causes(text, at_ms, label);
        assert!(facts.iter().any(|f| matches!(f, Fact::OffsetReset { .. })), "{facts:?}");
    }
}

/// An orderly client recomputes its start offset at its first pull and skips what arrived in
/// between.
#[test]
fn recomputed_start_offset_is_reported_as_the_cause_of_a_skip() {
    let lesson = scenario("www/lessons/08-2-skipped-at-the-start.scn");
    for at_ms in [71_500, 75_000, 90_000] {
        let why = reason_of(&lesson, at_ms, "A10");
        assert_eq!(why, Reason::Passed { by: SkippedBy::Start }, "at {at_ms}");
        let facts = causes(&lesson, at_ms, "A10");
        assert!(facts.iter().any(|f| matches!(f, Fact::PullHeld { offset: 10, .. })), "{facts:?}");
    }
    // Before that pull nothing is decided.
    assert!(!matches!(reason_of(&lesson, 71_300, "A10"), Reason::Passed { .. }));
    let repairs = repair_of_start(&lesson);
    assert!(matches!(&repairs[..], [(_, repair)] if repair.len() == 1), "{repairs:?}");
    // A filtered message was not skipped by the start offset.
    let filtered = "\
group    billing reads orders tagged b orderly
consumer c1 in billing
at 3s    p1 sends A1, tag a
run      until 20s
";
    assert_eq!(reason_of(filtered, 10_000, "A1"), Reason::Passed { by: SkippedBy::Filter });
}

#[test]
fn lost_message_stays_lost_when_its_offset_is_reused() {
    let lost = "\
series   A message-group order-1
group    billing reads orders orderly, handles in 100ms
at 3s    p1 sends A1 A2
at 3.1s  broker loses power
at 5s    broker starts
at 9s    c1 joins billing
at 12s   p1 sends A3
run      until 60s
";
    for at_ms in [4_000, 8_000, 11_000, 12_050, 60_000] {
        for name in ["A1", "A2"] {
            assert_eq!(
                reason_of(lost, at_ms, name),
                Reason::Lost { loss: Loss::Power },
                "{name} at {at_ms}"
            );
        }
    }
    assert_eq!(reason_of(lost, 60_000, "A3"), Reason::Done);
    // The store time of the message that reuses the offset is not reported for it.
    let (session, fact_index) = run_to(lost, 60_000);
    let stored = |name| {
        let values = explain(&session, &fact_index, name).values;
        values.into_iter().find(|v| v.name == lockstep_analysis::explain::ValueName::Stored)
    };
    assert!(stored("A1").is_none() && stored("A2").is_none(), "{:?}", stored("A1"));
    assert!(stored("A3").is_some());
    let found = Diagnosis::of(&session, &FactIndex::of(session.facts()), 60_000).findings;
    let lost = found.iter().any(|f| matches!(f.cause, Cause::Lost { messages: 2, .. }));
    assert!(lost, "{found:?}");
}

/// A group continues from its cache. Messages at reused offsets do not violate order, and a stall
/// starts when the waiting message itself was stored.
#[test]
fn reused_offset_causes_no_violation_or_stall() {
    use lockstep_sim::monitor::guarantee::Guarantee;
    let text = "\
series   A message-group order-1
group    billing reads orders orderly, handles in 1s
consumer c1 in billing
at 9s    p1 sends A9
at 19.9s p1 sends A1 A2 A3
at 20s   broker loses power
at 25s   broker starts
at 60s   p1 sends A4 A5
run      until 90s
";
    let (mut session, _) = run_to(text, 90_000);
    let group = session.world().shared.names.group("billing");
    let stored: Vec<_> = session
        .facts()
        .iter()
        .filter_map(|r| match r.fact {
            Fact::MessageStored { msg, offset, .. } => Some((msg, offset)),
            _ => None,
        })
        .collect();
    let reused = |offset| stored.iter().filter(|(_, o)| *o == offset).count() == 2;
    assert!(reused(1) && reused(2), "{stored:?}");
    let watch = session.watch();
    assert_eq!(watch.breaches(Guarantee::QueueOrder, group).count(), 0);
    // c1 had cached all of them and handled them before the broker came back.
    assert_eq!(watch.breaches(Guarantee::NothingLost, group).count(), 0);
    let longest = watch.longest(group.unwrap(), 90_000, |_| None).unwrap();
    assert!(longest.until_ms - longest.from_ms <= 3_100, "{longest:?}");
    // The past is unchanged: three messages wait before the loss and none after it.
    let running = |session: &lockstep_sim::session::Session| {
        let first = |_| Some((lockstep_sim::base::ids::MsgId(1), 1));
        let longest = session.watch().longest(group.unwrap(), 60_000, first);
        longest.filter(|block| block.lasts).map(|block| block.from_ms)
    };
    for (at_ms, since_ms) in [(19_950, Some(19_900)), (24_000, None)] {
        session.seek_time(at_ms);
        assert_eq!(running(&session), since_ms, "{at_ms}");
    }
}

/// A legacy reset to after A8 pauses the consumer while A2 is being handled.
const LEGACY: &str = "\
model 4.9
topic orders FIFO 1 queue
series A message-group order-1
producer p1
group billing reads orders orderly, handles in 1s
consumer c1 in billing
at 1s A2 takes 20s always
at 3s p1 sends A1..A8
at 11s reset billing to latest
run until 60s
";

#[test]
fn messages_before_the_reset_offset_are_skipped_immediately() {
    let by_reset = Reason::Passed { by: SkippedBy::Reset };
    for at_ms in [12_000, 20_000, 40_000] {
        assert_eq!(reason_at(LEGACY, at_ms, "A8"), by_reset, "{at_ms}");
    }
    // Messages to be read again still wait for the pause to end.
    let back = LEGACY
        .replace("A2 takes 20s always", "A8 succeeds")
        .replace("at 11s reset billing to latest", "at 15s reset billing to time 0");
    let reason = reason_at(&back, 16_000, "A8");
    assert!(matches!(reason, Reason::ResetPause { .. }), "{reason:?}");
}

#[test]
fn messages_passed_by_a_pending_reset_report_the_reset() {
    let text = "\
series A message-group order-1
group billing reads orders orderly, from first
consumer c1 in billing
set pullThresholdForQueue 20
at 2s A1 takes 40s once
at 3s p1 sends A1..A100
at 20s reset billing to latest
run until 60s
";
    let one = at(text, 50_000, "A50");
    assert_eq!(one.1.headline.reason(), Some(Reason::Passed { by: SkippedBy::Reset }));
    assert_eq!(one.1.rule, Rule::Reset);
    assert!(commands(&one).iter().any(|c| matches!(c, Command::ResetOffset { .. })));
}

#[test]
fn filtered_message_reports_the_receiver_that_filtered_it() {
    let text = scenario("tests/data/scenarios/reports/R53-grpc.scn");
    let one = at(&text, 30_000, "B1");
    assert_eq!(one.1.rule, Rule::ReceiveFilter);
    let of = |c: &Command| match c {
        Command::Subscribe { consumer, .. } => Some(consumer.clone()),
        Command::Pop(PopCommand::Receive { consumer, .. }) => Some(consumer.clone()),
        _ => None,
    };
    let members: Vec<String> = commands(&one).iter().filter_map(of).collect();
    assert_eq!(members, ["c1", "c1"], "{:?}", commands(&one));
    let reported = |f: &Finding| matches!(f.cause, Cause::Subscriptions { pop: true, .. });
    assert!(findings(&text).iter().any(reported));

    let push = scenario("tests/data/scenarios/reports/R53-push.scn");
    let one = at(&push, 30_000, "B1");
    assert_eq!(one.1.rule, Rule::TagFilter);
    let members: Vec<String> = commands(&one).iter().filter_map(of).collect();
    assert_eq!(members, ["c1"], "{:?}", commands(&one));
    let reported = |f: &Finding| matches!(f.cause, Cause::Subscriptions { pop: false, .. });
    assert!(findings(&push).iter().any(reported));
}
