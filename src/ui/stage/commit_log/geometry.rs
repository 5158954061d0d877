//! Position of the commit log below the other elements of the stage.

use lockstep_view::commit_log::LevelQueueView;

use crate::ui::stage::layout::{Density, Layout, Rect, GUTTER};
use crate::ui::stage::route::Point;
use crate::ui::stage::text_width;

// These sizes must equal those in commit-log.css.
const HEADING_H: f64 = 22.0;
const RECORD_H: f64 = 38.0;
const RECORD_PITCH: f64 = 154.0;
const NEXT_W: f64 = 52.0;
const CAPTION_LINE_H: f64 = 16.0;
const CAPTION_MARGIN: f64 = 6.0;
const QUEUE_PITCH: f64 = 38.0;
const QUEUE_NAME_W: f64 = 62.0;
const ENTRY_W: f64 = 134.0;
const DRAINED_W: f64 = 92.0;
const MORE_W: f64 = 44.0;
const GAP: f64 = 4.0;

/// Height of the two lines of labels below the delay levels' axis.
const LEVEL_LABELS_H: f64 = 40.0;
/// Height of a port with its caption.
const PORT_H: f64 = 44.0;
/// Upper bound of the average letter width in the caption.
const CAPTION_LETTER_W: f64 = 6.2;

/// Returns the heading's rectangle when the log is open.
pub fn heading(layout: &Layout) -> Rect {
    let bands = layout.lanes.iter().chain(&layout.folded).chain(&layout.halves);
    let lists = layout.routing.iter().chain(&layout.senders);
    let y = bands.chain(lists).map(|rect| rect.bottom() + 6.0).fold(left_end(layout), f64::max);
    let y = layout.ports.iter().map(|port| port.1 + PORT_H).fold(y, f64::max);
    let x = if layout.narrow { 12.0 } else { GUTTER };
    let side_end = layout.tray.map_or(0.0, |tray| tray.bottom()).max(layout.side.end);
    let full = Rect { x, y, w: layout.width - 2.0 * x, h: HEADING_H };
    match layout.lanes.first() {
        _ if layout.density == Density::Phone => Rect { y: y.max(side_end + 6.0), ..full },
        // The consumer column continues beside the log.
        Some(lane) if side_end > y + HEADING_H => Rect { w: lane.right() - x, ..full },
        _ => full,
    }
}

/// Returns the heading's rectangle when the log is closed. It moves up into the producer column if
/// that keeps the stage from scrolling.
pub fn closed(layout: &Layout) -> Rect {
    let open = heading(layout);
    let highest = if layout.narrow { open.y } else { left_end(layout) };
    Rect { y: open.y.min(layout.height - HEADING_H).max(highest), ..open }
}

/// Returns the bottom edge of the producers and the delay levels.
fn left_end(layout: &Layout) -> f64 {
    let producers = layout.producers.iter().map(|rect| rect.bottom() + 6.0);
    let shelf = layout.shelf.map(|shelf| shelf.bottom() + LEVEL_LABELS_H);
    producers.chain(shelf).chain(layout.shelf_line.map(|y| y + 10.0)).fold(0.0, f64::max)
}

/// Returns the number of records that fit beside the position of the next one.
pub fn capacity(heading: &Rect) -> usize {
    ((heading.w - NEXT_W) / RECORD_PITCH).max(1.0) as usize
}

/// Returns the height of the caption of the index.
pub fn caption_h(heading: &Rect, caption: &str) -> f64 {
    let lines = text_width::width_at(caption, CAPTION_LETTER_W) / heading.w.max(1.0);
    lines.ceil() * CAPTION_LINE_H
}

/// Returns the height of the open log, in which the level queues wrap.
pub fn height(heading: &Rect, caption_h: f64, levels: &[LevelQueueView]) -> f64 {
    let (mut rows, mut x) = (1.0, 0.0);
    for level in levels {
        let entries = (ENTRY_W * level.entries.len() as f64).max(DRAINED_W);
        let w = QUEUE_NAME_W + entries + if level.more > 0 { MORE_W } else { 0.0 };
        if x > 0.0 && x + w > heading.w {
            (rows, x) = (rows + 1.0, 0.0);
        }
        x += w + GAP;
    }
    HEADING_H + RECORD_H + CAPTION_MARGIN + caption_h + rows * QUEUE_PITCH
}

/// Returns the centre of the position at which the next record is appended.
pub fn append_point(heading: &Rect, records: usize) -> Point {
    (heading.x + RECORD_PITCH * records as f64 + NEXT_W / 2.0, heading.bottom() + RECORD_H / 2.0)
}
