//! The named guarantees of a run.

/// A named guarantee.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Guarantee {
    /// Messages of a message group are stored in the order in which they are meant, in one queue.
    OrderStored,
    /// They are first delivered in their stored order.
    OrderDelivered,
    /// None is begun while one before it is unfinished. See [`ViolationKind::Order`].
    OrderHandled,
    /// They are first acknowledged in their stored order.
    OrderAcknowledged,
    /// The records of a queue are first delivered in the order of their offsets.
    QueueOrder,
    /// Two consumers of a group never handle one queue at once. See [`Broken::TwoOwners`].
    OneOwner,
    /// What was stored is not gone before the groups that read it are done with it.
    NothingLost,
    /// What is delivered again is delivered again for a reason; every message is handled.
    AtLeastOnce,
    /// Something always moves: the longest time a queue stood still.
    Progress,
    /// No message is handled more often than the limit says.
    Attempts,
}

impl Guarantee {
    /// All guarantees, in the order in which they are shown.
    pub const ALL: [Self; 10] = [
        Self::OrderStored,
        Self::OrderDelivered,
        Self::OrderHandled,
        Self::OrderAcknowledged,
        Self::QueueOrder,
        Self::OneOwner,
        Self::NothingLost,
        Self::AtLeastOnce,
        Self::Progress,
        Self::Attempts,
    ];

    /// True when it is about the way to the broker and the same for all consumer groups.
    pub fn is_of_topic(self) -> bool {
        matches!(self, Self::OrderStored)
    }
}
