//! Text sizes, token sizes and spacing for a diagram of a given size.

use super::text::width;
use super::{Style, Viewport};
use crate::diagram::geometry::Rect;
use crate::diagram::scene::Cue;

/// The size of the diagram area on the reference desktop. A larger area is drawn scaled up.
const REFERENCE: (f64, f64) = (1_440.0, 648.0);
/// The smallest area that the horizontal layout fits. A smaller one is drawn scaled down.
const SMALLEST: (f64, f64) = (560.0, 200.0);
const MIN_VERTICAL_HEIGHT: f64 = 300.0;
/// A narrower area abbreviates the texts of its columns, so a lesson stacks them if it has this height.
const PORTRAIT: (f64, f64) = (720.0, 440.0);
/// The factors by which a slide that is too high may be scaled down. They are few, so that a
/// drawing keeps its scale when it grows a little.
const REDUCTIONS: [f64; 4] = [1.1, 1.25, 1.45, 1.7];

/// The sizes of tokens, largest first: with roomy and with dense spacing, and in a small diagram.
const ROOMY_TOKENS: [(f64, f64); 4] = [(96.0, 80.0), (88.0, 72.0), (80.0, 64.0), USUAL_TOKEN];
const DENSE_TOKENS: [(f64, f64); 2] = [USUAL_TOKEN, (52.0, EVENT_TOKEN_H)];
const SMALL_TOKENS: [(f64, f64); 2] = [(44.0, EVENT_TOKEN_H), TINY_TOKEN];
pub(super) const USUAL_TOKEN: (f64, f64) = (68.0, 52.0);
const PHONE_TOKEN: (f64, f64) = (39.0, 52.0);
/// The tokens of a phone that is too short for those.
const SHORT_PHONE_TOKENS: [(f64, f64); 2] = [(39.0, EVENT_TOKEN_H), (39.0, 32.0)];
/// The size of a token without an event: in a cache, or in an earlier outcome.
const CACHED_TOKEN: (f64, f64) = (44.0, 32.0);
const TINY_TOKEN: (f64, f64) = (34.0, 28.0);

/// The least height of a token that shows its event.
pub(super) const EVENT_TOKEN_H: f64 = 44.0;
/// A long event widens a token by at most this factor.
const MAX_WIDENING: f64 = 1.62;
/// The height to which a larger token shrinks on a wire.
const WIRE_TOKEN_H: f64 = 38.0;
/// The font size of a laptop, and the least of a diagram that is not small.
const USUAL_PX: f64 = 15.0;
pub(super) const LEAST_USUAL_PX: f64 = 14.0;
const LEAST_EVENT_PX: f64 = 13.0;

/// The level of detail of a diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Detail {
    Tiles,
    Rows,
    Strips,
}

/// A step on the scale of spaces.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Spacing {
    Roomy,
    Dense,
    Tight,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Metrics {
    pub detail: Detail,
    /// Size of the drawing, in its own units.
    pub width: f64,
    pub height: f64,
    /// Whether the flow runs from top to bottom.
    pub is_vertical: bool,
    /// The font size of plain text.
    pub px: f64,
    pub token: (f64, f64),
    pub spacing: Spacing,
    /// The width of the longest business event at a font size of 1; 0 if tokens have none.
    pub event_em: f64,
}

/// Whether the flow runs from top to bottom in an area of this size.
pub(crate) fn is_vertical(size: (f64, f64)) -> bool {
    size.0 < SMALLEST.0 && size.1 >= MIN_VERTICAL_HEIGHT
}

/// Returns the font size of a token's label: the largest that fits, but no less than `least_px`.
pub(crate) fn label_px(label: &str, token: Rect, least_px: f64) -> f64 {
    let fitting = ((token.w - 8.0) / width(label, 1.04)).floor();
    (token.h * 0.36).round().min(fitting).max(least_px)
}

impl Metrics {
    /// Chooses the font size for an area. The tokens are the smallest that it has room for in any case.
    pub(super) fn new(viewport: Viewport, cue: &Cue, events: &[String]) -> Self {
        let Viewport { size: (w, h), is_slide } = viewport;

        // The playground's height depends on its direction, so that cannot be a reason for it.
        let is_portrait = w < PORTRAIT.0 && h >= PORTRAIT.1 && cue.is_lesson && !is_slide;
        let is_vertical = is_vertical((w, h)) || is_portrait;
        let ratio = |(width, height): (f64, f64)| (w / width).min(h / height);
        let scale = match ratio(REFERENCE) {
            _ if is_vertical => 1.0,
            larger @ 1.0.. => larger,
            _ => ratio(SMALLEST).clamp(0.1, 1.0),
        };
        let (w, h) = (w / scale, h / scale);

        let (px, token, spacing) = match (w, h) {
            _ if is_vertical => (13.0, PHONE_TOKEN, Spacing::Dense),
            (1_200.0.., 300.0..) if is_slide => (18.0, USUAL_TOKEN, Spacing::Dense),
            (1_400.0.., 560.0..) => (16.0, USUAL_TOKEN, Spacing::Dense),
            (1_180.0.., 380.0..) => (USUAL_PX, USUAL_TOKEN, Spacing::Dense),
            (960.0.., 340.0..) | (1_300.0.., 260.0..) => {
                (LEAST_USUAL_PX, USUAL_TOKEN, Spacing::Dense)
            }
            (720.0.., 300.0..) => (12.0, SMALL_TOKENS[0], Spacing::Tight),
            _ => (12.0, TINY_TOKEN, Spacing::Tight),
        };
        let event_em = events.iter().map(|event| width(event, 1.0)).fold(0.0, f64::max);

        let detail = Detail::Tiles;
        Self { detail, width: w, height: h, is_vertical, px, token, spacing, event_em }
            .with_token(token, spacing)
    }

    /// Returns the metrics of the same area at smaller scales that are still legible, largest first.
    pub(super) fn reductions(self) -> [Self; 4] {
        REDUCTIONS.map(|factor| Self {
            width: self.width * factor,
            height: self.height * factor,
            ..self
        })
    }

    /// Returns these metrics with tokens of a size, which are widened for their events.
    pub(super) fn with_token(self, (w, h): (f64, f64), spacing: Spacing) -> Self {
        let event_w = self.event_px(h).map_or(0.0, |px| self.event_em * px + 10.0);
        Self { token: (event_w.ceil().clamp(w, w * MAX_WIDENING), h), spacing, ..self }
    }

    /// Returns the sizes that wide tiles can have at this font size, largest first.
    pub(super) fn tile_sizes(self) -> Vec<Self> {
        let sized = |spacing| move |token| self.with_token(token, spacing);
        if self.px >= LEAST_USUAL_PX {
            let roomy = ROOMY_TOKENS.into_iter().map(sized(Spacing::Roomy));
            roomy.chain(DENSE_TOKENS.into_iter().map(sized(Spacing::Dense))).collect()
        } else {
            let fitting = SMALL_TOKENS.into_iter().filter(|token| token.1 <= self.token.1);
            fitting.map(sized(Spacing::Tight)).collect()
        }
    }

    /// Returns the largest sizes of a phone for which `height` fits, or else the smallest.
    pub(super) fn fitted(self, height: impl Fn(Self) -> f64) -> Self {
        let [short, shortest] =
            SHORT_PHONE_TOKENS.map(|token| self.with_token(token, Spacing::Tight));
        [self, short]
            .into_iter()
            .find(|metrics| height(*metrics) <= self.height)
            .unwrap_or(shortest)
    }

    /// Whether it is a phone's, and gives its nodes only the room that their messages need.
    pub(crate) fn is_short(&self) -> bool {
        self.is_vertical && self.detail == Detail::Tiles && self.spacing == Spacing::Tight
    }

    /// Returns the font size of the event in a token of this height, if that shows one.
    pub(crate) fn event_px(&self, token_h: f64) -> Option<f64> {
        let px = (token_h / 4.0 * self.px / USUAL_PX).round().max(LEAST_EVENT_PX).min(self.px);
        (self.event_em > 0.0 && token_h >= EVENT_TOKEN_H).then_some(px)
    }

    pub(crate) fn has_events(&self) -> bool {
        self.event_px(self.token.1).is_some()
    }

    pub(super) fn cached_token(&self) -> (f64, f64) {
        if self.px >= LEAST_USUAL_PX { CACHED_TOKEN } else { TINY_TOKEN }
    }

    pub(crate) fn whole(&self) -> Rect {
        Rect { x: 0.0, y: 0.0, w: self.width, h: self.height }
    }

    /// Estimates the width of a text.
    pub(crate) fn measure(&self, style: Style, text: &str) -> f64 {
        width(text, style.measuring_px(self.px))
    }

    /// Height of a line of text.
    pub(crate) fn line(&self) -> f64 {
        (self.px * 1.3).round()
    }

    /// Height of a title line.
    pub(crate) fn title(&self) -> f64 {
        (self.px * 1.5).round()
    }

    /// Padding inside a panel.
    pub(crate) fn pad(&self) -> f64 {
        match self.spacing {
            Spacing::Roomy => 12.0,
            Spacing::Dense | Spacing::Tight => 8.0,
        }
    }

    /// Space between tokens and between stacked panels.
    pub(crate) fn gap(&self) -> f64 {
        match self.spacing {
            Spacing::Roomy => 12.0,
            Spacing::Dense => 8.0,
            Spacing::Tight => 4.0,
        }
    }

    /// Space between a line of text and the edge of its panel. The line has some of its own.
    pub(super) fn text_pad(&self) -> f64 {
        match self.spacing {
            Spacing::Roomy => 12.0,
            Spacing::Dense | Spacing::Tight => 4.0,
        }
    }

    /// Returns the scale of a token on a wire.
    pub(crate) fn wire_scale(&self) -> f64 {
        (WIRE_TOKEN_H / self.token.1).min(1.0)
    }

    /// Whether it has tiles in columns. A token's wire is then drawn inside a queue too.
    pub(crate) fn has_wide_tiles(&self) -> bool {
        self.detail == Detail::Tiles && !self.is_vertical
    }

    /// Width of a panel that holds `count` tokens.
    pub(crate) fn strip_width(&self, count: usize) -> f64 {
        count as f64 * (self.token.0 + self.gap()) - self.gap() + 2.0 * self.pad()
    }

    /// Number of tokens that a panel of this width holds; at least one.
    pub(crate) fn capacity(&self, width: f64) -> usize {
        let room = width - 2.0 * self.pad() + self.gap() + 0.01;
        ((room / (self.token.0 + self.gap())) as usize).max(1)
    }
}
