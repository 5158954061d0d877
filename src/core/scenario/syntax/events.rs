//! Keyword tables for the events and failure reasons used in conditions.

use lockstep_sim::protocol::command::Refusal;
use lockstep_sim::protocol::fact::SendFailure;

/// A condition keyword with its description.
pub struct EventRow<T: 'static> {
    /// The keyword.
    pub word: &'static str,
    /// Description, including the RocketMQ term.
    pub meaning: &'static str,
    pub(crate) event: T,
}

macro_rules! events {
    ($(#[$doc:meta])* $name:ident in $table:ident { $($variant:ident $word:literal $meaning:literal;)* }) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        pub enum $name { $(#[doc = $meaning] $variant,)* }

        impl $name {
            /// Returns the keyword used in scenario source.
            pub fn word(self) -> &'static str {
                match self { $(Self::$variant => $word,)* }
            }
        }

        $(#[$doc])*
        pub const $table: &[EventRow<$name>] = &[
            $(EventRow { word: $word, meaning: $meaning, event: $name::$variant },)*
        ];
    };
}

events! {
    /// Message events.
    MessageEvent in MESSAGE_EVENTS {
        Built "built" "the application submitted the message to a producer thread";
        Requested "requested" "the producer issued a send request for a queue";
        SendRepeated "send-repeated" "a gRPC send attempt failed and will be retried";
        Sent "sent" "the producer received the broker's send response";
        Refused "refused" "the send failed";
        Prepared "prepared" "the message was stored as a transactional half message";
        TransactionCommitted "committed" "the transaction was committed";
        RolledBack "rolled-back" "the transaction was rolled back";
        Checked "checked" "the broker checked the transaction status with the producer";
        GivenUp "given-up" "the broker discarded the half message after the last status check";
        Stored "stored" "the broker appended the message to a queue of its topic after a send, a delay or a commit";
        Scheduled "scheduled" "the broker stored the message in a delay queue";
        PutBack "put-back" "the message became due and left the delay queue";
        Popped "popped" "the broker delivered the message by POP and made it invisible";
        Received "received" "a gRPC consumer received the message";
        Delivered "delivered" "the listener started processing the message";
        Handled "handled" "the listener processed the message successfully";
        Failed "failed" "the listener failed to process the message";
        Acknowledged "acknowledged" "the client marked the message as consumed";
        Acked "acked" "the broker accepted a POP ack";
        AckIgnored "ack-ignored" "a POP ack had no effect: the message was redelivered in the meantime, its batch is incomplete (5.0), the offset is already past it, or the disk is too full to store the ack";
        AckRejected "ack-rejected" "the broker rejected a POP ack (MESSAGE_ILLEGAL or NO_MESSAGE)";
        AckFailed "ack-failed" "a consumer's ack request failed";
        InvisibleChanged "invisible-changed" "the broker changed the message's invisible time";
        ChangeFailed "change-failed" "a consumer failed to change the message's invisible time";
        HandleExpired "handle-expired" "the proxy rejected an expired receipt handle";
        Renewed "renewed" "a proxy extended the message's invisible time";
        RenewalEnded "renewal-ended" "a proxy stopped extending the message's invisible time";
        Revived "revived" "the message was not acknowledged and was copied to the POP retry topic";
        AttemptFailed "attempt-failed" "a gRPC push consumer's listener failed and the message will be retried";
        Forwarded "forwarded" "a gRPC push consumer asked the proxy to move the message to the dead-letter queue";
        ForwardFailed "forward-failed" "the request to move the message to the dead-letter queue failed";
        DeadOnReceive "dead-on-receive" "the proxy moved the message to the dead-letter queue during a receive: retry limit reached";
        FilteredOnReceive "filtered-on-receive" "the proxy acknowledged the message because it does not match the filter";
        Discarded "discarded" "the consume result was discarded: the queue had been dropped or the SimpleConsumer closed";
        SentBack "sent-back" "the message was sent back to the broker for a delayed retry";
        SentNowhere "sent-nowhere" "the failed message was dropped: it was sent back but the consumer group has no retry queues, or a concurrent listener failed in broadcasting mode";
        SendBackFailed "send-back-failed" "the message could not be sent back to the broker";
        ConsumeTimedOut "consume-timed-out" "a concurrent listener exceeded consumeTimeout while processing the message";
        DeadLettered "dead-lettered" "the broker stored the message in the dead-letter queue";
        Deleted "deleted" "the message was deleted by the retention policy";
        Lost "lost" "the broker's host failed before the message was flushed, the broker lost its disk, or the timer wheel discarded the message because the disk was full";
    }
}

events! {
    /// Queue events.
    QueueEvent in QUEUE_EVENTS {
        Locked "locked" "the broker granted the queue lock to a new owner";
        Renewed "renewed" "the broker renewed the owner's lock";
        LockRefused "lock-refused" "the broker rejected a lock request";
        Released "released" "the owner released the lock";
        LockMissing "lock-missing" "a client detected that it does not hold the lock";
        RelockScheduled "relock-scheduled" "a client scheduled another lock attempt";
        Added "added" "a client started consuming the queue";
        Dropped "dropped" "a client stopped consuming the queue";
        ReleasePostponed "release-postponed" "a client could not release the queue because its listener was still running";
        Removed "removed" "a client removed its ProcessQueue for the queue";
        Pulled "pulled" "a pull request returned messages";
        PullHeld "pull-held" "the broker is holding a pull request that found no messages";
        PullPostponed "pull-postponed" "a client postponed a pull, for example because of flow control";
        PullRefused "pull-refused" "the broker rejected a pull request";
        Corrected "corrected" "the broker rejected the offset of a pull request";
        Filtered "filtered" "messages that do not match the subscription were skipped";
        Blocked "blocked" "a POP request skipped the queue because the message at this offset is unacknowledged";
        OffsetChosen "offset-chosen" "a new POP consumer group started consuming the queue at this offset";
        Suspended "suspended" "the queue was suspended because an ordered message failed";
        Yielded "yielded" "a consume task yielded its thread after maxTimeConsumeContinuously";
        Committed "committed" "the broker updated a consumer offset";
        Reset "reset" "a consumer offset reset was issued";
        ResetConsumed "reset-consumed" "a pending offset reset took effect on a pull or POP";
        UpdateIgnored "update-ignored" "an offset update was ignored because a reset is pending";
        MinRaised "min-raised" "the queue's minimum offset advanced to this offset";
    }
}

events! {
    /// Consumer events.
    ClientEvent in CLIENT_EVENTS {
        Started "started" "the consumer process started";
        Stopped "stopped" "the consumer process exited or hung";
        Resumed "resumed" "the consumer process resumed after hanging";
        Joined "joined" "the broker added the consumer to its consumer group";
        Left "left" "the broker removed the consumer from its consumer group";
        Notified "notified" "the consumer was notified of a consumer group change";
        Rebalanced "rebalanced" "a rebalance started";
        Balanced "balanced" "a rebalance finished with all assigned queues acquired";
        Registered "registered" "a proxy registered the consumer";
        Unregistered "dropped" "a proxy unregistered the consumer";
        ReceivedNothing "received-nothing" "a receive request returned no messages or an error code";
        SubscriptionReplaced "subscription-replaced" "the consumer's heartbeat changed the consumer group's subscription on the broker";
        ResetReceived "reset-received" "the consumer cleared its cached messages for a legacy offset reset";
    }
}

events! {
    /// Events of any node: broker, proxy, producer or consumer.
    PartyEvent in PARTY_EVENTS {
        Started "started" "a broker started";
        Stopped "stopped" "a broker went down";
        Registered "registered" "a broker was added to the topic routes";
        Unregistered "unregistered" "a broker was removed from the topic routes";
        TimedOut "timed-out" "a request from the node timed out";
        Disconnected "disconnected" "the node's connection to a broker closed while both were running, for example after a request timeout";
        PacketLost "packet-lost" "a network packet sent by the node was dropped";
        RouteChanged "route-changed" "the node fetched a changed topic route";
        ClockJumped "clock-jumped" "the node's system clock was changed";
        SegmentDeleted "segment-deleted" "the retention policy deleted a broker's oldest CommitLog file";
        CacheStale "cache-stale" "a proxy used a stale cache entry";
    }
}

events! {
    /// Reasons for a failed send. A condition may give a response code instead.
    Reason in REASONS {
        SelectorThrew "selector-threw" "the queue selector returned an out-of-range index";
        TimedOut "timed-out" "no response within sendMsgTimeout";
        IllegalQueueId "illegal-queue-id" "the broker rejected the queue ID";
        NoWritableQueue "no-writable-queue" "the topic has no writable queue";
        TimerIllegal "timer-illegal" "the delivery time is too far in the future (code 13)";
        BrokerUnknown "broker-unknown" "orderTopicConf lists a broker that is not in any route";
        TooFewReplicas "too-few-replicas" "fewer than inSyncReplicas replicas were alive";
        ConnectionFailed "connection-failed" "the broker or proxy was unreachable";
        DiskFull "disk-full" "the broker's disk is full (code 14)";
        GroupWithDelay "group-with-delay" "the message builder does not allow a message group on a scheduled or transactional message";
        TypeConflict "type-conflict" "the topic does not accept this message type (code 40014 over gRPC, 13 on the proxy's remoting port)";
        Proxy "proxy-code" "the proxy rejected the request with a gRPC status code";
    }
}

events! {
    /// Reasons for a rejected statement. A condition may give a broker response code instead.
    RefusalKind in REFUSALS {
        Unknown "unknown" "the name does not exist";
        Exists "exists" "the name is already in use";
        OutOfRange "out-of-range" "a number is out of range";
        WrongState "wrong-state" "the operation is not allowed in the node's current state";
        BadDelayTable "bad-delay-table" "the broker cannot parse the delay levels";
        NoTopic "no-topic" "the producer has no topic to send to";
        Broker "broker-error" "the broker returned an error";
        SkippedByTool "skipped-by-tool" "the admin tool skips this operation";
        NobodyToPause "nobody-to-pause" "the consumer group has no running 4.x consumer, and gRPC clients cannot be paused";
        NotInThisVersion "not-in-this-version" "the modelled RocketMQ version does not support the feature";
        BadOrderConf "bad-order-conf" "orderTopicConf cannot be parsed";
        NotHeld "not-held" "the consumer has no receipt handle for the message";
        LimitReached "limit-reached" "a simulation limit was reached";
    }
}

impl Reason {
    /// Returns the reason for a send failure and the code that the producer sees, if any.
    pub(crate) fn of(failure: SendFailure, illegal_queue_code: i64) -> (Self, Option<i64>) {
        use lockstep_sim::protocol::fact::TypeCheck;
        match failure {
            SendFailure::SelectorThrew => (Self::SelectorThrew, None),
            SendFailure::TimedOut { .. } => (Self::TimedOut, None),
            SendFailure::IllegalQueueId => (Self::IllegalQueueId, Some(illegal_queue_code)),
            SendFailure::NoWritableQueue => (Self::NoWritableQueue, None),
            SendFailure::TimerIllegal => (Self::TimerIllegal, Some(13)),
            SendFailure::BrokerUnknown => (Self::BrokerUnknown, None),
            SendFailure::ConnectionFailed => (Self::ConnectionFailed, None),
            SendFailure::TooFewReplicas => (Self::TooFewReplicas, Some(1)),
            SendFailure::DiskFull => (Self::DiskFull, Some(14)),
            SendFailure::GroupWithDelay => (Self::GroupWithDelay, None),
            SendFailure::TypeConflict { by, .. } => {
                let code = match by {
                    TypeCheck::Sdk => None,
                    TypeCheck::Proxy => Some(40_014),
                    TypeCheck::RemotingProxy => Some(13),
                };
                (Self::TypeConflict, code)
            }
            SendFailure::Grpc(code) => (Self::Proxy, Some(i64::from(code.number()))),
        }
    }
}

impl RefusalKind {
    /// Returns the kind of a rejection and the broker's response code, if any.
    pub(crate) fn of(refusal: &Refusal) -> (Self, Option<i64>) {
        let kind = match refusal {
            Refusal::Unknown { .. } => Self::Unknown,
            Refusal::Exists { .. } => Self::Exists,
            Refusal::OutOfRange { .. } => Self::OutOfRange,
            Refusal::WrongState { .. } => Self::WrongState,
            Refusal::BadDelayTable { .. } => Self::BadDelayTable,
            Refusal::NoTopic { .. } => Self::NoTopic,
            Refusal::Broker { code, .. } => return (Self::Broker, Some(i64::from(*code))),
            Refusal::SkippedByTool => Self::SkippedByTool,
            Refusal::NobodyToPause { .. } => Self::NobodyToPause,
            Refusal::NotInThisVersion { .. } => Self::NotInThisVersion,
            Refusal::BadOrderConf { .. } => Self::BadOrderConf,
            Refusal::NotHeld { .. } => Self::NotHeld,
            Refusal::LimitReached { .. } => Self::LimitReached,
        };
        (kind, None)
    }
}
