//! Incremental accumulation of chart data from facts.

use std::collections::BTreeMap;

use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId, SeriesId};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::fact::{Fact, FactRecord};
use lockstep_sim::world::World;

use super::buckets::Buckets;

/// Counts of the messages stored in a queue.
#[derive(Clone, Debug, Default)]
pub(super) struct StoredCounts {
    pub(super) messages: u32,
    pub(super) by_series: BTreeMap<SeriesId, u32>,
}

/// Chart data of a run for one consumer group, accumulated from the facts so far.
#[derive(Clone, Debug, Default)]
pub struct Charts {
    of: Option<(u32, GroupId, Ms)>,
    seen: usize,
    /// Whether a fact in the charted range has been read.
    pub(super) begun: bool,
    pub(super) buckets: Buckets,
    pub(super) stored_counts: BTreeMap<MessageQueue, StoredCounts>,
    /// Storage time of each unconsumed message.
    pub(super) waiting: BTreeMap<MsgId, Ms>,
    /// Storage time of each message without a successful listener call.
    unhandled: BTreeMap<MsgId, Ms>,
    /// Start time of listener calls.
    calls: BTreeMap<(ClientId, MsgId), Ms>,
}

impl Charts {
    /// Reads new facts. Starts over after a step back or if the run, group or range has changed.
    /// `facts` end at the current state of `world`; those before `from_ms` only establish the
    /// initial state.
    pub fn update(
        &mut self,
        facts: &[FactRecord],
        generation: u32,
        world: &World,
        group: GroupId,
        from_ms: Ms,
    ) {
        let of = Some((generation, group, from_ms));
        if self.of != of || facts.len() < self.seen {
            *self = Self { of, buckets: Buckets::since(from_ms), ..Self::default() };
        }
        for record in facts.get(self.seen..).unwrap_or_default() {
            self.begun |= record.at_ms >= from_ms;
            while self.buckets.is_past_open(record.at_ms) {
                self.buckets.close();
            }
            self.read(record, world);
        }
        self.seen = facts.len();
    }

    /// Returns the charted consumer group.
    pub(super) fn group(&self) -> GroupId {
        self.of.map_or(GroupId(0), |(_, group, _)| group)
    }

    /// Returns the start of the range.
    pub(super) fn begins_ms(&self) -> Ms {
        self.buckets.from_ms
    }

    pub(super) fn bucket_ms(&self) -> Ms {
        self.buckets.width_ms
    }

    pub(super) fn buckets(&self, now_ms: Ms) -> Buckets {
        let mut buckets = self.buckets.clone();
        while buckets.is_past_open(now_ms) {
            buckets.close();
        }
        buckets
    }

    fn read(&mut self, record: &FactRecord, world: &World) {
        let at_ms = record.at_ms;
        let charted = self.group();
        let is_member =
            |id: ClientId| world.clients.get(id.index()).is_some_and(|one| one.group() == charted);

        match record.fact {
            Fact::MessageStored { msg, queue, .. } => self.store(at_ms, world, msg, queue),
            Fact::HandlingStarted { client, msg, .. } if is_member(client) => {
                self.calls.insert((client, msg), at_ms);
            }
            Fact::HandlingEnded { client, msg, outcome, .. } if is_member(client) => {
                let has_succeeded = matches!(outcome, Outcome::Success | Outcome::Commit);
                self.handle(at_ms, client, msg, has_succeeded);
                if has_succeeded {
                    self.waiting.remove(&msg);
                }
            }
            Fact::MessageAcknowledged { client, msg, .. } if is_member(client) => {
                self.waiting.remove(&msg);
            }
            Fact::DeadLettered { group, msg, .. }
            | Fact::MessageScheduled { msg, dead_for: Some(group), .. }
                if group == charted =>
            {
                self.waiting.remove(&msg);
            }
            _ => {}
        }
    }

    fn store(&mut self, at_ms: Ms, world: &World, msg: MsgId, queue: MessageQueue) {
        let message = world.shared.message(msg);
        if message.topic != queue.topic {
            return;
        }
        if self.begun {
            let stored_counts = self.stored_counts.entry(queue).or_default();
            stored_counts.messages += 1;
            *stored_counts.by_series.entry(message.series).or_default() += 1;
            self.buckets.open().stored += 1;
        }
        let group = world.shared.names.groups.get(self.group().index());
        if group.is_some_and(|g| g.subscriptions.iter().any(|s| s.topic == queue.topic)) {
            self.waiting.entry(msg).or_insert(at_ms);
            self.unhandled.entry(msg).or_insert(at_ms);
        }
    }

    fn handle(&mut self, at_ms: Ms, client: ClientId, msg: MsgId, good: bool) {
        let since_ms = self.calls.get(&(client, msg)).copied();
        if let Some(since_ms) = since_ms.filter(|_| self.begun) {
            self.buckets.open().add_call(at_ms - since_ms);
        }
        if let Some(stored_ms) = self.unhandled.get(&msg).copied().filter(|_| good) {
            self.unhandled.remove(&msg);
            if !self.begun {
                return;
            }
            let bucket = self.buckets.open();
            bucket.handled += 1;
            bucket.add_latency(at_ms - stored_ms);
        }
    }
}
