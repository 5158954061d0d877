//! Minimap of the whole run: consumption activity, violations, bookmarks and a draggable viewport.

use std::fmt::Write;

use lockstep_sim::base::ids::Ms;
use yew::prelude::*;

use super::geometry::{Px, View};
use super::pointer::MinimapHandlers;
use super::rows::Projection;
use crate::app::frame::Frame;
use crate::web::screens::workbench::timeline::text::TimelineText;

/// Height of the strip in pixels.
const HEIGHT: f64 = 10.0;
/// Width of an activity column in pixels.
const COLUMN_PX: f64 = 3.0;
/// The minimap appears when the run is this many times longer than the visible span.
const LONGER: f64 = 1.2;

/// Renders the minimap, hidden if the whole run is visible. The paint loop moves its viewport and
/// playhead.
pub(crate) fn map(
    frame: &Frame,
    view: &View,
    projection: &Projection,
    handlers: &MinimapHandlers,
) -> Html {
    let end_ms = frame.until_ms;
    let texts = TimelineText(frame.locale);
    let hidden = !is_longer(end_ms, view);
    let x = |at_ms: Ms| at_ms as f64 / end_ms.max(1) as f64 * view.width_px;
    html! {
        <div class="tl-map" {hidden} data-end={end_ms.to_string()} title={texts.whole_run()} aria-hidden="true"
            onpointerdown={handlers.down.clone()} onpointermove={handlers.go.clone()} onpointerup={handlers.up.clone()} onpointercancel={handlers.up.clone()}>
            <svg width={view.width_px.to_string()} height={HEIGHT.to_string()}>
                <path d={projection.activity.clone()} />
                <path class="is-broken" d={ticks(frame.violations.iter().map(|violation| x(violation.at_ms)))} />
                <path class="is-bookmark" d={ticks(frame.bookmarks.iter().map(|at_ms| x(*at_ms)))} />
            </svg>
            <i class="tl-map-head"></i>
            <i class="tl-lens" style={format!("width:{}px", Px((view.span_ms / end_ms.max(1) as f64 * view.width_px).max(4.0)))}></i>
        </div>
    }
}

/// Whether the run is long enough to need the minimap.
pub(crate) fn is_longer(end_ms: Ms, view: &View) -> bool {
    end_ms as f64 >= view.span_ms * LONGER
}

/// Returns a path with a tick at each position, merging those that would overlap.
fn ticks(places: impl Iterator<Item = f64>) -> String {
    let (mut d, mut last) = (String::new(), f64::MIN);
    for x in places.filter(|x| x.is_finite()) {
        if x - last >= 1.0 {
            // Writing to a string cannot fail.
            let _ = write!(d, "M{} 0h2v{HEIGHT}h-2z", Px(x - 1.0));
            last = x;
        }
    }
    d
}

/// Returns the number of activity columns for a width.
pub(crate) fn columns(width_px: f64) -> usize {
    (width_px / COLUMN_PX).max(1.0) as usize
}

/// Returns the activity histogram as a path, scaled to the busiest column. Non-empty columns are at
/// least one pixel high.
pub(crate) fn activity_path(counts: &[u32]) -> String {
    let most = f64::from(counts.iter().copied().max().unwrap_or(0).max(1));
    let mut d = String::new();
    for (index, count) in counts.iter().enumerate().filter(|(_, count)| **count > 0) {
        let height = (f64::from(*count) / most * HEIGHT).max(1.0);
        let (x, top) = (index as f64 * COLUMN_PX, HEIGHT - height);
        // Writing to a string cannot fail.
        let _ = write!(d, "M{} {}h{COLUMN_PX}v{}h-{COLUMN_PX}z", Px(x), Px(top), Px(height));
    }
    d
}
