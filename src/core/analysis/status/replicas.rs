//! The status of a queue whose master has slaves: the replica that a consumer group uses, and the
//! reasons why a slave does not take the master's place.

use lockstep_sim::base::ids::{BrokerId, GroupId, MessageQueue, MsgId};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::nodes::broker::Broker;
use lockstep_sim::protocol::fact::{Fact, Loss};
use lockstep_sim::world::World;

use super::refinement::{Refined, history};
use super::{Doing, Reason, Refinement, Run, message, ownership};

/// A reason why a consumer group does not continue from a slave.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FailoverObstacle {
    /// Only a master grants the queue locks that an orderly consumer needs.
    NoLocks,
    /// With `lockInStrictMode`, too few replicas are left to grant a lock.
    NoQuorum,
    /// The slave rejects pulls, because `slaveReadEnable` is off.
    NoPulls,
    /// The slave has not received the message.
    NotReplicated,
}

/// Returns the replica that holds a consumer group's locks and offsets for a queue. POP is modelled
/// only on masters.
pub(crate) fn in_use(world: &World, group: GroupId, queue: MessageQueue) -> Option<&Broker> {
    match world.shared.names.has_slaves() && !ownership::is_grpc(world, group) {
        true => world.serving(queue),
        false => world.brokers.get(queue.broker.index()).map(|broker| &**broker),
    }
}

/// Returns the consumer offset that the replica in use has, or else the master's.
pub(crate) fn consumer_offset(world: &World, group: GroupId, queue: MessageQueue) -> Option<i64> {
    let of = |broker: &Broker| broker.offsets.get(&(group, queue)).copied();
    of(in_use(world, group, queue)?).or_else(|| of(world.brokers.get(queue.broker.index())?))
}

/// Returns the replica that took part in the event of a fact about a master's queues.
pub(crate) fn involved_in(run: &Run<'_>, fact: u32, master: BrokerId) -> BrokerId {
    run.facts[fact as usize].slave.unwrap_or(master)
}

/// Returns the first running slave of a master, if the consumer group could use one.
pub(crate) fn standby(world: &World, group: GroupId, master: BrokerId) -> Option<&Broker> {
    let mut slaves = world.shared.names.slaves_of(master).map(|id| &*world.brokers[id.index()]);
    slaves.find(|slave| slave.up).filter(|_| !ownership::is_grpc(world, group))
}

/// Iterates over the obstacles that follow from a slave's settings, once its master is down.
pub(crate) fn configured_obstacles(
    world: &World,
    group: GroupId,
    slave: &Broker,
) -> impl Iterator<Item = FailoverObstacle> {
    let (names, config) = (&world.shared.names, slave.replica_config(&world.shared));
    let needs_locks = world.shared.group(group).listener == ListenerKind::Orderly
        && (!names.group_broadcasts(group) || world.shared.model.locks_when_broadcasting());
    let slaves = names.slaves_of(names.master_of(slave.id));
    let lacks_quorum =
        slaves.filter(|id| world.brokers[id.index()].up).count() < config.lock_quorum;
    let all = [
        (FailoverObstacle::NoLocks, needs_locks && !config.slave_acts_as_master),
        (FailoverObstacle::NoQuorum, needs_locks && config.slave_acts_as_master && lacks_quorum),
        (FailoverObstacle::NoPulls, !config.slave_serves_pulls),
    ];
    all.into_iter().filter_map(|(obstacle, applies)| applies.then_some(obstacle))
}

/// Returns the obstacles between a consumer group and a message while its master is down.
fn obstacles(
    world: &World,
    group: GroupId,
    slave: &Broker,
    (msg, queue, offset): (MsgId, MessageQueue, i64),
) -> Vec<FailoverObstacle> {
    let live_ms = world.shared.model.client_lock_max_live_time_ms;
    let is_locked = ownership::holder(world, group, queue)
        .is_some_and(|(_, entry)| entry.locked && !entry.is_lock_expired(world.now_ms(), live_ms));
    let is_cached = ownership::holding(world, group, (msg, queue, offset)).is_some();
    let is_replicated = slave.store.at(queue, offset).is_some_and(|record| record.msg == msg);
    let all = configured_obstacles(world, group, slave)
        .chain((!is_replicated).then_some(FailoverObstacle::NotReplicated));
    let applies = |obstacle: &FailoverObstacle| match obstacle {
        FailoverObstacle::NoLocks | FailoverObstacle::NoQuorum => !is_locked,
        FailoverObstacle::NoPulls | FailoverObstacle::NotReplicated => !is_cached,
    };
    all.filter(applies).collect()
}

/// Whether a consumer group can get a message from a slave now.
pub(crate) fn reads_from_slave(
    world: &World,
    group: GroupId,
    copy @ (_, queue, _): (MsgId, MessageQueue, i64),
) -> bool {
    standby(world, group, queue.broker).is_some_and(|slave| {
        let asked = match ownership::holder(world, group, queue) {
            Some((client, _)) => Some(client.pulls_from(queue.broker)),
            None => world.serving(queue).map(|broker| broker.id),
        };
        asked == Some(slave.id) && obstacles(world, group, slave, copy).is_empty()
    })
}

/// Returns the refinements that concern the send of a message and its copies on disk.
pub(super) fn of_storage(run: &Run<'_>, msg: MsgId) -> Vec<Refined> {
    let mut found = Vec::new();
    if run.world.awaits_slaves(msg) {
        found.push((Refinement::AwaitsSlaves, None));
    }
    let stored = history(run, msg).find(|(_, r)| matches!(r.fact, Fact::MessageStored { .. }));
    for (index, record) in history(run, msg) {
        let refinement = match record.fact {
            Fact::MessageLost { loss: Loss::Disk { broker, on_restart }, .. } => {
                Refinement::DiskLost { broker, on_restart }
            }
            Fact::SendCompleted { status: Some(status), .. } => Refinement::SendStatus { status },
            Fact::SendFailed { .. } if stored.is_some() => {
                Refinement::StoredDespiteFailure { at_ms: record.at_ms }
            }
            _ => continue,
        };
        if found.iter().all(|(known, _)| *known != refinement) {
            found.push((refinement, Some(index)));
        }
    }
    found
}

/// Whether a consumer group needs locks that a running master has too few votes to grant.
pub(crate) fn waits_for_quorum(world: &World, group: GroupId, master: BrokerId) -> bool {
    world.brokers[master.index()].up
        && world.lacks_lock_quorum(master)
        && world.shared.group(group).listener == ListenerKind::Orderly
        && !ownership::is_grpc(world, group)
}

/// Returns the refinements of a waiting message whose queue lacks, or just lacked, a replica.
pub(super) fn of_failover(run: &Run<'_>, msg: MsgId, group: GroupId) -> Option<Vec<Refinement>> {
    let world = run.world;
    let (queue, offset) = message::lies_at(run, msg, group)?;
    let master = queue.broker;
    let is_up = world.brokers[master.index()].up;
    let lacks_quorum = waits_for_quorum(world, group, master);
    let slave = standby(world, group, master);
    if slave.is_none() && !lacks_quorum {
        return None;
    }
    let reason = message::reason(run, msg, Some(group));
    let is_next = matches!(reason, Reason::Behind { doing: Doing::Handled { .. }, .. });
    if reason.is_over() || reason.is_working() || is_next {
        return None;
    }
    let Some(slave) = slave.filter(|_| !lacks_quorum) else {
        return Some(vec![Refinement::NoLockQuorum { master }]);
    };
    let obstacles =
        if is_up { vec![] } else { obstacles(world, group, slave, (msg, queue, offset)) };
    if !obstacles.is_empty() {
        let refine = |obstacle| Refinement::NoFailover { slave: slave.id, obstacle };
        return Some(obstacles.into_iter().map(refine).collect());
    }
    let (client, _) = ownership::holder(world, group, queue)?;
    let (client, asked) = (client.id, client.pulls_from(master));
    Some(vec![match (is_up, asked == master) {
        (true, true) => return None,
        (false, false) => Refinement::UsesSlave { client, slave: asked },
        _ => Refinement::OutdatedRoute { client, uses: asked },
    }])
}
