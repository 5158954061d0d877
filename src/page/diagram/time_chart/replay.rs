//! A replay of the run to the end of a chart. It has what follows the step, and what no fact records.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use lockstep_analysis::index::FactIndex;
use lockstep_sim::base::ids::{BrokerId, ClientId, GroupId, MessageQueue, Ms, MsgId, Party};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::event::{ClientTimer, Event, Packet};
use lockstep_sim::protocol::fact::{Fact, RequestKind};
use lockstep_sim::session::Session;
use lockstep_sim::world::World;

/// A longer run is not replayed, because that happens in one go.
const MAX_EVENTS: u32 = 12_000;

pub(crate) struct Replay {
    pub(super) session: Session,
    pub(super) index: FactIndex,
    pub(super) observations: Vec<Observation>,
}

pub(super) struct Observation {
    pub event: u32,
    pub at_ms: Ms,
    pub what: Observed,
}

pub(super) enum Observed {
    /// A consumer gave up a request that it had sent earlier.
    TimedOut {
        client: ClientId,
        request: RequestKind,
        sent_ms: Ms,
        is_periodic: bool,
    },
    /// A consumer got the broker's answer to a query.
    Answer {
        client: ClientId,
        answer: Answer,
    },
    /// A consumer's periodic commit reached a broker, or was lost.
    Commit {
        client: ClientId,
        broker: BrokerId,
        is_lost: bool,
    },
    RouteRefresh {
        client: ClientId,
    },
    /// The end of a consumer's own lease changed. `None` means that it no longer has the lock.
    Lease {
        client: ClientId,
        queue: MessageQueue,
        until_ms: Option<Ms>,
    },
    /// The offset that a master or one of its slaves has for a consumer group changed.
    StoredOffset {
        broker: BrokerId,
        group: GroupId,
        queue: MessageQueue,
        offset: i64,
    },
    /// A listener call began that will fail because of one message of its batch.
    FailingBatch {
        group: GroupId,
        batch: Vec<MsgId>,
        failing: MsgId,
    },
}

pub(super) enum Answer {
    Offset(MessageQueue, Option<i64>),
    MaxOffset(MessageQueue, i64),
    Members(Rc<[ClientId]>),
}

impl Replay {
    /// Replays a session from its start. Returns `None` if the run is too long.
    pub(super) fn of(session: &Session, until_ms: Ms) -> Option<Self> {
        let journal = session.journal().to_vec();
        let injected = session.injected().to_vec();
        let replayed = Session::replay(session.seed(), session.model().clone(), journal, injected);

        let mut session = replayed.unwatched().with_event_limit(MAX_EVENTS);
        let mut observer = Observer::new(session.first_world());
        session.run_until(until_ms);
        if session.is_cut_short(until_ms) {
            return None;
        }

        while observer.world.event() < session.event() {
            observer.step(&session)?;
        }
        let index = FactIndex::of(session.facts());
        Some(Self { session, index, observations: observer.observations })
    }
}

/// Steps a world of its own, and watches its events and its state.
struct Observer {
    world: World,
    observations: Vec<Observation>,
    /// By sender and token: when each request was sent, and whether by the periodic lock renewal.
    sent: BTreeMap<(Party, u32), (Ms, bool)>,
    /// The queue of each offset query, by its sender and token.
    queried: BTreeMap<(Party, u32), MessageQueue>,
    /// The consumers whose periodic renewal is due. It may have to wait for another lock request.
    renewing: BTreeSet<ClientId>,
    leases: BTreeMap<(ClientId, MessageQueue), Ms>,
    offsets: BTreeMap<(BrokerId, GroupId, MessageQueue), i64>,
}

impl Observer {
    fn new(world: World) -> Self {
        Self {
            world,
            observations: Vec::new(),
            sent: BTreeMap::new(),
            queried: BTreeMap::new(),
            renewing: BTreeSet::new(),
            leases: BTreeMap::new(),
            offsets: BTreeMap::new(),
        }
    }

    fn step(&mut self, session: &Session) -> Option<()> {
        let before = self.starts_batch().then(|| self.world.clone());
        let event = session.step_apart(&mut self.world)?;

        self.observe_event(&event);
        self.observe_requests();
        self.observe_leases();
        if self.world.shared.names.has_slaves() {
            self.observe_offsets();
        }
        if let Some(before) = before {
            self.observe_batch(before);
        }
        Some(())
    }

    fn add(&mut self, what: Observed) {
        let event = self.world.event();
        self.observations.push(Observation { event, at_ms: self.world.now_ms(), what });
    }

    fn observe_event(&mut self, event: &Event) {
        match *event {
            Event::Arrival { from, to, ref packet } => self.observe_arrival(from, to, packet),
            Event::TimedOut { party: party @ Party::Client(client), token, request } => {
                let has_noticed =
                    self.world.facts().contains(&Fact::RequestTimedOut { party, request });
                let sent = self.sent.get(&(party, token)).copied();
                if let Some((sent_ms, is_periodic)) = sent.filter(|_| has_noticed) {
                    self.add(Observed::TimedOut { client, request, sent_ms, is_periodic });
                }
            }
            Event::Client(client, ClientTimer::RenewLocks)
                if self.leases.keys().any(|(owner, _)| *owner == client) =>
            {
                self.renewing.insert(client);
            }
            Event::Client(client, ClientTimer::RoutePoll) => {
                self.add(Observed::RouteRefresh { client });
            }
            Event::Client(client, ClientTimer::PushOffsets) => {
                let lost = self.world.facts().iter().find_map(|fact| match *fact {
                    Fact::PacketLost { to: Party::Broker(broker), .. } => Some(broker),
                    _ => None,
                });
                if let Some(broker) = lost {
                    self.add(Observed::Commit { client, broker, is_lost: true });
                }
            }
            _ => {}
        }
    }

    fn observe_arrival(&mut self, from: Party, to: Party, packet: &Packet) {
        let is_lost = self.world.facts().contains(&Fact::PacketLost { from, to });

        match (from, to, packet) {
            (Party::Client(client), Party::Broker(broker), Packet::PushOffsets { .. }) => {
                self.add(Observed::Commit { client, broker, is_lost });
            }
            (
                _,
                _,
                Packet::QueryOffset { rpc, queue, .. } | Packet::QueryMaxOffset { rpc, queue },
            ) => {
                self.queried.insert((from, rpc.token), *queue);
            }
            (_, Party::Client(client), _) if !is_lost => {
                if let Some(answer) = self.answer(to, packet) {
                    self.add(Observed::Answer { client, answer });
                }
            }
            _ => {}
        }
    }

    fn answer(&mut self, to: Party, packet: &Packet) -> Option<Answer> {
        match packet {
            Packet::Offset { token, offset } => {
                Some(Answer::Offset(self.queried.remove(&(to, *token))?, *offset))
            }
            Packet::MaxOffset { token, offset } => {
                Some(Answer::MaxOffset(self.queried.remove(&(to, *token))?, *offset))
            }
            Packet::Members { members, .. } => Some(Answer::Members(members.clone())),
            _ => None,
        }
    }

    /// Notes the new requests. Each has scheduled its arrival or its time-out.
    fn observe_requests(&mut self) {
        for (_, event) in self.world.shared.agenda.unsorted() {
            let request = match *event {
                Event::Arrival { from, ref packet, .. } => {
                    packet.request().map(|(rpc, kind)| (from, rpc.token, kind))
                }
                Event::TimedOut { party, token, request } => Some((party, token, request)),
                _ => None,
            };
            let Some((party @ Party::Client(client), token, kind)) = request else { continue };

            self.sent.entry((party, token)).or_insert_with(|| {
                (self.world.now_ms(), kind == RequestKind::Lock && self.renewing.remove(&client))
            });
        }
    }

    fn observe_leases(&mut self) {
        let model = &self.world.shared.model;
        let mut leases = BTreeMap::new();
        for client in self.world.clients.iter().filter_map(|process| process.classic()) {
            for (queue, cache) in &client.queues {
                if cache.locked && !cache.dropped && client.is_running() {
                    leases.insert((client.id, *queue), cache.lease_end_ms(model));
                }
            }
        }

        let earlier = std::mem::take(&mut self.leases);
        for &(client, queue) in earlier.keys().filter(|key| !leases.contains_key(key)) {
            self.add(Observed::Lease { client, queue, until_ms: None });
        }
        for (&(client, queue), until_ms) in &leases {
            if earlier.get(&(client, queue)) != Some(until_ms) {
                self.add(Observed::Lease { client, queue, until_ms: Some(*until_ms) });
            }
        }
        self.leases = leases;
    }

    fn observe_offsets(&mut self) {
        for broker in self.world.brokers.clone() {
            for (&(group, queue), &offset) in &broker.offsets {
                if self.offsets.insert((broker.id, group, queue), offset) != Some(offset) {
                    self.add(Observed::StoredOffset { broker: broker.id, group, queue, offset });
                }
            }
        }
    }

    /// Whether the next event starts a listener call with several messages.
    fn starts_batch(&self) -> bool {
        let Some((
            _,
            Event::Client(
                id,
                ClientTimer::ListenerStart { call } | ClientTimer::NextAttempt { call },
            ),
        )) = self.world.shared.agenda.peek()
        else {
            return false;
        };
        let client = self.world.clients[id.index()].classic();
        let mut calls = client.into_iter().flat_map(|client| &client.calls);
        calls.any(|own| own.number == *call && own.batch.len() > 1)
    }

    /// A batch has one result. The state before its call tells which message decides it.
    fn observe_batch(&mut self, mut before: World) {
        let mut batch = Vec::new();
        let mut failure = None;

        for fact in self.world.facts() {
            let Fact::HandlingStarted { client, msg, attempt, .. } = *fact else { continue };
            let group = before.clients[client.index()].group();
            let (outcome, _) = before.shared.listener_result(group, client, msg, attempt);
            batch.push(msg);
            if outcome != Outcome::Success {
                failure.get_or_insert((group, msg));
            }
        }

        if let Some((group, failing)) = failure {
            self.add(Observed::FailingBatch { group, batch, failing });
        }
    }
}
