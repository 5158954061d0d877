//! Replays a run and collects the rows of a scope, unfolded.

use std::collections::BTreeMap;

use lockstep_sim::base::ids::{MessageQueue, MsgId, Party};
use lockstep_sim::nodes::consumer::status::Status;
use lockstep_sim::protocol::event::{Event, Packet};
use lockstep_sim::protocol::fact::{BrokerStop, Fact, StopKind};
use lockstep_sim::session::Session;
use lockstep_sim::world::World;

use super::packets::{self, Relevance};
use super::{Label, Line, Row, Scope, fold};

/// A row as it was recorded.
#[derive(Clone, Copy, Debug)]
pub(super) struct Entry {
    pub row: Row,
    /// The event in which it happened.
    pub event: u32,
    /// The event from which it is known to concern the scope.
    pub known: u32,
    pub relevance: Relevance,
    /// For a response, the event of its request.
    pub request: Option<u32>,
}

/// The traffic of one scope, up to some event of a run.
pub struct Recording {
    scope: Scope,
    world: World,
    entries: Vec<Entry>,
    /// The requests without a response, by requester and token.
    open: BTreeMap<(Party, u32), Entry>,
    /// By consumer: the message that its listener had last, and its position.
    handled: BTreeMap<Party, (MsgId, MessageQueue, i64)>,
}

impl Recording {
    /// Starts a recording of a session's run. It is valid until the session's journal changes.
    pub fn new(session: &Session, scope: Scope) -> Self {
        let (entries, open, handled) = Default::default();
        Self { scope, world: session.first_world(), entries, open, handled }
    }

    /// Replays at most `budget` events towards the session's current one. Returns whether the
    /// recording has reached it.
    pub fn advance(&mut self, session: &Session, budget: u32) -> bool {
        for _ in 0..budget.min(session.event().saturating_sub(self.world.event())) {
            let Some(event) = session.step_apart(&mut self.world) else { return true };
            self.observe(&event);
        }
        self.world.event() >= session.event()
    }

    /// Returns the rows after an event, with repeats folded.
    pub fn rows(&self, event: u32) -> Vec<Row> {
        fold::rows(&self.entries[..self.entries.partition_point(|entry| entry.known <= event)])
    }

    fn entry(&self, row: Row, relevance: Relevance) -> Entry {
        let event = self.world.event();
        Entry { row, event, known: event, relevance, request: None }
    }

    /// Whether a node is outside the scope's consumer group.
    fn is_foreign(&self, party: Party) -> bool {
        let Party::Client(client) = party else { return false };
        self.world.clients.get(client.index()).is_none_or(|p| !self.scope.has_group(p.group()))
    }

    fn observe(&mut self, event: &Event) {
        let mut arrival = None;
        match event {
            Event::Arrival { from, to, packet } => {
                arrival = Some((*from, *to));
                self.arrive((*from, *to), packet);
            }
            Event::TimedOut { party, token, .. } => self.give_up(*party, *token),
            _ => {}
        }
        for index in 0..self.world.facts().len() {
            match self.world.facts()[index] {
                Fact::PacketLost { from, to } if arrival == Some((from, to)) => {}
                fact => self.note(fact),
            }
        }
    }

    fn arrive(&mut self, (from, to): (Party, Party), packet: &Packet) {
        // A hung process takes the packet again when it resumes.
        let is_hung = matches!(to, Party::Client(client)
            if self.world.clients.get(client.index()).is_some_and(|p| p.status() == Status::Hanging));
        let is_own = packets::proxied_group(packet).is_none_or(|group| self.scope.has_group(group));
        if is_hung || !is_own || self.is_foreign(from) || self.is_foreign(to) {
            return;
        }
        let is_lost = self.world.facts().first() == Some(&Fact::PacketLost { from, to });
        let line = |line| if is_lost { Line::Lost } else { line };
        let now_ms = self.world.now_ms();
        let Some((token, _)) = packet.answered() else {
            let mut row = Row::new((from, to), line(Line::Request), now_ms);
            let mut relevance = packets::request(packet, self.scope, &mut row);
            if self.follows_listener(packet, &mut row) {
                relevance = Relevance::Related;
            }
            let entry = self.entry(row, relevance);
            self.entries.extend((relevance != Relevance::Unrelated).then_some(entry));
            self.open.extend(packet.request().map(|(rpc, _)| ((from, rpc.token), entry)));
            return;
        };
        let Some(mut request) = self.open.remove(&(to, token)) else { return };
        let mut row = Row::new((from, to), line(Line::Response), now_ms);
        row.request = request.row.request;
        if packets::response(packet, self.scope, &mut row)
            && request.relevance == Relevance::Unrelated
        {
            request = Entry { relevance: Relevance::Related, known: self.world.event(), ..request };
            self.entries.push(request);
        }
        if request.relevance == Relevance::Related {
            let entry = self.entry(row, Relevance::Related);
            self.entries.push(Entry { request: Some(request.event), ..entry });
        }
    }

    /// Whether a packet that does not name the scope sends on the message that its sender's listener
    /// had last, or is the first to commit an offset beyond it.
    fn follows_listener(&mut self, packet: &Packet, row: &mut Row) -> bool {
        let Some((last, queue, offset)) = self.handled.get(&row.from).copied() else {
            return false;
        };
        match (packet, self.scope) {
            (Packet::SendRetry { msg, .. }, _) => *msg == last,
            (Packet::PushOffsets { offsets, .. }, Scope::Message(..)) => {
                row.offset =
                    offsets.iter().find(|(of, to)| *of == queue && *to > offset).map(|(_, to)| *to);
                row.offset.and_then(|_| self.handled.remove(&row.from)).is_some()
            }
            _ => false,
        }
    }

    fn give_up(&mut self, party: Party, token: u32) {
        let has_noticed =
            self.world.facts().iter().any(|fact| matches!(fact, Fact::RequestTimedOut { .. }));
        let request = self.open.remove(&(party, token));
        if let Some(request) = request.filter(|r| has_noticed && r.relevance == Relevance::Related)
        {
            let mut row = Row::new((party, party), Line::Note, self.world.now_ms());
            (row.request, row.label) = (request.row.request, Some(Label::Failed));
            self.entries.push(self.entry(row, Relevance::Related));
        }
    }

    fn note(&mut self, fact: Fact) {
        let now_ms = self.world.now_ms();
        let note = |party, label| Row {
            label: Some(label),
            ..Row::new((party, party), Line::Note, now_ms)
        };
        let row = match fact {
            Fact::HandlingEnded { client, queue, offset, msg, outcome }
                if self.scope.has(queue, msg) =>
            {
                let party = Party::Client(client);
                if !self.is_foreign(party) {
                    self.handled.insert(party, (msg, queue, offset.into()));
                    let row = Row { msg: Some(msg), ..note(party, Label::Listener(outcome)) };
                    self.entries.push(self.entry(row, Relevance::Related));
                }
                return;
            }
            Fact::PacketLost { from, to } => Row::new((from, to), Line::Lost, now_ms),
            Fact::ConsumerStarted { client } | Fact::ConsumerResumed { client } if now_ms > 0 => {
                note(Party::Client(client), Label::Started)
            }
            Fact::ConsumerStopped { client, how } => {
                note(Party::Client(client), Label::Stopped(how))
            }
            Fact::BrokerStarted { broker, .. } if now_ms > 0 => {
                note(Party::Broker(broker), Label::Started)
            }
            Fact::BrokerStopped { broker, how } => {
                let how = match how {
                    BrokerStop::Clean => StopKind::Clean,
                    BrokerStop::Crash => StopKind::Crash,
                    BrokerStop::PowerLoss | BrokerStop::DiskLoss => StopKind::Silent,
                };
                note(Party::Broker(broker), Label::Stopped(how))
            }
            _ => return,
        };
        self.entries.push(self.entry(row, Relevance::Context));
    }
}
