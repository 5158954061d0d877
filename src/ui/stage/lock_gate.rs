//! The gate between a lane and its consumers: a ring that shows the remaining lock lease, or the
//! remaining invisible time of the message that blocks the queue.

use lockstep_view::stage::{LaneView, LockView, StallCause};

use super::layout::{Density, Layout, Rect};
use super::svg::Path;
use super::text_width;
use crate::i18n::stage::StageText;
use crate::ui::draw::{classes, lock, Draw, Timed};

/// Half the width of a gate: ring, stroke and margin.
const HALF: f64 = 19.0;
/// Radius of the ring.
const RADIUS: f64 = 13.0;

/// Draws a lane's gate and the line through it to the consumer. A consumer renews all its locks
/// together, so compact lanes show the remaining lease only on its first lane (`named`).
pub fn gate(
    draw: &mut Draw,
    lane: &LaneView,
    rect: &Rect,
    layout: &Layout,
    named: bool,
    text: StageText,
) {
    let compact = layout.density == Density::Compact;
    let y = if compact { rect.middle() } else { rect.y + layout.style.read_y };
    let x = layout.gate_x;
    // Rows are inset in their card; without a row the line ends before the column.
    let inside = if lane.rows.is_empty() { -4.0 } else { 10.0 };
    let end = layout.proxies[1].map_or(layout.cards.x + inside, |bar| bar.x);
    // Narrow stages have less room right of the gate than left of it.
    let shift = if layout.narrow { 5.0 } else { 0.0 };
    reset(draw, lane, (x - shift, y + 27.0), text);
    let waits =
        matches!(lane.stands, Some(StallCause::Suspended { .. } | StallCause::BackOff { .. }));
    let from = Path::at(rect.right(), y);
    let (span, gone) = match &lane.lock {
        // A queue without consumers has no line.
        LockView::None if lane.rows.is_empty() && layout.proxies[1].is_none() => return,
        LockView::None => return draw.path("line", "rail", from.h(end).done()),
        LockView::Free | LockView::Open => {
            draw.path("line", "rail is-cut", from.h(x - HALF).m(x + HALF, y).h(end).done());
            draw.circle("ring", "gate-free", (x, y), RADIUS);
            if lane.lock == LockView::Free {
                lock(draw, (x, y), true, "lock is-open");
            }
            return;
        }
        LockView::Held { gone, from_ms, until_ms, .. } => ((*from_ms, *until_ms), *gone),
        LockView::Block { from_ms, until_ms, .. } => ((*from_ms, *until_ms), false),
    };
    let unacknowledged = matches!(lane.stands, Some(StallCause::Unacknowledged { .. }));
    let cut_off = matches!(&lane.rows[..], [row] if row.cut);
    let cut = classes("rail", &[(waits || unacknowledged || gone || cut_off, "is-cut")]);
    draw.path("line", cut, from.h(x - HALF).m(x + HALF, y).h(end).done());
    if waits {
        let (before, apart) = if layout.narrow { (4.0, 4.0) } else { (13.0, 5.0) };
        let bars = rect.right() + before;
        draw.path(
            "bars",
            "bars",
            Path::at(bars, y - 8.0).dv(16.0).m(bars + apart, y - 8.0).dv(16.0).done(),
        );
    }
    draw.circle("track", "gate-track", (x, y), RADIUS);
    draw.ring("left", "gate-ring", (x, y), RADIUS, span);
    let left = Timed { until_ms: span.1, ..Timed::default() };
    match &lane.lock {
        LockView::Held { name, .. } => {
            lock(draw, (x, y), false, "lock");
            let lease = Timed { seconds: true, ..left };
            if gone && compact && named {
                // The line below the ring belongs to the next lane's lease.
                let name = text_width::cut(name, if layout.narrow { 24.0 } else { 35.0 }, 7.0);
                let half = text_width::width(&name) / 2.0;
                draw.text("gone", "gone", (x - 4.0 - half, y - 22.0), name);
                draw.timed("lease", "lease", (x + 13.0, y - 22.0), lease);
            } else if named || !compact {
                let before = if layout.narrow { "" } else { text.lease_before() };
                draw.timed(
                    "lease",
                    "lease",
                    (x, y - 22.0),
                    Timed { before: before.into(), ..lease },
                );
            }
            if gone && !compact && lane.reset.is_none() {
                draw.text("gone", "gone", (x, y + 27.0), name.to_string());
            }
        }
        LockView::Block { name, .. } => {
            // The message that blocks the queue.
            draw.label("label", "gate-label", (x, y), &name.label, None, fit(&name.label));
            if !compact {
                draw.timed("lease", "lease", (x - shift, y - 22.0), left);
            }
        }
        _ => {}
    }
}

/// Width available for a label inside a ring.
const LABEL_W: f64 = 19.0;

/// Returns the width to compress a label to, if it is too long.
fn fit(label: &str) -> Option<f64> {
    (label.chars().count() > 2).then_some(LABEL_W)
}

/// Draws the label of a pending offset reset.
fn reset(draw: &mut Draw, lane: &LaneView, at: (f64, f64), text: StageText) {
    if let Some(offset) = lane.reset {
        draw.text("reset", "reset", at, text.reset(&crate::i18n::number(offset)));
    }
}
