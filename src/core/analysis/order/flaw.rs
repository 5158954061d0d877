//! The reasons why an order is not guaranteed, or not checked.

/// A condition of ordered messaging that a run does not meet.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Flaw {
    /// The condition.
    pub kind: FlawKind,
    /// The name of the producer, message group, topic or consumer group that the kind describes.
    pub subject: String,
}

/// The conditions, in the order of a message's way.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum FlawKind {
    /// Several producers send the message group.
    SeveralProducers,
    /// Several threads of a producer send the message group.
    SeveralThreads,
    /// The producer does not wait for the result of a send.
    AsyncSends,
    /// Messages of the message group have different delays, or a timer's.
    Delay,
    /// The producer sends in transactions, which have no selector and commit independently.
    Transactions,
    /// The producer selects no queue by the message group.
    RoundRobin,
    /// The producers of the message group select different queues.
    DifferentSelectors,
    /// The producer sends several messages in one request, which drops their message group.
    SeveralInOneRequest,
    /// A 4.x member of the consumer group has a concurrent listener.
    ConcurrentListener,
    /// The consumer group has gRPC members, and `consumeMessageOrderly` is or was off.
    UnorderedGroup,
    /// The queue list of the topic changes after its first message.
    QueuesChange,
    /// The offsets of the consumer group are reset.
    OffsetReset,
    /// Members of the consumer group share a client ID.
    SharedClientId,
    /// 4.x and gRPC members of the consumer group run at the same time.
    MixedClients,
    /// Members of the consumer group subscribe to different topics or tags.
    DifferentSubscriptions,
}

/// A part of a message's way at which an ordinary variation can change the order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Link {
    /// From the application to the queue.
    Producer,
    /// The choice of the queue.
    Routing,
    /// From the queue to the listener.
    Consumer,
}

impl FlawKind {
    /// Returns the stable name, as used in JSON.
    pub fn code(self) -> &'static str {
        match self {
            Self::SeveralProducers => "several-producers",
            Self::SeveralThreads => "several-threads",
            Self::AsyncSends => "async-sends",
            Self::Delay => "delay",
            Self::Transactions => "transactions",
            Self::RoundRobin => "round-robin",
            Self::DifferentSelectors => "different-selectors",
            Self::SeveralInOneRequest => "several-in-one-request",
            Self::ConcurrentListener => "concurrent-listener",
            Self::UnorderedGroup => "unordered-group",
            Self::QueuesChange => "queues-change",
            Self::OffsetReset => "offset-reset",
            Self::SharedClientId => "shared-client-id",
            Self::MixedClients => "mixed-clients",
            Self::DifferentSubscriptions => "different-subscriptions",
        }
    }

    /// Returns the link without a guarantee; `None` for an operation, for which nothing is searched.
    pub fn link(self) -> Option<Link> {
        match self {
            Self::SeveralProducers | Self::SeveralThreads | Self::AsyncSends | Self::Delay => {
                Some(Link::Producer)
            }
            Self::Transactions
            | Self::RoundRobin
            | Self::DifferentSelectors
            | Self::SeveralInOneRequest => Some(Link::Routing),
            Self::ConcurrentListener | Self::UnorderedGroup => Some(Link::Consumer),
            Self::QueuesChange
            | Self::OffsetReset
            | Self::SharedClientId
            | Self::MixedClients
            | Self::DifferentSubscriptions => None,
        }
    }

    pub(super) fn of(self, subject: &str) -> Flaw {
        Flaw { kind: self, subject: subject.to_owned() }
    }
}

/// The reason why the order of some messages is not checked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Unchecked {
    /// The consumer group has no consumer.
    NoConsumer,
    /// The messages of this series have no message group.
    NoMessageGroup(String),
    /// This message group is sent to several topics.
    SeveralTopics(String),
    /// The scenario scripts the receives and acks of this `SimpleConsumer`.
    ScriptedConsumer(String),
    /// No message group has two messages.
    NoPair,
}
