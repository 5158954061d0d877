//! Access to constants by name: units, legal ranges and overrides.

use super::constants::MEANINGS;
use super::{CONSTANTS, Model, NEVER, Version};

/// A named constant and its location in RocketMQ's source.
pub struct Constant {
    /// The name, as RocketMQ spells it where it has one.
    pub name: &'static str,
    /// Class (and method) in RocketMQ's source.
    pub source: &'static str,
    pub(super) unit: Unit,
    pub(super) get: fn(&Model) -> i64,
    pub(super) set: fn(&mut Model, i64),
}

/// The unit of a constant in RocketMQ's configuration. [`Model`] uses the same unit unless noted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// Milliseconds.
    Milliseconds,
    /// Seconds. The model holds milliseconds.
    Seconds,
    /// Minutes. The model holds milliseconds.
    Minutes,
    /// Hours.
    Hours,
    /// Bytes.
    Bytes,
    /// Bytes. The model holds mebibytes.
    BytesInWholeMebibytes,
    /// Mebibytes.
    Mebibytes,
    /// Percent.
    Percent,
    /// A count or a code.
    Number,
    /// 1 for true, 0 for false.
    Switch,
}

/// The maximum size of a 4.x consumer's thread pool. The pool's task queue is unbounded, so it never
/// grows beyond `consumeThreadMin`. Source: the constructors of `ConsumeMessageOrderlyService` and
/// `ConsumeMessageConcurrentlyService`.
pub const THREAD_MAX: &str = "consumeThreadMax";

/// Further names that can be set, each with the constant that it affects.
pub const ALIASES: &[(&str, &str)] =
    &[("CHANNEL_EXPIRED_TIMEOUT", "channelExpiredTimeout"), (THREAD_MAX, "consumeThreadMin")];

/// Maximum value of a constant: 1 000 days in ms, which also covers every count and size. Sums of a
/// few constants and the clock cannot overflow 64 bits.
pub const CONSTANT_MAX: i64 = 86_400_000_000;

/// Constants that accept [`NEVER`], mostly meaning "disabled" or "decided by the default rule".
const MAY_BE_NEVER: [&str; 9] = [
    "retryMaxTimes",
    "UNLOCK_DELAY_TIME_MILLS",
    "rocketmq.client.unlockDelayTimeMills",
    "rebalanceLater",
    "renewSliceTimeMillis",
    "renewMaxTimeMillis",
    "topicRouteServiceCacheExpiredSeconds",
    "checkInMemByConsumeOffset",
    "randomQ",
];

/// Periods, retry delays and batch sizes. With 0, a task would repeat forever without advancing
/// virtual time.
const AT_LEAST_ONE: [&str; 49] = [
    "rocketmq.client.rebalance.lockInterval",
    "rocketmq.client.rebalance.waitInterval",
    "pullTimeDelayMillsWhenException",
    "PULL_TIME_DELAY_MILLS_WHEN_CACHE_FLOW_CONTROL",
    "pullBatchSize",
    "BROKER_SUSPEND_MAX_TIME_MILLIS",
    "longPollingCheck",
    "suspendTimeMin",
    "tryLockLaterAndReconsume",
    "tryLockLaterAndReconsumeInLoop",
    "submitConsumeRequestLaterRefused",
    "consumeThreadMin",
    "persistConsumerOffsetInterval",
    "heartbeatBrokerInterval",
    "pollNameServerInterval",
    "scanExceptionChannel",
    "flushConsumerOffsetInterval",
    "flushDelayOffsetInterval",
    "DELAY_FOR_A_WHILE",
    "timerPrecisionMs",
    "timerPutMessageThreadNum",
    "timerFlushIntervalMs",
    "submitConsumeRequestLater",
    "mappedFileSizeCommitLog",
    "cleanResourceInterval",
    "diskCheckInterval",
    "consumeTimeout",
    "registerNameServerPeriod",
    "scanNotActiveBrokerInterval",
    "haHousekeepingInterval",
    "transactionCheckInterval",
    "flushIntervalCommitLog",
    "renewSchedulePeriodMillis",
    "popLongPollingScan",
    "TIMER_TICK_MS",
    "reviveScanSleep",
    "persistConsumerOrderInfo",
    "MAX_MSG_NUMS_FOR_POP_REQUEST",
    "HEART_BEAT_PERIOD",
    "scanAssignmentsPeriod",
    "SYNC_SETTINGS_PERIOD",
    "receiveBatchSize",
    "RECEIVING_FAILURE_BACKOFF_DELAY",
    "RECEIVING_FLOW_CONTROL_BACKOFF_DELAY",
    "ACK_MESSAGE_FAILURE_BACKOFF_DELAY",
    "consumptionThreadCount",
    "waitingReceiveRequestFinished",
    "defaultInvisibleTimeMills",
    "grpcClientConsumerMaxLongPollingTimeoutMillis",
];

/// Error returned by [`Model::set_constant`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NotSet {
    /// No constant has that name.
    Unknown,
    /// The value is out of range.
    OutOfRange {
        /// Name of the constant.
        name: &'static str,
        /// Smallest legal value; [`NEVER`] where that is legal.
        least: i64,
        /// Greatest legal value.
        most: i64,
    },
}

impl Constant {
    /// Looks up a constant by its name or by one of the [`ALIASES`].
    pub fn named(name: &str) -> Option<&'static Self> {
        let name = ALIASES.iter().find(|(alias, _)| *alias == name).map_or(name, |(_, own)| own);
        CONSTANTS.iter().find(|constant| constant.name == name)
    }

    /// Returns the unit that RocketMQ's configuration uses.
    pub fn unit(&self) -> Unit {
        self.unit
    }

    /// Returns the English description.
    pub fn meaning(&self) -> &'static str {
        let index = CONSTANTS.iter().position(|constant| constant.name == self.name);
        index.map_or("", |index| MEANINGS[index].trim_start())
    }

    /// Returns the limits to which a release silently adjusts the value, if it has any. Source:
    /// `DefaultMessageStore.CleanCommitLogService`, `MessageStoreConfig.getDiskMaxUsedSpaceRatio`,
    /// `BrokerController.start`.
    pub fn clamp(&self, version: Version) -> Option<(i64, i64)> {
        match self.name {
            "diskSpaceWarningLevelRatio" if version >= Version(5, 0, 0) => Some((35, 90)),
            "diskSpaceCleanForciblyRatio" if version >= Version(5, 0, 0) => Some((30, 85)),
            "diskMaxUsedSpaceRatio" => Some((10, 95)),
            "registerNameServerPeriod" => Some((10_000, 60_000)),
            _ => None,
        }
    }

    /// Stores a value as the model's release would apply it.
    pub(super) fn apply(&self, model: &mut Model, value: i64) {
        let clamped = self.clamp(model.version).map(|(least, most)| value.clamp(least, most));
        (self.set)(model, clamped.unwrap_or(value));
    }

    /// Smallest and greatest legal value; ratios are in percent.
    pub(crate) fn range(&self) -> (i64, i64) {
        let least = match self.name {
            name if MAY_BE_NEVER.contains(&name) => NEVER,
            name if AT_LEAST_ONE.contains(&name) => 1,
            _ => 0,
        };
        let most = match self.name {
            name if name.ends_with("Ratio") => 100,
            // With a margin above the shortest poll, every request would wake as soon as it is
            // parked.
            "popLongPollingAhead" => 1_000,
            // Limits enforced by DefaultMQPushConsumerImpl.checkConfig.
            "pullBatchSize" | "pullThresholdSizeForQueue" => 1_024,
            "pullThresholdForQueue" | "consumeConcurrentlyMaxSpan" => 65_535,
            _ => CONSTANT_MAX,
        };
        (least, most)
    }
}

impl Model {
    /// Sets a constant by name, in the unit of its field. A value that RocketMQ would adjust is
    /// adjusted likewise (see [`Constant::clamp`]), and [`THREAD_MAX`] can only shrink the pool.
    ///
    /// # Errors
    /// No constant has that name, or the value is out of range.
    pub fn set_constant(&mut self, name: &str, value: i64) -> Result<(), NotSet> {
        let constant = Constant::named(name).ok_or(NotSet::Unknown)?;
        let (least, most) = constant.range();
        if !(least..=most).contains(&value) {
            let alias = ALIASES.iter().find(|(alias, _)| *alias == name);
            let name = alias.map_or(constant.name, |(alias, _)| alias);
            return Err(NotSet::OutOfRange { name, least, most });
        }
        let limit = if name == THREAD_MAX { self.consume_threads } else { value };
        constant.apply(self, value.min(limit));
        Ok(())
    }

    /// Reads a constant by its name, in the unit of its field.
    pub fn constant(&self, name: &str) -> Option<i64> {
        Constant::named(name).map(|constant| (constant.get)(self))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::Blocking;

    #[test]
    fn constants_have_bounds_and_every_release_keeps_them() {
        let named = |name: &&&str| CONSTANTS.iter().any(|c| c.name == **name);
        assert_eq!(MAY_BE_NEVER.iter().filter(named).count(), MAY_BE_NEVER.len());
        assert_eq!(AT_LEAST_ONE.iter().filter(named).count(), AT_LEAST_ONE.len());
        for release in ["4.4", "4.9", "5.0.0", "5.1", "5.2.0", "5.3", "5.5", "documents"] {
            let model = Model::named(release).expect(release);
            for constant in CONSTANTS {
                let (least, most) = constant.range();
                let value = (constant.get)(&model);
                assert!((least..=most).contains(&value), "{release}: {}", constant.name);
            }
        }
    }

    #[test]
    fn overrides_survive_a_change_of_release() {
        let mut model = Model { blocking: Blocking::MessageGroup, ..Model::of(Version(5, 0, 0)) };
        model.pull_batch_size = 7;
        let expected = Model {
            blocking: Blocking::MessageGroup,
            pull_batch_size: 7,
            ..Model::of(Version(5, 1, 4))
        };
        assert_eq!(model.at_release(Version(5, 1, 4)), expected);
        assert_ne!(
            model.at_release(Version(5, 1, 4)).renew_slice_time_ms,
            model.renew_slice_time_ms
        );
    }

    #[test]
    fn a_value_outside_the_bounds_changes_nothing() {
        let mut model = Model::base();
        assert_eq!(model.set_constant("nothing", 1), Err(NotSet::Unknown));
        for (name, value) in [
            ("pullBatchSize", 0),
            ("rocketmq.client.rebalance.lockInterval", NEVER),
            ("rocketmq.client.rebalance.lockInterval", i64::MAX),
            ("rebalanceLater", NEVER - 1),
            ("accessMessageInMemoryMaxRatio", 101),
        ] {
            assert!(
                matches!(model.set_constant(name, value), Err(NotSet::OutOfRange { .. })),
                "{name}"
            );
        }
        assert_eq!(model, Model::base());
        assert_eq!(model.set_constant("rebalanceLater", NEVER), Ok(()));
        assert_eq!(model.rebalance_later_ms, NEVER);
    }

    #[test]
    fn the_maximum_thread_count_only_limits_the_pool() {
        let mut model = Model::base();
        for (name, value, threads) in
            [(THREAD_MAX, 64, 20), ("consumeThreadMin", 64, 64), (THREAD_MAX, 8, 8)]
        {
            assert_eq!(model.set_constant(name, value), Ok(()));
            assert_eq!(model.consume_threads, threads, "{name} {value}");
        }
    }

    #[test]
    fn a_value_is_clamped_in_the_releases_that_clamp_it() {
        let mut old = Model::of(Version(4, 9, 8));
        assert_eq!(old.set_constant("diskSpaceWarningLevelRatio", 95), Ok(()));
        assert_eq!(old.disk_space_warning_level_ratio_percent, 95);
        assert_eq!(old.at_release(Version(5, 0, 0)).disk_space_warning_level_ratio_percent, 90);
        assert_eq!(old.set_constant("registerNameServerPeriod", 1_000), Ok(()));
        assert_eq!(old.register_name_server_period_ms, 10_000);
    }
}
