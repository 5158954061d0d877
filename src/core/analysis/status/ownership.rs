//! Queries on subscriptions and queue ownership: a topic's consumer groups, a group's processes,
//! and the consumer that holds or is allocated a queue.

use std::rc::Rc;

use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, MsgId, TopicId};
use lockstep_sim::nodes::consumer::classic::{Client, ProcessQueue};
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::nodes::consumer::status::Status;
use lockstep_sim::protocol::event::{Cached, Subscribed};
use lockstep_sim::protocol::fact::{Fact, StopKind};
use lockstep_sim::protocol::pop::{GrpcKind, SimpleMode};
use lockstep_sim::protocol::pop_packet::Handle;
use lockstep_sim::rules::allocate::averagely;
use lockstep_sim::runtime::names::TopicUse;
use lockstep_sim::world::World;

use super::{Run, broadcasting, replicas};

/// Returns the consumer groups that subscribe to a topic, directly or through a member.
pub(crate) fn readers(world: &World, topic: TopicId) -> Vec<GroupId> {
    let groups = (0..world.shared.names.groups.len() as u16).map(GroupId);
    groups.filter(|group| reads(world, *group, topic)).collect()
}

/// Whether a consumer group or one of its members subscribes to a topic.
pub(crate) fn reads(world: &World, group: GroupId, topic: TopicId) -> bool {
    let names = &world.shared.names;
    let has = |list: &[Subscribed]| list.iter().any(|s| s.topic == topic);
    has(&names.groups[group.index()].subscriptions)
        || !names.own_subscriptions.is_empty()
            && processes(world, group).any(|p| has(&subscriptions(world, p)))
}

/// Returns a process's current subscriptions.
pub(crate) fn subscriptions(world: &World, process: &Process) -> Rc<[Subscribed]> {
    match process {
        Process::Classic(client) => Rc::clone(&client.subscriptions),
        Process::Grpc(client) => client.reads(&world.shared),
    }
}

/// Returns a consumer group's live processes, including hung ones, in start order.
pub(crate) fn processes(world: &World, group: GroupId) -> impl Iterator<Item = &Process> {
    let alive = |p: &&Process| !matches!(p.status(), Status::Ended(_));
    world.clients.iter().filter(move |p| p.group() == group).filter(alive)
}

/// Returns the group member that ended most recently, and how it ended.
pub(crate) fn last_gone(run: &Run<'_>, group: GroupId) -> Option<(ClientId, StopKind)> {
    let ended = run.world.clients.iter().filter_map(|process| match process.status() {
        Status::Ended(how) if process.group() == group => Some((process.id(), how)),
        _ => None,
    });
    let went = |client: ClientId| {
        let is_end = |index: &u32| match run.facts.get(*index as usize).map(|r| r.fact) {
            Some(Fact::ConsumerStopped { client: of, .. }) => of == client,
            _ => false,
        };
        run.fact_index.newest_of_client(client, run.facts.len()).find(is_end)
    };
    ended.max_by_key(|(client, _)| (went(*client), *client))
}

/// Whether a consumer group uses POP, judging by its newest live process or else its newest ended
/// one.
pub(crate) fn is_grpc(world: &World, group: GroupId) -> bool {
    let newest = processes(world, group).last();
    let ended = || world.clients.iter().rfind(|p| p.group() == group);
    newest.or_else(ended).is_some_and(|p| p.grpc().is_some())
}

/// Returns the classic consumer that has a queue in its process queue table. Among several, it
/// prefers one that has not dropped the queue, is not hung, and holds the broker lock, in that
/// order. In broadcasting mode, it is the one that is furthest behind.
pub(crate) fn holder(
    world: &World,
    group: GroupId,
    queue: MessageQueue,
) -> Option<(&Client, &ProcessQueue)> {
    let locks = world.serving(queue).map(|broker| &broker.locks);
    let lock = locks.and_then(|locks| locks.get(group, queue)).map(|lock| lock.owner);
    processes(world, group)
        .filter_map(Process::classic)
        .filter_map(|client| Some((client, &**client.queues.get(&queue)?)))
        .min_by_key(|(client, entry)| {
            let stands = client.status == Status::Hanging;
            let ahead = client.broadcasts().then(|| broadcasting::position(client, queue));
            (entry.dropped, ahead, stands, lock.is_some_and(|owner| owner != client.id), client.id)
        })
}

/// Returns a consumer group's next offset in a queue: the owner's local offset, or else the
/// broker's.
pub(crate) fn next_offset(world: &World, group: GroupId, queue: MessageQueue) -> Option<i64> {
    if world.shared.names.group_broadcasts(group) {
        // Each consumer has its own offset, and the slowest one counts.
        let own = |client: &Client| client.offsets.get(&queue).copied();
        return processes(world, group).filter_map(Process::classic).filter_map(own).min();
    }
    let recorded = || replicas::consumer_offset(world, group, queue);
    holder(world, group, queue)
        .filter(|(_, entry)| !entry.dropped)
        .and_then(|(client, entry)| {
            let own = client.offsets.get(&queue).copied();
            let own = own.filter(|_| {
                entry.offset_confirmed
                    || client.listener != lockstep_sim::base::listener::ListenerKind::Orderly
            });
            // Other consumers may have advanced the offset during the hang.
            match client.status {
                Status::Hanging => own.max(recorded()),
                _ => own,
            }
        })
        .or_else(recorded)
}

/// Returns a consumer group's lowest unfinished message in a queue that matches its tag filter,
/// with the offset.
pub(crate) fn first_unfinished(
    world: &World,
    group: GroupId,
    queue: MessageQueue,
) -> Option<(MsgId, i64)> {
    let store = &world.brokers.get(queue.broker.index())?.store;
    let next = next_offset(world, group, queue).unwrap_or(store.range(queue).0);
    if let Some(open) = super::grpc::lowest_open(world, group, queue).filter(|open| *open < next) {
        return store.at(queue, open).map(|record| (record.msg, open));
    }
    let ahead = next..store.range(queue).1;
    let mut ahead = ahead.filter_map(|offset| Some((store.at(queue, offset)?.msg, offset)));
    ahead.find(|(msg, _)| wants(world, group, queue, *msg))
}

/// Whether a group member has the record at an offset in its cache or in a call.
pub(crate) fn holds_offset(
    world: &World,
    group: GroupId,
    (queue, offset): (MessageQueue, i64),
) -> bool {
    let has = |process: &Process| match process {
        Process::Classic(client) => {
            let entry = client.queues.get(&queue);
            let mut calls = client.calls.iter().filter(|c| c.queue == queue);
            entry.is_some_and(|entry| entry.contains(offset))
                || calls.any(|c| c.batch.iter().any(|m| m.offset == offset))
        }
        // A hung consumer's messages go to other consumers once they are visible again.
        Process::Grpc(client) => {
            let awake = client.status != Status::Hanging;
            let mut calls = client.calls.iter().map(|c| c.delivery.handle);
            awake && calls.any(|h| h.queue == queue && h.offset == offset)
        }
    };
    processes(world, group).any(has)
}

/// Returns a live group member that holds this copy of a message: in a call, in its cache, or in
/// the application. The broker's store is not consulted.
pub(crate) fn holding(
    world: &World,
    group: GroupId,
    (msg, queue, offset): (MsgId, MessageQueue, i64),
) -> Option<&Process> {
    let is_it = |m: &Cached| m.offset == offset && m.msg == msg;
    let is_handle = |h: &Handle| (h.msg, h.queue, h.offset) == (msg, queue, offset);
    processes(world, group).find(|process| match process {
        Process::Classic(client) => {
            let entry = client.queues.get(&queue).filter(|entry| !entry.dropped);
            let mut calls = client.calls.iter().filter(|call| call.queue == queue);
            calls.any(|call| call.batch.iter().any(is_it))
                || entry
                    .is_some_and(|e| e.at(offset).is_some_and(is_it) || e.taken().iter().any(is_it))
        }
        Process::Grpc(client) => {
            let calls = client.calls.iter().map(|c| &c.delivery);
            let sequences = client.sequences.iter().flat_map(|sequence| &sequence.messages);
            calls.chain(sequences).chain(&client.held).any(|d| is_handle(&d.handle))
        }
    })
}

/// Returns the lowest offset of a queue that a group member is processing or holding.
pub(crate) fn lowest_held_offset(
    world: &World,
    group: GroupId,
    queue: MessageQueue,
) -> Option<i64> {
    let of = |process: &Process| match process {
        Process::Classic(client) => {
            let calls = client.calls.iter().filter(|c| c.queue == queue);
            calls.flat_map(|c| c.batch.iter().map(|m| m.offset)).min()
        }
        Process::Grpc(client) => {
            let calls = client.calls.iter().map(|c| c.delivery.handle);
            let sequences =
                client.sequences.iter().flat_map(|l| l.messages.iter().map(|d| d.handle));
            let held = client.held.iter().map(|d| d.handle);
            let all = calls.chain(sequences).chain(held).filter(|h| h.queue == queue);
            all.map(|h| h.offset).min()
        }
    };
    processes(world, group).filter_map(of).min()
}

/// Returns the member that allocates a queue to itself, based on the broker's member list.
pub(crate) fn allocated(world: &World, group: GroupId, queue: MessageQueue) -> Option<ClientId> {
    let (members, queues) = allocation_input(world, group, queue)?;
    let names = &world.shared.names;
    if names.has_default_deployment() {
        let count = members.len();
        return (0..count)
            .find(|i| averagely(&queues, count, *i).contains(&queue))
            .map(|i| members[i]);
    }
    members.iter().copied().find(|c| names.share_of(*c, &members, &queues).contains(&queue))
}

/// Whether the group has members and every one of them leaves a routed queue to another, because
/// they share a client ID or use different strategies.
pub(crate) fn is_left_out(world: &World, group: GroupId, queue: MessageQueue) -> bool {
    let input = allocation_input(world, group, queue);
    input.is_some_and(|(members, queues)| !members.is_empty() && queues.contains(&queue))
        && allocated(world, group, queue).is_none()
}

/// Returns a group's sorted members at a queue's broker, and the read queues of the queue's topic.
fn allocation_input(
    world: &World,
    group: GroupId,
    queue: MessageQueue,
) -> Option<(Vec<ClientId>, Vec<MessageQueue>)> {
    let broker = replicas::in_use(world, group, queue)?;
    let names = &world.shared.names;
    let mut members: Vec<ClientId> =
        broker.members(group)?.0.iter().map(|member| member.client).collect();
    names.sort_members(&mut members);
    Some((members, world.shared.name_server.route(names, queue.topic).read_list(queue.topic)))
}

/// Whether a message's tag passes all of a consumer group's filters: the broker's subscription
/// table, each member's subscription and the group's configuration.
pub(crate) fn wants(world: &World, group: GroupId, queue: MessageQueue, msg: MsgId) -> bool {
    let usage = world.shared.names.topics[queue.topic.index()].usage;
    if usage != TopicUse::User {
        return true;
    }
    let tag = world.shared.message(msg).tag;
    let lets = |tags: &[u16]| tags.is_empty() || tags.contains(&tag);
    let broker = world.brokers.get(queue.broker.index());
    let by_table = broker.and_then(|b| b.subscribed(group, queue));
    let by_members = processes(world, group).all(|process| {
        let all = subscriptions(world, process);
        all.iter().find(|s| s.topic == queue.topic).is_none_or(|s| lets(&s.tags))
    });
    let of_group = world.shared.group(group).subscriptions.iter().find(|s| s.topic == queue.topic);
    by_table.is_none_or(|known| lets(&known.tags))
        && by_members
        && of_group.is_none_or(|s| lets(&s.tags))
}

/// Whether the next read of a queue skips a message because of its tag. A classic pull is filtered
/// by the broker's subscription table and by the owner's subscription; a POP by the receiver's.
pub(crate) fn filters_out(world: &World, group: GroupId, queue: MessageQueue, msg: MsgId) -> bool {
    if world.shared.names.topics[queue.topic.index()].usage != TopicUse::User {
        return false;
    }
    let tag = world.shared.message(msg).tag;
    let lets = |tags: &[u16]| tags.is_empty() || tags.contains(&tag);
    let wants = |process: &Process| {
        let all = subscriptions(world, process);
        all.iter().find(|s| s.topic == queue.topic).is_none_or(|s| lets(&s.tags))
    };
    if is_grpc(world, group) {
        let mut all = processes(world, group).peekable();
        return all.peek().is_some() && !all.any(wants);
    }
    let broker = world.brokers.get(queue.broker.index());
    let holder = holder(world, group, queue).map(|(client, _)| client);
    let version_ms = holder.and_then(|client| client.sub_version_ms(queue.topic));
    // The broker rejects pulls while its table is older than the subscription.
    let by_table = broker.and_then(|b| b.subscribed(group, queue));
    let by_table = by_table.filter(|known| Some(known.version_ms) >= version_ms);
    let own = holder.and_then(|client| world.clients.get(client.id.index()));
    by_table.is_some_and(|known| !lets(&known.tags)) || own.is_some_and(|own| !wants(own))
}

/// Whether a consumer is a scripted `SimpleConsumer`, for which receiving counts as processing.
pub(crate) fn is_scripted(world: &World, client: ClientId) -> bool {
    let client = world.clients.get(client.index()).and_then(Process::grpc);
    client.is_some_and(|c| matches!(c.kind, GrpcKind::Simple(SimpleMode::Scripted)))
}
