//! Cache of queues that have nothing to POP. It lets a broker-wide receive skip them, since a topic
//! may have 1 024 queues.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};

use super::{Broker, OrderInfo, RecordKey};
use crate::base::ids::{GroupId, MessageQueue, TopicId};
use crate::model::Blocking;
use crate::protocol::pop_packet::PopRequest;
use crate::runtime::shared::Shared;

/// Offset of a queue that is not known to be idle.
const UNKNOWN: i64 = -1;

/// By consumer group, topic and queue: the consumer offset at which a POP reached the end of the
/// queue with nothing in flight. An entry is valid while that offset and the end are unchanged.
/// This is derived data, so equality and hashing ignore it.
#[derive(Clone, Debug, Default)]
pub struct IdleQueues(BTreeMap<(GroupId, TopicId), Vec<i64>>);

impl IdleQueues {
    /// The offset at which a queue was found idle.
    pub fn at(&self, group: GroupId, queue: MessageQueue) -> Option<i64> {
        let of = self.0.get(&(group, queue.topic))?;
        of.get(usize::from(queue.id)).copied().filter(|offset| *offset != UNKNOWN)
    }

    /// Records that a POP found nothing at this offset.
    pub fn note(&mut self, group: GroupId, queue: MessageQueue, offset: i64) {
        let of = self.0.entry((group, queue.topic)).or_default();
        let index = usize::from(queue.id);
        if of.len() <= index {
            of.resize(index + 1, UNKNOWN);
        }
        of[index] = offset;
    }

    /// Invalidates a queue's entry, because its consumer offset changed.
    pub fn forget(&mut self, group: GroupId, queue: MessageQueue) {
        let of = self.0.get_mut(&(group, queue.topic));
        if let Some(offset) = of.and_then(|of| of.get_mut(usize::from(queue.id))) {
            *offset = UNKNOWN;
        }
    }

    /// Clears the cache on a broker restart.
    pub fn clear(&mut self) {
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
    /// Whether a POP of a queue is known to have no effect. Never true in the `documents` model,
    /// where every POP rearms a timer.
    pub(super) fn is_idle(
        &self,
        shared: &Shared,
        request: &PopRequest,
        queue: MessageQueue,
    ) -> bool {
        if !self.pending_resets.is_empty() || shared.model.blocking != Blocking::Queue {
            return false;
        }
        let (_, end) = self.store.range(queue);
        self.pop.idle.at(request.group, queue) == Some(end)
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
