//! Tracking of messages cached by consumers. A message removed from the store counts as lost only
//! when the consumer that caches it drops it, or for as long as it lacks the lock to process it.

use super::GuaranteeMonitor;
use super::state::queue_of;
use crate::base::ids::{ClientId, GroupId, MessageQueue, MsgId};
use crate::monitor::guarantee::Guarantee;
use crate::protocol::fact::{FactRecord, FilterSide};

/// Offsets `from..until` that a classic consumer has read since it acquired a queue.
#[derive(Clone, Copy, Debug)]
pub(super) struct Reader {
    client: ClientId,
    from: u32,
    until: u32,
    /// Start offset of a pull response, and the number of records that the broker filtered out of
    /// it.
    skipped: (u32, u32),
}

/// A message that is gone from the store but still cached by a consumer.
#[derive(Clone, Copy, Debug)]
pub(super) struct CacheOnly {
    group: GroupId,
    client: ClientId,
    queue: MessageQueue,
    msg: MsgId,
    /// Whether a breach has been recorded, because the consumer lost its lock.
    is_reported: bool,
}

impl GuaranteeMonitor {
    /// Records a pull response, or records that were filtered out of one.
    pub(super) fn on_read(
        &mut self,
        (group, client): (GroupId, ClientId),
        queue: MessageQueue,
        (offset, count): (u32, u32),
        by: Option<FilterSide>,
    ) {
        let groups = &mut queue_of(&mut self.queues, queue).groups;
        let Some(own) = groups.iter_mut().find(|g| g.group == group) else { return };
        let index = own.readers.iter().position(|r| r.client == client).unwrap_or_else(|| {
            let (until, skipped) = (offset, (offset, 0));
            own.readers.push(Reader { client, from: offset, until, skipped });
            own.readers.len() - 1
        });
        let reader = &mut own.readers[index];
        match by {
            // The client-side filter sees only messages that were already read.
            Some(FilterSide::Client) => {}
            Some(FilterSide::Broker) => reader.skipped = (offset, count),
            None => {
                let (at, skipped) = reader.skipped;
                let all = if at == offset { skipped + count } else { count };
                reader.until = reader.until.max(offset + all);
            }
        }
    }

    /// Returns the consumer of the group that caches the record.
    pub(super) fn cached_by(
        &mut self,
        group: GroupId,
        msg: MsgId,
        (queue, offset): (MessageQueue, u32),
    ) -> Option<ClientId> {
        let received_by =
            self.seen(group, msg).received_by.filter(|client| !self.ended.contains(client));
        let of = queue_of(&mut self.queues, queue).groups.iter().find(|g| g.group == group);
        let mut readers = of.map_or(&[][..], |own| &own.readers).iter();
        let reader = readers.find(|r| (r.from..r.until).contains(&offset)).map(|r| r.client);
        reader.or(received_by)
    }

    /// Records that a message removed from the store is still cached by a consumer.
    pub(super) fn mark_cache_only(
        &mut self,
        (group, client): (GroupId, ClientId),
        queue: MessageQueue,
        msg: MsgId,
    ) {
        self.cache_only.push(CacheOnly { group, client, queue, msg, is_reported: false });
    }

    /// Records that a consumer cannot process its cache of a queue, because it lacks the lock.
    pub(super) fn on_lock_missing(
        &mut self,
        record: &FactRecord,
        client: ClientId,
        queue: MessageQueue,
    ) {
        for index in 0..self.cache_only.len() {
            let cached = self.cache_only[index];
            if (cached.client, cached.queue) == (client, queue) {
                self.cache_only[index].is_reported = self.report_lost(record, cached);
            }
        }
    }

    /// Withdraws the breach of a cached message that has been processed after all.
    pub(super) fn on_cache_processed(&mut self, event: u32, client: ClientId, msg: MsgId) {
        let is_it = |of: &mut CacheOnly| of.is_reported && (of.client, of.msg) == (client, msg);
        for cached in self.cache_only.extract_if(.., is_it) {
            self.recovered.insert((cached.group, msg), event);
        }
    }

    /// Records the breach of an unfinished message once, and returns whether it has one.
    fn report_lost(&mut self, record: &FactRecord, cached: CacheOnly) -> bool {
        let CacheOnly { group, msg, is_reported, .. } = cached;
        let seen = *self.seen(group, msg);
        let is_lost = !(seen.done || seen.dead || seen.nowhere || seen.detached);
        if is_lost && !is_reported {
            self.breach(record, Guarantee::NothingLost, (Some(group), None, msg));
        }
        is_lost || is_reported
    }

    /// Records a send-back: the broker holds a new copy of the message.
    pub(super) fn on_sent_back(&mut self, group: GroupId, msg: MsgId) {
        self.seen(group, msg).detached = true;
        self.cache_only.retain(|of| (of.group, of.msg) != (group, msg));
    }

    /// Records that a consumer dropped a queue (None: the consumer ended). Its unfinished cached
    /// messages that are gone from the store are lost.
    pub(super) fn on_dropped(
        &mut self,
        record: &FactRecord,
        group: GroupId,
        client: ClientId,
        queue: Option<MessageQueue>,
    ) {
        match queue {
            Some(queue) => {
                let of = queue_of(&mut self.queues, queue);
                let own = of.groups.iter_mut().filter(|own| own.group == group);
                own.for_each(|own| own.readers.retain(|r| r.client != client));
            }
            None => {
                self.ended.push(client);
                let queues = self.queues.iter_mut().flatten().flatten();
                for own in queues.flat_map(|of| &mut of.groups) {
                    own.readers.retain(|r| r.client != client);
                }
            }
        }
        let is_its = |of: &CacheOnly| of.client == client && queue.is_none_or(|q| q == of.queue);
        let dropped: Vec<CacheOnly> = self.cache_only.extract_if(.., |of| is_its(of)).collect();
        for cached in dropped {
            self.report_lost(record, cached);
        }
    }
}
