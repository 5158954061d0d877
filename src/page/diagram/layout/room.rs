//! The search for a free place for a callout.

use super::boxes::Area as _;
use crate::diagram::geometry::{Point, Rect};
use crate::diagram::svg::Path;

/// Least distance between a callout and its subject, and the width of the pointer that bridges it.
pub(super) const POINTER: f64 = 9.0;
/// The step in which positions are tried.
pub(super) const STEP: f64 = 6.0;
/// Least distance between the pointer and a corner of the callout.
const CORNER: f64 = 14.0;

/// Whether none of the rectangles reaches into a horizontal range.
fn is_free(taken: &[Rect], from: f64, to: f64) -> bool {
    taken.iter().all(|other| other.right() <= from || other.x >= to)
}

/// The free space around a subject.
pub(super) struct Room {
    pub whole: Rect,
    pub taken: Vec<Rect>,
    pub subject: Rect,
}

/// A callout and the gap that its pointer bridges.
pub(super) struct Place {
    pub rect: Rect,
    /// The ends of the pointer, on the callout and at the subject.
    from: Point,
    to: Point,
}

/// Swaps the axes, so that the places beside a subject are found like those above and below it.
fn transposed(rect: Rect) -> Rect {
    Rect { x: rect.y, y: rect.x, w: rect.h, h: rect.w }
}

/// Returns positions from `least` to `most`, those nearest to `preferred` first.
fn around(preferred: f64, least: f64, most: f64) -> impl Iterator<Item = f64> {
    let start = preferred.min(most).max(least);
    let count = if least <= most { ((most - least) / STEP) as i32 } else { -1 };
    let offsets = (0..=count).flat_map(|n| [n, -n - 1]).map(|n| f64::from(n) * STEP);
    offsets.map(move |offset| start + offset).filter(move |at| (least..=most).contains(at))
}

impl Room {
    /// Returns a free place for a callout of this size at a distance from the subject.
    pub(super) fn place(&self, w: f64, h: f64, distance: f64) -> Option<Place> {
        let beside = || {
            let turned = Self {
                whole: transposed(self.whole),
                taken: self.taken.iter().copied().map(transposed).collect(),
                subject: transposed(self.subject),
            };
            let Place { rect, from, to } = turned.above_or_below(h, w, distance)?;
            Some(Place { rect: transposed(rect), from: (from.1, from.0), to: (to.1, to.0) })
        };
        self.above_or_below(w, h, distance).or_else(beside)
    }

    fn above_or_below(&self, w: f64, h: f64, distance: f64) -> Option<Place> {
        let (subject, whole) = (self.subject, self.whole);
        let sides = [
            (subject.y - distance - h, subject.y),
            (subject.bottom() + distance, subject.bottom()),
        ];
        sides.into_iter().find_map(|(y, edge)| {
            if y < whole.y || y + h > whole.bottom() {
                return None;
            }
            let gap = Rect { y: edge.min(y + h), h: distance, ..whole };
            let own_edge = if y < edge { y + h } else { y };
            let (in_row, in_gap) = (self.taken_in(Rect { y, h, ..whole }), self.taken_in(gap));

            let (corner, inset) = (CORNER.min(w / 2.0), CORNER.min(subject.w / 4.0));
            let tips = around(subject.centre().0, subject.x + inset, subject.right() - inset);
            tips.filter(|tip| is_free(&in_gap, tip - POINTER / 2.0, tip + POINTER / 2.0)).find_map(
                |tip| {
                    let least = (tip + corner - w).max(whole.x);
                    let mut lefts =
                        around(tip - w / 2.0, least, (tip - corner).min(whole.right() - w));
                    let x = lefts.find(|x| is_free(&in_row, x - 1.0, x + w + 1.0))?;
                    Some(Place {
                        rect: Rect { x, y, w, h },
                        from: (tip, own_edge),
                        to: (tip, edge),
                    })
                },
            )
        })
    }

    /// Returns the free place of this size that is nearest to the subject.
    pub(super) fn nearest(&self, w: f64, h: f64) -> Option<Rect> {
        let (whole, (middle_x, middle_y)) = (self.whole, self.subject.centre());
        let places = around(middle_y, whole.y, whole.bottom() - h).filter_map(|y| {
            let in_row = self.taken_in(Rect { y, h, ..whole });
            let mut lefts = around(middle_x - w / 2.0, whole.x, whole.right() - w);
            Some(Rect { x: lefts.find(|x| is_free(&in_row, x - 1.0, x + w + 1.0))?, y, w, h })
        });
        places.min_by_key(|rect| self.distance(*rect))
    }

    /// Returns the sum of the horizontal and vertical gaps between a rectangle and the subject.
    pub(super) fn distance(&self, rect: Rect) -> u32 {
        let gap = |a: Rect, b: Rect| (a.x - b.right()).max(b.x - a.right()).max(0.0);
        (gap(rect, self.subject) + gap(transposed(rect), transposed(self.subject))) as u32
    }

    fn taken_in(&self, band: Rect) -> Vec<Rect> {
        self.taken.iter().copied().filter(|other| other.overlap(&band) > 0.01).collect()
    }
}

impl Place {
    /// Returns the wedge from the callout to its subject.
    pub(super) fn pointer(&self) -> Path {
        let (dx, dy) = (self.to.0 - self.from.0, self.to.1 - self.from.1);
        let length = dx.abs().max(dy.abs());
        let (along_x, along_y) = (dx / length, dy / length);
        let half = POINTER / 2.0 + 1.0;
        let (across_x, across_y) = (along_y * half, along_x * half);
        // It starts inside the callout, so that its fill covers that part of the outline.
        Path::at(self.from.0 - along_x - across_x, self.from.1 - along_y - across_y)
            .l(dx + across_x, dy + across_y)
            .l(across_x - dx, across_y - dy)
    }
}
