//! Names of topic types.

use lockstep_sim::rules::message_type::TopicType;

/// Returns RocketMQ's name for a topic type.
pub(crate) fn type_name(kind: TopicType) -> &'static str {
    match kind {
        TopicType::Normal => "NORMAL",
        TopicType::Fifo => "FIFO",
        TopicType::Delay => "DELAY",
        TopicType::Transaction => "TRANSACTION",
        TopicType::Mixed => "MIXED",
    }
}
