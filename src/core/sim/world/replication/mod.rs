//! Master/slave replication: everything that involves more than one replica.
//!
//! [`Packet`] and [`Event`] are closed types, so replicas exchange no packets. The world carries
//! data from one to the other after each event, with the network's latencies and partitions.

mod link;
mod locks;
mod loss;
mod rejoin;
mod sends;

use std::collections::BTreeMap;
use std::rc::Rc;

use link::Link;
use loss::Loss;
use sends::HeldSend;

use super::commands::{unknown, Applied};
use super::World;
use crate::base::chunked_log::ChunkedLog;
use crate::base::ids::{BrokerId, MessageQueue, Ms, Party};
use crate::nodes::broker::Broker;
use crate::protocol::command::Refusal;
use crate::protocol::detail::{Detail, SendStatus};
use crate::protocol::event::{BrokerTimer, Event, Packet};
use crate::protocol::property::{Owner, Property};
use crate::runtime::shared::Shared;

/// The state of replication.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Replication {
    /// Whether the run has a slave, a setting of brokers or a lost disk.
    pub is_used: bool,
    has_lost_disk: bool,
    /// One for each slave.
    links: Vec<Link>,
    /// The sends whose responses wait for slaves, oldest first.
    held: Vec<HeldSend>,
    /// The statuses of the responses that are on their way, by receiver and request.
    statuses: BTreeMap<(Party, u32), SendStatus>,
    /// The data that a stopped master has lost, but that a slave still has.
    losses: BTreeMap<BrokerId, Loss>,
    /// The masters that have started but wait for their slaves, each with the end of the wait.
    isolated: BTreeMap<BrokerId, Ms>,
    /// The details of events, by event number.
    details: ChunkedLog<(u32, Detail)>,
}

impl Replication {
    /// Estimates the memory of a clone, in bytes.
    pub fn clone_bytes(&self) -> usize {
        self.details.clone_bytes() + size_of_val(&*self.held)
    }
}

/// Makes sure that an event runs at this time. The timer does nothing unless a route expires.
fn wake_at(shared: &mut Shared, broker: BrokerId, at_ms: Ms) {
    if at_ms > shared.now_ms {
        shared.at(at_ms, Event::Broker(broker, BrokerTimer::RouteExpiry));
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

    /// Returns the detail of a past event, if it has one.
    pub fn detail(&self, event: u32) -> Option<Detail> {
        let log = &self.replication.details;
        let (mut low, mut high) = (0, log.len());
        while low < high {
            let middle = (low + high) / 2;
            let (own, detail) = *log.get(middle)?;
            match own.cmp(&event) {
                std::cmp::Ordering::Less => low = middle + 1,
                std::cmp::Ordering::Equal => return Some(detail),
                std::cmp::Ordering::Greater => high = middle,
            }
        }
        None
    }

    /// Gives the current event a detail. An event holds only one, so a debug build panics if it
    /// already has another.
    fn note(&mut self, detail: Detail) {
        let log = &mut self.replication.details;
        match log.len().checked_sub(1).and_then(|last| log.get(last)) {
            Some(&(event, first)) if event == self.events => {
                debug_assert_eq!(first, detail, "event {event} would drop its second detail");
            }
            _ => log.push((self.events, detail)),
        }
    }

    /// Looks up a broker that is not a slave; None selects the first.
    pub(super) fn master(&self, name: Option<&str>) -> Result<BrokerId, Refusal> {
        let id = self.broker(name)?;
        match self.shared.names.is_slave(id) {
            true => Err(unknown("master", name.unwrap_or_default())),
            false => Ok(id),
        }
    }

    pub(super) fn set_property(&mut self, property: Property) -> Applied {
        match &property {
            Property::Slave { name, master, lag_ms } => self.add_slave(name, master, *lag_ms)?,
            Property::DiskLost { broker } => self.lose_disk(broker)?,
            _ => {}
        }
        let owner = property.kind().descriptor().owner;
        self.replication.is_used |= matches!(owner, Owner::Broker | Owner::Brokers);
        Rc::make_mut(&mut self.shared.names).set_property(property, self.shared.now_ms);
        Ok(())
    }

    fn add_slave(&mut self, name: &str, master: &str, lag_ms: Ms) -> Applied {
        let master = self.master(Some(master))?;
        let slave = self.add_broker(name, Some(master))?;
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

    /// Returns the detail that an event will have.
    pub(super) fn detail_of(&mut self, event: &Event) -> Option<Detail> {
        let request = match *event {
            Event::Arrival { to, packet: Packet::Sent { token, .. }, .. } => (to, token),
            Event::TimedOut { party, token, .. } if self.holds_send(party, token) => {
                return Some(Detail::AwaitedSlaves);
            }
            Event::TimedOut { party, token, .. } => (party, token),
            Event::Arrival { from: Party::Broker(id), .. }
            | Event::Arrival { to: Party::Broker(id), .. } => {
                return self.shared.names.is_slave(id).then_some(Detail::AtSlave(id));
            }
            _ => return None,
        };
        let status = self.replication.statuses.remove(&request)?;
        // A response that was lost tells the producer nothing.
        let is_known =
            matches!(event, Event::Arrival { .. }) || status == SendStatus::InSyncReplicasNotEnough;
        is_known.then_some(Detail::SendStatus(status))
    }

    /// Records the detail of the current event if the event has facts.
    pub(super) fn record_detail(&mut self, detail: Option<Detail>) {
        if let Some(detail) = detail.filter(|_| !self.shared.facts.is_empty()) {
            self.note(detail);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{Model, Version};

    const FIRST: Detail = Detail::DiskLost(BrokerId(0));

    #[test]
    fn an_event_may_repeat_its_detail_and_the_next_event_may_have_another() {
        let mut world = World::new(1, Model::of(Version(5, 3, 0)));
        world.note(FIRST);
        world.note(FIRST);
        world.begin_event(0);
        world.note(Detail::AwaitedSlaves);
        assert_eq!(
            [0, 1].map(|event| world.detail(event)),
            [FIRST, Detail::AwaitedSlaves].map(Some)
        );
    }

    #[test]
    #[cfg(debug_assertions)]
    #[should_panic(expected = "would drop its second detail")]
    fn a_second_detail_of_one_event_fails_the_assertion() {
        let mut world = World::new(1, Model::of(Version(5, 3, 0)));
        world.note(FIRST);
        world.note(Detail::AwaitedSlaves);
    }
}
