//! The stable names of the values in facts and commands.

use super::command::{Selector, SendMode};
use super::fact::{
    BrokerStop, CloseCause, Decision, DeleteReason, DropReason, FilterSide, GrantKind, LeaveReason,
    LockMissing, PullPause, PullRefusal, RequestKind, ResetHow, RoundCause, RouteLoss, SendFailure,
    SendStatus, StopKind, StoredKind, TypeCheck,
};
use super::pop::{AckResult, ActKind, Cache, RenewalEnd, Wake};
use super::pop_packet::GrpcCode;
use crate::base::listener::{ListenerKind, Outcome};
use crate::codes;
use crate::rules::message_type::TopicType;
use crate::rules::routing::Sdk;

codes!(BrokerStop { Clean "Clean", Crash "Crash", PowerLoss "PowerLoss", DiskLoss "PowerLoss" });

codes!(CloseCause {
    TimedOut "TimedOut", Silent "Silent",
}
    fn arguments(&self) -> String {
        let Self::TimedOut(request) = self else { return String::new() };
        format!("({})", request.code())
    }
);

codes!(RouteLoss {
    Unregistered "Unregistered", ConnectionClosed "ConnectionClosed", Silent "Silent",
});

codes!(PullRefusal {
    SubscriptionMissing "SubscriptionMissing", SubscriptionNotLatest "SubscriptionNotLatest",
    QueueId "QueueId",
});

codes!(FilterSide { Broker "Broker", Client "Client" });

codes!(ResetHow { Pending "Pending", Clients "Clients", Direct "Direct" });

codes!(DeleteReason { Expired "Expired", DiskFilling "DiskFilling", DiskFull "DiskFull" });

codes!(Decision { Commit "Commit", Rollback "Rollback", Unknown "Unknown" });

codes!(SendFailure {
    SelectorThrew "SelectorThrew", TooFewReplicas "TooFewReplicas",
    TimedOut "TimedOut", IllegalQueueId "IllegalQueueId",
    NoWritableQueue "NoWritableQueue", TimerIllegal "TimerIllegal", BrokerUnknown "BrokerUnknown",
    ConnectionFailed "ConnectionFailed", DiskFull "DiskFull", GroupWithDelay "GroupWithDelay",
    TypeConflict "TypeConflict", Grpc "Grpc",
}
    fn arguments(&self) -> String {
        match self {
            Self::TypeConflict { expected, actual, by } => {
                let expected = expected.map_or("None".into(), |kind| format!("Some({})", kind.code()));
                format!(" {{ expected: {expected}, actual: {}, by: {} }}", actual.code(), by.code())
            }
            Self::Grpc(code) => format!("({})", grpc_code(*code)),
            _ => String::new(),
        }
    }
);

codes!(SendStatus {
    SlaveNotAvailable "SLAVE_NOT_AVAILABLE", FlushSlaveTimeout "FLUSH_SLAVE_TIMEOUT",
});

codes!(TypeCheck { Sdk "Sdk", Proxy "Proxy", RemotingProxy "RemotingProxy" });

codes!(StoredKind {
    Sent "Sent", PutBack "PutBack", Retry "Retry", DeadLetter "DeadLetter", Committed "Committed",
});

codes!(StopKind { Clean "Clean", Crash "Crash", Silent "Silent", Hang "Hang" });

codes!(LeaveReason {
    Unregistered "Unregistered", ConnectionClosed "ConnectionClosed", Silent "Silent",
    BrokerRestart "BrokerRestart",
});

codes!(RoundCause {
    Start "Start", Period "Period", Notification "Notification", Unbalanced "Unbalanced",
    OffsetCorrected "OffsetCorrected", Reset "Reset", Resume "Resume",
});

codes!(GrantKind {
    Free "Free", Renewed "Renewed", Expired "Expired",
}
    fn arguments(&self) -> String {
        let Self::Expired { from } = self else { return String::new() };
        format!(" {{ from: ClientId({}) }}", from.0)
    }
);

codes!(LockMissing { NotLocked "NotLocked", Expired "Expired" });

codes!(DropReason {
    Reallocated "Reallocated", PullIdle "PullIdle", OffsetIllegal "OffsetIllegal", Reset "Reset",
    Unsubscribed "Unsubscribed", Shutdown "Shutdown", Unrouted "Unrouted",
});

codes!(PullPause {
    CachedCount "CachedCount", CachedSize "CachedSize", Span "Span", NotLocked "NotLocked",
    Paused "Paused", NotSubscribed "NotSubscribed", Failed "Failed",
});

codes!(RequestKind {
    Send "Send", Lock "Lock", Pull "Pull", QueryOffset "QueryOffset", MaxOffset "MaxOffset",
    Members "Members", Heartbeat "Heartbeat", Unregister "Unregister", SendBack "SendBack",
    Settings "Settings", Assignment "Assignment", Receive "Receive", Ack "Ack",
});

codes!(AckResult {
    Next "Next", Nothing "Nothing", Below "Below", Noted "Noted", Unwritten "Unwritten",
    Illegal "Illegal", Unreadable "Unreadable", NoMessage "NoMessage",
}
    fn arguments(&self) -> String {
        let Self::Next(offset) = self else { return String::new() };
        format!("({offset})")
    }
);

codes!(ActKind { Ack "Ack", Change "Change", DeadLetter "DeadLetter" });

codes!(Cache {
    Route "Route", Type "Type", Group "Group", Broker "Broker",
}
    fn arguments(&self) -> String {
        match self {
            Self::Route(topic) | Self::Type(topic) => format!("(TopicId({}))", topic.0),
            Self::Group(group) => format!("(GroupId({}))", group.0),
            Self::Broker(broker) => format!("(BrokerId({}))", broker.0),
        }
    }
);

codes!(RenewalEnd { TooLong "TooLong", ClientGone "ClientGone", Failed "Failed" });

codes!(Wake {
    Arrival "Arrival", Acked "Acked", LockFree "LockFree", Chain "Chain", Expiry "Expiry",
});

codes!(Outcome {
    Success "Success", Later "Later", Commit "Commit", Rollback "Rollback", Null "Null",
    Exception "Exception",
});

codes!(TopicType {
    Normal "Normal", Fifo "Fifo", Delay "Delay", Transaction "Transaction", Mixed "Mixed",
});

codes!(ListenerKind { Orderly "Orderly", Concurrent "Concurrent" });

codes!(SendMode { Sync "Sync", Async "Async" });

codes!(Selector {
    MessageGroup "MessageGroup", Hash "Hash", AbsHash "AbsHash", Modulo "Modulo",
    RoundRobin "RoundRobin", Queue "Queue",
}
    fn arguments(&self) -> String {
        let Self::Queue(queue) = self else { return String::new() };
        format!("({queue})")
    }
);

codes!(Sdk {
    Java "Java", Go "Go", Node "Node", Rust "Rust", Python "Python", Cpp "Cpp", CSharp "CSharp",
});

/// Returns the name of a status within a failure. In a field of its own, it is a number.
fn grpc_code(code: GrpcCode) -> &'static str {
    match code {
        GrpcCode::Ok => "Ok",
        GrpcCode::IllegalMessageGroup => "IllegalMessageGroup",
        GrpcCode::IllegalInvisibleTime => "IllegalInvisibleTime",
        GrpcCode::IllegalDeliveryTime => "IllegalDeliveryTime",
        GrpcCode::InvalidReceiptHandle => "InvalidReceiptHandle",
        GrpcCode::MessagePropertyConflictWithType => "MessagePropertyConflictWithType",
        GrpcCode::IllegalPollingTime => "IllegalPollingTime",
        GrpcCode::MessageCorrupted => "MessageCorrupted",
        GrpcCode::MessageNotFound => "MessageNotFound",
        GrpcCode::TooManyRequests => "TooManyRequests",
        GrpcCode::InternalServerError => "InternalServerError",
        GrpcCode::ProxyTimeout => "ProxyTimeout",
        GrpcCode::Forbidden => "Forbidden",
        GrpcCode::TopicNotFound => "TopicNotFound",
    }
}
