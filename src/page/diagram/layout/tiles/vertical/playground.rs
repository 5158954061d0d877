//! The playground on a phone. Its send buttons are below the diagram, and its rows have one line each.

use super::{
    COLUMNS, COMPACT_ROWS, FRAME, MARGIN, compact_rows, consumer_height, consumers, fits_beside,
    lock_height, queues, routes, shown_consumers, task_height,
};
use crate::diagram::geometry::Rect;
use crate::diagram::layout::boxes::{Area as _, strongest};
use crate::diagram::layout::picture::{Anchor, Picture};
use crate::diagram::layout::tiles::hosts;
use crate::diagram::layout::{Context, Metrics};

const TOP: f64 = 2.0;

/// The heights of the bands, from the top.
struct Bands {
    steppers: f64,
    hosts: f64,
    routing: f64,
    queues: f64,
    locks: f64,
    consumers: f64,
    /// The part of the consumers' band that their tasks have.
    task: f64,
    processed: f64,
}

impl Bands {
    fn of(context: &Context<'_>, metrics: Metrics, consumer_count: usize) -> Self {
        let task = task_height(metrics, fits_beside(metrics, consumer_count));
        let rows = context.scene.rows.len().min(COMPACT_ROWS) as f64;
        Self {
            steppers: if context.has_steppers() { metrics.control() } else { 0.0 },
            hosts: hosts::height(context, metrics),
            routing: metrics.letter() + metrics.gap(),
            queues: metrics.strip_height() + FRAME,
            locks: lock_height(metrics) + if metrics.is_short() { 0.0 } else { FRAME },
            consumers: consumer_height(context, metrics, task),
            task,
            processed: context.processed_heading_height(metrics)
                + rows * (metrics.small_strip() + 1.0),
        }
    }

    fn total(&self) -> f64 {
        let broker = self.hosts + self.routing + self.queues;
        TOP + self.steppers + broker + self.locks + self.consumers + self.processed
    }
}

pub(in crate::diagram::layout::tiles) fn place(context: &Context<'_>, picture: &mut Picture) {
    let scene = context.scene;
    let shown_consumers = shown_consumers(context, COLUMNS);
    let bands = |metrics| Bands::of(context, metrics, shown_consumers.len());
    let metrics = picture.metrics.fitted(|metrics| bands(metrics).total());
    let bands = bands(metrics);
    picture.metrics = metrics;

    let mut area = metrics.whole().inner(MARGIN, TOP);
    context.steppers(picture, &mut area.take_top(bands.steppers));

    let mut zone = area.take_top(bands.hosts + bands.routing + bands.queues);
    hosts::draw(context, picture, zone, 0.0);
    zone.take_top(bands.hosts);
    zone = zone.inner(FRAME, 0.0);
    let routing = zone.take_top(bands.routing);
    picture.anchor(Anchor::Transit, routing);

    let band = zone.take_top(bands.queues - FRAME);
    queues(context, picture, [Rect { w: 0.0, ..band }, band, area.take_top(bands.locks)]);
    routes(context, picture, Rect { h: metrics.letter(), ..routing });
    consumers(context, picture, &shown_consumers, area.take_top(bands.consumers), bands.task);

    let heading = context.processed_heading(picture, &mut area);
    let shown = strongest(scene.rows.iter().map(|row| row.rank), COMPACT_ROWS);
    compact_rows(context, picture, &shown, &mut area);
    let hidden = scene.rows.len() - shown.len();
    picture.count(heading, hidden, context.more_rows(hidden));

    picture.metrics.height = metrics.height.max(area.y);
    let below = Rect { y: metrics.height, h: 0.0, ..metrics.whole() };
    for producer in &scene.producers {
        picture.anchor(Anchor::Producer(producer.id), below);
    }
}
