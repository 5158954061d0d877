//! Message types, and which of them a topic accepts.

/// Type of a topic (attribute `message.type`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum TopicType {
    /// NORMAL
    Normal,
    /// FIFO
    Fifo,
    /// DELAY
    Delay,
    /// TRANSACTION
    Transaction,
    /// MIXED
    Mixed,
}

/// Properties of a message that decide its type.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Properties {
    /// `TRAN_MSG` is "true".
    pub transaction: bool,
    /// Any of `DELAY`, `TIMER_DELIVER_MS`, `TIMER_DELAY_SEC`, `TIMER_DELAY_MS`.
    pub delay: bool,
    /// `__SHARDINGKEY`.
    pub sharding_key: bool,
}

/// The type of a message; the first rule that fits wins. Source: common
/// `TopicMessageType.parseFromMessageProperty`.
pub fn message_type(properties: Properties) -> TopicType {
    match properties {
        Properties { transaction: true, .. } => TopicType::Transaction,
        Properties { delay: true, .. } => TopicType::Delay,
        Properties { sharding_key: true, .. } => TopicType::Fifo,
        _ => TopicType::Normal,
    }
}

/// Types that the route of a topic tells SDKs to accept. Source: proxy `RouteActivity`.
pub(crate) fn accepted_types(topic: TopicType) -> Vec<TopicType> {
    match topic {
        TopicType::Mixed => {
            vec![TopicType::Normal, TopicType::Fifo, TopicType::Delay, TopicType::Transaction]
        }
        kind => vec![kind],
    }
}
