//! Retry rules for failed messages: back-off, attempt limits, and the destination of a send-back.
//! Pure functions.

mod policy;
mod send_back;

pub use policy::{
    CustomizedRetryPolicy, ExponentialRetryPolicy, GroupRetryPolicy, PolicyKind, RetryPolicy,
};
pub(crate) use send_back::RetrySend;
pub(crate) use send_back::dead_letter_level;
pub use send_back::{Landing, SendBack, limit_makes_dead_letters};
pub(crate) use send_back::{orderly_header, retry_topic_landing, send_back};

use crate::base::ids::Ms;
use crate::base::listener::{ListenerKind, Outcome};
use crate::model::Model;

/// `maxReconsumeTimes` that leaves the limit to the listener kind.
pub(crate) const MAX_RECONSUME_TIMES_DEFAULT: i32 = -1;

/// Returns a classic consumer's effective retry limit. -1 means unlimited (2 147 483 647) for an
/// orderly listener and 16 for a concurrent one, whatever the group's `retryMaxTimes`. Source:
/// `ConsumeMessageOrderlyService.getMaxReconsumeTimes`, `DefaultMQPushConsumerImpl`.
pub(crate) fn max_reconsume_times(listener: ListenerKind, setting: i32) -> i32 {
    match (setting, listener) {
        (MAX_RECONSUME_TIMES_DEFAULT, ListenerKind::Orderly) => i32::MAX,
        (MAX_RECONSUME_TIMES_DEFAULT, ListenerKind::Concurrent) => 16,
        _ => setting,
    }
}

/// Returns the suspend time in ms after a failed ordered message. `asked_ms` comes from the
/// listener's context (-1: not set), `default_ms` is the consumer's
/// `suspendCurrentQueueTimeMillis`. Source:
/// `ConsumeMessageOrderlyService.submitConsumeRequestLater`.
pub fn suspend_ms(model: &Model, asked_ms: Ms, default_ms: Ms) -> Ms {
    let wanted = if asked_ms == -1 { default_ms } else { asked_ms };
    wanted.min(model.suspend_max_ms).max(model.suspend_min_ms)
}

/// Returns the result that an orderly client reports for a direct consume request from the admin
/// tool. Source: `ConsumeMessageOrderlyService.consumeMessageDirectly`, `CMResult`.
pub fn direct_result(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Success => "CR_SUCCESS",
        Outcome::Later => "CR_LATER",
        Outcome::Commit => "CR_COMMIT",
        Outcome::Rollback => "CR_ROLLBACK",
        Outcome::Null => "CR_RETURN_NULL",
        Outcome::Exception => "CR_THROW_EXCEPTION",
    }
}

/// Attempts of a gRPC consumer: the first delivery and the group's `retryMaxTimes`. Source: proxy
/// `GrpcClientSettingsManager`.
pub fn max_attempts(retry_max_times: i32) -> i32 {
    retry_max_times.saturating_add(1)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::Version;

    #[test]
    fn orderly_retries_for_ever_by_default() {
        assert_eq!(max_reconsume_times(ListenerKind::Orderly, -1), 2_147_483_647);
        assert_eq!(max_reconsume_times(ListenerKind::Concurrent, -1), 16);
        assert_eq!(max_reconsume_times(ListenerKind::Orderly, 3), 3);
    }

    #[test]
    fn the_pause_is_clamped() {
        let model = Model::of(Version(5, 3, 3));
        let pauses = [-1, 0, 5, 45_000, 2_000].map(|asked| suspend_ms(&model, asked, 1_000));
        assert_eq!(pauses, [1_000, 10, 10, 30_000, 2_000]);
    }

    #[test]
    fn a_limit_of_n_means_one_more_attempt() {
        assert_eq!((max_attempts(3), max_attempts(16)), (4, 17));
    }
}
