//! The data that a power loss or the loss of a disk destroys.
//!
//! A message that a slave has stays readable while its master is down. Replication never runs from
//! slave to master, so it is lost when the master returns without it.

use std::rc::Rc;

use crate::base::ids::{BrokerId, RecordId};
use crate::protocol::fact::{BrokerStop, Disk, Loss};
use crate::world::World;

/// The data that a stopped master no longer has.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum PendingLoss {
    /// The records from this one on.
    Unflushed(u32),
    /// All its files.
    Disk,
}

impl World {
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
        let flushed =
            if how.is_host_failure() { broker.flushed_records(&self.shared) } else { stored };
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
            self.replication.losses.insert(id, PendingLoss::Unflushed(flushed));
        }
        flushed.max(replicated)
    }

    /// Destroys the files of a broker that is down.
    pub(in crate::world) fn lose_disk(&mut self, id: BrokerId) {
        self.replication.is_used = true;
        if self.shared.names.is_slave(id) {
            Rc::make_mut(&mut self.brokers[id.index()]).replace_disk();
            let links = self.replication.links.iter_mut();
            links.filter(|link| link.slave == id).for_each(|link| link.rewind(u32::MAX));
        } else {
            self.replication.losses.insert(id, PendingLoss::Disk);
        }
        let master = self.shared.names.master_of(id);
        self.discard_lost(
            master,
            self.replicated_records(master),
            Loss::Disk { broker: id, on_restart: false },
        );
    }

    /// Discards the records that a stopped master has lost, apart from the first `spared`.
    fn discard_lost(&mut self, master: BrokerId, spared: u32, loss: Loss) {
        let kept = match self.replication.losses.get(&master) {
            None => return,
            Some(PendingLoss::Unflushed(flushed)) => *flushed,
            Some(PendingLoss::Disk) => 0,
        };
        let broker = Rc::make_mut(&mut self.brokers[master.index()]);
        let first = kept.max(spared).max(broker.store.first_record());
        broker.discard_from(&mut self.shared, RecordId(first), loss);
        for link in self.replication.links.iter_mut().filter(|link| link.master == master) {
            link.common = link.common.min(kept.max(spared));
        }
    }

    /// Completes the loss of a master that is about to start, and returns the disk that it starts with.
    pub(in crate::world) fn prepare_start(&mut self, id: BrokerId) -> Disk {
        let is_empty = self.replication.losses.get(&id) == Some(&PendingLoss::Disk);
        let loss = if is_empty { Loss::Disk { broker: id, on_restart: true } } else { Loss::Power };
        self.discard_lost(id, 0, loss);
        self.replication.losses.remove(&id);

        if !is_empty {
            return Disk::Own;
        }
        Rc::make_mut(&mut self.brokers[id.index()]).replace_disk();
        Disk::Replacement
    }
}
