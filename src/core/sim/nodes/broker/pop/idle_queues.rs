//! Cache of queues that have nothing to POP. It lets a broker-wide receive skip them, since a topic
//! may have 1 024 queues.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use std::ops::Range;

use super::{Broker, OrderInfo, RecordKey};
use crate::base::ids::{GroupId, MessageQueue, RecordId, TopicId};
use crate::base::work;
use crate::model::Blocking;
use crate::nodes::broker::Store;
use crate::runtime::shared::Shared;

/// Offset of a queue that is not known to be idle.
const UNKNOWN: i64 = -1;

/// By consumer group, topic and queue: the consumer offset at which a POP reached the end of the
/// queue with nothing in flight. An entry is valid while that offset and the end are unchanged.
/// This is derived data, so equality and hashing ignore it.
#[derive(Clone, Debug, Default)]
pub struct IdleQueues(BTreeMap<(GroupId, TopicId), TopicQueues>);

/// The queues of one topic for one consumer group.
#[derive(Clone, Debug, Default)]
struct TopicQueues {
    /// By queue id, the offset at which the queue was found idle.
    offsets: Vec<i64>,
    /// The queues that were idle when the commit log had `records` records.
    confirmed: QueueSet,
    records: usize,
}

/// A set of queue ids, one bit each.
#[derive(Clone, Debug, Default)]
struct QueueSet(Vec<u64>);

impl QueueSet {
    fn insert(&mut self, id: u16) {
        let word = usize::from(id / 64);
        if self.0.len() <= word {
            self.0.resize(word + 1, 0);
        }
        self.0[word] |= 1 << (id % 64);
    }

    fn remove(&mut self, id: u16) {
        if let Some(word) = self.0.get_mut(usize::from(id / 64)) {
            *word &= !(1 << (id % 64));
        }
    }

    /// Returns the lowest id from `from` on that is not in the set.
    fn first_absent(&self, from: u16) -> u16 {
        let mut id = from;
        loop {
            let word = self.0.get(usize::from(id / 64)).copied().unwrap_or(0);
            let present = (word >> (id % 64)).trailing_ones() as u16;
            if present == 0 {
                return id;
            }
            id += present;
        }
    }
}

impl TopicQueues {
    /// Withdraws the confirmation of queues that received a record since the last call.
    fn catch_up(&mut self, store: &Store, topic: TopicId) {
        let count = store.record_count();
        let seen = std::mem::replace(&mut self.records, count);
        // Checking every queue again is cheaper than reading more records than there are queues.
        if count < seen || count - seen > self.offsets.len() {
            return self.confirmed.0.clear();
        }
        for id in seen..count {
            match store.record(RecordId(id as u32)) {
                Some(record) if record.topic == topic => self.confirmed.remove(record.queue),
                Some(_) => {}
                None => return self.confirmed.0.clear(),
            }
        }
    }
}

impl IdleQueues {
    /// The offset at which a queue was found idle.
    pub fn at(&self, group: GroupId, queue: MessageQueue) -> Option<i64> {
        let of = self.0.get(&(group, queue.topic))?;
        of.offsets.get(usize::from(queue.id)).copied().filter(|offset| *offset != UNKNOWN)
    }

    /// Records that a POP found nothing at this offset.
    pub(crate) fn note(&mut self, group: GroupId, queue: MessageQueue, offset: i64) {
        let of = self.0.entry((group, queue.topic)).or_default();
        let index = usize::from(queue.id);
        if of.offsets.len() <= index {
            of.offsets.resize(index + 1, UNKNOWN);
        }
        of.offsets[index] = offset;
        of.confirmed.remove(queue.id);
    }

    /// Invalidates a queue's entry, because its consumer offset changed.
    pub(crate) fn forget(&mut self, group: GroupId, queue: MessageQueue) {
        let Some(of) = self.0.get_mut(&(group, queue.topic)) else { return };
        if let Some(offset) = of.offsets.get_mut(usize::from(queue.id)) {
            *offset = UNKNOWN;
            of.confirmed.remove(queue.id);
        }
    }

    /// Clears the cache on a broker restart.
    pub(crate) fn clear(&mut self) {
        self.0.clear();
    }
}

impl PartialEq for IdleQueues {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for IdleQueues {}

impl Hash for IdleQueues {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl Broker {
    /// Returns the first queue among `ids` on which a POP may have an effect. In the `documents`
    /// model that is every queue, because every POP rearms a timer.
    pub(super) fn next_active_queue(
        &mut self,
        shared: &Shared,
        (group, topic): (GroupId, TopicId),
        mut ids: Range<u16>,
    ) -> Option<u16> {
        let applies = self.pending_resets.is_empty() && shared.model.blocking == Blocking::Queue;
        let Some(of) = self.pop.idle.0.get_mut(&(group, topic)).filter(|_| applies) else {
            return ids.next();
        };
        of.catch_up(&self.store, topic);
        loop {
            work::step();
            ids.start = of.confirmed.first_absent(ids.start);
            let id = ids.next()?;
            let (_, end) = self.store.range(MessageQueue { topic, broker: self.id, id });
            if of.offsets.get(usize::from(id)) != Some(&end) {
                return Some(id);
            }
            of.confirmed.insert(id);
        }
    }

    /// Marks a queue as idle if the group is at its end with nothing in flight.
    pub(super) fn note_idle(&mut self, key: RecordKey) {
        let end = self.store.range(key.1).1;
        let rests = self.pop.order.get(key).is_none_or(OrderInfo::is_done);
        if rests && self.offsets.get(&key) == Some(&end) {
            self.pop.idle.note(key.0, key.1, end);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::ids::BrokerId;

    #[test]
    fn an_idle_mark_lasts_until_invalidated() {
        let queue = |id| MessageQueue { topic: TopicId(2), broker: BrokerId(0), id };
        let (group, other) = (GroupId(0), GroupId(1));
        let mut idle = IdleQueues::default();
        assert_eq!(idle.at(group, queue(3)), None);
        idle.note(group, queue(3), 0);
        assert_eq!((idle.at(group, queue(3)), idle.at(group, queue(2))), (Some(0), None));
        assert_eq!((idle.at(other, queue(3)), idle.at(group, queue(9))), (None, None));
        idle.note(group, queue(2), 7);
        idle.forget(group, queue(3));
        assert_eq!((idle.at(group, queue(3)), idle.at(group, queue(2))), (None, Some(7)));
        idle.clear();
        assert_eq!(idle.at(group, queue(2)), None);
    }
}
