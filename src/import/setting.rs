//! The settings that a scenario can have, and their words in the scenario language.

use lockstep_scenario::{load, quote, write_time};

/// A setting whose value is a number. Times are in ms.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Quantity {
    ReadQueues,
    WriteQueues,
    Threads,
    MaxReconsumeTimes,
    Suspend,
    Batch,
    AwaitTermination,
    RetryQueues,
    RetryMaxTimes,
    MaxAttempts,
    NextDelayLevel,
    MaxMessageNum,
    InvisibleDuration,
    AwaitDuration,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Setting {
    Version(&'static str),
    /// A constant of the model. A bare number has RocketMQ's unit.
    Constant {
        name: String,
        value: String,
    },
    DelayLevels(Vec<String>),
    TopicType(&'static str),
    Number(Quantity, i64),
    /// `consumeMessageOrderly`.
    Ordered(bool),
    Broadcasting(bool),
    AutoCommit(bool),
    Accelerator(bool),
    From(&'static str),
    Allocation(&'static str),
    Handles {
        low_ms: i64,
        high_ms: i64,
    },
    RetryWaits(Vec<i64>),
    Backoff {
        initial_ms: Option<i64>,
        max_ms: Option<i64>,
        multiplier: Option<i64>,
    },
}

impl Quantity {
    fn keyword(self) -> &'static str {
        match self {
            Self::ReadQueues => "read queues",
            Self::WriteQueues => "write queues",
            Self::Threads => "threads",
            Self::MaxReconsumeTimes => "max-reconsume-times",
            Self::Suspend => "suspend",
            Self::Batch => "batch",
            Self::AwaitTermination => "await-termination",
            Self::RetryQueues => "retry-queue-nums",
            Self::RetryMaxTimes => "retry-max-times",
            Self::MaxAttempts => "max-attempts",
            Self::NextDelayLevel => "delay-level-when-next-consume",
            Self::MaxMessageNum => "max-message-num",
            Self::InvisibleDuration => "invisible-duration",
            Self::AwaitDuration => "await-duration",
        }
    }
}

/// Writes a time in ms, or the bare number if the language has no such time.
fn time(ms: i64) -> String {
    if (0..=i64::from(i32::MAX)).contains(&ms) { write_time(ms) } else { format!("{ms}ms") }
}

impl Setting {
    /// Returns the name under which a later setting replaces this one.
    pub(crate) fn key(&self) -> &str {
        match self {
            Self::Version(_) => "model",
            Self::Constant { name, .. } => name,
            Self::DelayLevels(_) => "delay-levels",
            Self::TopicType(_) => "type",
            Self::Number(quantity, _) => quantity.keyword(),
            Self::Ordered(_) => "consume-message-orderly",
            Self::Broadcasting(_) => "message-model",
            Self::AutoCommit(_) => "autocommit",
            Self::Accelerator(_) => "accelerator",
            Self::From(_) => "from",
            Self::Allocation(_) => "allocation",
            Self::Handles { .. } => "handles in",
            Self::RetryWaits(_) | Self::Backoff { .. } => "retry-policy",
        }
    }

    /// Returns the value without its keyword.
    pub(crate) fn value(&self) -> String {
        use Quantity::{AwaitDuration, AwaitTermination, InvisibleDuration, Suspend};
        match self {
            Self::Version(word)
            | Self::TopicType(word)
            | Self::From(word)
            | Self::Allocation(word) => (*word).to_owned(),
            Self::Constant { value, .. } => value.clone(),
            Self::DelayLevels(levels) => levels.join(" "),
            Self::Number(Suspend | AwaitTermination | InvisibleDuration | AwaitDuration, ms) => {
                time(*ms)
            }
            Self::Number(_, number) => number.to_string(),
            Self::Ordered(is_on) | Self::AutoCommit(is_on) | Self::Accelerator(is_on) => {
                if *is_on { "on" } else { "off" }.to_owned()
            }
            Self::Broadcasting(is_on) => {
                if *is_on { "broadcasting" } else { "clustering" }.to_owned()
            }
            Self::Handles { low_ms, high_ms } if low_ms == high_ms => time(*low_ms),
            Self::Handles { low_ms, high_ms } => format!("{}..{}", time(*low_ms), time(*high_ms)),
            Self::RetryWaits(waits) => {
                waits.iter().fold("customized".to_owned(), |all, ms| format!("{all} {}", time(*ms)))
            }
            Self::Backoff { initial_ms, max_ms, multiplier } => {
                let parts = [
                    Some("exponential".to_owned()),
                    initial_ms.map(|ms| format!(" initial {}", time(ms))),
                    max_ms.map(|ms| format!(" max {}", time(ms))),
                    multiplier.map(|factor| format!(" multiplier {factor}")),
                ];
                parts.into_iter().flatten().collect()
            }
        }
    }

    /// Returns the statement or option.
    pub(crate) fn words(&self) -> String {
        let (key, value) = (self.key(), self.value());
        match self {
            Self::Constant { .. } => format!("set {} {value}", quote(key)),
            Self::TopicType(_) => value,
            Self::Number(Quantity::ReadQueues | Quantity::WriteQueues, _) => {
                format!("{value} {key}")
            }
            _ => format!("{key} {value}"),
        }
    }

    /// Whether the scenario language accepts it. The language's own tables decide on the ranges.
    pub(crate) fn is_valid(&self) -> bool {
        use Quantity::{AwaitDuration, InvisibleDuration, MaxMessageNum, ReadQueues, WriteQueues};
        const GROUP: &str = "group g reads nothing concurrent";
        let words = self.words();
        let source = match self {
            Self::Broadcasting(_) | Self::Allocation(_) => return true,
            // A value of several words could add anything to the statement.
            Self::Constant { value, .. } if !is_plain(value) => return false,
            Self::Version(_) | Self::Constant { .. } | Self::DelayLevels(_) => words,
            Self::TopicType(_) | Self::Number(ReadQueues | WriteQueues, _) => {
                format!("topic t {words}")
            }
            Self::Number(MaxMessageNum | InvisibleDuration | AwaitDuration, _) => {
                format!("{GROUP}\nconsumer c in g simple in a loop, {words}")
            }
            _ => format!("{GROUP}, {words}"),
        };
        load(&source).is_ok()
    }
}

fn is_plain(value: &str) -> bool {
    !value.is_empty()
        && value.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte))
}
