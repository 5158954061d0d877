//! The wire that a moving token highlights, and the resting tokens that it may cover.

use super::boxes::Area as _;
use super::picture::{Anchor, Item, Picture, Shape};
use super::wire::span;
use crate::diagram::geometry::{Point, Rect, along, length};
use crate::diagram::svg::Path;

/// The distance between the points at which a path is tested against rectangles.
const STEP: f64 = 3.0;

/// Iterates over closely spaced points of a path.
pub(super) fn sampled(path: &[Point]) -> impl Iterator<Item = Point> + '_ {
    path.array_windows().flat_map(|segment: &[Point; 2]| {
        let count = (length(segment) / STEP).ceil().max(1.0);
        (1..=count as u32).map(move |step| along(segment, f64::from(step) / count).0)
    })
}

/// Returns the wire that a token or a pill highlights: its path, except where that lies inside a node.
pub(crate) fn lit_wire(path: &[Point], picture: &Picture) -> Item {
    let hides_wires = |anchor: &Anchor| match anchor {
        Anchor::Zone(_) => false,
        Anchor::QueueRow(_) => !picture.metrics.has_wide_tiles(),
        Anchor::Slot(..) | Anchor::RoutingCell(_) | Anchor::LockText(..) | Anchor::Open => true,
        _ => anchor.is_node(),
    };
    let extent = path.iter().map(|point| span(*point, *point)).reduce(|all, next| all.union(&next));
    let extent = extent.unwrap_or_default().grown(1.0);
    let nodes = picture
        .anchors()
        .filter(|(anchor, rect)| hides_wires(anchor) && rect.overlap(&extent) > 0.0);
    let nodes: Vec<Rect> = nodes.map(|(_, rect)| rect.grown(-STEP / 2.0)).collect();
    let is_outside = |point: Point| nodes.iter().all(|node| !node.contains(point));

    let mut line = Path::default();
    let mut pen = None;
    for segment in path.array_windows::<2>() {
        let points: Vec<Point> = [segment[0]].into_iter().chain(sampled(segment)).collect();
        for stretch in points.split(|point| !is_outside(*point)) {
            let [from, .., to] = *stretch else { continue };
            if pen != Some(from) {
                line = line.m(from.0, from.1);
            }
            line = line.l(to.0 - from.0, to.1 - from.1);
            pen = Some(to);
        }
    }
    Item::new(Shape::Path("wire is-active", line.done()), Rect::default())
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

    let tokens = picture.items.iter().filter(|item| item.message().is_some());
    let centres = tokens.map(|item| item.rect.centre());
    centres.filter(|one| !is_at(one, start) && !is_at(one, end) && is_near(one)).collect()
}
