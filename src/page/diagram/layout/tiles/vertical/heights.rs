//! Divides a phone's height among the bands.

use super::{
    COLUMNS, COMPACT_ROWS, CROSSING_H, FRAME, MARGIN, PRODUCER_H, ROUTING_H, SHORT_WIRE_H, TOP,
    WIRE_H, all_shelves, are_shelves_last, consumer_height, fits_beside, lock_height, task_height,
};
use crate::diagram::layout::tiles::hosts;
use crate::diagram::layout::tiles::plan::Need;
use crate::diagram::layout::{Context, Metrics, ruler};

/// An optional band has the height 0 if it is left out.
pub(super) struct Heights {
    pub producers: f64,
    pub routing: f64,
    /// Includes the delay levels, and the shelves if they are above the queues.
    pub broker: f64,
    pub ruler: f64,
    pub shelves: f64,
    pub locks: f64,
    pub consumers: f64,
    pub task: f64,
    /// The wires to Processed.
    pub wires: f64,
    pub row: f64,
    pub rows_per_line: usize,
    pub row_lines: usize,
    pub total: f64,
}

impl Heights {
    /// Returns the heights without any optional room.
    pub(super) fn least(context: &Context<'_>, metrics: Metrics, consumer_count: usize) -> Self {
        let scene = context.scene;
        let wire_h = if metrics.is_short() { SHORT_WIRE_H } else { WIRE_H };
        let hosts_h = hosts::height(context, metrics);

        // The arrows from the routes end above the name of a host.
        let arrows_h = when(hosts_h > 0.0, WIRE_H);
        let routing = if scene.routes.is_empty() { wire_h } else { ROUTING_H + arrows_h };
        let producers = PRODUCER_H + context.producer_control_height(metrics);

        let shelves = when(!all_shelves(scene).is_empty(), metrics.strip_height() + 2.0 * FRAME);
        let broker = hosts_h
            + when(!are_shelves_last(scene), shelves)
            + metrics.line()
            + metrics.strip_height()
            + context.below_tokens(metrics, Need::Least)
            + metrics.gap();

        let has_groups = scene.queues.iter().any(|queue| queue.most_readers > 1);
        let locks = if context.cue.reserved.locks && scene.can_lock {
            lock_height(metrics) + when(has_groups, CROSSING_H)
        } else {
            wire_h
        };

        let has_one_task = scene.consumers.iter().all(|consumer| consumer.final_tasks <= 1);
        let task = task_height(metrics, has_one_task && fits_beside(metrics, consumer_count));
        let consumers = consumer_height(context, metrics, task);

        let verdict_h = when(context.has_verdict_lines(metrics), metrics.label_height());
        let has_row_per_group = scene.rows.len() == consumer_count && scene.group_name.is_none();
        let (row, rows_per_line, row_lines) = if metrics.is_short() {
            (metrics.small_strip() + 1.0, 1, scene.rows.len().min(COLUMNS))
        } else {
            let count = if has_row_per_group { scene.rows.len().max(COLUMNS) } else { COLUMNS };
            (metrics.strip_height() + verdict_h, count, 1)
        };

        let total = TOP
            + producers
            + routing
            + broker
            + locks
            + consumers
            + wire_h
            + metrics.line()
            + row_lines as f64 * row
            + when(are_shelves_last(scene), shelves);
        Self {
            producers,
            routing,
            broker,
            ruler: 0.0,
            shelves,
            locks,
            consumers,
            task,
            wires: wire_h,
            row,
            rows_per_line,
            row_lines,
            total,
        }
    }

    /// Gives the free height to the optional parts, the most important first.
    pub(super) fn fill(&mut self, context: &Context<'_>, metrics: Metrics) {
        let scene = context.scene;
        let gap = metrics.gap();

        let wanted = when(scene.shows_transit, metrics.token.1 + 2.0 * gap - self.routing);
        let transit_h = wanted.min(metrics.height - self.total).max(0.0);
        self.routing += transit_h;
        self.total += transit_h;

        // The table of delay levels has as many rows as fit, so that the outcome stays in view.
        let free_h = metrics.height - self.total;
        let has_ruler = scene.delaying_producer.is_some() && !scene.ruler.is_empty();
        if has_ruler && free_h >= 3.0 * metrics.line() + gap {
            let width = metrics.width - 2.0 * (MARGIN + gap);
            self.ruler = free_h.min(metrics.line() + ruler::height(metrics, &scene.ruler, width));
            self.broker += self.ruler;
            self.total += self.ruler;
        }

        let shown_rows = self.row_lines * self.rows_per_line;
        let most_rows = if metrics.is_short() { COMPACT_ROWS } else { usize::MAX };
        if scene.rows.len().min(most_rows) > shown_rows
            && self.total + self.row + gap <= metrics.height
        {
            self.row_lines += 1;
            self.total += self.row + gap;
        }

        // The flag of an offset, and the words below the tokens.
        let least_below = context.below_tokens(metrics, Need::Least);
        let wanted = [context.below_tokens(metrics, Need::Whole), context.labels_height(metrics)];
        let mut more = wanted.into_iter().map(|h| h - least_below);
        let below_h = more.find(|h| self.total + h <= metrics.height).unwrap_or(0.0);
        self.broker += below_h;
        self.total += below_h;

        let extra = ((metrics.height - self.total) / 6.0).clamp(0.0, 24.0);
        self.routing += extra;
        self.locks += extra;
        self.wires += extra;
    }
}

fn when(is_needed: bool, h: f64) -> f64 {
    if is_needed { h } else { 0.0 }
}
