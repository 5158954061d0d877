//! The modelled releases and the differences between them.

use super::{Blocking, CONSTANTS, Model, NEVER, Version};

/// The modelled release series, oldest first, each as its first and last release.
const SERIES: [(Version, Version); 11] = [
    (Version(4, 4, 0), Version(4, 4, 0)),
    (Version(4, 5, 0), Version(4, 5, 2)),
    (Version(4, 6, 0), Version(4, 6, 1)),
    (Version(4, 7, 0), Version(4, 7, 1)),
    (Version(4, 8, 0), Version(4, 8, 0)),
    (Version(4, 9, 0), Version(4, 9, 8)),
    (Version(5, 0, 0), Version(5, 0, 0)),
    (Version(5, 1, 0), Version(5, 1, 4)),
    (Version(5, 2, 0), Version(5, 2, 0)),
    (Version(5, 3, 0), Version(5, 3, 3)),
    (NEWEST, NEWEST),
];

const NEWEST: Version = Version(5, 5, 0);

/// The release of `rocketmq-client-java` that gRPC clients follow, in every model.
pub const GRPC_CLIENT: Version = Version(5, 2, 1);

impl Version {
    /// Returns the release that is simulated for this one: itself if it is modelled, 5.5.0 for any
    /// release after 5.3.3, and otherwise the nearest older one, or the oldest.
    #[must_use]
    pub fn simulated(self) -> Self {
        if self > Version(5, 3, 3) {
            return NEWEST;
        }
        let series = SERIES.iter().rfind(|(first, _)| *first <= self);
        series.map_or(SERIES[0].0, |(_, last)| self.min(*last))
    }
}

impl Model {
    /// The behaviour of one release. One that is not modelled behaves as [`Version::simulated`].
    pub fn of(version: Version) -> Self {
        let mut m = Self { version, ..Self::base() };
        if version > Version(5, 3, 3) {
            m.pop_revive_notifies = 1;
        }
        if version < Version(5, 3, 2) {
            m.pop_force_notify_interval = 0;
            m.timer_put_attempts = 0;
            m.illegal_queue_code = 1;
        }
        if version < Version(5, 1, 1) {
            m.time_search_lower_bound = 0;
        }
        if version < Version(5, 3, 1) {
            m.pop_notify_after_parking = 0;
            m.pop_rest_of_blocked = 1;
            m.pop_from_retry_mod_five = 1;
        }
        if version < Version(5, 3, 0) {
            m.pop_arrival_filter = 0;
        }
        if version < Version(5, 1, 4) {
            m.proxy_handle_by_place = 0;
            m.proxy_passes_attempt_id = 0;
            m.init_pop_offset_by_check_msg_in_mem = 0;
            m.proxy_cache_expire_ms = NEVER;
        }
        if version < Version(5, 1, 2) {
            m.assignment_each_queue = 0;
        }
        if version < Version(5, 1, 1) {
            m.transaction_check_interval_ms = 60_000;
            m.renew_slice_time_ms = 60_000;
            m.renew_max_time_ms = NEVER;
        }
        if version < Version(5, 1, 0) {
            m.transaction_op_batch_interval_ms = 0;
            m.grpc_min_long_polling_ms = 0;
            m.grpc_max_long_polling_ms = 30_000;
            m.enable_notify_after_pop_order_lock_release = 0;
        }
        if version < Version(5, 2, 0) {
            m.pop_revive_notifies = 1;
            m.use_server_side_reset_offset = 0;
            m.rebalance_min_interval_ms = 0;
            m.release_wait_ms = 1_000;
            m.force_unlock_after_ms = NEVER;
            m.delayed_unlock_ms = 20_000;
            m.offset_illegal_delay_ms = 10_000;
        }
        if version < Version(5, 0, 0) {
            m.rebalance_later_ms = NEVER;
            m.first_pull_delay_ms = 0;
            m.renew_dropped = 1;
            m.scan_not_active_broker_initial_ms = 5_000;
            m.scan_not_active_broker_interval_ms = 10_000;
        }
        if version < Version(4, 9, 3) {
            m.slave_timeout_ms = 5_000;
            m.delay_countdown = 1;
        }
        if version < Version(4, 9, 1) {
            m.close_socket_if_timeout = 0;
        }
        if version < Version(4, 6, 0) {
            m.pull_time_delay_when_exception_ms = 3_000;
        }
        m
    }

    /// The model that a scenario names: a release series such as `5.3` for its last modelled
    /// release, an exact 4.x or 5.x release such as `5.0.0`, or `documents`. None for anything else.
    pub fn named(name: &str) -> Option<Self> {
        if name == "documents" {
            return Some(Self { blocking: Blocking::MessageGroup, ..Self::base() });
        }
        let parts: Vec<u8> =
            name.split('.').map(|part| part.parse::<u8>().ok()).collect::<Option<_>>()?;
        Some(Self::of(match parts[..] {
            [major @ 4..=5, minor, patch] => Version(major, minor, patch),
            [major @ 4..=5, minor] => {
                let first = Version(major, minor, 0);
                SERIES.iter().find(|series| series.0 == first).map_or(first, |series| series.1)
            }
            _ => return None,
        }))
    }

    /// Returns this model for another release, keeping the constants that were overridden.
    #[must_use]
    pub fn at_release(&self, version: Version) -> Self {
        let (was, mut other) = (Self::of(self.version), Self::of(version));
        other.blocking = self.blocking;
        for constant in CONSTANTS {
            let own = (constant.get)(self);
            if own != (constant.get)(&was) {
                constant.apply(&mut other, own);
            }
        }
        other
    }

    /// Whether the proxy renews the invisible time of a gRPC push consumer's messages. In 5.1.4 to
    /// 5.3.3 nothing starts `DefaultReceiptHandleManager`, so its scan never runs.
    pub fn proxy_renews(&self) -> bool {
        !(Version(5, 1, 4)..=Version(5, 3, 3)).contains(&self.version)
    }

    /// Whether the proxy converts a delivery time to a delay level (`ProxyConfig.useDelayLevel`,
    /// true by default before 5.1.1).
    pub(crate) fn proxy_uses_delay_levels(&self) -> bool {
        self.version < Version(5, 1, 1)
    }

    /// Whether a POP reads a topic's queues in descending order (`BrokerConfig.priorityOrderAsc`,
    /// `PopMessageProcessor.popMsgFromTopic`).
    pub(crate) fn pops_queues_in_reverse(&self) -> bool {
        self.version > Version(5, 3, 3)
    }

    /// Whether `SelectMessageQueueByHash` takes the absolute value before the remainder, and so
    /// fails for the hash `i32::MIN`.
    pub(crate) fn hash_selector_takes_abs_first(&self) -> bool {
        self.version < Version(4, 8, 0)
    }

    /// Whether a starting broker limits each delay level's progress to the end of its queue
    /// (`ScheduleMessageService.correctDelayOffset`).
    pub(crate) fn corrects_delay_offsets(&self) -> bool {
        self.version >= Version(4, 9, 2)
    }

    /// Whether a dead-letter topic is created with read permission (`SendMessageProcessor`).
    pub(crate) fn creates_readable_dead_letter_topics(&self) -> bool {
        self.version >= Version(4, 9, 2)
    }

    /// Whether a rebalance records the lock that it took. Otherwise only the next renewal does.
    pub fn rebalance_records_locks(&self) -> bool {
        self.version >= Version(4, 9, 5)
    }

    /// Whether an orderly consumer needs a queue's lock to start in broadcasting mode too.
    pub fn locks_when_broadcasting(&self) -> bool {
        self.version < Version(5, 3, 2)
    }

    /// Whether a task separate from the cleaner checks for a full disk
    /// (`DefaultMessageStore.addScheduleTask`).
    pub(crate) fn has_disk_check_task(&self) -> bool {
        (Version(4, 7, 1)..Version(5, 0, 0)).contains(&self.version)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_series_names_its_last_modelled_release() {
        let version = |name| Model::named(name).map(|model| model.version.to_string());
        for (name, release) in
            [("4.9", "4.9.8"), ("5.2", "5.2.0"), ("5.3", "5.3.3"), ("5.5", "5.5.0")]
        {
            assert_eq!(version(name).as_deref(), Some(release));
        }
        assert_eq!(
            ["5", "6.0", "3.2.6", "5.3.3.1", "5.x", "5.3.", ""].map(version),
            [const { None }; 7]
        );
    }

    #[test]
    fn a_release_that_is_not_modelled_behaves_as_the_one_simulated() {
        let behaviour = |model: Model| {
            let gates = [
                model.proxy_renews(),
                model.proxy_uses_delay_levels(),
                model.pops_queues_in_reverse(),
                model.hash_selector_takes_abs_first(),
                model.has_disk_check_task(),
            ];
            (gates, Model { version: NEWEST, ..model })
        };
        for (written, simulated) in [
            (Version(4, 0, 0), Version(4, 4, 0)),
            (Version(4, 10, 0), Version(4, 9, 8)),
            (Version(5, 1, 3), Version(5, 1, 3)),
            (Version(5, 1, 9), Version(5, 1, 4)),
            (Version(5, 4, 0), NEWEST),
            (Version(5, 99, 7), NEWEST),
        ] {
            assert_eq!(written.simulated(), simulated);
            assert_eq!(behaviour(Model::of(written)), behaviour(Model::of(simulated)), "{written}");
        }
    }
}
