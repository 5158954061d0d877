//! Op messages, which mark half messages as decided (`RMQ_SYS_TRANS_OP_HALF_TOPIC`). Up to 5.0.0
//! each is written immediately; later releases buffer them and write batches
//! (`TransactionalOpBatchService`). A half message counts as undecided until its op message is
//! written, and buffered ones are lost with the process.

use super::transaction::{Half, half_queue, op_queue};
use super::{Broker, RECORD_OVERHEAD_BYTES};
use crate::base::ids::Ms;
use crate::base::time::next_tick;
use crate::model::Version;
use crate::protocol::event::{BrokerTimer, Event};
use crate::protocol::message::Record;
use crate::runtime::shared::Shared;

/// A buffered op message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct PendingOp {
    /// Offset of the half message.
    offset: i64,
    record: Record,
    /// The half message, unless it was already decided.
    half: Option<Half>,
}

/// The buffer of op messages (`MessageQueueOpContext`).
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct OpBuffer {
    waiting: Vec<PendingOp>,
    /// Body size of the batch so far.
    length: i64,
    /// Time of the previous batch, or of this process's first op message (`lastWriteTimestamp`).
    last_write_ms: Option<Ms>,
    /// Origin of the batch service's period.
    origin_ms: Ms,
    /// Time of the next write.
    at_ms: Option<Ms>,
}

/// Returns the bytes that an op adds to its batch: the decimal offset and a separator.
fn length(offset: i64) -> i64 {
    i64::from(offset.checked_ilog10().unwrap_or(0)) + 2
}

impl Broker {
    /// Returns a half message whose op message is still buffered; a scan treats it as undecided.
    pub(super) fn unwritten(&self, offset: i64) -> Option<Half> {
        let op = self.ops.waiting.iter().find(|op| op.offset == offset);
        op.and_then(|op| op.half)
    }

    /// Records the decision about a half message. Source:
    /// `TransactionalMessageServiceImpl.deletePrepareMessage`.
    pub(super) fn record_decision(&mut self, shared: &mut Shared, offset: i64, half: &Record) {
        let op = Record {
            queue: op_queue(self.id).id,
            store_ms: self.wall_ms(shared),
            bytes: RECORD_OVERHEAD_BYTES,
            ..*half
        };
        let open = self.halves.remove(&offset);
        let interval_ms = shared.model.transaction_op_batch_interval_ms;
        if interval_ms == 0 {
            self.store.append(op, offset);
            return;
        }
        self.ops.waiting.push(PendingOp { offset, record: op, half: open });
        self.ops.length += length(offset);
        if self.ops.length > shared.model.transaction_op_msg_max_size {
            // The service wakes up, which restarts its period.
            self.ops.origin_ms = shared.now_ms;
            return self.write_ops(shared);
        }
        if self.ops.at_ms.is_none() {
            self.schedule_ops(shared);
        }
    }

    /// Schedules the first run at which the previous batch is at least one interval old.
    fn schedule_ops(&mut self, shared: &mut Shared) {
        let interval_ms = shared.model.transaction_op_batch_interval_ms;
        let since_ms = *self.ops.last_write_ms.get_or_insert(shared.now_ms);
        let origin_ms = self.started_ms.max(self.ops.origin_ms);
        let due_ms = shared.now_ms.max(since_ms + interval_ms);
        let at_ms = next_tick(origin_ms + interval_ms, interval_ms, due_ms);
        self.ops.at_ms = Some(at_ms);
        shared.at(at_ms, Event::Broker(self.id, BrokerTimer::TransactionOps));
    }

    /// Ages the previous batch after a change of the broker's clock. The service's period is
    /// unaffected.
    pub(super) fn shift_ops(&mut self, shared: &mut Shared, jump_ms: Ms) {
        self.ops.last_write_ms = self.ops.last_write_ms.map(|at| at - jump_ms);
        if self.ops.at_ms.is_some() {
            self.schedule_ops(shared);
        }
    }

    /// Handles the batch service's timer.
    pub(super) fn on_transaction_ops(&mut self, shared: &mut Shared) {
        if self.ops.at_ms == Some(shared.now_ms) {
            self.write_ops(shared);
        }
    }

    /// Writes all buffered ops. A broker that cannot write drops them, so their half messages are
    /// undecided again.
    fn write_ops(&mut self, shared: &mut Shared) {
        (self.ops.at_ms, self.ops.length) = (None, 0);
        self.ops.last_write_ms = Some(shared.now_ms);
        let full = self.refuses_writes();
        let wall_ms = self.wall_ms(shared);
        let (min, _) = self.store.range(half_queue(self.id));
        for (index, op) in std::mem::take(&mut self.ops.waiting).into_iter().enumerate() {
            if full {
                let open = op.half.filter(|_| op.offset >= self.next_check().max(min));
                open.map(|half| self.halves.insert(op.offset, half));
                continue;
            }
            // One message holds all the offsets.
            let overhead = if index == 0 { RECORD_OVERHEAD_BYTES } else { 0 };
            let bytes = overhead + length(op.offset) as u32;
            self.store.append(Record { store_ms: wall_ms, bytes, ..op.record }, op.offset);
        }
        if full {
            self.schedule_transaction_check(shared);
        }
    }

    /// Discards the buffer on a broker stop. A graceful stop first writes a batch that is due
    /// (5.1.4+).
    pub(super) fn stop_ops(&mut self, shared: &mut Shared, clean: bool) {
        let due_ms =
            self.ops.last_write_ms.map(|at| at + shared.model.transaction_op_batch_interval_ms);
        let closes = clean && shared.model.version >= Version(5, 1, 4);
        if closes && due_ms.is_some_and(|due_ms| due_ms <= shared.now_ms) {
            self.write_ops(shared);
        }
        self.ops = OpBuffer::default();
    }
}
