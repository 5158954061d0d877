//! Tokens, the markers of messages on the diagram: their location and state.

use lockstep_sim::base::ids::{ClientId, Ms};

use super::Named;

/// A token: the delivery of one message to the group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TokenView {
    /// The message.
    pub name: Named,
    /// Location.
    pub place: TokenLocation,
    /// State.
    pub state: TokenState,
    /// Copy number for a message that is in several locations at once; 0 for the first.
    pub copy: u32,
    /// Index of its producer in [`DiagramView::producers`](super::DiagramView::producers).
    pub producer: usize,
}

/// Location of a token. Indices refer to the lists of [`DiagramView`](super::DiagramView).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum TokenLocation {
    /// In flight from a producer to a queue.
    Wire {
        /// Port; None without a message group.
        port: Option<usize>,
        /// Queue; None when the topic is folded.
        queue: Option<usize>,
        /// Position among the sends in flight to the queue.
        nth: u32,
    },
    /// Stored in its queue slot.
    Slot {
        /// Queue.
        queue: usize,
        /// Offset.
        offset: i64,
    },
    /// In a listener call of a classic consumer.
    Row {
        /// Queue.
        queue: usize,
        /// Consumer.
        client: ClientId,
        /// Position in the call's batch.
        nth: u32,
    },
    /// Waiting in a delay level.
    Shelf {
        /// Level from 1; 0 = the timer wheel.
        level: u8,
        /// Position from the head of the level.
        nth: u32,
    },
    /// Cached by a gRPC consumer.
    Hold {
        /// Consumer.
        client: ClientId,
        /// Index in the consumer's [`ConsumerView::holds`](super::ConsumerView::holds).
        hold: usize,
        /// Position in that entry.
        nth: u32,
    },
    /// A half message.
    Half {
        /// Position among the visible half messages.
        nth: u32,
    },
    /// A dead letter.
    Tray {
        /// Position among the visible dead letters.
        nth: u32,
    },
}

/// State of a token.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum TokenState {
    /// Built and being sent, but not stored yet. RocketMQ's state *initialized*.
    Initialised,
    /// Deliverable.
    Ready,
    /// Being processed by a listener.
    InFlight {
        /// Start of the listener call.
        from_ms: Ms,
        /// End of the listener call.
        until_ms: Ms,
        /// Whether it was processed before.
        again: bool,
    },
    /// Held by a consumer that is not currently processing it.
    Held,
    /// Delivered by POP, unacknowledged and held by no consumer.
    Invisible {
        /// Delivery time.
        from_ms: Ms,
        /// End of the invisible time.
        until_ms: Ms,
    },
    /// Waiting for a retry, with the number of failures.
    Retry(u32),
    /// Blocked by an earlier message.
    Blocked,
    /// Not consumable yet: a delayed message or a half message.
    Scheduled,
    /// A dead letter.
    Dead,
}
