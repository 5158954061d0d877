//! The broker's lock table (`RebalanceLockManager`): advisory, in memory only, never checked on
//! pull or on offset commit.

use std::collections::BTreeMap;

use super::Broker;
use crate::base::ids::{ClientId, GroupId, MessageQueue, Ms, Party};
use crate::model::Model;
use crate::protocol::event::{Packet, Rpc};
use crate::protocol::fact::{Fact, GrantKind, RequestKind};
use crate::runtime::names::Names;
use crate::runtime::shared::Shared;

/// A queue lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct QueueLock {
    /// The lock holder.
    pub owner: ClientId,
    /// Last grant or renewal.
    pub last_update_ms: Ms,
}

impl QueueLock {
    /// Returns the last instant of the lease.
    pub fn lease_end_ms(&self, model: &Model) -> Ms {
        self.last_update_ms + model.rebalance_lock_max_live_time_ms
    }
}

/// Result of a lock request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum LockAnswer {
    /// Granted.
    Granted(GrantKind),
    /// Held by another client.
    Refused {
        /// The owner.
        owner: ClientId,
        /// Remaining lease; the lock is free once more than this has passed.
        left_ms: Ms,
    },
}

/// Locks by consumer group and queue.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct LockTable(BTreeMap<(GroupId, MessageQueue), QueueLock>);

fn is_expired(lock: &QueueLock, now_ms: Ms, max_live_time_ms: Ms) -> bool {
    now_ms - lock.last_update_ms > max_live_time_ms
}

impl LockTable {
    /// Requests a lock. Free, own and expired locks are granted.
    pub fn try_lock(
        &mut self,
        group: GroupId,
        queue: MessageQueue,
        client: ClientId,
        now_ms: Ms,
        max_live_time_ms: Ms,
    ) -> LockAnswer {
        let lock = QueueLock { owner: client, last_update_ms: now_ms };
        let how = match self.0.get(&(group, queue)) {
            None => GrantKind::Free,
            Some(held) if is_expired(held, now_ms, max_live_time_ms) => {
                if held.owner == client {
                    GrantKind::Renewed
                } else {
                    GrantKind::Expired { from: held.owner }
                }
            }
            Some(held) if held.owner == client => GrantKind::Renewed,
            Some(held) => {
                let left_ms = held.last_update_ms + max_live_time_ms - now_ms;
                return LockAnswer::Refused { owner: held.owner, left_ms };
            }
        };
        self.0.insert((group, queue), lock);
        LockAnswer::Granted(how)
    }

    /// Makes `client` the holder of a lock that is held under its client ID, because the broker
    /// compares only IDs. Source: `RebalanceLockManager.LockEntry.isLocked`.
    pub(crate) fn pass_to_same_id(
        &mut self,
        names: &Names,
        group: GroupId,
        queue: MessageQueue,
        client: ClientId,
    ) {
        let held = self.0.get_mut(&(group, queue));
        if let Some(lock) = held.filter(|lock| names.identity(lock.owner) == names.identity(client))
        {
            lock.owner = client;
        }
    }

    /// Releases a lock. Returns true if the client held it, expired or not.
    pub fn unlock(&mut self, group: GroupId, queue: MessageQueue, client: ClientId) -> bool {
        let held = self.0.get(&(group, queue)).is_some_and(|lock| lock.owner == client);
        if held {
            self.0.remove(&(group, queue));
        }
        held
    }

    /// True when the group holds no lock that is alive (also when it holds none).
    pub fn is_lock_all_expired(&self, group: GroupId, now_ms: Ms, max_live_time_ms: Ms) -> bool {
        self.of_group(group).all(|(_, lock)| is_expired(&lock, now_ms, max_live_time_ms))
    }

    /// The lock of a queue, alive or expired.
    pub fn get(&self, group: GroupId, queue: MessageQueue) -> Option<QueueLock> {
        self.0.get(&(group, queue)).copied()
    }

    /// All locks of a group in queue order.
    pub fn of_group(&self, group: GroupId) -> impl Iterator<Item = (MessageQueue, QueueLock)> + '_ {
        self.0.iter().filter(move |((g, _), _)| *g == group).map(|((_, q), lock)| (*q, *lock))
    }

    /// Shifts all lock timestamps after a change of the broker's clock.
    pub(crate) fn shift(&mut self, by_ms: Ms) {
        for lock in self.0.values_mut() {
            lock.last_update_ms += by_ms;
        }
    }

    /// Removes all locks, as a restart does.
    pub fn clear(&mut self) {
        self.0.clear();
    }
}

impl Broker {
    pub(crate) fn try_lock(
        &mut self,
        shared: &Shared,
        group: GroupId,
        queue: MessageQueue,
        client: ClientId,
    ) -> LockAnswer {
        let live_ms = shared.model.rebalance_lock_max_live_time_ms;
        self.locks.pass_to_same_id(&shared.names, group, queue, client);
        self.locks.try_lock(group, queue, client, shared.now_ms, live_ms)
    }

    /// Releases a lock. Returns true if the client held it.
    pub(crate) fn unlock(
        &mut self,
        shared: &Shared,
        group: GroupId,
        queue: MessageQueue,
        client: ClientId,
    ) -> bool {
        self.locks.pass_to_same_id(&shared.names, group, queue, client);
        self.locks.unlock(group, queue, client)
    }

    /// Records the results of a lock request and responds with the granted queues.
    pub(crate) fn answer_lock(
        &self,
        shared: &mut Shared,
        (client, rpc): (ClientId, Rpc),
        group: GroupId,
        answers: Vec<(MessageQueue, LockAnswer)>,
    ) {
        let mut granted = Vec::with_capacity(answers.len());
        for (queue, answer) in answers {
            match answer {
                LockAnswer::Granted(how) => {
                    granted.push(queue);
                    shared.fact(Fact::LockGranted { group, client, queue, how });
                }
                LockAnswer::Refused { owner, left_ms } => {
                    let left_ms = left_ms.max(0) as u32;
                    shared.fact(Fact::LockRefused { group, client, queue, owner, left_ms });
                }
            }
        }
        let answer = Packet::Locked { token: rpc.token, granted: granted.into() };
        shared.answer(self.party(), Party::Client(client), (rpc, RequestKind::Lock), answer);
    }
}
