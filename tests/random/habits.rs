//! Consumption semantics of a consumer group and the expected outcome of its messages.

/// Consumption semantics of a consumer group.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Habits {
    /// Its application gets messages in stored order.
    pub in_order: bool,
    /// Consumes by POP, so no consumer owns a queue.
    pub by_pop: bool,
    /// Message groups of one queue are handled in parallel.
    pub groups_apart: bool,
    /// A message in flight blocks only its message group (the articles' model).
    pub blocks_groups: bool,
    /// A failed message is redelivered as a copy in another topic.
    pub copies: bool,
    /// 5.0.0: nothing is committed until the whole batch is acknowledged.
    pub whole_batch: bool,
}

/// Final outcome of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Fate {
    Acknowledged,
    Dead,
}

/// Outcome when the first `failing` attempts fail and `limit` retries are allowed.
pub(super) fn fate(failing: u32, limit: u32) -> Fate {
    match failing > limit {
        true => Fate::Dead,
        false => Fate::Acknowledged,
    }
}
