//! The shadow model: an independent account of each queue's messages in each consumer group. It
//! sees only facts and rejects those that RocketMQ's rules forbid.
//!
//! Invariant: an ordered consumer starts a message only when all earlier ones in its queue are
//! finished, unless its POP delivery was superseded by a later one.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, MsgId, SeriesId};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::fact::{Fact, StoredKind};
use lockstep_sim::protocol::pop::{AckResult, PopFact};

use super::anomalies::Anomalies;
use super::deliveries::Deliveries;
use super::habits::Habits;

/// A message in a queue, for one consumer group.
#[derive(Clone, Copy, Default)]
struct Place {
    begun_event: Option<u32>,
    /// A listener succeeded, whether or not the broker knows.
    handled: bool,
    done: bool,
}

/// One consumer group and one queue.
#[derive(Default)]
struct Reading {
    places: Vec<Place>,
    /// All earlier offsets are finished or skipped.
    front: usize,
    /// All earlier offsets are skipped.
    passed: u32,
}

#[derive(Default)]
pub(super) struct Shadow {
    pub habits: Vec<Habits>,
    pub queues: BTreeMap<MessageQueue, Vec<MsgId>>,
    pub dead: BTreeSet<(GroupId, MsgId)>,
    pub stored: BTreeSet<MsgId>,
    /// Queues that lost their tail with the power or the disk. Offsets are reused there and running
    /// consumers are ahead of the broker, so nothing is guaranteed.
    pub shaken: BTreeSet<MessageQueue>,
    /// Messages that lost a copy with the power or the disk, or to retention.
    pub lost: BTreeSet<MsgId>,
    /// Out-of-order starts by a consumer whose delivery was superseded.
    pub stale_starts: u32,
    /// Acknowledged, wherever they were stored.
    pub finished: BTreeSet<(GroupId, MsgId)>,
    pub deliveries: Deliveries,
    pub anomalies: Anomalies,
    withheld: BTreeSet<(GroupId, MsgId)>,
    readings: BTreeMap<(GroupId, MessageQueue), Reading>,
}

impl Shadow {
    /// Creates an empty model; consumer groups are indexed by id.
    pub(super) fn new(habits: Vec<Habits>) -> Self {
        Self { habits, ..Self::default() }
    }

    fn reading(&mut self, group: GroupId, queue: MessageQueue) -> &mut Reading {
        let length = self.queues.get(&queue).map_or(0, Vec::len);
        let reading = self.readings.entry((group, queue)).or_default();
        reading.places.resize(reading.places.len().max(length), Place::default());
        reading
    }

    /// Whether the offset is finished or skipped.
    pub(super) fn is_done(&self, group: GroupId, queue: MessageQueue, offset: u32) -> bool {
        let reading = self.readings.get(&(group, queue));
        let passed = reading.is_some_and(|r| offset < r.passed);
        let place = reading.and_then(|r| r.places.get(offset as usize));
        let msg = self.queues.get(&queue).and_then(|list| list.get(offset as usize));
        let elsewhere = |msg: &MsgId| {
            self.dead.contains(&(group, *msg))
                || self.habits[group.index()].copies && self.finished.contains(&(group, *msg))
        };
        passed || place.is_some_and(|place| place.done) || msg.is_some_and(elsewhere)
    }

    /// Marks everything before an offset as legitimately skipped, including future messages.
    pub(super) fn pass(&mut self, group: GroupId, queue: MessageQueue, before: u32) {
        let reading = self.reading(group, queue);
        reading.passed = reading.passed.max(before);
    }

    fn finish(&mut self, group: GroupId, queue: MessageQueue, offset: u32, msg: MsgId) {
        self.finished.insert((group, msg));
        let places = &mut self.reading(group, queue).places;
        places.get_mut(offset as usize).into_iter().for_each(|place| place.done = true);
    }

    /// Records a fact. `group` is the group of the fact's client; `series` returns message groups.
    pub(super) fn observe(
        &mut self,
        event: u32,
        fact: &Fact,
        group: impl Fn(ClientId) -> GroupId,
        series: impl Fn(MsgId) -> SeriesId,
    ) -> Result<(), String> {
        self.anomalies.observe(fact, &group, &series);
        match *fact {
            Fact::MessageStored { msg, queue, offset, kind } if kind != StoredKind::DeadLetter => {
                self.stored.insert(msg);
                let list = self.queues.entry(queue).or_default();
                list.push(msg);
                // Offsets are assigned consecutively.
                if offset as usize != list.len() - 1 {
                    return Err(format!("offset {offset} does not follow the one before"));
                }
            }
            Fact::MessageLost { msg, queue, offset, .. } => {
                self.shaken.insert(queue);
                self.lost.insert(msg);
                self.queues.entry(queue).or_default().truncate(offset as usize);
                for (_, reading) in self.readings.iter_mut().filter(|((_, of), _)| *of == queue) {
                    reading.places.truncate(offset as usize);
                    reading.front = reading.front.min(offset as usize);
                }
            }
            // In a deleted segment, for example of a delay level, or not redelivered after three
            // attempts.
            Fact::MessageDeleted { msg, .. } | Fact::WheelGaveUp { msg, .. } => {
                self.lost.insert(msg);
            }
            Fact::MinOffsetRaised { queue, min } => {
                (0..self.habits.len() as u16).for_each(|g| self.pass(GroupId(g), queue, min));
            }
            Fact::OffsetReset { group, queue, offset, .. }
            | Fact::Pop(PopFact::PopOffsetChosen { group, queue, offset }) => {
                self.pass(group, queue, offset);
            }
            Fact::HandlingStarted { client, queue, offset, .. } => {
                return self.on_started(event, (group(client), client), queue, offset, series);
            }
            Fact::HandlingEnded { client, queue, offset, outcome: Outcome::Success, .. } => {
                let reading = self.reading(group(client), queue);
                reading.places.get_mut(offset as usize).into_iter().for_each(|p| p.handled = true);
            }
            Fact::MessageAcknowledged { client, queue, offset, msg }
                if !self.habits[group(client).index()].by_pop =>
            {
                self.finish(group(client), queue, offset, msg);
            }
            Fact::Pop(PopFact::Acked { group, queue, offset, msg, result }) => {
                let noted = self.habits[group.index()].whole_batch && result == AckResult::Nothing;
                if noted || matches!(result, AckResult::Next(_) | AckResult::Noted) {
                    self.finish(group, queue, offset, msg);
                }
            }
            // Not passed to the consumer, whether or not it reaches the dead-letter queue.
            Fact::Pop(PopFact::DeadOnReceive { group, msg, .. }) => {
                self.withheld.insert((group, msg));
            }
            Fact::DeadLettered { group, msg, .. }
            | Fact::MessageScheduled { msg, dead_for: Some(group), .. } => {
                self.dead.insert((group, msg));
            }
            _ => {}
        }
        Ok(())
    }

    /// Checks that a message first starts only when all earlier ones are finished. A POP consumer
    /// whose delivery was superseded is exempt.
    fn on_started(
        &mut self,
        event: u32,
        (group, client): (GroupId, ClientId),
        queue: MessageQueue,
        offset: u32,
        series: impl Fn(MsgId) -> SeriesId,
    ) -> Result<(), String> {
        let habits = self.habits[group.index()];
        let list = self.queues.get(&queue).cloned().unwrap_or_default();
        let Some(msg) = list.get(offset as usize).copied() else { return Ok(()) };
        let reading = self.reading(group, queue);
        let again = reading.places[offset as usize].begun_event.replace(event).is_some();
        let mut front = reading.front;
        if again || !habits.in_order || self.shaken.contains(&queue) {
            return Ok(());
        }
        while front < list.len() && self.is_done(group, queue, front as u32) {
            front += 1;
        }
        self.reading(group, queue).front = front;
        let reading = &self.readings[&(group, queue)];
        // Started in the same listener call or, with POP, handled while the acknowledgement is in
        // transit.
        let fine = |at: u32| {
            let (place, key) = (reading.places[at as usize], (group, list[at as usize]));
            place.begun_event == Some(event)
                || habits.by_pop && (place.handled || self.withheld.contains(&key))
        };
        let mut open = (front as u32..offset).filter(|at| !fine(*at));
        let of_unit = |at: u32| series(list[at as usize]) == series(msg);
        let blocks = |at: u32| !habits.blocks_groups || of_unit(at);
        let stale =
            habits.by_pop && self.deliveries.is_overtaken((group, queue), (client, offset), blocks);
        let unfinished = open
            .find(|at| (!habits.groups_apart || of_unit(*at)) && !self.is_done(group, queue, *at));
        self.stale_starts += u32::from(unfinished.is_some() && stale);
        let broken = |at| Err(format!("offset {offset} is begun, {at} is not finished"));
        unfinished.filter(|_| !stale).map_or(Ok(()), broken)
    }
}
