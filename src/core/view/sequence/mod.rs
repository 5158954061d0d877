//! The requests and responses that concern a queue or a message, for a sequence diagram.
//!
//! Packets are not facts. A [`Recording`] replays the run in a world of its own and watches them
//! arrive, so an ordinary run neither changes nor pays for it.

mod fold;
mod packets;
mod record;
#[cfg(test)]
mod tests;

use lockstep_sim::base::ids::{GroupId, MessageQueue, Ms, MsgId, Party};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::fact::StopKind;
pub use record::Recording;

/// The subject of a diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    /// A queue, for one consumer group or for all.
    Queue(MessageQueue, Option<GroupId>),
    /// A message, for one consumer group or for all.
    Message(MsgId, Option<GroupId>),
}

/// The way a row is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Line {
    /// A request or a one-way message.
    Request,
    /// A response.
    Response,
    /// A packet that did not reach its destination.
    Lost,
    /// Something that happened at one node.
    Note,
}

/// The result of a request, or the subject of a note.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Label {
    /// A status as RocketMQ names it.
    Code(&'static str),
    /// Whether the lock was granted.
    Lock(bool),
    /// The requester gave up.
    Failed,
    /// A connection closed.
    Closed,
    /// A node started or resumed.
    Started,
    /// A node stopped.
    Stopped(StopKind),
    /// A listener call ended.
    Listener(Outcome),
}

/// One row, which stands for all its repeats since the last change of membership or lock ownership.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Row {
    /// The sender, or the node of a note.
    pub from: Party,
    /// The receiver, or the node of a note.
    pub to: Party,
    /// The way it is drawn.
    pub line: Line,
    /// RocketMQ's name of the request; empty if there is none.
    pub request: &'static str,
    /// The result.
    pub label: Option<Label>,
    /// The first message that it carries.
    pub msg: Option<MsgId>,
    /// The offset that it carries.
    pub offset: Option<i64>,
    /// The time at which it first arrived, in ms.
    pub at_ms: Ms,
    /// The time of its last repeat, in ms.
    pub last_ms: Ms,
    /// The number of times that it occurred.
    pub count: u32,
}

impl Row {
    fn new((from, to): (Party, Party), line: Line, at_ms: Ms) -> Self {
        let (request, label, msg, offset) = ("", None, None, None);
        Self { from, to, line, request, label, msg, offset, at_ms, last_ms: at_ms, count: 1 }
    }
}

impl Scope {
    fn has_group(self, group: GroupId) -> bool {
        let (Self::Queue(_, own) | Self::Message(_, own)) = self;
        own.is_none_or(|own| own == group)
    }

    fn has_queue(self, queue: MessageQueue) -> bool {
        matches!(self, Self::Queue(own, _) if own == queue)
    }

    fn has_message(self, msg: MsgId) -> bool {
        matches!(self, Self::Message(own, _) if own == msg)
    }

    fn has(self, queue: MessageQueue, msg: MsgId) -> bool {
        self.has_queue(queue) || self.has_message(msg)
    }
}
