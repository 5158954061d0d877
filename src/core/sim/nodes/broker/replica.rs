//! A broker as a replica: copying another's commit log and offsets, the pulls that a slave serves,
//! and the loss of its disk.

use std::ops::Range;
use std::rc::Rc;

use super::read::{GetStatus, Read};
use super::{Broker, Pull, Store};
use crate::base::ids::{MessageQueue, Party, RecordId};
use crate::model::Version;
use crate::model::replication::REPEATED_PULL_MS;
use crate::protocol::event::{Packet, PullStatus};
use crate::protocol::fact::RequestKind;
use crate::runtime::replicas::ReplicaConfig;
use crate::runtime::shared::Shared;

impl Broker {
    /// Returns the replication settings with which it last started.
    pub fn replica_config(&self, shared: &Shared) -> ReplicaConfig {
        shared.names.replica_config(shared.model.version, self.started_ms)
    }

    /// Whether it is the slave that the routes name in place of its master. Source:
    /// `RouteInfoManager.pickupTopicRouteData`.
    pub fn acts_as_master(&self, shared: &Shared) -> bool {
        let mut replicas = shared.names.replicas_of(shared.names.master_of(self.id));
        shared.names.is_slave(self.id)
            && self.replica_config(shared).slave_acts_as_master
            && replicas.find(|replica| shared.name_server.lists(*replica)) == Some(self.id)
    }

    /// Whether consumers can ask it for the lock of a queue: it is running, and is the queue's master
    /// or acts as one.
    pub fn serves_lock(&self, shared: &Shared, queue: MessageQueue) -> bool {
        self.up && (self.id == queue.broker || self.acts_as_master(shared))
    }

    /// Appends records of its master's commit log. After the master has lost messages, it reuses
    /// queue offsets that the slave already has, and such a record is not indexed. Source:
    /// `DefaultHAClient.dispatchReadRequest`, `ConsumeQueue.putMessagePositionInfo`.
    pub(crate) fn copy_records(&mut self, shared: &mut Shared, master: &Broker, ids: Range<u32>) {
        for record in ids.filter_map(|id| master.store.record(RecordId(id))) {
            let queue = MessageQueue { topic: record.topic, broker: master.id, id: record.queue };
            let entry = master.store.queue(queue).and_then(|index| index.get(record.offset));
            if let Some(entry) = entry.filter(|_| self.store.range(queue).1 == record.offset) {
                self.store.append(*record, entry.tags_code);
            }
        }
        self.review_holds(shared);
    }

    /// Takes the master's newest commit log file, which is where an empty slave begins. Source:
    /// `DefaultHAConnection.WriteSocketService`.
    pub(crate) fn copy_newest_file(&mut self, master: &Broker) {
        self.store = master.store.clone();
        while self.store.delete_oldest_segment().is_some() {}
        self.store.correct_min_offsets();
    }

    /// Deletes the commit log files before a record, as its own cleaner would.
    pub(crate) fn delete_files_before(&mut self, record: u32) {
        while self.store.first_record() < record && self.store.delete_oldest_segment().is_some() {}
        self.store.correct_min_offsets();
    }

    /// Overwrites its consumer offsets with its master's, even if those are older, and persists
    /// them. Source: `SlaveSynchronize.syncConsumerOffset`.
    pub(crate) fn copy_offsets(&mut self, master: &Broker) {
        self.offsets.extend(&master.offsets);
        self.write_offsets();
    }

    /// Takes a slave's consumer offsets when it returns. Source:
    /// `BrokerPreOnlineService.syncMetadataReverse`.
    pub(crate) fn take_offsets(&mut self, shared: &mut Shared, slave: &Broker) {
        for ((group, queue), offset) in &slave.offsets {
            self.commit_offset(shared, *group, *queue, *offset);
        }
        self.write_offsets();
    }

    /// Rejects a pull if it is a slave that serves none.
    pub(super) fn rejects_pull(&self, shared: &mut Shared, pull: &Pull) -> bool {
        let rejects =
            shared.names.is_slave(self.id) && !self.replica_config(shared).slave_serves_pulls;
        if rejects {
            let nothing = Read::nothing(pull.offset, GetStatus::OffsetOverflowOne, pull.offset);
            self.answer_pull(shared, pull, Read { status: PullStatus::Busy, ..nothing });
        }
        rejects
    }

    /// Makes the consumer repeat a pull that found nothing, if it is a slave that does so. A slave
    /// never corrects an offset, and in 5.x it holds pulls only while it acts as master. Source:
    /// `PullMessageProcessor.composeResponseHeader`, `DefaultMessageStore.nextOffsetCorrection`.
    pub(super) fn bounces_pull(&self, shared: &mut Shared, pull: &Pull, read: &Read) -> bool {
        let holds = || shared.model.version < Version(5, 0, 0) || self.acts_as_master(shared);
        let bounces = match read.status {
            _ if !shared.names.is_slave(self.id) => false,
            PullStatus::OffsetMoved => true,
            PullStatus::NotFound => !holds(),
            _ => false,
        };
        if bounces && !pull.gone {
            let packet = Packet::Pulled {
                token: pull.rpc.token,
                queue: pull.queue,
                status: PullStatus::RetryImmediately,
                next_offset: pull.offset,
                messages: Vec::new(),
            };
            let client = Party::Client(pull.client);
            shared.give_up(client, pull.rpc, RequestKind::Pull);
            shared.send_slowly(self.party(), client, REPEATED_PULL_MS, packet);
        }
        bounces
    }

    /// Gives a stopped broker an empty disk. Its topics and its configuration are restored.
    pub(crate) fn replace_disk(&mut self) {
        let mut store = Store::default();
        store.segment_bytes = self.store.segment_bytes;
        *self = Self {
            up: false,
            stopped: self.stopped,
            route_expiry_ms: self.route_expiry_ms,
            store,
            persisted_offsets: Rc::default(),
            clock_ahead_ms: self.clock_ahead_ms,
            configured_table: self.configured_table.clone(),
            offset_changes: self.offset_changes.clone(),
            ..Self::new(self.id, self.started_ms)
        };
    }
}
