//! Divides a phone's height among the bands.

use super::{
    COLUMNS, CROSSING_H, FRAME, LOCK_H, MARGIN, PRODUCER_H, ROUTING_H, WIRE_H, all_shelves,
    are_shelves_last, consumer_height, fits_beside, task_height,
};
use crate::diagram::layout::picture::Picture;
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
    pub(super) fn least(context: &Context<'_>, picture: &Picture, consumer_count: usize) -> Self {
        let scene = context.scene;
        let metrics = picture.metrics;
        let hosts_h = hosts::height(context, metrics);

        // The arrows from the routes end above the name of a host.
        let arrows_h = when(hosts_h > 0.0, WIRE_H);
        let routing = if scene.routes.is_empty() { WIRE_H } else { ROUTING_H + arrows_h };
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
            LOCK_H + when(has_groups, CROSSING_H)
        } else {
            WIRE_H
        };

        let has_one_task = scene.consumers.iter().all(|consumer| consumer.final_tasks <= 1);
        let task = task_height(metrics, has_one_task && fits_beside(picture, consumer_count));
        let consumers = consumer_height(context, metrics, task);

        let verdict_h = when(context.has_verdict_lines(metrics), metrics.label_height());
        let row = metrics.strip_height() + verdict_h;
        let has_row_per_group = scene.rows.len() == consumer_count && scene.group_name.is_none();
        let rows_per_line = if has_row_per_group { scene.rows.len().max(COLUMNS) } else { COLUMNS };

        let total = 2.0 * MARGIN
            + producers
            + routing
            + broker
            + locks
            + consumers
            + WIRE_H
            + metrics.line()
            + row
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
            wires: WIRE_H,
            row,
            rows_per_line,
            row_lines: 1,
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

        // The delay levels get their room if a part of it is free.
        let has_ruler = scene.delaying_producer.is_some() && !scene.ruler.is_empty();
        if has_ruler && metrics.height - self.total >= 3.0 * metrics.line() + gap {
            let width = metrics.width - 2.0 * (MARGIN + gap);
            self.ruler = metrics.line() + ruler::height(metrics, &scene.ruler, width);
            self.broker += self.ruler;
            self.total += self.ruler;
        }

        if scene.rows.len() > self.rows_per_line && self.total + self.row + gap <= metrics.height {
            self.row_lines = 2;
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
