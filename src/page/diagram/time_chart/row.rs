//! A row of the time chart, and its bars.

use lockstep_sim::base::ids::{Ms, MsgId};

use crate::diagram::scene::ChartCue;
use crate::i18n::span;

/// Most messages or events that one label lists.
pub(super) const MAX_LISTED: usize = 4;

/// The end of a bar that no fact has ended yet.
const OPEN_MS: Ms = Ms::MAX;

#[derive(Debug)]
pub(crate) struct ChartRow {
    pub title: String,
    pub bars: Vec<Bar>,
}

/// An activity or, without a duration, an event.
#[derive(Clone, Debug)]
pub(crate) struct Bar {
    pub from_ms: Ms,
    pub until_ms: Ms,
    pub kind: BarKind,
    /// Alternatives, longest first.
    pub labels: Vec<String>,
    /// The message by which a later fact finds the bar.
    pub(super) msg: Option<MsgId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum BarKind {
    /// Work on a message of this colour.
    Message(u8),
    Plain,
    Waiting,
    /// An event whose sentence needs a line of its own.
    Sentence,
    /// One of a series of events, which has a label only if there is room beside it.
    Tick,
    Alert,
}

impl ChartRow {
    pub(super) fn new(title: String) -> Self {
        Self { title, bars: Vec::new() }
    }

    pub(super) fn start(
        &mut self,
        from_ms: Ms,
        kind: BarKind,
        label: impl Into<String>,
    ) -> &mut Bar {
        self.bars.push_mut(Bar {
            from_ms,
            until_ms: OPEN_MS,
            kind,
            labels: vec![label.into()],
            msg: None,
        })
    }

    pub(super) fn mark(&mut self, at_ms: Ms, kind: BarKind, label: impl Into<String>) {
        self.start(at_ms, kind, label).until_ms = at_ms;
    }

    /// Ends the oldest running bar of a message, or without one.
    pub(super) fn end(&mut self, at_ms: Ms, msg: Option<MsgId>) -> Option<&mut Bar> {
        let bar = self.bars.iter_mut().find(|bar| bar.msg == msg && bar.until_ms > at_ms)?;
        bar.until_ms = at_ms;
        Some(bar)
    }

    pub(super) fn end_named(&mut self, at_ms: Ms, name: &str) {
        if let Some(bar) =
            self.bars.iter_mut().find(|bar| bar.name() == name && bar.until_ms > at_ms)
        {
            bar.until_ms = at_ms;
        }
    }

    pub(super) fn is_empty_in(&self, chart: &ChartCue) -> bool {
        self.bars.iter().all(|bar| bar.until_ms < chart.from_ms || bar.from_ms > chart.until_ms)
    }

    pub(super) fn end_all(&mut self, at_ms: Ms) {
        for bar in &mut self.bars {
            bar.until_ms = bar.until_ms.min(at_ms);
        }
    }

    /// Lists the events of one instant in one label, so that it keeps their order.
    pub(super) fn join_events(&mut self) {
        let is_simultaneous = |one: &Bar, next: &Bar| {
            one.is_event()
                && next.is_event()
                && one.from_ms == next.from_ms
                && one.kind != BarKind::Sentence
                && next.kind != BarKind::Sentence
        };
        self.bars = self.bars.chunk_by(is_simultaneous).map(Bar::joined).collect();
    }

    /// Replaces each series of short, successful calls without a pause with one bar.
    pub(super) fn join_series(&mut self, longest_ms: Ms) {
        let is_short = |bar: &Bar| {
            bar.msg.is_some()
                && bar.kind != BarKind::Alert
                && (1..=longest_ms).contains(&(bar.until_ms - bar.from_ms))
        };

        // Of parallel calls, the next in the list can be that of another queue.
        let is_parallel = self.bars.windows(2).any(|pair| {
            is_short(&pair[0]) && is_short(&pair[1]) && pair[1].from_ms < pair[0].until_ms
        });
        let continues = |one: &Bar, next: &Bar| {
            is_short(one)
                && is_short(next)
                && one.until_ms == next.from_ms
                && (!is_parallel || one.kind == next.kind)
        };
        self.bars = self.bars.chunk_by(continues).map(Bar::joined).collect();
    }

    /// Returns the row in words, for a screen reader.
    pub(crate) fn in_words(&self) -> String {
        let bars: Vec<_> = self
            .bars
            .iter()
            .map(|bar| format!("{} {}", span(bar.from_ms), bar.labels[0]))
            .collect();
        format!("{}: {}", self.title, bars.join("; "))
    }
}

impl Bar {
    /// Returns one bar for several that follow each other.
    fn joined(all: &[Self]) -> Self {
        let [first, .., last] = all else { return all[0].clone() };
        let mut names: Vec<&str> = Vec::new();
        for bar in all {
            let name = if bar.is_event() { &bar.labels[0] } else { bar.name() };
            if bar.msg.is_some() || !names.contains(&name) {
                names.push(name);
            }
        }

        let mut labels = Vec::from_iter((names.len() <= MAX_LISTED).then(|| names.join(", ")));
        if all.iter().all(|bar| bar.msg.is_some() && bar.kind != BarKind::Alert) {
            labels.push(format!("{} … {}", first.name(), last.name()));
        } else {
            let counts = (1..names.len().min(MAX_LISTED)).rev();
            labels.extend(counts.map(|count| format!("{} …", names[..count].join(", "))));
        }

        let kind =
            if all.iter().all(|bar| bar.kind == first.kind) { first.kind } else { BarKind::Plain };
        Self { until_ms: last.until_ms, kind, labels, ..*first }
    }

    pub(crate) fn is_event(&self) -> bool {
        self.from_ms == self.until_ms
    }

    pub(super) fn name(&self) -> &str {
        self.labels.last().map_or("", String::as_str)
    }

    /// Adds a longer label, which ends with a detail.
    pub(super) fn add_detail(&mut self, detail: &str) {
        self.labels.insert(0, format!("{} · {detail}", self.labels[0]));
    }

    pub(super) fn add_duration(&mut self) {
        if self.until_ms > self.from_ms {
            self.add_detail(&span(self.until_ms - self.from_ms));
        }
    }

    pub(super) fn fail(&mut self, reason: &str) {
        self.kind = BarKind::Alert;
        self.add_detail(reason);
    }
}
