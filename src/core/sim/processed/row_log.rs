//! The history of one row, from which its state at any event is read by binary search.

use std::collections::VecDeque;

use crate::base::ids::{ClientId, Ms, MsgId};
use crate::world::World;

use super::order_key::{OrderKey, Stream};
use super::{Disorder, Entry, Mark, Row};

/// A small sorted set. Most keys are added at the back and removed at the front.
#[derive(Clone, Debug, Default)]
pub(super) struct KeySet(VecDeque<OrderKey>);

impl KeySet {
    pub(crate) fn insert(&mut self, key: OrderKey) {
        if let Err(index) = self.0.binary_search(&key) {
            self.0.insert(index, key);
        }
    }

    pub(crate) fn remove(&mut self, key: OrderKey) {
        if let Ok(index) = self.0.binary_search(&key) {
            self.0.remove(index);
        }
    }

    /// Returns the last key of the set that precedes `key`.
    pub(crate) fn last_before(&self, key: OrderKey) -> Option<OrderKey> {
        let (Ok(index) | Err(index)) = self.0.binary_search(&key);
        self.0.get(index.checked_sub(1)?).copied()
    }

    /// Returns the first message of the set if it precedes `key`.
    pub(crate) fn first_before(&self, key: OrderKey) -> Option<MsgId> {
        self.0.front().filter(|first| **first < key).map(|first| first.msg)
    }
}

/// An entry with the events at which it appeared and changed.
#[derive(Clone, Debug)]
pub(super) struct Logged {
    pub key: OrderKey,
    pub event: u32,
    pub at_ms: Ms,
    pub client: Option<ClientId>,
    pub mark: Mark,
    /// The event before which `mark` was [`Mark::InOrder`].
    pub marked: u32,
    /// The events during which the result counts as discarded.
    pub discarded: std::ops::Range<u32>,
    /// Position of the message's previous entry.
    pub previous: Option<u32>,
    /// See [`Entry::other_send`].
    pub other_send: Option<MsgId>,
}

/// The counts of a row from an event on.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Totals {
    event: u32,
    pub waiting: u32,
    pub missing: u32,
    pub disorder: Disorder,
    /// Unlike `missing`, this includes the messages that were processed after all.
    missing_entries: u32,
    out_of_order: u32,
    repeated: u32,
    deduplicated: u32,
    dead_lettered: u32,
    first_anomaly: Option<u32>,
}

#[derive(Clone, Debug)]
pub(super) struct RowLog {
    pub stream: Stream,
    pub entries: Vec<Logged>,
    totals: Vec<Totals>,
    /// The event, and the earlier and the later message.
    pub first_violation: Option<(u32, (MsgId, MsgId))>,
    /// Messages without an entry.
    pub waiting: KeySet,
    /// Those of them for which a listener call has started.
    pub started: KeySet,
    /// The highest key that has been processed.
    pub highest: Option<OrderKey>,
    /// Positions of the entries that are [`Mark::InOrder`], sorted by key.
    in_order: Vec<u32>,
}

impl RowLog {
    pub(crate) fn new(stream: Stream) -> Self {
        Self {
            stream,
            entries: Vec::new(),
            totals: Vec::new(),
            first_violation: None,
            waiting: KeySet::default(),
            started: KeySet::default(),
            highest: None,
            in_order: Vec::new(),
        }
    }

    /// Returns the counts from `event` on, which is the latest event.
    pub(crate) fn totals(&mut self, event: u32) -> &mut Totals {
        let last = self.totals.last().copied();
        if last.is_none_or(|last| last.event != event) {
            self.totals.push(Totals { event, ..last.unwrap_or_default() });
        }
        let index = self.totals.len() - 1;
        &mut self.totals[index]
    }

    /// Iterates over the events with the change that each made to the number of waiting messages.
    pub(crate) fn waiting_changes(&self) -> impl Iterator<Item = (u32, i64)> + '_ {
        let before = [0].into_iter().chain(self.totals.iter().map(|totals| totals.waiting));
        let change =
            |(now, before): (&Totals, u32)| (now.event, i64::from(now.waiting) - i64::from(before));
        self.totals.iter().zip(before).map(change).filter(|(_, change)| *change != 0)
    }

    /// Appends an entry and returns its position.
    pub(crate) fn push(&mut self, entry: Logged) -> u32 {
        let position = self.entries.len() as u32;
        if entry.mark == Mark::InOrder {
            let index = self.in_order_after(entry.key);
            self.in_order.insert(index, position);
        }
        self.count(entry.event, position, entry.mark);
        self.entries.push(entry);
        position
    }

    /// Marks the entries that should have followed the unprocessed message `earlier`, and returns
    /// their messages.
    pub(crate) fn mark_overtakers(&mut self, event: u32, earlier: OrderKey) -> Vec<MsgId> {
        let mark = Mark::OutOfOrder { before: earlier.msg };
        let first = self.in_order_after(earlier);
        let mut overtakers = Vec::new();
        for position in self.in_order.split_off(first) {
            let entry = &mut self.entries[position as usize];
            (entry.mark, entry.marked) = (mark, event);
            overtakers.push(entry.key.msg);
            self.count(event, position, mark);
        }
        overtakers
    }

    fn in_order_after(&self, key: OrderKey) -> usize {
        self.in_order.partition_point(|position| self.entries[*position as usize].key <= key)
    }

    fn count(&mut self, event: u32, position: u32, mark: Mark) {
        let totals = self.totals(event);
        match mark {
            Mark::InOrder => return,
            Mark::OutOfOrder { .. } => totals.out_of_order += 1,
            Mark::Repeated => totals.repeated += 1,
            Mark::Deduplicated => totals.deduplicated += 1,
            Mark::DeadLettered => totals.dead_lettered += 1,
            Mark::Missing => {
                totals.missing += 1;
                totals.missing_entries += 1;
            }
        }
        if mark.is_anomaly() {
            totals.first_anomaly =
                Some(totals.first_anomaly.map_or(position, |at| at.min(position)));
        }
    }

    fn len_at(&self, event: u32) -> usize {
        self.entries.partition_point(|entry| entry.event <= event)
    }

    /// Returns at most `count` entries from position `from` on, as they were after `event`.
    pub(crate) fn window(&self, event: u32, from: usize, count: usize) -> Vec<Entry> {
        let entries = self.entries.get(from..self.len_at(event)).unwrap_or_default();
        let shown = |(index, entry): (usize, &Logged)| Entry {
            msg: entry.key.msg,
            position: from + index,
            at_ms: entry.at_ms,
            client: entry.client,
            mark: if entry.marked <= event { entry.mark } else { Mark::InOrder },
            is_discarded: entry.discarded.contains(&event),
            other_send: entry.other_send,
        };
        entries.iter().take(count).enumerate().map(shown).collect()
    }

    /// Returns the row in the state `world`; `None` if it does not exist yet.
    pub(crate) fn row(
        &self,
        world: &World,
        consumer: Option<ClientId>,
        most: usize,
    ) -> Option<Row> {
        let event = world.event();
        let totals = self.totals[..self.totals.partition_point(|of| of.event <= event)].last()?;
        let (series_id, topic) = self.stream;
        let series = world.shared.names.series.get(series_id.index())?;

        let len = self.len_at(event);
        let earlier = len.saturating_sub(most);
        let others =
            totals.repeated + totals.deduplicated + totals.dead_lettered + totals.missing_entries;
        Some(Row {
            series: series.name.clone(),
            series_id,
            topic,
            consumer,
            has_message_group: series.key.is_some(),
            entries: self.window(event, earlier, most),
            earlier,
            processed: len - others as usize,
            waiting: totals.waiting as usize,
            out_of_order: totals.out_of_order as usize,
            disorder: totals.disorder,
            repeated: totals.repeated as usize,
            deduplicated: totals.deduplicated as usize,
            dead_lettered: totals.dead_lettered as usize,
            missing: totals.missing as usize,
            first_anomaly: totals.first_anomaly.map(|position| position as usize),
            first_violation: self.first_violation.filter(|of| of.0 <= event).map(|of| of.1),
        })
    }
}
