//! The table of delay levels.

use super::Metrics;
use super::boxes::Area as _;
use super::picture::{Align, Picture, Shape, Style};
use super::text::width;
use crate::diagram::geometry::Rect;
use crate::diagram::scene::Level;

/// The widths of RocketMQ's default table in one row, and in two.
pub(super) const USUAL_WIDTHS_EM: [f64; 2] = [37.0, 22.0];
const LEAST_CELL_EM: f64 = 1.6;
const CELL_PAD_EM: f64 = 0.4;

/// Returns the least width of each column of a table.
fn column_widths(metrics: Metrics, levels: &[Level], columns: usize) -> Vec<f64> {
    let mut widths = vec![LEAST_CELL_EM * metrics.px; columns];
    for (index, level) in levels.iter().enumerate() {
        let needed = width(&level.delay, metrics.px) + CELL_PAD_EM * metrics.px;
        widths[index % columns] = widths[index % columns].max(needed);
    }
    widths
}

/// Returns the number of levels that fit a width.
fn per_row(metrics: Metrics, levels: &[Level], w: f64) -> usize {
    let fits = |columns: &usize| column_widths(metrics, levels, *columns).iter().sum::<f64>() <= w;
    let most = (w / (LEAST_CELL_EM * metrics.px)) as usize;
    (1..=levels.len().min(most)).rfind(fits).unwrap_or(1)
}

/// Returns the height of a row: the level numbers above their delays.
pub(super) fn row_height(metrics: Metrics) -> f64 {
    2.0 * metrics.line() + metrics.gap() / 2.0
}

/// Returns the height of a table that has only the delays, in one line.
pub(super) fn line_height(metrics: Metrics) -> f64 {
    metrics.line() + 6.0
}

pub(super) fn rows(metrics: Metrics, levels: &[Level], w: f64) -> usize {
    levels.len().div_ceil(per_row(metrics, levels, w))
}

/// Returns the rows of the default table. A run may change its own, which must not move the columns.
pub(super) fn usual_rows(metrics: Metrics, w: f64) -> usize {
    1 + USUAL_WIDTHS_EM.iter().filter(|em| w + 0.5 < *em * metrics.px).count()
}

/// Returns the height in which all levels fit a width.
pub(crate) fn height(metrics: Metrics, levels: &[Level], w: f64) -> f64 {
    rows(metrics, levels, w) as f64 * row_height(metrics) + metrics.gap()
}

/// Draws the levels in order, on as many rows as the band has. If they do not all fit, it draws
/// those around the first that the run uses. A band that is lower than a row gets no numbers.
pub(crate) fn draw(picture: &mut Picture, levels: &[Level], mut band: Rect) {
    let metrics = picture.metrics;
    let per_row = per_row(metrics, levels, band.w);
    let has_numbers = band.h + 0.5 >= row_height(metrics);
    let row_h = if has_numbers { row_height(metrics) } else { line_height(metrics) };
    let rows = (((band.h + 0.5) / row_h) as usize).min(levels.len().div_ceil(per_row));
    if rows == 0 {
        return;
    }
    let count = levels.len().min(rows * per_row);
    let used = levels.iter().position(|level| level.is_used).unwrap_or(0);
    let first = used.saturating_sub(count / 2).min(levels.len() - count);
    let shown = &levels[first..first + count];

    let columns = count.div_ceil(rows);
    let widths = column_widths(metrics, shown, columns);
    let extra = (band.w - widths.iter().sum::<f64>()) / columns as f64;
    for row in shown.chunks(columns) {
        let mut line = band.take_top(row_h);
        for (level, least_w) in row.iter().zip(&widths) {
            let mut cell = line.take_left(least_w + extra);
            cell.h = cell.h.min(2.0 * metrics.line());
            let style = if level.has_queue { Style::Strong } else { Style::Note };
            picture.add(
                Shape::Panel(if level.has_queue { "level is-used" } else { "level" }, 5.0),
                cell.inner(1.0, 0.0),
            );
            if has_numbers {
                let number = level.number.to_string();
                picture.label(cell.take_top(metrics.line()), style, Align::Middle, &number);
            }
            picture.label(cell, style, Align::Middle, &level.delay);
        }
    }
}
