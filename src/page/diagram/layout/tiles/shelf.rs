//! The tile of a delay level, of half messages, of dead letters or of a slave.

use crate::diagram::geometry::Rect;
use crate::diagram::layout::{Align, Area as _, Context, Metrics, Picture, Style};
use crate::diagram::scene::{Shelf, ShelfKind, Status};

impl Metrics {
    /// Least width of a shelf: a token and its status.
    pub(crate) fn shelf_width(&self) -> f64 {
        (self.px * 10.0).max(self.strip_width(1) + self.px * 4.6)
    }
}

/// Whether a title and a status fit a tile together.
fn fits(picture: &Picture, tile: Rect, title: &str, status: &Status) -> bool {
    let metrics = picture.metrics;
    let status_w = picture.least_width(status) + metrics.px * 0.6;
    metrics.measure(Style::Strong, title) + status_w <= metrics.title_line(tile).w
}

impl Context<'_> {
    pub(super) fn shelf(&self, picture: &mut Picture, shelf: &Shelf, rect: Rect) {
        // The first screen asks about the table of levels, for which a phone has no room.
        let replaces_table = self.cue.is_first_screen() && picture.metrics.is_vertical;
        if shelf.is_hidden && !replaces_table {
            return;
        }

        self.shelf_panel(picture, shelf, rect);
        if let ShelfKind::Delay(number) = shelf.kind {
            return self.level(picture, shelf, number, rect);
        }

        // The title has priority over any status but a slave's.
        let metrics = picture.metrics;
        let is_slave = matches!(shelf.kind, ShelfKind::Slave(_));
        let is_crowded = !is_slave && !fits(picture, rect, &shelf.titles[0], &shelf.status);

        // A status that would be abbreviated moves to the places that stay free.
        let tokens = metrics.token_band(rect);
        let whole =
            Status { words: shelf.status.words.iter().take(1).cloned().collect(), ..shelf.status };
        let mut free = tokens.inner(metrics.pad(), 0.0);
        free.take_left(metrics.strip_width(shelf.strip.final_len.max(1)));
        let is_moved =
            !fits(picture, rect, &shelf.titles[0], &whole) && picture.least_width(&whole) <= free.w;

        let status = if is_crowded || is_moved { &self.no_status } else { &shelf.status };
        Self::shelf_title(picture, shelf, rect, status);
        if is_moved {
            picture.status(free, Align::End, &whole);
        }
        self.shelved_messages(picture, shelf, tokens);
    }

    /// Draws the longest title that leaves room for a status.
    pub(super) fn shelf_title(picture: &mut Picture, shelf: &Shelf, tile: Rect, status: &Status) {
        let fitting = shelf.titles.iter().find(|title| fits(picture, tile, title, status));
        let title = fitting.or(shelf.titles.last()).map_or("", String::as_str);
        Self::title(picture, picture.metrics.title_line(tile), title, status);
    }
}
