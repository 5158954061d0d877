//! The paths of tokens along the wires between tiles that are side by side.

use lockstep_view::itinerary::{Leg, Station};

use crate::diagram::geometry::{Point, Rect};
use crate::diagram::layout::paths::curve;
use crate::diagram::layout::wire::HEAD;
use crate::diagram::layout::{Anchor, Area as _, Picture};

/// Returns the points from the centre of one place to that of another.
pub(crate) fn along_wires(
    leg: &Leg,
    series: &str,
    start: Rect,
    end: Rect,
    picture: &Picture,
) -> Vec<Point> {
    let (x, y) = end.centre();
    let (rail, _) = picture.metrics.rails(end);
    if let (Station::Delay(_) | Station::Half(_), Station::Queue { queue, .. }) = (leg.from, leg.to)
    {
        let below = shelf_around(start, picture).bottom() + HEAD;
        let margin =
            picture.at(&Anchor::Lane(queue)).unwrap_or(end).x - picture.metrics.gap() / 2.0;
        return vec![
            start.centre(),
            (start.centre().0, below),
            (margin, below),
            (margin, rail),
            (x, rail),
            (x, y),
        ];
    }

    let mut path = vec![start.centre()];
    let is_forward = x > start.centre().0;
    match leg.from {
        Station::Queue { .. } if is_forward => path.extend(read_rail(leg, start, picture)),
        _ if is_forward => path.push((start.right().min(x), start.middle())),
        _ => path.push((start.x.max(x), start.middle())),
    }

    match leg.to {
        Station::Queue { queue, .. } if is_forward => {
            let is_route = |anchor: &Anchor| matches!(anchor, Anchor::Route(own, to) if own == series && to.is_none_or(|to| to == queue));
            if let Some(route) = picture.find(is_route).filter(|_| leg.group.is_none()) {
                curve_to(&mut path, (route.x.max(start.right()), route.middle()));
                path.push((route.right().max(start.right()), route.middle()));
            }

            curve_to(&mut path, (picture.at(&Anchor::Lane(queue)).unwrap_or(end).x, rail));
            path.push((x, rail));
        }
        Station::Consumer { .. } => curve_to(&mut path, (end.x - picture.metrics.gap(), y)),
        _ if is_forward => curve_to(&mut path, (end.x.max(start.right()).min(x), y)),
        _ => {
            curve_to(&mut path, (shelf_around(end, picture).right(), y));
            path.push((end.right(), y));
        }
    }
    path.push((x, y));
    path
}

/// Returns the way out of a queue, and through its lock.
fn read_rail(leg: &Leg, slot: Rect, picture: &Picture) -> Vec<Point> {
    let Station::Consumer { queue, .. } = leg.to else { return Vec::new() };
    let edge = picture.at(&Anchor::Lane(queue)).unwrap_or(slot).right();
    let (_, rail) = picture.metrics.rails(slot);

    let mut points = vec![(slot.centre().0, rail), (edge, rail)];
    if let Some(lock) = leg.group.and_then(|group| picture.at(&Anchor::Lock(queue, group))) {
        points.extend(
            [edge, lock.x, lock.right(), lock.right() + lock.x - edge].map(|x| (x, lock.middle())),
        );
    }
    points
}

/// Returns the tile of a shelved token, or else the token.
fn shelf_around(token: Rect, picture: &Picture) -> Rect {
    let mut shelves = picture.anchors().filter(|(anchor, _)| matches!(anchor, Anchor::Shelf(_)));
    shelves.find(|(_, tile)| tile.overlap(&token) > 0.0).map_or(token, |(_, tile)| *tile)
}

fn curve_to(path: &mut Vec<Point>, to: Point) {
    if let Some(from) = path.pop() {
        path.extend(curve(from, to, false));
    }
}
