//! Timeline rows by message group, which show whether a group was processed serially, and by
//! consumer, which show each consumer's workload.

use std::collections::BTreeMap;

use lockstep_sim::base::ids::{ClientId, Ms, MsgId, SeriesId};

use super::merge::Merger;
use super::spans::{Life, Span};
use super::window::add_pause;
use super::{BandView, Bar, MAX_LEVELS, Pause, PauseView, RowKey, RowView, Timeline, Window};

/// A row under construction.
struct RowBuilder<'a> {
    merger: Merger<'a>,
    pauses: Vec<PauseView>,
    /// Time at which each stacking position becomes free.
    free_ms: Vec<Ms>,
}

impl Timeline {
    /// Returns the rows of message groups or consumers, in the order of `keys`, omitting calls that
    /// match no key. For queues, see [`Timeline::row_view`].
    ///
    /// Concurrent calls are stacked in start order.
    pub fn rows_by(&self, keys: &[RowKey], window: &Window<'_>) -> Vec<RowView> {
        let mut rows: Vec<RowBuilder<'_>> = keys.iter().map(|_| RowBuilder::new(window)).collect();
        let indices: BTreeMap<RowKey, usize> =
            keys.iter().enumerate().map(|(index, key)| (*key, index)).collect();
        let index = |msg: MsgId, client: ClientId| {
            let group = RowKey::MessageGroup(SeriesId((window.series)(msg)));
            indices.get(&group).or_else(|| indices.get(&RowKey::Consumer(client))).copied()
        };
        for bar in self.bars_in(window) {
            if let Some(index) = index(bar.what.msg, bar.what.client) {
                rows[index].add(bar, window.facts);
            }
        }
        for pause in self.pauses_in(window) {
            if let Some(index) = index(pause.what.msg, pause.what.client) {
                let pauses = &mut rows[index].pauses;
                add_pause(pauses, &pause, window.narrow_pause_ms(), window.facts);
            }
        }
        let finish = |(key, row): (&RowKey, RowBuilder<'_>)| {
            row.finish(*key, self.processes_of(*key, window))
        };
        keys.iter().zip(rows).map(finish).collect()
    }

    /// Returns the calls of all queues in start order.
    fn bars_in(&self, window: &Window<'_>) -> Vec<Span<Bar>> {
        let queues = self.rows.values();
        let mut bars: Vec<Span<Bar>> =
            queues.flat_map(|row| window.of(&row.bars, |bar| bar.client).copied()).collect();
        bars.sort_unstable_by_key(|span| span.life.from_fact);
        bars
    }

    /// Returns the suspensions of all queues in start order.
    fn pauses_in(&self, window: &Window<'_>) -> Vec<Span<Pause>> {
        let queues = self.rows.values();
        let mut pauses: Vec<Span<Pause>> =
            queues.flat_map(|row| window.of(&row.pauses, |pause| pause.client).copied()).collect();
        pauses.sort_unstable_by_key(|span| span.life.from_fact);
        pauses
    }

    /// Returns the lifetime of a consumer's process; empty for other rows.
    fn processes_of(&self, key: RowKey, window: &Window<'_>) -> Vec<BandView> {
        let band = |Span { life, what: client }: &Span<ClientId>| BandView {
            from_ms: life.from_ms,
            to_ms: life.end_ms(window.facts),
            client: *client,
        };
        let processes = window.of(&self.processes, |client| *client);
        processes.filter(|span| RowKey::Consumer(span.what) == key).map(band).collect()
    }
}

impl<'a> RowBuilder<'a> {
    fn new(window: &'a Window<'_>) -> Self {
        Self { merger: window.merger(), pauses: Vec::new(), free_ms: Vec::new() }
    }

    fn add(&mut self, mut bar: Span<Bar>, facts: u32) {
        let level = self.level(bar.life, facts);
        bar.what.level = level;
        self.merger.add(&bar, facts);
    }

    /// Takes the first free stacking position, or else the last one.
    fn level(&mut self, life: Life, facts: u32) -> u8 {
        let free = self.free_ms.iter().position(|free_ms| *free_ms <= life.from_ms);
        let most = usize::from(MAX_LEVELS);
        let level = free.unwrap_or_else(|| self.free_ms.len().min(most - 1));
        if level == self.free_ms.len() {
            self.free_ms.push(Ms::MIN);
        }
        self.free_ms[level] = self.free_ms[level].max(life.end_ms(facts));
        level as u8
    }

    fn finish(self, key: RowKey, bands: Vec<BandView>) -> RowView {
        RowView {
            bands,
            pauses: self.pauses,
            bars: self.merger.bars,
            bits: self.merger.bits,
            levels: (self.free_ms.len() as u8).max(1),
            ..RowView::empty(key)
        }
    }
}
