//! The status and the lag of one broadcasting consumer, whose offsets are its own.

use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, MsgId};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::nodes::consumer::classic::Client;
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::nodes::consumer::status::Status;
use lockstep_sim::processed::broadcast_consumer;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::world::World;

use super::refinement::history;
use super::{Reason, Refinement, Run, SkippedBy, classic, message, ownership, replicas};

fn client_of(world: &World, client: ClientId) -> Option<&Client> {
    world.clients.get(client.index()).and_then(Process::classic).filter(|c| c.broadcasts())
}

/// Iterates over a consumer's queues, each with its lowest unfinished offset and its maximum offset.
fn backlog<'a>(
    world: &'a World,
    client: &'a Client,
) -> impl Iterator<Item = (MessageQueue, i64, i64)> + 'a {
    let queues = client.subscriptions.iter().flat_map(|s| world.shared.names.read_queues(s.topic));
    queues.filter_map(|queue| {
        let (min, max) = world.brokers[queue.broker.index()].store.range(queue);
        Some((queue, position(client, queue)?.clamp(min, max), max))
    })
}

/// Returns the number of messages in a broadcasting consumer's queues from its own offsets on;
/// `None` for any other consumer.
pub fn own_lag(world: &World, client: ClientId) -> Option<u32> {
    Some(backlog(world, client_of(world, client)?).map(|(_, next, max)| (max - next) as u32).sum())
}

/// Returns the lag of a broadcasting consumer that has one, with its first message.
pub(crate) fn of_consumer(world: &World, client: ClientId) -> Option<(MsgId, Refinement)> {
    let msg = backlog(world, client_of(world, client)?)
        .find_map(|(queue, next, _)| world.brokers[queue.broker.index()].store.at(queue, next))?
        .msg;
    Some((msg, Refinement::OwnLag { client, lag: own_lag(world, client)? }))
}

/// Returns the lowest offset of a queue that a consumer has not finished.
pub(super) fn position(client: &Client, queue: MessageQueue) -> Option<i64> {
    let Some(entry) = client.process_queue(queue) else {
        return client.offsets.get(&queue).copied();
    };
    let cached = entry.taken().iter().chain(entry.waiting().take(1));
    cached.map(|message| message.offset).min().or(Some(entry.next_offset))
}

/// Returns the status of a message for one consumer.
fn reason(run: &Run<'_>, client: &Client, msg: MsgId) -> Reason {
    let (world, group) = (run.world, client.group);
    if let Status::Ended(how) = client.status {
        return match last_outcome(run, client.id, msg) {
            Some(Outcome::Success | Outcome::Commit) => Reason::Done,
            _ => Reason::NoConsumer { last: Some((client.id, how)) },
        };
    }
    if let Some(reason) = classic::in_flight_reason(run, client, msg) {
        return reason;
    }
    let Some((queue, offset)) = message::lies_at(run, msg, group) else {
        return message::reason(run, msg, Some(group));
    };
    let entry = client.process_queue(queue);
    let is_cached = entry.is_some_and(|entry| {
        entry.contains(offset) || entry.taken().iter().any(|message| message.offset == offset)
    });
    if !is_cached && entry.is_none_or(|entry| offset < entry.next_offset) {
        match last_outcome(run, client.id, msg) {
            Some(Outcome::Success | Outcome::Commit) => return Reason::Done,
            Some(_) if entry.is_some() => return Reason::BroadcastDropped,
            None if entry.is_some() => {
                let is_wanted = ownership::wants(world, group, queue, msg);
                let by = if is_wanted { SkippedBy::Start } else { SkippedBy::Filter };
                return Reason::Passed { by };
            }
            _ => {}
        }
    }
    let master = &world.brokers[queue.broker.index()];
    let is_readable = master.up || replicas::reads_from_slave(world, group, (msg, queue, offset));
    match entry {
        _ if !is_cached && master.store.at(queue, offset).is_none_or(|r| r.msg != msg) => {
            message::reason(run, msg, Some(group))
        }
        _ if !is_cached && !is_readable => Reason::BrokerDown { broker: master.id, due_ms: None },
        Some(entry) => classic::at_owner(run, client, entry, (queue, offset)),
        None => classic::not_taken(world, client, queue),
    }
}

/// Returns the result of a consumer's last call for a message, in any of its processes.
fn last_outcome(run: &Run<'_>, client: ClientId, msg: MsgId) -> Option<Outcome> {
    let own = broadcast_consumer(run.world, client);
    history(run, msg).find_map(|(_, record)| match record.fact {
        Fact::HandlingEnded { client, outcome, .. } => {
            (broadcast_consumer(run.world, client) == own).then_some(outcome)
        }
        _ => None,
    })
}

/// Returns a consumer's first unfinished message in a queue, with its status for that consumer.
pub(super) fn head(run: &Run<'_>, client: &Client, queue: MessageQueue) -> Option<(MsgId, Reason)> {
    let store = &run.world.brokers.get(queue.broker.index())?.store;
    let (min, max) = store.range(queue);
    let next = position(client, queue)?;
    let messages = (next.max(min)..max).filter_map(|offset| Some(store.at(queue, offset)?.msg));
    messages.map(|msg| (msg, reason(run, client, msg))).find(|(_, reason)| !reason.is_over())
}

/// Returns the status of a message for each consumer of a broadcasting group that has several.
pub(crate) fn of_message(run: &Run<'_>, msg: MsgId, group: GroupId) -> Vec<Refinement> {
    let names = &run.world.shared.names;
    let is_latest = |id: ClientId| names.client(&names.clients[id.index()]) == Some(id);
    let all = run.world.clients.iter().filter_map(Process::classic);
    let members: Vec<&Client> =
        all.filter(|c| c.group == group && c.broadcasts() && is_latest(c.id)).collect();
    if members.len() < 2 || message::lies_in(run, msg, group).is_none() {
        return Vec::new();
    }
    let own = |of: &Client| Refinement::ForConsumer { client: of.id, reason: reason(run, of, msg) };
    members.into_iter().map(own).collect()
}
