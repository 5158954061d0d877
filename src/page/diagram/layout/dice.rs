//! The die that marks a link without a guarantee.

use lockstep_analysis::order::Link;

use super::controls::{POINTER_TARGET, Slot};
use super::picture::{Anchor, Glyph, Picture, Shape};
use super::{Area as _, Context, Metrics, signs};
use crate::diagram::geometry::Rect;
use crate::diagram::scene::Tone;

/// The side of a die, relative to the size of the text.
const SIDE_EM: f64 = 1.15;
/// The space on each side of a die. Its button covers that too.
const MARGIN: f64 = 4.0;

/// Returns the width that a die takes after a heading.
pub(super) fn width(metrics: Metrics) -> f64 {
    SIDE_EM * metrics.px + 2.0 * MARGIN
}

impl Context<'_> {
    /// Draws a link's die, if it has one and there is room, after a heading that is `used` wide.
    pub(super) fn mark_heading(
        &self,
        picture: &mut Picture,
        link: Link,
        mut line: Rect,
        used: f64,
    ) {
        let w = width(picture.metrics);
        line.take_left(used + MARGIN / 2.0);
        if used > 0.0 && w <= line.w + MARGIN && self.scene.weak_links.contains(&link) {
            self.draw_die(picture, link, line.take_left(w).centred(w, w));
        }
    }

    fn draw_die(&self, picture: &mut Picture, link: Link, place: Rect) {
        picture.start_decoration();
        picture.add(Shape::Glyph(Glyph::Die, Tone::Luck), place.grown(-MARGIN));
        picture.anchor(Anchor::Die(link), place);

        // A phone has no room for a touch target here. The sentence has the same button.
        if self.cue.playground.is_some() && !picture.metrics.is_vertical {
            let side = place.w.max(POINTER_TARGET);
            picture.anchor(Anchor::Control(Slot::Die(link)), place.centred(side, side));
        }
    }
}

/// Puts the dice that have no heading on their nodes. One die stands for all of a producer's links.
pub(super) fn draw_remaining(context: &Context<'_>, picture: &mut Picture) {
    for link in &context.scene.weak_links {
        let is_of_consumer = *link == Link::Consumer;
        let is_marked = picture.find(|anchor| match anchor {
            Anchor::Die(marked) => (*marked == Link::Consumer) == is_of_consumer,
            _ => false,
        });
        let node = picture.find(|anchor| match anchor {
            Anchor::Consumer(id) => is_of_consumer && !picture.other_consumers.contains(id),
            Anchor::Producer(_) => !is_of_consumer,
            _ => false,
        });

        if let (None, Some(node)) = (is_marked, node) {
            let side = width(picture.metrics) - 2.0 * MARGIN;
            let place = signs::place(picture, node, Rect::default().centred(side, side), &[]);
            context.draw_die(picture, *link, place.grown(MARGIN));
        }
    }
}
