//! The table of delay levels.

use super::boxes::Area as _;
use super::picture::{Align, Picture, Shape, Style};
use super::text::width;
use super::Metrics;
use crate::diagram::geometry::Rect;
use crate::diagram::scene::Level;

/// The number of levels in RocketMQ's default table, and the width of one of them.
const USUAL_LEVELS: usize = 18;
const USUAL_CELL_EM: f64 = 2.33;

/// Returns the number of levels that fit a width.
fn per_row(metrics: Metrics, levels: &[Level], w: f64) -> usize {
    let widths = levels.iter().map(|level| width(&level.delay, metrics.px) + metrics.px * 0.15);
    ((w / widths.fold(metrics.px * 1.6, f64::max)) as usize).max(1)
}

/// Returns the width in which the default table fits some rows. A run may change its own.
pub(super) fn usual_width(metrics: Metrics, rows: usize) -> f64 {
    USUAL_LEVELS.div_ceil(rows) as f64 * USUAL_CELL_EM * metrics.px
}

/// Returns the height of a row: the level numbers above their delays.
pub(super) fn row_height(metrics: Metrics) -> f64 {
    2.0 * metrics.line() + metrics.gap() / 2.0
}

pub(super) fn rows(metrics: Metrics, levels: &[Level], w: f64) -> usize {
    levels.len().div_ceil(per_row(metrics, levels, w))
}

/// Returns the height in which all levels fit a width.
pub(crate) fn height(metrics: Metrics, levels: &[Level], w: f64) -> f64 {
    rows(metrics, levels, w) as f64 * row_height(metrics) + metrics.gap()
}

/// Draws the levels in order, on as many rows as the band has. If they do not all fit, it draws
/// those around the first that the run uses.
pub(crate) fn draw(picture: &mut Picture, levels: &[Level], mut band: Rect) {
    let metrics = picture.metrics;
    let per_row = per_row(metrics, levels, band.w);
    let rows =
        (((band.h + 0.5) / row_height(metrics)) as usize).min(levels.len().div_ceil(per_row));
    if rows == 0 {
        return;
    }
    let count = levels.len().min(rows * per_row);
    let used = levels.iter().position(|level| level.is_used).unwrap_or(0);
    let first = used.saturating_sub(count / 2).min(levels.len() - count);
    let columns = count.div_ceil(rows);
    for row in levels[first..first + count].chunks(columns) {
        let cells = band.take_top(row_height(metrics)).columns(columns, 0.0);
        for (level, cell) in row.iter().zip(cells) {
            let mut cell = Rect { h: 2.0 * metrics.line(), ..cell };
            let style = if level.is_used { Style::Strong } else { Style::Note };
            picture.add(
                Shape::Panel(if level.is_used { "level is-used" } else { "level" }, 5.0),
                cell.inner(1.0, 0.0),
            );
            let number = level.number.to_string();
            picture.label(cell.take_top(metrics.line()), style, Align::Middle, &number);
            picture.label(cell, style, Align::Middle, &level.delay);
        }
    }
}
