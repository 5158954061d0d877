//! The Java lines that give a client one setting.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::model::Version;
use lockstep_sim::protocol::command::FromWhere;
use lockstep_sim::protocol::property::Strategy;

/// The first release with `setAwaitTerminationMillisWhenShutdown`.
pub(super) const WITH_AWAIT_TERMINATION: Version = Version(4, 7, 1);
const MINUTE_MS: Ms = 60_000;

/// A setting of a producer or a consumer.
#[derive(Clone, Copy)]
pub(super) enum Setting {
    SendTimeout(Ms),
    RetryLimit(i64),
    Pause(Ms),
    Batch(u16),
    Threads(i64),
    GrpcThreads(i64),
    Accelerator,
    AwaitDuration(Ms),
    AwaitTermination(Ms),
    ConsumeTimeout(Ms),
    From(FromWhere),
    Broadcasting,
    Strategy(Strategy),
    AutoCommit(bool),
    NextDelayLevel(i8),
}

impl Setting {
    /// Returns the setting that gives a client one of the model's constants.
    pub(super) fn of_constant(name: &str, value: i64) -> Option<Self> {
        match name {
            "sendMsgTimeout" => Some(Self::SendTimeout(value)),
            "consumeTimeout" => Some(Self::ConsumeTimeout(value)),
            "awaitTerminationMillisWhenShutdown" => Some(Self::AwaitTermination(value)),
            _ => None,
        }
    }

    /// Whether the 4.x client of a release has a setter that takes this value.
    pub(super) fn exists_in(self, version: Version) -> bool {
        match self {
            Self::AwaitTermination(_) => version >= WITH_AWAIT_TERMINATION,
            Self::ConsumeTimeout(ms) => ms % MINUTE_MS == 0,
            _ => true,
        }
    }

    /// Returns its statements. A line that would be too long for the Code pane is broken.
    pub(super) fn java(self) -> String {
        match self {
            Self::SendTimeout(ms) => format!("producer.setSendMsgTimeout({ms});"),
            Self::RetryLimit(count) => format!("consumer.setMaxReconsumeTimes({count});"),
            Self::Pause(ms) => format!("consumer.setSuspendCurrentQueueTimeMillis({ms});"),
            Self::Batch(size) => format!("consumer.setConsumeMessageBatchMaxSize({size});"),
            Self::Threads(count) => format!(
                "consumer.setConsumeThreadMin({count});\nconsumer.setConsumeThreadMax({count});"
            ),
            Self::GrpcThreads(count) => format!("builder.setConsumptionThreadCount({count});"),
            Self::Accelerator => "builder.setEnableFifoConsumeAccelerator(true);".to_owned(),
            Self::AwaitDuration(ms) => {
                format!("builder.setAwaitDuration(\n  Duration.ofMillis({ms}));")
            }
            Self::AwaitTermination(ms) => {
                format!("consumer.setAwaitTerminationMillisWhenShutdown({ms});")
            }
            Self::ConsumeTimeout(ms) => {
                format!("consumer.setConsumeTimeout({}); // minutes", ms / MINUTE_MS)
            }
            Self::From(start) => {
                let (name, time) = match start {
                    FromWhere::Last => ("LAST_OFFSET", ""),
                    FromWhere::First => ("FIRST_OFFSET", ""),
                    FromWhere::Timestamp(None) => ("TIMESTAMP", ""),
                    FromWhere::Timestamp(Some(_)) => {
                        ("TIMESTAMP", "\nconsumer.setConsumeTimestamp(startTime);")
                    }
                };
                format!(
                    "consumer.setConsumeFromWhere(\n  ConsumeFromWhere.CONSUME_FROM_{name});{time}"
                )
            }
            Self::Broadcasting => {
                "consumer.setMessageModel(\n  MessageModel.BROADCASTING);".to_owned()
            }
            Self::Strategy(strategy) => {
                let suffix = if strategy == Strategy::Circle { "ByCircle" } else { "" };
                format!(
                    "consumer.setAllocateMessageQueueStrategy(\n  new AllocateMessageQueueAveragely{suffix}());"
                )
            }
            Self::AutoCommit(is_on) => format!("context.setAutoCommit({is_on});"),
            Self::NextDelayLevel(level) => {
                format!("context.setDelayLevelWhenNextConsume({level});")
            }
        }
    }
}
