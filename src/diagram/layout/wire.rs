//! The strokes of wires. A dotted wire is stopped, a dashed one is pending, and a cross marks an outage
//! or a partition.

use super::{Anchor, Picture, Shape};
use crate::diagram::geometry::{Point, Rect};
use crate::diagram::scene::Link;
use crate::diagram::svg::Path;

/// Length of an arrowhead.
pub(super) const HEAD: f64 = 7.0;
/// Side of the cross on a cut wire.
const CROSS: f64 = 9.0;
/// The distance that a callout keeps from a wire, where it can.
const CLEARANCE: f64 = 2.0;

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
        self.wires.extend(path.extents().iter().map(|rect| rect.grown(CLEARANCE)));
        self.add(Shape::Path(class, path.done()), Rect::default());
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
