//! The client's side of queue locks: renewal every 20 s, re-lock, unlock.

use std::collections::VecDeque;
use std::rc::Rc;

use super::{Client, Pending, Task, Thread};
use crate::base::ids::{BrokerId, MessageQueue, Ms};
use crate::nodes::consumer::status::Status;
use crate::protocol::event::{ClientTimer, Packet};
use crate::protocol::fact::{Fact, LockMissing};
use crate::runtime::shared::Shared;

impl Client {
    /// Renews all locks, one request for each broker (`lockAll`).
    pub(super) fn on_renew_locks(&mut self, shared: &mut Shared) {
        if self.status != Status::Running {
            return;
        }
        let with_dropped = shared.model.renew_dropped == 1;
        let mut brokers: Vec<BrokerId> = self.queues.keys().map(|queue| queue.broker).collect();
        brokers.sort_unstable();
        brokers.dedup();
        let of_broker = |broker: BrokerId| {
            let entries = self.queues.iter().filter(move |(queue, entry)| {
                queue.broker == broker && (with_dropped || !entry.dropped)
            });
            entries.map(|(queue, _)| *queue).collect::<Rc<[MessageQueue]>>()
        };
        let asked = brokers.into_iter().map(of_broker).filter(|queues| !queues.is_empty());
        let asked = asked.collect();
        self.renew_next(shared, asked);
    }

    /// Renews the locks at the next broker; the thread waits for its answer.
    pub(super) fn renew_next(
        &mut self,
        shared: &mut Shared,
        mut left: VecDeque<Rc<[MessageQueue]>>,
    ) {
        let next = left.pop_front().and_then(|queues| Some((queues.first()?.broker, queues)));
        let Some((broker, queues)) = next else {
            self.unblock_thread(shared, Thread::OrderlyTimers);
            return self.after_lock_request(shared);
        };
        let group = self.group;
        let what = Pending::Renew { asked: Rc::clone(&queues), left };
        self.send_request(shared, broker, shared.model.lock_timeout_ms, what, |rpc| Packet::Lock {
            rpc,
            group,
            queues,
        });
        self.block_thread(Thread::OrderlyTimers);
    }

    /// Handles the response to a periodic renewal, the only request whose refusal clears the lock
    /// flag.
    pub(super) fn on_renewed(
        &mut self,
        shared: &mut Shared,
        asked: &[MessageQueue],
        granted: &[MessageQueue],
    ) {
        let now_ms = shared.now_ms;
        for queue in asked {
            let Some(entry) = self.queues.get_mut(queue) else { continue };
            let entry = Rc::make_mut(entry);
            if granted.contains(queue) {
                entry.locked = true;
                entry.last_lock_ms = now_ms;
            } else if entry.locked {
                entry.locked = false;
                let (queue, reason) = (*queue, LockMissing::NotLocked);
                shared.fact(Fact::LockMissing { client: self.id, queue, reason });
            }
        }
    }

    /// Schedules a lock retry for a consume task whose lock is missing
    /// (`tryLockLaterAndReconsume`).
    pub(super) fn relock_later(
        &mut self,
        shared: &mut Shared,
        queue: MessageQueue,
        serial: u32,
        delay_ms: Ms,
    ) {
        let at_ms = shared.now_ms + delay_ms;
        let stops = self.status != Status::Running;
        let Some(entry) = self.entry(queue, serial) else { return };
        if stops {
            // The scheduler has shut down, so the task ends.
            entry.task = Task::Idle;
            return;
        }
        let reason = if entry.locked { LockMissing::Expired } else { LockMissing::NotLocked };
        entry.task = Task::Relock { at_ms };
        shared.fact(Fact::LockMissing { client: self.id, queue, reason });
        shared.fact(Fact::RelockScheduled { client: self.id, queue, at_ms });
        shared.at(at_ms, self.timer(ClientTimer::Relock { queue, serial }));
    }

    /// Requests the lock, even if the queue was released in the meantime (`lockOneMQ`).
    pub(super) fn on_relock_timer(
        &mut self,
        shared: &mut Shared,
        queue: MessageQueue,
        serial: u32,
    ) {
        if self.status != Status::Running {
            return;
        }
        let group = self.group;
        let what = Pending::Relock { queue, serial };
        self.send_request(shared, queue.broker, shared.model.lock_timeout_ms, what, |rpc| {
            Packet::Lock { rpc, group, queues: Rc::new([queue]) }
        });
        self.block_thread(Thread::OrderlyTimers);
    }

    /// Handles a re-lock result. A refusal leaves the local flag unchanged; a grant is recorded on
    /// the queue's current entry.
    pub(super) fn on_relocked(
        &mut self,
        shared: &mut Shared,
        queue: MessageQueue,
        serial: u32,
        granted: bool,
    ) {
        let now_ms = shared.now_ms;
        let (soon_ms, late_ms) =
            (shared.model.relock_delay_in_loop_ms, shared.model.relock_refused_delay_ms);
        if let Some(entry) = self.queues.get_mut(&queue).filter(|_| granted) {
            let entry = Rc::make_mut(entry);
            entry.locked = true;
            entry.last_lock_ms = now_ms;
        }
        let delay_ms = if granted { soon_ms } else { late_ms };
        if let Some(entry) = self.entry(queue, serial) {
            entry.task = Task::Relock { at_ms: now_ms + delay_ms };
            shared.after(delay_ms, self.timer(ClientTimer::ConsumeLater { queue, serial }));
        }
        self.unblock_thread(shared, Thread::OrderlyTimers);
        self.after_lock_request(shared);
    }

    /// Releases a lock, one-way.
    pub(super) fn send_unlock(&mut self, shared: &mut Shared, queue: MessageQueue) {
        let packet = Packet::Unlock { rpc: None, group: self.group, queues: Rc::new([queue]) };
        self.send_one_way(shared, queue.broker, packet);
    }
}
