//! A window on a sequence of tokens.

use std::ops::Range;

use lockstep_sim::world::subject::Subject;

use super::boxes::Area as _;
use super::picture::{Picture, Shape};
use super::{Align, Detail, width};
use crate::diagram::geometry::Rect;
use crate::diagram::scene::{Chip, Cue, Strip, Target};

/// Width of the edge of a hidden token.
const SLIVER_W: f64 = 4.0;

/// Height of the badge that counts hidden tokens.
const BADGE_EM: f64 = 1.1;

/// On a lower token, that badge hangs below the label.
const COUNTED_TOKEN_H: f64 = 44.0;

/// The lines of a window that does not wrap.
pub(crate) const ONE_LINE: (usize, f64) = (1, 0.0);

/// One position of a window.
pub(crate) struct Cell<'a> {
    pub position: usize,
    pub rect: Rect,
    pub chip: Option<&'a Chip>,
}

/// Returns the positions that fit a band, including those that are still empty. They wrap onto at
/// most `max_lines` lines, which are `pitch` apart.
pub(crate) fn window<'a>(
    picture: &Picture,
    strip: &'a Strip,
    band: Rect,
    (max_lines, pitch): (usize, f64),
) -> Vec<Cell<'a>> {
    let metrics = picture.metrics;
    let per_line = metrics.capacity(band.w);
    let count = (per_line * max_lines).min(strip.final_len);
    let lines = count.div_ceil(per_line);
    // Positions before the anchor give it context.
    let context = if lines > 1 { count / 2 } else { usize::from(count > 2) };
    let latest = (strip.first + strip.chips.len() + strip.arriving).saturating_sub(count);
    let shown_deleted = if strip.first <= strip.deleted { count / 2 } else { 0 };
    let earliest = strip.first.saturating_sub(shown_deleted);
    // The messages before the anchor give way if that makes room for all later ones.
    let context = if strip.anchor >= latest { 0 } else { context };
    let mut first = strip.anchor.saturating_sub(context).max(earliest).min(latest);
    if let Some(pinned) = picture.pinned.and_then(|msg| strip.position(msg)) {
        first = first.max((pinned + 1).saturating_sub(count)).min(pinned);
    }

    let cell = |(index, position): (usize, usize)| {
        let x =
            band.x + metrics.pad() + (index % per_line) as f64 * (metrics.token.0 + metrics.gap());
        let y = band.y + ((index / per_line) as f64 - (max_lines - 1) as f64 / 2.0) * pitch;
        let rect =
            Rect { x, y, w: metrics.token.0, ..band }.centred(metrics.token.0, metrics.token.1);
        Cell {
            position,
            rect,
            chip: position.checked_sub(strip.first).and_then(|i| strip.chips.get(i)),
        }
    };
    held_positions(strip, first..first + count).enumerate().map(cell).collect()
}

/// Leaves out the stored messages that the scene does not hold. A wide band has room for them, but they
/// would look like empty places.
fn held_positions(strip: &Strip, mut positions: Range<usize>) -> Range<usize> {
    if strip.chips.is_empty() {
        return positions;
    }

    if strip.first > strip.deleted {
        positions.start = positions.start.max(strip.first);
    }
    let end = strip.first + strip.chips.len();
    if end < strip.len {
        positions.end = positions.end.min(end);
    }
    positions
}

/// Draws the tokens of a window, and the edges of those hidden on either side.
pub(crate) fn draw(picture: &mut Picture, cue: &Cue, strip: &Strip, cells: &[Cell<'_>]) {
    let (Some(first), Some(last)) = (cells.first(), cells.last()) else { return };
    let hue = |position: usize| {
        let nearest = position.saturating_sub(strip.first).min(strip.chips.len().saturating_sub(1));
        strip.chips.get(nearest).map_or(u8::MAX, |chip| chip.name.hue)
    };
    // A sliver stays below the mark of its neighbour.
    let sliver = |x, rect: Rect| Rect { x, w: SLIVER_W, ..rect }.inner(0.0, rect.h * 0.3);
    if first.position > strip.deleted {
        let rect = sliver(first.rect.x - SLIVER_W - 2.0, first.rect);
        picture.add(Shape::Sliver(hue(first.position - 1)), rect);
    }
    if last.position + 1 < strip.len {
        picture
            .add(Shape::Sliver(hue(last.position + 1)), sliver(last.rect.right() + 2.0, last.rect));
    }
    // From right to left, so that no token covers the mark of its neighbour.
    for cell in cells.iter().rev() {
        if let Some(chip) = cell.chip {
            token(picture, cue, chip, cell.rect);
        }
    }

    // A caption may count the messages. Strips, and tokens with an event, have no room.
    let has_room = picture.metrics.detail != Detail::Strips
        && (!picture.metrics.has_events() || strip.chips.iter().all(|chip| chip.event.is_none()));
    if cue.is_lesson && has_room && cells.len() > 1 {
        overflow(picture, first.position.saturating_sub(strip.deleted), first.rect, Align::Start);
        overflow(picture, strip.len.saturating_sub(last.position + 1), last.rect, Align::End);
    }
}

/// Counts hidden tokens at a lower corner of their visible neighbour.
fn overflow(picture: &mut Picture, count: usize, token: Rect, side: Align) {
    if count == 0 {
        return;
    }

    let text = format!("+{count}");
    let px = picture.metrics.px;
    let w = width(&text, px) + px / 2.0;
    let h = px * BADGE_EM;

    // The gap beside the token is for the markers of offsets.
    let x = if side == Align::Start { token.x } else { token.right() - w };
    let covered_h = if token.h >= COUNTED_TOKEN_H { 0.8 * h } else { 0.4 * h };
    picture.add(Shape::Overflow(text), Rect { x, y: token.bottom() - covered_h, w, h });
}

/// Draws a token. One that the caption names is never dimmed.
pub(crate) fn token(picture: &mut Picture, cue: &Cue, chip: &Chip, rect: Rect) {
    let around = (picture.subject, picture.is_dim);
    picture.subject = Some(Subject::Message(chip.name.msg));
    picture.is_dim &= cue.rank(|target: Target| target.message() == Some(chip.name.msg)).is_none();
    picture.add(Shape::Token(chip.clone()), rect);
    picture.relate(around.0);
    (picture.subject, picture.is_dim) = around;
}
