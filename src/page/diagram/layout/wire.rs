//! The strokes of wires. A dotted wire is stopped, a dashed one is pending, and a cross marks an outage
//! or a partition.
//!
//! A picture keeps the wires between its nodes, so that tokens and pills travel on exactly those.

use super::{Anchor, Picture, Shape};
use crate::diagram::geometry::{Point, Rect, ease, lerp};
use crate::diagram::scene::Link;
use crate::diagram::svg::{Path, Stroke};

/// Length of an arrowhead.
pub(super) const HEAD: f64 = 7.0;
/// Side of the cross on a cut wire.
const CROSS: f64 = 9.0;
/// The distance that a callout keeps from a wire, where it can.
const CLEARANCE: f64 = 2.0;

/// Number of segments that approximate a curve.
const SEGMENTS: u32 = 16;

/// A wire from one node to another.
#[derive(Clone, Debug)]
pub(super) struct Wire {
    pub ends: [Anchor; 2],
    strokes: Vec<(Stroke, Point)>,
}

impl Wire {
    /// Returns it as a polyline.
    pub(super) fn points(&self) -> Vec<Point> {
        let mut points: Vec<Point> = Vec::new();
        for &(stroke, to) in &self.strokes {
            match (stroke, points.last()) {
                (Stroke::Wire | Stroke::Fall, Some(&from)) => {
                    points.extend(curve(from, to, stroke))
                }
                _ => points.push(to),
            }
        }
        points
    }
}

/// Samples an S-curve, without its start.
fn curve(from: Point, to: Point, stroke: Stroke) -> impl Iterator<Item = Point> {
    (1..=SEGMENTS).map(move |segment| {
        let t = f64::from(segment) / f64::from(SEGMENTS);
        let along = 1.5 * t * (1.0 - t) + t * t * t;
        let (x, y) = if stroke == Stroke::Fall { (ease(t), along) } else { (along, ease(t)) };
        (lerp(from.0, to.0, x), lerp(from.1, to.1, y))
    })
}

/// Returns the rectangle that has two points as its corners.
pub(super) fn span(from: Point, to: Point) -> Rect {
    Rect {
        x: from.0.min(to.0),
        y: from.1.min(to.1),
        w: (to.0 - from.0).abs(),
        h: (to.1 - from.1).abs(),
    }
}

pub(super) fn class(link: Link) -> &'static str {
    match link {
        Link::Idle => "wire",
        Link::Active => "wire is-active",
        Link::Stopped => "wire is-stopped",
        Link::Refused => "wire is-pending",
    }
}

impl Picture {
    pub(super) fn path(&mut self, class: &'static str, path: Path) {
        for &[(_, from), (stroke, to)] in path.strokes().array_windows() {
            let middle = (from.0.midpoint(to.0), from.1.midpoint(to.1));
            let parts = match stroke {
                Stroke::Move => &[][..],
                Stroke::Line => &[span(from, to)],
                Stroke::Wire | Stroke::Fall => &[span(from, middle), span(middle, to)],
            };
            self.stroked.extend(parts.iter().map(|rect| rect.grown(CLEARANCE)));
        }
        self.add(Shape::Path(class, path.done()), Rect::default());
    }

    /// Draws a wire on which tokens travel from one node to another. They go on to `tip`, where its
    /// arrow ends.
    pub(super) fn connect(
        &mut self,
        ends: [Anchor; 2],
        class: &'static str,
        path: Path,
        tip: Option<Point>,
    ) {
        let mut strokes = path.strokes().to_vec();
        strokes.extend(tip.map(|tip| (Stroke::Line, tip)));
        self.wires.push(Wire { ends, strokes });
        self.path(class, path);
    }

    pub(super) fn arrow(&mut self, link: Link, (x, y): Point, points_down: bool) {
        let head = if points_down {
            Path::at(x, y).l(-HEAD * 0.65, -HEAD).dh(HEAD * 1.3)
        } else {
            Path::at(x, y).l(-HEAD, -HEAD * 0.65).dv(HEAD * 1.3)
        };
        self.path(if link == Link::Active { "arrow is-active" } else { "arrow" }, head);
        self.anchor(Anchor::Arrow, Rect { x, y, w: 0.0, h: 0.0 }.grown(HEAD));
    }

    pub(super) fn cut(&mut self, (x, y): Point) {
        let left = x - CROSS / 2.0;
        let top = y - CROSS / 2.0;
        self.path(
            "wire is-cut",
            Path::at(left, top).l(CROSS, CROSS).m(left, top + CROSS).l(CROSS, -CROSS),
        );
    }
}
