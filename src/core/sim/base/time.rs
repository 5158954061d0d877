//! Arithmetic on virtual time.

use crate::base::ids::Ms;

/// Returns the first tick of a periodic task at or after `now_ms`.
pub(crate) fn next_tick(first_ms: Ms, period_ms: Ms, now_ms: Ms) -> Ms {
    let period = period_ms.max(1);
    if now_ms <= first_ms {
        return first_ms;
    }
    first_ms + (now_ms - first_ms + period - 1) / period * period
}
