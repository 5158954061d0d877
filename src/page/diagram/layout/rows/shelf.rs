//! The row of a delay level, of half messages, of dead letters or of a slave.

use crate::diagram::geometry::Rect;
use crate::diagram::layout::{Align, Area as _, Context, Picture, Style};
use crate::diagram::scene::{Shelf, Words};

/// The greatest part of the row that its title takes.
const TITLE_FRACTION: f64 = 0.45;

pub(super) fn draw(context: &Context<'_>, picture: &mut Picture, shelf: &Shelf, rect: Rect) {
    let metrics = picture.metrics;
    context.shelf_panel(picture, shelf, rect);

    let mut rest = rect.inner(metrics.pad(), 0.0);
    let mut titles: Vec<Words> = shelf.titles.iter().map(Words::from).collect();
    if shelf.wait.is_some() && shelf.strip.len > 1 {
        // The countdown has replaced the count in the status.
        titles = shelf
            .titles
            .iter()
            .map(|title| format!("{title} ({})", shelf.strip.len).into())
            .collect();
    }

    // In a narrow row, the status moves below the title, so that neither has to be abbreviated.
    let title_w = titles.first().map_or(0.0, |title| metrics.measure(Style::Strong, &title.text));
    if title_w > rest.w * TITLE_FRACTION && rect.h >= metrics.two_lines() {
        let wanted = title_w.max(picture.least_width(&shelf.status)).ceil();
        let cell = rest.take_left(wanted.min(rest.w - metrics.strip_width(1)));
        let mut lines = cell.centred(cell.w, 2.0 * metrics.line());
        picture.text(lines.take_top(metrics.line()), Style::Strong, Align::Start, &titles);
        picture.status(lines, Align::Start, &shelf.status);
        return context.shelved_messages(picture, shelf, rest);
    }

    let used = picture.text(
        Rect { w: rest.w * TITLE_FRACTION, ..rest },
        Style::Strong,
        Align::Start,
        &titles,
    );
    rest.take_left(used);

    let used = picture.status(
        Rect { x: rest.x + metrics.strip_width(1), w: rest.w - metrics.strip_width(1), ..rest },
        Align::End,
        &shelf.status,
    );
    rest.take_right(used);
    context.shelved_messages(picture, shelf, rest);
}
