//! The space available to the Processed column. The sizes must equal those in processed.css.

use crate::ui::stage::commit_log::CommitLog;
use crate::ui::stage::layout::{Density, Rect};

/// Height of a line of chips.
const LINE_H: f64 = 22.0;
/// Width of the band's heading and of its note, each with its gap.
const BAND_MARGINS_W: f64 = 72.0 + 72.0;
/// Minimum width of a row in the band, and the gap between two rows.
const BAND_ROW_W: (f64, f64) = (260.0, 16.0);
/// Width of the commit log's toggle.
const TOGGLE_W: f64 = 112.0;
/// Maximum number of lines that the band adds to a stage that scrolls anyway.
const MOST_ADDED_LINES: usize = 4;
/// Inner width of a row in the column.
const COLUMN_ROW_W: f64 = 154.0;
/// Height of the column's heading and note.
const COLUMN_MARGINS_H: f64 = 42.0 + 22.0;
/// Height of a row in the column without its chips.
const COLUMN_ROW_H: f64 = 50.0;

/// The limits within which the rows are written.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Room {
    pub rows: usize,
    /// Width of a row, in px.
    pub width: f64,
    /// Lines of chips per row; `None` if they share one line with the name and the status.
    pub lines: Option<usize>,
}

impl Room {
    /// The limits of a band that only screen readers get.
    pub(crate) const UNSEEN: Self = Self { rows: 8, width: 600.0, lines: Some(1) };

    /// Returns the limits of a column of this height.
    pub(crate) fn column(height: f64, rows: usize) -> Self {
        let free = height - COLUMN_MARGINS_H;
        let most = ((free / (COLUMN_ROW_H + LINE_H)) as usize).max(1);
        let lines = (free / rows.clamp(1, most) as f64 - COLUMN_ROW_H) / LINE_H;
        Self { rows: most, width: COLUMN_ROW_W, lines: Some((lines as usize).clamp(1, 6)) }
    }
}

/// The compact form's place in the drawing.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Band {
    pub rect: Rect,
    pub columns: usize,
    /// Whether the heading has a line of its own.
    is_stacked: bool,
}

impl Band {
    /// Places the band beside the closed commit log, or below the open one. It never moves another
    /// element or makes a stage scroll, except on a phone, so the result is `None` if no line is
    /// free.
    ///
    /// `viewport_h` is the height of the stage in CSS pixels.
    pub(crate) fn of(log: &CommitLog, viewport_h: f64, rows: usize) -> Option<Self> {
        let (layout, CommitLog { rect: log, top, is_open, .. }) = (&log.layout, log);
        let lane = layout.lanes.first().filter(|_| layout.density != Density::Strips)?;
        let is_stacked = layout.density == Density::Phone;
        let (x, y) = match *is_open || is_stacked {
            true => (log.x, log.bottom() + 4.0),
            false => (log.x + TOGGLE_W, *top),
        };
        let side_end = layout.tray.map_or(0.0, |tray| tray.bottom()).max(layout.side.end);
        let is_beside = side_end > y && !is_stacked;
        let w = if is_beside { lane.right() } else { layout.width - log.x } - x;
        let heading_h = if is_stacked { LINE_H } else { 0.0 };
        let free = ((layout.height - y - heading_h) / LINE_H) as usize;
        let scrolls = is_stacked || layout.height > (viewport_h / layout.zoom).ceil();
        let lines = if scrolls { free.max(MOST_ADDED_LINES) } else { free };
        if lines == 0 {
            return None;
        }
        let fitting =
            ((w - BAND_MARGINS_W + BAND_ROW_W.1) / (BAND_ROW_W.0 + BAND_ROW_W.1)) as usize;
        let columns = rows.div_ceil(lines).min(fitting).max(1);
        let h = heading_h + LINE_H * rows.div_ceil(columns).clamp(1, lines) as f64;
        Some(Self { rect: Rect { x, y, w, h }, columns, is_stacked })
    }

    pub(crate) fn room(&self) -> Room {
        let lines = (self.rect.h / LINE_H) as usize - usize::from(self.is_stacked);
        let rows_w = self.rect.w - if self.is_stacked { 0.0 } else { BAND_MARGINS_W };
        let width = (rows_w + BAND_ROW_W.1) / self.columns as f64 - BAND_ROW_W.1;
        Room { rows: lines * self.columns, width, lines: None }
    }
}
