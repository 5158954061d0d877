//! Incremental accumulation of chart data from facts.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_sim::base::ids::{ClientId, GroupId, MessageGroupId, MessageQueue, Ms, MsgId};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::fact::{Fact, FactRecord, StopKind};
use lockstep_sim::protocol::pop::{AckResult, PopFact};
use lockstep_sim::world::World;

use super::buckets::{Buckets, MAX_POINTS};
use super::queue_time::QueueClock;

/// Progress of a consumer group in a queue.
#[derive(Clone, Debug, Default)]
pub(super) struct Track {
    /// First unfinished offset.
    pub(super) next: i64,
    /// Finished offsets beyond `next`.
    ahead: BTreeSet<i64>,
    /// Lag at the start of the range; `samples` has the lag at the end of each closed bucket.
    pub(super) before: i64,
    pub(super) samples: Vec<i64>,
}

impl Track {
    fn finish(&mut self, offset: i64) {
        if offset >= self.next {
            self.ahead.insert(offset);
        }
        while self.ahead.remove(&self.next) {
            self.next += 1;
        }
    }

    fn seek(&mut self, next: i64) {
        self.next = next;
        self.ahead.clear();
    }
}

/// Counts of the messages stored in a queue.
#[derive(Clone, Debug, Default)]
pub(super) struct StoredCounts {
    pub(super) max: i64,
    pub(super) messages: u32,
    pub(super) by_series: BTreeMap<MessageGroupId, u32>,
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
    pub(super) tracks: BTreeMap<(GroupId, MessageQueue), Track>,
    pub(super) clocks: BTreeMap<MessageQueue, QueueClock>,
    /// Storage time of each unconsumed message.
    pub(super) waiting: BTreeMap<MsgId, Ms>,
    /// Storage time of each message without a successful listener call.
    unhandled: BTreeMap<MsgId, Ms>,
    /// Start time, queue and offset of listener calls.
    calls: BTreeMap<(ClientId, MsgId), (Ms, MessageQueue, u32)>,
    pub(super) by_pop: bool,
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
            if !self.begun && record.at_ms >= from_ms {
                self.begin(from_ms);
            }
            self.pass(record.at_ms);
            self.read(record, world);
        }
        self.seen = facts.len();
    }

    /// Records the state at the start of the range.
    fn begin(&mut self, from_ms: Ms) {
        self.begun = true;
        for ((_, queue), track) in &mut self.tracks {
            let max = self.stored_counts.get(queue).map_or(0, |stored_counts| stored_counts.max);
            track.before = (max - track.next).max(0);
        }
        self.clocks.values_mut().for_each(|clock| clock.begin_at(from_ms));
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

    /// Closes the buckets that end at or before `at_ms`.
    fn pass(&mut self, at_ms: Ms) {
        while self.buckets.is_past_open(at_ms) {
            let index = self.buckets.closed();
            let doubled = self.buckets.close();
            for ((_, queue), track) in &mut self.tracks {
                let max =
                    self.stored_counts.get(queue).map_or(0, |stored_counts| stored_counts.max);
                track.samples.resize(index, 0);
                track.samples.push((max - track.next).max(0));
                if doubled {
                    let odd = track.samples.iter().skip(1).step_by(2).copied();
                    track.samples = odd.collect();
                }
            }
            for clock in self.clocks.values_mut() {
                if doubled || clock.stall_count() > MAX_POINTS {
                    clock.join(self.buckets.width_ms);
                }
            }
        }
    }

    fn track(&mut self, group: GroupId, queue: MessageQueue) -> &mut Track {
        self.tracks.entry((group, queue)).or_default()
    }

    fn clock(&mut self, queue: MessageQueue) -> &mut QueueClock {
        let from_ms = self.buckets.from_ms;
        let begun = self.begun;
        self.clocks.entry(queue).or_insert_with(|| {
            let mut clock = QueueClock::default();
            if begun {
                clock.begin_at(from_ms);
            }
            clock
        })
    }

    fn read(&mut self, record: &FactRecord, world: &World) {
        let at_ms = record.at_ms;
        let of = |client: ClientId| world.clients.get(client.index()).map(|c| c.group());
        match record.fact {
            Fact::MessageStored { msg, queue, offset, .. } => {
                self.store(at_ms, world, msg, queue, i64::from(offset));
            }
            Fact::QueueAdded { client, queue, offset } => {
                let Some(group) = of(client) else { return };
                self.track(group, queue).seek(offset.into());
                self.if_selected(group, |charts| charts.clock(queue).own(at_ms, client, true));
            }
            Fact::QueueDropped { client, queue, .. } | Fact::QueueRemoved { client, queue, .. } => {
                let Some(group) = of(client) else { return };
                self.if_selected(group, |charts| charts.clock(queue).own(at_ms, client, false));
            }
            Fact::ConsumerStopped { client, how } if how != StopKind::Hang => {
                let clean = how == StopKind::Clean;
                self.clocks
                    .values_mut()
                    .for_each(|clock| clock.remove_consumer(at_ms, client, clean));
                self.calls.retain(|(c, _), _| clean || *c != client);
            }
            Fact::HandlingStarted { client, queue, offset, msg, .. } => {
                self.calls.insert((client, msg), (at_ms, queue, offset));
                let Some(group) = of(client) else { return };
                self.if_selected(group, |charts| charts.clock(queue).begin(at_ms, client, offset));
            }
            Fact::HandlingEnded { client, queue, offset, msg, outcome } => {
                let Some(group) = of(client) else { return };
                let good = matches!(outcome, Outcome::Success | Outcome::Commit);
                self.if_selected(group, |charts| {
                    charts.clock(queue).end(at_ms, client, offset);
                    charts.handle(at_ms, client, msg, good);
                });
            }
            Fact::QueueSuspended { client, queue, until_ms, .. } => {
                let Some(group) = of(client) else { return };
                self.if_selected(group, |charts| charts.clock(queue).block(at_ms, until_ms));
            }
            Fact::MessageAcknowledged { client, queue, offset, msg } => {
                let Some(group) = of(client) else { return };
                self.finish(at_ms, group, queue, offset.into(), Some(msg));
            }
            Fact::SentBack { client, msg, .. } => {
                let Some(group) = of(client) else { return };
                if let Some((_, queue, offset)) = self.calls.get(&(client, msg)).copied() {
                    self.finish(at_ms, group, queue, offset.into(), None);
                }
            }
            Fact::DeadLettered { group, msg, .. }
            | Fact::MessageScheduled { msg, dead_for: Some(group), .. } => {
                self.if_selected(group, |charts| {
                    charts.waiting.remove(&msg);
                });
            }
            _ => {
                self.read_invisible(record, world);
                self.read_rest(record, world);
            }
        }
    }

    /// Reads offset facts and gRPC/POP facts.
    fn read_rest(&mut self, record: &FactRecord, world: &World) {
        let at_ms = record.at_ms;
        let of = |client: ClientId| world.clients.get(client.index()).map(|c| c.group());
        match record.fact {
            Fact::MessagesFiltered { client, queue, offset, count, .. } => {
                let Some(group) = of(client) else { return };
                for offset in i64::from(offset)..i64::from(offset) + i64::from(count) {
                    self.track(group, queue).finish(offset);
                }
            }
            Fact::OffsetCorrected { client, queue, corrected, .. } => {
                let Some(group) = of(client) else { return };
                self.track(group, queue).seek(corrected.into());
            }
            Fact::OffsetReset { group, queue, offset, .. }
            | Fact::ResetConsumed { group, queue, offset }
            | Fact::Pop(PopFact::PopOffsetChosen { group, queue, offset }) => {
                self.track(group, queue).seek(offset.into());
            }
            Fact::Pop(PopFact::Received { client, .. }) if of(client) == Some(self.group()) => {
                self.by_pop = true;
            }
            Fact::Pop(PopFact::Revived { group, queue, offset, .. }) => {
                self.track(group, queue).finish(offset.into());
            }
            Fact::Pop(PopFact::AttemptFailed { client, queue, next_ms, .. }) => {
                let Some(group) = of(client) else { return };
                self.block_queue(at_ms, world, group, queue, next_ms);
            }
            Fact::Pop(PopFact::PopBlocked { group, queue, until_ms, .. }) => {
                self.block_queue(at_ms, world, group, queue, until_ms);
            }
            _ => {}
        }
    }

    /// Ordered POP: tracks invisible messages, which block their queue whether or not a consumer is
    /// polling.
    fn read_invisible(&mut self, record: &FactRecord, world: &World) {
        let counts = |group| group == self.group() && world.shared.group(group).pop.orderly;
        match record.fact {
            Fact::Pop(
                PopFact::Popped { group, queue, offset, until_ms, .. }
                | PopFact::InvisibleChanged { group, queue, offset, until_ms, .. },
            ) if counts(group) => self.clock(queue).hide(record.at_ms, offset, until_ms),
            Fact::Pop(PopFact::Acked { group, queue, offset, result, .. }) if counts(group) => {
                self.clock(queue).release(record.at_ms, |held| match result {
                    AckResult::Next(next) => held == offset || held < next,
                    AckResult::Below | AckResult::Noted => held == offset,
                    _ => false,
                });
            }
            Fact::ResetConsumed { group, queue, .. } if counts(group) => {
                self.clock(queue).release(record.at_ms, |_| true)
            }
            _ => {}
        }
    }

    /// Ordered POP: marks the queue as blocked until `until_ms`.
    fn block_queue(
        &mut self,
        at_ms: Ms,
        world: &World,
        group: GroupId,
        queue: MessageQueue,
        until_ms: Ms,
    ) {
        if world.shared.group(group).pop.orderly {
            self.if_selected(group, |charts| charts.clock(queue).block(at_ms, until_ms));
        }
    }

    fn if_selected(&mut self, group: GroupId, f: impl FnOnce(&mut Self)) {
        if group == self.group() {
            f(self);
        }
    }

    fn store(&mut self, at_ms: Ms, world: &World, msg: MsgId, queue: MessageQueue, offset: i64) {
        let message = world.shared.message(msg);
        let stored_counts = self.stored_counts.entry(queue).or_default();
        stored_counts.max = stored_counts.max.max(offset + 1);
        for (index, group) in world.shared.names.groups.iter().enumerate() {
            if group.subscriptions.iter().any(|s| s.topic == queue.topic) {
                self.track(GroupId(index as u16), queue);
            }
        }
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
        let since_ms = self.calls.get(&(client, msg)).map(|(since_ms, ..)| *since_ms);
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

    fn finish(
        &mut self,
        at_ms: Ms,
        group: GroupId,
        queue: MessageQueue,
        offset: i64,
        msg: Option<MsgId>,
    ) {
        self.track(group, queue).finish(offset);
        self.if_selected(group, |charts| {
            charts.clock(queue).block(at_ms, 0);
            if let Some(msg) = msg {
                charts.waiting.remove(&msg);
            }
        });
    }
}
