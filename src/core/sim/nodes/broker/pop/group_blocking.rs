//! Ordered POP in the `documents` model: an unfinished message blocks only its own message group.
//! No open-source broker works like this. It is an alternative to [`super::order_info`], so that
//! both models can run on the same input.
//!
//! Rules for one queue of one consumer group:
//! - A POP scans upwards from the consumer offset and skips acknowledged messages. An in-flight
//!   message that is still invisible blocks its message group for the rest of the scan. All other
//!   messages are delivered, up to the batch size.
//! - Messages without a message group neither block nor are blocked.
//! - A receive that repeats an attempt id gets that attempt's messages again, without counting a
//!   redelivery.
//! - An acknowledged message is never redelivered. The consumer offset is the lowest unacknowledged
//!   offset.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::rc::Rc;

use super::order_info::{AckNext, Block, RecordKey};
use crate::base::derived::Derived;
use crate::base::ids::{AttemptId, Ms, SeriesId};

/// A message in flight, or acknowledged while an earlier one is not.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Flight {
    /// Message group; None = none.
    pub series: Option<SeriesId>,
    /// Pop time.
    pub pop_ms: Ms,
    /// Time at which it becomes visible again.
    pub visible_ms: Ms,
    /// Attempt of the receive.
    pub attempt: Option<AttemptId>,
    /// Earlier deliveries.
    pub count: u32,
    /// Acknowledged.
    pub acked: bool,
}

/// In-flight messages by queue and offset.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct FlightTable(BTreeMap<RecordKey, Rc<QueueFlights>>);

/// In-flight messages of one queue.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct QueueFlights {
    by_offset: BTreeMap<i64, Flight>,
    /// Offsets of the flights that are not acknowledged.
    unacked: Derived<BTreeSet<i64>>,
    unfinished: Derived<Unfinished>,
}

impl QueueFlights {
    fn insert(&mut self, offset: i64, flight: Flight) {
        self.by_offset.insert(offset, flight);
        match flight.acked {
            true => self.unacked.remove(&offset),
            false => self.unacked.insert(offset),
        };
    }
}

/// The offsets that a scan must visit. Behind a blocked message most offsets are acknowledged, and
/// visiting those with an unchanged filter has no effect.
#[derive(Clone, Debug, Default)]
pub(super) struct Unfinished {
    /// The range that `offsets` describes.
    range: Range<i64>,
    /// Ascending. Includes every offset of the range that is not acknowledged.
    offsets: Vec<Candidate>,
    tags: Rc<[u16]>,
}

/// An offset that a scan must visit.
#[derive(Clone, Copy, Debug)]
pub(super) struct Candidate {
    pub(super) offset: i64,
    /// The series of a message that has no flight and was held back by the last scan. While its
    /// message group is blocked, the record need not be read again.
    pub(super) held_back: Option<SeriesId>,
}

impl Unfinished {
    pub(super) fn below(&mut self, top: i64) -> impl Iterator<Item = &mut Candidate> {
        self.offsets.iter_mut().take_while(move |candidate| candidate.offset < top)
    }
}

/// State of one scan over a queue.
#[derive(Clone, Debug, Default)]
pub(crate) struct Walk {
    closed: BTreeSet<SeriesId>,
    /// The first in-flight message that blocked its group.
    pub held: Option<Block>,
    /// The visited offsets that are acknowledged or filtered.
    pub(super) finished: Vec<i64>,
}

impl Walk {
    /// Whether an in-flight message has blocked a message group in this scan.
    pub(super) fn is_blocked(&self, series: Option<SeriesId>) -> bool {
        series.is_some_and(|series| self.closed.contains(&series))
    }
}

impl FlightTable {
    /// Messages in flight of a queue.
    pub fn get(&self, key: RecordKey) -> Option<&BTreeMap<i64, Flight>> {
        self.0.get(&key).map(|flights| &flights.by_offset)
    }

    /// Number of flights in all queues.
    pub(crate) fn len(&self) -> usize {
        self.0.values().map(|flights| flights.by_offset.len()).sum()
    }

    /// Returns the offsets that a scan of `range` must visit. Pass them to
    /// [`Self::keep_unfinished`] after the scan.
    pub(super) fn take_unfinished(
        &mut self,
        key: RecordKey,
        range: Range<i64>,
        tags: &Rc<[u16]>,
    ) -> Unfinished {
        let flights = self.0.get_mut(&key).map(Rc::make_mut);
        let known = flights.map(|flights| std::mem::take(&mut *flights.unfinished));
        let usable = |known: &Unfinished| known.range.start <= range.start && known.tags == *tags;
        let (mut offsets, end) = match known.filter(usable) {
            Some(known) => (known.offsets, known.range.end.max(range.start)),
            None => (Vec::new(), range.start),
        };
        offsets.retain(|candidate| candidate.offset >= range.start);
        offsets.extend((end..range.end).map(|offset| Candidate { offset, held_back: None }));
        Unfinished { range: range.start..end.max(range.end), offsets, tags: Rc::clone(tags) }
    }

    /// Keeps the offsets for the next scan, without `finished` (ascending).
    pub(super) fn keep_unfinished(
        &mut self,
        key: RecordKey,
        mut unfinished: Unfinished,
        finished: &[i64],
    ) {
        if let Some(flights) = self.0.get_mut(&key) {
            unfinished.offsets.retain(|known| finished.binary_search(&known.offset).is_err());
            *Rc::make_mut(flights).unfinished = unfinished;
        }
    }

    /// Makes the next scans visit every offset, because records may have been replaced.
    pub(super) fn forget_scans(&mut self) {
        for flights in self.0.values_mut() {
            *Rc::make_mut(flights).unfinished = Unfinished::default();
        }
    }

    /// Whether a scan delivers the message at an offset. Call with ascending offsets.
    pub(crate) fn delivers(
        &self,
        walk: &mut Walk,
        key: RecordKey,
        (offset, series): (i64, Option<SeriesId>),
        attempt: Option<AttemptId>,
        now_ms: Ms,
    ) -> bool {
        if let Some(flight) = self.get(key).and_then(|flights| flights.get(&offset)) {
            let again = flight.attempt.is_some() && flight.attempt == attempt;
            if flight.acked {
                walk.finished.push(offset);
                return false;
            }
            if now_ms < flight.visible_ms && !again {
                walk.held.get_or_insert(Block { offset, until_ms: flight.visible_ms });
                walk.closed.extend(flight.series);
                return false;
            }
        }
        !walk.is_blocked(series)
    }

    /// Registers a delivered message; returns its earlier deliveries.
    pub(crate) fn take(&mut self, key: RecordKey, offset: i64, flight: Flight) -> u32 {
        let flights = Rc::make_mut(self.0.entry(key).or_default());
        let count = flights.by_offset.get(&offset).map_or(0, |before| {
            let same = before.attempt.is_some() && before.attempt == flight.attempt;
            before.count + u32::from(!same)
        });
        flights.insert(offset, Flight { count, ..flight });
        count
    }

    /// Applies an acknowledgement; `committed` is the current consumer offset.
    pub(crate) fn ack(
        &mut self,
        key: RecordKey,
        offset: i64,
        pop_ms: Ms,
        committed: i64,
    ) -> AckNext {
        let Some(flights) = self.0.get_mut(&key) else { return AckNext::Illegal };
        let flights = Rc::make_mut(flights);
        match flights.by_offset.get_mut(&offset) {
            None => return AckNext::Illegal,
            Some(flight) if flight.pop_ms != pop_ms => return AckNext::Nothing,
            Some(flight) => flight.acked = true,
        }
        flights.unacked.remove(&offset);
        AckNext::Commit(self.advance(key, committed))
    }

    /// Returns the consumer offset after advancing from `committed` past all acknowledged messages.
    pub(crate) fn advance(&mut self, key: RecordKey, committed: i64) -> i64 {
        let mut next = committed;
        let Some(flights) = self.0.get_mut(&key) else { return next };
        while flights.by_offset.get(&next).is_some_and(|flight| flight.acked) {
            let flights = Rc::make_mut(flights);
            flights.by_offset.remove(&next);
            next += 1;
            // Without its flight the message is deliverable again if the offset moves back.
            let known = &mut flights.unfinished.range;
            known.start = known.start.max(next);
        }
        next
    }

    /// Marks a filtered message as acknowledged, so that no scan delivers it.
    pub(crate) fn skip(&mut self, key: RecordKey, offset: i64, series: Option<SeriesId>) {
        let gone =
            Flight { series, pop_ms: 0, visible_ms: 0, attempt: None, count: 0, acked: true };
        Rc::make_mut(self.0.entry(key).or_default()).insert(offset, gone);
    }

    /// Sets the time at which a message becomes visible. Returns false if it was popped again or
    /// acknowledged since.
    pub(crate) fn change(
        &mut self,
        key: RecordKey,
        offset: i64,
        pop_ms: Ms,
        visible_ms: Ms,
    ) -> bool {
        let Some(flights) = self.0.get_mut(&key) else { return false };
        match Rc::make_mut(flights).by_offset.get_mut(&offset) {
            Some(flight) if flight.pop_ms == pop_ms && !flight.acked => {
                flight.visible_ms = visible_ms;
                true
            }
            _ => false,
        }
    }

    /// First instant at which a message in flight becomes visible.
    pub(crate) fn next_visible_ms(&self, key: RecordKey, now_ms: Ms) -> Option<Ms> {
        let flights = self.0.get(&key)?;
        let unacked = flights.unacked.iter().filter_map(|offset| flights.by_offset.get(offset));
        unacked.map(|flight| flight.visible_ms).filter(|ms| *ms > now_ms).min()
    }

    /// Shifts all visible times after a change of the broker's clock.
    pub(crate) fn shift(&mut self, by_ms: Ms) {
        let queues = self.0.values_mut().map(Rc::make_mut);
        let flights = queues.flat_map(|flights| flights.by_offset.values_mut());
        flights.for_each(|flight| flight.visible_ms += by_ms);
    }

    /// Removes a queue's entries.
    pub(crate) fn clear(&mut self, key: RecordKey) -> bool {
        self.0.remove(&key).is_some()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::ids::{BrokerId, GroupId, MessageQueue, TopicId};

    fn key() -> RecordKey {
        (GroupId(0), MessageQueue { topic: TopicId(2), broker: BrokerId(0), id: 0 })
    }

    fn flight(series: u16, visible_ms: Ms) -> Flight {
        let series = Some(SeriesId(series));
        Flight { series, pop_ms: 0, visible_ms, attempt: None, count: 0, acked: false }
    }

    #[test]
    fn only_the_same_message_group_is_blocked() {
        let mut table = FlightTable::default();
        table.take(key(), 0, flight(1, 10_000));
        let mut walk = Walk::default();
        let queue = [(0, 1), (1, 4), (2, 1), (3, 4)];
        let delivered: Vec<i64> = queue
            .into_iter()
            .filter(|(o, s)| table.delivers(&mut walk, key(), (*o, Some(SeriesId(*s))), None, 5))
            .map(|(o, _)| o)
            .collect();
        assert_eq!(delivered, [1, 3]);
        assert_eq!(walk.held, Some(Block { offset: 0, until_ms: 10_000 }));
    }

    #[test]
    fn the_offset_passes_only_acknowledged_messages() {
        let mut table = FlightTable::default();
        for (offset, series) in [(0, 1), (1, 4), (2, 5)] {
            table.take(key(), offset, flight(series, 10));
        }
        assert_eq!(table.ack(key(), 1, 0, 0), AckNext::Commit(0));
        assert_eq!(table.ack(key(), 0, 0, 0), AckNext::Commit(2));
        assert_eq!(table.ack(key(), 2, 7, 2), AckNext::Nothing);
        assert_eq!(table.ack(key(), 9, 0, 2), AckNext::Illegal);
    }

    #[test]
    fn deliveries_are_counted() {
        let mut table = FlightTable::default();
        let counts = [0, 0].map(|_| table.take(key(), 0, flight(1, 10)));
        assert_eq!(counts, [0, 1]);
    }
}
