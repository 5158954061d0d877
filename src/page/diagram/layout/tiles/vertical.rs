//! The layout for phones: bands from the producer at the top to Processed at the bottom. A band has
//! two columns, so that a queue, its lock and its owner can share one.

mod heights;
mod playground;

use lockstep_sim::base::compact_sort::CompactSort as _;

use self::heights::Heights;
pub(super) use self::playground::place as place_playground;
use super::hosts;
use crate::diagram::geometry::Rect;
use crate::diagram::layout::boxes::{Area as _, strongest};
use crate::diagram::layout::picture::{Align, Anchor, Picture, Shape, Style};
use crate::diagram::layout::{Context, Metrics, ruler};
use crate::diagram::processed_text::ProcessedText;
use crate::diagram::scene::{
    Consumer, IN_USE, QueueRow, Rank, Row, Scene, Shelf, ShelfKind, TROUBLED, Words,
};

const COLUMNS: usize = 2;
/// The most rows of the Processed column that have one line each.
const COMPACT_ROWS: usize = 3;
const MARGIN: f64 = 8.0;
/// The space between the broker's frame and its tiles.
const FRAME: f64 = 4.0;
/// The space above the first band.
const TOP: f64 = 4.0;
/// Heights of the bands for the producers, for routes, for locks and for bare wires, and of the last
/// two on a short phone.
const PRODUCER_H: f64 = 32.0;
const ROUTING_H: f64 = 40.0;
const LOCK_H: f64 = 46.0;
const WIRE_H: f64 = 18.0;
const SHORT_LOCK_H: f64 = 42.0;
const SHORT_WIRE_H: f64 = 12.0;
/// The height that the wires of several consumer groups add below their locks.
const CROSSING_H: f64 = 12.0;
/// Width of a route with its key.
const KEY_EM: f64 = 11.0;
/// The least width of a task whose texts are below its slot.
const TASK_EM: f64 = 6.0;

/// Whether every node of the run has a column.
pub(super) fn fits(context: &Context<'_>) -> bool {
    let scene = context.scene;
    let extent = scene.extent;
    let shelves = extent.shelves + extent.slaves + usize::from(scene.dead_letters.is_some());
    if context.cue.is_lesson {
        return extent.used_queues.max(extent.producers).max(shelves) <= COLUMNS
            && extent.consumers <= COLUMNS + 1;
    }

    let queues = extent.used_queues + extent.empty_queues;
    let is_plain = context.cue.playground.is_some() && shelves == 0 && extent.producers <= 1;
    is_plain && queues.max(extent.consumers) <= COLUMNS
}

fn all_shelves(scene: &Scene) -> Vec<&Shelf> {
    scene.shelves.iter().chain(&scene.slaves).chain(&scene.dead_letters).collect()
}

/// Above the queues, the messages of the shelves would seem to come from the producer.
fn are_shelves_last(scene: &Scene) -> bool {
    scene.delaying_producer.is_none()
}

/// Places everything. If the bands need more height than the area has, the picture grows.
pub(crate) fn place(context: &Context<'_>, picture: &mut Picture) {
    let Context { scene, cue, .. } = *context;
    let shelves = all_shelves(scene);
    let shows_shelves = shelves.iter().any(|shelf| match shelf.kind {
        ShelfKind::Delay(_) => cue.parts.delay_levels,
        ShelfKind::Dead => cue.parts.dead_letters,
        ShelfKind::Half | ShelfKind::Slave(_) => true,
    });
    let shown_consumers = shown_consumers(context, COLUMNS + 1);

    let least = |metrics| Heights::least(context, metrics, shown_consumers.len());
    let metrics = picture.metrics.fitted(|metrics| least(metrics).total);
    let gap = metrics.gap();
    let mut heights = least(metrics);
    heights.fill(context, metrics);
    picture.metrics = Metrics { height: metrics.height.max(heights.total), ..metrics };
    let mut area = Rect { x: MARGIN, y: TOP, w: metrics.width - 2.0 * MARGIN, h: heights.total };

    let band = area.take_top(heights.producers);
    for (index, rect) in cells(scene.producers.iter().map(|p| p.rank), band, gap) {
        context.producer(picture, &scene.producers[index], rect);
    }
    let routing = area.take_top(heights.routing);
    picture.anchor(Anchor::Transit, routing);

    let mut broker = area.take_top(heights.broker);
    let entrance = broker;
    hosts::draw(context, picture, broker, 0.0);
    broker.take_top(hosts::height(context, metrics));
    broker = broker.inner(FRAME, gap / 2.0);

    let mut table = broker.take_top(heights.ruler);
    if heights.ruler > 0.0 && cue.parts.delay_levels {
        let title = table.take_top(metrics.line()).inner(gap, 0.0);
        picture.label(title, Style::Strong, Align::Start, context.labels.delay_levels());
        ruler::draw(picture, &scene.ruler, table);
        picture.anchor(Anchor::Entrance, title);
    }
    if !are_shelves_last(scene) {
        let band = broker.take_top(heights.shelves);
        if shows_shelves {
            shelf_band(context, picture, &shelves, band);
        }
    }

    let note = broker.take_top(metrics.line());
    queues(context, picture, [note, broker, area.take_top(heights.locks)]);
    if hosts::height(context, metrics) > 0.0 {
        picture.anchor(Anchor::Entrance, entrance);
    }
    routes(context, picture, routing);

    consumers(context, picture, &shown_consumers, area.take_top(heights.consumers), heights.task);
    picture.anchor(Anchor::Note, area.take_top(heights.wires));
    processed(context, picture, &heights, &mut area);

    if are_shelves_last(scene) && shows_shelves {
        let zone = area.take_top(heights.shelves);
        picture.start_decoration();
        picture.add(Shape::Panel("zone", metrics.px), zone);
        shelf_band(context, picture, &shelves, zone.grown(-FRAME));
    }
}

fn processed(context: &Context<'_>, picture: &mut Picture, heights: &Heights, area: &mut Rect) {
    let rows = &context.scene.rows;
    let gap = picture.metrics.gap();
    let per_line = heights.rows_per_line;
    let mut shown = strongest(rows.iter().map(|row| row.rank), heights.row_lines * per_line);

    // The rows of two consumer groups go below their consumers.
    if let [first, second, third, _] = shown[..]
        && rows[first].group == rows[second].group
        && rows[second].group != rows[third].group
    {
        shown.swap(1, 2);
    }

    let heading = area.take_top(picture.metrics.line());
    let hidden =
        Some(rows.len() - shown.len()).filter(|n| *n > 0).map(|n| (n, context.more_rows(n)));
    let title = [ProcessedText(context.text.0).title().into()];
    band_heading(picture, heading, &title, hidden, shown.len());

    if picture.metrics.is_short() {
        return compact_rows(context, picture, &shown, area);
    }
    for indices in shown.chunks(per_line) {
        let rects = area.take_top(heights.row).columns(shown.len().min(per_line), gap);
        area.take_top(gap);
        for (index, rect) in indices.iter().zip(rects) {
            context.row(picture, *index, &rows[*index], rect);
        }
    }
}

/// Returns the height of a row of the Processed column that has one line, with the space below it.
fn compact_row_height(metrics: Metrics, row: &Row) -> f64 {
    metrics.small_strip() * if row.earlier.is_some() { 2.0 } else { 1.0 } + 1.0
}

fn compact_rows(context: &Context<'_>, picture: &mut Picture, shown: &[usize], area: &mut Rect) {
    for index in shown {
        let row = &context.scene.rows[*index];
        let rect = area.take_top(compact_row_height(picture.metrics, row));
        context.compact_row(picture, *index, row, Rect { h: rect.h - 1.0, ..rect });
    }
}

fn lock_height(metrics: Metrics) -> f64 {
    if metrics.is_short() { SHORT_LOCK_H } else { LOCK_H }
}

fn shelf_band(context: &Context<'_>, picture: &mut Picture, shelves: &[&Shelf], area: Rect) {
    let metrics = picture.metrics;
    let band = Rect { h: metrics.strip_height(), ..area };
    for (index, rect) in cells(shelves.iter().map(|shelf| shelf.rank), band, metrics.gap()) {
        context.shelf(picture, shelves[index], rect);
    }
}

/// Counts the consumers that a phone leaves out, at a place that the wires have left free.
pub(crate) fn count_hidden_consumers(context: &Context<'_>, picture: &mut Picture) {
    let all = &context.scene.consumers;
    let is_hidden = |consumer: &&Consumer| {
        consumer.ids.iter().all(|id| picture.at(&Anchor::Consumer(*id)).is_none())
    };
    let hidden = all.iter().filter(is_hidden).count();
    let Some(line) = picture.at(&Anchor::Note).filter(|_| hidden > 0) else { return };
    let mut edges: Vec<f64> = vec![line.x, line.right()];
    for wire in picture.all_at(&Anchor::Result) {
        edges.extend([wire.x - MARGIN, wire.right() + MARGIN]);
    }
    let is_free = |span: &Rect| {
        picture.all_at(&Anchor::Result).all(|wire| wire.x >= span.right() || wire.right() <= span.x)
    };
    let spans = edges.iter().flat_map(|from| edges.iter().map(move |to| (*from, to - from)));
    let free = spans.map(|(x, w)| Rect { x, w, ..line }).filter(is_free);
    let widest = free.max_by_key(|span| span.w as i64).unwrap_or(line);
    picture.count(widest, hidden, context.text.more_consumers(hidden));
}

/// Whether a consumer's card is wide enough for a task with its text beside the token.
fn fits_beside(metrics: Metrics, columns: usize) -> bool {
    let count = columns.max(1);
    let card_w = (metrics.width - 2.0 * MARGIN + metrics.gap()) / count as f64 - metrics.gap();
    card_w >= metrics.task_width()
}

/// Returns the height of a task whose texts are beside or below its slot.
fn task_height(metrics: Metrics, is_wide: bool) -> f64 {
    // A short phone has only the line that says what the task is doing.
    let title_h = if metrics.is_short() { 0.0 } else { metrics.line() };
    metrics.slot_height() + if is_wide { 0.0 } else { metrics.label_height() + title_h }
}

/// Whether the consumers have a row for their caches. The playground needs that height for its controls.
fn has_cache_rows(context: &Context<'_>, metrics: Metrics) -> bool {
    context.cue.playground.is_none()
        && !metrics.is_short()
        && context.scene.consumers.iter().any(|one| one.has_cache_row)
}

fn consumer_height(context: &Context<'_>, metrics: Metrics, task_h: f64) -> f64 {
    let has_offset = |one: &Consumer| one.has_offset_line || one.local_offset.is_some();
    let cache_h = if has_cache_rows(context, metrics) { metrics.cache_height() } else { 0.0 };
    let offset_h =
        if context.scene.consumers.iter().any(has_offset) { metrics.label_height() } else { 0.0 };
    context.consumer_head(metrics) + task_h + cache_h + offset_h + metrics.gap()
}

/// Gives the strongest items a column each.
fn cells(ranks: impl Iterator<Item = Rank>, band: Rect, gap: f64) -> Vec<(usize, Rect)> {
    let shown = strongest(ranks, COLUMNS);
    let rects = band.columns(shown.len(), gap);
    shown.into_iter().zip(rects).collect()
}

/// Draws the name of a band, and the number of its items that were left out. The middle of each
/// column stays free for wires.
fn band_heading(
    picture: &mut Picture,
    line: Rect,
    names: &[Words],
    hidden: Option<(usize, String)>,
    columns: usize,
) {
    (picture.subject, picture.is_dim) = (None, false);
    let line = line.inner(FRAME, 0.0);
    let w = if columns == 1 { line.w / 2.0 - MARGIN } else { line.w / 4.0 - MARGIN };
    picture.text(Rect { w, ..line }, Style::Heading, Align::Start, names);
    let area = match columns {
        1 => Rect { x: line.centre().0 + MARGIN, w: line.w / 2.0 - MARGIN, ..line },
        _ => line.centred(line.w / 2.0 - MARGIN, line.h),
    };
    if let Some((count, label)) = hidden {
        picture.count(area, count, label);
    }
}

/// Returns the queues that get a column. One that stays empty does only if the step names it.
fn shown_queues(all: &[QueueRow]) -> Vec<usize> {
    let mut shown = strongest(all.iter().map(|queue| queue.rank), COLUMNS);
    if shown.iter().any(|index| all[*index].rank <= IN_USE) {
        shown.retain(|index| all[*index].rank <= IN_USE);
    }
    shown
}

/// Returns the consumers that get a column: the strongest, and the owners of the drawn locks. They
/// take more than the usual number of columns if they need them, up to `most`.
fn shown_consumers(context: &Context<'_>, most: usize) -> Vec<usize> {
    let Scene { queues, consumers, .. } = context.scene;
    let locks = shown_queues(queues).into_iter().flat_map(|index| queues[index].locks());
    let owners: Vec<_> = locks.filter_map(|lock| lock.owner).collect();
    let first = strongest(consumers.iter().map(|consumer| consumer.rank), 1);
    let ranks = consumers.iter().enumerate().map(|(index, consumer)| {
        if first.contains(&index) && (most > COLUMNS || consumer.rank < TROUBLED) {
            0
        } else if consumer.ids.iter().any(|id| owners.contains(id)) {
            1
        } else {
            consumer.rank + 2
        }
    });
    let groups = consumers.chunk_by(|one, other| one.group == other.group).count();
    let needed = ranks.clone().filter(|rank| *rank < 2).count().max(groups);
    strongest(ranks, needed.clamp(COLUMNS, most))
}

fn queues(context: &Context<'_>, picture: &mut Picture, [heading, band, locks]: [Rect; 3]) {
    let (all, metrics) = (&context.scene.queues, picture.metrics);
    let shown = shown_queues(all);
    let rects = band.columns(shown.len(), metrics.gap());
    let hidden =
        Some(all.len() - shown.len()).filter(|n| *n > 0).map(|n| (n, context.text.more_queues(n)));
    // Wires that converge on a single column leave its heading less room.
    let Scene { routes, shelves, dead_letters, .. } = context.scene;
    if routes.len() > 4 && picture.find(|a| matches!(a, Anchor::Shelf(_))).is_none() {
        picture.anchor(Anchor::Entrance, heading);
    }
    let is_converging =
        shelves.len() + usize::from(dead_letters.is_some()) > 1 || routes.len() > shown.len();
    let columns = if is_converging { COLUMNS } else { shown.len() };
    band_heading(picture, heading, &context.scene.queue_headings, None, columns);
    band_heading(picture, heading, &[], hidden, shown.len());
    for (queue, rect) in shown.into_iter().map(|index| &all[index]).zip(rects) {
        context.queue(picture, queue, rect);
        if locks.h >= lock_height(metrics) {
            // The texts of a lock stay above the wires that cross, and above the arrows.
            let is_raised =
                queue.most_readers > 1 || context.cue.playground.is_some() || metrics.is_short();
            let h = if is_raised { lock_height(metrics) - metrics.pad() } else { locks.h };
            context.locks_below(picture, queue, Rect { x: rect.x, w: rect.w, h, ..locks });
        }
    }
}

/// Places the letters of the message groups above their queues.
fn routes(context: &Context<'_>, picture: &mut Picture, band: Rect) {
    let (all, side) = (&context.scene.routes, picture.metrics.letter());
    if context.cue.parts.keys && all.len() <= COLUMNS && band.h >= ROUTING_H {
        return routes_with_keys(context, picture, band);
    }

    let mut taken: Vec<Rect> = Vec::new();
    for route in all {
        let siblings = || all.iter().filter(|other| other.queue == route.queue);
        let nth = siblings().position(|other| other.series == route.series).unwrap_or(0);
        let above = route.queue.map_or(Some(band), |queue| picture.at(&Anchor::QueueRow(queue)));
        let Some(above) = above else { continue };
        let count = siblings().count().min((above.w / (side + 8.0)) as usize);
        let x = above.centre().0 + (nth as f64 - (count - 1) as f64 / 2.0) * (side + 8.0);
        let rect = Rect { x, w: 0.0, ..band }.centred(side, side);
        if nth < count && taken.iter().all(|other| other.overlap(&rect) == 0.0) {
            taken.push(rect);
            context.route(picture, route, rect);
        }
    }
}

/// Gives each message group a column, with its key and the selector's arithmetic.
fn routes_with_keys(context: &Context<'_>, picture: &mut Picture, band: Rect) {
    let metrics = picture.metrics;
    let mut routes: Vec<_> = context.scene.routes.iter().collect();
    routes.order_by_key(|route| (route.queue.is_none(), route.queue));

    for (route, cell) in routes.iter().zip(band.columns(routes.len(), metrics.gap())) {
        let w = cell.w.min(KEY_EM * metrics.px);
        context.route(picture, route, cell.centred(w, 2.0 * metrics.line()));
    }
}

fn consumers(
    context: &Context<'_>,
    picture: &mut Picture,
    shown: &[usize],
    band: Rect,
    tasks_h: f64,
) {
    let (all, metrics) = (&context.scene.consumers, picture.metrics);
    for (index, rect) in shown.iter().zip(band.columns(shown.len(), metrics.gap())) {
        let consumer = &all[*index];
        let mut area =
            rect.inner(metrics.pad(), 0.0).below(rect.y + context.consumer_head(metrics));
        let slots = area.take_top(tasks_h);

        let is_wide = tasks_h <= metrics.slot_height();
        let least_w = if is_wide { slots.w } else { metrics.token.0.max(TASK_EM * metrics.px) };
        let count = (((slots.w + FRAME) / (least_w + FRAME)) as usize).max(1);
        let tasks = strongest(consumer.tasks.iter().map(|task| task.rank), count);

        context.consumer(picture, consumer, rect, tasks.len(), has_cache_rows(context, metrics));
        if tasks.is_empty() {
            context.without_tasks(picture, consumer, slots);
        }

        let Some(id) = consumer.id else { continue };
        for (task, cell) in tasks.iter().zip(slots.columns(tasks.len(), metrics.gap())) {
            context.task(picture, (id, *task), &consumer.tasks[*task], cell);
        }
        if has_cache_rows(context, metrics) {
            let row = area.take_top(metrics.cache_height());
            context.cache_row(picture, consumer, &Vec::from_iter(&consumer.caches), row);
        }
        context.local_offset(picture, consumer, rect);
    }
}
