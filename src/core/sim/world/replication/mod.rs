//! Master/slave replication: everything that involves more than one replica.
//!
//! Replicas exchange no packets. The world carries data from one to the other after each event,
//! with the network's latencies and partitions.

mod link;
mod locks;
mod loss;
mod rejoin;
mod sends;

use std::collections::BTreeMap;
use std::rc::Rc;

use link::Link;
use loss::PendingLoss;
use sends::HeldSend;

use super::World;
use super::commands::{Applied, unknown};
use crate::base::ids::{BrokerId, MessageQueue, Ms, Party};
use crate::nodes::broker::Broker;
use crate::protocol::command::Refusal;
use crate::protocol::event::{BrokerTimer, Event, Packet};
use crate::protocol::property::{Owner, Property};
use crate::runtime::shared::Shared;

/// The state of replication.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Replication {
    /// Whether the run has a slave, a setting of brokers or a lost disk.
    pub is_used: bool,
    /// One for each slave.
    links: Vec<Link>,
    /// The sends whose responses wait for slaves, oldest first.
    held: Vec<HeldSend>,
    /// The data that a stopped master has lost, but that a slave still has.
    losses: BTreeMap<BrokerId, PendingLoss>,
    /// The masters that have started but wait for their slaves, each with the end of the wait.
    isolated: BTreeMap<BrokerId, Ms>,
}

impl Replication {
    /// Estimates the memory of a clone, in bytes.
    pub(crate) fn clone_bytes(&self) -> usize {
        size_of_val(&*self.held)
    }
}

/// Makes sure that replication advances at this time.
fn wake_at(shared: &mut Shared, broker: BrokerId, at_ms: Ms) {
    if at_ms > shared.now_ms {
        shared.at(at_ms, Event::Broker(broker, BrokerTimer::Replicate));
    }
}

impl World {
    /// Iterates over the brokers that have queues of their own.
    pub fn masters(&self) -> impl DoubleEndedIterator<Item = &Rc<Broker>> + Clone {
        self.brokers.iter().filter(|broker| !self.shared.names.is_slave(broker.id))
    }

    /// Returns the replica that the name server's routes put first for a queue: its master, or a
    /// slave while the master is not listed.
    pub fn serving(&self, queue: MessageQueue) -> Option<&Broker> {
        let mut replicas = self.shared.names.replicas_of(queue.broker);
        let listed = replicas.find(|replica| self.shared.name_server.lists(*replica));
        self.brokers.get(listed.unwrap_or(queue.broker).index()).map(|broker| &**broker)
    }

    /// Returns the slave that sends or receives the packet of an event.
    pub(super) fn slave_of(&self, event: &Event) -> Option<BrokerId> {
        let (Event::Arrival { from: Party::Broker(id), .. }
        | Event::Arrival { to: Party::Broker(id), .. }) = *event
        else {
            return None;
        };
        self.shared.names.is_slave(id).then_some(id)
    }

    /// Looks up a broker that is not a slave; None selects the first.
    pub(super) fn master(&self, name: Option<&str>) -> Result<BrokerId, Refusal> {
        let id = self.broker(name)?;
        match self.shared.names.is_slave(id) {
            true => Err(unknown("master", name.unwrap_or_default())),
            false => Ok(id),
        }
    }

    pub(super) fn set_property(&mut self, property: Property) {
        self.replication.is_used |= property.kind().descriptor().owner == Owner::Brokers;
        Rc::make_mut(&mut self.shared.names).set_property(property, self.shared.now_ms);
    }

    pub(super) fn add_slave(&mut self, name: &str, master: &str, lag_ms: Ms) -> Applied {
        let master = self.master(Some(master))?;
        let slave = self.add_broker(name, Some(master))?;
        self.replication.is_used = true;
        self.replication.links.push(Link::new(master, slave, lag_ms, self.shared.now_ms));
        Ok(())
    }

    /// Whether two replicas can exchange data.
    fn can_reach(&self, a: BrokerId, b: BrokerId) -> bool {
        self.brokers[a.index()].up
            && self.brokers[b.index()].up
            && !self.shared.net.is_cut(Party::Broker(a), Party::Broker(b))
    }

    /// Advances replication to the current time.
    pub(super) fn replicate(&mut self) {
        let mut links = std::mem::take(&mut self.replication.links);
        for link in &mut links {
            link.advance(self);
        }
        self.replication.links = links;
        self.release_sends();
    }

    /// Delivers a packet to a running broker.
    pub(super) fn arrive_at_replica(&mut self, id: BrokerId, from: Party, packet: Packet) {
        let config = self.brokers[id.index()].replica_config(&self.shared);
        match (from, &packet) {
            _ if config.required_slaves > 0 && packet.sent_messages().is_some() => {
                self.on_replicated_send(id, from, &packet, config);
            }
            (Party::Client(client), Packet::Lock { rpc, group, queues })
                if config.lock_quorum > 1 =>
            {
                self.lock_strictly(id, (client, *rpc), *group, queues, config.lock_quorum);
            }
            _ => {
                if config.lock_quorum > 1 {
                    self.forward_unlock(id, from, &packet);
                }
                let broker = Rc::make_mut(&mut self.brokers[id.index()]);
                broker.on_packet(&mut self.shared, from, packet);
            }
        }
    }
}
