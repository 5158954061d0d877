//! The consumer groups of a queue's tile: their lines below its tokens, and their locks.

use crate::diagram::geometry::Rect;
use crate::diagram::layout::strip::Cell;
use crate::diagram::layout::{offsets, Align, Anchor, Area as _, Context, Picture, Style};
use crate::diagram::scene::{Lane, Reader, Status, Tone};

/// The least and the greatest side of a lock's ring. The greatest is in token heights.
const LEAST_RING: f64 = 22.0;
const RING_TOKENS: f64 = 0.8;
/// Its side on a phone, alone and beside those of other groups.
const PHONE_RING: f64 = 34.0;
const SHARED_PHONE_RING: f64 = 26.0;

impl Context<'_> {
    /// Gives each of several consumer groups a line with its name and its committed offset.
    pub(super) fn reader_lines(
        &self,
        picture: &mut Picture,
        lane: &Lane,
        cells: &[Cell<'_>],
        mut band: Rect,
    ) {
        let metrics = picture.metrics;
        for reader in &lane.readers {
            let mut line = band.take_top(metrics.line()).inner(metrics.inset(), 0.0);
            let mut text = line;

            let bar =
                offsets::bar(metrics, cells, reader.committed).filter(|_| self.cue.parts.offsets);
            if let Some(bar) = bar {
                let marker =
                    Rect { y: line.y + offsets::OVERHANG, h: line.h - offsets::OVERHANG, ..bar };
                offsets::committed_marker(picture, lane.queue, reader.group, marker);

                let before = line.take_left(bar.x - line.x);
                let side = if line.w >= before.w { line } else { before };
                text = side.inner(metrics.pad(), 0.0);
            }
            picture.anchor(Anchor::Rail(lane.queue, reader.group), line);

            // Its lock has its name too.
            if reader.lock.is_none() || self.cue.parts.offsets || reader.is_stalled {
                let align = if text.x < line.x { Align::End } else { Align::Start };
                let style = if Some(reader.group) == self.scene.group {
                    Style::Strong
                } else {
                    Style::Note
                };
                picture.text(text, style, align, &reader.label);
            }
        }
    }

    /// Draws the locks of a queue one below another, each above its text.
    pub(super) fn locks_beside(&self, picture: &mut Picture, lane: &Lane, mut column: Rect) {
        let metrics = picture.metrics;
        let cell_h = column.h / lane.readers.len().max(1) as f64;
        let room =
            if lane.readers.len() > 1 { cell_h - 2.0 * metrics.line() - 4.0 } else { cell_h };
        let side = (metrics.token.1 * RING_TOKENS).min(room).max(LEAST_RING);
        let lines = ((cell_h - side - 2.0) / metrics.line()).floor().clamp(0.0, 2.0);

        for reader in &lane.readers {
            let mut text =
                column.take_top(cell_h).centred(column.w, side + 2.0 + lines * metrics.line());
            let ring = text.take_top(side + 2.0).centred(side, side);
            self.lock(picture, (lane, reader), ring, text, Align::Middle);
        }
    }

    /// Draws the locks of a queue side by side, each before its text.
    pub(super) fn locks_below(&self, picture: &mut Picture, lane: &Lane, band: Rect) {
        let metrics = picture.metrics;
        for (reader, cell) in
            lane.readers.iter().zip(band.columns(lane.readers.len(), metrics.gap()))
        {
            let ring = if lane.readers.len() > 1 {
                Rect { w: SHARED_PHONE_RING, ..cell }.centred(SHARED_PHONE_RING, SHARED_PHONE_RING)
            } else {
                cell.centred(PHONE_RING, PHONE_RING)
            };

            let x = ring.right() + metrics.gap();
            let w = cell.right() + metrics.gap() - x;
            let text = Rect { x, w, ..ring }.centred(w, 2.0 * metrics.line());
            self.lock(picture, (lane, reader), ring, text, Align::Start);
        }
    }

    /// Draws a lock as a ring, with its lease and owner in `text`.
    fn lock(
        &self,
        picture: &mut Picture,
        (lane, reader): (&Lane, &Reader),
        ring: Rect,
        mut text: Rect,
        align: Align,
    ) {
        let Some(lock) = &reader.lock else { return };
        self.lock_ring(picture, lane.queue, lock, ring);
        picture.anchor(Anchor::LockText(lane.queue, reader.group), text);

        // Among several, the group and the owner matter more than the time, which the ring shows too.
        let metrics = picture.metrics;
        let line = metrics.line();
        let owner = Status::new(Tone::Quiet, lock.names.last().cloned());
        let is_owner_named = lock
            .names
            .first()
            .is_none_or(|both| metrics.measure(Style::Note, &both.text) <= text.w);
        let statuses = match lane.readers.len() {
            1 => [&lock.left, &lock.note],
            _ if is_owner_named => [&lock.note, &lock.left],
            _ => [&lock.note, &owner],
        };
        for status in statuses {
            if text.h + 0.5 >= line {
                picture.status(text.take_top(line), align, status);
            }
        }
    }
}
