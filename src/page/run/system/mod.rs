//! The state of the engine's nodes at one instant, as plain values.
//!
//! [`SystemState`] and the activity's `Past` are the model of the run that the diagram draws. Neither
//! knows a screen, a language or a step, so all screens get the same answers.

mod broker;
mod consumer;
mod process_queue;
mod producer;

use lockstep_sim::base::ids::{
    BrokerId, ClientId, GroupId, MessageQueue, Ms, Party, ProducerId, ProxyId,
};
use lockstep_sim::world::World;

pub(crate) use broker::{BrokerState, LockHolder};
pub(crate) use consumer::{ConsumerState, Liveness, ThreadPool, is_scripted};
pub(crate) use process_queue::{Call, Gate, Hindrance, Renewal, Step};
pub(crate) use producer::ProducerState;

#[derive(Clone, Copy)]
pub(crate) struct SystemState<'a> {
    world: &'a World,
    now_ms: Ms,
}

impl<'a> SystemState<'a> {
    pub(crate) fn new(world: &'a World, now_ms: Ms) -> Self {
        Self { world, now_ms }
    }

    pub(crate) fn broker(self, id: BrokerId) -> BrokerState<'a> {
        BrokerState::new(self, &self.world.brokers[id.index()])
    }

    pub(crate) fn masters(self) -> impl Iterator<Item = BrokerState<'a>> {
        self.world.masters().map(move |node| BrokerState::new(self, node))
    }

    /// Returns the replica that the routes put first for a queue.
    pub(crate) fn serving(self, queue: MessageQueue) -> BrokerState<'a> {
        self.broker(self.world.serving(queue).map_or(queue.broker, |node| node.id))
    }

    pub(crate) fn consumer(self, id: ClientId) -> ConsumerState<'a> {
        ConsumerState::new(self, &self.world.clients[id.index()])
    }

    /// Returns a consumer process, unless it starts later.
    pub(crate) fn started(self, id: ClientId) -> Option<ConsumerState<'a>> {
        Some(ConsumerState::new(self, self.world.clients.get(id.index())?))
    }

    /// Iterates over the consumer processes, including those that have ended.
    pub(crate) fn consumers(self) -> impl ExactSizeIterator<Item = ConsumerState<'a>> {
        self.world.clients.iter().map(move |node| ConsumerState::new(self, node))
    }

    pub(crate) fn members(self, group: GroupId) -> impl Iterator<Item = ConsumerState<'a>> {
        self.consumers().filter(move |consumer| consumer.group == group)
    }

    /// Iterates over the running members of a consumer group that consume a queue.
    pub(crate) fn owners(
        self,
        group: GroupId,
        queue: MessageQueue,
    ) -> impl Iterator<Item = ConsumerState<'a>> {
        self.members(group)
            .filter(move |member| member.is_running() && member.pull_offset(queue).is_some())
    }

    pub(crate) fn producer(self, id: ProducerId) -> ProducerState<'a> {
        ProducerState::new(self, &self.world.producers[id.index()])
    }

    pub(crate) fn producers(self) -> impl Iterator<Item = ProducerState<'a>> {
        self.world.producers.iter().map(move |node| ProducerState::new(self, node))
    }

    /// Iterates over the proxies, each with whether it is running.
    pub(crate) fn proxies(self) -> impl Iterator<Item = (ProxyId, bool)> + 'a {
        self.world.proxies.iter().map(|proxy| (proxy.id, proxy.up))
    }

    /// Returns the proxy through which a client connects.
    pub(crate) fn proxy_of(self, party: Party) -> Option<ProxyId> {
        match party {
            Party::Client(id) => self.consumer(id).proxy(),
            Party::Producer(id) => self.producer(id).proxy(),
            Party::Broker(_) | Party::Proxy(_) => None,
        }
    }

    /// Whether an outage or a partition separates a client from a broker.
    pub(crate) fn is_separated(self, client: Party, broker: BrokerId) -> bool {
        let net = &self.world.shared.net;
        let proxy = self.proxy_of(client);
        let last_hop = proxy.map_or(client, Party::Proxy);
        let lacks_proxy = proxy
            .is_some_and(|id| !self.world.proxies[id.index()].up || net.is_cut(client, last_hop));

        lacks_proxy || !self.broker(broker).is_up || net.is_cut(last_hop, Party::Broker(broker))
    }

    /// Returns the masters from which a client is separated.
    pub(crate) fn unreachable(self, client: Party) -> Vec<BrokerId> {
        self.world.shared.names.masters().filter(|id| self.is_separated(client, *id)).collect()
    }

    /// Returns the first node that a party connects to and is partitioned from.
    pub(crate) fn partitioned_from(self, party: Party) -> Option<Party> {
        let shared = &self.world.shared;
        let is_cut = |peer: &Party| shared.net.is_cut(party, *peer);
        match self.proxy_of(party) {
            Some(proxy) => Some(Party::Proxy(proxy)).filter(is_cut),
            None => shared.names.masters().map(Party::Broker).find(is_cut),
        }
    }
}
