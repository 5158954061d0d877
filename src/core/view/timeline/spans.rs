//! Append-only list of time spans, with a block index for fast window queries.

use lockstep_sim::base::ids::Ms;

/// End time of a span that is still open.
pub const OPEN_MS: Ms = Ms::MAX;

/// Spans per entry of the index.
const BLOCK: usize = 64;

/// Extent of a span, in time and in fact indices.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Life {
    /// Start time.
    pub from_ms: Ms,
    /// End time, or [`OPEN_MS`].
    pub to_ms: Ms,
    /// Index of the fact that began it.
    pub from_fact: u32,
    /// Index of the fact that ended it, or `u32::MAX`.
    pub to_fact: u32,
}

impl Life {
    /// Whether the span starts within the first `facts` facts.
    pub(crate) fn begun(&self, facts: u32) -> bool {
        self.from_fact < facts
    }

    /// Returns the end time as known from the first `facts` facts.
    pub(crate) fn end_ms(&self, facts: u32) -> Ms {
        if self.to_fact < facts { self.to_ms } else { OPEN_MS }
    }
}

/// A span with its payload.
#[derive(Clone, Copy, Debug)]
pub struct Span<T> {
    /// Extent.
    pub life: Life,
    /// Payload.
    pub what: T,
}

/// Spans sorted by start time.
#[derive(Clone, Debug)]
pub(crate) struct Spans<T> {
    items: Vec<Span<T>>,
    /// Latest end within each block of [`BLOCK`] spans.
    block_ends_ms: Vec<Ms>,
}

impl<T> Default for Spans<T> {
    fn default() -> Self {
        Self { items: Vec::new(), block_ends_ms: Vec::new() }
    }
}

impl<T> Spans<T> {
    /// Opens a span and returns its index.
    pub(crate) fn open(&mut self, from_ms: Ms, from_fact: u32, what: T) -> usize {
        let index = self.items.len();
        if index.is_multiple_of(BLOCK) {
            self.block_ends_ms.push(OPEN_MS);
        }
        self.block_ends_ms[index / BLOCK] = OPEN_MS;
        let life = Life { from_ms, to_ms: OPEN_MS, from_fact, to_fact: u32::MAX };
        self.items.push(Span { life, what });
        index
    }

    /// Closes a span.
    pub(crate) fn close(&mut self, index: usize, to_ms: Ms, to_fact: u32) {
        let life = &mut self.items[index].life;
        life.to_ms = to_ms;
        life.to_fact = to_fact;
        let block = index / BLOCK;
        let members = &self.items[block * BLOCK..self.items.len().min((block + 1) * BLOCK)];
        self.block_ends_ms[block] = members.iter().map(|s| s.life.to_ms).max().unwrap_or(OPEN_MS);
    }

    /// Returns the payload of a span for modification.
    pub(crate) fn what_mut(&mut self, index: usize) -> &mut T {
        &mut self.items[index].what
    }

    /// Returns the span at `index`.
    pub(crate) fn get(&self, index: usize) -> Option<&Span<T>> {
        self.items.get(index)
    }

    /// Whether there are no spans.
    pub(crate) fn is_empty(&self) -> bool {
        self.items.is_empty()
    }

    /// Returns the spans that overlap `from_ms..=to_ms`, sorted by start time.
    pub(crate) fn touching(&self, from_ms: Ms, to_ms: Ms) -> impl Iterator<Item = &Span<T>> {
        let end = self.items.partition_point(|s| s.life.from_ms <= to_ms);
        self.items[..end]
            .chunks(BLOCK)
            .zip(&self.block_ends_ms)
            .filter(move |(_, block_end_ms)| **block_end_ms >= from_ms)
            .flat_map(|(members, _)| members)
            .filter(move |s| s.life.to_ms >= from_ms)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_window_finds_what_touches_it_and_nothing_else() {
        let mut spans = Spans::default();
        for i in 0..1_000_i64 {
            let index = spans.open(i * 10, i as u32, i);
            if i != 3 {
                spans.close(index, i * 10 + 4, i as u32 + 1);
            }
        }
        let hits: Vec<i64> = spans.touching(5_000, 5_020).map(|s| s.what).collect();
        assert_eq!(hits, [3, 500, 501, 502]);
        assert_eq!(spans.touching(-5, -1).count(), 0);
    }

    #[test]
    fn span_closed_by_a_later_fact_is_open() {
        let life = Life { from_ms: 1, to_ms: 9, from_fact: 2, to_fact: 7 };
        assert!(!life.begun(2));
        assert!(life.begun(3));
        assert_eq!(life.end_ms(7), OPEN_MS);
        assert_eq!(life.end_ms(8), 9);
    }
}
