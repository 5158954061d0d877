//! The return of a master. Source: `BrokerPreOnlineService`.

use std::rc::Rc;

use super::wake_at;
use crate::base::ids::BrokerId;
use crate::model::replication::PRE_ONLINE_MS;
use crate::world::World;

impl World {
    fn reachable_slaves(&self, master: BrokerId) -> Vec<BrokerId> {
        self.shared.names.slaves_of(master).filter(|id| self.can_reach(master, *id)).collect()
    }

    /// Connects a broker that has started to its replicas. Returns whether it may register at once.
    pub(in crate::world) fn rejoin(&mut self, id: BrokerId) -> bool {
        let config = self.brokers[id.index()].replica_config(&self.shared);
        for link in &mut self.replication.links {
            link.on_start(id, config.slave_acts_as_master, self.shared.now_ms);
        }
        let waits = config.takes_slave_offsets && !self.reachable_slaves(id).is_empty();
        if waits {
            let until_ms = self.shared.now_ms + PRE_ONLINE_MS;
            self.replication.isolated.insert(id, until_ms);
            wake_at(&mut self.shared, id, until_ms);
        }
        !waits
    }

    /// Ends a master's wait if it is due, by taking its slaves' consumer offsets. Returns whether
    /// the master may now register.
    pub(in crate::world) fn end_isolation(&mut self, id: BrokerId) -> bool {
        let is_due = self.replication.isolated.get(&id) == Some(&self.shared.now_ms);
        if is_due {
            self.replication.isolated.remove(&id);
            for slave in self.reachable_slaves(id) {
                let slave = Rc::clone(&self.brokers[slave.index()]);
                Rc::make_mut(&mut self.brokers[id.index()]).take_offsets(&mut self.shared, &slave);
            }
        }
        is_due
    }

    /// Answers the pulls that a slave held while it acted as master. Source:
    /// `PullRequestHoldService.notifyMasterOnline`.
    pub(in crate::world) fn end_acting(&mut self, master: BrokerId) {
        let slaves: Vec<BrokerId> = self.shared.names.slaves_of(master).collect();
        for slave in slaves {
            Rc::make_mut(&mut self.brokers[slave.index()]).review_holds(&mut self.shared);
        }
    }
}
