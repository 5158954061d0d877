//! The event queue, ordered by time and then by `EventPriority`.
//!
//! Events with the same timestamp run class by class (see `Event::place`). An event scheduled for
//! the current time in a class that has already run waits for the next pass. Events of equal
//! priority run in scheduling order.

use std::cmp::Ordering;
use std::collections::BinaryHeap;

use crate::base::ids::Ms;
use crate::protocol::event::{Event, EventPriority};

/// An event with its time.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    /// Scheduled time.
    pub at_ms: Ms,
    /// The event.
    pub event: Event,
}

/// Small heap key; the event itself is stored in a separate slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Key {
    at_ms: Ms,
    /// Pass in the upper 32 bits, priority in the lower.
    order: u64,
    seq: u32,
    slot: u32,
}

impl PartialOrd for Key {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Key {
    /// Reversed, because `BinaryHeap` is a max-heap.
    fn cmp(&self, other: &Self) -> Ordering {
        (other.at_ms, other.order, other.seq).cmp(&(self.at_ms, self.order, self.seq))
    }
}

/// Priority queue of scheduled events.
#[derive(Debug, Default)]
pub struct Agenda {
    heap: BinaryHeap<Key>,
    slots: Vec<Option<Event>>,
    free: Vec<u32>,
    seq: u32,
    now_ms: Ms,
    pass: u32,
    class: u32,
}

impl Clone for Agenda {
    /// Copies only the occupied slots, so a past burst of events does not enlarge snapshots.
    fn clone(&self) -> Self {
        let slots = self.heap.iter().map(|key| self.slots[key.slot as usize].clone()).collect();
        let renumber = |(key, slot): (&Key, u32)| Key { slot, ..*key };
        // The keys are in heap order already, which `from` preserves.
        let keys: Vec<Key> = self.heap.iter().zip(0..).map(renumber).collect();
        Self { heap: BinaryHeap::from(keys), slots, free: Vec::new(), ..*self }
    }
}

impl Agenda {
    /// Schedules an event. A time in the past counts as the current time.
    pub fn schedule(&mut self, at_ms: Ms, event: Event) {
        let place = event.place();
        let at_ms = at_ms.max(self.now_ms);
        let pass = match at_ms == self.now_ms {
            true if place.class() < self.class => self.pass + 1,
            true => self.pass,
            false => 0,
        };
        self.seq += 1;
        let slot = match self.free.pop() {
            Some(slot) => {
                self.slots[slot as usize] = Some(event);
                slot
            }
            None => {
                self.slots.push(Some(event));
                self.slots.len() as u32 - 1
            }
        };
        let order = (u64::from(pass) << 32) | u64::from(place.0);
        self.heap.push(Key { at_ms, order, seq: self.seq, slot });
    }

    /// Removes the next event and advances the current time to it.
    pub fn pop(&mut self) -> Option<Entry> {
        let key = self.heap.pop()?;
        self.now_ms = key.at_ms;
        self.pass = (key.order >> 32) as u32;
        self.class = EventPriority(key.order as u32).class();
        self.free.push(key.slot);
        let event = self.slots[key.slot as usize].take()?;
        Some(Entry { at_ms: key.at_ms, event })
    }

    /// Time of the next event.
    pub(crate) fn next_at(&self) -> Option<Ms> {
        self.heap.peek().map(|key| key.at_ms)
    }

    /// The next event.
    pub fn peek(&self) -> Option<(Ms, &Event)> {
        let key = self.heap.peek()?;
        Some((key.at_ms, self.slots[key.slot as usize].as_ref()?))
    }

    /// Number of scheduled events.
    pub fn len(&self) -> usize {
        self.heap.len()
    }

    /// Memory of a clone, in bytes.
    pub(crate) fn clone_bytes(&self) -> usize {
        self.len() * (size_of::<Key>() + size_of::<Option<Event>>())
    }

    /// Whether no event is scheduled.
    pub fn is_empty(&self) -> bool {
        self.heap.is_empty()
    }

    /// Iterates over all scheduled events in arbitrary order; sort before use.
    pub fn unsorted(&self) -> impl Iterator<Item = (Ms, &Event)> {
        self.heap
            .iter()
            .filter_map(|key| Some((key.at_ms, self.slots[key.slot as usize].as_ref()?)))
    }
}

impl std::hash::Hash for Agenda {
    fn hash<H: std::hash::Hasher>(&self, state: &mut H) {
        let mut keys: Vec<_> = self.heap.iter().collect();
        keys.sort_by(|a, b| b.cmp(a));
        for key in keys {
            (key.at_ms, key.order, key.seq).hash(state);
            self.slots[key.slot as usize].hash(state);
        }
        (self.seq, self.now_ms, self.pass, self.class).hash(state);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::ids::{BrokerId, ClientId};
    use crate::protocol::event::{BrokerTimer, ClientTimer};

    fn broker(timer: BrokerTimer) -> Event {
        Event::Broker(BrokerId(0), timer)
    }

    fn client(id: u16, timer: ClientTimer) -> Event {
        Event::Client(ClientId(id), timer)
    }

    fn drain(agenda: &mut Agenda) -> Vec<Event> {
        std::iter::from_fn(|| agenda.pop()).map(|entry| entry.event).collect()
    }

    #[test]
    fn one_instant_runs_by_class_then_rank_then_order_of_scheduling() {
        let mut agenda = Agenda::default();
        let expected = [
            broker(BrokerTimer::DelayLevel(3)),
            broker(BrokerTimer::DelayLevel(5)),
            broker(BrokerTimer::HoldCheck),
            client(0, ClientTimer::Rebalance),
            client(0, ClientTimer::PushOffsets),
            client(1, ClientTimer::Rebalance),
            client(1, ClientTimer::ListenerEnd { call: 9 }),
            client(0, ClientTimer::ListenerStart { call: 1 }),
        ];
        for event in expected.iter().rev() {
            agenda.schedule(5, event.clone());
        }
        assert_eq!(drain(&mut agenda), expected);
    }

    #[test]
    fn a_clone_has_the_same_events_and_no_free_slots() {
        let mut agenda = Agenda::default();
        for id in 0..500 {
            agenda.schedule(i64::from(id * 37 % 101), client(id, ClientTimer::Rebalance));
        }
        (0..450).for_each(|_| drop(agenda.pop()));
        let mut copy = agenda.clone();
        assert_eq!(copy.slots.len(), 50);
        assert!(copy.unsorted().eq(agenda.unsorted()));
        assert_eq!(drain(&mut copy), drain(&mut agenda));
    }

    #[test]
    fn an_event_of_a_passed_class_waits_for_the_next_pass() {
        let mut agenda = Agenda::default();
        agenda.schedule(5, client(0, ClientTimer::Rebalance));
        agenda.schedule(5, client(1, ClientTimer::Rebalance));
        assert!(agenda.pop().is_some());
        agenda.schedule(5, broker(BrokerTimer::HoldCheck));
        agenda.schedule(5, client(0, ClientTimer::ListenerEnd { call: 1 }));
        let rest = [
            client(1, ClientTimer::Rebalance),
            client(0, ClientTimer::ListenerEnd { call: 1 }),
            broker(BrokerTimer::HoldCheck),
        ];
        assert_eq!(drain(&mut agenda), rest);
    }
}
