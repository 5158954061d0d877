//! The way of a token where no wire is drawn: inside a node, or to a node that has no wire yet.

use super::{Anchor, Area as _, Picture};
use crate::diagram::geometry::{Point, Rect, length};

/// The distance at which a token passes the centre of another, in token heights.
const AISLE: f64 = 0.6;
/// Half the size of a token while it passes another, and of the label that it has to leave visible.
const PASSING: f64 = 0.29;
const LABEL: f64 = 0.25;

/// The costs of covering a token, of each px over it and of each px through another node, in px of way.
const TOKEN_COST: f64 = 2_000.0;
const COVER_COST: f64 = 20.0;
const NODE_COST: f64 = 4.0;

/// The direction in which a way prefers to start.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Direction {
    Horizontal,
    Vertical,
}

/// The surroundings of a journey.
pub(super) struct Obstacles<'a> {
    picture: &'a Picture,
    /// The places that the centre of a token has to avoid.
    tokens: Vec<Rect>,
}

impl<'a> Obstacles<'a> {
    /// The tokens at the `ends` of the journey are not in its way.
    pub(super) fn new(picture: &'a Picture, ends: [Point; 2]) -> Self {
        let (w, h) = picture.metrics.token;
        let tokens = picture.items.iter().filter(|item| item.message().is_some());
        let zone = |token: Rect| {
            token.centred(
                2.0 * (LABEL * token.w + PASSING * w),
                2.0 * (LABEL * token.h + PASSING * h),
            )
        };
        let zones = tokens.map(|item| zone(item.rect));
        Self {
            picture,
            tokens: zones.filter(|zone| !ends.iter().any(|end| zone.contains(*end))).collect(),
        }
    }

    /// Continues a path to a point, with right angles and around tokens and other nodes.
    pub(super) fn lead(&self, path: &mut Vec<Point>, to: Point, first: Direction) {
        let Some(&from) = path.last().filter(|from| **from != to) else { return };
        let metrics = self.picture.metrics;
        let nodes =
            self.picture.anchors().filter(|(anchor, _)| is_obstacle(anchor)).map(|(_, rect)| *rect);
        let (own, others): (Vec<Rect>, Vec<Rect>) =
            nodes.partition(|node| node.grown(1.0).contains(from) || node.grown(1.0).contains(to));

        let obstruction = |way: &[Point]| {
            let inside = self.tokens.iter().map(|zone| length_within(way, *zone));
            let covered: f64 =
                inside.filter(|px| *px > 0.0).map(|px| TOKEN_COST + px * COVER_COST).sum();
            let through: f64 = others.iter().map(|node| length_within(way, *node)).sum();
            covered + through * NODE_COST
        };
        let way = |first_y, x, last_y| {
            [from, (from.0, first_y), (x, first_y), (x, last_y), (to.0, last_y), to]
        };

        let mut xs =
            if first == Direction::Horizontal { vec![to.0, from.0] } else { vec![from.0, to.0] };
        let mut best = way(from.1, xs[0], to.1);
        let mut least = obstruction(&best) + length(&best);

        if obstruction(&best) > 0.0 {
            // A channel runs along each side of its own nodes, and an aisle along each side of a token.
            let margin = metrics.gap() / 2.0;
            let edge = metrics.token.0 / 4.0;
            let sides = own.iter().flat_map(|node| [node.x - margin, node.right() + margin]);
            xs.extend(sides.map(|x| x.clamp(edge, metrics.width - edge)));

            let aisle = AISLE * metrics.token.1;
            let below_cache = LABEL * metrics.cached_token().1 + PASSING * metrics.token.1 + 1.0;
            let aisles = |(x, y): Point| {
                let around = own.iter().filter(|node| node.grown(1.0).contains((x, y)));
                let mut ys = vec![y, y - aisle, y + aisle, y + below_cache];
                ys.extend(around.flat_map(|node| [node.y - margin, node.bottom() + margin]));
                ys
            };
            let last_ys = aisles(to);

            for first_y in aisles(from) {
                for (x, last_y) in xs.iter().flat_map(|x| last_ys.iter().map(move |y| (*x, *y))) {
                    let candidate = way(first_y, x, last_y);
                    let cost = obstruction(&candidate) + length(&candidate);
                    if cost < least - 1.0 {
                        best = candidate;
                        least = cost;
                    }
                }
            }
        }

        path.extend(best);
        path.dedup();
    }
}

/// A token may pass a route's letter, and has to enter a broker or a proxy.
fn is_obstacle(anchor: &Anchor) -> bool {
    anchor.is_node() && !matches!(anchor, Anchor::Zone(_) | Anchor::Route(..))
}

/// Returns the length of the part of a way with right angles that lies inside a rectangle.
fn length_within(way: &[Point], rect: Rect) -> f64 {
    let within = |&[from, to]: &[Point; 2]| {
        let w = from.0.max(to.0).min(rect.right()) - from.0.min(to.0).max(rect.x);
        let h = from.1.max(to.1).min(rect.bottom()) - from.1.min(to.1).max(rect.y);
        if w < 0.0 || h < 0.0 { 0.0 } else { w + h }
    };
    way.array_windows().map(within).sum()
}
