//! The form of a consumer's tile in a wide diagram: its lines of slots, and the rows below them.

use crate::diagram::geometry::Rect;
use crate::diagram::layout::boxes::strongest;
use crate::diagram::layout::{Anchor, Area as _, Context, Metrics, Picture, Shape};
use crate::diagram::scene::{Cache, Consumer, QueueRow};

/// The parts of a consumer that have room.
#[derive(Clone, Copy)]
pub(super) struct Form {
    /// The lines of slots, and the slots in each. Without a line, the tile has only its title.
    pub lines: usize,
    pub per_line: usize,
    pub cache_rows: CacheRows,
    pub has_offset: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum CacheRows {
    None,
    /// Only those that have messages, or only the last, which keeps room for one of them.
    Filled,
    Last,
    All,
}

impl Form {
    pub(super) const SLIM: Self =
        Self { lines: 0, per_line: 1, cache_rows: CacheRows::None, has_offset: false };

    pub(super) fn with_another_line(self) -> Self {
        Self { lines: self.lines + 1, ..self }
    }
}

/// A line of slots.
pub(super) struct Line<'a> {
    /// By their indices in the consumer. A line that only keeps room has none.
    pub tasks: Vec<usize>,
    caches: Option<Vec<&'a Cache>>,
    /// The height of the middle of its slots.
    pub y: f64,
}

pub(super) struct Tile<'a> {
    pub consumer: &'a Consumer,
    pub rect: Rect,
    pub form: Form,
    pub lines: Vec<Line<'a>>,
}

impl Metrics {
    /// Returns the space between two lines of slots. Those of queues have a rule between them.
    pub(super) fn between_slots(&self, has_rule: bool) -> f64 {
        if has_rule { self.gap() + 8.0 } else { self.gap() }
    }
}

impl<'a> Tile<'a> {
    pub(super) fn new(consumer: &'a Consumer, form: Form) -> Self {
        let ranks = consumer.tasks.iter().map(|task| task.rank);
        let shown =
            if form.lines > 0 { strongest(ranks, form.lines * form.per_line) } else { Vec::new() };
        let mut chunks = shown.chunks(form.per_line);

        let line = |index: usize| {
            let tasks = chunks.next().unwrap_or_default().to_vec();
            let queue = tasks.first().and_then(|first| consumer.tasks[*first].queue());
            let is_own = |cache: &&Cache| !consumer.has_queue_tasks || Some(cache.queue) == queue;
            let caches: Vec<&Cache> = consumer.caches.iter().filter(is_own).collect();

            // Threads share one row, below the last of them.
            let has_row = (consumer.has_queue_tasks || index + 1 == form.lines)
                && match form.cache_rows {
                    CacheRows::None => false,
                    CacheRows::Filled => !caches.is_empty(),
                    CacheRows::Last => index + 1 == form.lines,
                    CacheRows::All => true,
                };
            Line { tasks, caches: has_row.then_some(caches), y: 0.0 }
        };
        Self { consumer, rect: Rect::default(), form, lines: (0..form.lines).map(line).collect() }
    }

    /// Returns the room that each line takes above and below its middle, without the gap between tiles.
    pub(super) fn extents(&self, context: &Context<'_>, metrics: Metrics) -> Vec<(f64, f64)> {
        if self.lines.is_empty() {
            let half = context.slim_consumer_height(metrics) / 2.0;
            return vec![(half, half)];
        }

        let half = metrics.slot_height() / 2.0;
        let when = |is_needed: bool, h: f64| if is_needed { h } else { 0.0 };
        let extent = |line: &Line<'_>| {
            let notes_h = when(self.form.per_line > 1, metrics.label_height());
            let space = metrics.between_slots(self.consumer.has_queue_tasks);
            (half + space, half + notes_h + when(line.caches.is_some(), metrics.cache_height()))
        };

        let mut extents: Vec<(f64, f64)> = self.lines.iter().map(extent).collect();
        extents[0].0 = half + context.consumer_head(metrics);
        extents[self.lines.len() - 1].1 +=
            when(self.form.has_offset, metrics.label_height()) + metrics.pad();
        extents
    }

    pub(super) fn height(&self, context: &Context<'_>, metrics: Metrics) -> f64 {
        self.extents(context, metrics).iter().map(|(above, below)| above + below).sum()
    }

    /// Returns the height of the slot that serves a queue, or else of all its slots.
    pub(super) fn line_of(&self, queue: &QueueRow) -> f64 {
        let serves = |line: &&Line<'_>| {
            line.tasks.iter().any(|index| self.consumer.tasks[*index].sources == [queue.queue])
        };
        let own = self.lines.iter().find(serves).filter(|_| self.consumer.has_queue_tasks);
        own.map_or(self.slots().middle(), |line| line.y)
    }

    /// Returns the span from the middle of its first slot to that of its last.
    fn slots(&self) -> Rect {
        let top = self.lines.first().map_or(self.rect.middle(), |line| line.y);
        let bottom = self.lines.last().map_or(top, |line| line.y);
        Rect { y: top, h: bottom - top, ..self.rect }
    }

    pub(super) fn draw(&self, context: &Context<'_>, picture: &mut Picture) {
        let metrics = picture.metrics;
        let consumer = self.consumer;
        let inner = self.rect.inner(metrics.pad(), 0.0);
        let slot_h = metrics.slot_height();
        let band = |line: &Line<'_>| Rect { y: line.y - slot_h / 2.0, h: slot_h, ..inner };

        let shown = self.lines.iter().map(|line| line.tasks.len()).sum();
        let has_caches = self.lines.iter().any(|line| line.caches.is_some());
        context.consumer(picture, consumer, self.rect, shown, has_caches);
        if let Some(line) = self.lines.first().filter(|_| consumer.tasks.is_empty()) {
            context.without_tasks(picture, consumer, band(line));
        }

        let Some(id) = consumer.id else { return };
        picture.anchor(Anchor::Slots(id), self.slots());
        for (position, line) in self.lines.iter().enumerate() {
            let mut slots = band(line);
            if position > 0 && consumer.has_queue_tasks {
                let rule = Rect { y: slots.y - metrics.pad(), h: 1.0, ..slots };
                picture.add(Shape::Panel("rule", 0.0), rule);
            }

            if self.form.per_line > 1 {
                slots.h += metrics.label_height();
            }
            for (index, cell) in
                line.tasks.iter().zip(slots.columns(self.form.per_line, metrics.gap()))
            {
                context.task(picture, (id, *index), &consumer.tasks[*index], cell);
            }
            if let Some(caches) = &line.caches {
                let row = Rect { y: slots.bottom(), h: metrics.cache_height(), ..inner };
                context.cache_row(picture, consumer, caches, row);
            }
        }
        if self.form.has_offset {
            context.local_offset(picture, consumer, self.rect);
        }
    }
}
