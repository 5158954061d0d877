//! The JSON codes of states and rules.

use lockstep_sim::codes;

use super::{GroupState, LevelState, LockState, QueueState, Reason, Rule, WorkState};

codes!(Reason {
    AtProducer "AtProducer", InTransaction "InTransaction", Travels "Travels",
    SendFailed "SendFailed", SendLost "SendLost", Late "Late", WheelGaveUp "WheelGaveUp",
    HalfOpen "HalfOpen", NeverVisible "NeverVisible", Scheduled "Scheduled", Stranded "Stranded",
    Wheel "Wheel", NoRoom "NoRoom", Lost "Lost", Deleted "Deleted", NotReadable "NotReadable",
    NotSubscribed "NotSubscribed", Passed "Passed", Done "Done", DoneBehind "DoneBehind",
    DoneLost "DoneLost", Dead "Dead", SentNowhere "SentNowhere", BroadcastDropped "SentNowhere",
    NoConsumer "NoConsumer",
    Starting "Starting", Rebalancing "Rebalancing", LockHeld "LockHeld",
    OfAbsentMember "OfAbsentMember", OfOtherReader "OfOtherReader", Hangs "Hangs", CutOff "CutOff",
    BrokerDown "BrokerDown", ProxyDown "ProxyDown", Leaving "Leaving", Returned "Returned",
    LockMissing "LockMissing", Paused "Paused", ResetPause "ResetPause",
    ResetPending "ResetPending", CacheFull "CacheFull", PullFailed "PullFailed", Refused "Refused",
    Unwanted "Unwanted", AnswerLost "AnswerLost", NotFetchedYet "NotFetchedYet",
    PollSleeps "PollSleeps", NoThread "NoThread", ThreadWaits "ThreadWaits",
    OldListener "OldListener", Next "Next", Handled "Handled", InVain "InVain", TooLong "TooLong",
    VoidCall "VoidCall", Suspended "Suspended", SendingBack "SendingBack", LocalRetry "LocalRetry",
    NotTaken "NotTaken", Uncommitted "Uncommitted", Behind "Behind", Invisible "Invisible",
    BehindInvisible "BehindInvisible", OwnTime "OwnTime", Held "Held", BackOff "BackOff",
    Acting "Acting", Revives "Revives", NotAsked "NotAsked", Unassigned "Unassigned",
});

codes!(GroupState { Quiet "Quiet", Moves "Moves", Waits "Waits" });

codes!(LevelState { Empty "Empty", NotDue "NotDue", Full "Full", Down "Down", Gone "Gone" });

codes!(LockState {
    Unused "Unused", Free "Free", Down "Down", Held "Held", Expired "Expired", Blocked "Blocked",
});

codes!(QueueState { Empty "Empty", Moves "Moves", Waits "Waits" });

codes!(WorkState {
    InVain "InVain", Handles "Handles", Waits "Waits", Idle "Idle", NoQueue "NoQueue",
    TakesQueues "TakesQueues", NotMember "NotMember", Hangs "Hangs", Stopping "Stopping",
    Ended "Ended",
});

codes!(Rule {
    SendInTurn "SendInTurn", LocalTransaction "LocalTransaction", StoreFirst "StoreFirst",
    SendAttempts "SendAttempts", SelectorSends "SelectorSends", AsyncSends "AsyncSends",
    GrpcSends "GrpcSends", MessageType "MessageType", OneKind "OneKind", HalfMessage "HalfMessage",
    DelayLevel "DelayLevel", LevelTable "LevelTable", TimerWheel "TimerWheel", Flush "Flush", Replication "Replication", Broadcasting "Broadcasting",

    DiskFull "DiskFull", Retention "Retention", ReadQueues "ReadQueues",
    Subscription "Subscription", TagFilter "TagFilter", ReceiveFilter "ReceiveFilter",
    StartOffset "StartOffset", PopStartOffset "PopStartOffset", OffsetCorrection "OffsetCorrection",
    Reset "Reset", PendingReset "PendingReset", LegacyReset "LegacyReset", Consumed "Consumed",
    Attempts "Attempts", SendBackAttempts "SendBackAttempts", ReceiveAttempts "ReceiveAttempts",
    PopAttempts "PopAttempts", LimitGoesRound "LimitGoesRound", RetryQueues "RetryQueues",
    Members "Members", Registration "Registration", ProxyRoute "ProxyRoute",
    FirstRound "FirstRound", Allocation "Allocation", Lease "Lease", SilentMember "SilentMember",
    ClientLock "ClientLock", StandingProcess "StandingProcess",
    GrpcStandingProcess "GrpcStandingProcess", Network "Network", GrpcNetwork "GrpcNetwork",
    BrokerRuns "BrokerRuns", ProxyRuns "ProxyRuns", HandOver "HandOver", PullIdle "PullIdle",
    GrpcStop "GrpcStop", Pause "Pause", FlowControl "FlowControl",
    GrpcFlowControl "GrpcFlowControl", RequestAgain "RequestAgain",
    GrpcRequestAgain "GrpcRequestAgain", AnswerAwaited "AnswerAwaited",
    GrpcAnswerAwaited "GrpcAnswerAwaited", Pull "Pull", Receive "Receive", Poll "Poll",
    Threads "Threads", ConcurrentThreads "ConcurrentThreads", GrpcThreads "GrpcThreads",
    QueueMutex "QueueMutex", OneThread "OneThread", OneAtATime "OneAtATime",
    AutoCommit "AutoCommit", Suspend "Suspend", GroupSuspend "GroupSuspend", SendBack "SendBack",
    AnyOrder "AnyOrder", Invisible "Invisible", OrderedPop "OrderedPop", GroupPop "GroupPop",
    FifoSequence "FifoLane", RetryPolicy "RetryPolicy", Acknowledge "Acknowledge", Revive "Revive",
    SimpleAsks "SimpleAsks", SimpleLoop "SimpleLoop", Assignment "Assignment", Routing "Routing",
    SerialSends "SerialSends", Refusal "Refusal",
});
