//! Causes in the replication between a master and its slaves.

use lockstep_sim::base::ids::{BrokerId, ClientId, GroupId, Party};
use lockstep_sim::protocol::fact::{Disk, Loss, SendFailure};
use lockstep_sim::protocol::fact::{Fact, PullPause};

use super::stalls::Stalled;
use super::{Attribution, Case, Cause, LATE_CAUSE_MS};
use crate::measure::{Detail, Observer};
use crate::problem::Held;
use crate::status::{Reason, SkippedBy, replicas};

/// The consumer offset was committed to one replica, and the next consumer read it from another.
/// Source: `SlaveSynchronize.syncConsumerOffset`, which copies only from master to slave.
pub(super) fn old_offsets(case: &Case<'_>) -> Option<Attribution> {
    let (observer, run) = (case.observer, &case.observer.run);
    let (first, second) = case.duplicate().filter(|_| run.world.shared.names.has_slaves())?;
    let (added, _) = case.queue_added().filter(|(added, _)| *added > first.start)?;
    let replica = |fact: u32| replicas::involved_in(run, fact, second.queue.broker);
    let commits = observer.facts(first.start, added).filter_map(|(index, fact)| match fact {
        Fact::OffsetCommitted { group, queue, offset }
            if (Some(group), queue) == (case.one.group, first.queue) && offset > first.offset =>
        {
            Some(index)
        }
        _ => None,
    });
    let (commits, read_from): (Vec<u32>, _) = (commits.collect(), replica(added));
    let commit = *commits.first().filter(|_| commits.iter().all(|c| replica(*c) != read_from))?;
    let cause = match read_from == second.queue.broker {
        true => Cause::MasterHasOldOffsets { master: read_from, slave: replica(commit) },
        false => Cause::SlaveHasOldOffsets { slave: read_from },
    };
    Some(Attribution::of(cause, [commit, added]))
}

/// Two running consumers had the lock of one queue, each from another replica. Source:
/// `RebalanceLockManager`, whose table is not replicated.
pub(super) fn locks_not_shared(case: &Case<'_>) -> Option<Attribution> {
    let run = &case.observer.run;
    let (first, second) = case.simultaneous().filter(|_| run.world.shared.names.has_slaves())?;

    // What was finished before the second consumer took the queue comes back through an old offset.
    let is_earlier = |(added, _)| first.end.is_some_and(|end| end < added);
    if case.duplicate().is_some() && case.queue_added().is_some_and(is_earlier) {
        return None;
    }

    let grant = |client: ClientId| {
        let mut facts = run.fact_index.newest_of_queue(first.queue, second.start as usize);
        let last = facts.find(|index| {
            matches!(case.observer.fact(*index),
                Fact::LockGranted { client: of, .. } | Fact::LockReleased { client: of, .. } if of == client)
        })?;
        let live_ms = run.world.shared.model.client_lock_max_live_time_ms;
        let is_held = matches!(case.observer.fact(last), Fact::LockGranted { .. })
            && case.observer.at_ms(second.start) - case.observer.at_ms(last) <= live_ms;
        is_held.then(|| (last, (client, replicas::involved_in(run, last, first.queue.broker))))
    };
    let ((one, first), (other, second)) = (grant(first.client)?, grant(second.client)?);
    (first.1 != second.1)
        .then(|| Attribution::of(Cause::LocksNotShared { first, second }, [one, other]))
}

/// The message was on a lost disk, or got an offset that the consumer had passed before that loss.
pub(super) fn disk_lost(case: &Case<'_>) -> Option<Attribution> {
    let (fact, loss) = match case.one.detail {
        Detail::Unprocessed(Reason::Passed { by: SkippedBy::Loss(loss) }) => {
            let (stored, queue, _) = case.history.first_copy()?;
            let started = Fact::BrokerStarted { broker: queue.broker, disk: Disk::Replacement };
            (case.observer.incidents(0, stored).rfind(|(_, fact)| *fact == started)?.0, loss)
        }
        Detail::Unprocessed(_) | Detail::Missed => {
            case.history.facts.iter().find_map(|(index, fact)| match *fact {
                Fact::MessageLost { loss: loss @ Loss::Disk { .. }, .. } => Some((*index, loss)),
                _ => None,
            })?
        }
        _ => return None,
    };
    let Loss::Disk { broker, on_restart } = loss else { return None };
    Some(Attribution::of(Cause::DiskLost { broker, on_restart }, [fact]))
}

/// The master refused a send because too few slaves were alive.
pub(super) fn too_few_replicas(case: &Case<'_>) -> Option<Attribution> {
    let Detail::Refused(SendFailure::TooFewReplicas) = case.one.detail else { return None };
    Some(Attribution::of(Cause::TooFewReplicas, [*case.one.evidence.first()?]))
}

/// The queue still waits for a lock that its master cannot grant.
pub(super) fn no_lock_quorum(case: &Case<'_>) -> Option<Attribution> {
    let (world, Detail::Idle(stall)) = (case.observer.run.world, &case.one.detail) else {
        return None;
    };
    let master = stall.queue.broker;
    let is_cause = case.one.is_ongoing && replicas::waits_for_quorum(world, stall.group, master);
    is_cause.then(|| {
        Attribution::of(Cause::NoLockQuorum { master }, []).ranked(stall.until_ms - stall.from_ms)
    })
}

/// Returns the cause if a slave ran throughout an outage that began at fact `stop`, and its settings
/// kept the consumer group from using it.
fn no_failover(
    observer: &Observer<'_>,
    group: GroupId,
    master: BrokerId,
    stop: u32,
) -> Option<Cause> {
    let world = observer.run.world;
    let slave = replicas::standby(world, group, master)?;
    let obstacle = replicas::configured_obstacles(world, group, slave).next()?;
    (slave.started_ms <= observer.at_ms(stop)).then_some(Cause::NoFailover {
        master,
        slave: slave.id,
        obstacle,
    })
}

/// The master was down, and no slave took its place. The consumer keeps failing after the master's
/// return, until it has read the route and renewed its locks.
pub(super) fn master_down(stalled: &Stalled<'_>) -> Option<Attribution> {
    let Stalled { case, observer, stall, .. } = *stalled;
    let (master, model) = (stall.queue.broker, &observer.run.world.shared.model);
    let outages = case.observer.outages(master, None);
    let outages = outages.filter(|(period, by)| {
        *by == Held::Down { party: Party::Broker(master) }
            && (stall.from_ms <= period.until_ms || pulls_were_failing(stalled, period.fact))
    });
    let found = outages.filter_map(|(period, _)| {
        let cause = no_failover(observer, stall.group, master, period.fact)?;
        let latest_ms =
            period.until_ms + model.poll_name_server_interval_ms + model.rebalance_lock_interval_ms;
        let fails = |(index, fact): &(u32, Fact)| match *fact {
            Fact::LockMissing { client, queue, .. }
            | Fact::PullPostponed {
                client,
                queue,
                reason: PullPause::Failed | PullPause::NotLocked,
            } => {
                queue == stall.queue
                    && stalled.is_member(client)
                    && observer.at_ms(*index) <= latest_ms
            }
            _ => false,
        };
        // A master that refuses a pull has been reached, so later failures have another cause.
        let reaches_master = |(index, fact): &(u32, Fact)| {
            observer.at_ms(*index) >= period.until_ms
                && matches!(*fact, Fact::PullRefused { client, queue, .. } if queue == stall.queue && stalled.is_member(client))
        };
        let reached = stalled.facts().find(reaches_master).map_or(stalled.until, |(index, _)| index);
        let failed_ms = observer.facts(stalled.from, reached).rfind(fails).map(|(index, _)| observer.at_ms(index));
        let until_ms = failed_ms.map_or(period.until_ms, |at_ms| at_ms.max(period.until_ms));
        Some(Attribution::of(cause, [period.fact]).ranked(stall.within((period.from_ms, until_ms))))
    });
    found.max_by_key(|found| found.rank)
}

/// Whether the pulls of a queue, since the fact `from`, still failed when its stall began. A cache
/// can outlast an outage, but not the wait for the next route.
fn pulls_were_failing(stalled: &Stalled<'_>, from: u32) -> bool {
    let Stalled { observer, stall, .. } = *stalled;
    let earlier = observer.facts(from, stalled.from).rev();
    let mut recent =
        earlier.take_while(|(index, _)| stall.from_ms - observer.at_ms(*index) < LATE_CAUSE_MS);

    recent.any(|(_, fact)| match fact {
        Fact::PullPostponed { client, queue, reason: PullPause::Failed } => {
            queue == stall.queue && stalled.is_member(client)
        }
        _ => false,
    })
}
