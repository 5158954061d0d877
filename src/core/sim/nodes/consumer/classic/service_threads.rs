//! The consumer's single-threaded executors. While one is blocked on a response, its other tasks
//! queue up.

use std::collections::VecDeque;

use super::{Client, Pending, Task};
use crate::base::ids::{BrokerId, MessageQueue};
use crate::protocol::event::ClientTimer;
use crate::runtime::shared::Shared;

/// A service thread that blocks on synchronous requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Thread {
    /// `PullMessageService`: runs every pull request of the process, and queries the offset before
    /// an orderly queue's first pull (`DefaultMQPushConsumerImpl.pullMessage`).
    Pull,
    /// `PullMessageServiceScheduledThread`: pauses of pull requests, and corrected offsets.
    PullTimers,
    /// `ConsumeMessageScheduledThread` of an orderly consumer: renewals, re-locks, pauses of queues.
    OrderlyTimers,
    /// `MQClientFactoryScheduledThread`: heartbeats, pushes of offsets, route polls, late unlocks.
    Instance,
}

impl Thread {
    /// Returns the thread that runs a timer; None if the timer never queues behind another.
    fn of(timer: &ClientTimer) -> Option<Self> {
        Some(match timer {
            ClientTimer::Pull { .. } => Self::Pull,
            ClientTimer::PullLater { .. } | ClientTimer::CorrectOffset { .. } => Self::PullTimers,
            ClientTimer::RenewLocks
            | ClientTimer::Relock { .. }
            | ClientTimer::ConsumeLater { .. } => Self::OrderlyTimers,
            ClientTimer::PushOffsets
            | ClientTimer::Heartbeat
            | ClientTimer::RoutePoll
            | ClientTimer::DelayedUnlock { .. } => Self::Instance,
            _ => return None,
        })
    }
}

/// State of a service thread.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Worker {
    /// Whether it is blocked on a response.
    waits: bool,
    /// Queued tasks.
    next: VecDeque<ClientTimer>,
}

impl Client {
    fn worker(&mut self, thread: Thread) -> &mut Worker {
        &mut self.workers[thread as usize]
    }

    /// Queues a timer if its thread is blocked. Returns false when the thread is free.
    pub(super) fn queue_if_blocked(&mut self, timer: &ClientTimer) -> bool {
        let Some(thread) = Thread::of(timer) else { return false };
        let worker = self.worker(thread);
        if !worker.waits {
            return false;
        }
        worker.next.push_back(*timer);
        if let ClientTimer::ConsumeLater { queue, serial } = *timer
            && let Some(entry) = self.entry(queue, serial)
        {
            entry.task = Task::Queued;
        }
        true
    }

    /// Marks a thread as blocked on a response.
    pub(super) fn block_thread(&mut self, thread: Thread) {
        self.worker(thread).waits = true;
    }

    /// Unblocks a thread and runs its queued tasks until it blocks again.
    pub(super) fn unblock_thread(&mut self, shared: &mut Shared, thread: Thread) {
        self.worker(thread).waits = false;
        while !self.worker(thread).waits {
            let Some(timer) = self.worker(thread).next.pop_front() else { return };
            self.run_timer(shared, timer);
        }
    }

    /// The broker whose answer a thread waits for.
    pub fn asked_by(&self, thread: Thread) -> Option<BrokerId> {
        let of = |what: &Pending| match (thread, what) {
            (Thread::OrderlyTimers, Pending::Renew { asked, .. }) => asked.first().copied(),
            (Thread::OrderlyTimers, Pending::Relock { queue, .. })
            | (
                Thread::Pull | Thread::PullTimers,
                Pending::Offset { queue, .. } | Pending::MaxOffset { queue, .. },
            ) => Some(*queue),
            _ => None,
        };
        self.open.iter().find_map(|open| of(&open.what)).map(|queue| queue.broker)
    }

    /// Returns the blocked thread on which a queue's next step is queued, if any.
    pub fn waits_for(&self, queue: MessageQueue) -> Option<Thread> {
        let is_its = |timer: &ClientTimer| match timer {
            ClientTimer::Pull { queue: of, .. }
            | ClientTimer::PullLater { queue: of, .. }
            | ClientTimer::CorrectOffset { queue: of, .. }
            | ClientTimer::Relock { queue: of, .. }
            | ClientTimer::ConsumeLater { queue: of, .. } => *of == queue,
            _ => false,
        };
        [Thread::Pull, Thread::PullTimers, Thread::OrderlyTimers]
            .into_iter()
            .find(|thread| self.workers[*thread as usize].next.iter().any(is_its))
    }
}
