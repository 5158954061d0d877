//! Transactional messages (`TransactionalMessageServiceImpl`): storing half messages, commit,
//! rollback and recovery.

use std::collections::BTreeSet;

use super::Broker;
use super::transaction_check::CheckScan;
use crate::base::ids::{BrokerId, MessageQueue, Ms, MsgId, Party, RecordId};
use crate::protocol::fact::{Decision, Fact, StoredKind};
use crate::protocol::message::Record;
use crate::runtime::names::HALF_TOPIC;
use crate::runtime::shared::Shared;

/// Queue of the half topic that stands in for `RMQ_SYS_TRANS_OP_HALF_TOPIC`. It has one entry per
/// decided half message, with that message's offset as the tag code.
const OP_QUEUE: u16 = 1;

/// An undecided half message, keyed by its offset in the half topic.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Half {
    /// The message.
    pub msg: MsgId,
    /// Its copy in the half topic.
    pub record: RecordId,
    /// The queue in which a commit stores it.
    pub queue: MessageQueue,
    /// Send time by the producer's clock, which is the run's (`BornTimestamp`).
    pub born_ms: Ms,
    /// Checks so far.
    pub checks: u16,
    /// The producer or its proxy; checks are sent there.
    pub sender: Party,
}

pub(super) fn half_queue(broker: BrokerId) -> MessageQueue {
    MessageQueue { topic: HALF_TOPIC, broker, id: 0 }
}

pub(super) fn op_queue(broker: BrokerId) -> MessageQueue {
    MessageQueue { id: OP_QUEUE, ..half_queue(broker) }
}

/// Whether a record is a transaction op message rather than a copy of a user message.
pub(super) fn is_op(record: &Record) -> bool {
    record.topic == HALF_TOPIC && record.queue == OP_QUEUE
}

impl Broker {
    /// The newest copy of a message whose transaction is not decided.
    pub fn half_of(&self, msg: MsgId) -> Option<&Half> {
        self.halves.values().rev().find(|half| half.msg == msg)
    }

    /// Returns the half message at an offset, if no op message has been written for it.
    pub(super) fn open_half(&self, offset: i64) -> Option<Half> {
        self.halves.get(&offset).copied().or_else(|| self.unwritten(offset))
    }

    /// Offset at which the next check scan starts.
    pub(super) fn next_check(&self) -> i64 {
        self.check_scan.offset
    }

    /// Stores a half message, invisible to consumers.
    pub(super) fn prepare(&mut self, shared: &mut Shared, sender: Party, record: Record) -> i64 {
        let queue = MessageQueue { topic: record.topic, broker: self.id, id: record.queue };
        let hidden =
            Record { topic: HALF_TOPIC, queue: 0, real: (record.topic, record.queue), ..record };
        self.half_senders.insert(record.msg, sender);
        let offset = self.append_half(hidden, shared.now_ms);
        shared.fact(Fact::TransactionPrepared { msg: record.msg, queue });
        self.schedule_transaction_check(shared);
        offset
    }

    /// Appends a copy to the half topic. The retry count field holds its check count, and the tag
    /// code its born time.
    pub(super) fn append_half(&mut self, hidden: Record, born_ms: Ms) -> i64 {
        let (id, offset) = self.store.append(hidden, born_ms);
        let half = self.half(id, &hidden, born_ms);
        self.halves.insert(offset, half);
        offset
    }

    fn half(&self, id: RecordId, record: &Record, born_ms: Ms) -> Half {
        let (topic, queue) = record.real;
        let queue = MessageQueue { topic, broker: self.id, id: queue };
        let (msg, checks) = (record.msg, record.reconsume_times);
        let sender = self.half_senders.get(&msg).copied().unwrap_or(Party::Broker(self.id));
        Half { msg, record: id, queue, born_ms, checks, sender }
    }

    /// Rebuilds the undecided half messages from the files: those from the persisted offset on
    /// without an op message. Decisions and checks that were not on disk are lost. Source:
    /// `TransactionalMessageServiceImpl.check`.
    pub(super) fn recover_halves(&mut self, shared: &Shared) {
        if shared.names.is_slave(self.id) {
            return;
        }
        let (halves, ops) = (half_queue(self.id), op_queue(self.id));
        let store = &self.store;
        let entries = |queue| {
            let (min, max) = store.range(queue);
            (min..max).filter_map(move |at| Some((at, *store.queue(queue)?.get(at)?)))
        };
        let decided: BTreeSet<i64> = entries(ops).map(|(_, entry)| entry.tags_code).collect();
        let (min, max) = self.store.range(halves);
        let first = self.check_scan.persisted.clamp(min, max);
        let open = entries(halves).filter(|(at, _)| *at >= first && !decided.contains(at));
        let found = open.filter_map(|(at, entry)| {
            let record = self.store.record(entry.record)?;
            Some((at, self.half(entry.record, record, entry.tags_code)))
        });
        self.halves = found.collect();
        self.check_scan = CheckScan::from(first);
    }

    /// Drops half messages that retention deleted; scans start after them.
    pub(super) fn forget_deleted_halves(&mut self) {
        let (min, _) = self.store.range(half_queue(self.id));
        self.halves = self.halves.split_off(&min);
    }

    /// Handles the end of a transaction. A commit appends to the real queue, so queue order is
    /// commit order.
    ///
    /// The half message is looked up by offset without checking for an earlier decision, so a
    /// second commit, or a commit after a rollback, stores the message too. A decision about an
    /// older copy leaves the newest one to be checked. A broker that cannot write keeps the half
    /// message; a rollback is recorded only in memory (5.1.0+). Source: `EndTransactionProcessor`,
    /// `TransactionalMessageServiceImpl.getHalfMessageByOffset`.
    pub(super) fn on_end_transaction(
        &mut self,
        shared: &mut Shared,
        (msg, offset): (MsgId, i64),
        decision: Decision,
    ) {
        let half = self.store.at(half_queue(self.id), offset).copied().filter(|h| h.msg == msg);
        let Some(half) = half else { return };
        shared.fact(Fact::TransactionEnded { msg, decision });
        let batches = shared.model.transaction_op_batch_interval_ms > 0;
        let writes = decision == Decision::Commit || !batches;
        if decision == Decision::Unknown || writes && self.refuses_writes() {
            return;
        }
        if decision == Decision::Commit {
            let (topic, queue) = half.real;
            let record = Record { topic, queue, reconsume_times: 0, ..half };
            self.store_record(shared, record, StoredKind::Committed);
        }
        self.record_decision(shared, offset, &half);
        self.schedule_transaction_check(shared);
    }
}
