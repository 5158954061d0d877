//! Arithmetic on virtual time.

use crate::base::ids::Ms;

/// First tick of a periodic task at or after an instant, strictly in the future of `now_ms` unless
/// it falls on it.
pub(crate) fn next_tick(first_ms: Ms, period_ms: Ms, now_ms: Ms) -> Ms {
    let period = period_ms.max(1);
    if now_ms <= first_ms {
        return first_ms;
    }
    first_ms + (now_ms - first_ms + period - 1) / period * period
}
