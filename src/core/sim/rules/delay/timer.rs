//! Arbitrary-time messages (5.x): `TIMER_*` properties, the wheel's slots, the proxy's limit.

use crate::base::ids::Ms;
use crate::model::{Model, Version};

/// Remoting code for an illegal message, including one scheduled too far ahead.
pub const MESSAGE_ILLEGAL: i32 = 13;
/// gRPC code of a delivery time that the proxy refuses.
pub const ILLEGAL_DELIVERY_TIME: i32 = 40012;

/// The delivery timing of a message with a delivery time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timing {
    /// Stored in its own queue at once.
    Immediate,
    /// Stored in the timer wheel.
    Wheel {
        /// The requested delivery time.
        deliver_ms: Ms,
        /// The wheel's slot.
        slot_ms: Ms,
    },
    /// Refused: too far ahead (WHEEL_TIMER_MSG_ILLEGAL, code
    /// [`MESSAGE_ILLEGAL`]).
    Illegal,
}

impl Timing {
    /// The timing of a message without delay level whose delivery time is `deliver_ms`.
    pub(crate) fn at(model: &Model, now_ms: Ms, deliver_ms: Ms) -> Self {
        if !has_timers(model) || deliver_ms <= now_ms {
            Self::Immediate
        } else if deliver_ms - now_ms > model.timer_max_delay_ms {
            Self::Illegal
        } else {
            Self::Wheel { deliver_ms, slot_ms: timer_slot_ms(deliver_ms, model.timer_precision_ms) }
        }
    }
}

/// Whether the broker knows `TIMER_*` properties. 4.x has no timer store (`CommitLog.asyncPutMessage`
/// reads the delay level only): such a message is stored at once, like any other.
fn has_timers(model: &Model) -> bool {
    model.version >= Version(5, 0, 0)
}

/// The slot of a delivery time: rounded down to the precision, and one slot earlier when the time is
/// a multiple of it. Source: `HookUtils.transformTimerMessage`.
pub fn timer_slot_ms(deliver_ms: Ms, precision_ms: Ms) -> Ms {
    let precision = precision_ms.max(1);
    if deliver_ms % precision == 0 {
        deliver_ms - precision
    } else {
        deliver_ms / precision * precision
    }
}

/// Returns the earliest time at which the wheel delivers a message: the first multiple of the
/// precision at or after its delivery time. A slot fires when the rounded-down clock is past it.
/// Source: `TimerMessageStore.dequeue`.
pub fn timer_delivery_ms(deliver_ms: Ms, precision_ms: Ms) -> Ms {
    timer_slot_ms(deliver_ms, precision_ms) + precision_ms.max(1)
}

/// Whether the proxy lets a delivery time through; if not it answers [`ILLEGAL_DELIVERY_TIME`].
/// `max_delay_ms` is its `maxDelayTimeMills`; 0 means no limit. Source: proxy
/// `SendMessageActivity.validateDelayTime`.
pub(crate) fn proxy_accepts_delivery_time(now_ms: Ms, deliver_ms: Ms, max_delay_ms: Ms) -> bool {
    max_delay_ms <= 0 || deliver_ms.saturating_sub(now_ms) <= max_delay_ms
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::Version;

    #[test]
    fn a_slot_fires_at_the_first_whole_second() {
        assert_eq!((timer_slot_ms(5_300, 1_000), timer_delivery_ms(5_300, 1_000)), (5_000, 6_000));
        assert_eq!((timer_slot_ms(5_000, 1_000), timer_delivery_ms(5_000, 1_000)), (4_000, 5_000));
    }

    #[test]
    fn past_is_immediate_and_far_is_illegal() {
        let model = Model::of(Version(5, 3, 3));
        let last = Timing::Wheel { deliver_ms: 259_200_000, slot_ms: 259_199_000 };

        assert_eq!(Timing::at(&model, 100, 100), Timing::Immediate);
        assert_eq!(Timing::at(&model, 0, 259_200_000), last);
        assert_eq!(Timing::at(&model, 0, 259_201_000), Timing::Illegal);
    }

    #[test]
    fn a_4_x_broker_knows_levels_only() {
        let model = Model::of(Version(4, 9, 8));
        assert_eq!(Timing::at(&model, 0, 5_000), Timing::Immediate);
    }

    #[test]
    fn the_proxy_accepts_delays_up_to_one_day() {
        assert!(proxy_accepts_delivery_time(0, 86_400_000, 86_400_000));
        assert!(!proxy_accepts_delivery_time(0, 86_400_001, 86_400_000));
        assert!(proxy_accepts_delivery_time(0, 86_400_001, 0));
    }
}
