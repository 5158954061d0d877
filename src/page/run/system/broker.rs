//! The state of a broker: its store, its timers and its tables.

use std::ops::Range;

use lockstep_sim::base::ids::{BrokerId, ClientId, GroupId, MessageQueue, Ms, MsgId, RecordId};
use lockstep_sim::nodes::broker::Broker;
use lockstep_sim::nodes::broker::pop::order_info::OrderRules;
use lockstep_sim::protocol::fact::BrokerStop;
use lockstep_sim::protocol::message::{IndexEntry, Record};
use lockstep_sim::runtime::names::{HALF_TOPIC, SCHEDULE_TOPIC, WHEEL_TOPIC};

use super::SystemState;

#[derive(Clone, Copy)]
pub(crate) struct BrokerState<'a> {
    pub id: BrokerId,
    pub is_up: bool,
    pub had_host_failure: bool,
    pub disk_used_percent: u8,
    pub is_disk_full: bool,
    /// The lead of its clock, by which its records are dated, over that of the run.
    pub clock_ahead_ms: Ms,
    system: SystemState<'a>,
    node: &'a Broker,
}

/// The owner of a queue lock, or the invisible message of an order block.
pub(crate) enum LockHolder {
    Consumer(ClientId),
    Message(MsgId),
}

impl<'a> BrokerState<'a> {
    pub(super) fn new(system: SystemState<'a>, node: &'a Broker) -> Self {
        Self {
            id: node.id,
            is_up: node.up,
            had_host_failure: node.stopped.is_some_and(BrokerStop::is_host_failure),
            disk_used_percent: node.disk_used_percent,
            is_disk_full: node.disk_full,
            clock_ahead_ms: node.clock_ahead_ms,
            system,
            node,
        }
    }

    pub(crate) fn waits_for_slaves(self) -> bool {
        self.node.replica_config(&self.system.world.shared).required_slaves > 0
    }

    /// Returns the numbers of the records that retention has left in the commit log.
    pub(crate) fn log_range(self) -> Range<u32> {
        let end = self.node.store.record_count() as u32;
        self.node.store.segments().next().map_or(end, |oldest| oldest.first.0)..end
    }

    /// Returns the first record of the commit log's newest file.
    pub(crate) fn newest_file_start(self) -> Option<RecordId> {
        Some(self.node.store.segments().next_back()?.first)
    }

    pub(crate) fn flushed_records(self) -> u32 {
        self.node.flushed_records(&self.system.world.shared)
    }

    pub(crate) fn record(self, id: RecordId) -> Option<&'a Record> {
        self.node.store.record(id)
    }

    /// Whether a consume queue has ever had an entry.
    pub(crate) fn has_queue(self, queue: MessageQueue) -> bool {
        self.node.store.queue(queue).is_some()
    }

    /// Returns the minimum and the maximum offset of a queue.
    pub(crate) fn range(self, queue: MessageQueue) -> (i64, i64) {
        self.node.store.range(queue)
    }

    pub(crate) fn entry(self, queue: MessageQueue, offset: i64) -> Option<&'a IndexEntry> {
        self.node.store.queue(queue)?.get(offset)
    }

    pub(crate) fn message_at(self, queue: MessageQueue, offset: i64) -> Option<MsgId> {
        Some(self.node.store.at(queue, offset)?.msg)
    }

    pub(crate) fn delay_ms(self, level: u8) -> Option<Ms> {
        self.node.delay.table.delay_ms(level.into())
    }

    pub(crate) fn delay_levels(self) -> u8 {
        self.node.delay.table.delays_ms().len() as u8
    }

    /// Returns the offset that the timer of a delay queue reads next.
    pub(crate) fn delay_head(self, queue_id: u16) -> i64 {
        let level = (queue_id + 1) as u8;
        self.node.delay.cursors.get(&level).copied().unwrap_or(0)
    }

    /// Iterates over the records that wait under a delay level, each with its due time.
    pub(crate) fn delayed(self, level: u8) -> impl Iterator<Item = (&'a Record, Ms)> {
        self.node.waiting_under(level)
    }

    /// Iterates over the records in the timer wheel, each with its due time.
    pub(crate) fn wheel(self) -> impl Iterator<Item = (RecordId, Ms)> + 'a {
        self.node.delay.wheel.iter().flat_map(|(due_ms, ids)| ids.iter().map(|id| (*id, *due_ms)))
    }

    /// Iterates over the undecided half messages.
    pub(crate) fn halves(self) -> impl Iterator<Item = RecordId> + 'a {
        self.node.halves.values().map(|half| half.record)
    }

    /// Whether a record still waits for its due time or for the decision on its transaction.
    pub(crate) fn is_waiting(self, id: RecordId, record: &Record) -> bool {
        match record.topic {
            SCHEDULE_TOPIC => record.offset >= self.delay_head(record.queue),
            WHEEL_TOPIC => self.wheel().any(|(waiting, _)| waiting == id),
            HALF_TOPIC => record.queue == 0 && self.node.halves.contains_key(&record.offset),
            _ => false,
        }
    }

    pub(crate) fn committed(self, group: GroupId, queue: MessageQueue) -> Option<i64> {
        self.node.offsets.get(&(group, queue)).copied()
    }

    pub(crate) fn serves_lock(self, queue: MessageQueue) -> bool {
        self.node.serves_lock(&self.system.world.shared, queue)
    }

    /// Returns the holder of a consumer group's lock or order block, and its last instant.
    pub(crate) fn lock(self, group: GroupId, queue: MessageQueue) -> Option<(LockHolder, Ms)> {
        let model = &self.system.world.shared.model;
        if !self.is_up {
            return None;
        }
        if let Some(lock) = self.node.locks.get(group, queue) {
            return Some((LockHolder::Consumer(lock.owner), lock.lease_end_ms(model)));
        }

        let rules = OrderRules::of(model.version);
        let block = self.node.pop.order.get((group, queue))?.block(rules, self.system.now_ms)?;
        Some((LockHolder::Message(self.message_at(queue, block.offset)?), block.until_ms))
    }

    /// Returns the tags of a consumer group's subscription. An empty list accepts all.
    pub(crate) fn subscribed_tags(self, group: GroupId, queue: MessageQueue) -> Option<&'a [u16]> {
        Some(&self.node.subscribed(group, queue)?.tags)
    }

    /// Returns the registered members of a consumer group, each with the time of its last heartbeat.
    pub(crate) fn heartbeats(self, group: GroupId) -> Option<Vec<(ClientId, Ms)>> {
        let members = self.node.members(group)?.0.iter();
        Some(members.map(|member| (member.client, member.heartbeat_ms)).collect())
    }
}
