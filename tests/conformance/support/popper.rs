//! A POP client that talks directly to the broker.

use std::rc::Rc;

use lockstep_sim::base::ids::{BrokerId, GroupId, Ms, Party, ProxyId, TopicId};
use lockstep_sim::nodes::broker::pop::OrderRules;
use lockstep_sim::protocol::event::{Event, Packet, Rpc};
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::pop::PopFact;
use lockstep_sim::protocol::pop_packet::{Handle, InitMode, PopPacket, PopRequest};

use crate::suite::support::case::Trouble;
use crate::suite::support::fixture::{TOPIC, ZERO_MS};
use crate::suite::support::run::Run;

const ME: Party = Party::Proxy(ProxyId(0));
const INVISIBLE_MS: Ms = 60_000;

/// The client.
pub(crate) struct Popper {
    pub run: Run,
    ordered: bool,
    tokens: u32,
}

impl Popper {
    pub(crate) fn new(run: Run, ordered: bool) -> Self {
        Self { run, ordered, tokens: 1_000_000 }
    }

    fn rpc(&mut self) -> Rpc {
        self.tokens += 1;
        Rpc { token: self.tokens, deadline_ms: Ms::MAX, connection: 0 }
    }

    fn arrive(&mut self, packet: PopPacket) -> Result<(), Trouble> {
        let (to, packet) = (Party::Broker(BrokerId(0)), Packet::Pop(packet));
        let at_ms = self.run.world.now_ms();
        self.run.world.shared.agenda.schedule(at_ms, Event::Arrival { from: ME, to, packet });
        self.run.until(at_ms - ZERO_MS)
    }

    /// Pops up to `max` messages of queue 0 and returns them with their receipt handles.
    pub(crate) fn pop(&mut self, max: u32) -> Result<Vec<Handle>, Trouble> {
        let rpc = self.rpc();
        let topic = self.run.world.shared.names.topic(TOPIC).unwrap_or(TopicId(u16::MAX));
        let born_ms = self.run.world.now_ms();
        let request = PopRequest {
            from: ME,
            rpc,
            group: GroupId(0),
            topic,
            queue: Some(0),
            max,
            invisible_ms: INVISIBLE_MS,
            born_ms,
            poll_ms: 0,
            ordered: self.ordered,
            attempt: None,
            init: InitMode::Max,
            tags: Rc::from([]),
        };
        let known = self.run.facts.len();
        self.arrive(PopPacket::Pop(Rc::new(request)))?;
        let ordered = self.ordered;
        let popped = self.run.facts[known..].iter().filter_map(|(_, fact)| match *fact {
            Fact::Pop(PopFact::Popped { queue, offset, msg, until_ms, .. }) => Some(Handle {
                queue,
                offset: i64::from(offset),
                pop_ms: until_ms - INVISIBLE_MS,
                invisible_ms: INVISIBLE_MS,
                start_offset: i64::from(offset),
                msg,
                ordered,
                ahead_ms: 0,
            }),
            _ => None,
        });
        Ok(popped.collect())
    }

    /// Acknowledges.
    pub(crate) fn ack(&mut self, handles: &[Handle]) -> Result<(), Trouble> {
        for handle in handles {
            let rpc = self.rpc();
            let (group, handle) = (GroupId(0), std::rc::Rc::new(*handle));
            self.arrive(PopPacket::Settle { rpc, group, handle, change_ms: None })?;
        }
        Ok(())
    }

    /// Whether a message in flight blocks queue 0.
    pub(crate) fn blocked(&self) -> bool {
        let world = &self.run.world;
        let Some(broker) = world.brokers.first() else { return false };
        let rules = OrderRules::of(world.shared.model.version);
        let key = (GroupId(0), self.run.queue(0));
        let mut order = broker.pop.order.clone();
        order.check_block(rules, key, None, INVISIBLE_MS, world.now_ms()).is_some()
    }
}
