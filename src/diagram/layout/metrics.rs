//! Text and token sizes for a diagram of a given size.

use super::text::width;
use super::Style;
use crate::diagram::geometry::Rect;

/// The size of the diagram area on the reference desktop. A larger area is drawn scaled up.
const REFERENCE: (f64, f64) = (1_440.0, 648.0);
/// The smallest area that the horizontal layout fits. A smaller one is drawn scaled down.
const SMALLEST: (f64, f64) = (560.0, 200.0);
const MIN_VERTICAL_HEIGHT: f64 = 300.0;

/// The height to which a larger token shrinks on a wire.
const WIRE_TOKEN_H: f64 = 38.0;
/// The height that a token needs for its label and its event.
const TWO_LINES_EM: f64 = 2.9;

/// The level of detail of a diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Detail {
    Tiles,
    Rows,
    Strips,
}

/// The amount that a diagram has to show.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Content {
    /// One short queue, which allows the largest tokens.
    Simple,
    Usual,
    /// Controls and routing cells too.
    Playground,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Metrics {
    pub detail: Detail,
    /// Size of the drawing, in its own units.
    pub width: f64,
    pub height: f64,
    /// Whether the flow runs from top to bottom.
    pub is_vertical: bool,
    /// The smallest font size.
    pub px: f64,
    pub token: (f64, f64),
    /// Whether tokens have a second line for the business event.
    pub has_events: bool,
    /// Whether tiles save height, so that a queue may have its name beside its tokens.
    pub is_dense: bool,
}

/// Whether the flow runs from top to bottom in an area of this size.
pub(crate) fn is_vertical(size: (f64, f64)) -> bool {
    size.0 < SMALLEST.0 && size.1 >= MIN_VERTICAL_HEIGHT
}

impl Metrics {
    /// Chooses the sizes for an area.
    pub(super) fn new(
        (w, h): (f64, f64),
        is_slide: bool,
        content: Content,
        events: &[String],
    ) -> Self {
        let is_vertical = is_vertical((w, h));
        let ratio = |(width, height): (f64, f64)| (w / width).min(h / height);
        let scale = match ratio(REFERENCE) {
            _ if is_vertical => 1.0,
            larger @ 1.0.. => larger,
            _ => ratio(SMALLEST).clamp(0.1, 1.0),
        };
        let (w, h) = (w / scale, h / scale);
        let (px, token) = match (w, h) {
            _ if is_vertical => (13.0, (39.0, 52.0)),
            (1_200.0.., 440.0..) if is_slide => (18.0, (80.0, 64.0)),
            (1_200.0.., 300.0..) if is_slide => (18.0, (64.0, 52.0)),
            (1_400.0.., 600.0..) if content == Content::Simple => (16.0, (88.0, 72.0)),
            (1_180.0..1_440.0, 400.0..) if content == Content::Playground => (15.0, (68.0, 60.0)),
            (1_180.0.., 400.0..) => (16.0, (80.0, 64.0)),
            (960.0.., 340.0..) => (14.0, (60.0, 52.0)),
            (1_300.0.., 260.0..) => (14.0, (52.0, 44.0)),
            (720.0.., 300.0..) => (12.0, (44.0, 44.0)),
            _ => (12.0, (34.0, 28.0)),
        };
        let has_events = token.1 >= 44.0 && !events.is_empty();
        let widest = events.iter().filter(|_| has_events).map(|e| width(e, px)).fold(0.0, f64::max);
        let token_w = (widest + px * 0.75).ceil().clamp(token.0, token.0 * 1.6);
        Self {
            detail: Detail::Tiles,
            width: w,
            height: h,
            is_vertical,
            px,
            token: (token_w, token.1),
            has_events,
            is_dense: false,
        }
    }

    /// Returns the sizes of dense tiles, with tokens that are at most this high.
    pub(super) fn dense(self, token_h: f64) -> Self {
        let token = (self.token.0, self.token.1.min(token_h));
        let has_events = self.has_events && token.1 >= TWO_LINES_EM * self.px;
        Self { token, has_events, is_dense: true, ..self }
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
        if self.px > 13.0 {
            10.0
        } else {
            6.0
        }
    }

    /// Space between tokens and between stacked panels.
    pub(crate) fn gap(&self) -> f64 {
        if self.px > 13.0 {
            7.0
        } else {
            4.0
        }
    }

    /// Returns the scale of a token on a wire.
    pub(crate) fn wire_scale(&self) -> f64 {
        (WIRE_TOKEN_H / self.token.1).min(1.0)
    }

    /// Whether wires lead along the tokens of a queue.
    pub(crate) fn has_rails(&self) -> bool {
        self.detail == Detail::Tiles && !self.is_vertical
    }

    /// Returns the height of the rail that leads to a token, and of the one that leads away from it.
    pub(super) fn rails(&self, token: Rect) -> (f64, f64) {
        (token.y - self.rail() + 1.0, token.bottom() + self.rail() - 3.0)
    }

    /// Height of the rails above and below a queue's tokens.
    pub(crate) fn rail(&self) -> f64 {
        match self.token.1 {
            _ if self.is_vertical => 4.0,
            44.0.. => 11.0,
            _ => 7.0,
        }
    }

    /// Width of a panel that holds `count` tokens.
    pub(crate) fn strip_width(&self, count: usize) -> f64 {
        count as f64 * (self.token.0 + self.gap()) - self.gap() + 2.0 * self.inset()
    }

    /// Number of tokens that a panel of this width holds; at least one.
    pub(crate) fn capacity(&self, width: f64) -> usize {
        let room = width - 2.0 * self.inset() + self.gap() + 0.01;
        ((room / (self.token.0 + self.gap())) as usize).max(1)
    }

    /// Space between a panel's edge and its tokens, where hidden ones peek out.
    pub(crate) fn inset(&self) -> f64 {
        if self.detail == Detail::Tiles {
            self.pad() + 3.0
        } else {
            self.pad()
        }
    }
}
