//! The route of a message group.

use lockstep_sim::world::subject::Subject;

use crate::diagram::geometry::Rect;
use crate::diagram::layout::{Align, Anchor, Area as _, Context, Metrics, Picture, Shape, Style};
use crate::diagram::scene::Route;

impl Metrics {
    /// Side of a message group's letter.
    pub(crate) fn letter(&self) -> f64 {
        (self.px * 1.9).round()
    }
}

impl Context<'_> {
    /// Draws a message group's letter, with its key and arithmetic if the rectangle is wide.
    pub(crate) fn route(&self, picture: &mut Picture, route: &Route, mut rect: Rect) {
        let metrics = picture.metrics;
        picture.start_decoration();
        picture.subject = route.message_group.map(Subject::MessageGroup);
        picture.anchor(Anchor::Route(route.series.clone(), route.queue), rect);
        if rect.w <= rect.h * 2.0 {
            return picture.add(Shape::Letter(route.series.clone(), route.hue), rect);
        }
        picture.add(Shape::Panel("card", metrics.px * 0.6), rect);
        let side = metrics.title();
        let letter = rect.take_left(side + metrics.pad()).centred(side, side);
        picture.add(Shape::Letter(route.series.clone(), route.hue), letter);
        let lines = if self.cue.parts.hash
            && route.arithmetic.is_some()
            && rect.h >= 2.0 * metrics.line()
        {
            2.0
        } else {
            1.0
        };
        let mut text = Rect { w: rect.w - 2.0, ..rect.centred(rect.w, lines * metrics.line()) };
        picture.label(text.take_top(metrics.line()), Style::Note, Align::Start, &route.key);
        if let Some(arithmetic) = route.arithmetic.as_ref().filter(|_| lines > 1.0) {
            picture.label(text, Style::Strong, Align::Start, arithmetic);
        }
    }
}
