//! Release of a revoked queue by an orderly classic consumer. The simulation applies this rule, and
//! explanations use it to predict a release. Source: `RebalancePushImpl.tryRemoveOrderMessageQueue`.

use crate::base::ids::Ms;
use crate::model::{Model, NEVER};

/// The result of an attempt to release a queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Attempt {
    /// The queue is released immediately.
    Release {
        /// Whether a listener call is still running.
        forced: bool,
    },
    /// The rebalance waits for the listener call. If the call outlasts the wait, the release is
    /// postponed to a later rebalance.
    Wait {
        /// End of the wait.
        until_ms: Ms,
    },
}

/// Attempts to release a queue whose lock was last renewed at `last_lock_ms`. `listening` is
/// whether a listener call of the queue is running.
pub fn attempt(model: &Model, now_ms: Ms, last_lock_ms: Ms, listening: bool) -> Attempt {
    if !listening || forces_unlock(model, now_ms, last_lock_ms) {
        Attempt::Release { forced: listening }
    } else {
        Attempt::Wait { until_ms: now_ms + model.release_wait_ms }
    }
}

/// Whether a queue is released despite a running listener: by default, more than 20 s after the
/// last renewal.
pub(crate) fn forces_unlock(model: &Model, now_ms: Ms, last_lock_ms: Ms) -> bool {
    model.force_unlock_after_ms != NEVER && now_ms > last_lock_ms + model.force_unlock_after_ms
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::Version;

    #[test]
    fn a_running_listener_delays_the_release_until_it_is_forced() {
        let model = Model::of(Version(5, 3, 3));
        assert_eq!(attempt(&model, 20_000, 0, false), Attempt::Release { forced: false });
        assert_eq!(attempt(&model, 20_000, 0, true), Attempt::Wait { until_ms: 20_500 });
        assert_eq!(attempt(&model, 20_001, 0, true), Attempt::Release { forced: true });
    }

    #[test]
    fn a_4_x_client_never_forces_the_release() {
        let model = Model::of(Version(4, 9, 8));
        assert_eq!(attempt(&model, 90_000, 0, true), Attempt::Wait { until_ms: 91_000 });
    }
}
