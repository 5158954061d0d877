use lockstep_sim::base::ids::{BrokerId, GroupId, MessageQueue};
use lockstep_sim::protocol::command::Command;
use lockstep_sim::session::Session;

use super::*;
use crate::test_runs::{message, session};

const ORDERLY: &str = "topic t FIFO 1 queue\ngroup g reads t orderly, handles in 100ms\n\
    producer p1 selects by hash\nconsumer c1 in g\nconsumer c2 in g\nat 3s p1 sends A1..A90, every 1s\n";

fn queue(session: &Session) -> Scope {
    let topic = session.world().shared.names.topic("t").expect("the topic");
    Scope::Queue(MessageQueue { topic, broker: BrokerId(0), id: 0 }, Some(GroupId(0)))
}

fn rows(session: &Session, scope: Scope) -> Vec<Row> {
    let mut recording = Recording::new(session, scope);
    while !recording.advance(session, 100) {}
    recording.rows(session.event())
}

fn requests(rows: &[Row]) -> Vec<&str> {
    rows.iter().filter(|row| row.line == Line::Request).map(|row| row.request).collect()
}

#[test]
fn a_takeover_shows_refused_locks_and_then_a_granted_one() {
    let mut run = session(ORDERLY, 10_500);
    run.do_at(10_500, Command::StopConsumer { name: "c1".into(), how: StopKind::Crash });
    run.run_until(100_000);
    let hash = run.hash();
    let rows = rows(&run, queue(&run));
    let crash = rows.iter().position(|row| row.label == Some(Label::Stopped(StopKind::Crash)));
    let after = &rows[crash.expect("the crash")..];
    let locks: Vec<&Row> =
        after.iter().filter(|r| matches!(r.label, Some(Label::Lock(_)))).collect();
    let [refused, granted] = locks[..] else { panic!("{rows:#?}") };
    assert_eq!((refused.label, granted.label), (Some(Label::Lock(false)), Some(Label::Lock(true))));
    assert!(refused.count > 1 && refused.last_ms < granted.at_ms && granted.at_ms > 60_000);
    let of_new_owner = |row: &Row| row.at_ms >= granted.at_ms && row.from == granted.to;
    let taken_over: Vec<Row> = after.iter().copied().filter(of_new_owner).collect();
    assert_eq!(
        requests(&taken_over)[..3],
        ["LOCK_BATCH_MQ", "QUERY_CONSUMER_OFFSET", "PULL_MESSAGE"]
    );
    let sends =
        rows.iter().filter(|row| row.line == Line::Request && row.request == "SEND_MESSAGE_V2");
    assert_eq!(sends.map(|row| row.count).sum::<u32>(), 90);
    assert!(rows.len() < 50 && rows.is_sorted_by_key(|row| row.at_ms), "{rows:#?}");
    assert_eq!(run.hash(), hash);
}

#[test]
fn earlier_rows_are_those_of_a_shorter_recording() {
    let (short, long) = (session(ORDERLY, 7_500), session(ORDERLY, 60_000));
    let mut recording = Recording::new(&long, queue(&long));
    assert!(recording.advance(&long, u32::MAX));
    assert_eq!(recording.rows(short.event()), rows(&short, queue(&short)));
}

#[test]
fn a_message_shows_only_its_own_way() {
    let run = session(ORDERLY, 30_000);
    let own = rows(&run, Scope::Message(message(&run, "A2"), None));
    let mut names = requests(&own);
    names.sort_unstable();
    assert_eq!(names, ["PULL_MESSAGE", "SEND_MESSAGE_V2", "UPDATE_CONSUMER_OFFSET"]);
    assert!(own.iter().all(|row| row.count == 1));
}

#[test]
fn grpc_requests_go_through_the_proxy() {
    let text = "topic t FIFO 1 queue\ngroup g reads t fifo\ngroup h reads t fifo\nproducer p1\n\
        consumer c1 in g grpc push\nconsumer c2 in h grpc push\nat 3s p1 sends A1\n";
    let run = session(text, 10_000);
    let own = rows(&run, Scope::Message(message(&run, "A1"), Some(GroupId(0))));
    let expected = [
        "ReceiveMessage",
        "POP_MESSAGE",
        "SendMessage",
        "SEND_MESSAGE_V2",
        "AckMessage",
        "ACK_MESSAGE",
    ];
    assert_eq!(requests(&own), expected);
    assert!(own.iter().all(|row| row.count == 1));
}
