//! Determines the [`Reason`] for gRPC/POP consumers: messages in flight and blocked queues.

mod fetching;
mod in_flight;

pub(crate) use fetching::{fetches, unreachable};
use fetching::{fetching, receiver};
use in_flight::{block, delivered, in_flight, longer};
pub(crate) use in_flight::{blocked, comes_again, is_acked, is_open, lowest_open, open_before};
use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId};
use lockstep_sim::nodes::broker::Broker;
use lockstep_sim::nodes::consumer::grpc::{GrpcClient, Sequence, SequenceState};
use lockstep_sim::nodes::consumer::status::Status;
use lockstep_sim::protocol::pop_packet::Act;
use lockstep_sim::world::World;

use super::{Doing, Reason, Run, calls, finished};

/// Returns the reason if a consumer has a message: in a call, in a sequence, or held by the
/// application.
pub(crate) fn in_flight_reason(run: &Run<'_>, client: &GrpcClient, msg: MsgId) -> Option<Reason> {
    let id = client.id;
    let call = calls::rescued(run.world, client, msg)
        .or_else(|| client.calls.iter().find(|c| c.delivery.handle.msg == msg));
    let sequence = client.sequences.iter().find(|l| l.messages.iter().any(|d| d.handle.msg == msg));
    let held = client.held(msg).filter(|d| {
        let queue = d.handle.queue;
        let broker = &run.world.brokers[queue.broker.index()];
        // A reset may have moved the consumer offset of an ordered queue past the message.
        let offset = broker.offsets.get(&(client.group, queue));
        let skipped = d.handle.ordered && offset.is_some_and(|offset| *offset > d.handle.offset);
        !skipped
            && d.handle.visible_ms() > run.now_ms()
            && awaits_reset(broker, run.world, client.group, queue).is_none()
    });
    if client.status == Status::Hanging && (call.is_some() || sequence.is_some()) {
        return Some(Reason::Hangs { client: id });
    }
    if let Some(call) = call {
        // A message that another call has acknowledged is not redelivered when this one overruns.
        let copy = (call.delivery.handle.queue, call.delivery.handle.offset);
        let over = calls::over_before_end(run.world, client, call)
            .filter(|_| !finished::is_acknowledged(run, msg, client.group, copy));
        return Some(match (call.running, over) {
            (true, Some(over_ms)) => Reason::TooLong {
                client: id,
                from_ms: call.since_ms,
                until_ms: call.until_ms.max(run.now_ms()),
                over_ms,
            },
            (true, None) => Reason::Handled {
                client: id,
                from_ms: call.since_ms,
                until_ms: call.until_ms.max(run.now_ms()),
                attempt: call.attempt,
            },
            (false, _) => Reason::Next { client: id },
        });
    }
    if let Some(sequence) = sequence {
        return in_sequence(run, client, sequence, msg);
    }
    held.map(|d| Reason::Held { client: id, until_ms: d.handle.visible_ms() })
}

/// Returns the queue and offset of a message in a consumer's call or sequence, while the broker keeps
/// it invisible for that consumer.
pub(crate) fn holds(run: &Run<'_>, client: &GrpcClient, msg: MsgId) -> Option<(MessageQueue, i64)> {
    let calls = client.calls.iter().map(|c| &c.delivery);
    let sequences = client.sequences.iter().flat_map(|l| &l.messages);
    let handle = calls.chain(sequences).map(|d| d.handle).find(|h| h.msg == msg)?;
    let (queue, offset, group) = (handle.queue, handle.offset, client.group);
    let broker = run.world.brokers.get(queue.broker.index())?;
    let until_ms = in_flight(broker, run.world, group, queue, offset)?;
    let is_held =
        until_ms > run.now_ms() && receiver(run, group, msg, queue, offset) == Some(client.id);
    is_held.then_some((queue, offset))
}

fn in_sequence(
    run: &Run<'_>,
    client: &GrpcClient,
    sequence: &Sequence,
    msg: MsgId,
) -> Option<Reason> {
    let id = client.id;
    let place = sequence.messages.iter().position(|d| d.handle.msg == msg)?;
    let front = sequence.messages.front()?.handle.msg;
    if place > 0 {
        let between = place as u32 - 1;
        let same_group = same_group(run.world, front, msg);
        let doing = doing(client, sequence, run.now_ms());
        return Some(Reason::Behind { client: id, head: front, doing, between, same_group });
    }
    Some(match sequence.state {
        SequenceState::Ready if client.pool_waiting.contains(&sequence.number) => {
            Reason::NoThread { client: id, threads: client.threads }
        }
        SequenceState::Ready | SequenceState::Calling => Reason::Next { client: id },
        SequenceState::BackOff { until_ms } => {
            // During back-off, the sequence's counter already refers to the next attempt.
            let attempt = sequence.attempt.saturating_sub(1);
            Reason::BackOff { client: id, attempt, until_ms }
        }
        SequenceState::Acting { act } => acting(run.world, id, sequence, (act, None)),
        SequenceState::ActAgain { act, at_ms } => {
            acting(run.world, id, sequence, (act, Some(at_ms)))
        }
    })
}

/// Returns the reason for a pending request about a processed message. An acknowledgement for a
/// queue that is no longer readable is rejected on every retry.
fn acting(
    world: &World,
    client: ClientId,
    sequence: &Sequence,
    (act, again_ms): (Act, Option<Ms>),
) -> Reason {
    let queue = sequence.messages.front().map(|delivered| delivered.handle.queue);
    let read_queues = |q: MessageQueue| world.shared.names.topics[q.topic.index()].read_queues;
    match queue.filter(|q| act == Act::Ack && q.id >= read_queues(*q)) {
        Some(queue) => Reason::NotReadable { queue, read_queues: read_queues(queue) },
        None => Reason::Acting { client, act, again_ms },
    }
}

fn doing(client: &GrpcClient, sequence: &Sequence, now_ms: Ms) -> Doing {
    match sequence.state {
        SequenceState::BackOff { until_ms } => Doing::BackOff { until_ms },
        SequenceState::Acting { act: Act::Dead }
        | SequenceState::ActAgain { act: Act::Dead, .. } => Doing::SendingBack,
        SequenceState::Acting { .. } | SequenceState::ActAgain { .. } => Doing::Acting,
        SequenceState::Ready | SequenceState::Calling => {
            let call = client.calls.iter().find(|c| c.sequence == sequence.number && c.running);
            let waiting = match client.pool_waiting.contains(&sequence.number) {
                true => Doing::NoThread { threads: client.threads },
                false => Doing::Waits,
            };
            call.map_or(waiting, |c| Doing::Handled { until_ms: c.until_ms.max(now_ms) })
        }
    }
}

fn same_group(world: &World, a: MsgId, b: MsgId) -> bool {
    world.shared.same_message_group(a, b)
}

/// Returns why the message at a queue offset is not finished.
pub(crate) fn in_queue(
    run: &Run<'_>,
    msg: MsgId,
    group: GroupId,
    (queue, offset): (MessageQueue, i64),
) -> Reason {
    let world = run.world;
    let broker = &world.brokers[queue.broker.index()];
    let now_ms = world.now_ms();
    if let Some(offset) = awaits_reset(broker, world, group, queue) {
        return Reason::ResetPending { offset, drops: None };
    }
    if let Some(until_ms) = in_flight(broker, world, group, queue, offset) {
        let holder = receiver(run, group, msg, queue, offset);
        return match until_ms > now_ms {
            true => {
                let longer = longer(run, (group, queue), offset, (holder, until_ms));
                Reason::Invisible { holder, until_ms, longer }
            }
            false => Reason::Revives { at_ms: until_ms + world.shared.model.revive_wait_ms },
        };
    }
    if let Some((head, until_ms)) = block(broker, world, (group, queue), (offset, msg)) {
        let head_offset = head;
        if let Some(head) = delivered(run, (group, queue), head_offset) {
            let holder = receiver(run, group, head, queue, head_offset);
            let same_group = same_group(world, head, msg);
            let longer = longer(run, (group, queue), head_offset, (holder, until_ms));
            return Reason::BehindInvisible { head, holder, until_ms, same_group, longer };
        }
    }
    if let Some(offset) = broker.pending_resets.get(&(group, queue)) {
        return Reason::ResetPending { offset: *offset, drops: None };
    }
    fetching(run, group, queue, offset)
}

/// Returns the target of an ordered consumer group's pending reset. The reset clears the in-flight
/// state, so nothing blocks the queue.
fn awaits_reset(
    broker: &Broker,
    world: &World,
    group: GroupId,
    queue: MessageQueue,
) -> Option<i64> {
    let orderly = world.shared.group(group).pop.orderly;
    broker.pending_resets.get(&(group, queue)).copied().filter(|_| orderly)
}
