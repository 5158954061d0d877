//! The data that a power loss or the loss of a disk destroys.
//!
//! A message that a slave has stays readable while its master is down. Replication never runs from
//! slave to master, so it is lost when the master returns without it.

use std::rc::Rc;

use crate::base::ids::{BrokerId, RecordId};
use crate::protocol::detail::Detail;
use crate::protocol::fact::BrokerStop;
use crate::world::commands::Applied;
use crate::world::World;

/// The data that a stopped master no longer has.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Loss {
    /// The records from this one on.
    Unflushed(u32),
    /// All its files.
    Disk,
}

impl World {
    /// Whether any broker has lost its disk.
    pub fn has_lost_disk(&self) -> bool {
        self.replication.has_lost_disk
    }

    /// Whether a slave has messages that its master has lost. It then misses the master's new
    /// messages at those positions.
    pub fn has_diverged(&self, slave: BrokerId) -> bool {
        self.replication.links.iter().any(|link| link.slave == slave && link.has_diverged())
    }

    /// Returns the number of leading records of a master that are also on a slave's disk.
    fn replicated_records(&self, master: BrokerId) -> u32 {
        let links = self.replication.links.iter().filter(|link| link.master == master);
        links.map(|link| link.common).max().unwrap_or(0)
    }

    /// Applies a stop to the replication state. Returns the number of records that the broker keeps
    /// while it is down.
    pub(in crate::world) fn prepare_stop(&mut self, id: BrokerId, how: BrokerStop) -> u32 {
        let broker = &self.brokers[id.index()];
        let stored = broker.store.record_count() as u32;
        let is_power_loss = how == BrokerStop::PowerLoss;
        let flushed = if is_power_loss { broker.flushed_records(&self.shared) } else { stored };
        for link in &mut self.replication.links {
            link.on_stop(id, how, self.shared.now_ms);
            if link.slave == id {
                link.rewind(stored.saturating_sub(flushed));
            }
        }
        self.drop_sends(id, how);
        if self.replication.is_used {
            self.replication.isolated.remove(&id);
        }
        let replicated = self.replicated_records(id);
        if replicated > flushed {
            self.replication.losses.insert(id, Loss::Unflushed(flushed));
        }
        flushed.max(replicated)
    }

    /// Stops a broker as a power loss does, unless it is down, and destroys its files.
    pub(super) fn lose_disk(&mut self, name: &str) -> Applied {
        let id = self.broker(Some(name))?;
        if self.brokers[id.index()].up {
            self.stop_broker(Some(name), BrokerStop::PowerLoss)?;
        }
        self.note(Detail::DiskLost(id));
        self.replication.has_lost_disk = true;
        if self.shared.names.is_slave(id) {
            Rc::make_mut(&mut self.brokers[id.index()]).replace_disk();
            let links = self.replication.links.iter_mut();
            links.filter(|link| link.slave == id).for_each(|link| link.rewind(u32::MAX));
        } else {
            self.replication.losses.insert(id, Loss::Disk);
        }
        let master = self.shared.names.master_of(id);
        self.discard_lost(master, self.replicated_records(master));
        Ok(())
    }

    /// Discards the records that a stopped master has lost, apart from the first `spared`.
    fn discard_lost(&mut self, master: BrokerId, spared: u32) {
        let kept = match self.replication.losses.get(&master) {
            None => return,
            Some(Loss::Unflushed(flushed)) => *flushed,
            Some(Loss::Disk) => 0,
        };
        let broker = Rc::make_mut(&mut self.brokers[master.index()]);
        let first = kept.max(spared).max(broker.store.first_record());
        broker.discard_from(&mut self.shared, RecordId(first));
        for link in self.replication.links.iter_mut().filter(|link| link.master == master) {
            link.common = link.common.min(kept.max(spared));
        }
    }

    /// Completes the loss of a master that is about to start.
    pub(in crate::world) fn prepare_start(&mut self, id: BrokerId) {
        self.discard_lost(id, 0);
        if self.replication.losses.remove(&id) == Some(Loss::Disk) {
            self.note(Detail::DiskLost(id));
            Rc::make_mut(&mut self.brokers[id.index()]).replace_disk();
        }
    }
}
