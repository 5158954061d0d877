//! The path on the stage that a token follows for one leg of its itinerary.

use lockstep_sim::base::ids::{ClientId, MessageQueue};
use lockstep_view::itinerary::{Leg, Station};
use lockstep_view::stage::TokenLocation;

use super::layout::{Density, Rect, TOKEN_W};
use super::route::{Point, Routes};

/// Number of segments that approximate a curved wire.
const CURVE_SEGMENTS: u32 = 12;

/// Returns the points of a leg, from the stage `before` it to the stage `after` it. The path is
/// empty if one of its stations is not drawn. `commit_log` is the point at which the open commit
/// log appends; a message passes it on its way into and out of a delay level.
pub fn leg_path(
    leg: &Leg,
    before: &Routes<'_>,
    after: &Routes<'_>,
    commit_log: Option<Point>,
) -> Vec<Point> {
    // A record arrives at the write position as it is drawn now; the lane slides afterwards.
    let has_slot = queue_of(leg.to).is_some_and(|queue| lane_of(before, queue).is_some());
    let arrival = if has_slot { before } else { after };
    let Some(end) = position(arrival, leg, leg.to) else { return Vec::new() };
    let start = match (position(before, leg, leg.from), leg.from) {
        (Some(start), _) => start,
        // A narrow stage has no producers; their messages enter from its left edge.
        (None, Station::Producer(_) | Station::Routing(_)) => (TOKEN_W / 2.0, end.1),
        (None, _) => return Vec::new(),
    };
    let mut path = vec![start];
    let is_delay = |station| matches!(station, Station::Delay(_));
    let commit_log = commit_log.filter(|_| is_delay(leg.from) || is_delay(leg.to));
    match (before.layout.density, commit_log) {
        (Density::Phone, _) => path.extend(commit_log),
        (_, Some(log)) => path.extend(through_log(leg, arrival, [start, log, end])),
        (_, None) => path.extend(corners(leg, (before, start), (arrival, end))),
    }
    path.push(end);
    path.dedup();
    path
}

/// Returns the points between the two stations, along wires and rails.
fn corners(
    leg: &Leg,
    (before, start): (&Routes<'_>, Point),
    (after, end): (&Routes<'_>, Point),
) -> Vec<Point> {
    let layout = before.layout;
    let vertical = |x: f64, to_y: f64| vec![(x, start.1), (x, to_y)];
    let into_slot = write_rail(after, leg.to, end);
    let entry = into_slot.first().copied().unwrap_or(end);
    match (leg.from, leg.to) {
        (Station::Producer(_), Station::Routing(_)) => through_port(after, leg, start, end),
        (Station::Routing(_), Station::Producer(_)) => {
            reversed(through_port(before, leg, end, start))
        }
        (Station::Routing(_), Station::Queue { .. }) => {
            // The token rests at the middle of the wire, so the second half is left.
            let origin = (2.0 * start.0 - entry.0, 2.0 * start.1 - entry.1);
            curve(origin, entry).skip(CURVE_SEGMENTS as usize / 2).chain(into_slot).collect()
        }
        (Station::Routing(_), _) => vertical(layout.put_back_x(), end.1),
        (Station::Delay(_) | Station::Half(_), Station::Queue { .. }) => {
            [vertical(layout.put_back_x(), entry.1), into_slot].concat()
        }
        (Station::Queue { .. }, Station::Consumer { .. }) => {
            read_rail(before, leg.from, start, end)
        }
        (Station::Consumer { queue, .. }, Station::Queue { .. } | Station::Acked { .. })
            if queue_of(leg.to) == Some(queue) =>
        {
            reversed(read_rail(after, leg.to, end, start))
        }
        (Station::Consumer { .. }, _) => [vertical(layout.gate_x, entry.1), into_slot].concat(),
        _ => into_slot,
    }
}

/// Down to the commit log, along it to the next record's position, and up to the destination.
fn through_log(leg: &Leg, routes: &Routes<'_>, [start, log, end]: [Point; 3]) -> Vec<Point> {
    let layout = routes.layout;
    let down_x = match leg.from {
        Station::Delay(_) => start.0,
        Station::Consumer { .. } => layout.gate_x,
        _ => layout.put_back_x(),
    };
    let into_slot = write_rail(routes, leg.to, end);
    let up_x = if queue_of(leg.to).is_some() { layout.put_back_x() } else { end.0 };
    let entry_y = into_slot.first().map_or(end.1, |entry| entry.1);
    let to_entry = vec![(down_x, start.1), (down_x, log.1), log, (up_x, log.1), (up_x, entry_y)];
    [to_entry, into_slot].concat()
}

/// From a producer along its wire, through the routing port, and half-way to the lane.
fn through_port(routes: &Routes<'_>, leg: &Leg, producer: Point, rest: Point) -> Vec<Point> {
    let Some(TokenLocation::Wire { port, .. }) = token(routes, leg, is_on_wire) else {
        return Vec::new();
    };
    let Some(&(x, y)) = port.and_then(|port| routes.layout.ports.get(port)) else {
        return curve(producer, rest).collect();
    };
    let (port, exit) = ((x, y + 13.0), (routes.layout.port_exit, y + 13.0));
    let lane = (2.0 * rest.0 - exit.0, 2.0 * rest.1 - exit.1);
    let to_port = curve((producer.0 + TOKEN_W / 2.0, producer.1), port);
    to_port.chain(curve(exit, lane).take(CURVE_SEGMENTS as usize / 2)).collect()
}

/// Along the write rail to the point above a slot. Empty if the station is not in a lane.
fn write_rail(routes: &Routes<'_>, station: Station, slot: Point) -> Vec<Point> {
    let Some(rect) = lane_rect(routes, station) else { return Vec::new() };
    let y = rect.y + routes.layout.style.write_y;
    vec![(rect.x, y), (slot.0, y)]
}

/// From a slot along the read rail, through the lock or the proxy, to the height of a consumer.
fn read_rail(routes: &Routes<'_>, station: Station, slot: Point, consumer: Point) -> Vec<Point> {
    let layout = routes.layout;
    let y = lane_rect(routes, station).map_or(slot.1, |rect| rect.y + layout.style.read_y);
    let turn_x = layout.proxies[1].map_or(layout.cards.x, |bar| bar.x + bar.w / 2.0);
    vec![(slot.0, y), (turn_x, y), (turn_x, consumer.1)]
}

/// Returns the centre of a token at a station.
fn position(routes: &Routes<'_>, leg: &Leg, station: Station) -> Option<Point> {
    let layout = routes.layout;
    let resting = |is_it: fn(&TokenLocation) -> bool| routes.rest(&token(routes, leg, is_it)?);
    match station {
        Station::Producer(id) => {
            let card = layout.producers.get(id.index()).or(layout.senders.as_ref())?;
            Some((card.right() - TOKEN_W / 2.0, card.middle()))
        }
        Station::Routing(_) => {
            let table = layout.routing.map(|rect| (rect.x + TOKEN_W, rect.middle()));
            resting(is_on_wire).or(table)
        }
        Station::Half(queue) => {
            resting(|at| matches!(at, TokenLocation::Half { .. })).or_else(|| folded(routes, queue))
        }
        Station::Delay(level) => resting(|at| matches!(at, TokenLocation::Shelf { .. }))
            .or_else(|| routes.rest(&TokenLocation::Shelf { level, nth: 1 }))
            .or_else(|| Some((layout.put_back_x().max(TOKEN_W), layout.shelf_line?))),
        Station::Queue { queue, offset } | Station::Acked { queue, offset } => {
            slot(routes, queue, offset).or_else(|| folded(routes, queue))
        }
        Station::Consumer { client, queue, .. } => consumer(routes, leg, client, queue),
        Station::DeadLetter => resting(|at| matches!(at, TokenLocation::Tray { .. }))
            .or_else(|| layout.tray.map(|tray| (tray.x + tray.w / 2.0, tray.middle()))),
        _ => None,
    }
}

fn slot(routes: &Routes<'_>, queue: MessageQueue, offset: i64) -> Option<Point> {
    let lane = lane_of(routes, queue)?;
    let (rect, style) = (routes.layout.lanes.get(lane)?, &routes.layout.style);
    let first =
        (rect.x + style.slot_x + TOKEN_W / 2.0, rect.y + style.slot_y + style.token_h / 2.0);
    let (x, y) = routes.rest(&TokenLocation::Slot { lane, offset }).unwrap_or(first);
    Some((x.min(rect.right() - TOKEN_W / 2.0), y))
}

/// A topic that is not expanded is a single band.
fn folded(routes: &Routes<'_>, queue: MessageQueue) -> Option<Point> {
    let index = routes.view.folded.iter().position(|topic| topic.id == queue.topic)?;
    routes.layout.folded.get(index).map(|band| (band.x + band.w / 2.0, band.middle()))
}

fn consumer(
    routes: &Routes<'_>,
    leg: &Leg,
    client: ClientId,
    queue: MessageQueue,
) -> Option<Point> {
    let (view, layout) = (routes.view, routes.layout);
    let lane = lane_of(routes, queue);
    if layout.density == Density::Phone {
        // The head of a lane names its consumer.
        let rect = layout.lanes.get(lane?)?;
        return Some((rect.right() - TOKEN_W, rect.y + 16.0));
    }
    let inside = |rect: &Rect| (rect.x + 26.0, rect.middle());
    let holds = |at: &TokenLocation| matches!(*at, TokenLocation::Row { client: c, .. } | TokenLocation::Hold { client: c, .. } if c == client);
    let row = || routes.rest(&TokenLocation::Row { lane: lane?, client, nth: 0 });
    let card = || {
        let index = view.consumers.iter().position(|consumer| consumer.id == client)?;
        layout.side.cards.get(index)?.as_ref().map(|card| inside(&card.rect))
    };
    let member = || {
        let groups = view.other_groups.iter().zip(&layout.side.others);
        let mut members =
            groups.flat_map(|(group, rects)| group.members.iter().zip(&rects.members));
        members.find(|(member, _)| member.id == client).map(|(_, rect)| inside(rect))
    };
    let resting = token(routes, leg, holds).and_then(|at| routes.rest(&at));
    resting.or_else(row).or_else(card).or_else(member)
}

/// Returns the location of a resting token of the leg's message.
fn token(
    routes: &Routes<'_>,
    leg: &Leg,
    is_it: impl Fn(&TokenLocation) -> bool,
) -> Option<TokenLocation> {
    let own = routes.view.tokens.iter().filter(|token| token.name.msg == leg.msg);
    own.map(|token| token.place).find(is_it)
}

fn is_on_wire(location: &TokenLocation) -> bool {
    matches!(location, TokenLocation::Wire { .. })
}

fn queue_of(station: Station) -> Option<MessageQueue> {
    match station {
        Station::Queue { queue, .. } | Station::Acked { queue, .. } => Some(queue),
        _ => None,
    }
}

fn lane_of(routes: &Routes<'_>, queue: MessageQueue) -> Option<usize> {
    routes.view.lanes.iter().position(|lane| lane.queue == queue)
}

fn lane_rect(routes: &Routes<'_>, station: Station) -> Option<Rect> {
    routes.layout.lanes.get(lane_of(routes, queue_of(station)?)?).copied()
}

/// Samples the curve of [`super::svg::wire`], both ends included.
fn curve(from: Point, to: Point) -> impl Iterator<Item = Point> {
    (0..=CURVE_SEGMENTS).map(move |segment| {
        let t = f64::from(segment) / f64::from(CURVE_SEGMENTS);
        let along_x = 1.5 * t * (1.0 - t) + t * t * t;
        let along_y = t * t * (3.0 - 2.0 * t);
        (from.0 + (to.0 - from.0) * along_x, from.1 + (to.1 - from.1) * along_y)
    })
}

fn reversed(mut path: Vec<Point>) -> Vec<Point> {
    path.reverse();
    path
}
