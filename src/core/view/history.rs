//! Incremental index of past facts for the diagram: backlog per queue and consumer group, deliveries,
//! dead letters, failures and consumer stops. It saves the projection from scanning the facts.

use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId, ProducerId};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::fact::{Fact, FactRecord};
use lockstep_sim::protocol::pop::PopFact;

/// Sampling interval of the backlog; changes within it share one sample.
pub(crate) const SAMPLE_MS: Ms = 500;

/// Backlog thresholds of the shades of a strip; the last step is unbounded.
pub const STEPS: [i64; 6] = [0, 10, 50, 100, 200, 500];

/// A time interval with a constant backlog step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Run {
    /// Start.
    pub from_ms: Ms,
    /// End.
    pub until_ms: Ms,
    /// Index in [`STEPS`].
    pub step: usize,
}

/// Returns the index in [`STEPS`] for a backlog.
pub(crate) fn step(waiting: i64) -> usize {
    STEPS.partition_point(|from| *from <= waiting).saturating_sub(1)
}

/// A group's next offset and its backlog samples as (time, step).
#[derive(Clone, Debug, Default)]
struct Track {
    next: i64,
    samples: Vec<(Ms, usize)>,
}

/// History of a run, indexed for the diagram.
#[derive(Clone, Debug, Default)]
pub struct History {
    seen: usize,
    generation: u32,
    failing: Table<(MessageQueue, MsgId), Ms>,
    ended: Table<ClientId, Ms>,
    queues: Table<MessageQueue, Queue>,
    dead: Table<(GroupId, MsgId), Ms>,
    failed: Table<ProducerId, Vec<Ms>>,
    refused: Table<ProducerId, Vec<Ms>>,
    /// The event in which each consumer group first takes a queue.
    started: Table<GroupId, Option<u32>>,
}

/// History of a queue.
#[derive(Clone, Debug, Default)]
struct Queue {
    max: i64,
    /// Backlog of a group that has not consumed from the queue yet.
    unread: Track,
    tracks: Table<GroupId, Option<Track>>,
    delivered: Table<GroupId, FirstDeliveries>,
    /// By offset and consumer group: the events at which an attempt's result differed from the one
    /// before. The first is a failure, and they alternate from there.
    result_changes: Table<(u32, GroupId), Vec<u32>>,
}

impl Queue {
    fn stored(&mut self, at_ms: Ms, offset: u32) {
        self.max = i64::from(offset) + 1;
        // Offsets are reused after a broker loses the tail of a queue.
        for (_, FirstDeliveries(firsts)) in &mut self.delivered.0 {
            if let Some(first) = firsts.get_mut(offset as usize) {
                *first = Ms::MAX;
            }
        }
        let read = self.tracks.0.iter_mut().flat_map(|(_, track)| track);
        for track in read.chain([&mut self.unread]) {
            track.sample(at_ms, self.max);
        }
    }
}

/// Time of the first delivery, indexed by offset; [`Ms::MAX`] if never delivered.
#[derive(Clone, Debug, Default)]
struct FirstDeliveries(Vec<Ms>);

/// A small map stored as a sorted vector; most keys are inserted in order.
#[derive(Clone, Debug)]
struct Table<K, V>(Vec<(K, V)>);

impl<K, V> Default for Table<K, V> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<K: Ord + Copy, V: Default> Table<K, V> {
    fn get(&self, key: K) -> Option<&V> {
        let index = self.0.binary_search_by(|(k, _)| k.cmp(&key)).ok()?;
        self.0.get(index).map(|(_, value)| value)
    }

    /// Returns the value of a key, inserting the default if it is missing.
    fn entry(&mut self, key: K) -> &mut V {
        let index = match self.0.binary_search_by(|(k, _)| k.cmp(&key)) {
            Ok(index) => index,
            Err(index) => {
                self.0.insert(index, (key, V::default()));
                index
            }
        };
        &mut self.0[index].1
    }
}

impl History {
    /// Reads new facts. Starts over if `generation` has changed.
    pub fn update(
        &mut self,
        facts: &[FactRecord],
        generation: u32,
        group_of: &dyn Fn(ClientId) -> Option<GroupId>,
    ) {
        if generation != self.generation || facts.len() < self.seen {
            *self = Self { generation, ..Self::default() };
        }
        for record in facts.get(self.seen..).unwrap_or_default() {
            self.observe(record, group_of);
        }
        self.seen = facts.len();
    }

    fn observe(&mut self, record: &FactRecord, group_of: &dyn Fn(ClientId) -> Option<GroupId>) {
        match record.fact {
            Fact::MessageStored { queue, offset, .. } => {
                self.queues.entry(queue).stored(record.at_ms, offset);
            }
            Fact::MessageDeleted { queue, offset, .. } => {
                let of = self.queues.entry(queue);
                of.unread.next = i64::from(offset) + 1;
                of.unread.sample(record.at_ms, of.max);
            }
            Fact::QueueAdded { client, queue, offset } => {
                if let Some(group) = group_of(client) {
                    self.started.entry(group).get_or_insert(record.event);
                }
                self.consumed(record.at_ms, group_of(client), queue, i64::from(offset), true);
            }
            Fact::MessageAcknowledged { client, queue, offset, .. } => {
                self.consumed(record.at_ms, group_of(client), queue, i64::from(offset) + 1, false);
            }
            Fact::HandlingStarted { client, queue, offset, .. } => {
                self.record_delivery(record.at_ms, group_of(client), queue, offset);
            }
            Fact::HandlingEnded { client, queue, offset, outcome, .. } => {
                if let Some(group) = group_of(client) {
                    let has_failed = !matches!(outcome, Outcome::Success | Outcome::Commit);
                    self.record_result(record.event, group, queue, offset, has_failed);
                }
            }
            Fact::Pop(PopFact::Revived { group, queue, offset, .. }) => {
                self.record_result(record.event, group, queue, offset, true);
            }
            Fact::SendFailed { producer, reason, .. } => {
                self.failed.entry(producer).push(record.at_ms);
                if reason.is_by_proxy() {
                    self.refused.entry(producer).push(record.at_ms);
                }
            }
            Fact::DeadLettered { group, msg, .. } => {
                *self.dead.entry((group, msg)) = record.at_ms;
            }
            Fact::QueueSuspended { queue, msg, failures: 1, .. } => {
                *self.failing.entry((queue, msg)) = record.at_ms;
            }
            Fact::Pop(fact) => self.observe_pop(record.at_ms, &fact),
            Fact::ConsumerStopped { client, .. } => {
                *self.ended.entry(client) = record.at_ms;
            }
            _ => {}
        }
    }

    fn observe_pop(&mut self, at_ms: Ms, fact: &PopFact) {
        match *fact {
            PopFact::PopOffsetChosen { group, queue, offset } => {
                self.consumed(at_ms, Some(group), queue, i64::from(offset), true);
            }
            PopFact::Popped { group, queue, offset, .. } => {
                self.record_delivery(at_ms, Some(group), queue, offset);
            }
            PopFact::AttemptFailed { queue, msg, attempt: 0 | 1, .. } => {
                *self.failing.entry((queue, msg)) = at_ms;
            }
            _ => {}
        }
    }

    /// Returns the time of a message's first failure in a queue.
    pub(crate) fn failing_since(&self, queue: MessageQueue, msg: MsgId) -> Option<Ms> {
        self.failing.get((queue, msg)).copied()
    }

    /// Returns the time at which a consumer terminated or hung.
    pub(crate) fn ended_at(&self, client: ClientId) -> Option<Ms> {
        self.ended.get(client).copied()
    }

    fn record_delivery(
        &mut self,
        at_ms: Ms,
        group: Option<GroupId>,
        queue: MessageQueue,
        offset: u32,
    ) {
        let Some(group) = group else { return };
        let FirstDeliveries(firsts) = self.queues.entry(queue).delivered.entry(group);
        let index = offset as usize;
        if firsts.len() <= index {
            firsts.resize(index + 1, Ms::MAX);
        }
        firsts[index] = firsts[index].min(at_ms);
    }

    /// Whether the record at an offset had been delivered to a group by `now_ms`.
    pub fn was_delivered(
        &self,
        group: GroupId,
        (queue, offset): (MessageQueue, i64),
        now_ms: Ms,
    ) -> bool {
        let firsts = self.queues.get(queue).and_then(|of| of.delivered.get(group));
        let first = firsts.zip(usize::try_from(offset).ok()).and_then(|(f, at)| f.0.get(at));
        first.is_some_and(|first_ms| *first_ms <= now_ms)
    }

    fn record_result(
        &mut self,
        event: u32,
        group: GroupId,
        queue: MessageQueue,
        offset: u32,
        has_failed: bool,
    ) {
        if self.has_failed(group, queue, offset.into(), event) != has_failed {
            self.queues.entry(queue).result_changes.entry((offset, group)).push(event);
        }
    }

    /// Whether a group's last attempt at the record at an offset, up to `event`, has failed.
    pub fn has_failed(&self, group: GroupId, queue: MessageQueue, offset: i64, event: u32) -> bool {
        let key = u32::try_from(offset).ok().map(|offset| (offset, group));
        let changes = key.and_then(|key| self.queues.get(queue)?.result_changes.get(key));
        changes.is_some_and(|changes| changes.partition_point(|at| *at <= event) % 2 == 1)
    }

    /// Whether a consumer of a group had taken a queue by `event`.
    pub(crate) fn has_started(&self, group: GroupId, event: u32) -> bool {
        self.started.get(group).copied().flatten().is_some_and(|first| first <= event)
    }

    /// Whether a group had dead-lettered a message by `now_ms`.
    pub fn is_dead(&self, group: GroupId, msg: MsgId, now_ms: Ms) -> bool {
        self.dead.get((group, msg)).is_some_and(|at_ms| *at_ms <= now_ms)
    }

    /// Returns the number of a producer's failed sends up to `now_ms`.
    pub(crate) fn failed(&self, producer: ProducerId, now_ms: Ms) -> u32 {
        let failed = self.failed.get(producer);
        failed.map_or(0, |all| all.partition_point(|at_ms| *at_ms <= now_ms) as u32)
    }

    /// Returns the number of a producer's sends that a proxy rejected up to `now_ms`.
    pub(crate) fn refused(&self, producer: ProducerId, now_ms: Ms) -> u32 {
        let refused = self.refused.get(producer);
        refused.map_or(0, |all| all.partition_point(|at_ms| *at_ms <= now_ms) as u32)
    }

    fn consumed(
        &mut self,
        at_ms: Ms,
        group: Option<GroupId>,
        queue: MessageQueue,
        next: i64,
        again: bool,
    ) {
        let Some(group) = group else { return };
        let of = self.queues.entry(queue);
        let track = of.tracks.entry(group).get_or_insert_with(|| of.unread.clone());
        track.next = if again { next } else { track.next.max(next) };
        track.sample(at_ms, of.max);
    }

    /// Returns the intervals of constant backlog step in a time range. Without a group, all stored
    /// messages count as backlog.
    pub(crate) fn runs(
        &self,
        group: Option<GroupId>,
        queue: MessageQueue,
        from_ms: Ms,
        until_ms: Ms,
    ) -> Vec<Run> {
        let Some(of) = self.queues.get(queue) else { return Vec::new() };
        let track = group.and_then(|group| of.tracks.get(group)?.as_ref()).unwrap_or(&of.unread);
        let first = track.samples.partition_point(|(at, _)| *at <= from_ms).saturating_sub(1);
        let samples = track.samples.get(first..).unwrap_or_default();
        let mut runs: Vec<Run> = Vec::new();
        for (i, &(at_ms, step)) in samples.iter().take_while(|(at, _)| *at < until_ms).enumerate() {
            let end = samples.get(i + 1).map_or(until_ms, |(at, _)| *at).min(until_ms);
            let begin = at_ms.max(from_ms);
            if begin >= end {
                continue;
            }
            match runs.last_mut() {
                Some(last) if last.step == step && last.until_ms == begin => last.until_ms = end,
                _ => runs.push(Run { from_ms: begin, until_ms: end, step }),
            }
        }
        runs.retain(|run| run.step > 0);
        runs
    }
}

impl Track {
    fn sample(&mut self, at_ms: Ms, max: i64) {
        let waiting = step(max - self.next);
        match self.samples.last_mut() {
            Some((at, last)) if *at / SAMPLE_MS == at_ms / SAMPLE_MS => *last = waiting,
            Some((_, last)) if *last == waiting => {}
            _ => self.samples.push((at_ms, waiting)),
        }
    }
}

#[cfg(test)]
mod tests {
    use lockstep_sim::base::ids::{BrokerId, TopicId};
    use lockstep_sim::protocol::fact::StoredKind;

    use super::*;

    const QUEUE: MessageQueue = MessageQueue { topic: TopicId(2), broker: BrokerId(0), id: 1 };

    fn at(at_ms: Ms, fact: Fact) -> FactRecord {
        FactRecord { at_ms, event: 1, slave: None, fact }
    }

    fn stored(at_ms: Ms, offset: u32) -> FactRecord {
        at(
            at_ms,
            Fact::MessageStored { msg: MsgId(0), queue: QUEUE, offset, kind: StoredKind::Sent },
        )
    }

    #[test]
    fn strips_grow_dark_and_light_again() {
        let added = at(0, Fact::QueueAdded { client: ClientId(0), queue: QUEUE, offset: 0 });
        let mut facts = vec![added];
        facts.extend((0..60).map(|i| stored(1_000 + i64::from(i) * 100, i)));
        let ack = |at_ms, offset| {
            at(
                at_ms,
                Fact::MessageAcknowledged {
                    client: ClientId(0),
                    queue: QUEUE,
                    offset,
                    msg: MsgId(0),
                },
            )
        };
        facts.push(ack(9_000, 59));
        let mut history = History::default();
        history.update(&facts, 1, &|_| Some(GroupId(0)));
        let runs = history.runs(Some(GroupId(0)), QUEUE, 0, 20_000);
        let steps: Vec<usize> = runs.iter().map(|run| run.step).collect();
        assert_eq!(steps, [1, 2]);
        assert_eq!(runs.last().map(|run| run.until_ms), Some(9_000));
        // For a group that never consumed from the queue, the whole backlog remains.
        let unread = history.runs(Some(GroupId(1)), QUEUE, 0, 20_000);
        assert_eq!(unread.last().map(|run| (run.step, run.until_ms)), Some((2, 20_000)));
        // A new generation clears the history.
        history.update(&[], 2, &|_| None);
        assert!(history.runs(Some(GroupId(0)), QUEUE, 0, 20_000).is_empty());
    }

    #[test]
    fn steps_start_at_their_thresholds() {
        assert_eq!(
            [0, 9, 10, 49, 50, 100, 200, 499, 500, 9_999].map(step),
            [0, 0, 1, 1, 2, 3, 4, 4, 5, 5]
        );
    }
}
