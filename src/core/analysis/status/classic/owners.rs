//! Reasons for queues that have no classic owner, or whose owner lacks the lock.

use lockstep_sim::base::ids::{BrokerId, ClientId, GroupId, MessageQueue, Ms, Party};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::model::NEVER;
use lockstep_sim::nodes::consumer::classic::{Client, ProcessQueue};
use lockstep_sim::nodes::consumer::status::Status;
use lockstep_sim::protocol::event::{ClientTimer, Event};
use lockstep_sim::world::World;

use crate::status::{Reason, Refusing, Run, ownership};

pub(super) fn lock_missing(
    world: &World,
    client: &Client,
    (queue, entry): (MessageQueue, &ProcessQueue),
    at_ms: Option<Ms>,
) -> Reason {
    if let Some(reason) = cut_off(world, client, queue) {
        return reason;
    }
    let is_up = |broker: BrokerId| world.brokers[broker.index()].up;
    let grants = |broker| is_up(broker) && !world.lacks_lock_quorum(broker);
    if !is_up(queue.broker) && !client.locks_at(queue.broker).is_some_and(grants) {
        return Reason::BrokerDown { broker: queue.broker, due_ms: None };
    }
    let group = client.group;
    if let Some(reason) = lock_of_another(world, group, queue, Some(client.id)) {
        return reason;
    }
    let live_ms = world.shared.model.client_lock_max_live_time_ms;
    let expired = entry.locked && entry.is_lock_expired(world.now_ms(), live_ms);
    Reason::LockMissing { client: client.id, expired, at_ms }
}

/// Returns the reason if another consumer holds an unexpired broker lock on the queue.
pub(super) fn lock_of_another(
    world: &World,
    group: GroupId,
    queue: MessageQueue,
    asks: Option<ClientId>,
) -> Option<Reason> {
    let lock = world.serving(queue)?.locks.get(group, queue)?;
    let until_ms = lock.lease_end_ms(&world.shared.model);
    let identity = |client| world.shared.names.identity(client);
    if asks.map(identity) == Some(identity(lock.owner)) || until_ms < world.now_ms() {
        return None;
    }
    let owner = lock.owner;
    let (gone, gives_ms) = (is_gone(world, owner), delayed_unlock_at_ms(world, owner, queue));
    Some(Reason::LockHeld { owner, gone, until_ms, gives_ms })
}

/// Returns the time of a consumer's delayed unlock of a removed queue. Up to 5.1.4, the unlock is
/// delayed if messages were cached. Source: `RebalancePushImpl.unlockDelay`.
pub(crate) fn delayed_unlock_at_ms(
    world: &World,
    owner: ClientId,
    queue: MessageQueue,
) -> Option<Ms> {
    let process = world.clients.get(owner.index()).filter(|p| p.status() == Status::Running)?;
    let client = process.classic().filter(|client| !client.queues.contains_key(&queue))?;
    let unlocks = world.shared.agenda.unsorted().filter_map(|(at_ms, event)| match event {
        Event::Client(of, ClientTimer::DelayedUnlock { queue: its }) => {
            ((*of, *its) == (client.id, queue)).then_some(at_ms)
        }
        _ => None,
    });
    unlocks.min()
}

pub(super) fn is_gone(world: &World, client: ClientId) -> bool {
    world.clients.get(client.index()).is_none_or(|p| matches!(p.status(), Status::Ended(_)))
}

pub(super) fn cut_off(world: &World, client: &Client, queue: MessageQueue) -> Option<Reason> {
    let (me, broker) = (Party::Client(client.id), Party::Broker(client.pulls_from(queue.broker)));
    let cut = world.shared.net.is_cut(me, broker);
    cut.then_some(Reason::CutOff { client: client.id, from: broker })
}

/// Returns the rejection that a consumer's pulls get if the broker lacks its current subscription.
pub(super) fn unregistered(
    world: &World,
    client: &Client,
    queue: MessageQueue,
) -> Option<Refusing> {
    let broker = world.brokers.get(client.pulls_from(queue.broker).index())?;
    let known = broker.subscribed(client.group, queue).map(|known| known.version_ms);
    if known.is_some_and(|version_ms| Some(version_ms) >= client.sub_version_ms(queue.topic)) {
        return None;
    }
    let at_ms = next_heartbeat_ms(world, client.id);
    if known.is_some() {
        return Some(Refusing::Outdated { broker: broker.id, at_ms });
    }
    let members = broker.members(client.group);
    let replaced = members.is_some_and(|m| m.0.iter().any(|m| m.client == client.id));
    let again =
        at_ms.filter(|_| replaced).and_then(|at_ms| taken_again(world, client, (queue, at_ms)));
    Some(Refusing::Unregistered { broker: broker.id, replaced, again, at_ms })
}

/// Returns the time of a consumer's next heartbeat, if one is scheduled.
fn next_heartbeat_ms(world: &World, client: ClientId) -> Option<Ms> {
    let heartbeats = world.shared.agenda.unsorted().filter_map(|(at_ms, event)| match event {
        Event::Client(of, ClientTimer::Heartbeat) => (*of == client).then_some(at_ms),
        _ => None,
    });
    heartbeats.min()
}

/// Returns the first member, with the time, whose heartbeat removes the queue's topic from the
/// broker's subscription table again after this consumer's heartbeat at `heartbeat_ms`.
fn taken_again(
    world: &World,
    client: &Client,
    (queue, heartbeat_ms): (MessageQueue, Ms),
) -> Option<(ClientId, Ms)> {
    let period_ms = world.shared.model.heartbeat_broker_interval_ms.max(1);
    let unlike = |other: &&Client| {
        other.id != client.id
            && other.status == Status::Running
            && !other.subscriptions.iter().any(|s| s.topic == queue.topic)
    };
    let others = ownership::processes(world, client.group).filter_map(|p| p.classic());
    let again = others.filter(unlike).filter_map(|other| {
        let mut at_ms = next_heartbeat_ms(world, other.id)?;
        // At equal times, the older process goes first.
        while (at_ms, other.id) < (heartbeat_ms, client.id) {
            at_ms += period_ms;
        }
        Some((at_ms, other.id))
    });
    again.min().map(|(at_ms, other)| (other, at_ms))
}

/// Returns the reason when no member of the consumer group has the queue.
pub(crate) fn without_owner(run: &Run<'_>, group: GroupId, queue: MessageQueue) -> Reason {
    let world = run.world;
    let orderly = world.shared.group(group).listener == ListenerKind::Orderly;
    let lock = |asks: Option<ClientId>| match orderly {
        true => lock_of_another(world, group, queue, asks),
        false => None,
    };
    let alive: Vec<&Client> =
        ownership::processes(world, group).filter_map(|p| p.classic()).collect();
    let Some(first) = alive.first() else {
        return Reason::NoConsumer { last: ownership::last_gone(run, group) };
    };
    // Prefer running consumers: a hung one keeps its queues but never had this one.
    let awake: Vec<&&Client> = alive.iter().filter(|c| c.status == Status::Running).collect();
    let Some(candidate) = awake.first() else {
        return Reason::Hangs { client: first.id };
    };
    let allocated = ownership::allocated(world, group, queue);
    let mine = allocated.and_then(|id| alive.iter().find(|c| c.id == id));
    match (allocated, mine) {
        (_, Some(client)) => allocated_to(world, client, (group, queue), lock(Some(client.id))),
        (Some(absent), None) => {
            let until_ms = absent_until(world, group, queue, absent);
            let absent = Reason::OfAbsentMember { client: absent, until_ms };
            // Report whichever lasts longer, the lock or the absent member.
            let outlasts = |lock: &Reason| match *lock {
                Reason::LockHeld { until_ms: lease_ms, gives_ms, .. } => {
                    gives_ms.unwrap_or(lease_ms) >= until_ms
                }
                _ => true,
            };
            lock(None).filter(outlasts).unwrap_or(absent)
        }
        (None, None) if ownership::is_left_out(world, group, queue) => {
            Reason::Unassigned { client: candidate.id }
        }
        (None, None) => allocated_to(world, candidate, (group, queue), lock(Some(candidate.id))),
    }
}

/// Returns the reason when a broadcasting consumer, which takes every queue, lacks this one.
pub(crate) fn not_taken(world: &World, client: &Client, queue: MessageQueue) -> Reason {
    let lock = lock_of_another(world, client.group, queue, Some(client.id));
    let needs_lock =
        client.listener == ListenerKind::Orderly && world.shared.model.locks_when_broadcasting();
    allocated_to(world, client, (client.group, queue), lock.filter(|_| needs_lock))
}

/// Returns the reason when a queue is allocated to a live consumer that has not taken it yet.
pub(super) fn allocated_to(
    world: &World,
    client: &Client,
    (_, queue): (GroupId, MessageQueue),
    lock: Option<Reason>,
) -> Reason {
    let id = client.id;
    if client.status == Status::Hanging {
        return Reason::Hangs { client: id };
    }
    if let Some(reason) = cut_off(world, client, queue) {
        return reason;
    }
    if !client.subscriptions.iter().any(|s| s.topic == queue.topic) {
        return Reason::OfOtherReader { client: id };
    }
    if let Some(reason) = lock {
        return reason;
    }
    if let Some(until_ms) = client.suspended.then(|| client.reset_end_ms(world.now_ms())).flatten()
    {
        return Reason::ResetPause { client: id, until_ms };
    }
    if client.suspended && !client.round.running {
        return Reason::Paused;
    }
    let at_ms = client.round.due_ms.filter(|_| !client.round.running);
    let first_ms = client.created_ms + world.shared.model.rebalance_min_interval_ms.max(0);
    match at_ms {
        Some(at_ms) if client.round.last_ms == client.created_ms && at_ms <= first_ms => {
            Reason::Starting { client: id, at_ms }
        }
        at_ms => Reason::Rebalancing { client: id, at_ms },
    }
}

/// Returns the earliest time at which the broker expires a member that sends no heartbeats.
pub(super) fn absent_until(
    world: &World,
    group: GroupId,
    queue: MessageQueue,
    client: ClientId,
) -> Ms {
    let members = world.serving(queue).and_then(|broker| broker.members(group));
    let member = members.and_then(|m| m.0.iter().find(|m| m.client == client));
    let limit_ms = world.shared.model.channel_expired_timeout_ms;
    let clean_ms = member.map_or(world.now_ms(), |m| m.heartbeat_ms) + limit_ms;
    debug_assert_ne!(limit_ms, NEVER);
    clean_ms
}
