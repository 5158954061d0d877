//! An index of what each node has done: its requests and their answers, pulls, calls and incidents.
//!
//! [`Activity`] reads each fact once. [`Past`] answers questions from it, at any event of the run. An
//! answer takes only the facts about its subject, so other traffic cannot change it.

mod consumers;
mod legs;
mod messages;
mod selection;
mod sends;

use std::cell::RefCell;

use lockstep_analysis::index::FactIndex;
use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, MsgId, Party, ProducerId, TopicId};
use lockstep_sim::protocol::fact::{Fact, FactRecord, FilterSide};
use lockstep_sim::protocol::pop::{ActKind, PopFact};

pub(crate) use consumers::{Incident, QueueEvent};
pub(crate) use legs::{LegKind, Transfer};
pub(crate) use sends::{SendRecord, SendState, Unstored, is_rejection, label_of};

/// A subject, and the kind of facts that are listed for it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Key {
    Rebalances(ClientId),
    Receives(ClientId),
    Calls(ClientId),
    Incidents(ClientId),
    LockAnswers(ClientId, MessageQueue),
    /// The offsets at which a consumer starts, and their corrections.
    Positions(ClientId, MessageQueue),
    Pulls(ClientId, MessageQueue),
    QueueEvents(ClientId, MessageQueue),
    Resets(GroupId, MessageQueue),
    FilteredByClient(MessageQueue),
    Built(ProducerId),
    Sends(ProducerId),
    SendsTo(TopicId),
    FailedSends,
    /// The starts and the ends of delays and transactions.
    Delays,
    RouteChanges(ProducerId),
}

/// The facts of a run by subject. Those about one message are in the [`FactIndex`].
#[derive(Default)]
pub(crate) struct Activity {
    /// The number of facts read.
    seen: usize,
    /// Sorted by key. A list has the indices of facts, oldest first.
    lists: Vec<(Key, Vec<u32>)>,
    /// By message: each gRPC consumer that has received it, with the queue of its latest delivery.
    deliveries: Vec<Vec<(ClientId, MessageQueue)>>,
    selection: RefCell<selection::Selection>,
}

impl Activity {
    /// Reads the facts that are new since the last call.
    pub(crate) fn feed(&mut self, facts: &[FactRecord]) {
        while let Some(record) = facts.get(self.seen) {
            match record.fact {
                Fact::Pop(fact) => self.read_pop(fact),
                fact => self.read(fact),
            }
            self.seen += 1;
        }
    }

    /// Returns the past up to and including an event.
    pub(crate) fn until<'a>(
        &'a self,
        event: u32,
        facts: &'a [FactRecord],
        messages: &'a FactIndex,
    ) -> Past<'a> {
        let count = facts.partition_point(|record| record.event <= event);
        Past { activity: self, messages, facts, count }
    }

    fn read(&mut self, fact: Fact) {
        match fact {
            Fact::RebalanceStarted { client, .. } | Fact::RebalanceFinished { client, .. } => {
                self.add(Key::Rebalances(client));
            }
            Fact::LockGranted { client, queue, .. } | Fact::LockRefused { client, queue, .. } => {
                self.add(Key::LockAnswers(client, queue));
            }
            Fact::QueueAdded { client, queue, .. }
            | Fact::OffsetCorrected { client, queue, .. } => {
                self.add(Key::Positions(client, queue));
                self.add(Key::QueueEvents(client, queue));
            }
            Fact::PullHeld { client, queue, .. } | Fact::MessagesPulled { client, queue, .. } => {
                self.add(Key::Pulls(client, queue));
            }
            Fact::MessagesFiltered { client, queue, by, .. } => {
                self.add(Key::Pulls(client, queue));
                self.add(Key::QueueEvents(client, queue));
                if by == FilterSide::Client {
                    self.add(Key::FilteredByClient(queue));
                }
            }
            Fact::HandlingStarted { client, queue, .. }
            | Fact::HandlingEnded { client, queue, .. } => {
                self.add(Key::Calls(client));
                self.add(Key::QueueEvents(client, queue));
            }
            Fact::MessageAcknowledged { client, queue, .. } => {
                self.add(Key::QueueEvents(client, queue));
            }
            Fact::ResultDiscarded { client, .. } => self.add(Key::Incidents(client)),
            Fact::OffsetReset { group, queue, .. } => self.add(Key::Resets(group, queue)),
            Fact::MessageBuilt { producer, .. } => self.add(Key::Built(producer)),
            Fact::MessageScheduled { .. }
            | Fact::MessagePutBack { .. }
            | Fact::TransactionPrepared { .. }
            | Fact::TransactionEnded { .. } => self.add(Key::Delays),
            Fact::SendStarted { producer, queue, .. } => {
                self.add(Key::Sends(producer));
                self.add(Key::SendsTo(queue.topic));
            }
            Fact::SendFailed { producer, .. } => {
                self.add(Key::Sends(producer));
                self.add(Key::FailedSends);
            }
            Fact::RouteChanged { party: Party::Producer(producer), .. } => {
                self.add(Key::RouteChanges(producer));
            }
            _ => {}
        }
    }

    fn read_pop(&mut self, fact: PopFact) {
        match fact {
            PopFact::EndpointChosen { producer, .. } => self.add(Key::Sends(producer)),
            PopFact::Received { client, queue, msg, .. } => {
                self.add(Key::Receives(client));

                if self.deliveries.len() <= msg.index() {
                    self.deliveries.resize(msg.index() + 1, Vec::new());
                }
                let deliveries = &mut self.deliveries[msg.index()];
                deliveries.retain(|(receiver, _)| *receiver != client);
                deliveries.push((client, queue));
            }
            PopFact::ReceivedNothing { client, .. } => self.add(Key::Receives(client)),
            PopFact::Renewed { client, msg, .. } => self.add_to_delivery(client, msg),
            PopFact::ActFailed { client, msg, act: ActKind::Ack, code: Some(_), .. } => {
                self.add(Key::Incidents(client));
                self.add_to_delivery(client, msg);
            }
            _ => {}
        }
    }

    /// Adds a fact that names no queue to the events of the one from which its message came.
    fn add_to_delivery(&mut self, client: ClientId, msg: MsgId) {
        let mut deliveries = self.deliveries.get(msg.index()).into_iter().flatten();
        if let Some(&(_, queue)) = deliveries.find(|(receiver, _)| *receiver == client) {
            self.add(Key::QueueEvents(client, queue));
        }
    }

    /// Adds the fact that is being read to a list.
    fn add(&mut self, key: Key) {
        let fact = self.seen as u32;
        match self.find(key) {
            Ok(position) => self.lists[position].1.push(fact),
            Err(position) => self.lists.insert(position, (key, vec![fact])),
        }
    }

    fn find(&self, key: Key) -> Result<usize, usize> {
        self.lists.binary_search_by_key(&key, |(key, _)| *key)
    }
}

/// A view of the indexed facts of a run, up to one of its events.
#[derive(Clone, Copy)]
pub(crate) struct Past<'a> {
    activity: &'a Activity,
    messages: &'a FactIndex,
    facts: &'a [FactRecord],
    /// The number of `facts` that have happened.
    count: usize,
}

impl<'a> Past<'a> {
    /// Returns the past of the same run up to another event.
    pub(crate) fn at(self, event: u32) -> Self {
        self.activity.until(event, self.facts, self.messages)
    }

    fn record(self, index: u32) -> &'a FactRecord {
        &self.facts[index as usize]
    }

    /// Returns the indices of a list's facts, oldest first.
    fn list(self, key: Key) -> &'a [u32] {
        let Ok(position) = self.activity.find(key) else { return &[] };
        let all = &self.activity.lists[position].1;
        &all[..all.partition_point(|index| (*index as usize) < self.count)]
    }

    /// Iterates over a list's facts, newest first.
    fn newest(self, key: Key) -> impl DoubleEndedIterator<Item = &'a FactRecord> {
        self.list(key).iter().rev().map(move |index| self.record(*index))
    }

    /// Iterates over a list's facts that follow the fact at `index`, oldest first.
    fn after(self, key: Key, index: u32) -> impl Iterator<Item = Fact> + 'a {
        let list = self.list(key);
        let later = &list[list.partition_point(|other| *other <= index)..];
        later.iter().map(move |index| self.record(*index).fact)
    }

    /// Iterates over the facts about a message, newest first.
    fn newest_of(self, msg: MsgId) -> impl Iterator<Item = &'a FactRecord> {
        self.messages.newest_of(msg, self.count).map(move |index| self.record(index))
    }
}
