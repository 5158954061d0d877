//! Syntax tree nodes for the conditions of expectations and goals.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::Label;

use super::events::{ClientEvent, MessageEvent, PartyEvent, QueueEvent, Reason, RefusalKind};
use super::span::{Name, Spanned};

/// A boolean condition over the events of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Condition {
    /// A single predicate.
    Term(Box<Spanned<Term>>),
    /// Negation (`not`).
    Not(Box<Condition>),
    /// Conjunction (`and`).
    All(Vec<Condition>),
    /// Disjunction (`or`).
    Any(Vec<Condition>),
}

/// A single predicate about a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Term {
    /// `order kept` or `order broken`, see [`lockstep_sim::monitor::invariants::ViolationKind::Order`].
    Order {
        /// `kept`, as opposed to `broken`.
        kept: bool,
        /// `stored`: the reference is the stored order instead of the sending order.
        stored: bool,
        /// The series; empty means all.
        series: Vec<Name>,
        /// For `broken`: the message that was consumed too early.
        at: Option<Spanned<Label>>,
        /// One consumer group only.
        group: Option<Name>,
    },
    /// An event occurred for some messages.
    Messages {
        /// The messages.
        who: Who,
        /// `not`.
        negated: bool,
        /// The event.
        event: MessageEvent,
        /// Attributes that the event must match.
        filter: Filter,
        /// Time constraint.
        when: When,
        /// Number of occurrences; `None` means at least once.
        times: Option<Times>,
    },
    /// An event first occurred for these messages in this order.
    InOrder {
        /// The messages.
        labels: Vec<Spanned<Label>>,
        /// The event.
        event: MessageEvent,
        /// Attributes that the event must match.
        filter: Filter,
        /// Time constraint.
        when: When,
    },
    /// An event occurred for exactly these messages, in exactly this order.
    Exactly {
        /// The event.
        event: MessageEvent,
        /// The messages, repeats included.
        labels: Vec<Spanned<Label>>,
        /// Attributes that the event must match.
        filter: Filter,
        /// Time constraint.
        when: When,
    },
    /// An event occurred on a queue.
    Queue {
        /// The queue.
        queue: QueueName,
        /// `not`.
        negated: bool,
        /// The event.
        event: QueueEvent,
        /// Attributes that the event must match, such as consumer group and consumer.
        filter: Filter,
        /// Time constraint.
        when: When,
        /// Number of occurrences; `None` means at least once.
        times: Option<Times>,
    },
    /// An event occurred on a consumer.
    Client {
        /// The consumer.
        client: Name,
        /// `not`.
        negated: bool,
        /// The event.
        event: ClientEvent,
        /// Required gRPC status code, for `received-nothing`.
        code: Option<i64>,
        /// Time constraint.
        when: When,
        /// Number of occurrences; `None` means at least once.
        times: Option<Times>,
    },
    /// An event occurred on a node: a broker, proxy, producer or consumer.
    Party {
        /// The node.
        party: Name,
        /// `not`.
        negated: bool,
        /// The event.
        event: PartyEvent,
        /// Time constraint.
        when: When,
        /// Number of occurrences; `None` means at least once.
        times: Option<Times>,
    },
    /// These messages are invisible at a given time: popped, not acknowledged, and still within
    /// their invisible time.
    Invisible {
        /// The messages.
        labels: Vec<Spanned<Label>>,
        /// `not`.
        negated: bool,
        /// Time of the check, in ms.
        at_ms: Ms,
        /// Consumer group; `None` means any.
        group: Option<Name>,
    },
    /// These messages have a message group, or have none.
    Grouped {
        /// The messages.
        labels: Vec<Spanned<Label>>,
        /// `without`.
        negated: bool,
    },
    /// The owner of a queue at a given time: the holder of its broker lock (orderly listener) or
    /// the consumer it is assigned to (concurrent listener).
    Owner {
        /// The queue.
        queue: QueueName,
        /// The expected owner; `None` means no owner.
        owner: Option<Name>,
        /// Time of the check, in ms.
        at_ms: Ms,
        /// Consumer group; `None` means the owner's group, or the only group.
        group: Option<Name>,
    },
    /// The value of an offset on the broker.
    Offset {
        /// Kind of offset.
        kind: OffsetKind,
        /// The queue.
        queue: QueueName,
        /// Expected value.
        value: i64,
        /// Time of the check, in ms; `None` means the end of the run.
        at_ms: Option<Ms>,
        /// Consumer group; `None` means the only group.
        group: Option<Name>,
    },
    /// No two consumers of a group were inside a listener call for one queue at the same time.
    OneOwner {
        /// One consumer group only.
        group: Option<Name>,
    },
    /// A statement scheduled at this time was rejected.
    Refused {
        /// Time of the statement, in ms.
        at_ms: Ms,
        /// Required reason; `None` means any.
        kind: Option<RefusalKind>,
        /// Required broker response code.
        code: Option<i64>,
    },
}

/// The messages that a term applies to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Who {
    /// Each of these.
    Each(Vec<Spanned<Label>>),
    /// Every message that was sent.
    Every,
    /// No message.
    None,
    /// This many distinct messages.
    Count(Times),
}

/// An inclusive range for a count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Times {
    /// Minimum.
    pub min: u32,
    /// Maximum; `None` means unbounded.
    pub max: Option<u32>,
}

/// Attributes that an event must match. `None` matches any value.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Filter {
    /// In this queue.
    pub queue: Option<QueueName>,
    /// On this broker.
    pub broker: Option<Name>,
    /// In this consumer group.
    pub group: Option<Name>,
    /// By this consumer.
    pub client: Option<Name>,
    /// With this reason (refused sends).
    pub reason: Option<Reason>,
    /// With this code.
    pub code: Option<i64>,
    /// With this end time, in ms (invisible times, blocked queues).
    pub until_ms: Option<Ms>,
    /// On this attempt, from 1 (deliveries).
    pub attempt: Option<u32>,
    /// At this offset.
    pub offset: Option<u32>,
    /// Under this delay level.
    pub level: Option<u8>,
}

/// A time constraint on an event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum When {
    /// At any time.
    Ever,
    /// Strictly before.
    Before(Moment),
    /// Strictly after.
    After(Moment),
    /// At exactly this time.
    At(Ms),
    /// Between two times, inclusive.
    Between(Ms, Ms),
}

/// A point in a run: a time, or the first occurrence of a message event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Moment {
    /// A time, in ms.
    Time(Ms),
    /// The first occurrence of this event for this message.
    Event(Spanned<Label>, MessageEvent),
}

/// A queue reference in scenario source.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QueueName {
    /// Topic; None = the only one.
    pub topic: Option<Name>,
    /// Queue id.
    pub id: Spanned<u16>,
    /// Broker; None = the first one.
    pub broker: Option<Name>,
}

/// The kind of offset that a condition checks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OffsetKind {
    /// The consumer offset committed on the broker; 0 before the first commit.
    Consumer,
    /// The lowest offset still stored.
    Min,
    /// The offset at which the next message will be stored.
    Max,
    /// Maximum offset minus consumer offset.
    Lag,
}
