//! Work and snapshot memory in runs with many queues, consumers or message groups.

use super::{MAX_SNAPSHOT_BYTES, MAX_SNAPSHOT_BYTES_PER_EVENT, Session};
use crate::base::ids::Ms;
use crate::base::listener::{ListenerKind, Outcome};
use crate::base::work::steps_of;
use crate::model::{Blocking, Model, Version};
use crate::protocol::command::{
    Attempts, Command, GroupSetting, HandlerRule, Load, MessageSpec, Selector, SendMode,
    Subscription,
};
use crate::protocol::distribution::Distribution;
use crate::protocol::pop::{GrpcKind, PopCommand, PopSetting};
use crate::rules::message_type::TopicType;

/// Creates a run with one topic, one ordered group, one producer and more commands.
fn session(blocking: Blocking, queues: u16, more: Vec<(Ms, Command)>) -> Session {
    let (kind, listener) = (TopicType::Fifo, ListenerKind::Orderly);
    let subscriptions = vec![Subscription { topic: "T".into(), tags: Vec::new() }];
    let setting = GroupSetting::Pop(PopSetting::Orderly(true));
    let setup = [
        Command::CreateTopic { name: "T".into(), kind, read_queues: queues, write_queues: queues },
        Command::CreateGroup { name: "G".into(), subscriptions, listener },
        Command::SetGroup { group: "G".into(), setting },
        Command::CreateProducer {
            name: "p".into(),
            topic: Some("T".into()),
            selector: Selector::MessageGroup,
            mode: SendMode::Sync,
            threads: 1,
        },
    ];
    let journal = setup.into_iter().map(|command| (0, command)).chain(more).collect();
    Session::new(1, Model { blocking, ..Model::of(Version(5, 3, 3)) }, journal)
}

fn grpc_consumer() -> (Ms, Command) {
    let (name, group) = ("c".into(), "G".into());
    (0, Command::Pop(PopCommand::Start { name, group, kind: GrpcKind::Push, threads: None }))
}

fn classic_consumers(count: u32) -> Vec<(Ms, Command)> {
    let start =
        |n| Command::StartConsumer { name: format!("c{n}"), group: "G".into(), threads: None };
    (0..count).map(|n| (0, start(n))).collect()
}

/// Runs 100 consumer groups with one consumer each.
pub(crate) fn run_with_many_groups() -> Session {
    let with_consumer = |n| {
        let group = format!("G{n}");
        let subscriptions = vec![Subscription { topic: "T".into(), tags: Vec::new() }];
        let listener = ListenerKind::Orderly;
        [
            (0, Command::CreateGroup { name: group.as_str().into(), subscriptions, listener }),
            (0, Command::StartConsumer { name: format!("c{n}"), group, threads: None }),
        ]
    };
    let commands = (0..100).flat_map(with_consumer).chain([load(40, 2)]).collect();
    let mut session = session(Blocking::Queue, 4, commands);
    session.run_until(30_000);
    session
}

fn load(count: u32, groups: u32) -> (Ms, Command) {
    let load = Load {
        count,
        groups,
        per_second: 200,
        distribution: Distribution::UNIFORM,
        same_keys: false,
        beside: Vec::new(),
    };
    (5_000, Command::SendLoad { producer: "p".into(), topic: None, load })
}

/// Returns the loop iterations per event up to a time.
fn steps_per_event(session: &mut Session, until_ms: Ms) -> u64 {
    let steps = steps_of(|| session.run_until(until_ms));
    assert!(session.world().shared.refusals.is_empty(), "{:?}", session.world().shared.refusals);
    steps / u64::from(session.event())
}

#[test]
fn a_pop_does_not_visit_idle_queues() {
    let mut session = session(Blocking::Queue, 1_000, vec![grpc_consumer(), load(1_000, 50)]);
    let steps = steps_per_event(&mut session, 60_000);
    assert!(steps <= 5, "{steps} queues per event");
}

#[test]
fn a_pop_does_not_rescan_the_offsets_behind_a_blocked_message() {
    let label = Some(MessageSpec::new("A", 2).label);
    let (attempts, outcome) = (Attempts::All, Some(Outcome::Later));
    let rule = HandlerRule { group: None, client: None, label, attempts, outcome, handle_ms: None };
    let commands = vec![grpc_consumer(), (0, Command::Handle(rule)), load(2_000, 20)];
    let mut session = session(Blocking::MessageGroup, 1, commands);
    let steps = steps_per_event(&mut session, 20_000);
    assert!(steps <= 5, "{steps} offsets per event");
}

#[test]
fn members_are_sorted_only_when_they_change() {
    let mut session = session(Blocking::Queue, 4, classic_consumers(100));
    let steps = steps_per_event(&mut session, 120_000);
    assert!(steps <= 5, "{steps} comparisons per event");
}

#[test]
fn adding_a_message_group_does_not_search_the_others() {
    let mut session = session(Blocking::Queue, 4, vec![load(1, 10_000)]);
    let steps = steps_of(|| session.run_until(5_000));
    assert_eq!(session.world().shared.names.series.len(), 10_000);
    assert!(steps <= 10_000, "{steps} comparisons");
}

#[test]
fn snapshots_copy_a_bounded_number_of_bytes_per_event() {
    let session = run_with_many_groups();
    let bytes = session.snapshots.bytes() / session.event() as usize;
    assert!((1..=MAX_SNAPSHOT_BYTES_PER_EVENT).contains(&bytes), "{bytes} bytes per event");
}

#[test]
fn snapshots_of_a_large_state_stay_within_the_budget_and_seek_correctly() {
    let mut session = session(Blocking::Queue, 4, classic_consumers(400));
    let (mut largest, mut marks) = (0, Vec::new());
    while session.next_event_at().is_some_and(|at_ms| at_ms <= 30_000) && session.step() {
        if session.event().is_multiple_of(10_007) {
            largest = largest.max(session.world().clone_bytes());
            marks.push((session.event(), session.hash(), session.world().digest()));
            assert!(session.snapshots.bytes() <= MAX_SNAPSHOT_BYTES, "event {}", session.event());
        }
    }
    assert!(largest > MAX_SNAPSHOT_BYTES / 20, "the state has only {largest} bytes");
    for (event, hash, digest) in marks.into_iter().rev() {
        session.seek_event(event);
        assert_eq!((session.hash(), session.world().digest()), (hash, digest), "event {event}");
    }
}
