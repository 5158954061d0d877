//! The parts that all kinds of node share: the panel, its title and its signs.

use lockstep_sim::world::subject::Subject;

use super::{Align, Area as _, Context, Glyph, Metrics, Picture, Shape, Style, width};
use crate::diagram::geometry::Rect;
use crate::diagram::scene::{Status, TROUBLED, Tone};

impl Metrics {
    /// Height of a tile's title with the spaces around it. The lower one has room for the tokens' marks.
    pub(super) fn head(&self) -> f64 {
        self.text_pad() + self.line() + self.pad()
    }

    /// Returns the line of a tile's title.
    pub(super) fn title_line(&self, tile: Rect) -> Rect {
        Rect { y: tile.y + self.text_pad(), h: self.line(), ..tile.inner(self.pad(), 0.0) }
    }

    /// Returns the band of a tile's tokens.
    pub(super) fn token_band(&self, tile: Rect) -> Rect {
        Rect { y: tile.y + self.head(), h: self.token.1, ..tile }
    }

    /// Height of a tile with a title and tokens, and of one with only a title.
    pub(crate) fn strip_height(&self) -> f64 {
        self.head() + self.token.1 + self.pad()
    }

    pub(super) fn slim_height(&self) -> f64 {
        self.line() + 2.0 * self.text_pad().min(8.0)
    }
}

impl Context<'_> {
    /// Starts an item: sets its entity and emphasis, and draws its panel.
    pub(super) fn panel(
        &self,
        picture: &mut Picture,
        class: &'static str,
        rect: Rect,
        subject: Option<Subject>,
        rank: u32,
    ) {
        // Items that follow from a target rank just behind it.
        let has_subject = self.cue.is_settled && !self.cue.is_aside && !self.cue.targets.is_empty();
        picture.is_dim = has_subject && rank >= TROUBLED;
        picture.subject = subject;
        picture.add(Shape::Panel(class, (picture.metrics.px * 0.8).min(rect.h / 3.0)), rect);
    }

    /// Draws a title with a status at the other end of its line. The status has priority, but a quiet
    /// one is left out rather than cut off, or cutting off a short title.
    pub(super) fn title(picture: &mut Picture, line: Rect, title: &str, status: &Status) {
        let (px, gap) = (picture.metrics.px, picture.metrics.px * 0.6);
        let short_w = picture.metrics.measure(Style::Strong, title).clamp(px * 2.0, px * 4.0);
        let least = picture.least_width(status);
        let has_status = status.tone != Tone::Quiet || short_w + gap + least <= line.w;
        let least = if has_status { least } else { 0.0 };

        let room = (line.w - least - if least > 0.0 { gap } else { 0.0 }).max(px * 2.0);
        let is_large = width(title, Style::Title.measuring_px(px)) <= room.min(px * 6.0);
        let style = if is_large { Style::Title } else { Style::Strong };
        let used = picture.label(Rect { w: room, ..line }, style, Align::Start, title);
        let mut rest = line;
        rest.take_left(if used > 0.0 { used + gap } else { 0.0 });
        if has_status {
            picture.status(rest, Align::End, status);
        }
    }

    /// Puts a node's role before its name where a simple scene has no headings.
    pub(super) fn with_role(&self, metrics: Metrics, role: &str, name: &str) -> String {
        let is_alone = self.scene.producers.len() <= 1 && self.scene.consumers.len() <= 1;
        if metrics.is_vertical && self.is_simple && is_alone {
            self.labels.joined(role, name)
        } else {
            name.to_owned()
        }
    }
}

/// Draws a status behind the sign of its tone.
pub(crate) fn verdict(picture: &mut Picture, mut line: Rect, align: Align, status: &Status) {
    let metrics = picture.metrics;
    let glyph = match status.tone {
        Tone::Quiet => {
            picture.status(line, align, status);
            return;
        }
        Tone::Good => Glyph::Check,
        Tone::Luck => Glyph::Die,
        Tone::Waiting => Glyph::Hourglass,
        Tone::Alert => Glyph::Alert,
    };

    let mut sign = line.take_left(verdict_sign_width(metrics));

    // The sign alone says more than half a word.
    let fits = picture.least_width(status) <= line.w + 0.5;
    let used = if fits { picture.status(line, align, status) } else { 0.0 };
    if align == Align::End {
        sign.x += line.w - used;
    }
    picture.add(
        Shape::Glyph(glyph, status.tone),
        sign.take_left(metrics.px).centred(metrics.px, metrics.px),
    );
}

pub(super) fn verdict_sign_width(metrics: Metrics) -> f64 {
    metrics.px + 4.0
}

/// Draws a glyph inside a ring that drains over a time span.
pub(super) fn ringed(picture: &mut Picture, rect: Rect, span: Option<(i64, i64)>, glyph: Glyph) {
    picture.add(Shape::Ring(span), rect);
    picture.add(Shape::Glyph(glyph, Tone::Waiting), rect.centred(rect.w * 0.5, rect.h * 0.5));
}
