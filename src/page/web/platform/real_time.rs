//! The browser's monotonic clock.

use web_sys::Performance;

thread_local! {
    /// Cached, because time slices read the clock many thousand times per second.
    static PERFORMANCE: Option<Performance> = web_sys::window().and_then(|w| w.performance());
}

/// Returns the real time since the page was opened, in ms.
pub(crate) fn now_ms() -> f64 {
    PERFORMANCE.with(|performance| performance.as_ref().map_or(0.0, Performance::now))
}
