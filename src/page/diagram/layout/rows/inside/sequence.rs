//! A line of cells for an excerpt of a long sequence.

use std::ops::Range;

use crate::diagram::geometry::Rect;
use crate::diagram::layout::{Align, Area as _, Context, Metrics, Picture, Style, strip};
use crate::diagram::scene::Chip;
use crate::diagram::scene::inside::{Excerpt, Piece};

pub(super) struct Cell<'a, T> {
    pub range: Range<i64>,
    /// `None` for a stretch that is only counted.
    pub item: Option<&'a T>,
    pub rect: Rect,
}

/// Divides a band from its left. Each item is `item_w` wide.
pub(super) fn cells<T>(
    metrics: Metrics,
    excerpt: &Excerpt<T>,
    mut band: Rect,
    item_w: f64,
) -> Vec<Cell<'_, T>> {
    let gap = metrics.gap();
    let count_w = metrics.measure(Style::Note, &count(&excerpt.range)).ceil();

    let mut cells = Vec::new();
    for Piece { range, item } in excerpt.pieces(band.w + gap + 0.01, item_w + gap, count_w + gap) {
        cells.push(Cell {
            range,
            item,
            rect: band.take_left(if item.is_some() { item_w } else { count_w }),
        });
        band.take_left(gap);
    }
    cells
}

fn count(range: &Range<i64>) -> String {
    format!("+{}", range.end - range.start)
}

/// Draws the counts, and returns the items with their positions and places.
pub(super) fn draw_counts<'a, T>(
    picture: &mut Picture,
    cells: &[Cell<'a, T>],
) -> Vec<(i64, &'a T, Rect)> {
    let mut items = Vec::new();
    for cell in cells {
        match cell.item {
            Some(item) => items.push((cell.range.start, item, cell.rect)),
            None => {
                picture.label(cell.rect, Style::Note, Align::Middle, &count(&cell.range));
            }
        }
    }
    items
}

/// Returns the x of the boundary before a position. For a position within a count, it is that
/// count's middle.
pub(super) fn edge<T>(metrics: Metrics, cells: &[Cell<'_, T>], band: Rect, position: i64) -> f64 {
    let half = metrics.gap() / 2.0;
    match cells.iter().find(|cell| position < cell.range.end) {
        Some(cell) if position <= cell.range.start => cell.rect.x - half,
        Some(cell) => cell.rect.centre().0,
        None => cells.last().map_or(band.x - half, |last| last.rect.right() + half),
    }
}

/// Draws a line of tokens, and returns them with their places.
pub(super) fn tokens<'a>(
    context: &Context<'_>,
    picture: &mut Picture,
    excerpt: &'a Excerpt<Chip>,
    band: Rect,
) -> Vec<(&'a Chip, Rect)> {
    let (w, h) = picture.metrics.token;
    let cells = cells(picture.metrics, excerpt, band.centred(band.w, h), w);

    let mut placed = Vec::new();
    // From right to left, so that no token covers the badge of its neighbour.
    for (_, chip, rect) in draw_counts(picture, &cells).into_iter().rev() {
        strip::token(picture, context.cue, chip, rect);
        placed.push((chip, rect));
    }
    placed
}
