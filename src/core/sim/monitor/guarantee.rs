//! The named guarantees of a run.

/// A named guarantee.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Guarantee {
    /// Messages of a message group are stored in their intended order, in one queue.
    OrderStored,
    /// Messages of a message group are first delivered in stored order.
    OrderDelivered,
    /// No message starts while an earlier one of its group is unfinished. See
    /// [`ViolationKind::Order`](super::invariants::ViolationKind::Order).
    OrderHandled,
    /// Messages of a message group are first acknowledged in stored order.
    OrderAcknowledged,
    /// The records of a queue are first delivered in the order of their offsets.
    QueueOrder,
    /// Two consumers of a group never handle one queue at once. See
    /// [`ViolationKind::TwoOwners`](super::invariants::ViolationKind::TwoOwners).
    OneOwner,
    /// No stored message disappears before its subscribing groups have finished it.
    NothingLost,
    /// Every message is handled, and every redelivery has a known cause.
    AtLeastOnce,
    /// Queues make progress; measured by the longest stall.
    Progress,
    /// No message is handled more often than the retry limit allows.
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

    /// Whether the guarantee concerns the send path and is therefore the same for all consumer
    /// groups.
    pub fn is_of_topic(self) -> bool {
        matches!(self, Self::OrderStored)
    }
}
