//! Incremental index from each entity to the facts that mention it.

use std::collections::BTreeMap;
use std::sync::OnceLock;

use lockstep_sim::base::ids::{
    BrokerId, ClientId, GroupId, MessageQueue, Ms, MsgId, Party, ProducerId, TopicId,
};
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::{Fact, FactRecord, StopKind};
use lockstep_sim::protocol::participants::participants;
use lockstep_sim::protocol::pop::PopFact;

use crate::command_index::{CommandIndex, CommandKey};
use crate::work;

/// Sentinel for "no fact".
const NONE: u32 = u32::MAX;
/// Slots of a fact's linked lists: by message, by consumer, by queue, and by message location.
const MESSAGE: usize = 0;
const CLIENT: usize = 1;
const QUEUE: usize = 2;
const PLACE: usize = 3;

/// An index of facts by message, queue, consumer and command. Each fact links to the previous one
/// about the same entity. The queue and consumer lists omit routine facts that no causal chain
/// uses. Location changes have their own list, because a message that fails for an hour produces
/// many facts without moving.
#[derive(Clone, Debug, Default)]
pub struct FactIndex {
    seen: usize,
    generation: u32,
    /// For each fact, the previous fact in each of the four lists.
    before: Vec<[u32; 4]>,
    messages: Vec<u32>,
    places: Vec<u32>,
    clients: Vec<u32>,
    queues: BTreeMap<MessageQueue, u32>,
    commands: BTreeMap<u32, u32>,
    /// The facts of each category, oldest first.
    categories: BTreeMap<Category, Vec<u32>>,
    /// By consumer: the starts and ends of its listener calls and its resumes, oldest first.
    calls: Vec<Vec<u32>>,
    first_sends: BTreeMap<(ProducerId, TopicId), u32>,
    /// The fact and journal index of each applied command, oldest first.
    applied: Vec<(u32, u32)>,
    /// Built on first use, because facts do not contain their commands.
    by_key: OnceLock<CommandIndex>,
}

/// A kind of rare fact that is looked up once per message, where scanning for it would be
/// quadratic.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Category {
    /// A broker crashed or lost power.
    Crash(BrokerId),
    /// A consumer process started.
    ConsumerStart(ClientId),
    /// A consumer process crashed, or its host failed.
    ConsumerDeath(ClientId),
    /// The read position in a queue was chosen, reset or corrected.
    Position(MessageQueue),
    /// A pull skipped messages of a queue because of their tags.
    Filtered(MessageQueue),
    /// A heartbeat replaced a broker's subscription table.
    Subscription(BrokerId, GroupId),
    /// A node learned of a topic's new route.
    Route(Party, TopicId),
}

impl Category {
    fn of(fact: &Fact) -> Option<Self> {
        Some(match *fact {
            Fact::BrokerStopped { broker, how } if !how.is_clean() => Self::Crash(broker),
            Fact::ConsumerStarted { client } => Self::ConsumerStart(client),
            Fact::ConsumerStopped { client, how: StopKind::Crash | StopKind::Silent } => {
                Self::ConsumerDeath(client)
            }
            Fact::OffsetReset { queue, .. }
            | Fact::OffsetCorrected { queue, .. }
            | Fact::QueueAdded { queue, .. }
            | Fact::Pop(PopFact::PopOffsetChosen { queue, .. }) => Self::Position(queue),
            Fact::MessagesFiltered { queue, .. } => Self::Filtered(queue),
            Fact::SubscriptionReplaced { broker, group, .. } => Self::Subscription(broker, group),
            Fact::RouteChanged { party, topic, .. } => Self::Route(party, topic),
            _ => return None,
        })
    }
}

/// An iterator over the indices of the facts about one entity, newest first.
#[derive(Clone, Copy, Debug)]
pub struct Newest<'a> {
    before: &'a [[u32; 4]],
    kind: usize,
    next: u32,
    count: u32,
}

impl Iterator for Newest<'_> {
    type Item = u32;

    fn next(&mut self) -> Option<u32> {
        loop {
            work::step();
            let found = self.next;
            self.next = self.before.get(found as usize)?[self.kind];
            if found < self.count {
                return Some(found);
            }
        }
    }
}

impl Newest<'_> {
    /// Collects the indices, oldest first.
    pub(crate) fn oldest_first(self) -> Vec<u32> {
        let mut all: Vec<u32> = self.collect();
        all.reverse();
        all
    }
}

impl FactIndex {
    /// Builds an index of these facts.
    pub fn of(facts: &[FactRecord]) -> Self {
        let mut fact_index = Self::default();
        fact_index.update(facts, 0);
        fact_index
    }

    /// Indexes the facts added since the last call. A different `generation` rebuilds the index.
    pub fn update(&mut self, facts: &[FactRecord], generation: u32) {
        if generation != self.generation || facts.len() < self.seen {
            *self = Self { generation, ..Self::default() };
        }
        for (index, record) in facts.iter().enumerate().skip(self.seen) {
            self.note(index as u32, &record.fact);
        }
        self.seen = facts.len();
    }

    fn note(&mut self, index: u32, fact: &Fact) {
        let mut before = [NONE; 4];
        if let Fact::CommandApplied { index: command } | Fact::CommandRefused { index: command } =
            *fact
        {
            self.commands.insert(command, index);
        }
        match *fact {
            Fact::CommandApplied { index: command } => {
                self.applied.push((index, command));
                self.by_key.take();
            }
            Fact::HandlingStarted { client, .. }
            | Fact::HandlingEnded { client, .. }
            | Fact::ConsumerResumed { client } => {
                self.calls.resize_with(self.calls.len().max(client.index() + 1), Vec::new);
                self.calls[client.index()].push(index);
            }
            Fact::SendStarted { producer, queue, .. }
            | Fact::Pop(PopFact::EndpointChosen { producer, queue, .. }) => {
                self.first_sends.entry((producer, queue.topic)).or_insert(index);
            }
            _ => {}
        }
        if let Some(category) = Category::of(fact) {
            self.categories.entry(category).or_default().push(index);
        }
        let named = participants(fact);
        if let Some(msg) = named.msg {
            before[MESSAGE] = std::mem::replace(entry(&mut self.messages, msg.index()), index);
            if is_place(fact) {
                before[PLACE] = std::mem::replace(entry(&mut self.places, msg.index()), index);
            }
        }
        // With few exceptions, facts about a message are indexed only under that message.
        if named.msg.is_none() && !is_routine(fact) || is_of_queue(fact) {
            if let Some(client) = named.client {
                before[CLIENT] = std::mem::replace(entry(&mut self.clients, client.index()), index);
            }
            if let Some(queue) = named.queue {
                before[QUEUE] = self.queues.insert(queue, index).unwrap_or(NONE);
            }
        }
        self.before.push(before);
    }

    fn newest(&self, kind: usize, last: Option<&u32>, count: usize) -> Newest<'_> {
        let (next, count) = (last.copied().unwrap_or(NONE), count.min(u32::MAX as usize) as u32);
        Newest { before: &self.before, kind, next, count }
    }

    /// Returns the facts about a message among the first `count` facts, newest first.
    pub fn newest_of(&self, msg: MsgId, count: usize) -> Newest<'_> {
        self.newest(MESSAGE, self.messages.get(msg.index()), count)
    }

    /// Like [`Self::newest_of`], limited to location changes: stored, scheduled or dead-lettered.
    pub fn places_of(&self, msg: MsgId, count: usize) -> Newest<'_> {
        self.newest(PLACE, self.places.get(msg.index()), count)
    }

    /// Returns the facts about a consumer among the first `count` facts, newest first.
    pub fn newest_of_client(&self, client: ClientId, count: usize) -> Newest<'_> {
        self.newest(CLIENT, self.clients.get(client.index()), count)
    }

    /// Returns the facts about a queue among the first `count` facts, newest first.
    pub fn newest_of_queue(&self, queue: MessageQueue, count: usize) -> Newest<'_> {
        self.newest(QUEUE, self.queues.get(&queue), count)
    }

    /// Returns the facts about a message among the first `count` facts, oldest first.
    pub fn message(&self, msg: MsgId, count: usize) -> Vec<u32> {
        self.newest_of(msg, count).oldest_first()
    }

    /// Returns the facts about a queue among the first `count` facts, oldest first.
    pub fn queue(&self, queue: MessageQueue, count: usize) -> Vec<u32> {
        self.newest_of_queue(queue, count).oldest_first()
    }

    /// Returns the facts of a category among the first `count` facts, newest first.
    pub(crate) fn newest_in(
        &self,
        category: Category,
        count: usize,
    ) -> impl Iterator<Item = u32> + '_ {
        let all = self.categories.get(&category).map_or(&[][..], Vec::as_slice);
        let before = &all[..all.partition_point(|fact| (*fact as usize) < count)];
        before.iter().rev().copied().inspect(|_| work::step())
    }

    /// Returns the starts and ends of a consumer's listener calls and its resumes from a hang, among
    /// the first `count` facts, oldest first.
    pub(crate) fn calls_of(&self, client: ClientId, count: usize) -> &[u32] {
        let all = self.calls.get(client.index()).map_or(&[][..], Vec::as_slice);
        &all[..all.partition_point(|fact| (*fact as usize) < count)]
    }

    /// Returns the fact in which a producer first chose a queue of a topic.
    pub(crate) fn first_send(&self, producer: ProducerId, topic: TopicId) -> Option<u32> {
        self.first_sends.get(&(producer, topic)).copied()
    }

    /// Returns the fact and journal index of the applied commands with a key, among the first
    /// `count` facts, oldest first. `journal` must be that of the indexed run.
    pub(crate) fn applied(
        &self,
        journal: &[(Ms, Command)],
        key: &CommandKey,
        count: usize,
    ) -> &[(u32, u32)] {
        let all = self.by_key.get_or_init(|| CommandIndex::of(journal, &self.applied)).get(key);
        &all[..all.partition_point(|(fact, _)| (*fact as usize) < count)]
    }

    /// Returns the fact that records a journal command's result, if it is among the first `count`
    /// facts.
    pub(crate) fn command(&self, index: u32, count: usize) -> Option<u32> {
        self.commands.get(&index).copied().filter(|fact| (*fact as usize) < count)
    }
}

/// Whether a fact changes the location of a message.
fn is_place(fact: &Fact) -> bool {
    matches!(
        fact,
        Fact::MessageStored { .. } | Fact::MessageScheduled { .. } | Fact::DeadLettered { .. }
    )
}

/// Whether a fact about a message is also indexed under its queue and consumer.
fn is_of_queue(fact: &Fact) -> bool {
    matches!(fact, Fact::QueueSuspended { .. } | Fact::ConsumeTimedOut { .. })
}

/// Whether a fact is frequent bookkeeping that no causal chain uses.
fn is_routine(fact: &Fact) -> bool {
    matches!(
        fact,
        Fact::OffsetCommitted { .. }
            | Fact::PullHeld { .. }
            | Fact::MessagesPulled { .. }
            | Fact::TaskYielded { .. }
    )
}

fn entry(table: &mut Vec<u32>, place: usize) -> &mut u32 {
    if table.len() <= place {
        table.resize(place + 1, NONE);
    }
    &mut table[place]
}

#[cfg(test)]
mod tests {
    use lockstep_sim::base::ids::{BrokerId, TopicId};
    use lockstep_sim::protocol::fact::StoredKind;

    use super::*;

    fn stored(msg: u32, id: u16) -> FactRecord {
        let queue = MessageQueue { topic: TopicId(4), broker: BrokerId(0), id };
        let (msg, kind) = (MsgId(msg), StoredKind::Sent);
        FactRecord {
            at_ms: 0,
            event: 1,
            slave: None,
            fact: Fact::MessageStored { msg, queue, offset: 0, kind },
        }
    }

    #[test]
    fn facts_are_looked_up_by_entity_and_prefix_length() {
        let facts = [stored(0, 0), stored(1, 0), stored(0, 1), stored(0, 0)];
        let mut fact_index = FactIndex::of(&facts[..2]);
        fact_index.update(&facts, 0);
        assert_eq!(fact_index.message(MsgId(0), 4), [0, 2, 3]);
        assert_eq!(fact_index.message(MsgId(0), 3), [0, 2]);
        assert_eq!(fact_index.newest_of(MsgId(0), 4).collect::<Vec<_>>(), [3, 2, 0]);
        assert_eq!(fact_index.places_of(MsgId(0), 4).collect::<Vec<_>>(), [3, 2, 0]);
        assert_eq!(fact_index.message(MsgId(7), 4), []);
        fact_index.update(&facts[..1], 1);
        assert_eq!(fact_index.message(MsgId(0), 4), [0], "another generation starts anew");
    }
}
