//! Retries inside one listener call, as Spring Cloud Stream's `RetryTemplate` makes them. The thread
//! and the queue's consume lock are held throughout, and RocketMQ sees only the last result.

use std::collections::{BTreeMap, BTreeSet};

use super::Client;
use crate::base::ids::Ms;
use crate::base::listener::Outcome;
use crate::protocol::event::ClientTimer;
use crate::runtime::shared::Shared;

/// The back-off doubles between these bounds. Source: Spring Cloud Stream's `ConsumerProperties`.
const BACK_OFF_INITIAL_MS: Ms = 1_000;
const BACK_OFF_MAX_MS: Ms = 10_000;

/// The calls that are being retried.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct ListenerRetries {
    /// The number of failed attempts within each call.
    failures: BTreeMap<u32, u32>,
    /// The calls that are between two attempts.
    backing_off: BTreeSet<u32>,
}

impl ListenerRetries {
    /// Ends a call's back-off, and returns the number of its failed attempts.
    pub(super) fn begin_attempt(&mut self, call: u32) -> u32 {
        self.backing_off.remove(&call);
        self.failures.get(&call).copied().unwrap_or(0)
    }

    /// Forgets a call. Returns whether it was between two attempts.
    pub(super) fn cancel(&mut self, call: u32) -> bool {
        self.failures.remove(&call);
        self.backing_off.remove(&call)
    }
}

impl Client {
    /// Schedules another attempt of the call at `index`, whose attempt has just ended. Returns false
    /// if the call returns instead.
    pub(super) fn retry_in_listener(&mut self, shared: &mut Shared, index: usize) -> bool {
        let call = &mut self.calls[index];
        let failures = self.retries.failures.remove(&call.number).unwrap_or(0) + 1;
        let has_failed =
            matches!(call.outcome, Outcome::Later | Outcome::Null | Outcome::Exception);
        if !has_failed || failures >= shared.names.listener_options(self.group).max_attempts.into()
        {
            return false;
        }
        let back_off_ms = (BACK_OFF_INITIAL_MS << (failures - 1).min(4)).min(BACK_OFF_MAX_MS);
        call.until_ms = shared.now_ms + back_off_ms;
        let call = call.number;
        self.retries.failures.insert(call, failures);
        self.retries.backing_off.insert(call);
        shared.after(back_off_ms, self.timer(ClientTimer::NextAttempt { call }));
        true
    }
}
