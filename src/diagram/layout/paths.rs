//! The paths of travelling tokens.

use lockstep_sim::base::ids::{MessageQueue, MsgId};
use lockstep_sim::world::World;
use lockstep_view::itinerary::{Leg, Station};

use super::boxes::Area as _;
use super::picture::{Anchor, Item, Picture, Shape};
use super::transit;
use crate::diagram::geometry::{ease, lerp, Point, Rect};
use crate::diagram::scene::ShelfKind;
use crate::state::activity::LegKind;

/// Number of segments that approximate a curve.
const SEGMENTS: u32 = 16;
/// The distance at which a token passes the others of a row, in token heights.
const ROW_CLEARANCE: f64 = 0.6;

/// Returns the path of a leg inside an open node, with the arguments of [`leg_path`].
pub(super) type InnerPath = fn(&Leg, &str, &Picture, &Picture) -> Option<Vec<Point>>;

impl Picture {
    /// Whether a leg moves a token. Only an open consumer shows the way between its cache and its listener.
    fn shows_leg(&self, leg: &Leg, kind: LegKind) -> bool {
        match (kind, leg.from, leg.to) {
            (LegKind::WithinConsumer, Station::Consumer { client, queue, .. }, _)
            | (LegKind::WithinConsumer, _, Station::Consumer { client, queue, .. }) => {
                self.at(&Anchor::PullsInto(client, queue)).is_some()
            }
            _ => kind == LegKind::Travelling,
        }
    }
}

/// Returns the way of a request from a consumer to the edge of its target, for a pill of this size.
pub(crate) fn request_path(from: Rect, target: Rect, pill: Rect) -> Vec<Point> {
    let (x, y) = target.centre();
    let is_beside = from.x >= target.right();
    let (start, end) = if is_beside {
        ((from.x.max(target.right() + pill.w), from.middle()), (target.right() + pill.w / 2.0, y))
    } else {
        (from.centre(), (x, y + (from.y - y).signum() * (target.h + pill.h) / 2.0))
    };
    curve(start, end, !is_beside).collect()
}

/// Returns the points of a leg of a run, from the picture `before` it to the picture `after` it.
/// `world` must contain the message of the leg.
pub(crate) fn token_path(
    leg: &Leg,
    kind: LegKind,
    world: &World,
    before: &Picture,
    after: &Picture,
) -> Vec<Point> {
    if !before.shows_leg(leg, kind) {
        return Vec::new();
    }
    // The token of an earlier attempt is on its way already.
    if matches!(leg.from, Station::Producer(_)) && before.at(&Anchor::Sending(leg.msg)).is_some() {
        return Vec::new();
    }

    let mut path = leg_path(leg, &world.shared.label(leg.msg).series, before, after);
    if let Station::Queue { .. } = leg.from {
        pass_row(&mut path, before, ROW_CLEARANCE);
    }
    let is_received = matches!(leg.to, Station::Consumer { client, .. } if after.at(&Anchor::Cached(client, leg.msg)).is_some());
    if is_received
        || matches!(leg.to, Station::Queue { .. } | Station::Cache { .. } | Station::Acked { .. })
    {
        path.reverse();
        pass_row(&mut path, after, -ROW_CLEARANCE);
        path.reverse();
    }
    path
}

/// Returns the centres of the resting tokens that a token on a path may cover. The places at its ends
/// are its own.
pub(crate) fn passed_tokens(path: &[Point], picture: &Picture) -> Vec<Point> {
    let (Some(start), Some(end)) = (path.first(), path.last()) else { return Vec::new() };
    let (w, h) = picture.metrics.token;
    let is_near = |(x, y): &Point| {
        path.windows(2).any(|ends| {
            let [(from_x, from_y), (to_x, to_y)] = [ends[0], ends[1]];
            (from_x.min(to_x) - w..from_x.max(to_x) + w).contains(x)
                && (from_y.min(to_y) - h..from_y.max(to_y) + h).contains(y)
        })
    };
    let is_at = |(x, y): &Point, (own_x, own_y): &Point| (x - own_x).hypot(y - own_y) < w / 4.0;

    let tokens = picture.items.iter().filter(|item| matches!(item.shape, Shape::Token(_)));
    let centres = tokens.map(|item| item.rect.centre());
    centres.filter(|one| !is_at(one, start) && !is_at(one, end) && is_near(one)).collect()
}

/// Moves the start of a path beside the other tokens of its row, by `shift` token heights. On top of
/// one of them, the travelling message would seem to have taken its place.
fn pass_row(path: &mut Vec<Point>, picture: &Picture, shift: f64) {
    let [(x, y), (next_x, next_y), ..] = path[..] else { return };
    let (w, h) = picture.metrics.token;
    if (next_y - y).abs() >= (next_x - x).abs() {
        return;
    }

    // Distances count in the direction of the path. A row ends at its first gap.
    let sign = (next_x - x).signum();
    let end = (path[path.len() - 1].0 - x) * sign;
    let has_token = |distance: f64| {
        picture.items.iter().any(|Item { shape, rect, .. }| {
            matches!(shape, Shape::Token(_))
                && (rect.x..=rect.right()).contains(&(x + distance * sign))
                && (rect.y..=rect.bottom()).contains(&y)
        })
    };
    let pitch = w + picture.metrics.gap();
    let mut length = 0.0;
    while length + pitch + w <= end && has_token(length + pitch) {
        length += pitch;
    }
    if length == 0.0 {
        return;
    }

    let beyond = length + w / 2.0;
    let passed = path.iter().take_while(|point| (point.0 - x) * sign <= beyond).count();
    let beside = y + shift * h;
    path.splice(1..passed, [(x, beside), (x + beyond * sign, beside)]);
}

/// Returns the points of a leg of a message of `series`. The path is empty if one of its stations is
/// not drawn. An acknowledged message travels on to the Processed column.
fn leg_path(leg: &Leg, series: &str, before: &Picture, after: &Picture) -> Vec<Point> {
    // A send that does not stop at the router still passes it.
    if let (Station::Producer(id), false) = (leg.from, before.metrics.has_rails()) {
        if leg.to != Station::Routing(id) {
            let mut halves = [*leg; 2];
            halves[0].to = Station::Routing(id);
            halves[1].from = Station::Routing(id);
            let mut path = leg_path(&halves[0], series, before, after);
            path.extend(leg_path(&halves[1], series, before, after));
            return path;
        }
    }

    if let Some(path) = before.inner_path.and_then(|inner| inner(leg, series, before, after)) {
        return path;
    }

    let end = match (leg.to, leg.group) {
        (Station::Acked { .. }, Some(group)) => after.at(&Anchor::Processed(group, leg.msg)),
        (Station::Queue { queue, .. }, _) => station(after, leg.to, leg.msg, series)
            .or_else(|| after.at(&Anchor::Topic(queue.topic))),
        _ => station(after, leg.to, leg.msg, series),
    };
    let Some((start, end)) = station(before, leg.from, leg.msg, series).zip(end) else {
        return Vec::new();
    };

    // No token crosses a cut wire: the message moves between the consumer's cache and its thread.
    let cache = |client, queue: MessageQueue, thread: Rect| {
        let card = before.at(&Anchor::Cache(client, queue.broker))?;
        Some((card.centre().0, thread.middle()))
    };
    match (leg.from, leg.to) {
        (Station::Queue { queue, .. }, Station::Consumer { client, .. }) => {
            if let Some(cache) = cache(client, queue, end) {
                return vec![cache, end.centre()];
            }
        }
        (Station::Consumer { client, .. }, Station::Queue { queue, .. }) => {
            if let Some(cache) = cache(client, queue, start) {
                return vec![start.centre(), cache];
            }
        }
        _ => {}
    }

    if !before.channels.is_empty() {
        return through_channel(&before.channels, start.centre(), end.centre());
    }

    if before.metrics.has_rails() {
        return super::tiles::along_wires(leg, series, start, end, before);
    }

    let lock = match (leg.from, leg.to) {
        (Station::Queue { queue, .. }, Station::Consumer { .. }) => {
            leg.group.and_then(|group| before.at(&Anchor::Lock(queue, group)))
        }
        _ => None,
    };
    let stops: Vec<Point> =
        [Some(start), lock, Some(end)].into_iter().flatten().map(|rect| rect.centre()).collect();
    stops.windows(2).flat_map(|pair| curve(pair[0], pair[1], before.metrics.is_vertical)).collect()
}

/// Returns a path along the wires of rows, which changes its height in a channel.
fn through_channel(channels: &[f64], from: Point, to: Point) -> Vec<Point> {
    let between = from.0.min(to.0) - 1.0..=from.0.max(to.0) + 1.0;
    let x = channels.iter().copied().find(|x| between.contains(x)).unwrap_or(to.0);

    let mut path = vec![from, (x, from.1), (x, to.1), to];
    path.dedup();
    path
}

pub(super) fn station(
    picture: &Picture,
    station: Station,
    msg: MsgId,
    series: &str,
) -> Option<Rect> {
    let shelf = |kind| {
        let shelf = picture.at(&Anchor::Shelf(kind))?;
        Some(picture.at(&Anchor::Shelved(msg)).unwrap_or(shelf))
    };
    let slot = |queue: MessageQueue, offset: i64| {
        picture.at(&Anchor::Slot(queue, offset as usize)).or_else(|| {
            // A hidden position lies at one end of the window.
            let lane = picture.at(&Anchor::Lane(queue))?;
            let before = picture.find(
                |a| matches!(a, Anchor::Slot(own, at) if *own == queue && *at < offset as usize),
            );
            let w = picture.metrics.token.0;
            let beyond = before.map(|last| Rect { x: last.right() - w / 2.0, ..last });
            Some(beyond.unwrap_or(Rect { x: lane.x - w / 2.0, w, ..lane }))
        })
    };
    match station {
        Station::Producer(id) => {
            // A message without a button starts beyond the routing cells of the others.
            let cell = picture.find(|anchor| matches!(anchor, Anchor::RoutingCell(_)));
            let beyond = |card| cell.map_or(card, |cell| Rect { x: cell.right(), w: 0.0, ..card });
            picture.button(series, id).or_else(|| picture.at(&Anchor::Producer(id)).map(beyond))
        }
        Station::Routing(id) => {
            picture.at(&Anchor::Sending(msg)).or_else(|| transit::area(picture, series, id))
        }
        Station::Half(_) => shelf(ShelfKind::Half),
        Station::Delay(level) => shelf(ShelfKind::Delay(level)),
        Station::DeadLetter => shelf(ShelfKind::Dead),
        Station::Queue { queue, offset } | Station::Acked { queue, offset } => slot(queue, offset),
        Station::Consumer { client, .. } => {
            picture.at(&Anchor::Held(client, msg)).or_else(|| picture.at(&Anchor::Consumer(client)))
        }
        _ => None,
    }
}

/// Samples the S-curve of a wire, which starts and ends in the direction of the flow.
pub(super) fn curve(from: Point, to: Point, is_vertical: bool) -> impl Iterator<Item = Point> {
    (0..=SEGMENTS).map(move |segment| {
        let t = f64::from(segment) / f64::from(SEGMENTS);
        let along = 1.5 * t * (1.0 - t) + t * t * t;
        let (x, y) = if is_vertical { (ease(t), along) } else { (along, ease(t)) };
        (lerp(from.0, to.0, x), lerp(from.1, to.1, y))
    })
}
