//! The route of a message group.

use lockstep_sim::world::subject::Subject;

use crate::diagram::geometry::Rect;
use crate::diagram::layout::{Align, Anchor, Area as _, Context, Metrics, Picture, Shape, Style};
use crate::diagram::motion::MotionText;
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
        let letter = rect.take_left(side + 8.0).centred(side, side);
        picture.add(Shape::Letter(route.series.clone(), route.hue), letter);

        let hash = self.hash(route).filter(|_| rect.h >= 3.0 * metrics.line());
        let arithmetic = route
            .arithmetic
            .as_ref()
            .filter(|_| self.cue.parts.hash && rect.h >= 2.0 * metrics.line());
        let mut lines = vec![(Style::Note, &route.key)];
        lines.extend(hash.iter().map(|hash| (Style::Note, hash)));
        lines.extend(arithmetic.map(|arithmetic| (Style::Strong, arithmetic)));

        let mut text =
            Rect { w: rect.w - 2.0, ..rect.centred(rect.w, lines.len() as f64 * metrics.line()) };
        for (style, line) in lines {
            picture.label(text.take_top(metrics.line()), style, Align::Start, line);
        }
    }

    /// Returns the line with the hash of a route's key, if the step shows that.
    fn hash(&self, route: &Route) -> Option<String> {
        let text = MotionText(self.text.0);
        let steps = route.steps(text).filter(|_| self.cue.parts.hash)?;
        let hash = steps.iter().find(|step| step.name == text.hash())?;
        Some(format!("{} {}", hash.name, hash.value))
    }
}
