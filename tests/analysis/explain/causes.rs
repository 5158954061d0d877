//! Cause chains contain only relevant facts: those of the same consumer group, and only partitions
//! and stops of the nodes involved.

use lockstep_analysis::explain::{About, Reason, Run, SkippedBy, why};
use lockstep_analysis::index::FactIndex;
use lockstep_scenario::{load, play};
use lockstep_sim::base::ids::{ClientId, GroupId, MsgId};
use lockstep_sim::protocol::command::{Command, HandlerRule};
use lockstep_sim::protocol::fact::{Fact, FactRecord};
use lockstep_sim::session::Session;

use crate::analysis::helpers::{
    Scenario, at, at_in, commands, fifo, has_cause, map_lessons_and_reports, reason_at,
};

#[test]
fn only_the_partition_between_the_involved_nodes_is_a_cause() {
    let text = "\
series A message-group order-1
group audit reads orders orderly
group billing reads orders orderly, handles in 100ms
consumer a1 in audit
consumer c1 in billing
at 4s cut c1 from broker
at 5s cut a1 from broker
at 6s p1 sends A1
run until 40s
";
    let grpc = text.replace("c1 in billing", "c1 in billing grpc push");
    let grpc =
        grpc.replace("orderly, handles", "fifo, handles").replace("cut c1 from", "cut proxy from");
    let grpc = grpc.replace("producer p1", "producer p1 selects by hash");
    let grpc = format!(
        "topic orders FIFO 1 queue\n{}",
        grpc.replace("consumer a1", "producer p1 selects by hash\nconsumer a1")
    );
    for (text, party) in [(text, "c1"), (&grpc, "proxy")] {
        let one = at_in(text, 20_000, "A1", Some("billing"));
        let reason = one.1.headline.reason().unwrap();
        // The response to the pending receive is lost in the partition.
        let reported =
            matches!(reason, Reason::CutOff { .. } | Reason::Invisible { holder: None, .. });
        assert!(reported, "{text}{reason:?}");
        let cuts: Vec<Command> = commands(&one);
        let cuts: Vec<&Command> =
            cuts.iter().filter(|c| matches!(c, Command::Cut { .. })).collect();
        assert!(matches!(cuts[..], [Command::Cut { a, .. }] if a == party), "{text}{cuts:?}");
    }
}

#[test]
fn only_the_broker_that_is_down_is_a_cause() {
    let text = "\
add broker a
topic orders FIFO 1 queue
series A message-group order-1
group billing reads orders orderly, handles in 100ms
producer p1 selects by hash
consumer c1 in billing
at 3s p1 sends A1..A4
at 3.01s broker crashes
at 3.02s a crashes
run until 20s
";
    for label in ["A1", "A3", "A4"] {
        let one = at(text, 10_000, label);
        let Some(Reason::BrokerDown { broker, .. }) = one.1.headline.reason() else { continue };
        let name = one.0.world().shared.names.brokers[broker.index()].clone();
        let stops = commands(&one).into_iter().filter_map(|c| match c {
            Command::StopBroker { broker, .. } => Some(broker.unwrap_or("broker".to_owned())),
            _ => None,
        });
        assert_eq!(stops.collect::<Vec<_>>(), [name], "{label}");
    }
}

#[test]
fn reset_and_start_of_another_group_are_not_causes() {
    let text = "\
series A message-group order-1
group billing reads orders orderly, handles in 100ms
consumer c1 in billing
at 2s c1 stops
at 3s p1 sends A1 A2 A3
at 4s reset billing to latest
at 5s c1 starts
at 20s p1 sends A4
run until 60s
";
    let other = text.replace("group billing", "group audit reads orders orderly\ngroup billing");
    let other =
        other.replace("at 20s", "at 8s a1 joins audit\nat 9s reset audit to time 0\nat 20s");
    for text in [text, &other] {
        let one = at_in(text, 60_000, "A2", Some("billing"));
        let by = one.1.headline.reason();
        assert_eq!(by, Some(Reason::Passed { by: SkippedBy::Reset }), "{text}");
        let billing = one.0.world().shared.names.group("billing").unwrap();
        let foreign = |f: &Fact| matches!(f, Fact::OffsetReset { group, .. } if *group != billing);
        assert!(!has_cause(&one, foreign), "{text}");
        let resets = commands(&one).into_iter().filter_map(|c| match c {
            Command::ResetOffset { group, .. } => Some(group),
            _ => None,
        });
        assert_eq!(resets.collect::<Vec<_>>(), ["billing"], "{text}");
    }
}

#[test]
fn listener_rule_of_another_consumer_is_not_a_cause() {
    let text = "\
series A message-group order-1
group billing reads orders orderly, handles in 100ms
consumer c1 in billing
consumer c2 in billing
at 1s A1 fails always, at c1
at 2s A1 fails always, at c2
at 3s p1 sends A1 A2
run until 20s
";
    let one = at(text, 10_500, "A1");
    let of = commands(&one).into_iter().filter_map(|c| match c {
        Command::Handle(HandlerRule { client, .. }) => client,
        _ => None,
    });
    assert_eq!(of.collect::<Vec<_>>(), ["c1"]);
}

#[test]
fn unrelated_stop_is_not_a_cause() {
    let text = "\
topic orders NORMAL 1 queue
series A without message-group
group billing reads orders orderly, handles in 100ms
producer p1
consumer c1 in billing
at 1s broker crashes
at 2s broker starts
at 30s p1 sends A1, delay level 3
run until 60s
";
    let one = at(text, 40_000, "A1");
    assert!(matches!(one.1.headline.reason(), Some(Reason::SendFailed { .. })), "{:?}", one.1);
    let formatted = commands(&one);
    assert!(!formatted.iter().any(|c| matches!(c, Command::StopBroker { .. })), "{formatted:?}");
    assert!(formatted.iter().any(|c| matches!(c, Command::CreateTopic { .. })), "{formatted:?}");
    let reason = reason_at(&text.replace("NORMAL", "DELAY"), 35_000, "A1");
    assert!(matches!(reason, Reason::Scheduled { .. }), "{reason:?}");
}

/// The consumer group of a listener, lock or reset fact; `None` for other facts.
fn group_of(session: &Session, fact: &Fact) -> Option<GroupId> {
    let of = |client: ClientId| session.world().clients.get(client.index()).map(|c| c.group());
    match *fact {
        Fact::HandlingStarted { client, .. }
        | Fact::HandlingEnded { client, .. }
        | Fact::MessageAcknowledged { client, .. }
        | Fact::SentBack { client, .. }
        | Fact::ResetReceived { client, .. } => of(client),
        Fact::LockRefused { group, .. } | Fact::OffsetReset { group, .. } => Some(group),
        _ => None,
    }
}

/// Causes reported for a message in `group` that belong to another group.
fn foreign_causes(session: &Session, msg: MsgId, group: GroupId) -> Vec<FactRecord> {
    let fact_index = FactIndex::of(session.facts());
    let run = Run::of(session, &fact_index);
    let causes = why(&run, About::Message { msg, group: Some(group) }).map(|e| e.causes);
    let facts = causes.unwrap_or_default().into_iter().map(|c| session.facts()[c.fact as usize]);
    facts.filter(|r| group_of(session, &r.fact).is_some_and(|of| of != group)).collect()
}

#[test]
fn no_cause_belongs_to_another_group() {
    let results = map_lessons_and_reports(|scenario| {
        let Scenario { name, program, .. } = scenario;
        let (mut wrong, mut asked) = (Vec::new(), 0);
        let groups = scenario.session().world().shared.names.groups.len() as u16;
        if groups < 2 {
            return (asked, wrong);
        }
        let mut session = play(program);
        for part in 1..=6 {
            session.seek_time(program.until_ms * part / 6);
            for msg in (0..session.world().shared.messages.len().min(12) as u32).map(MsgId) {
                for group in (0..groups).map(GroupId) {
                    asked += 1;
                    for record in foreign_causes(&session, msg, group) {
                        let at_ms = session.world().now_ms();
                        let reported = record.fact;
                        wrong.push(format!(
                            "{name} at {at_ms} ms, {msg:?} in {group:?}: {reported:?}"
                        ));
                    }
                }
            }
        }
        (asked, wrong)
    });
    let asked: u32 = results.iter().map(|(asked, _)| asked).sum();
    let wrong: Vec<String> = results.into_iter().flat_map(|(_, wrong)| wrong).collect();
    assert!(asked > 1_000, "{asked}");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// A1 fails in both groups: one sends it back, the other retries it immediately and succeeds.
const SENT_BACK_BY_THE_OTHER: &str = "\
group    audit reads orders orderly, handles in 10ms
group    billing reads orders concurrent, handles in 10ms
consumer a1 in audit
consumer b1 in billing
at 3s    A1 fails once, in billing
at 3s    p1 sends A1
at 3.1s  a1 hangs
run      until 60s
";

#[test]
fn send_back_by_another_group_is_not_a_cause() {
    let program = load(&fifo(SENT_BACK_BY_THE_OTHER)).unwrap();
    let mut session = play(&program);
    let sent_back = |r: &FactRecord| matches!(r.fact, Fact::SentBack { .. });
    assert!(session.facts().iter().any(sent_back), "nobody sent it back");
    for at_ms in [4_000, 20_000, 60_000] {
        session.seek_time(at_ms);
        for group in [GroupId(0), GroupId(1)] {
            let wrong = foreign_causes(&session, MsgId(0), group);
            assert!(wrong.is_empty(), "{at_ms} {group:?}: {wrong:?}");
        }
    }
}
