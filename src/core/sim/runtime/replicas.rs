//! The masters and slaves of a run, and the settings with which a broker starts.
//!
//! A slave has a [`BrokerId`] of its own. Its queues have its master's, as they have the same
//! `brokerName` in RocketMQ.

use std::collections::BTreeMap;

use crate::base::ids::{BrokerId, Ms};
use crate::model::Version;
use crate::protocol::property::PropertyKind;
use crate::runtime::names::Names;

/// The slaves, and the settings of brokers that differ from the defaults.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Replicas {
    /// The master of each slave.
    masters: BTreeMap<BrokerId, BrokerId>,
    /// The value of each setting, by the time at which it was set.
    settings: BTreeMap<(PropertyKind, Ms), u8>,
}

/// The replication settings of a running broker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplicaConfig {
    /// The number of slaves that must confirm a message before its send succeeds.
    pub required_slaves: usize,
    /// Whether a slave serves pulls. A 4.x slave does so whatever `slaveReadEnable` says.
    pub slave_serves_pulls: bool,
    /// `enableSlaveActingMaster`.
    pub slave_acts_as_master: bool,
    /// Whether a returning master first takes its slaves' consumer offsets.
    pub takes_slave_offsets: bool,
    /// The number of replicas that must grant a lock.
    pub lock_quorum: usize,
}

impl Names {
    pub(crate) fn add_slave(&mut self, slave: BrokerId, master: BrokerId) {
        self.replicas.masters.insert(slave, master);
    }

    pub(crate) fn set_broker_setting(&mut self, kind: PropertyKind, value: u8, now_ms: Ms) {
        self.replicas.settings.insert((kind, now_ms), value);
    }

    /// Returns the master of a slave, or the broker itself if it is a master.
    pub fn master_of(&self, broker: BrokerId) -> BrokerId {
        self.replicas.masters.get(&broker).copied().unwrap_or(broker)
    }

    /// Whether a broker is a slave.
    pub fn is_slave(&self, broker: BrokerId) -> bool {
        self.replicas.masters.contains_key(&broker)
    }

    /// Whether any broker is a slave.
    pub fn has_slaves(&self) -> bool {
        !self.replicas.masters.is_empty()
    }

    /// Iterates over the slaves of a master, in the order of their `brokerId`.
    pub fn slaves_of(&self, master: BrokerId) -> impl Iterator<Item = BrokerId> + '_ {
        self.replicas.masters.iter().filter(move |(_, of)| **of == master).map(|(slave, _)| *slave)
    }

    /// Iterates over a master and its slaves.
    pub fn replicas_of(&self, master: BrokerId) -> impl Iterator<Item = BrokerId> + '_ {
        std::iter::once(master).chain(self.slaves_of(master))
    }

    /// Iterates over the brokers that have queues of their own.
    pub fn masters(&self) -> impl Iterator<Item = BrokerId> + '_ {
        (0..self.brokers.len() as u8).map(BrokerId).filter(|broker| !self.is_slave(*broker))
    }

    /// Returns the number of brokers that have queues of their own.
    pub fn master_count(&self) -> usize {
        self.brokers.len().saturating_sub(self.replicas.masters.len())
    }

    fn broker_setting(&self, kind: PropertyKind, started_ms: Ms) -> usize {
        let set = self.replicas.settings.range((kind, Ms::MIN)..=(kind, started_ms)).next_back();
        set.map_or(kind.descriptor().default as usize, |(_, value)| usize::from(*value))
    }

    /// Whether a broker that starts at this time has `flushDiskType=SYNC_FLUSH`.
    pub fn syncs_flush(&self, started_ms: Ms) -> bool {
        self.broker_setting(PropertyKind::FlushDiskType, started_ms) == 1
    }

    /// Returns the settings of a broker that starts at this time. Source: `CommitLog.handleHA`,
    /// `PullMessageProcessor.rejectRequest`, `BrokerController.start`,
    /// `AdminBrokerProcessor.lockBatchMQ`.
    pub(crate) fn replica_config(&self, version: Version, started_ms: Ms) -> ReplicaConfig {
        let get = |kind: PropertyKind| match version >= kind.descriptor().since {
            true => self.broker_setting(kind, started_ms),
            false => kind.descriptor().default as usize,
        };
        let is_5 = version >= Version(5, 0, 0);
        let waits_for = if is_5 { get(PropertyKind::InSyncReplicas).saturating_sub(1) } else { 1 };
        let (total, acts) =
            (get(PropertyKind::TotalReplicas), get(PropertyKind::ActingMaster) == 1);
        ReplicaConfig {
            required_slaves: if get(PropertyKind::BrokerRole) == 1 { waits_for } else { 0 },
            slave_serves_pulls: !is_5 || get(PropertyKind::SlaveReadEnable) == 1,
            slave_acts_as_master: acts,
            takes_slave_offsets: acts && total > 1,
            lock_quorum: if get(PropertyKind::LockInStrictMode) == 1 { total / 2 + 1 } else { 1 },
        }
    }
}
