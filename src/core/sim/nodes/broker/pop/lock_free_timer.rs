//! The lock-release timer of ordered POP (`ConsumerOrderInfoLockManager`), which notifies parked
//! receives when a queue may be unblocked. One timer per group and queue, on a wheel with a 100 ms
//! tick.

use std::collections::BTreeMap;

use super::order_info::RecordKey;
use crate::base::ids::Ms;
use crate::rules::delay::TaskGrid;

/// Timer wheel for lock releases.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct LockFreeWheel {
    /// Origin of the ticks: the instant of the first timer after the broker's start.
    pub origin_ms: Option<Ms>,
    armed: BTreeMap<RecordKey, Ms>,
}

impl LockFreeWheel {
    /// Returns the ticks. A wheel that has not started would start at `now_ms`.
    pub fn grid(&self, now_ms: Ms, tick_ms: Ms) -> TaskGrid {
        TaskGrid { first_ms: self.origin_ms.unwrap_or(now_ms), period_ms: tick_ms.max(1) }
    }

    /// Arms the timer of a queue in place of its former one and returns when it will fire: at the
    /// first tick strictly after `wanted_ms`.
    pub(crate) fn arm(&mut self, key: RecordKey, wanted_ms: Ms, now_ms: Ms, tick_ms: Ms) -> Ms {
        self.origin_ms.get_or_insert(now_ms);
        let fire_ms = self.grid(now_ms, tick_ms).next_at(wanted_ms.max(now_ms) + 1);
        self.armed.insert(key, fire_ms);
        fire_ms
    }

    /// Disarms a queue's timer and returns true if it is due now; false for a superseded timer.
    pub(crate) fn fire(&mut self, key: RecordKey, now_ms: Ms) -> bool {
        let fires = self.armed.get(&key) == Some(&now_ms);
        if fires {
            self.armed.remove(&key);
        }
        fires
    }

    /// Returns the time at which a queue's timer fires.
    pub fn armed_ms(&self, key: RecordKey) -> Option<Ms> {
        self.armed.get(&key).copied()
    }

    /// Drops all timers on a broker stop.
    pub(crate) fn clear(&mut self) {
        self.origin_ms = None;
        self.armed.clear();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::ids::{BrokerId, GroupId, MessageQueue, TopicId};

    fn key() -> RecordKey {
        (GroupId(0), MessageQueue { topic: TopicId(2), broker: BrokerId(0), id: 0 })
    }

    #[test]
    fn a_timer_fires_at_the_first_tick_strictly_after() {
        let at = |origin_ms, wanted_ms| {
            let mut wheel =
                LockFreeWheel { origin_ms: Some(origin_ms), ..LockFreeWheel::default() };
            wheel.arm(key(), wanted_ms, wanted_ms, 100)
        };
        assert_eq!((at(0, 1_234), at(0, 1_300), at(1_000, 31_000)), (1_300, 1_400, 31_100));
    }

    #[test]
    fn a_new_timer_replaces_the_old_one() {
        let mut wheel = LockFreeWheel::default();
        assert_eq!(wheel.arm(key(), 3_000, 1_000, 100), 3_100);
        assert_eq!(wheel.arm(key(), 1_000, 1_050, 100), 1_100);
        assert!(!wheel.fire(key(), 3_100) && wheel.fire(key(), 1_100) && !wheel.fire(key(), 1_100));
    }
}
