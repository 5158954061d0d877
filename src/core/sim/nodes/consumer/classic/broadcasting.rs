//! What differs in broadcasting mode: offsets are kept in a local file (`LocalFileOffsetStore`),
//! and a failed concurrent call is not retried.

use std::collections::BTreeMap;

use super::{Call, Client};
use crate::base::ids::MessageQueue;
use crate::model::Model;
use crate::protocol::fact::Fact;
use crate::runtime::shared::Shared;

/// The contents of `offsets.json`; None in clustering mode.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct OffsetFile(Option<BTreeMap<MessageQueue, i64>>);

impl OffsetFile {
    pub(super) fn new(broadcasting: bool) -> Self {
        Self(broadcasting.then(BTreeMap::new))
    }
}

impl Client {
    /// Whether it consumes in broadcasting mode.
    pub fn broadcasts(&self) -> bool {
        self.offset_file.0.is_some()
    }

    /// Whether it needs a queue's lock to take the queue. Before 5.3.2 that includes orderly
    /// broadcasting consumers, which neither renew nor release it. Source:
    /// `RebalanceImpl.rebalanceByTopic`.
    pub(super) fn locks_to_start(&self, model: &Model) -> bool {
        self.locks_queues() || self.orderly() && model.locks_when_broadcasting()
    }

    /// Whether it never pulls. Before 4.9.5 only a lock renewal lets an orderly consumer pull.
    /// Source: `RebalanceImpl.updateProcessQueueTableInRebalance`,
    /// `DefaultMQPushConsumerImpl.pullMessage`.
    pub(super) fn never_pulls(&self, model: &Model) -> bool {
        self.broadcasts() && self.orderly() && !model.rebalance_records_locks()
    }

    /// Loads the file of an earlier process. The file's path contains the client ID and the
    /// consumer group, so the caller passes a process that had both.
    pub(crate) fn load_offsets(&mut self, earlier: &Self) {
        if self.broadcasts() && earlier.broadcasts() {
            self.offset_file = earlier.offset_file.clone();
        }
    }

    /// Returns a queue's offset in the local file.
    pub fn saved_offset(&self, queue: MessageQueue) -> Option<i64> {
        self.offset_file.0.as_ref()?.get(&queue).copied()
    }

    /// Writes the offsets to the local file. Returns false in clustering mode, which has none.
    pub(super) fn save_offsets(&mut self) -> bool {
        let Some(file) = &mut self.offset_file.0 else { return false };
        file.extend(&self.offsets);
        true
    }

    /// Drops the messages of a failed concurrent call; RocketMQ only logs a warning. Source:
    /// `ConsumeMessageConcurrentlyService.processConsumeResult`.
    pub(super) fn drop_failed(&mut self, shared: &mut Shared, call: &Call) {
        for message in &call.batch {
            shared.fact(Fact::BroadcastDropped {
                group: self.group,
                client: self.id,
                msg: message.msg,
            });
        }
        self.finish_concurrent(shared, call, &call.batch);
        self.release_thread(shared);
    }
}
