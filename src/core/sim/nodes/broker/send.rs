//! Send processing: queue id validation, routing to a queue, delay level or timer wheel, and
//! storing retries and dead letters.

use super::{Broker, RECORD_OVERHEAD_BYTES};
use crate::base::ids::{GroupId, MessageQueue, Ms, MsgId, Party, ProducerId};
use crate::base::rng::Stream;
use crate::protocol::event::{Packet, Refused, Rpc};
use crate::protocol::fact::{Fact, RequestKind, StoredKind};
use crate::protocol::message::Record;
use crate::rules::delay::{DelayTable, Timing};
use crate::rules::retry::{
    Landing, RetrySend, SendBack, dead_letter_level, retry_topic_landing, send_back,
};
use crate::runtime::shared::Shared;

impl Broker {
    pub(super) fn on_send(
        &mut self,
        shared: &mut Shared,
        producer: ProducerId,
        rpc: Rpc,
        msg: MsgId,
        queue: MessageQueue,
    ) {
        let sender = Party::Producer(producer);
        let result = self.accept(shared, sender, msg, queue);
        let answer = Packet::Sent { token: rpc.token, result, status: None };
        shared.answer(self.party(), sender, (rpc, RequestKind::Send), answer);
    }

    /// Stores the messages of one request until one is refused. Returns the result of the last.
    pub(crate) fn accept_all(
        &mut self,
        shared: &mut Shared,
        sender: Party,
        msgs: &[MsgId],
        queue: MessageQueue,
    ) -> Result<i64, Refused> {
        msgs.iter().try_fold(0, |_, msg| self.accept(shared, sender, *msg, queue))
    }

    /// Stores a message that was sent to a queue. Returns its queue offset, or 0 for a delayed
    /// message.
    pub(super) fn accept(
        &mut self,
        shared: &mut Shared,
        sender: Party,
        msg: MsgId,
        queue: MessageQueue,
    ) -> Result<i64, Refused> {
        let topic = &shared.names.topics[queue.topic.index()];
        if queue.id >= topic.read_queues.max(topic.write_queues) {
            return Err(Refused::QueueId);
        }
        if self.refuses_writes() {
            return Err(Refused::DiskFull);
        }
        if shared.message(msg).transaction {
            // The client drops the delay level of a transaction message.
            let record = self.new_record(shared, msg, queue, 0);
            return Ok(self.prepare(shared, sender, record));
        }
        let message = shared.message(msg);
        let timestamp_ms = shared.names.delivery_timestamp_ms(message);
        let level = match timestamp_ms {
            Some(deliver_ms) if shared.model.proxy_uses_delay_levels() => {
                self.level_chosen_by_proxy(shared, deliver_ms)
            }
            _ => message.delay_level,
        };
        let now_ms = self.wall_ms(shared);
        let deliver_ms = timestamp_ms.unwrap_or(now_ms + message.timer_delay_ms);
        let record = self.new_record(shared, msg, queue, 0);
        if level > 0 {
            self.schedule_level(shared, record, level);
            return Ok(0);
        }
        match Timing::at(&shared.model, now_ms, deliver_ms) {
            Timing::Illegal => return Err(Refused::TimerIllegal),
            Timing::Wheel { deliver_ms, .. } => {
                self.schedule_timer(shared, record, deliver_ms);
                return Ok(0);
            }
            Timing::Immediate => {}
        }
        Ok(self.store_record(shared, record, StoredKind::Sent))
    }

    /// Returns the delay level that a proxy substitutes for a delivery time. It uses its own default
    /// table, not the broker's. Source: proxy `SendMessageActivity.fillDelayMessageProperty`.
    fn level_chosen_by_proxy(&self, shared: &Shared, deliver_ms: Ms) -> u8 {
        let now_ms =
            if shared.model.proxy_local == 1 { self.wall_ms(shared) } else { shared.now_ms };
        // A real send takes some time, so a delay that equals a level gets that level.
        DelayTable::default().compute_delay_level(deliver_ms - now_ms - 1) as u8
    }

    fn new_record(
        &self,
        shared: &Shared,
        msg: MsgId,
        queue: MessageQueue,
        reconsume_times: u16,
    ) -> Record {
        Record {
            msg,
            topic: queue.topic,
            queue: queue.id,
            offset: 0,
            position: 0,
            store_ms: self.wall_ms(shared),
            reconsume_times,
            delay_level: 0,
            real: (queue.topic, queue.id),
            bytes: shared.message(msg).body_bytes + RECORD_OVERHEAD_BYTES,
        }
    }

    /// Appends a record, builds its index entry and wakes held pulls.
    pub(super) fn store_record(
        &mut self,
        shared: &mut Shared,
        record: Record,
        kind: StoredKind,
    ) -> i64 {
        let record = Record { store_ms: self.wall_ms(shared), ..record };
        let tag = shared.message(record.msg).tag;
        let (_, offset) = self.store.append(record, shared.names.tag_hash(tag));
        if self.clean_at_ms.is_none() && self.store.segments().len() > 1 {
            self.schedule_clean(shared);
        }
        let queue = MessageQueue { topic: record.topic, broker: self.id, id: record.queue };
        shared.fact(Fact::MessageStored { msg: record.msg, queue, offset: offset as u32, kind });
        self.wake_holds(shared, queue, tag);
        self.wake_polls(shared, queue, offset, tag);
        offset
    }

    /// Handles a normal send to a retry topic, from an orderly consumer with an exhausted message
    /// or a concurrent one whose send-back failed. Returns the stored retry count; None when
    /// refused.
    pub(super) fn on_send_retry(
        &mut self,
        shared: &mut Shared,
        group: GroupId,
        msg: MsgId,
        (reconsume_times, max, delay_level): (u32, i32, u8),
    ) -> Option<u16> {
        let model = &shared.model;
        let live_ms = model.rebalance_lock_max_live_time_ms;
        let landing = retry_topic_landing(
            model.version,
            RetrySend {
                header_reconsume_times: reconsume_times as i32,
                max_reconsume_times: max,
                delay_level: i32::from(delay_level),
                group_has_live_lock: !self.locks.is_lock_all_expired(group, shared.now_ms, live_ms),
            },
        );
        let retry_topic = shared.group(group).retry_topic;
        let queues = shared.names.topics[retry_topic.index()].write_queues;
        self.land(shared, group, (msg, queues), landing)
    }

    /// Handles a send-back from a concurrent consumer, or a proxy's forward to the dead-letter
    /// queue. It uses the stored message, not the sender's copy, and fails if retention has deleted
    /// it. Returns the stored retry count; None when refused. Source:
    /// `AbstractSendMessageProcessor.consumerSendMsgBack` (`lookMessageByOffset`, "look message by
    /// offset failed").
    pub(super) fn on_send_back(
        &mut self,
        shared: &mut Shared,
        group: GroupId,
        (msg, (queue, offset)): (MsgId, (MessageQueue, i64)),
        (max, delay_level): (i32, i8),
    ) -> Option<u16> {
        let queues = shared.group(group).retry_queue_nums;
        let stored = self.store.at(queue, offset).filter(|record| record.msg == msg);
        let reconsume_times = match stored {
            Some(record) => record.reconsume_times,
            None if queues == 0 => 0,
            None => return None,
        };
        let request = SendBack {
            reconsume_times: i32::from(reconsume_times),
            delay_level: i32::from(delay_level),
            max_reconsume_times: max,
            retry_queue_nums: i32::from(queues),
        };
        let mut landing = send_back(request);
        if let Landing::DeadLetter { level, .. } = &mut landing {
            let message = shared.message(msg);
            let own_level = if message.transaction { 0 } else { message.delay_level };
            *level = dead_letter_level(shared.model.version, request, own_level.into());
        }
        self.land(shared, group, (msg, queues), landing)
    }

    /// Stores a dead letter of a group, under the topic that its record names.
    pub(super) fn store_dead_letter(
        &mut self,
        shared: &mut Shared,
        group: GroupId,
        record: Record,
    ) {
        let Record { msg, topic, queue: id, .. } = record;
        let queue = MessageQueue { topic, broker: self.id, id };
        let offset = self.store_record(shared, record, StoredKind::DeadLetter) as u32;
        shared.fact(Fact::DeadLettered { group, msg, queue, offset });
    }

    /// Stores a sent-back message at its destination; a retry goes to a random one of `queues`
    /// queues. Returns the stored retry count; None when the broker cannot write.
    fn land(
        &mut self,
        shared: &mut Shared,
        group: GroupId,
        (msg, queues): (MsgId, u16),
        landing: Landing,
    ) -> Option<u16> {
        if landing == Landing::Nowhere {
            shared.fact(Fact::SentNowhere { group, msg });
            return Some(0);
        }
        if self.refuses_writes() || shared.names.is_slave(self.id) {
            return None;
        }
        let of_group = shared.group(group);
        let (retry, dead) = (of_group.retry_topic, of_group.dead_letter_topic);
        let queue_of = |topic| MessageQueue { topic, broker: self.id, id: 0 };
        match landing {
            Landing::Retry { level, reconsume_times } => {
                let last = i64::from(queues) - 1;
                let id = shared.streams.between(Stream::RetryQueue, 0, last) as u16;
                let queue = MessageQueue { id, ..queue_of(retry) };
                let record = self.new_record(shared, msg, queue, reconsume_times as u16);
                let level = level.clamp(0, 255) as u8;
                if level > 0 {
                    self.schedule_level(shared, record, level);
                } else {
                    self.store_record(shared, record, StoredKind::Retry);
                }
                Some(reconsume_times as u16)
            }
            Landing::DeadLetter { level, reconsume_times } => {
                let record = self.new_record(shared, msg, queue_of(dead), reconsume_times as u16);
                match level.clamp(0, 255) as u8 {
                    0 => self.store_dead_letter(shared, group, record),
                    level => self.schedule_level(shared, record, level),
                }
                Some(reconsume_times as u16)
            }
            Landing::Nowhere => None,
        }
    }
}
