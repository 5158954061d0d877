//! Results of the guarantee monitor: breaches, duplicate deliveries and stalls.

use crate::base::ids::{GroupId, MessageQueue, Ms, MsgId};
use crate::monitor::guarantee::Guarantee;

/// Maximum number of breaches recorded; verdicts ignore any further ones.
pub const MAX_BREACHES: usize = 10_000;

/// A breach of a guarantee.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Breach {
    /// The breached guarantee.
    pub guarantee: Guarantee,
    /// Time of the breach.
    pub at_ms: Ms,
    /// Event in which it occurred.
    pub event: u32,
    /// The affected consumer group; None = on the send path.
    pub group: Option<GroupId>,
    /// The message that should have come first, where two are involved.
    pub earlier: Option<MsgId>,
    /// The affected message.
    pub msg: MsgId,
}

/// Redelivery counts by cause.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Duplicates {
    /// Intended retries after a failure.
    pub retries: u32,
    /// After a handover, a crash or a discarded result, where the offset was not committed.
    pub hand_overs: u32,
    /// After an offset reset to an earlier position.
    pub resets: u32,
    /// After the invisible time expired before the ack.
    pub expiries: u32,
}

impl Duplicates {
    /// Total number of redeliveries.
    pub fn all(&self) -> u32 {
        self.retries + self.hand_overs + self.resets + self.expiries
    }
}

/// A stall: an interval in which a queue had pending messages but made no progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Block {
    /// Queue.
    pub queue: MessageQueue,
    /// Start of the stall.
    pub from_ms: Ms,
    /// End of the stall; the current time while it lasts.
    pub until_ms: Ms,
    /// The message whose completion ended the stall, or the head of the queue while it lasts.
    pub by: Option<MsgId>,
    /// Whether the stall is ongoing.
    pub lasts: bool,
}
