//! The table of delay levels.

use super::boxes::Area as _;
use super::picture::{Align, Anchor, Picture, Shape, Style};
use super::text::width;
use super::Metrics;
use crate::ui::stage::layout::Rect;
use crate::ui::stage::svg::Path;

/// A level's delay, and whether the run uses it.
type Level = (String, bool);

fn label_width(metrics: Metrics, level: &Level) -> f64 {
    width(&level.0, metrics.px) + metrics.px * 0.3
}

/// Returns the height in which all levels fit a width.
pub(crate) fn height(metrics: Metrics, levels: &[Level], w: f64) -> f64 {
    let needed: f64 = levels.iter().map(|level| label_width(metrics, level)).sum();
    (needed / w).ceil() * metrics.line() + metrics.gap()
}

/// Draws every level in order, on as many lines as the band has. Levels are counted from the first,
/// so if they do not all fit, the table ends early instead of having gaps.
pub(crate) fn draw(picture: &mut Picture, levels: &[Level], mut band: Rect) {
    let metrics = picture.metrics;
    let h = height(metrics, levels, band.w).min(band.h);
    let lines = ((h - metrics.gap() + 0.5) / metrics.line()) as usize;
    if lines == 0 {
        return;
    }
    picture.anchor(Anchor::Ruler, band);
    let mut axis = Path::at(band.x, band.y + h).h(band.right());
    for chunk in levels.chunks(levels.len().div_ceil(lines).max(1)) {
        let mut line = band.take_top(metrics.line());
        let needed: f64 = chunk.iter().map(|level| label_width(metrics, level)).sum();
        let spare = (line.w - needed) / chunk.len() as f64;
        let cell_w = line.w / chunk.len() as f64;
        let is_even = chunk.iter().all(|level| label_width(metrics, level) <= cell_w);
        for level in chunk {
            let w = if is_even { cell_w } else { label_width(metrics, level) + spare.max(0.0) };
            if spare < 0.0 && line.w < w + metrics.px {
                picture.label(line, Style::Note, Align::Start, "…");
                break;
            }
            let cell = line.take_left(w);
            let style = if level.1 { Style::Strong } else { Style::Note };
            picture.label(cell, style, Align::Middle, &level.0);
            if lines == 1 {
                axis = axis.m(cell.centre().0, cell.bottom() + 2.0).v(cell.y + h);
            }
        }
    }
    if lines == 1 {
        picture.add(Shape::Path("wire", axis.done()), band);
    }
}
