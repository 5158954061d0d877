//! Ordered POP: visit order, block, counts, offsets.

use lockstep_sim::base::ids::{AttemptId, GroupId};
use lockstep_sim::model::{Blocking, Model, Version};
use lockstep_sim::protocol::pop::{AckResult, PopCommand, PopFact, PopSetting};

use super::fixture::{Fixture, command, group};

fn two_queues() -> Vec<(i64, lockstep_sim::protocol::command::Command)> {
    let mut more = Fixture::messages(0, 0, &[("a", 1), ("a", 2)]);
    more.extend(Fixture::messages(0, 1, &[("b", 1), ("b", 2), ("b", 3)]));
    more
}

fn pops_from(r: i64) -> (Vec<String>, usize) {
    let mut model = Model::of(Version(5, 3, 3));
    model.pop_start_random = r;
    let mut fixture = Fixture::new(model, 2, two_queues());
    fixture.until(10);
    fixture.pop_at(20, |p| p.max = 4);
    fixture.until(20);
    let first = fixture.labels();
    fixture.pop_at(30, |p| p.max = 4);
    fixture.until(30);
    (first.clone(), fixture.labels().len() - first.len())
}

#[test]
fn one_response_collects_from_each_queue_and_blocks_it() {
    let own = |labels: &[&str]| labels.iter().map(|l| (*l).to_owned()).collect::<Vec<_>>();
    assert_eq!(pops_from(0), (own(&["a1", "a2", "b1", "b2"]), 0));
    assert_eq!(pops_from(1), (own(&["b1", "b2", "b3", "a1"]), 0));
}

#[test]
fn an_unfinished_message_blocks_the_whole_queue() {
    let more = Fixture::messages(0, 0, &[("a", 1), ("d", 1), ("a", 2)]);
    let mut fixture = Fixture::newest(1, more);
    fixture.until(10);
    fixture.pop_at(20, |p| p.max = 1);
    fixture.pop_at(30, |p| p.max = 1);
    fixture.until(40);
    assert_eq!(fixture.labels(), ["a1"]);
    let blocked =
        |f: &PopFact| matches!(f, PopFact::PopBlocked { offset: 0, until_ms: 30_020, .. });
    assert_eq!(fixture.when(blocked), [30]);
}

#[test]
fn articles_model_blocks_only_the_message_group() {
    let model = Model { blocking: Blocking::MessageGroup, ..Model::of(Version(5, 3, 3)) };
    let more = Fixture::messages(0, 0, &[("a", 1), ("d", 1), ("a", 2), ("d", 2)]);
    let mut fixture = Fixture::new(model, 1, more);
    fixture.until(10);
    fixture.pop_at(20, |p| p.max = 1);
    fixture.pop_at(30, |p| p.max = 32);
    fixture.until(40);
    assert_eq!(fixture.labels(), ["a1", "d1", "d2"]);
    let d1 = fixture.handle(0, 1);
    fixture.settle_at(50, d1, None);
    fixture.until(50);
    assert_eq!(fixture.committed(0), Some(0));
    let a1 = fixture.handle(0, 0);
    fixture.settle_at(60, a1, None);
    fixture.pop_at(60, |p| p.max = 32);
    fixture.until(60);
    assert_eq!((fixture.committed(0), fixture.labels().last().unwrap().as_str()), (Some(2), "a2"));
}

#[test]
fn acknowledged_message_after_an_open_one_is_redelivered() {
    let more = Fixture::messages(0, 0, &[("a", 0), ("a", 1), ("a", 2), ("a", 3)]);
    let mut fixture = Fixture::newest(1, more);
    fixture.until(10);
    fixture.pop_at(100, |p| (p.max, p.invisible_ms) = (3, 10_000));
    fixture.until(100);
    let (first, third) = (fixture.handle(0, 0), fixture.handle(0, 2));
    fixture.settle_at(200, first, None);
    fixture.settle_at(210, third, None);
    fixture.pop_at(10_099, |p| p.max = 3);
    fixture.pop_at(10_100, |p| p.max = 3);
    fixture.until(10_100);
    let again: Vec<(String, u16)> =
        fixture.popped().into_iter().skip(3).map(|(_, label, attempt)| (label, attempt)).collect();
    assert_eq!(again, [("a1".to_owned(), 2), ("a2".to_owned(), 2), ("a3".to_owned(), 1)]);
    // A late acknowledgement of the first delivery changes nothing.
    fixture.settle_at(10_200, third, None);
    fixture.until(10_200);
    let late = |f: &PopFact| matches!(f, PopFact::Acked { result: AckResult::Nothing, .. });
    assert_eq!(fixture.when(late), [10_200]);
}

#[test]
fn repeated_attempt_id_is_served_without_counting() {
    let mut fixture = Fixture::newest(1, Fixture::messages(0, 0, &[("a", 0)]));
    fixture.until(10);
    let pops = [(0, None), (10_000, Some(1)), (10_001, Some(1)), (20_001, Some(2))];
    let more = [(20_002, Some(2)), (30_002, None)];
    for (t, attempt) in pops.into_iter().chain(more) {
        fixture.pop_at(1_000 + t, |p| {
            (p.max, p.invisible_ms, p.attempt) = (1, 10_000, attempt.map(AttemptId));
        });
    }
    fixture.until(50_000);
    let counts: Vec<u16> =
        fixture.popped().into_iter().map(|(_, _, attempt)| attempt - 1).collect();
    assert_eq!(counts, [0, 1, 1, 2, 2, 3]);
}

#[test]
fn a_corrected_start_is_written_back_until_the_first_acknowledgement() {
    let labels: Vec<(&str, u32)> = (0..20).map(|n| ("a", n)).collect();
    let mut fixture = Fixture::newest(1, Fixture::messages(0, 0, &labels));
    fixture.until(10);
    let queue = fixture.queue(0);
    let broker = std::rc::Rc::make_mut(&mut fixture.world.brokers[0]);
    broker.store.set_min_offset(queue, 10);
    broker.offsets.insert((GroupId(0), queue), 5);
    fixture.pop_at(20, |p| p.max = 3);
    fixture.until(20);
    assert_eq!(fixture.labels(), ["a10", "a11", "a12"]);
    assert_eq!(fixture.committed(0), Some(5));
    let first = fixture.handle(0, 10);
    fixture.settle_at(30, first, None);
    fixture.until(30);
    assert_eq!(fixture.committed(0), Some(11));
}

#[test]
fn illegal_acknowledgements_have_distinct_codes() {
    let labels: Vec<(&str, u32)> = (0..20).map(|n| ("a", n)).collect();
    let mut fixture = Fixture::newest(1, Fixture::messages(0, 0, &labels));
    fixture.until(10);
    fixture.pop_at(20, |p| p.max = 2);
    fixture.until(20);
    let popped = fixture.handle(0, 0);
    let at = |offset| lockstep_sim::protocol::pop_packet::Handle { offset, ..popped };
    fixture.settle_at(30, at(15), None);
    fixture.settle_at(31, at(21), None);
    fixture.settle_at(32, at(0), None);
    fixture.settle_at(33, at(0), None);
    let queue = lockstep_sim::base::ids::MessageQueue { id: 1, ..popped.queue };
    fixture.settle_at(34, lockstep_sim::protocol::pop_packet::Handle { queue, ..popped }, None);
    fixture.until(40);
    let results: Vec<AckResult> = fixture
        .facts
        .iter()
        .filter_map(|(_, fact)| match fact {
            lockstep_sim::protocol::fact::Fact::Pop(PopFact::Acked { result, .. }) => Some(*result),
            _ => None,
        })
        .collect();
    let expected = [
        AckResult::Illegal,
        AckResult::NoMessage,
        AckResult::Next(1),
        AckResult::Below,
        AckResult::Unreadable,
    ];
    assert_eq!(results, expected);
}

#[test]
fn unordered_pop_does_not_block_and_retries_by_copy() {
    let mut more = Fixture::messages(0, 0, &[("a", 0), ("a", 1)]);
    more.push(group(PopSetting::Orderly(false)));
    let mut fixture = Fixture::newest(1, more);
    fixture.until(10);
    fixture.pop_at(1_000, |p| (p.max, p.ordered, p.invisible_ms) = (1, false, 20_000));
    fixture.pop_at(1_001, |p| (p.max, p.ordered, p.invisible_ms) = (1, false, 90_000));
    fixture.until(30_000);
    assert_eq!(fixture.labels(), ["a0", "a1"]);
    let revived = fixture.when(|f| matches!(f, PopFact::Revived { .. }));
    assert_eq!(revived, [23_100]);
    fixture.pop_at(40_000, |p| p.ordered = false);
    fixture.until(40_000);
    assert_eq!(
        fixture.popped().last().map(|(_, label, n)| (label.clone(), *n)),
        Some(("a0".into(), 2))
    );
}

#[test]
fn crash_restores_the_last_persisted_records() {
    use lockstep_sim::protocol::command::Command;
    use lockstep_sim::protocol::fact::BrokerStop;
    let mut more = Fixture::messages(0, 0, &[("a", 0), ("a", 1)]);
    more.push((15_000, Command::StopBroker { broker: None, how: BrokerStop::Crash }));
    more.push((16_000, Command::StartBroker { broker: None }));
    let mut fixture = Fixture::newest(1, more);
    fixture.until(10);
    fixture.pop_at(1_000, |p| (p.max, p.invisible_ms) = (1, 30_000));
    fixture.until(1_000);
    let first = fixture.handle(0, 0);
    fixture.settle_at(12_000, first, None);
    fixture.until(17_000);
    // The file written at 10 000 lacks the acknowledgement at 12 000; the offset file due at 15 000
    // was not written.
    fixture.pop_at(18_000, |p| p.max = 1);
    fixture.until(18_000);
    assert_eq!(fixture.labels(), ["a0"]);
    fixture.pop_at(31_000, |p| p.max = 1);
    fixture.until(31_000);
    assert_eq!(fixture.labels(), ["a0", "a0"]);
}

#[test]
fn pop_commands_are_refused_in_4_x() {
    let kind = lockstep_sim::protocol::pop::GrpcKind::Push;
    let (name, threads) = ("c".to_owned(), None);
    let start = PopCommand::Start { name, group: "G".into(), kind, threads };
    let mut fixture = Fixture::new(Model::of(Version(4, 9, 8)), 1, vec![command(5, start)]);
    while fixture.world.step(&fixture.journal) {}
    let refused = fixture.world.refusal(3);
    assert_eq!(
        refused,
        Some(&lockstep_sim::protocol::command::Refusal::NotInThisVersion {
            what: "consumers by gRPC",
            since: Some(Version(5, 0, 0)),
        })
    );
}

/// A classic orderly consumer on one queue with messages of two groups; a1 fails twice.
fn classic(blocking: Blocking) -> Fixture {
    use lockstep_sim::protocol::command::{Attempts, Command};
    let model = Model { blocking, ..Model::of(Version(5, 3, 3)) };
    let mut more = Fixture::messages(0, 0, &[("a", 1), ("d", 1), ("a", 2), ("d", 2)]);
    let later = lockstep_sim::base::listener::Outcome::Later;
    more.push(super::fixture::handle("a", 1, Attempts::First(2), later));
    let (name, threads) = ("c1".to_owned(), None);
    more.push((1_000, Command::StartConsumer { name, group: "G".into(), threads }));
    more.extend(Fixture::messages(3_000, 0, &[("a", 3), ("d", 3)]));
    let mut fixture = Fixture::new(model, 1, more);
    fixture.until(20_000);
    fixture
}

#[test]
fn the_classic_client_suspends_the_queue_or_only_the_group() {
    let of = |fixture: &Fixture| -> Vec<(i64, String)> {
        fixture.calls().into_iter().map(|(at_ms, label, _)| (at_ms, label)).collect()
    };
    let own = |calls: &[(i64, &str)]| -> Vec<(i64, String)> {
        calls.iter().map(|(at_ms, label)| (*at_ms, (*label).to_owned())).collect()
    };
    let queue = classic(Blocking::Queue);
    let expected = [
        (2_500, "a1"),
        (3_500, "a1"),
        (4_500, "a1"),
        (4_500, "d1"),
        (4_500, "a2"),
        (4_500, "d2"),
        (4_500, "a3"),
        (4_500, "d3"),
    ];
    assert_eq!(of(&queue), own(&expected));
    let group = classic(Blocking::MessageGroup);
    let expected = [
        (2_500, "a1"),
        (2_500, "d1"),
        (2_500, "d2"),
        (3_000, "d3"),
        (3_500, "a1"),
        (4_500, "a1"),
        (4_500, "a2"),
        (4_500, "a3"),
    ];
    assert_eq!(of(&group), own(&expected));
    for fixture in [queue, group] {
        let client = fixture.world.clients[0].classic().unwrap();
        assert_eq!(client.offsets.values().copied().collect::<Vec<_>>(), [6, 0]);
    }
}
