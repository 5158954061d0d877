//! The tile of a delay level, of half messages, of dead letters or of a slave.

use crate::diagram::geometry::Rect;
use crate::diagram::layout::panel::ringed;
use crate::diagram::layout::{
    Align, Anchor, Area as _, Context, Glyph, Metrics, Picture, Shape, Style, width,
};
use crate::diagram::scene::{Shelf, ShelfKind, Status, Tone};

/// The space between the head of a delay level and its ring.
const HEAD_RING_GAP: f64 = 4.0;

impl Metrics {
    /// Least width of a delay level's panel: a token and its countdown.
    pub(crate) fn shelf_width(&self) -> f64 {
        (self.px * 10.0).max(self.strip_width(1) + self.px * 4.6)
    }
}

impl Context<'_> {
    pub(super) fn shelf(&self, picture: &mut Picture, shelf: &Shelf, rect: Rect) {
        // The first screen shows the table of levels instead, for which a phone has no room.
        let replaces_table = self.cue.is_first_screen() && picture.metrics.is_vertical;
        if shelf.is_hidden && !replaces_table {
            return;
        }

        let metrics = picture.metrics;
        self.shelf_panel(picture, shelf, rect);
        let title = metrics.title_line(rect);
        let mut rest = metrics.token_band(rect);

        // The title has priority over any status but a slave's.
        let fits = |text: &str, status: &Status| {
            let status_w = picture.least_width(status) + metrics.px * 0.6;
            width(text, Style::Strong.measuring_px(metrics.px)) + status_w <= title.w
        };
        let is_slave = matches!(shelf.kind, ShelfKind::Slave(_));
        let is_crowded = !is_slave && !fits(&shelf.titles[0], &shelf.status);

        // A status that would be abbreviated moves to the places that stay free.
        let whole =
            Status { words: shelf.status.words.iter().take(1).cloned().collect(), ..shelf.status };
        let mut free = rest.inner(metrics.pad(), 0.0);
        free.take_left(metrics.strip_width(shelf.strip.final_len.max(1)));
        let is_moved = shelf.wait.is_none()
            && !fits(&shelf.titles[0], &whole)
            && picture.least_width(&whole) <= free.w;

        // A countdown takes the room of further tokens, so the title counts them.
        let count = (shelf.strip.len > 1).then(|| self.text.messages(shelf.strip.len));
        let count = Status::new(Tone::Quiet, count);
        let head = shelf.strip.chips.first().filter(|_| self.is_checked(shelf));
        let check = head.into_iter().flat_map(|head| {
            let label = &head.name.label;
            [self.diagram.timer_checks_head(label), self.diagram.checks(label)]
        });
        let check = Status::new(Tone::Waiting, check);
        let status = match shelf.wait {
            Some(_) if head.is_some() => &check,
            Some(_) if fits(&shelf.titles[0], &count) => &count,
            None if !is_crowded && !is_moved => &shelf.status,
            _ => &self.no_status,
        };
        let text = shelf.titles.iter().find(|text| fits(text, status)).or(shelf.titles.last());
        Self::title(picture, title, text.map_or("", String::as_str), status);
        if shelf.wait.is_some() {
            rest = self.countdown(picture, shelf, rest);
        }
        if is_moved {
            picture.status(free, Align::End, &whole);
        }
        self.shelved_messages(picture, shelf, rest);

        if let Some(token) = head.and_then(|head| picture.at(&Anchor::Shelved(head.name.msg))) {
            picture.add(Shape::Panel("ring", token.h / 2.0), token.grown(HEAD_RING_GAP));
        }
    }

    /// Whether the step is about the timer that checks the head of a delay level.
    fn is_checked(&self, shelf: &Shelf) -> bool {
        self.cue.parts.timers && shelf.wait.is_some() && matches!(shelf.kind, ShelfKind::Delay(1..))
    }

    /// Draws a delay level's countdown at the right of a band, and returns the room for its tokens.
    fn countdown(&self, picture: &mut Picture, shelf: &Shelf, mut band: Rect) -> Rect {
        let metrics = picture.metrics;
        let side = metrics.token.1 * 0.7;
        let wide = side + metrics.gap() + metrics.px * 7.5;
        if band.w >= metrics.strip_width(1) + wide {
            let count = metrics.capacity(band.w - wide).min(shelf.strip.final_len);
            let tokens = band.take_left(metrics.strip_width(count));
            ringed(picture, band.take_left(side).centred(side, side), shelf.wait, Glyph::Clock);

            let mut text = band.inner(metrics.gap(), 0.0);
            // The countdown is that of the first message, unless the step names another.
            let is_named = shelf.strip.anchor > 0 && count > 1 && text.h >= 2.0 * metrics.line();
            if let Some(due) = shelf.strip.chips.get(shelf.strip.anchor).filter(|_| is_named) {
                text = text.centred(text.w, 2.0 * metrics.line());
                picture.label(
                    text.take_top(metrics.line()),
                    Style::Note,
                    Align::Start,
                    &due.name.label,
                );
            }
            picture.status(text, Align::Start, &shelf.status);
            return tokens;
        }
        let tokens = band.take_left(metrics.strip_width(1));
        let mut lines = band.centred(band.w, 2.0 * metrics.line());
        let bare = shelf.status.words.last().map(std::slice::from_ref).unwrap_or_default();
        if picture.text(lines.take_top(metrics.line()), Style::Strong, Align::Start, bare) > 0.0 {
            picture.label(lines, Style::Note, Align::Start, self.text.time_left());
        }
        tokens
    }
}
