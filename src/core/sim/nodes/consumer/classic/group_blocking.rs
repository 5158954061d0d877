//! The orderly consume service in the `documents` model: a failed message suspends only its message
//! group. No classic client works like this; it exists so that both models can run on the same
//! input ([`crate::model::Blocking`]).
//!
//! Rules for one queue:
//! - There is still one task, one thread and one listener call at a time, under the same lock.
//! - Each iteration takes the lowest cached messages whose message group is not suspended. A
//!   message without a message group is its own group.
//! - A failed batch is put back and its groups are suspended for the usual time. The task continues
//!   with other groups immediately, and pauses when nothing else is cached.
//! - The consumer offset is the lowest unfinished offset, as in concurrent mode, so a handover
//!   redelivers messages finished after a suspended one.
//! - ROLLBACK without autocommit still suspends the whole queue, because it puts back all
//!   uncommitted messages.

use super::{Call, Client, PoolTask, ProcessQueue, Task};
use crate::base::ids::{MessageQueue, Ms, MsgId, SeriesId};
use crate::nodes::consumer::status::Status;
use crate::protocol::event::{Cached, ClientTimer};
use crate::protocol::fact::Fact;
use crate::rules::retry::suspend_ms;
use crate::runtime::shared::Shared;

/// The unit that a failed message suspends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Held {
    /// Its message group.
    Group(SeriesId),
    /// The message alone, if it has no message group.
    Message(MsgId),
}

/// Returns the unit that a message belongs to.
fn held_by(shared: &Shared, message: &Cached) -> Held {
    shared.message_group(message.msg).map_or(Held::Message(message.msg), Held::Group)
}

impl Client {
    /// Takes messages for the next call, skipping suspended groups. An empty result ends the task,
    /// or pauses it until a group resumes.
    pub(super) fn take_free(
        &mut self,
        shared: &Shared,
        queue: MessageQueue,
        serial: u32,
        max: usize,
    ) -> Vec<Cached> {
        let now_ms = shared.now_ms;
        let Some(entry) = self.entry(queue, serial) else { return Vec::new() };
        entry.held.retain(|(_, until_ms)| *until_ms > now_ms);
        if entry.held.is_empty() {
            return entry.take(max);
        }
        let held = entry.held.clone();
        let free = |m: &Cached| held.iter().all(|(h, _)| *h != held_by(shared, m));
        entry.take_where(max, free)
    }

    /// Returns the time at which the next suspended group of a queue resumes.
    pub(super) fn next_free_ms(entry: &ProcessQueue) -> Option<Ms> {
        entry.held.iter().map(|(_, until_ms)| *until_ms).min()
    }

    /// Suspends the groups of a failed batch; the task continues.
    pub(super) fn suspend_groups(&mut self, shared: &mut Shared, call: &Call) {
        let (queue, serial) = (call.queue, call.serial);
        let wanted_ms = match shared.group(self.group).suspend_ms {
            -1 => shared.model.suspend_current_queue_time_ms,
            ms => ms,
        };
        let until_ms = shared.now_ms + suspend_ms(&shared.model, -1, wanted_ms);
        let client = self.id;
        for message in &call.batch {
            let held = held_by(shared, message);
            let Some(entry) = self.entry(queue, serial) else { return };
            if entry.held.iter().any(|(h, _)| *h == held) {
                continue;
            }
            entry.held.push((held, until_ms));
            let (msg, failures) = (message.msg, message.reconsume_times);
            shared.fact(Fact::QueueSuspended { client, queue, msg, failures, until_ms });
        }
        shared.at(until_ms, self.timer(ClientTimer::GroupFree { queue, serial }));
    }

    /// Resubmits a paused task when a group resumes. A running task picks the group up by itself.
    pub(super) fn on_group_free(&mut self, shared: &mut Shared, queue: MessageQueue, serial: u32) {
        if self.status != Status::Running {
            return;
        }
        let Some(entry) = self.entry(queue, serial).filter(|e| !e.dropped) else { return };
        if matches!(entry.task, Task::Idle | Task::Suspended { .. }) {
            entry.task = Task::Queued;
            entry.dispatch();
            self.execute(shared, PoolTask::Orderly(queue, serial));
        }
    }
}
