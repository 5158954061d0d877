//! Long polling: which suspended request is woken, and when.

use lockstep_sim::base::ids::GroupId;
use lockstep_sim::model::{Model, Version};
use lockstep_sim::protocol::pop::{PopFact, Wake};

use super::fixture::Fixture;

fn woken(fixture: &Fixture, wanted: Wake) -> Vec<i64> {
    fixture.when(|f| matches!(f, PopFact::PollWoken { why, .. } if *why == wanted))
}

#[test]
fn idle_poll_runs_once_more_before_its_timeout() {
    let mut fixture = Fixture::newest(1, Vec::new());
    fixture.until(0);
    fixture.pop_at(0, |p| p.poll_ms = 20_000);
    fixture.until(30_000);
    assert_eq!(woken(&fixture, Wake::Expiry), [19_960]);
}

/// One queue with two messages, both popped at `pop_ms`; acknowledged at the given instants.
fn acked(pop_ms: i64, origin_ms: i64, acks: [i64; 2], version: Version) -> Fixture {
    let more = Fixture::messages(0, 0, &[("a", 0), ("a", 1), ("a", 2)]);
    let mut fixture = Fixture::new(Model::of(version), 1, more);
    fixture.until(0);
    let queue = fixture.queue(0);
    let broker = std::rc::Rc::make_mut(&mut fixture.world.brokers[0]);
    broker.pop.wheel.origin_ms = Some(origin_ms);
    // 5.0.0 would begin with the newest message.
    broker.offsets.insert((GroupId(0), queue), 0);
    fixture.pop_at(pop_ms, |p| p.max = 2);
    fixture.until(pop_ms);
    fixture.pop_at(pop_ms + 1, |p| p.poll_ms = 20_000);
    for (offset, at_ms) in (0..).zip(acks) {
        let handle = fixture.handle(0, offset);
        fixture.settle_at(at_ms, handle, None);
    }
    fixture.until(60_000);
    fixture
}

#[test]
fn the_last_acknowledgement_wakes_a_broker_wide_poll_by_the_timer() {
    assert_eq!(woken(&acked(500, 0, [1_000, 1_234], Version(5, 3, 3)), Wake::LockFree), [1_300]);
    assert_eq!(woken(&acked(500, 0, [1_000, 1_300], Version(5, 3, 3)), Wake::LockFree), [1_400]);
}

#[test]
fn poll_is_not_woken_without_the_timer() {
    let fixture = acked(500, 0, [1_000, 1_234], Version(5, 0, 0));
    assert!(woken(&fixture, Wake::LockFree).is_empty() && woken(&fixture, Wake::Acked).is_empty());
    // It times out at 20 501.
    assert_eq!(woken(&fixture, Wake::Expiry), [20_460]);
}

#[test]
fn poll_of_the_same_queue_is_woken_immediately() {
    let more = Fixture::messages(0, 0, &[("a", 0), ("a", 1)]);
    let mut fixture = Fixture::newest(1, more);
    fixture.until(0);
    fixture.pop_at(500, |p| p.max = 1);
    fixture.until(500);
    fixture.pop_at(501, |p| (p.queue, p.poll_ms) = (Some(0), 20_000));
    let handle = fixture.handle(0, 0);
    fixture.settle_at(1_234, handle, None);
    fixture.until(2_000);
    assert_eq!(woken(&fixture, Wake::Acked), [1_234]);
    assert_eq!(fixture.popped().last().map(|(at_ms, ..)| *at_ms), Some(1_234));
}

#[test]
fn expiring_block_wakes_the_poll_within_a_tick() {
    let more = Fixture::messages(0, 0, &[("a", 0)]);
    let mut fixture = Fixture::newest(1, more);
    fixture.until(0);
    fixture.pop_at(1_000, |p| (p.max, p.invisible_ms) = (1, 30_000));
    fixture.pop_at(20_000, |p| p.poll_ms = 20_000);
    fixture.until(60_000);
    assert_eq!(woken(&fixture, Wake::LockFree), [31_100]);
    assert_eq!(fixture.popped()[1].0, 31_100);
}

#[test]
fn later_offset_with_a_longer_invisible_time_gets_no_second_wake_up() {
    let labels: Vec<(&str, u32)> = (0..7).map(|n| ("a", n)).collect();
    let mut fixture = Fixture::newest(1, Fixture::messages(0, 0, &labels));
    fixture.until(0);
    let queue = fixture.queue(0);
    let broker = std::rc::Rc::make_mut(&mut fixture.world.brokers[0]);
    broker.offsets.insert((GroupId(0), queue), 5);
    fixture.pop_at(0, |p| (p.max, p.invisible_ms) = (2, 10_000));
    fixture.until(0);
    let fifth = fixture.handle(0, 5);
    fixture.settle_at(0, fifth, Some(3_000));
    fixture.pop_at(0, |p| p.poll_ms = 20_000);
    fixture.until(60_000);
    assert_eq!(woken(&fixture, Wake::LockFree), [3_100]);
    assert_eq!(fixture.popped().last().map(|(at_ms, ..)| *at_ms), Some(19_960));
}

#[test]
fn the_earliest_expiry_is_woken_first_then_the_earliest_arrival() {
    let mut fixture = Fixture::newest(1, Fixture::messages(1_000, 0, &[("a", 0)]));
    fixture.until(0);
    for (poll_ms, token) in [(30_000, 7), (25_000, 8), (25_000, 9)] {
        fixture.pop_at(10, |p| (p.poll_ms, p.rpc.token) = (poll_ms, token));
    }
    fixture.until(1_000);
    assert_eq!(woken(&fixture, Wake::Arrival), [1_000]);
    let left: Vec<u32> = fixture.world.brokers[0].pop.polls.iter().map(|p| p.rpc.token).collect();
    assert_eq!(left, [9, 7]);
}
