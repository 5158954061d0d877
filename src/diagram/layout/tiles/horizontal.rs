//! The layout for wide areas: columns from the producer on the left to Processed on the right.
//!
//! Column widths depend only on the whole run, so they do not change between steps.

use lockstep_view::stage::NO_HUE;

use super::{hosts, hosts_height, proxy_leg_width, LEAST_TOKEN_H};
use crate::diagram::geometry::Rect;
use crate::diagram::layout::boxes::{choose, stack, strongest, Area as _};
use crate::diagram::layout::picture::{Align, Anchor, Picture, Shape, Style};
use crate::diagram::layout::text::width;
use crate::diagram::layout::{ruler, Context, Metrics, Slot};
use crate::diagram::outline::OPEN_ROOM;
use crate::diagram::scene::{Consumer, Lane, Row, ShelfKind, Words, TROUBLED, UNUSED};
use crate::i18n::processed::ProcessedText;

/// Most tokens of a queue and of a row for which a column asks.
const LANE_TOKENS: usize = 8;
const ROW_TOKENS: usize = 5;
/// More queues than this that stay empty are only counted, unless all have room.
const MAX_UNUSED: usize = 2;
/// The least width in which four columns have room for their controls.
const MIN_PLAYGROUND_WIDTH: f64 = 720.0;
/// A narrower diagram has smaller margins and columns.
const ROOMY_WIDTH: f64 = 960.0;

struct Columns {
    producers: Rect,
    routing: Rect,
    /// The queues and, at its right edge, the locks.
    broker: Rect,
    lock_w: f64,
    consumers: Rect,
    rows: Rect,
}

/// Returns the band of the headings, and the area of the columns below it.
fn bands(context: &Context<'_>, metrics: Metrics) -> (Rect, Rect) {
    let margin = if metrics.width >= ROOMY_WIDTH { metrics.px * 1.25 } else { 6.0 };
    let whole = Rect { x: 0.0, y: 0.0, w: metrics.width, h: metrics.height };
    let mut area = whole.inner(margin, (metrics.height - 440.0).clamp(30.0, 200.0) / 10.0);
    let has_notes = context.is_simple && metrics.height >= 560.0;
    let playground = context.cue.playground.as_ref();
    let title_h = playground.map_or(metrics.title(), |_| metrics.control() + metrics.gap());
    let headings = area
        .take_top(title_h + metrics.gap() / 2.0 + if has_notes { metrics.title() } else { 0.0 });
    area.take_bottom(if metrics.height >= 560.0 { metrics.gap() } else { 0.0 });
    (headings, area)
}

/// Whether every node of the run has room for a tile.
pub(super) fn fits(context: &Context<'_>, metrics: Metrics) -> bool {
    let scene = context.scene;
    let extent = scene.extent;
    let gap = metrics.gap();
    let (_, area) = bands(context, metrics);
    let columns = columns(context, metrics, area);

    let slim_h = metrics.title() + 2.0 * gap;
    let lane_h = metrics.used_lane_height() + gap + labels_height(context, metrics);
    let mut broker_h = hosts_height(context, metrics) + 2.0 * broker_padding(metrics) - gap
        + extent.used_queues as f64 * lane_h;
    if !context.cue.is_lesson {
        broker_h += extent.empty_queues as f64 * slim_h;
    } else if extent.empty_queues > 0 {
        broker_h += metrics.line();
    }

    let lower = extent.slaves + usize::from(scene.dead_letters.is_some());
    if !scene.shelves.is_empty() {
        broker_h += metrics.strip_height() + 3.0 * gap;
    }
    if lower > 0 {
        broker_h += metrics.strip_height() + gap;
    }

    let consumer_h = context.consumer_title_height(metrics) + metrics.task_height() + 3.0 * gap;
    let has_switch =
        context.cue.playground.as_ref().is_some_and(|playground| playground.has_listener);
    let consumers_h =
        extent.consumers as f64 * consumer_h + if has_switch { metrics.control() } else { -gap };
    let producers_h = extent.producers as f64 * (metrics.title() + metrics.line() + 3.0 * gap);

    broker_h.max(consumers_h).max(producers_h) <= area.h
        && (context.cue.playground.is_none() || metrics.width >= MIN_PLAYGROUND_WIDTH)
        && (extent.shelves <= 1 || shelves_width(metrics, extent.shelves) <= columns.broker.w)
        && (lower <= 1 || shelves_width(metrics, lower) <= columns.broker.w - columns.lock_w)
}

fn shelves_width(metrics: Metrics, count: usize) -> f64 {
    count as f64 * (metrics.shelf_width() + metrics.gap()) + metrics.gap()
}

fn broker_padding(metrics: Metrics) -> f64 {
    metrics.gap().min(metrics.height / 90.0)
}

/// Returns the height that is reserved for the offsets or states below a queue's tokens. The playground
/// gives up the states only when its tokens can shrink no further.
fn labels_height(context: &Context<'_>, metrics: Metrics) -> f64 {
    let has_offsets = context.cue.reserved.offsets && metrics.token.1 >= LEAST_TOKEN_H;
    let has_states = context.cue.playground.is_some() && metrics.token.1 > LEAST_TOKEN_H;
    context.lines_below_tokens(has_offsets || has_states) * metrics.line()
}

pub(crate) fn place(context: &Context<'_>, picture: &mut Picture) {
    let metrics = picture.metrics;
    let playground = context.cue.playground.as_ref();
    let (headings, area) = bands(context, metrics);
    let mut columns = columns(context, metrics, area);
    if let Some(playground) = playground {
        context.shop(picture, columns.producers);
        playground_headings(context, picture, &columns, Rect { h: metrics.control(), ..headings });
        if playground.has_listener {
            picture.anchor(
                Anchor::Control(Slot::Listener),
                columns.consumers.take_top(metrics.control()),
            );
            columns.consumers.take_top(metrics.gap());
        }
    } else {
        draw_headings(context, picture, &columns, headings);
    }
    broker(context, picture, &columns);
    if playground.is_none() {
        producers(context, picture, columns.producers);
    }
    picture.anchor(Anchor::Transit, columns.routing);
    routes(context, picture, columns.routing);
    consumers(context, picture, columns.consumers);
    rows(context, picture, columns.rows);
}

/// The widths that do not depend on the number of tokens.
struct Widths {
    producers: f64,
    routing: f64,
    lock: f64,
    consumers: f64,
    gap: f64,
}

/// The playground's widths leave room for its controls, and never change.
fn playground_widths(context: &Context<'_>, metrics: Metrics) -> Widths {
    let px = metrics.px;
    Widths {
        producers: context.shop_width(metrics),
        routing: px * if metrics.width < ROOMY_WIDTH { 3.8 } else { 4.6 },
        lock: px * if metrics.width < ROOMY_WIDTH { 4.2 } else { 5.6 },
        consumers: (metrics.task_width() + 2.0 * metrics.gap()).max(px * 14.5),
        gap: px,
    }
}

fn widths(context: &Context<'_>, metrics: Metrics) -> Widths {
    let (scene, reserved, px) = (context.scene, context.cue.reserved, metrics.px);
    let is_tight = metrics.width < ROOMY_WIDTH;
    let gap = px * if metrics.width >= 1_400.0 { 2.4 } else { 1.3 };
    let has_list =
        !is_tight && scene.routes.is_empty() && scene.producers.iter().any(|p| !p.lines.is_empty());
    let producer_w = px
        * if has_list && context.is_simple {
            10.5
        } else if is_tight {
            4.8
        } else {
            5.6
        };
    let name_px = Style::Strong.measuring_px(px);
    let names = scene.producer_names.iter().filter(|_| !is_tight);
    let name_w = names.map(|name| width(name, name_px)).fold(0.0, f64::max);
    let producer_w = producer_w.max((name_w + px).min(px * 8.0));
    let transit_w = if scene.shows_transit { metrics.token.0 + 2.0 * metrics.gap() } else { 0.0 };
    let routing_w = match scene.routes.is_empty() {
        true => gap.max(px * 2.0),
        false if reserved.keys && metrics.width >= 1_180.0 => px * 14.8,
        false => px * if is_tight { 4.4 } else { 5.8 },
    }
    .max(transit_w);
    let has_locks = reserved.locks && scene.can_lock;
    let lock_w = if has_locks { px * if is_tight { 4.2 } else { 6.0 } } else { 0.0 };
    let consumers = metrics.task_width() + 2.0 * metrics.gap();
    Widths { producers: producer_w, routing: routing_w, lock: lock_w, consumers, gap }
}

fn columns(context: &Context<'_>, metrics: Metrics, mut area: Rect) -> Columns {
    let (scene, is_playground) = (context.scene, context.cue.playground.is_some());
    let Widths {
        producers: producer_w,
        routing: routing_w,
        lock: lock_w,
        consumers: consumer_w,
        gap,
    } = if is_playground { playground_widths(context, metrics) } else { widths(context, metrics) };
    let frame_w = 2.0 * (metrics.gap() + proxy_leg_width(context, metrics));
    let fixed = producer_w + routing_w + lock_w + consumer_w + 2.0 * gap + frame_w;
    let longest = scene.lanes.iter().map(|lane| lane.strip.final_len).max();
    let mut lane = longest.unwrap_or(0).clamp(3, LANE_TOKENS);
    // Several delay levels need the width more than the rows do.
    let mut row = if scene.shelves.len() > 2 { 3 } else { scene.longest_row.clamp(3, ROW_TOKENS) };
    if is_playground {
        (lane, row) = (OPEN_ROOM, OPEN_ROOM);
    }
    let spare = |lane, row| area.w - fixed - metrics.strip_width(lane) - metrics.strip_width(row);
    let crowds_shelves = |row| {
        row > 3
            && metrics.strip_width(1) + spare(1, row) < shelves_width(metrics, scene.extent.shelves)
    };
    // The rows of several consumer groups need the width for their titles, more than unused slots do.
    let has_long_titles = !is_playground && scene.lanes.iter().any(|lane| lane.most_readers > 1);
    while (spare(lane, row) < 0.0 || crowds_shelves(row)) && lane + row > 2 {
        let is_unused = has_long_titles && lane > longest.unwrap_or(0).max(2);
        if row > 3 || row >= lane && !is_unused {
            row -= 1;
        } else {
            lane -= 1;
        }
    }
    // The queues get most of the remaining width, or all of it if the delay levels need it.
    let spare = spare(lane, row).max(0.0);
    let extra = if is_playground {
        (spare - metrics.lane_name_width()).max(0.0) / 5.0
    } else if scene.shelves.is_empty() {
        spare / 8.0
    } else {
        0.0
    };
    let producers = area.take_left(producer_w);
    let routing = area.take_left(routing_w + extra);
    let broker_w = metrics.strip_width(lane) + frame_w + lock_w + spare - 5.0 * extra;
    let broker = area.take_left(broker_w);
    area.take_left(gap + extra);
    let consumers = area.take_left(consumer_w + extra);
    area.take_left(gap + extra);
    Columns { producers, routing, broker, lock_w, consumers, rows: area }
}

fn draw_headings(context: &Context<'_>, picture: &mut Picture, columns: &Columns, mut band: Rect) {
    let (scene, text, stage, metrics) =
        (context.scene, context.text, context.stage, picture.metrics);
    let lock = scene.lanes.iter().find_map(|lane| lane.lock());
    let (lock_heading, overhang) = match lock {
        Some(lock) if lock.is_order_block && metrics.width < ROOMY_WIDTH => {
            (context.diagram.invisible(), metrics.px * 1.25)
        }
        Some(lock) if lock.is_order_block => (text.invisible_time(), metrics.px * 1.25),
        Some(_) => (stage.lock(), 0.0),
        None => ("", 0.0),
    };
    let broker_w = columns.broker.w - proxy_leg_width(context, metrics);
    let mut locks = Rect { w: broker_w + overhang, ..columns.broker };
    let queues = locks.take_left(broker_w - columns.lock_w - overhang);
    let one = |heading: &str| vec![Words::from(heading)];
    let is_unnamed = context.is_simple && super::hosts_height(context, picture.metrics) == 0.0;
    let queue_headings = if scene.extent.proxies > 0 && context.cue.is_lesson {
        one(context.diagram.proxy_and_broker())
    } else if scene.shelves.is_empty() && !is_unnamed {
        scene.queue_headings.clone()
    } else {
        scene.broker_headings.clone()
    };
    let has_routes = !scene.routes.is_empty();
    let producers = Rect {
        w: columns.producers.w + if has_routes { 0.0 } else { columns.routing.w },
        ..columns.producers
    };
    let (consumer_heading, consumer_note) = if scene.consumers.len() > 1 {
        (stage.consumers(), context.diagram.consumers_note())
    } else {
        (text.consumer(), text.consumer_note())
    };
    let all = [
        (producers, Align::Start, one(text.producer()), text.producer_note()),
        (columns.routing, Align::Middle, one(if has_routes { stage.routing() } else { "" }), ""),
        (queues, Align::Start, queue_headings, text.queue_note()),
        (locks, Align::Middle, one(lock_heading), ""),
        (columns.consumers, Align::Start, one(consumer_heading), consumer_note),
        (columns.rows, Align::Start, one(ProcessedText(text.0).title()), text.processed_note()),
    ];
    let first = band.take_top(metrics.title());
    let style = if metrics.width >= 1_400.0 && !has_routes { Style::Title } else { Style::Strong };
    for (column, align, heading, note) in all {
        picture.text(Rect { x: column.x, w: column.w, ..first }, style, align, &heading);
        if band.h >= metrics.line() && width(note, metrics.px) <= column.w {
            picture.label(
                Rect { x: column.x, w: column.w, h: metrics.line(), ..band },
                Style::Note,
                align,
                note,
            );
        }
    }
}

fn playground_headings(
    context: &Context<'_>,
    picture: &mut Picture,
    columns: &Columns,
    band: Rect,
) {
    let (text, stage) = (context.text, context.stage);
    let above = |column: Rect| Rect { x: column.x, w: column.w, ..band };
    let mut locks = above(columns.broker);
    let queues = locks.take_left(locks.w - columns.lock_w);
    context.heading(picture, queues, Slot::Queues);
    context.heading(picture, above(columns.consumers), Slot::Consumers);
    let has_locks =
        context.scene.lanes.iter().any(|lane| lane.lock().is_some_and(|lock| !lock.is_order_block));
    picture.label(locks, Style::Title, Align::Middle, if has_locks { stage.lock() } else { "" });

    let mut producers = above(columns.producers);
    let cells = producers.take_right(context.cells_width(picture.metrics));
    picture.label(producers, Style::Title, Align::Start, text.producer());
    picture.optional_text(cells, Style::Title, Align::Start, &[stage.routing().into()]);
    picture.label(above(columns.rows), Style::Title, Align::Start, ProcessedText(text.0).title());
}

/// Draws the number of items that were left out at the bottom of a column.
fn summary(
    picture: &mut Picture,
    column: &mut Rect,
    hidden: usize,
    words: impl Fn(usize) -> String,
) {
    if hidden > 0 {
        (picture.subject, picture.is_dim) = (None, false);
        picture.count(column.take_bottom(picture.metrics.line()), hidden, words(hidden));
    }
}

fn producers(context: &Context<'_>, picture: &mut Picture, mut column: Rect) {
    let (all, metrics) = (&context.scene.producers, picture.metrics);
    let least = metrics.title() + metrics.line() + 2.0 * metrics.gap();
    let items: Vec<_> = all.iter().map(|producer| (producer.rank, least + metrics.gap())).collect();
    let shown = choose(&items, column.h + metrics.gap(), metrics.line());
    summary(picture, &mut column, all.len() - shown.len(), |n| context.text.more_producers(n));
    let most = if column.w > metrics.px * 8.0 {
        column.h
    } else {
        least + metrics.px * 2.0 + 2.0 * metrics.gap()
    };
    let rects = stack(column, &vec![(least, most); shown.len()], metrics.gap());
    for (index, rect) in shown.into_iter().zip(rects) {
        context.producer(picture, &all[index], rect);
    }
}

/// Places each route beside its send button, or else beside its queue. Round robin has no queue, and
/// takes the middle.
fn routes(context: &Context<'_>, picture: &mut Picture, column: Rect) {
    let metrics = picture.metrics;
    let is_wide = column.w > metrics.px * 12.0 && context.cue.parts.keys;

    // With no more message groups than queues, each card has room for its hash too.
    let has_hash =
        context.cue.parts.hash && context.scene.rows.len() <= context.scene.extent.used_queues;
    let size = if is_wide {
        (metrics.px * 11.6, if has_hash { 3.0 } else { 2.0 } * metrics.line() + 4.0)
    } else {
        (metrics.letter(), metrics.letter())
    };
    let pitch = size.1 + 4.0;
    let mut taken: Vec<Rect> = Vec::new();
    let mut others = Vec::new();
    for route in &context.scene.routes {
        let beside = picture
            .order(&route.series)
            .map(|button| Rect { x: column.x + metrics.pad(), ..button.centred(size.0, size.1) });
        match beside.filter(|rect| taken.iter().all(|other| other.overlap(rect) == 0.0)) {
            Some(rect) => {
                taken.push(rect);
                context.route(picture, route, rect);
            }
            None => others.push(route),
        }
    }

    for route in &others {
        let siblings = || others.iter().filter(|other| other.queue == route.queue);
        let nth = siblings().position(|other| other.series == route.series).unwrap_or(0);
        let beside = route.queue.map_or(Some(column), |queue| picture.at(&Anchor::Lane(queue)));
        let Some(beside) = beside else { continue };
        let count = siblings().count().min(((beside.h + metrics.gap()) / pitch) as usize).max(1);
        let y = beside.middle() + (nth as f64 - (count - 1) as f64 / 2.0) * pitch;
        let rect = Rect { y, h: 0.0, ..column }.centred(size.0, size.1);
        if nth < count && taken.iter().all(|other| other.overlap(&rect) == 0.0) {
            taken.push(rect);
            let left_out = siblings().count() - count;
            if left_out > 0 && nth > 0 && nth + 1 == count {
                let rest = Shape::Letter(format!("+{}", left_out + 1), NO_HUE);
                picture.start_decoration();
                picture.add(rest, rect.centred(metrics.letter(), metrics.letter()));
            } else {
                context.route(picture, route, rect);
            }
        }
    }
}

fn broker(context: &Context<'_>, picture: &mut Picture, columns: &Columns) {
    let (scene, cue, metrics) = (context.scene, context.cue, picture.metrics);
    let gap = metrics.gap();
    let mut area = hosts(context, picture, columns.broker).inner(gap, broker_padding(metrics));
    area.w -= columns.lock_w;
    let below = labels_height(context, metrics);
    let least = |lane: &Lane| {
        metrics.lane_height(lane) + if lane.strip.final_len > 0 { below } else { 0.0 }
    };
    let mut items: Vec<_> = scene.lanes.iter().map(|lane| (lane.rank, least(lane) + gap)).collect();
    // The shelves share one band, as do the slaves and the dead letters. They compete with the queues
    // for room.
    let shelf_rank = scene.shelves.iter().map(|shelf| shelf.rank.min(UNUSED - 101)).min();
    let lower: Vec<_> = scene.slaves.iter().chain(&scene.dead_letters).collect();
    let lower_rank = lower.iter().map(|shelf| shelf.rank).min();
    let bands = [(shelf_rank, 2.0 * gap), (lower_rank, 0.0)];
    items.extend(bands.map(|(rank, more)| {
        (rank.unwrap_or(0), rank.map_or(0.0, |_| metrics.strip_height() + gap + more))
    }));
    let best_lane = strongest(scene.lanes.iter().map(|lane| lane.rank), 1);
    let is_roomy = area.h >= 2.0 * metrics.strip_height() + 6.0 * gap + metrics.line();
    best_lane.iter().filter(|_| is_roomy).for_each(|index| items[*index].0 = 0);
    items.iter_mut().filter(|item| item.1 == 0.0).for_each(|item| item.0 = u32::MAX);
    let unused = scene.lanes.iter().filter(|lane| lane.rank >= UNUSED).count();
    let used_count = scene.lanes.iter().filter(|lane| lane.strip.final_len > 0).count();
    let needed = items.iter().map(|item| item.1).sum::<f64>() + used_count as f64 * metrics.line();
    let ruler_w = area.w + columns.lock_w - 2.0 * metrics.pad();
    let above = metrics.title() + ruler::height(metrics, &scene.ruler, ruler_w);
    let needed = needed + if scene.ruler.is_empty() { 0.0 } else { above };
    let omits_unused = cue.is_lesson && unused > MAX_UNUSED && needed > area.h && used_count > 0;
    let is_omitted = |index: usize| {
        omits_unused && scene.lanes.get(index).is_some_and(|lane| lane.rank >= UNUSED)
    };
    (0..items.len())
        .filter(|index| is_omitted(*index))
        .for_each(|index| items[index].1 = f64::INFINITY);
    let mut shown = choose(&items, area.h + gap, metrics.line());
    let has_lower = shown.pop_if(|index| *index == scene.lanes.len() + 1).and(lower_rank).is_some();
    let has_shelves = shown.pop_if(|index| *index == scene.lanes.len()).and(shelf_rank).is_some();
    let is_empty = |index: &usize| scene.lanes[*index].strip.final_len == 0;
    let hides_messages = (0..scene.lanes.len()).any(|i| !shown.contains(&i) && !is_empty(&i));
    if hides_messages {
        shown.retain(|index| !is_empty(index) || scene.lanes[*index].rank <= TROUBLED);
    }
    summary(picture, &mut area, scene.lanes.len() - shown.len(), |count| match hides_messages {
        true => context.text.more_queues(count),
        false => context.text.empty_queues(count),
    });
    let used = |index: &usize| items[*index].1;
    let spare = area.h + gap
        - shown.iter().map(used).sum::<f64>()
        - if has_lower { used(&(items.len() - 1)) } else { 0.0 };
    if has_shelves {
        let band = area.take_top(spare.min(above + metrics.strip_height() + 4.5 * gap));
        // Only a lesson needs the width above the locks, where the wire of a refusal can pass.
        let extra = if cue.is_lesson { columns.lock_w } else { 0.0 };
        shelves(context, picture, Rect { w: band.w + extra, ..band });
    }
    if has_lower {
        let band = area.take_bottom(metrics.strip_height());
        area.take_bottom(gap);
        let count = (band.w / (metrics.px * 10.0).max(metrics.strip_width(1))).max(1.0) as usize;
        let shown = strongest(lower.iter().map(|shelf| shelf.rank), count);
        for (index, rect) in shown.iter().zip(band.columns(shown.len(), gap)) {
            if lower[*index].kind != ShelfKind::Dead || cue.parts.dead_letters || !cue.is_lesson {
                context.shelf(picture, lower[*index], rect);
            }
        }
    }

    // The states below the tokens need the height more than the hint does.
    let may_lack_states = metrics.is_dense && below == 0.0;
    let has_spare_line = area.h + gap - shown.iter().map(used).sum::<f64>() >= metrics.title();
    let hint = Rect { w: area.w + columns.lock_w, ..area }.take_bottom(metrics.line());
    picture.subject = None;
    if has_spare_line && !may_lack_states && context.message_hint(picture, hint) {
        area.take_bottom(metrics.title());
    }

    let heights = shown.iter().map(|index| {
        let lane = &scene.lanes[*index];
        let growth = if lane.strip.final_len > 0 {
            (metrics.line() - below).max(0.0) + metrics.px * 2.0
        } else {
            0.0
        };
        (least(lane), least(lane) + growth)
    });
    let rects = stack(area, &heights.collect::<Vec<_>>(), gap);
    for (lane, rect) in shown.into_iter().map(|index| &scene.lanes[index]).zip(rects) {
        context.lane(picture, lane, rect);
        if lane.is_used() && columns.lock_w > 0.0 {
            let column = Rect { x: rect.right() + 2.0, w: columns.lock_w + gap - 4.0, ..rect };
            context.locks_beside(picture, lane, column);
        }
    }
}

/// Draws the delay levels side by side, below a heading and the ruler of all levels if those fit.
fn shelves(context: &Context<'_>, picture: &mut Picture, mut band: Rect) {
    let (scene, metrics) = (context.scene, picture.metrics);
    band.take_bottom(3.0 * metrics.gap());
    let cards = band.take_bottom(metrics.strip_height());
    if !context.cue.parts.delay_levels {
        return;
    }
    let count = ((cards.w + metrics.gap()) / (metrics.shelf_width() + metrics.gap())) as usize;
    let shown = strongest(scene.shelves.iter().map(|shelf| shelf.rank), count);
    let rects = cards.columns(shown.len(), metrics.gap());
    for (index, rect) in shown.into_iter().zip(rects) {
        context.shelf(picture, &scene.shelves[index], rect);
    }
    (picture.subject, picture.is_dim) = (None, false);
    let mut band = band.inner(metrics.pad(), 0.0);
    if scene.ruler.is_empty() || band.h < metrics.line() {
        return;
    }
    let heading = context.stage.joined(context.stage.delay_levels(), "SCHEDULE_TOPIC_XXXX");
    let words = [heading.into(), context.stage.delay_levels().into()];
    picture.text(band.take_top(metrics.title().min(band.h)), Style::Strong, Align::Start, &words);
    ruler::draw(picture, &scene.ruler, band);
}

fn consumers(context: &Context<'_>, picture: &mut Picture, mut column: Rect) {
    let (all, metrics) = (&context.scene.consumers, picture.metrics);
    let gap = metrics.gap();
    let pitch = metrics.task_height() + gap / 2.0;
    // A consumer that has not started or has no queue gets room for a task only if some is left.
    let least = |consumer: &Consumer| usize::from(consumer.id.is_some() && !consumer.has_no_queue);
    let height = |consumer: &Consumer, tasks: usize| {
        let note_h = if consumer.has_no_queue { metrics.line() + gap } else { 0.0 };
        context.consumer_title_height(metrics) + 1.5 * gap + note_h.max(tasks as f64 * pitch)
    };
    let items: Vec<_> = all.iter().map(|c| (c.rank, height(c, least(c)) + gap)).collect();
    let shown = choose(&items, column.h + gap, metrics.line());
    summary(picture, &mut column, all.len() - shown.len(), |n| context.text.more_consumers(n));
    // Hand out the remaining room one task at a time.
    let used: f64 = shown.iter().map(|index| items[*index].1).sum();
    let mut room = ((column.h + gap - used) / pitch) as usize;
    let mut counts: Vec<usize> = shown.iter().map(|index| least(&all[*index])).collect();
    for wanted in [|c: &Consumer| c.tasks.len(), |c: &Consumer| c.final_tasks] {
        let rounds = room;
        for round in 0..=rounds {
            for (count, index) in counts.iter_mut().zip(&shown) {
                if room > 0 && *count == round && *count < wanted(&all[*index]) {
                    (*count, room) = (*count + 1, room - 1);
                }
            }
        }
    }
    let mut heights: Vec<f64> =
        shown.iter().zip(&counts).map(|(i, n)| height(&all[*i], *n)).collect();

    // The progress gets what is left, first in the consumers that have one to show.
    let mut spare = column.h + gap - heights.iter().map(|h| h + gap).sum::<f64>();
    for has_progress in [true, false] {
        for (h, index) in heights.iter_mut().zip(&shown) {
            if all[*index].progress.is_some() == has_progress {
                let extra = context.progress_height(metrics, &all[*index]).min(spare.max(0.0));
                *h += extra;
                spare -= extra;
            }
        }
    }

    let heights: Vec<_> = heights.into_iter().map(|h| (h, h * 20.0)).collect();
    for ((index, count), rect) in shown.into_iter().zip(counts).zip(stack(column, &heights, gap)) {
        let consumer = &all[index];
        let Some((mut area, id)) =
            context.consumer(picture, consumer, rect, count).zip(consumer.id)
        else {
            continue;
        };
        context.progress(picture, consumer, &mut area, count as f64 * pitch - gap / 2.0);
        let tasks = strongest(consumer.tasks.iter().map(|task| task.rank), count);
        let heights =
            vec![(metrics.task_height(), metrics.task_height() + metrics.px * 1.8); tasks.len()];
        for (task, rect) in tasks.into_iter().zip(stack(area, &heights, gap / 2.0)) {
            context.task(picture, (id, task), &consumer.tasks[task], rect);
        }
    }
}

fn rows(context: &Context<'_>, picture: &mut Picture, mut column: Rect) {
    let (all, metrics) = (&context.scene.rows, picture.metrics);
    let (least, gap) = (metrics.strip_height(), metrics.gap() / 2.0 + 1.0);
    let height = |row: &Row| least + row.earlier.as_ref().map_or(0.0, |_| metrics.earlier_height());
    let items: Vec<_> = all.iter().map(|row| (row.rank, height(row) + gap)).collect();
    let shown = choose(&items, column.h + gap, metrics.line());
    summary(picture, &mut column, all.len() - shown.len(), |n| context.more_rows(n));
    let heights: Vec<_> = shown.iter().map(|index| (height(&all[*index]), column.h)).collect();
    let roomy_h: f64 = heights.iter().map(|(least, _)| least + metrics.px * 3.0).sum();
    let rects = stack(column, &heights, if roomy_h < column.h { metrics.px } else { gap });
    for (index, rect) in shown.into_iter().zip(rects) {
        context.row(picture, index, &all[index], rect);
    }
}
