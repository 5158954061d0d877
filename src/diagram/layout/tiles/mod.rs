//! The layout of small systems, with one large tile for each node.

mod consumer;
mod horizontal;
mod processed;
mod producer;
mod queue;
mod readers;
mod route;
mod shelf;
mod shop;
mod vertical;
mod wires;

use super::{Anchor, Area as _, Context, Metrics, Picture, Shape};
use crate::diagram::geometry::Rect;
use crate::diagram::scene::{Host, Status};

pub(crate) use wires::branches;

/// In a lower diagram, such as a small player, rows would scroll. A lesson keeps its tiles and counts
/// the nodes that have no room.
const PLAYER_HEIGHT: f64 = 280.0;

/// The space between the proxy and the broker.
const PROXY_GAP: f64 = 3.0;
const PROXY_LEG_EM: f64 = 1.5;

/// The heights of a token in dense tiles, in the order of preference.
const DENSE_TOKEN_H: [f64; 3] = [60.0, 52.0, LEAST_TOKEN_H];
const LEAST_TOKEN_H: f64 = 44.0;

/// Returns the largest sizes at which tiles can show the whole run. The playground's tiles become dense
/// before they give way to rows, so that its columns and wires stay while the system grows. So
/// do those of a lesson that has to make room for a proxy.
pub(super) fn fitting_metrics(context: &Context<'_>, usual: Metrics) -> Option<Metrics> {
    let mut candidates = vec![usual];
    let has_proxy = context.cue.is_lesson && context.scene.extent.proxies > 0;
    if (context.cue.playground.is_some() || has_proxy) && !usual.is_vertical {
        candidates.extend(DENSE_TOKEN_H.map(|token_h| usual.dense(token_h)));
    }
    candidates.into_iter().find(|metrics| fits(context, *metrics))
}

/// Whether tiles can show the whole run. A lesson may count the queues that stay empty.
fn fits(context: &Context<'_>, metrics: Metrics) -> bool {
    let scene = context.scene;
    let extent = scene.extent;
    let has_tabs = !scene.topic_tabs.is_empty() || !scene.group_tabs.is_empty();
    if has_tabs || extent.masters > 1 || extent.proxies > 1 {
        return false;
    }

    // Only a lesson puts slaves and several delay levels side by side.
    if !context.cue.is_lesson && (extent.slaves > 0 || extent.shelves > 1) {
        return false;
    }
    if context.cue.playground.is_some() && extent.producers > 1 {
        return false;
    }

    if metrics.is_vertical {
        vertical::fits(context)
    } else {
        let is_player = context.cue.is_lesson && metrics.height < PLAYER_HEIGHT;
        let has_only_queues =
            scene.shelves.is_empty() && extent.slaves == 0 && !extent.has_host_fault;
        is_player && has_only_queues || horizontal::fits(context, metrics)
    }
}

/// Whether the broker has a line with its name. In a lesson, the column's heading is enough, unless a
/// host fails, or the broker is inside a proxy and no shelves need the height.
fn has_broker_line(context: &Context<'_>) -> bool {
    let scene = context.scene;
    !context.cue.is_lesson
        || scene.extent.has_host_fault
        || scene.extent.proxies > 0 && scene.shelves.is_empty()
}

/// Returns the height of the lines that name the proxy and the broker.
fn hosts_height(context: &Context<'_>, metrics: Metrics) -> f64 {
    let proxies =
        if context.routing_proxy(metrics).is_some() { 0 } else { context.scene.extent.proxies };
    (usize::from(has_broker_line(context)) + proxies) as f64 * context.host_height(metrics)
}

/// Returns the width of the proxy's frame on one side of the broker. Only a wide lesson has that.
fn proxy_leg_width(context: &Context<'_>, metrics: Metrics) -> f64 {
    if context.cue.is_lesson && !metrics.is_vertical && context.scene.extent.proxies > 0 {
        PROXY_LEG_EM * metrics.px
    } else {
        0.0
    }
}

/// Draws the broker's panel below the proxy's line, and returns the room for its queues.
fn hosts(context: &Context<'_>, picture: &mut Picture, mut zone: Rect) -> Rect {
    let scene = context.scene;
    let metrics = picture.metrics;
    let line_h = context.host_height(metrics);

    if let Some(proxy) = scene.proxies.first().filter(|_| context.routing_proxy(metrics).is_none())
    {
        let whole = zone;
        let mut line = zone.take_top(line_h);
        line.take_bottom(PROXY_GAP);

        // The wires of the clients that use it pass through a leg beside the broker.
        let leg_w = proxy_leg_width(context, metrics);
        let left = zone.take_left(if proxy.forwards_sends { leg_w } else { 0.0 });
        let right = zone.take_right(if proxy.forwards_receives { leg_w } else { 0.0 });
        context.host_panel(picture, proxy, if left.w + right.w > 0.0 { whole } else { line });
        context.host_line(picture, proxy, line);
    }

    let Some(broker) = scene.brokers.first() else { return zone };
    context.host_panel(picture, broker, zone);
    if has_broker_line(context) {
        // The first marker of a committed offset replaces the topic with its legend.
        let has_marker = !context.cue.is_lesson
            && !context.cue.parts.offsets
            && scene.lanes.iter().any(|lane| lane.strip.len > 0 && lane.committed.is_some());
        if has_marker && broker.is_up {
            let bare = Host { status: Status::default(), ..broker.clone() };
            let mut rest = context.host_line(picture, &bare, zone.take_top(line_h));
            context.offset_legend(picture, &mut rest);
        } else {
            context.host_line(picture, broker, zone.take_top(line_h));
        }
    }
    zone
}

/// Keeps the slaves, which are below the queues, out of their master's frame.
fn end_master_above_slaves(context: &Context<'_>, picture: &mut Picture) {
    let scene = context.scene;
    let Some(master) = scene.brokers.first() else { return };
    let Some(slave) = scene.slaves.iter().find_map(|slave| picture.at(&Anchor::Shelf(slave.kind)))
    else {
        return;
    };

    let bottom = slave.y - picture.metrics.gap() / 2.0;
    for item in &mut picture.items {
        if matches!(item.shape, Shape::Host(id, _) if id == master.id) {
            item.rect.h = bottom - item.rect.y;
        }
    }
}

pub(super) fn place(context: &Context<'_>, picture: &mut Picture) {
    if !picture.metrics.is_vertical {
        horizontal::place(context, picture);
        end_master_above_slaves(context, picture);
    } else if context.cue.playground.is_some() {
        vertical::place_playground(context, picture);
    } else {
        vertical::place(context, picture);
    }

    wires::draw(context, picture);
    vertical::count_hidden_consumers(context, picture);
}
