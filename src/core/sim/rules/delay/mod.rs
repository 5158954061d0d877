//! Delay levels and arbitrary-time messages: the level table, the polling schedule of a level's
//! task, and the timing properties of a message. Pure functions used by the broker.

mod timer;

pub(crate) use timer::proxy_accepts_delivery_time;
pub use timer::{ILLEGAL_DELIVERY_TIME, MESSAGE_ILLEGAL, Timing, timer_delivery_ms, timer_slot_ms};

use crate::base::ids::Ms;
use crate::model::Model;

/// `messageDelayLevel` as shipped: 18 levels. Source: `MessageStoreConfig`.
pub const DEFAULT_DELAY_LEVELS: &str = "1s 5s 10s 30s 1m 2m 3m 4m 5m 6m 7m 8m 9m 10m 20m 30m 1h 2h";

/// Delay of a level that the table does not have, in ms.
/// Source: `ScheduleMessageService.computeDeliverTimestamp`.
const UNKNOWN_LEVEL_DELAY_MS: Ms = 1_000;

/// The delays of the levels, numbered from 1. Source: `ScheduleMessageService.parseDelayLevel`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DelayTable {
    delays_ms: Vec<Ms>,
    max_level: i32,
}

/// A level string that a broker cannot start with (HEAD ends with exit code -3; 4.9.8 fails to load
/// its store).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DelayTableError {
    /// The token that could not be read; empty for two blanks in a row.
    pub token: String,
    /// The table parsed so far. Its highest level includes the failing token, unless that is empty.
    pub parsed: DelayTable,
}

impl Default for DelayTable {
    /// The 18 levels of [`DEFAULT_DELAY_LEVELS`].
    fn default() -> Self {
        match Self::parse(DEFAULT_DELAY_LEVELS) {
            Ok(table) => table,
            Err(error) => error.parsed,
        }
    }
}

impl DelayTable {
    /// Reads a level string: tokens between single blanks, each a signed whole number and one of
    /// `s`, `m`, `h`, `d`. Blanks at the end are ignored, as Java's `split` does. A negative number
    /// is accepted and means "due at once".
    ///
    /// # Errors
    /// The first token that cannot be read: unknown or missing unit, fraction, upper case, empty.
    pub fn parse(config: &str) -> Result<Self, DelayTableError> {
        let mut table = Self { delays_ms: Vec::new(), max_level: 0 };
        // Java drops empty strings at the end, but an empty input stays one empty token.
        let kept = if config.is_empty() { config } else { config.trim_end_matches(' ') };
        if kept.is_empty() && !config.is_empty() {
            return Ok(table);
        }
        for token in kept.split(' ') {
            if !token.is_empty() {
                table.max_level += 1;
            }
            match delay_of(token) {
                Some(delay_ms) => table.delays_ms.push(delay_ms),
                None => return Err(DelayTableError { token: token.to_owned(), parsed: table }),
            }
        }
        Ok(table)
    }

    /// The highest level.
    pub fn max_level(&self) -> i32 {
        self.max_level
    }

    /// The levels that have a delay, from 1 on, in ms.
    pub fn delays_ms(&self) -> &[Ms] {
        &self.delays_ms
    }

    /// The delay of a level in ms; `None` when the table has no such level.
    pub fn delay_ms(&self, level: i32) -> Option<Ms> {
        usize::try_from(level)
            .ok()?
            .checked_sub(1)
            .and_then(|index| self.delays_ms.get(index))
            .copied()
    }

    /// The level that a message with this level is stored under: `None` for an ordinary message
    /// (level 0 or less), the highest level for anything above it.
    /// Source: `HookUtils.handleScheduleMessage`.
    pub fn clamp(&self, level: i32) -> Option<i32> {
        (level > 0).then(|| level.min(self.max_level))
    }

    /// Returns the due time of a message stored at `store_ms`. An unknown level counts as 1 s.
    /// Source: `ScheduleMessageService.computeDeliverTimestamp`.
    pub fn deliver_timestamp(&self, level: i32, store_ms: Ms) -> Ms {
        self.delay_ms(level).unwrap_or(UNKNOWN_LEVEL_DELAY_MS).saturating_add(store_ms)
    }

    /// Returns the effective due time: `due_ms`, or `now_ms` if `due_ms` is further ahead than the
    /// level's delay (the clock moved back, or the table was shortened). Source:
    /// `ScheduleMessageService.correctDeliverTimestamp`.
    pub(crate) fn corrected_due(&self, due_ms: Ms, now_ms: Ms, level: i32) -> Ms {
        if due_ms > self.deliver_timestamp(level, now_ms) { now_ms } else { due_ms }
    }

    /// Maps an interval to a delay level as the proxy does: the first strictly longer level, else
    /// the last. Source: proxy `ProxyConfig.computeDelayLevel`.
    pub fn compute_delay_level(&self, interval_ms: Ms) -> i32 {
        (1..)
            .zip(&self.delays_ms)
            .find(|&(_, &delay)| delay > interval_ms)
            .map_or(self.max_level, |(level, _)| level)
    }
}

/// Parses one token to ms. The product wraps, as in Java.
fn delay_of(token: &str) -> Option<Ms> {
    let unit = token.chars().next_back()?;
    let unit_ms: Ms = match unit {
        's' => 1_000,
        'm' => 60_000,
        'h' => 3_600_000,
        'd' => 86_400_000,
        _ => return None,
    };
    token.strip_suffix(unit)?.parse::<i64>().ok().map(|number| number.wrapping_mul(unit_ms))
}

/// The queue of `SCHEDULE_TOPIC_XXXX` that holds a level.
pub fn level_to_queue(level: i32) -> i32 {
    level - 1
}

/// The level that a queue of `SCHEDULE_TOPIC_XXXX` holds.
/// Source: `ScheduleMessageService.queueId2DelayLevel`.
pub fn queue_to_level(queue_id: i32) -> i32 {
    queue_id + 1
}

/// Clamps a delay cursor to the range of its level queue. Source:
/// `ScheduleMessageService.correctDelayOffset`.
pub fn correct_delay_offset(offset: i64, min: i64, max: i64) -> i64 {
    offset.min(max).max(min)
}

/// Polling schedule of a delay level's task (4.9.3 and later): a first run, then one per period.
/// Source: `ScheduleMessageService.start`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct TaskGrid {
    /// The first run.
    pub first_ms: Ms,
    /// Interval between runs, at least 1.
    pub period_ms: Ms,
}

impl TaskGrid {
    /// The grid of a broker that started at `broker_start_ms`.
    pub(crate) fn of(model: &Model, broker_start_ms: Ms) -> Self {
        Self {
            first_ms: broker_start_ms + model.delay_first_delay_ms,
            period_ms: model.delay_for_a_while_ms,
        }
    }

    /// The first run at or after `now_ms`.
    pub fn next_at(self, now_ms: Ms) -> Ms {
        if now_ms <= self.first_ms {
            return self.first_ms;
        }
        let period = self.period_ms.max(1);
        let since = now_ms - self.first_ms;
        self.first_ms + (since + period - 1) / period * period
    }
}

/// Returns the retry delay in ms after the broker failed to store a due message: one period or, up
/// to 4.9.2, `DELAY_FOR_A_PERIOD`. Source: `ScheduleMessageService.executeOnTimeup`.
pub(crate) fn failed_put_wait_ms(model: &Model) -> Ms {
    const DELAY_FOR_A_PERIOD_MS: Ms = 10_000;
    if model.delay_countdown != 0 { DELAY_FOR_A_PERIOD_MS } else { model.delay_for_a_while_ms }
}

/// Returns the client's error for a batch that contains a message with this delay level; `None` if
/// it is allowed. Source: `MessageBatch.generateFromList`, which throws
/// `UnsupportedOperationException`.
pub fn batch_refuses(level: i32) -> Option<&'static str> {
    (level > 0).then_some("TimeDelayLevel is not supported for batching")
}

#[cfg(test)]
mod tests;
