//! A proxy: the brokers' front end for gRPC clients. It validates and forwards requests, selects
//! queues, caches metadata, and keeps push consumers' messages invisible while they are handled.

mod ack;
mod cache;
mod clients;
mod receive;
mod relay;
mod renew;
mod send;
mod transaction;
pub mod validate;

use std::collections::BTreeMap;
use std::rc::Rc;

pub use cache::{Cached, Caches, GroupConfig, Route};
pub use clients::Registered;
pub use receive::{Filtered, filter};
use relay::{Relay, RelayKind};
pub use renew::{TrackKey, Tracked};
use transaction::HalfLocation;

use crate::base::MAP_ENTRY_BYTES;
use crate::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId, Party, ProxyId, TopicId};
use crate::base::token_table::TokenTable;
use crate::protocol::event::{Event, Packet};
use crate::protocol::fact::RequestKind;
use crate::protocol::pop_packet::{Assignment, ConsumerSettings, GrpcCode, PopPacket};
use crate::protocol::pop_timer::ProxyTimer;
use crate::runtime::shared::Shared;

/// A proxy.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Proxy {
    /// Its id.
    pub id: ProxyId,
    /// Whether it runs.
    pub up: bool,
    /// Time of its last start.
    pub started_ms: Ms,
    /// Time of its last stop.
    stopped_ms: Ms,
    /// Whether its host is down too, so that connections time out instead of being refused.
    silent: bool,
    /// Offset of its wall clock from the run's clock: its broker's in local mode, else 0.
    pub clock_ahead_ms: Ms,
    /// Metadata.
    pub caches: Caches,
    /// Consumers, in order of registration.
    pub clients: Vec<Registered>,
    /// Deliveries that it keeps invisible.
    pub tracked: BTreeMap<TrackKey, Tracked>,
    relays: TokenTable<Relay>,
    tokens: u32,
    round_robin: BTreeMap<TopicId, u32>,
    broker_turns: BTreeMap<TopicId, u32>,
    /// Cached locations of half messages.
    halves: BTreeMap<MsgId, Vec<HalfLocation>>,
    failing: Vec<(RequestKind, GrpcCode)>,
    renew_at_ms: Option<Ms>,
    scan_at_ms: Option<Ms>,
}

impl Proxy {
    /// A proxy that starts now.
    pub(crate) fn new(id: ProxyId, started_ms: Ms) -> Self {
        Self {
            id,
            up: true,
            started_ms,
            stopped_ms: started_ms,
            silent: false,
            clock_ahead_ms: 0,
            caches: Caches::default(),
            clients: Vec::new(),
            tracked: BTreeMap::new(),
            relays: TokenTable::default(),
            tokens: 0,
            round_robin: BTreeMap::new(),
            broker_turns: BTreeMap::new(),
            halves: BTreeMap::new(),
            failing: Vec::new(),
            renew_at_ms: None,
            scan_at_ms: None,
        }
    }

    /// Estimates the memory of a clone, in bytes.
    pub(crate) fn clone_bytes(&self) -> usize {
        let in_maps = self.tracked.len() + self.halves.len();
        size_of_val(&*self.relays) + size_of_val(&*self.clients) + in_maps * MAP_ENTRY_BYTES
    }

    fn party(&self) -> Party {
        Party::Proxy(self.id)
    }

    /// Makes all requests of a kind fail with `code`; None serves them again.
    pub(crate) fn set_failing(&mut self, request: RequestKind, code: Option<GrpcCode>) {
        self.failing.retain(|(kind, _)| *kind != request);
        self.failing.extend(code.map(|code| (request, code)));
    }

    /// Whether it is set to fail this kind of request.
    pub fn refuses(&self, request: RequestKind) -> bool {
        self.failing(request).is_some()
    }

    fn failing(&self, request: RequestKind) -> Option<GrpcCode> {
        self.failing.iter().find(|(kind, _)| *kind == request).map(|(_, code)| *code)
    }

    /// Handles an incoming packet.
    pub(crate) fn on_packet(&mut self, shared: &mut Shared, from: Party, packet: Packet) {
        match (from, packet) {
            (Party::Broker(broker), Packet::CheckTransaction { msg, half, count }) => {
                self.on_check(shared, broker, (msg, half), count);
            }
            (Party::Broker(_), packet) => self.on_answer(shared, packet),
            (Party::Producer(_), Packet::EndTransaction { msg, decision, .. }) => {
                self.on_end_transaction(shared, msg, decision);
            }
            (Party::Client(client), Packet::Closed { .. }) => {
                for known in self.clients.iter_mut().filter(|c| c.client == client) {
                    known.connected = false;
                }
            }
            (Party::Client(client), Packet::Pop(packet)) => {
                self.on_client_packet(shared, client, packet);
            }
            (_, Packet::Pop(packet)) => self.on_submit(shared, from, packet),
            _ => {}
        }
    }

    fn on_client_packet(&mut self, shared: &mut Shared, client: ClientId, packet: PopPacket) {
        let from = Party::Client(client);
        match packet {
            PopPacket::Settings { rpc, group } => {
                self.register(shared, client, group);
                let config = self.group_config(shared, group);
                let settings = Rc::new(ConsumerSettings {
                    fifo: config.orderly,
                    max_attempts: config.max_attempts,
                    backoff: config.backoff,
                });
                let answer = PopPacket::SettingsAre { token: rpc.token, settings };
                self.reply(shared, (from, rpc), RequestKind::Settings, answer);
            }
            PopPacket::Heartbeat { group } => self.register(shared, client, group),
            PopPacket::Terminate { group } => self.drop_client(shared, client, group, false),
            PopPacket::QueryAssignment { rpc, group, topic } => {
                let result = self.assignments(shared, group, topic);
                let answer = PopPacket::Assigned { token: rpc.token, topic, result };
                self.reply(shared, (from, rpc), RequestKind::Assignment, answer);
            }
            PopPacket::Receive(request) => self.on_receive(shared, client, &request),
            PopPacket::Act { rpc, group, handle, act } => {
                self.on_act(shared, (client, group), rpc, handle.as_deref(), act);
            }
            _ => {}
        }
    }

    /// One assignment for each readable queue of an ordered group (5.1.2+), else one for each
    /// broker. Source: `RouteActivity.queryAssignment`.
    ///
    /// # Errors
    /// TOPIC_NOT_FOUND when no broker had the topic, FORBIDDEN when no queue can be read.
    fn assignments(
        &mut self,
        shared: &mut Shared,
        group: GroupId,
        topic: TopicId,
    ) -> Result<Rc<[Assignment]>, GrpcCode> {
        let orderly = self.group_config(shared, group).orderly;
        let each = orderly && shared.model.assignment_each_queue == 1;
        let route = self.route(shared, topic)?;
        let assignment =
            |q: &MessageQueue| Assignment { topic, broker: q.broker, queue: each.then_some(q.id) };
        let mut all: Vec<Assignment> = route.read.iter().map(assignment).collect();
        all.dedup();
        if all.is_empty() {
            return Err(GrpcCode::Forbidden);
        }
        Ok(all.into())
    }

    /// Handles a timer.
    pub(crate) fn on_timer(&mut self, shared: &mut Shared, timer: ProxyTimer) {
        match timer {
            _ if !self.up => {}
            ProxyTimer::Renew => self.on_renew_scan(shared),
            ProxyTimer::ClientScan => self.on_client_scan(shared),
        }
    }

    /// Stops the proxy and discards its state. Pending requests fail immediately if `noticed`;
    /// otherwise (host failure) they time out.
    pub(crate) fn stop(&mut self, shared: &mut Shared, noticed: bool) {
        (self.up, self.silent) = (false, !noticed);
        self.stopped_ms = shared.now_ms;
        for relay in std::mem::take(&mut self.relays).iter() {
            let Some((party, rpc)) = relay.asker else { continue };
            let request = match relay.what {
                RelayKind::Send { .. } => RequestKind::Send,
                RelayKind::Receive { .. } => RequestKind::Receive,
                _ => RequestKind::Ack,
            };
            let at_ms = if noticed { shared.now_ms } else { rpc.deadline_ms.max(shared.now_ms) };
            shared.at(at_ms, Event::TimedOut { party, token: rpc.token, request });
        }
        self.clients.clear();
        self.tracked.clear();
        self.halves.clear();
        self.caches = Caches::default();
        (self.renew_at_ms, self.scan_at_ms) = (None, None);
    }

    /// Whether it is down on a machine that is up.
    pub(crate) fn refuses_connections(&self) -> bool {
        !self.up && !self.silent
    }

    /// Restarts the proxy and returns the time at which its clients reconnect. They retry every
    /// second from the stop (clients java `ClientSessionImpl`).
    pub(crate) fn start(&mut self, shared: &Shared) -> Ms {
        self.up = true;
        self.started_ms = shared.now_ms;
        let period_ms = shared.model.grpc_receive_backoff_ms;
        crate::base::time::next_tick(self.stopped_ms + period_ms, period_ms, shared.now_ms)
    }

    /// Sets the wall clock along with that of its host broker. Recorded timestamps age by the size
    /// of the jump.
    pub(crate) fn set_clock(&mut self, shared: &mut Shared, ahead_ms: Ms) {
        let jump_ms = ahead_ms - self.clock_ahead_ms;
        self.clock_ahead_ms = ahead_ms;
        for known in &mut self.clients {
            known.heartbeat_ms -= jump_ms;
        }
        for tracked in self.tracked.values_mut() {
            tracked.since_ms -= jump_ms;
        }
        (self.renew_at_ms, self.scan_at_ms) = (None, None);
        if self.up {
            self.schedule_client_scan(shared);
            self.schedule_next_renew(shared);
        }
    }
}
