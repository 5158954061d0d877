//! The choice between a master and its slaves (`MQClientInstance.brokerAddrTable`).

use std::collections::BTreeMap;

use super::{Client, Pending};
use crate::base::ids::BrokerId;
use crate::runtime::shared::Shared;

/// The replicas that the last route listed, for each master that has slaves.
pub(super) type Addresses = BTreeMap<BrokerId, Listed>;

/// The listed replicas of one master.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Listed {
    /// In the order of their `brokerId`.
    replicas: Vec<BrokerId>,
    /// Whether the first has `brokerId` 0: it is the master, or a slave that acts as master.
    has_master: bool,
}

/// The replicas that may receive a request. Source:
/// `MQClientInstance.findBrokerAddressInSubscribe`, `findBrokerAddressInPublish`.
#[derive(Clone, Copy)]
pub(super) struct Target {
    accepts_slave: bool,
    /// Whether the consumer first reads the route if it knows no master.
    reads_route: bool,
}

impl Target {
    pub(super) const MASTER: Self = Self { accepts_slave: false, reads_route: false };

    pub(super) fn any(reads_route: bool) -> Self {
        Self { accepts_slave: true, reads_route }
    }

    /// Returns the target of a request; `None` if the request already names a replica.
    pub(super) fn of(shared: &Shared, request: &Pending) -> Option<Self> {
        Some(match request {
            Pending::Beat { .. } | Pending::StopLeave(_) => return None,
            Pending::RoundMembers(_) | Pending::Pull { .. } => Self::any(false),
            Pending::Offset { .. } => Self::any(shared.model.reads_route_to_query()),
            Pending::MaxOffset { .. } => Self { reads_route: true, ..Self::MASTER },
            Pending::RoundLock(_)
            | Pending::Renew { .. }
            | Pending::Relock { .. }
            | Pending::StopUnlock(_)
            | Pending::OrderlyBack
            | Pending::ConcurrentBack { .. }
            | Pending::ExpiredBack { .. } => Self::MASTER,
        })
    }
}

impl Client {
    /// Reads the addresses. A master without any listed replica keeps those it had.
    pub(super) fn read_addresses(&mut self, shared: &Shared) {
        let (names, server) = (&shared.names, &shared.name_server);
        for master in names.masters().filter(|master| names.slaves_of(*master).next().is_some()) {
            let replicas: Vec<_> = names.replicas_of(master).filter(|r| server.lists(*r)).collect();
            if let Some(first) = replicas.first() {
                let config = names.replica_config(shared.model.version, server.since_ms(*first));
                let has_master = *first == master || config.slave_acts_as_master;
                self.addresses.insert(master, Listed { replicas, has_master });
            }
        }
    }

    /// Returns the replica that receives a request about a master's queues, if one is known.
    pub(super) fn address(
        &mut self,
        shared: &mut Shared,
        master: BrokerId,
        target: Target,
    ) -> Option<BrokerId> {
        if target.reads_route && self.locks_at(master).is_none() {
            self.read_routes(shared);
        }
        match target.accepts_slave {
            true => Some(self.pulls_from(master)),
            false => self.locks_at(master),
        }
    }

    /// Returns the replica from which it pulls a master's queues.
    pub fn pulls_from(&self, master: BrokerId) -> BrokerId {
        let listed = self.addresses.get(&master);
        listed.and_then(|listed| listed.replicas.first().copied()).unwrap_or(master)
    }

    /// Returns the replica at which it locks a master's queues; `None` if its route has only slaves.
    pub fn locks_at(&self, master: BrokerId) -> Option<BrokerId> {
        let has_master = self.addresses.get(&master).is_none_or(|listed| listed.has_master);
        has_master.then(|| self.pulls_from(master))
    }

    /// Iterates over the masters and slaves in its routes.
    pub(super) fn replicas(&self) -> impl Iterator<Item = BrokerId> + '_ {
        self.brokers().flat_map(|master| {
            let listed = self.addresses.get(&master).map(|listed| &listed.replicas);
            listed.into_iter().flatten().copied().chain(listed.is_none().then_some(master))
        })
    }
}
