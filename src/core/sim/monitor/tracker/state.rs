//! The guarantee monitor's state per message, message group and queue.

use super::cached::Reader;
use crate::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId, SeriesId};

/// Location where a message was first stored, and its rank by store order in its message group.
#[derive(Clone, Copy, Debug)]
pub(super) struct Stored {
    pub(super) queue: MessageQueue,
    pub(super) offset: u32,
    /// Its ordering group.
    pub(super) of: SeriesId,
    pub(super) rank: u32,
    /// Gone from disk, though a consumer may still cache it.
    pub(super) lost: bool,
}

/// A consumer group's history with one message.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Seen {
    pub(super) begun: bool,
    pub(super) failed: bool,
    pub(super) done: bool,
    /// The outcome does not depend on the stored record: a gRPC listener succeeded with the
    /// message, or it was sent back.
    pub(super) detached: bool,
    /// The gRPC consumer that received it last.
    pub(super) received_by: Option<ClientId>,
    /// Its latest listener call failed, or was undone by a later rollback.
    pub(super) failed_last: bool,
    pub(super) dead: bool,
    /// An offset reset has moved the group's position back before it since it was finished.
    pub(super) is_rewound: bool,
    /// Sent back in a group without retry queues, and therefore not stored.
    pub(super) nowhere: bool,
    /// The latest attempt.
    pub(super) attempt: u32,
    /// The failed attempt that exhausted the retry limit; 0 = none.
    pub(super) exhausted_at: u32,
}

/// State of a message group: its last message stored in order, that message's queue, and the number
/// stored.
#[derive(Clone, Copy, Debug)]
pub(super) struct Series {
    pub(super) msg: MsgId,
    pub(super) queue: MessageQueue,
    pub(super) count: u32,
}

/// Highest ranks of a consumer group in a message group, with their messages.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Track {
    pub(super) delivered: Option<(u32, MsgId)>,
    pub(super) acknowledged: Option<(u32, MsgId)>,
}

/// A queue's records and each consumer group's progress in it.
#[derive(Clone, Debug, Default)]
pub(super) struct Queue {
    /// Event and time of each record.
    pub(super) stored: Vec<(u32, Ms)>,
    pub(super) groups: Vec<GroupProgress>,
    /// Copies of `stored` from just before each event that truncated the queue.
    before: Vec<(u32, Vec<(u32, Ms)>)>,
}

impl Queue {
    /// Returns the records as they were after `event`.
    pub(super) fn stored_at(&self, event: u32) -> &[(u32, Ms)] {
        let later = self.before.iter().find(|(lost, _)| *lost > event);
        let stored = later.map_or(&self.stored, |(_, stored)| stored);
        &stored[..stored.partition_point(|(of, _)| *of <= event)]
    }

    /// Truncates the queue at `offset`; the lost offsets are reused.
    pub(super) fn lose(&mut self, event: u32, offset: u32) {
        if self.before.last().is_none_or(|(lost, _)| *lost != event) {
            self.before.push((event, self.stored.clone()));
        }
        self.stored.truncate(offset as usize);
        for own in &mut self.groups {
            own.lose(event, offset);
        }
    }
}

#[derive(Clone, Debug)]
pub(super) struct GroupProgress {
    pub(super) group: GroupId,
    /// Progress history by event; never empty.
    pub(super) past: Vec<Progress>,
    pub(super) highest: Option<(u32, MsgId)>,
    /// The lowest offset at which the group ever started reading.
    pub(super) begins: Option<u32>,
    /// Filtered or skipped offsets, as ranges `from..until`.
    passed: Vec<(u32, u32)>,
    /// The group's classic consumers that own the queue.
    pub(super) readers: Vec<Reader>,
}

/// A group's progress in a queue, valid from `event` on.
#[derive(Clone, Copy, Debug)]
pub(super) struct Progress {
    pub(super) event: u32,
    pub(super) done: u32,
    pub(super) since_ms: Ms,
}

impl GroupProgress {
    pub(super) fn new(group: GroupId, first: Progress) -> Self {
        let (passed, readers) = (Vec::new(), Vec::new());
        Self { group, past: vec![first], highest: None, begins: None, passed, readers }
    }

    /// Marks `from..until` as filtered or skipped.
    pub(super) fn mark_skipped(&mut self, from: u32, until: u32) {
        if !self.passed.contains(&(from, until)) {
            self.passed.push((from, until));
        }
    }

    /// Discards progress from `offset` on, because those records are lost.
    fn lose(&mut self, event: u32, offset: u32) {
        let now = self.now();
        if now.done > offset {
            self.set(Progress { event, done: offset, ..now });
        }
        self.passed.retain_mut(|(from, until)| {
            *until = (*until).min(offset);
            from < until
        });
    }

    /// Advances past filtered and skipped records. A stall then starts no earlier than the store
    /// time of the next record.
    pub(super) fn skip(&mut self, event: u32, stored: &[(u32, Ms)]) {
        let Progress { mut done, mut since_ms, .. } = self.now();
        let here = |done: u32, range: &(u32, u32)| (range.0..range.1).contains(&done);
        let before = done;
        while let Some(index) = self.passed.iter().position(|range| here(done, range)) {
            done = self.passed.swap_remove(index).1;
        }
        if done > before {
            let next = stored.get(done as usize);
            since_ms = next.map_or(since_ms, |(_, at_ms)| since_ms.max(*at_ms));
            self.set(Progress { event, done, since_ms });
        }
    }

    pub(super) fn now(&self) -> Progress {
        self.past.last().copied().unwrap_or(Progress { event: 0, done: 0, since_ms: 0 })
    }

    pub(super) fn set(&mut self, progress: Progress) {
        match self.past.last_mut().filter(|last| last.event == progress.event) {
            Some(last) => *last = progress,
            None => self.past.push(progress),
        }
    }
}

/// Returns the entry at an index, growing the table if needed.
pub(super) fn entry<T: Default>(table: &mut Vec<T>, index: usize) -> &mut T {
    if table.len() <= index {
        table.resize_with(index + 1, T::default);
    }
    &mut table[index]
}

/// Returns the entry of a queue, creating it if needed.
pub(super) fn queue_of(queues: &mut Vec<Vec<Vec<Queue>>>, queue: MessageQueue) -> &mut Queue {
    let of_broker = entry(entry(queues, queue.topic.index()), queue.broker.index());
    entry(of_broker, usize::from(queue.id))
}
