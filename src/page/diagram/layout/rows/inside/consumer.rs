//! An open consumer. Each of its queues shares a row with its cache, or lies above it.

use lockstep_sim::world::subject::Subject;
use lockstep_view::actions::ActionTarget;

use super::queue::{self, Lines};
use super::{CHANNEL, Growing, SECTION_GAP, cache, neighbours};
use crate::diagram::geometry::Rect;
use crate::diagram::layout::wire::{self, HEAD};
use crate::diagram::layout::{Align, Anchor, Area as _, Context, Metrics, Picture, Shape, Style};
use crate::diagram::scene::inside::{ConsumerInside, Served};
use crate::diagram::scene::{Consumer, Host, Link, Lock, QueueRow};
use crate::diagram::svg::Path;
use crate::run::system::ThreadPool;

/// Width of the broker's lock with its texts.
const LOCK_EM: f64 = 8.2;
/// Width of the proxy's frame between the brokers and the consumer.
const PROXY_SIDE_EM: f64 = 1.1;
/// The consumer's part of the width that the lock leaves.
const CONSUMER_FRACTION: f64 = 0.54;
/// The part of the thread pool's card that its squares take.
const THREADS_FRACTION: f64 = 0.38;
const THREADS_PER_LINE: u16 = 10;
/// A larger pool is drawn as a bar.
const MAX_SQUARES: u16 = 2 * THREADS_PER_LINE;

/// One queue of the open consumer.
struct Row<'a> {
    served: &'a Served,
    queue: &'a QueueRow,
    host: Option<&'a Host>,
    lock: Option<&'a Lock>,
    /// Whether an outage or a partition separates the two.
    is_cut: bool,
}

impl Row<'_> {
    fn link(&self) -> Link {
        if self.is_cut || self.served.cache.is_err() { Link::Stopped } else { Link::Idle }
    }
}

pub(super) fn place(
    context: &Context<'_>,
    picture: &mut Picture,
    inside: &ConsumerInside,
    area: Rect,
) -> f64 {
    let scene = context.scene;
    let metrics = picture.metrics;
    let parts = context.cue.parts;
    let consumer = &scene.consumers[inside.index];

    let mut rows = Vec::new();
    for served in &inside.queues {
        let queue = &scene.queues[served.queue];
        rows.push(Row {
            served,
            queue,
            host: scene
                .brokers
                .iter()
                .find(|host| host.id == ActionTarget::Broker(queue.queue.broker)),
            lock: queue.lock().filter(|_| parts.locks),
            is_cut: consumer.unreachable.contains(&queue.queue.broker),
        });
    }

    let is_grpc =
        rows.iter().any(|row| row.served.cache.as_ref().is_ok_and(|cache| cache.is_grpc()));
    let has_class_names = rows.len() == 1 || metrics.is_tall();
    let lines = Lines {
        above: if parts.pulls || has_class_names { 2 } else { 1 },
        below: 2,
        has_footer: parts.offsets || is_grpc,
    };

    let (panel, bottom) = if metrics.has_columns() {
        side_by_side(context, picture, inside, &rows, lines, area)
    } else {
        let panel = one_above_the_other(context, picture, inside, &rows, lines, area);
        let bottom = neighbours::consumers_below(
            context,
            picture,
            area.below(panel.bottom()),
            Some(inside.index),
        );

        let mut rest = area.below(bottom + SECTION_GAP);
        if proxy_between(context, inside).is_none() {
            rest = neighbours::proxies(context, picture, rest);
        }
        (panel, neighbours::rest_of_brokers(context, picture, rest))
    };

    for id in &consumer.ids {
        picture.anchor(Anchor::Consumer(*id), panel);
    }
    for broker in &consumer.unreachable {
        picture.anchor(Anchor::Cache(inside.id, *broker), panel);
    }
    picture.anchor(Anchor::Open, panel);
    bottom
}

/// Returns the proxy through which the open consumer receives.
fn proxy_between<'a>(context: &Context<'a>, inside: &ConsumerInside) -> Option<&'a Host> {
    let id = ActionTarget::Proxy(inside.proxy?);
    context.scene.proxies.iter().find(|host| host.id == id)
}

/// Returns the consumer's panel, and the lower edge of both sides.
fn side_by_side(
    context: &Context<'_>,
    picture: &mut Picture,
    inside: &ConsumerInside,
    rows: &[Row<'_>],
    lines: Lines,
    area: Rect,
) -> (Rect, f64) {
    let metrics = picture.metrics;
    let lock_w = if rows.iter().any(|row| row.lock.is_some()) { LOCK_EM * metrics.px } else { 0.0 };
    let card_h = lines.height(metrics);

    let mut left = area;
    let right = left.take_right((area.w - lock_w) * CONSUMER_FRACTION);
    let channel = left.take_right(CHANNEL);
    let panel = start_panel(context, picture, inside, right);

    let by_broker = || rows.chunk_by(|a, b| a.queue.queue.broker == b.queue.queue.broker);
    let titles_h = by_broker().count() as f64 * (metrics.open_title() + SECTION_GAP);
    let rows_h = area.h - titles_h - height_below(context, metrics, inside, right.w);
    let pitch = (rows_h / rows.len().max(1) as f64).floor().max(card_h + SECTION_GAP);
    let zone_h = |rows: &[Row<'_>]| metrics.open_title() + rows.len() as f64 * pitch;

    // The proxy frames the brokers below and on the consumer's side, so that every wire crosses it.
    let proxy = proxy_between(context, inside);
    let side_w = if proxy.is_some() { PROXY_SIDE_EM * metrics.px } else { 0.0 };
    let brokers_h: f64 = by_broker().map(|rows| zone_h(rows) + SECTION_GAP).sum();
    let line_h = context.host_height(metrics);
    if let Some(proxy) = proxy {
        context.host_panel(picture, proxy, Rect { h: brokers_h + line_h, ..left });
    }

    for of_broker in by_broker() {
        let mut zone = left.take_top(zone_h(of_broker));
        zone.take_right(side_w);
        left.take_top(SECTION_GAP);
        broker_zone(context, picture, &of_broker[0], &mut zone, metrics.open_title());

        for row in of_broker {
            let mut card = zone.take_top(pitch).inner(metrics.gap(), 0.0);
            card.take_bottom(SECTION_GAP);
            card = card.centred(card.w, card_h);
            let lock_cell = card.take_right(lock_w);
            let own = Rect { x: right.x, w: right.w, ..card }.inner(metrics.gap(), 0.0);

            let commit_x = queue::draw(context, picture, row.served, card, lines);
            cache_card(context, picture, inside, row, own, lines);

            let bands = lines.bands(metrics, own);
            let y = bands.tokens.middle();
            if row.served.cache.is_ok() {
                picture.path(
                    wire::class(row.link()),
                    Path::at(card.right(), y).h(bands.tokens.x - 2.0),
                );
                picture.arrow(row.link(), (bands.tokens.x, y), false);
            }
            if row.is_cut {
                picture.cut((channel.centre().0, y));
            }
            commit_wire(
                context,
                picture,
                inside,
                row,
                commit_x + metrics.gap(),
                Rect { x: own.x, ..bands.footer },
            );

            if let Some(lock) = row.lock {
                queue::lock_beside(context, picture, row.served, lock, lock_cell, lines);
            }
        }
    }

    let top = (left.y - SECTION_GAP).max(right.y + metrics.open_title());
    let bottom = end_of_panel(context, picture, inside, right.below(top));
    let panel = panel.end_at(picture, bottom);

    if let Some(proxy) = proxy {
        context.host_line(picture, proxy, left.take_top(line_h));
        left.take_top(SECTION_GAP);
    } else {
        left = neighbours::proxies(context, picture, left);
    }

    let mut stored = rows.iter().flat_map(|row| &row.served.stored.items);
    if !context.cue.is_lesson && stored.any(|(_, stored)| stored.would_repeat) {
        picture.remark(
            left.take_top(metrics.title()),
            Align::Start,
            context.inside_text().repeat_legend(),
        );
    }

    let left_bottom = neighbours::rest_of_brokers(context, picture, left);
    let right_bottom =
        neighbours::consumers_below(context, picture, right.below(bottom), Some(inside.index));
    (panel, left_bottom.max(right_bottom))
}

/// Returns the room that the run needs below the rows, on either side.
fn height_below(
    context: &Context<'_>,
    metrics: Metrics,
    inside: &ConsumerInside,
    width: f64,
) -> f64 {
    let mut left = neighbours::hosts_height(context, metrics);
    if !context.cue.is_lesson {
        left += metrics.title();
    }

    let mut right = neighbours::consumers_height(context, metrics, width);
    if inside.hidden > 0 {
        right += metrics.least_target();
    }
    if context.cue.parts.threads == Some(true) {
        right += metrics.two_lines() + 2.0 * metrics.gap();
    }
    left.max(right)
}

/// Draws the way of the next commit, while the broker's offset differs from the consumer's.
fn commit_wire(
    context: &Context<'_>,
    picture: &mut Picture,
    inside: &ConsumerInside,
    row: &Row<'_>,
    x: f64,
    footer: Rect,
) {
    let Some(local) = row.served.cache.as_ref().ok().and_then(|cache| cache.local_offset) else {
        return;
    };
    if !context.cue.parts.offsets
        || inside.broadcasts
        || row.queue.reset.is_some()
        || row.queue.committed.unwrap_or(0) == local as usize
    {
        return;
    }

    let y = footer.middle();
    let link = if row.is_cut { Link::Stopped } else { Link::Refused };
    picture.path(wire::class(link), Path::at(footer.x, y).h(x + HEAD));
    picture.path("arrow is-active", Path::at(x, y).l(HEAD, -HEAD * 0.65).dv(HEAD * 1.3));
}

fn one_above_the_other(
    context: &Context<'_>,
    picture: &mut Picture,
    inside: &ConsumerInside,
    rows: &[Row<'_>],
    lines: Lines,
    mut area: Rect,
) -> Rect {
    let metrics = picture.metrics;
    let parts = context.cue.parts;
    let queue_lines = Lines {
        above: 1 + usize::from(parts.pulls),
        below: if parts.would_repeat { 2 } else { usize::from(parts.offsets || parts.pulls) },
        has_footer: parts.offsets,
    };
    let line_h = metrics.title() + metrics.gap();
    let pitch = |row: &Row<'_>| {
        queue_lines.height(metrics) + if row.lock.is_some() { line_h } else { 0.0 } + metrics.gap()
    };

    for of_broker in rows.chunk_by(|a, b| a.queue.queue.broker == b.queue.queue.broker) {
        let mut zone = area.take_top(line_h + of_broker.iter().map(pitch).sum::<f64>());
        broker_zone(context, picture, &of_broker[0], &mut zone, line_h);

        for row in of_broker {
            let mut rest = zone.take_top(pitch(row)).inner(metrics.gap(), 0.0);
            queue::draw(
                context,
                picture,
                row.served,
                rest.take_top(queue_lines.height(metrics)),
                queue_lines,
            );
            if let Some(lock) = row.lock {
                queue::lock_in_line(
                    context,
                    picture,
                    row.served,
                    lock,
                    rest.inner(metrics.pad(), 0.0),
                );
            }
        }
        area.take_top(metrics.gap());
    }

    if let Some(proxy) = proxy_between(context, inside) {
        // One mark shows a cut, on whichever side of the proxy it is.
        let is_cut = rows.iter().any(|row| row.is_cut);
        wire_down(picture, if is_cut { &[] } else { rows }, &mut area);

        let line = area.take_top(context.host_height(metrics));
        context.host_panel(picture, proxy, line);
        context.host_line(picture, proxy, line);
        area.take_top(metrics.gap());
    }
    wire_down(picture, rows, &mut area);

    let panel = start_panel(context, picture, inside, area);
    area.take_top(metrics.open_title());
    for row in rows {
        let h = if row.served.cache.is_ok() { lines.height(metrics) } else { metrics.two_lines() };
        cache_card(
            context,
            picture,
            inside,
            row,
            area.take_top(h).inner(metrics.gap(), 0.0),
            lines,
        );
        area.take_top(metrics.gap());
    }
    let bottom = end_of_panel(context, picture, inside, area);
    panel.end_at(picture, bottom)
}

/// Draws the wire from the node above `area` to the next.
fn wire_down(picture: &mut Picture, rows: &[Row<'_>], area: &mut Rect) {
    let gap = area.take_top(CHANNEL - picture.metrics.gap());
    let x = gap.right() - picture.metrics.control();

    picture.start_decoration();
    if rows.iter().any(|row| row.is_cut) {
        picture.cut((x, gap.bottom() - CHANNEL / 2.0));
    } else if rows.iter().any(|row| row.link() == Link::Idle) {
        picture.path("wire", Path::at(x, gap.bottom() - CHANNEL).v(gap.bottom() - 2.0));
        picture.arrow(Link::Idle, (x, gap.bottom()), true);
    }
}

fn broker_zone(
    context: &Context<'_>,
    picture: &mut Picture,
    first: &Row<'_>,
    zone: &mut Rect,
    title_h: f64,
) {
    let whole = *zone;
    let title = zone.take_top(title_h);
    let Some(host) = first.host else { return };

    context.host_panel(picture, host, whole);
    let rest = context.host_line(picture, host, title);
    if let Some(lock) =
        first.lock.filter(|_| picture.metrics.has_columns() && context.cue.playground.is_none())
    {
        let text = context.inside_text();
        let name = if lock.is_order_block { text.order_block() } else { text.broker_lock() };
        picture.optional_text(
            rest.inner(picture.metrics.px, 0.0),
            Style::Strong,
            Align::End,
            &[name.into()],
        );
    }
}

fn start_panel(
    context: &Context<'_>,
    picture: &mut Picture,
    inside: &ConsumerInside,
    mut area: Rect,
) -> Growing {
    let metrics = picture.metrics;
    let consumer: &Consumer = &context.scene.consumers[inside.index];

    picture.subject = Some(Subject::Client(inside.id));
    let class = if consumer.has_ended { "zone is-ended" } else { "zone is-open" };
    let panel = Growing::start(picture, Shape::Panel(class, metrics.px), area);

    let mut title = area.take_top(metrics.open_title());
    picture.anchor(Anchor::Close, picture.button_place(&mut title));
    if let Some(slot) = context.consumer_slot(consumer) {
        picture.anchor(Anchor::Control(slot), picture.button_place(&mut title));
    }
    picture.open_title(title, &context.inside_text().inside(&consumer.name), &consumer.status);
    panel
}

fn cache_card(
    context: &Context<'_>,
    picture: &mut Picture,
    inside: &ConsumerInside,
    row: &Row<'_>,
    card: Rect,
    lines: Lines,
) {
    picture.start_decoration();
    match &row.served.cache {
        Ok(cache) => {
            picture.card(card);
            cache::draw(context, picture, (inside.id, row.queue), cache, card, lines);
        }
        Err(reason) => {
            picture.add(Shape::Panel("deleted", picture.metrics.pad()), card);
            picture.status(card.inner(picture.metrics.px, 0.0), Align::Middle, reason);
        }
    }
}

/// Draws the count of further queues and the thread pool, and returns the panel's lower edge.
fn end_of_panel(
    context: &Context<'_>,
    picture: &mut Picture,
    inside: &ConsumerInside,
    area: Rect,
) -> f64 {
    let metrics = picture.metrics;
    let mut rest = area.inner(metrics.gap(), 0.0);
    picture.start_decoration();

    if inside.hidden > 0 {
        picture.count(
            rest.take_top(metrics.least_target()),
            inside.hidden,
            context.text.more_queues(inside.hidden),
        );
    }
    if let Some(pool) = inside.pool.as_ref().filter(|_| context.cue.parts.threads == Some(true)) {
        thread_pool(context, picture, pool, rest.take_top(metrics.two_lines() + metrics.gap()));
        rest.take_top(metrics.gap());
    }
    rest.y
}

fn thread_pool(context: &Context<'_>, picture: &mut Picture, pool: &ThreadPool, card: Rect) {
    let metrics = picture.metrics;
    let text = context.inside_text();
    picture.card(card);

    let mut rest = card.inner(metrics.pad(), 0.0);
    let grid = rest.take_right(rest.w * THREADS_FRACTION);
    let mut lines = rest.centred(rest.w, 2.0 * metrics.line());
    let mut first = lines.take_top(metrics.line());
    picture.lead(&mut first, Style::Strong, text.thread_pool());
    let short = format!("{}/{}", pool.busy, pool.threads);
    picture.text(
        first,
        Style::Note,
        Align::Start,
        &[text.busy(pool.busy, pool.threads).into(), short.into()],
    );
    if pool.waiting > 0 {
        picture.label(lines, Style::Strong, Align::Start, &text.tasks_waiting(pool.waiting));
    } else {
        picture.remark(lines, Align::Start, pool.class);
    }

    let side = (grid.w / f64::from(THREADS_PER_LINE)).min(metrics.line());
    if pool.threads > MAX_SQUARES {
        let bar = grid.centred(grid.w, side);
        let share = (f64::from(pool.busy) / f64::from(pool.threads)).min(1.0);
        picture.add(Shape::Panel("thread", 3.0), bar);
        picture.add(Shape::Panel("thread is-busy", 3.0), Rect { w: bar.w * share, ..bar });
        return;
    }

    let top = grid.middle() - f64::from(pool.threads.div_ceil(THREADS_PER_LINE)) * side / 2.0;
    for thread in 0..pool.threads {
        let x = grid.x + f64::from(thread % THREADS_PER_LINE) * side;
        let y = top + f64::from(thread / THREADS_PER_LINE) * side;
        let class = if thread < pool.busy { "thread is-busy" } else { "thread" };
        picture.add(Shape::Panel(class, 3.0), Rect { x, y, w: side, h: side }.grown(-1.5));
    }
}
