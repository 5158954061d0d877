//! Itineraries: the stations that a message passes, derived from the recorded facts.
//!
//! An itinerary does not depend on virtual time, so a message that is sent, stored and delivered
//! within one millisecond still has three legs. [`waves`] groups the legs of all messages into
//! animation steps.

mod inner;
mod waves;

pub use inner::is_inner_movement;
use lockstep_analysis::explain::Run;
use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId, ProducerId};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::fact::{Fact, StoredKind};
use lockstep_sim::protocol::pop::PopFact;
use lockstep_sim::runtime::names::TopicUse;
pub use waves::{Wave, is_movement, waves, waves_through_caches, waves_until_processed};

/// A stop on a message's path.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the fields are named by their types")]
pub enum Station {
    /// In the producer: built, or returned by a failed send.
    Producer(ProducerId),
    /// Routed by its producer and on its way to a broker.
    Routing(ProducerId),
    /// Stored as the half message of an undecided transaction.
    Half(MessageQueue),
    /// Waiting under a delay level (from 1), or on the timer wheel (0).
    Delay(u8),
    /// Stored in a queue of its topic or of a retry topic.
    Queue { queue: MessageQueue, offset: i64 },
    /// Delivered to a consumer, from this queue and offset.
    Consumer { client: ClientId, queue: MessageQueue, offset: i64 },
    /// Acknowledged; the record stays at this queue and offset.
    Acked { queue: MessageQueue, offset: i64 },
    /// In the dead-letter queue of the consumer group.
    DeadLetter,
    /// In the cache of a classic consumer. Only `waves_inside` has this and the next stations.
    Cache { client: ClientId, queue: MessageQueue },
    /// A consumer's offset in memory. The message of a leg from here is the last that it covers.
    LocalOffset { client: ClientId, queue: MessageQueue, offset: i64 },
    /// The broker's copy of that offset.
    CommittedOffset { queue: MessageQueue },
}

/// The move of a message from one station to the next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Leg {
    /// The message.
    pub msg: MsgId,
    /// The consumer group whose delivery moves; None on the send path, which all groups share.
    pub group: Option<GroupId>,
    /// The station that it leaves.
    pub from: Station,
    /// The station that it reaches.
    pub to: Station,
    /// Index of the fact that records the arrival.
    pub fact: u32,
    /// Number of that fact's event.
    pub event: u32,
    /// Virtual time of the arrival.
    pub at_ms: Ms,
}

/// Returns the legs of a message up to the present of a run, for all consumer groups, in order.
pub fn itinerary(run: &Run<'_>, msg: MsgId) -> Vec<Leg> {
    legs(run, msg, Ending::Acknowledged)
}

/// The fact with which a delivery reaches [`Station::Acked`].
#[derive(Clone, Copy, PartialEq, Eq)]
enum Ending {
    Acknowledged,
    /// The listener has succeeded, whether or not that is acknowledged later.
    Processed,
}

fn legs(run: &Run<'_>, msg: MsgId, ending: Ending) -> Vec<Leg> {
    let producer = run.world.shared.message(msg).producer;
    let mut builder = Builder {
        run,
        producer,
        ending,
        legs: Vec::new(),
        failed: Vec::new(),
        has_endpoint: false,
        forwarder: None,
    };
    for fact in run.fact_index.message(msg, run.facts.len()) {
        let record = run.facts[fact as usize];
        if let Some((group, from, to)) = builder.read(fact as usize) {
            let (event, at_ms) = (record.event, record.at_ms);
            builder.legs.push(Leg { msg, group, from, to, fact, event, at_ms });
        }
    }
    builder.legs
}

/// Consumer group, origin and destination of a leg.
type Move = (Option<GroupId>, Station, Station);

/// Reads the facts of one message in order.
struct Builder<'a> {
    run: &'a Run<'a>,
    producer: ProducerId,
    ending: Ending,
    legs: Vec<Leg>,
    /// Groups whose classic consumer failed the message and still has it.
    /// The broker's fact does not name the group.
    failed: Vec<GroupId>,
    /// Whether a gRPC producer has routed the current attempt; the proxy's send is the same leg.
    has_endpoint: bool,
    /// The gRPC consumer that has asked its proxy to make the message a dead letter.
    forwarder: Option<ClientId>,
}

impl Builder<'_> {
    fn read(&mut self, index: usize) -> Option<Move> {
        let (producer, routing) =
            (Station::Producer(self.producer), Station::Routing(self.producer));
        match self.run.facts[index].fact {
            Fact::Pop(PopFact::EndpointChosen { .. }) => {
                self.has_endpoint = true;
                Some((None, producer, routing))
            }
            Fact::SendStarted { .. } if !self.has_endpoint => Some((None, producer, routing)),
            Fact::SendFailed { .. } if self.last(None) == routing => {
                Some((None, routing, producer))
            }
            Fact::TransactionPrepared { queue, .. } => Some((None, routing, Station::Half(queue))),
            Fact::MessageScheduled { level, dead_for, .. } => {
                let group = dead_for.or_else(|| self.failed.first().copied());
                self.failed.retain(|failed| Some(*failed) != group);
                Some(self.onward(group, Station::Delay(level)))
            }
            Fact::MessageStored { queue, offset, kind, .. } => self.stored(queue, offset, kind),
            Fact::DeadLettered { group, .. } => {
                self.failed.retain(|failed| *failed != group);
                Some(self.onward(Some(group), Station::DeadLetter))
            }
            Fact::HandlingStarted { client, queue, offset, .. } if !self.is_grpc(client) => {
                Some(self.delivered(client, queue, offset))
            }
            Fact::Pop(PopFact::Received { client, queue, offset, .. }) => {
                Some(self.delivered(client, queue, offset))
            }
            Fact::MessageAcknowledged { client, queue, offset, .. }
                if self.ending == Ending::Acknowledged =>
            {
                let (group, offset) = (Some(self.group_of(client)), i64::from(offset));
                // A consumer also counts a message as consumed once it has sent it back to the
                // broker, but that message has already moved on.
                let has_moved_on = match self.last(group) {
                    Station::Delay(_) | Station::DeadLetter => true,
                    Station::Queue { queue: other, .. } => other != queue,
                    _ => false,
                };
                let from = Station::Consumer { client, queue, offset };
                (!has_moved_on).then_some((group, from, Station::Acked { queue, offset }))
            }
            Fact::HandlingEnded { client, queue, outcome, .. }
                if !matches!(outcome, Outcome::Success | Outcome::Commit) =>
            {
                self.note_failure(client);
                // Only the first message of a failed batch is named in the suspension.
                self.suspends(index, queue).then(|| self.returned(client))?
            }
            Fact::HandlingEnded { client, .. } if self.ending == Ending::Processed => {
                self.processed(client)
            }
            Fact::Pop(PopFact::ForwardedToDeadLetter { client, .. }) => {
                self.forwarder = Some(client);
                None
            }
            Fact::ConsumeTimedOut { client, .. } => {
                self.note_failure(client);
                None
            }
            Fact::QueueSuspended { client, .. } | Fact::ResultDiscarded { client, .. } => {
                self.returned(client)
            }
            _ => None,
        }
    }

    /// Returns the last station reached on a group's path, which starts with the send path.
    fn last(&self, group: Option<GroupId>) -> Station {
        let own = self.legs.iter().rfind(|leg| leg.group.is_none() || leg.group == group);
        own.map_or(Station::Producer(self.producer), |leg| leg.to)
    }

    fn onward(&self, group: Option<GroupId>, to: Station) -> Move {
        let from = match self.last(group) {
            // When an invisible time ends, the broker or the proxy acts on the stored record.
            Station::Consumer { client, queue, offset }
                if self.is_grpc(client) && self.forwarder != Some(client) =>
            {
                Station::Queue { queue, offset }
            }
            last => last,
        };
        (group, from, to)
    }

    fn stored(&self, queue: MessageQueue, offset: u32, kind: StoredKind) -> Option<Move> {
        let to = Station::Queue { queue, offset: offset.into() };
        match self.run.world.shared.names.topics[queue.topic.index()].usage {
            TopicUse::User if kind == StoredKind::Sent => {
                Some((None, Station::Routing(self.producer), to))
            }
            // A transaction that is committed twice releases its half message twice.
            TopicUse::User => {
                let half = self.legs.iter().rfind(|leg| matches!(leg.to, Station::Half(_)));
                Some(half.map_or(self.onward(None, to), |leg| (None, leg.to, to)))
            }
            TopicUse::Retry(group) | TopicUse::PopRetry(group, _) => {
                Some(self.onward(Some(group), to))
            }
            // Dead letters, delayed messages and half messages have facts of their own.
            TopicUse::DeadLetter(_)
            | TopicUse::Schedule
            | TopicUse::Wheel
            | TopicUse::Transaction => None,
        }
    }

    /// A delivery always starts in the queue, even when another consumer still has the message.
    fn delivered(&self, client: ClientId, queue: MessageQueue, offset: u32) -> Move {
        let offset = i64::from(offset);
        let to = Station::Consumer { client, queue, offset };
        (Some(self.group_of(client)), Station::Queue { queue, offset }, to)
    }

    /// Returns the end of a consumer's latest delivery. A script may acknowledge that more than once.
    fn processed(&self, client: ClientId) -> Option<Move> {
        let is_own =
            |station| matches!(station, Station::Consumer { client: own, .. } if own == client);
        let last = self.legs.iter().rfind(|leg| {
            is_own(leg.to) || is_own(leg.from) && matches!(leg.to, Station::Acked { .. })
        })?;

        let Station::Consumer { queue, offset, .. } = last.to else { return None };
        Some((last.group, last.to, Station::Acked { queue, offset }))
    }

    /// Returns the move from a consumer back to the queue, if that consumer has the message.
    fn returned(&mut self, client: ClientId) -> Option<Move> {
        let group = Some(self.group_of(client));
        self.failed.retain(|failed| Some(*failed) != group);
        match self.last(group) {
            from @ Station::Consumer { client: holder, queue, offset } if holder == client => {
                Some((group, from, Station::Queue { queue, offset }))
            }
            _ => None,
        }
    }

    /// Whether the event of the fact at `index` goes on to suspend a queue.
    fn suspends(&self, index: usize, queue: MessageQueue) -> bool {
        let event = self.run.facts[index].event;
        let mut rest = self.run.facts[index..].iter().take_while(|record| record.event == event);
        rest.any(
            |record| matches!(record.fact, Fact::QueueSuspended { queue: q, .. } if q == queue),
        )
    }

    fn note_failure(&mut self, client: ClientId) {
        let group = self.group_of(client);
        if !self.is_grpc(client) && !self.failed.contains(&group) {
            self.failed.push(group);
        }
    }

    fn group_of(&self, client: ClientId) -> GroupId {
        self.run.world.clients[client.index()].group()
    }

    fn is_grpc(&self, client: ClientId) -> bool {
        self.run.world.clients[client.index()].grpc().is_some()
    }
}
