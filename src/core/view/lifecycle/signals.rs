//! Collects the facts that affect a message's state, including those that do not name it.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_analysis::explain::Run;
use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, MsgId};
use lockstep_sim::model::Blocking;
use lockstep_sim::protocol::fact::{Fact, StopKind};
use lockstep_sim::protocol::participants::participants;
use lockstep_sim::protocol::pop::PopFact;

/// The meaning of a fact for the message.
#[derive(Clone, Copy, Debug)]
pub(super) enum Signal {
    /// The fact names the message.
    Own,
    /// An earlier message starts to block the queue.
    Block,
    /// A message that blocked the queue is finished.
    Unblock,
    /// The group continues to read the queue at an offset; `is_past` if that is after the message.
    Position { is_past: bool },
    /// A classic consumer died.
    Died(ClientId),
}

/// A message as seen by one consumer group.
#[derive(Clone, Copy)]
pub(super) struct Scope<'a> {
    pub run: &'a Run<'a>,
    pub msg: MsgId,
    pub group: Option<GroupId>,
}

impl Scope<'_> {
    pub(crate) fn fact(&self, index: u32) -> &Fact {
        &self.run.facts[index as usize].fact
    }

    pub(crate) fn is_classic(&self, client: ClientId) -> bool {
        self.run.world.clients[client.index()].classic().is_some()
    }

    /// Whether a fact is about this group, or about no group.
    fn concerns_group(&self, index: u32) -> bool {
        let named = participants(self.fact(index));
        let of_client = || Some(self.run.world.clients.get(named.client?.index())?.group());
        named.group.or_else(of_client).is_none_or(|group| Some(group) == self.group)
    }

    fn facts_of(&self, msg: MsgId) -> Vec<u32> {
        let mut facts = self.run.fact_index.message(msg, self.run.facts.len());
        facts.retain(|index| self.concerns_group(*index));
        facts
    }

    /// Returns the first queue and offset at which the message was stored in its own topic.
    pub(crate) fn home(&self) -> Option<(MessageQueue, u32)> {
        let topic = self.run.world.shared.message(self.msg).topic;
        let places = self.run.fact_index.places_of(self.msg, self.run.facts.len());
        let stored = places.filter_map(|index| match *self.fact(index) {
            Fact::MessageStored { queue, offset, .. } if queue.topic == topic => {
                Some((queue, offset))
            }
            _ => None,
        });
        stored.last()
    }

    /// Returns the signals with the indices of their facts, in order.
    pub(crate) fn signals(&self) -> Vec<(u32, Signal)> {
        let own = self.facts_of(self.msg);
        let mut signals: Vec<_> = own.iter().map(|index| (*index, Signal::Own)).collect();
        signals.extend(self.deaths(&own));
        if let Some((queue, offset)) = self.home() {
            signals.extend(self.of_queue(queue, offset));
        }
        signals.order_by_key(|(index, _)| *index);
        signals
    }

    /// Returns the deaths of the classic consumers that have handled the message.
    fn deaths(&self, own: &[u32]) -> Vec<(u32, Signal)> {
        let handler = |index: &u32| match *self.fact(*index) {
            Fact::HandlingStarted { client, .. } if self.is_classic(client) => Some(client),
            _ => None,
        };
        let death = |client: ClientId| {
            let mut facts = self.run.fact_index.newest_of_client(client, self.run.facts.len());
            let index = facts.find(|index| {
                let fact = self.fact(*index);
                matches!(
                    fact,
                    Fact::ConsumerStopped { how: StopKind::Crash | StopKind::Silent, .. }
                )
            })?;
            Some((index, Signal::Died(client)))
        };
        own.iter()
            .filter_map(handler)
            .collect::<BTreeSet<_>>()
            .into_iter()
            .filter_map(death)
            .collect()
    }

    /// Returns the changes of the group's read position, and the periods of blocking.
    fn of_queue(&self, queue: MessageQueue, own_offset: u32) -> Vec<(u32, Signal)> {
        let store = &self.run.world.brokers[queue.broker.index()].store;
        let mut signals = Vec::new();
        let mut blockers = BTreeMap::new();
        let facts = self.run.fact_index.queue(queue, self.run.facts.len());
        for index in facts.into_iter().filter(|index| self.concerns_group(*index)) {
            let head = match *self.fact(index) {
                Fact::QueueAdded { offset, .. }
                | Fact::ResetConsumed { offset, .. }
                | Fact::Pop(PopFact::PopOffsetChosen { offset, .. }) => {
                    signals.push((index, Signal::Position { is_past: offset > own_offset }));
                    None
                }
                Fact::QueueSuspended { msg, .. } => Some(msg),
                Fact::Pop(PopFact::PopBlocked { offset, .. }) if offset < own_offset => {
                    store.at(queue, offset.into()).map(|record| record.msg)
                }
                _ => None,
            };
            if let Some(head) = head.filter(|head| self.is_blocked_by(*head)) {
                blockers.entry(head).or_insert(index);
            }
        }
        for (head, start) in blockers {
            signals.push((start, Signal::Block));
            signals.extend(self.finish_of(head, start).map(|end| (end, Signal::Unblock)));
        }
        signals
    }

    fn is_blocked_by(&self, head: MsgId) -> bool {
        let shared = &self.run.world.shared;
        head != self.msg
            && (shared.model.blocking == Blocking::Queue
                || shared.same_message_group(head, self.msg))
    }

    /// Returns the first fact after `start` with which a message stops blocking its queue.
    fn finish_of(&self, head: MsgId, start: u32) -> Option<u32> {
        self.facts_of(head).into_iter().filter(|index| *index > start).find(|index| {
            matches!(
                self.fact(*index),
                Fact::MessageAcknowledged { .. }
                    | Fact::DeadLettered { .. }
                    | Fact::SentBack { .. }
                    | Fact::MessageDeleted { .. }
            )
        })
    }

    /// Returns the fact with which a filter passed over a message that was never delivered. The
    /// fact only counts messages, so the tags or the consumer offset have to confirm it.
    pub(crate) fn filtered_by(&self, queue: MessageQueue, own_offset: u32) -> Option<u32> {
        let (world, group) = (self.run.world, self.group?);
        let committed = world.brokers[queue.broker.index()].offsets.get(&(group, queue));
        let is_passed = committed.is_some_and(|offset| *offset > i64::from(own_offset));
        let tag = world.shared.message(self.msg).tag;
        let is_unwanted = |client| {
            let subscriptions = world.shared.subscriptions_of(client, group);
            let mut own = subscriptions.iter().filter(|s| s.topic == queue.topic);
            own.any(|s| !s.tags.is_empty() && !s.tags.contains(&tag))
        };
        let facts = self.run.fact_index.newest_of_queue(queue, self.run.facts.len());
        facts.filter(|index| self.concerns_group(*index)).find(|index| match *self.fact(*index) {
            Fact::MessagesFiltered { client, offset, .. } => {
                offset <= own_offset && (is_passed || is_unwanted(client))
            }
            _ => false,
        })
    }
}
