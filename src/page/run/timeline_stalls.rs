//! The stalls that the timeline underlines.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::processed::Processed;
use lockstep_sim::world::World;
use lockstep_view::timeline::{OPEN_MS, RowKey, Window};

/// Returns the stalls of a queue's row in a window. Those less than a pixel apart are merged.
pub(crate) fn timeline_stalls(
    processed: &Processed,
    world: &World,
    key: RowKey,
    window: &Window<'_>,
) -> Vec<(Ms, Ms)> {
    let (RowKey::Queue(queue), Some(group)) = (key, window.group) else { return Vec::new() };

    let mut spans: Vec<(Ms, Ms)> = Vec::new();
    for stall in processed.queue(world, group, queue).stalls(window.now_ms) {
        let to_ms = stall.until_ms.unwrap_or(OPEN_MS);
        if to_ms < window.from_ms || stall.from_ms > window.to_ms {
            continue;
        }
        match spans.last_mut() {
            Some(last) if ((stall.from_ms - last.1) as f64) < window.ms_per_px => last.1 = to_ms,
            _ => spans.push((stall.from_ms, to_ms)),
        }
    }
    spans
}
