//! Strip layout for many queues: one or two columns, with the selected queue expanded to a lane.

use lockstep_view::stage::StageView;

use super::{Density, Layout, Side, BROKER_H, FULL, GUTTER, PHONE_WIDTH};
use crate::diagram::geometry::Rect;

/// Upper edge of the first strip.
pub const FIRST_STRIP_Y: f64 = 77.0;
/// Nominal number of strips per column; more than half of it uses two columns if they fit.
const ROWS: usize = 32;
/// Width of the stored-message counts, and the minimum column width at which they are shown.
const STORED_W: f64 = 52.0;
const STORED_FROM_W: f64 = 420.0;
/// Minimum assumed stage width; a hidden stage reports zero.
const LEAST_W: f64 = 320.0;
/// Height of an expanded lane.
const OPENED_H: f64 = 94.0;

/// A column of strips.
#[derive(Clone, Debug, PartialEq)]
pub struct StripColumn {
    /// The first lane of the column.
    pub first: usize,
    /// Left edge of the column.
    pub x: f64,
    /// The strips, one for each lane.
    pub strips: Vec<Rect>,
    /// Spacing of adjacent strips.
    pub pitch: f64,
    /// Width of the stored-message counts right of the strips; 0 if they do not fit.
    pub stored_w: f64,
}

/// Returns the number of columns and their width.
fn columns(count: usize, width: f64) -> (usize, f64) {
    let columns = if count > ROWS / 2 && width >= 840.0 { 2 } else { 1 };
    (columns, (width.max(LEAST_W) - 2.0 * GUTTER - 12.0 * (columns as f64 - 1.0)) / columns as f64)
}

/// Returns the width of the expanded lane.
pub(super) fn opened_w(count: usize, width: f64) -> f64 {
    (columns(count, width).1 - 12.0).min(500.0)
}

/// Computes the strip layout. `lanes` holds each strip's rectangle, or the lane's for the expanded
/// queue.
pub(super) fn layout(view: &StageView, width: f64, height: f64) -> Layout {
    let count = view.lanes.len();
    let (columns, column_w) = columns(count, width);
    let rows = count.div_ceil(columns).max(1);
    let named = view.brokers.len() > 1;
    let names_h = Layout::broker_names_h(view.brokers.len());
    // Strips on a phone must be large enough to tap.
    let least = if width < PHONE_WIDTH { 24.0 } else { 14.0 };
    let pitch = ((height - FIRST_STRIP_Y - 8.0 - names_h) / rows as f64).clamp(least, 48.0).floor();
    let stored_w = if column_w >= STORED_FROM_W { STORED_W } else { 0.0 };
    let mut lanes = Vec::with_capacity(count);
    let (mut strips, mut broker_names) = (Vec::new(), Vec::new());
    let mut end = 0.0_f64;
    for c in 0..columns {
        let x = GUTTER + (column_w + 12.0) * c as f64;
        let mut y = FIRST_STRIP_Y;
        let mut column = StripColumn { first: c * rows, x, strips: Vec::new(), pitch, stored_w };
        for (index, lane) in view.lanes.iter().enumerate().skip(c * rows).take(rows) {
            for _ in view.brokers.iter().filter(|broker| named && broker.first_lane == index) {
                broker_names.push((x, y + 15.0));
                y += BROKER_H;
            }
            let (w, h) = (column_w - 200.0 - stored_w, (pitch - 2.5).min(40.0));
            let strip = Rect { x: x + 86.0, y, w, h };
            column.strips.push(strip);
            y += pitch;
            if lane.slots.is_empty() {
                lanes.push(strip);
            } else {
                lanes.push(Rect { x: x + 8.0, y: y + 8.0, w: opened_w(count, width), h: FULL.h });
                y += OPENED_H;
            }
        }
        end = end.max(y);
        strips.push(column);
    }
    Layout {
        density: Density::Strips,
        zoom: 1.0,
        width,
        height: (end + 8.0).max(height),
        style: FULL,
        lanes,
        producers: Vec::new(),
        wide_producers: false,
        ports: Vec::new(),
        port_texts: false,
        port_exit: 0.0,
        gate_x: 0.0,
        cards: Rect::default(),
        side: Side::default(),
        broker_names,
        proxies: [None; 2],
        routing: None,
        senders: None,
        folded: Vec::new(),
        halves: None,
        shelf: None,
        shelf_line: None,
        narrow: false,
        tray: None,
        strips,
    }
}
