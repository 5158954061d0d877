//! A consumer's cache of one queue (`ProcessQueue`): waiting and taken messages, the lock flag and
//! the state of the consume task.

use std::collections::VecDeque;

use super::group_blocking::Held;
use crate::base::ids::Ms;
use crate::model::Model;
use crate::protocol::event::Cached;
use crate::protocol::fact::PullPause;

/// State of a queue's orderly consume task.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Task {
    /// No task; the next pulled batch starts one.
    Idle,
    /// Submitted; waits for a thread, or for the listener of an older entry of this queue.
    Queued,
    /// Has a thread.
    Running {
        /// Start time of this run.
        begin_ms: Ms,
    },
    /// The exhausted messages of a failed batch are being sent to the retry topic.
    SendingBack,
    /// Suspended after a failure until this instant.
    Suspended {
        /// Time at which the task is resubmitted.
        until_ms: Ms,
    },
    /// Waiting to retry the lock request, or to be resubmitted after it.
    Relock {
        /// Time of the next step.
        at_ms: Ms,
    },
}

/// The cache of one queue.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ProcessQueue {
    /// Number of this entry at its client; timers of an older entry carry an older number.
    pub serial: u32,
    /// Whether the queue was dropped, so that results are discarded.
    pub dropped: bool,
    /// Lock flag.
    pub locked: bool,
    /// Last granted lock or renewal as the client saw it (`lastLockTimestamp`).
    pub last_lock_ms: Ms,
    /// Last execution of the pull request (`lastPullTimestamp`).
    pub last_pull_ms: Ms,
    /// Offset of the next pull.
    pub next_offset: i64,
    /// The pull request has computed its start offset under the lock (`previouslyLocked`).
    pub offset_confirmed: bool,
    /// Whether a pull is in flight or held by the broker.
    pub pulling: bool,
    /// The reason the last pull was postponed.
    pub pause: Option<PullPause>,
    /// State of the consume task (orderly).
    pub task: Task,
    waiting: VecDeque<Cached>,
    /// Suspended message groups and their resume times (`documents` model only).
    pub held: Vec<(Held, Ms)>,
    taken: Vec<Cached>,
    bytes: u64,
    highest: i64,
    consuming: bool,
    /// Messages committed after the queue was dropped, which the consumer offset has not passed.
    pub(super) unrecorded: Vec<Cached>,
}

impl ProcessQueue {
    /// A new entry that will read from `next_offset`.
    pub fn new(serial: u32, next_offset: i64, now_ms: Ms) -> Self {
        Self {
            serial,
            dropped: false,
            locked: false,
            last_lock_ms: now_ms,
            last_pull_ms: now_ms,
            next_offset,
            offset_confirmed: false,
            pulling: false,
            pause: None,
            task: Task::Idle,
            waiting: VecDeque::new(),
            held: Vec::new(),
            taken: Vec::new(),
            bytes: 0,
            highest: -1,
            consuming: false,
            unrecorded: Vec::new(),
        }
    }

    /// Estimates the memory of a clone, in bytes.
    pub(super) fn clone_bytes(&self) -> usize {
        size_of::<Self>() + (self.waiting.len() + self.taken.len()) * size_of::<Cached>()
    }

    /// Puts pulled messages in; true when a consume task has to be started (`dispatchToConsume`).
    pub fn put(&mut self, messages: &[Cached]) -> bool {
        for message in messages {
            if self.insert(*message) {
                self.bytes += u64::from(message.bytes);
                self.highest = message.offset;
            }
        }
        if self.waiting.is_empty() || self.consuming {
            return false;
        }
        self.consuming = true;
        true
    }

    fn insert(&mut self, message: Cached) -> bool {
        if self.waiting.back().is_none_or(|last| last.offset < message.offset) {
            self.waiting.push_back(message);
            return true;
        }
        match self.waiting.binary_search_by_key(&message.offset, |m| m.offset) {
            Ok(index) => {
                self.waiting[index] = message;
                false
            }
            Err(index) => {
                self.waiting.insert(index, message);
                true
            }
        }
    }

    /// Takes up to `max` messages with the lowest offsets (`takeMessages`). Nothing taken ends the
    /// consume task.
    pub fn take(&mut self, max: usize) -> Vec<Cached> {
        let count = max.min(self.waiting.len());
        let taken: Vec<Cached> = self.waiting.drain(..count).collect();
        for message in &taken {
            let index = self.taken.partition_point(|m| m.offset < message.offset);
            self.taken.insert(index, *message);
        }
        if taken.is_empty() {
            self.consuming = false;
        }
        taken
    }

    /// As [`ProcessQueue::take`], but only messages that `free` lets through.
    pub(crate) fn take_where(&mut self, max: usize, free: impl Fn(&Cached) -> bool) -> Vec<Cached> {
        let taken: Vec<Cached> =
            self.waiting.iter().filter(|m| free(m)).take(max).copied().collect();
        for message in &taken {
            if let Ok(index) = self.waiting.binary_search_by_key(&message.offset, |m| m.offset) {
                self.waiting.remove(index);
            }
            let index = self.taken.partition_point(|m| m.offset < message.offset);
            self.taken.insert(index, *message);
        }
        if taken.is_empty() {
            self.consuming = false;
        }
        taken
    }

    /// Commits all taken messages and returns the lowest unfinished offset; None when none was
    /// taken (`documents` model).
    pub(crate) fn commit_lowest(&mut self) -> Option<i64> {
        self.commit()?;
        Some(self.waiting.front().map_or(self.highest + 1, |m| m.offset))
    }

    /// Marks the consume task as active.
    pub(crate) fn dispatch(&mut self) {
        self.consuming = true;
    }

    /// Commits all taken messages and returns the offset after them; None when none was taken.
    pub fn commit(&mut self) -> Option<i64> {
        let last = self.taken.last()?.offset;
        for message in self.taken.drain(..) {
            self.bytes -= u64::from(message.bytes);
        }
        Some(last + 1)
    }

    /// Puts everything taken back (`rollback`).
    pub fn rollback(&mut self) {
        for message in std::mem::take(&mut self.taken) {
            self.insert(message);
        }
    }

    /// Puts some of the taken messages back (`makeMessageToConsumeAgain`), with their retry counts.
    pub fn make_again(&mut self, messages: &[Cached]) {
        for message in messages {
            self.taken.retain(|m| m.offset != message.offset);
            self.insert(*message);
        }
    }

    /// Concurrent mode: removes finished messages and returns the lowest unfinished offset, or the
    /// highest seen plus one (`removeMessage`). None when nothing was cached.
    pub fn remove(&mut self, messages: &[Cached]) -> Option<i64> {
        if self.waiting.is_empty() {
            return None;
        }
        for message in messages {
            if let Ok(index) = self.waiting.binary_search_by_key(&message.offset, |m| m.offset)
                && let Some(gone) = self.waiting.remove(index)
            {
                self.bytes -= u64::from(gone.bytes);
            }
        }
        Some(self.waiting.front().map_or(self.highest + 1, |m| m.offset))
    }

    /// Number of cached messages, taken ones included (`msgCount`).
    pub fn count(&self) -> usize {
        self.waiting.len() + self.taken.len()
    }

    /// Bytes of the cached messages, taken ones included (`msgSize`).
    pub fn bytes(&self) -> u64 {
        self.bytes
    }

    /// Highest minus lowest waiting offset (`getMaxSpan`).
    pub(crate) fn span(&self) -> i64 {
        match (self.waiting.front(), self.waiting.back()) {
            (Some(first), Some(last)) => last.offset - first.offset,
            _ => 0,
        }
    }

    /// True when an offset waits in the cache (`containsMessage`).
    pub fn contains(&self, offset: i64) -> bool {
        self.waiting.binary_search_by_key(&offset, |m| m.offset).is_ok()
    }

    /// True when messages wait that were not taken yet (`hasTempMessage`).
    pub fn has_waiting(&self) -> bool {
        !self.waiting.is_empty()
    }

    /// Messages that wait, lowest offset first.
    pub fn waiting(&self) -> impl Iterator<Item = &Cached> {
        self.waiting.iter()
    }

    /// The message that waits at an offset.
    pub fn at(&self, offset: i64) -> Option<&Cached> {
        let index = self.waiting.binary_search_by_key(&offset, |m| m.offset).ok()?;
        self.waiting.get(index)
    }

    /// Messages that are taken, lowest offset first.
    pub fn taken(&self) -> &[Cached] {
        &self.taken
    }

    /// Shifts all timestamps after a change of the client's clock.
    pub(crate) fn shift(&mut self, by_ms: Ms) {
        self.last_lock_ms += by_ms;
        self.last_pull_ms += by_ms;
        if let Task::Running { begin_ms } = &mut self.task {
            *begin_ms += by_ms;
        }
    }

    /// Removes all messages (`clear`).
    pub(crate) fn clear(&mut self) {
        self.waiting.clear();
        self.taken.clear();
        self.unrecorded.clear();
        self.bytes = 0;
        self.highest = -1;
        self.consuming = false;
    }

    /// Returns the last instant of the client's local lease.
    pub fn lease_end_ms(&self, model: &Model) -> Ms {
        self.last_lock_ms + model.client_lock_max_live_time_ms
    }

    /// Whether the lock is strictly older than the client's local lease.
    pub fn is_lock_expired(&self, now_ms: Ms, max_live_time_ms: Ms) -> bool {
        now_ms - self.last_lock_ms > max_live_time_ms
    }

    /// True when the queue was not pulled for longer than the limit (strictly).
    pub(crate) fn is_pull_expired(&self, now_ms: Ms, max_idle_ms: Ms) -> bool {
        now_ms - self.last_pull_ms > max_idle_ms
    }
}
