//! The constants whose names do not occur in RocketMQ.

use super::Constant;

/// Names for values that RocketMQ hard-codes without naming them.
const LOCKSTEP_NAMES: [&str; 40] = [
    "lockRenewalInitialDelay",
    "tryLockTimeout",
    "lockAllIncludesDropped",
    "offsetIllegalDelay",
    "longPollingCheck",
    "suspendTimeMin",
    "suspendTimeMax",
    "tryLockLaterAndReconsumeInLoop",
    "submitConsumeRequestLaterRefused",
    "persistConsumerOffsetInitialDelay",
    "heartbeatInitialDelay",
    "pollNameServerInitialDelay",
    "flushConsumerOffsetInitialDelay",
    "deliverDelayedMessageTimerTaskCountdown",
    "timerPutAttempts",
    "cleanResourceInitialDelay",
    "diskCheckInitialDelay",
    "diskCheckInterval",
    "startTimeOfDay",
    "resetOffsetPause",
    "cleanExpiredMsgLoop",
    "cleanExpiredMsgLevel",
    "registerBrokerInitialDelay",
    "scanNotActiveBrokerInitial",
    "multiMessageKeepsGroup",
    "popLongPollingScan",
    "popLongPollingAhead",
    "notifyMessageArrivingFilter",
    "notifyAfterPolling",
    "restNumOfBlockedQueue",
    "notifyAfterRevive",
    "needRetryModFive",
    "reviveScanSleep",
    "persistConsumerOrderInfo",
    "genAssignments",
    "scanAssignmentsInitialDelay",
    "scanAssignmentsPeriod",
    "updateRouteInitialDelay",
    "attemptIdKept",
    "shutDownPause",
];

impl Constant {
    /// Returns whether the name is Lockstep's own, so that no real deployment can set it.
    pub fn has_lockstep_name(&self) -> bool {
        LOCKSTEP_NAMES.contains(&self.name)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_listed_name_is_a_constant() {
        for name in LOCKSTEP_NAMES {
            assert!(Constant::named(name).is_some_and(Constant::has_lockstep_name), "{name}");
        }
    }
}
