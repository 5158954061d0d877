//! Changes to the brokers' flush mode and replication.

use std::iter::repeat_n;

use lockstep_sim::base::ids::BrokerId;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::property::{Property, PropertyKind};

use super::{Candidate, Scope};
use crate::counterfactual::Change;
use crate::diagnose::RemedyKind as Kind;

/// The smallest number of replicas of which a majority survives the loss of one.
const QUORUM_REPLICAS: usize = 3;

fn setting(kind: PropertyKind, value: usize) -> Command {
    Command::Set(Property::BrokerSetting { kind, value: value as u8 })
}

fn from_start(commands: impl IntoIterator<Item = Command>) -> Option<Change> {
    Some(Change::From { at_ms: 0, commands: commands.into_iter().collect() })
}

pub(super) fn sync_flush() -> Candidate {
    Kind::SyncFlush.by([from_start([setting(PropertyKind::FlushDiskType, 1)])])
}

pub(super) fn slave_reads() -> Candidate {
    Kind::SlaveReads.by([from_start([setting(PropertyKind::SlaveReadEnable, 1)])])
}

impl Scope<'_> {
    fn has_setting(&self, kind: PropertyKind) -> bool {
        self.run.world.shared.model.version >= kind.descriptor().since
    }

    /// Since 5.0.0, a master waits only if `inSyncReplicas` is above 1. The value is
    /// `totalReplicas`, or 0 in a release without it. Source: `CommitLog.handleHA`.
    pub(super) fn sync_master(&self, master: BrokerId) -> Candidate {
        let role = setting(PropertyKind::BrokerRole, 1);
        if !self.has_setting(PropertyKind::InSyncReplicas) {
            return Kind::SyncMaster.by([from_start([role])]);
        }

        let replicas = self.run.world.shared.names.replicas_of(master).count();
        let change = from_start([
            role,
            setting(PropertyKind::TotalReplicas, replicas),
            setting(PropertyKind::InSyncReplicas, 2),
        ]);
        Kind::SyncMaster.with([(replicas as i64, change)])
    }

    /// The value is `totalReplicas`.
    pub(super) fn acting_master(&self, master: BrokerId) -> Candidate {
        let replicas = self.run.world.shared.names.replicas_of(master).count();
        let change = from_start([
            setting(PropertyKind::ActingMaster, 1),
            setting(PropertyKind::SlaveReadEnable, 1),
            setting(PropertyKind::TotalReplicas, replicas),
        ]);
        let change = change.filter(|_| self.has_setting(PropertyKind::ActingMaster));
        Kind::ActingMaster.with([(replicas as i64, change)])
    }

    /// Gives every master the slaves that a majority needs. A broker asks them only with
    /// `enableSlaveActingMaster`. The value is `totalReplicas`.
    pub(super) fn strict_locks(&self) -> Candidate {
        let names = &self.run.world.shared.names;
        let count = |master| names.replicas_of(master).count();
        let replicas = names.masters().map(count).fold(QUORUM_REPLICAS, usize::max);
        let is_free = |name: &String| names.party(name).is_none() && names.group(name).is_none();
        let free_names = (1..).map(|number| format!("s{number}")).filter(is_free);
        let masters = names.masters().flat_map(|master| repeat_n(master, replicas - count(master)));
        let slaves = masters.zip(free_names).map(|(master, name)| Command::AddSlave {
            name,
            master: names.brokers[master.index()].clone(),
            lag_ms: 0,
        });
        let settings = [
            setting(PropertyKind::ActingMaster, 1),
            setting(PropertyKind::LockInStrictMode, 1),
            setting(PropertyKind::TotalReplicas, replicas),
        ];
        let change = from_start(settings.into_iter().chain(slaves));
        let change = change.filter(|_| self.has_setting(PropertyKind::LockInStrictMode));
        Kind::StrictLocks.with([(replicas as i64, change)])
    }
}
