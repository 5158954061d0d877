//! Released API of `lockstep_core`: explanations and guarantees.
//!
//! Frozen: generated from release 0.1.0. If this file does not compile, restore the item in the
//! library; do not edit the check.

use super::types::*;

module!(lockstep_core::explain);
module!(lockstep_core::explain::diagnose);
same!(lockstep_core::explain::diagnose::Change, Change);
variants!(Symptom { OutOfOrder, HandledOutOfOrder, PassedAfterFailure, WaitForEachOther, FallsBehind, TwoOwners, NotDelivered, ResetLost, DeliveredAgain, Refused, StandsStill, CommandRefused });
implements!(Symptom: Copy, Debug, Hash, Ord, Send, Sync);
variants!(DiagnoseProblem {
    SeveralProducers { series: MessageGroupId },
    SeveralThreads { series: MessageGroupId, producer: ProducerId },
    AsyncSends { producer: ProducerId },
    SentLate { msg: MsgId },
    CommittedLate { msg: MsgId },
    Delays { series: MessageGroupId },
    Broken { guilt: Guilt, series: MessageGroupId },
    TwoOwners { from: ClientId, by: ClientId },
    AnswersEarly { client: ClientId, work_ms: Ms },
    GivenUp { msg: MsgId, group: GroupId, attempts: u32, with: u32, above: Option<Above> },
    DeadTwice { group: GroupId, msg: MsgId, messages: u32 },
    OneQueue { topic: TopicId, queues: u16 },
    FewQueues { topic: TopicId, used: u16, queues: u16 },
    HotGroup { series: MessageGroupId, percent: u32 },
    Poison { msg: MsgId, group: GroupId, failures: u32, limit: Option<u32> },
    DeadUnbegun { msg: MsgId, group: GroupId, deliveries: u32 },
    Subscriptions { group: GroupId, pop: bool },
    WriteAboveRead { topic: TopicId, messages: u32, removed: bool },
    TypeMismatch { topic: TopicId, producer: ProducerId },
    NegativeKey { producer: ProducerId, msg: MsgId },
    SendsFailed { producer: ProducerId, failure: SendFailure, messages: u32, full: Option<BrokerId> },
    CommandsRefused { index: u32, commands: u32 },
    RollsBack { msg: MsgId, group: GroupId, times: u32 },
    Returned { client: ClientId, group: GroupId, messages: u32, offset: bool },
    Hung { client: ClientId, msg: MsgId, waited_ms: Ms },
    Slow { client: ClientId, msg: MsgId, took_ms: Ms, runs: bool, waited: MsgId, waited_ms: Ms },
    Held { msg: MsgId, group: GroupId, by: DiagnoseHeld, waited_ms: Ms },
    AcksFail { client: ClientId, msg: MsgId, failures: u32, code: Option<GrpcCode>, again: bool },
    NeverAcknowledged { client: ClientId, group: GroupId, msg: MsgId, times: u32, dead: bool },
    GoesRound { msg: MsgId, group: GroupId, times: u32 },
    MixedStacks { group: GroupId, classic: ClientId, grpc: ClientId },
    Undecided { msg: MsgId, checks: u8, undone: Option<Undone> },
    NotTakenBack { broker: BrokerId, group: GroupId, msg: MsgId, times: u32 },
    NotPutBack { broker: BrokerId, msg: MsgId, waited_ms: Ms },
    PassedAfterLoss { broker: BrokerId, group: GroupId, messages: u32 },
    DeadOwner { client: ClientId, waited_ms: Ms, member: bool },
    InvisibleTooShort { group: GroupId, msg: MsgId },
    BatchFails { group: GroupId, messages: u32 },
    Uncommitted { client: ClientId, group: GroupId, msg: MsgId, waited_ms: Ms, again: bool },
    BeginsBehind { group: GroupId, messages: u32 },
    ResetLost { group: GroupId, client: ClientId, in_pause: bool },
    Lost { group: GroupId, messages: u32 },
    HalfLost { msg: MsgId, messages: u32 },
    FallsBehind { group: GroupId, topic: TopicId, came: u32, handled: u32, waiting: u32, waited_ms: Ms },
    Stands { msg: MsgId, group: GroupId, reason: ExplainReason, waited_ms: Ms }
});
implements!(DiagnoseProblem: Copy, Debug, Eq, Hash, Send, Sync);
variants!(Above { NotTaken { times: u32, limit: u32 }, CountedAnew { times: u32, limit: u32 } });
implements!(Above: Copy, Debug, Eq, Hash, Send, Sync);
variants!(DiagnoseHeld { Dead { client: ClientId }, Cut { a: Party, b: Party }, Down { party: Party }, HandOver { client: ClientId, delayed_ms: Ms }, Returned { client: ClientId }, Threads { client: ClientId, threads: u16 }, Refused { code: GrpcCode }, Forgotten { broker: BrokerId }, Lost { from: Party, to: Party } });
implements!(DiagnoseHeld: Copy, Debug, Eq, Hash, Send, Sync);
all_fields!(DiagnoseFinding { symptom: Symptom, problem: DiagnoseProblem, evidence: Vec<u32>, needs: Option<Missing>, repair: Vec<Change>, leaves: Option<[MsgId; 2]> });
implements!(DiagnoseFinding: Clone, Debug, Eq);
sig!(lockstep_core::explain::diagnose::diagnose: fn(&Session, &Ledger, Ms) -> Vec<DiagnoseFinding>);
module!(lockstep_core::explain::violation);
sig!(lockstep_core::explain::violation::story: fn(&Session, &Ledger, &Breach) -> Option<Story>);
all_fields!(Story { breach: Breach, step: u32, problem: Option<DiagnoseProblem>, rule: ExplainRule, later: Vec<Cause>, earlier: Vec<Cause>, would_keep: Vec<Counterfactual> });
implements!(Story: Clone, Debug, Eq);
all_fields!(Broke { violation: Violation, earlier: Option<MsgId>, later: MsgId, guilt: Guilt, step: u32, rule: ExplainRule, earlier_causes: Vec<Cause>, later_causes: Vec<Cause>, would_keep: Vec<Counterfactual> });
implements!(Broke: Clone, Debug, Eq);
variants!(Guilt {
    RoundRobin { producer: ProducerId },
    ManyInRequest { producer: ProducerId },
    QueuesChanged { topic: TopicId },
    BrokersChanged { broker: BrokerId },
    DifferentChoice { first: ProducerId, second: ProducerId },
    ConcurrentListener { group: GroupId },
    SentBack { group: GroupId },
    ToRetryTopic { group: GroupId, msg: MsgId },
    UnorderedGroup { group: GroupId },
    CameBack { group: GroupId },
    Reset { group: GroupId },
    TakenOver { from: ClientId, by: ClientId },
    Application { client: ClientId }
});
implements!(Guilt: Copy, Debug, Hash, Ord, Send, Sync);
sig!(Guilt::rule: fn(&Guilt) -> ExplainRule);
sig!(lockstep_core::explain::violation::explain: fn(&ExplainRun<'_>, &Violation) -> Option<Broke>);
all_fields!(Also { msg: MsgId, reason: ExplainReason, rule: ExplainRule, constants: Vec<ExplainConstant> });
implements!(Also: Clone, Debug, Eq, Send, Sync);
sig!(lockstep_core::explain::attempt: fn(&Session, &Counterfactual) -> Attempt);
sig!(lockstep_core::explain::gets_by_hand: fn(&World, GroupId) -> bool);
sig!(lockstep_core::explain::offers: fn(&Session, &Explanation) -> Vec<(Counterfactual, Attempt)>);
sig!(lockstep_core::explain::offers_at: fn(&Session, &World, &[Counterfactual]) -> Vec<(Counterfactual, Attempt)>);
sig!(lockstep_core::explain::with_change: fn(&Session, &Change, Ms) -> Session);
all_fields!(Attempt { works: bool, with_ms: Option<Ms>, without_ms: Option<Ms> });
implements!(Attempt: Copy, Debug, Eq, Send, Sync);
constant!(lockstep_core::explain::HORIZON_MS: Ms);
constant!(lockstep_core::explain::MAX_BRANCH_EVENTS: u32);
all_fields!(Cause { fact: u32, command: Option<u32> });
implements!(Cause: Copy, Debug, Eq, Hash, Send, Sync);
all_fields!(Collateral { behind: Option<MsgId>, same_group: u32, others: u32, other_groups: u32, more: bool });
implements!(Collateral: Copy, Debug, Default, Eq, Hash, Send, Sync);
constant!(lockstep_core::explain::MOST_BEHIND: i64);
variants!(Change { Now(Vec<Command>), From { at_ms: Ms, commands: Vec<Command> }, Instead(Vec<(u32, Command)>), Without(Vec<u32>), Moved(Vec<(u32, Ms)>), Blocking(Blocking), Release(Version) });
implements!(Change: Clone, Debug, Eq);
sig!(Change::is_now: fn(&Change) -> bool);
all_fields!(Counterfactual { change: Change, effect: Effect });
implements!(Counterfactual: Clone, Debug, Eq);
variants!(Effect { Handled { msg: MsgId, group: GroupId }, Finished { msg: MsgId, group: GroupId }, SentBack { msg: MsgId, group: GroupId }, Stored { msg: MsgId }, Applied { index: u32 }, OrderKept { series: MessageGroupId, group: GroupId } });
implements!(Effect: Copy, Debug, Hash, Ord, Send, Sync);
variants!(Doing { Handled { until_ms: Ms }, Suspended { failures: u32, until_ms: Ms }, SendingBack, LockMissing { expired: bool }, LockHeld { owner: ClientId, gone: bool, until_ms: Ms }, CutOff { from: Party }, BrokerDown { broker: BrokerId }, NoThread { threads: u16 }, OldListener, ThreadWaits { thread: ClientThread }, BackOff { until_ms: Ms }, Acting, Waits });
implements!(Doing: Copy, Debug, Eq, Hash, Send, Sync);
variants!(Longer { No, Renewed, Unheard, Repeatable { client: ClientId }, Forgotten { broker: BrokerId }, Standing { client: ClientId } });
implements!(Longer: Copy, Debug, Eq, Hash, Send, Sync);
variants!(PassedBy { Filter, Reset, Start, Correction, PowerLoss, Other });
implements!(PassedBy: Copy, Debug, Eq, Hash, Send, Sync);
variants!(Refusing { Proxy(ProxyId), OldRoute { proxy: ProxyId, until_ms: Option<Ms> }, Unregistered { broker: BrokerId, replaced: bool, again: Option<(ClientId, Ms)>, at_ms: Option<Ms> }, Outdated { broker: BrokerId, at_ms: Option<Ms> } });
implements!(Refusing: Copy, Debug, Eq, Hash, Send, Sync);
variants!(Void { Parted, Unaware, OldHandle });
implements!(Void: Copy, Debug, Eq, Hash, Send, Sync);
implements!(Ledger: Clone, Debug, Default, Send, Sync);
sig!(Ledger::of: fn(&[FactRecord]) -> Ledger);
sig!(Ledger::update: fn(&mut Ledger, &[FactRecord], u32));
call!(fn ['s] Ledger::newest_of => (a: &'s Ledger, b: MsgId, c: usize) -> impl Iterator<Item = u32> + 's);
call!(fn ['s] Ledger::places_of => (a: &'s Ledger, b: MsgId, c: usize) -> impl Iterator<Item = u32> + 's);
call!(fn ['s] Ledger::newest_of_client => (a: &'s Ledger, b: ClientId, c: usize) -> impl Iterator<Item = u32> + 's);
call!(fn ['s] Ledger::newest_of_queue => (a: &'s Ledger, b: MessageQueue, c: usize) -> impl Iterator<Item = u32> + 's);
sig!(Ledger::message: fn(&Ledger, MsgId, usize) -> Vec<u32>);
sig!(Ledger::client: fn(&Ledger, ClientId, usize) -> Vec<u32>);
sig!(Ledger::queue: fn(&Ledger, MessageQueue, usize) -> Vec<u32>);
sig!(Ledger::command: fn(&Ledger, u32, usize) -> Option<u32>);
sig!(lockstep_core::explain::lies_at: fn(&ExplainRun<'_>, MsgId, GroupId) -> Option<(MessageQueue, i64)>);
sig!(lockstep_core::explain::lies_in: fn(&ExplainRun<'_>, MsgId, GroupId) -> Option<MessageQueue>);
sig!(lockstep_core::explain::reason: fn(&ExplainRun<'_>, MsgId, Option<GroupId>) -> ExplainReason);
call!(fn ['a] lockstep_core::explain::waiting => (a: &ExplainRun<'a>) -> impl Iterator<Item = (MsgId, Option<GroupId>)> + use<'a>);
sig!(lockstep_core::explain::named: fn(&ExplainRun<'_>, &[&str], Option<&str>) -> Result<Vec<About>, Unnamed>);
sig!(lockstep_core::explain::named_later: fn(&mut Session, &Ledger, &[&str], Option<&str>) -> Option<Unnamed>);
variants!(Counted { Thread { client: String }, Level, Command });
implements!(Counted: Clone, Debug, Eq, Send, Sync);
variants!(Unnamed { Nothing { word: String, nearest: Option<String> }, NoGroup { word: String }, Beyond { counted: Counted, number: u32, most: u32 }, Later { word: String, at_ms: Ms }, Unsent { word: String, producer: String, at_ms: Ms }, Unasked { word: String, kind: NameKind }, Words });
implements!(Unnamed: Clone, Debug, Eq, Send, Sync);
variants!(Bound { Queue, Retry, Round, DeadLetters });
implements!(Bound: Copy, Debug, Eq, Hash, Send, Sync);
variants!(ExplainReason {
    AtProducer { producer: ProducerId, before: Option<MsgId> },
    InTransaction { producer: ProducerId, of: MsgId, until_ms: Ms },
    Travels { producer: ProducerId, attempt: u8 },
    SendFailed { producer: ProducerId, failure: SendFailure, full: Option<BrokerId> },
    SendLost { producer: ProducerId, attempt: u8, until_ms: Ms },
    Late { producer: ProducerId, failure: SendFailure, at_ms: Ms },
    WheelGaveUp,
    HalfOpen { checks: u8, undone: Option<Undone> },
    NeverVisible { given_up: bool, undone: Option<Undone> },
    Scheduled { level: u8, due_ms: Ms, before: u32, head_due_ms: Ms, bound: Bound },
    Stranded { broker: BrokerId, level: u8, levels: u8, bound: Bound },
    Wheel { due_ms: Ms },
    NoRoom { broker: BrokerId, due_ms: Ms },
    Lost,
    Deleted,
    NotReadable { queue: MessageQueue, read_queues: u16 },
    NotSubscribed,
    Passed { by: PassedBy },
    Done,
    DoneBehind { head: MsgId, batch: bool },
    DoneLost,
    Dead,
    SentNowhere,
    NoConsumer { last: Option<(ClientId, StopKind)> },
    Starting { client: ClientId, at_ms: Ms },
    Rebalancing { client: ClientId, at_ms: Option<Ms> },
    LockHeld { owner: ClientId, gone: bool, until_ms: Ms, gives_ms: Option<Ms> },
    OfAbsentMember { client: ClientId, until_ms: Ms },
    OfOtherReader { client: ClientId },
    AllocatedTo { client: ClientId },
    Hangs { client: ClientId },
    CutOff { client: ClientId, from: Party },
    BrokerDown { broker: BrokerId, due_ms: Option<Ms> },
    ProxyDown { client: ClientId, proxy: ProxyId },
    Leaving { client: ClientId, call_ms: Option<Ms>, round_ms: Option<Ms> },
    Returned { client: ClientId, call_ms: Option<Ms>, at_ms: Ms },
    LockMissing { client: ClientId, expired: bool, at_ms: Option<Ms> },
    Paused,
    ResetPause { client: ClientId, until_ms: Ms },
    ResetPending { offset: i64, drops: Option<ClientId> },
    CacheFull { client: ClientId, pause: PullPause, cached: u32 },
    PullFailed { client: ClientId },
    Refused { client: ClientId, by: Refusing },
    Unwanted { client: ClientId },
    AnswerLost { client: ClientId, until_ms: Ms },
    NotFetchedYet { client: ClientId, offset: i64 },
    PollSleeps { client: ClientId, until_ms: Ms },
    NoThread { client: ClientId, threads: u16 },
    ThreadWaits { client: ClientId, thread: ClientThread },
    OldListener { client: ClientId },
    Next { client: ClientId },
    Handled { client: ClientId, from_ms: Ms, until_ms: Ms, attempt: u32 },
    InVain { client: ClientId, from_ms: Ms, until_ms: Ms, heir: Option<ClientId>, gives_ms: Option<Ms> },
    TooLong { client: ClientId, from_ms: Ms, until_ms: Ms, over_ms: Ms },
    VoidCall { client: ClientId, until_ms: Ms, why: Void },
    Suspended { client: ClientId, failures: u32, until_ms: Ms },
    SendingBack { client: ClientId },
    LocalRetry { client: ClientId },
    NotTaken { client: Option<ClientId>, broker: BrokerId, until_ms: Option<Ms> },
    Uncommitted { client: ClientId },
    Behind { client: ClientId, head: MsgId, doing: Doing, between: u32, same_group: bool },
    Invisible { holder: Option<ClientId>, until_ms: Ms, longer: Longer },
    BehindInvisible { head: MsgId, holder: Option<ClientId>, until_ms: Ms, same_group: bool, longer: Longer },
    OwnTime { client: ClientId, until_ms: Ms },
    Held { client: ClientId, until_ms: Ms },
    BackOff { client: ClientId, attempt: u32, until_ms: Ms },
    Acting { client: ClientId, act: Act, again_ms: Option<Ms> },
    Revives { at_ms: Ms },
    NotAsked { client: ClientId },
    Unassigned { client: ClientId }
});
implements!(ExplainReason: Copy, Debug, Eq, Hash, Send, Sync);
sig!(ExplainReason::is_over: fn(&ExplainReason) -> bool);
sig!(ExplainReason::is_working: fn(&ExplainReason) -> bool);
all_fields!(ExplainConstant { name: &'static str, amount: Amount });
implements!(ExplainConstant: Copy, Debug, Eq, Send, Sync);
variants!(ExplainRule {
    SendInTurn,
    LocalTransaction,
    StoreFirst,
    SendAttempts,
    SelectorSends,
    AsyncSends,
    GrpcSends,
    MessageType,
    OneKind,
    HalfMessage,
    DelayLevel,
    LevelTable,
    TimerWheel,
    Flush,
    DiskFull,
    Retention,
    ReadQueues,
    Subscription,
    TagFilter,
    ReceiveFilter,
    StartOffset,
    PopStartOffset,
    OffsetCorrection,
    Reset,
    PendingReset,
    LegacyReset,
    Consumed,
    Attempts,
    SendBackAttempts,
    ReceiveAttempts,
    PopAttempts,
    LimitGoesRound,
    RetryQueues,
    Members,
    Registration,
    ProxyRoute,
    FirstRound,
    Allocation,
    Lease,
    SilentMember,
    ClientLock,
    StandingProcess,
    GrpcStandingProcess,
    Network,
    GrpcNetwork,
    BrokerRuns,
    ProxyRuns,
    HandOver,
    PullIdle,
    GrpcStop,
    Pause,
    FlowControl,
    GrpcFlowControl,
    RequestAgain,
    GrpcRequestAgain,
    AnswerAwaited,
    GrpcAnswerAwaited,
    Pull,
    Receive,
    Poll,
    Threads,
    ConcurrentThreads,
    GrpcThreads,
    QueueMutex,
    OneThread,
    OneAtATime,
    AutoCommit,
    Suspend,
    GroupSuspend,
    SendBack,
    AnyOrder,
    Invisible,
    OrderedPop,
    GroupPop,
    FifoLane,
    RetryPolicy,
    Acknowledge,
    Revive,
    SimpleAsks,
    SimpleLoop,
    Assignment,
    Routing,
    SerialSends,
    Refusal
});
implements!(ExplainRule: Copy, Debug, Hash, Ord, Send, Sync);
constant!(ExplainRule::ALL: &'static [ExplainRule]);
sig!(ExplainRule::source: fn(ExplainRule) -> &'static str);
variants!(GroupState { Quiet, Moves { msg: MsgId, reason: ExplainReason, waiting: u32 }, Waits { msg: MsgId, reason: ExplainReason, waiting: u32 } });
implements!(GroupState: Copy, Debug, Eq, Hash, Send, Sync);
variants!(LevelState { Empty, NotDue { head: MsgId, due_ms: Ms, waiting: u32 }, Full { head: MsgId, due_ms: Ms, waiting: u32, broker: BrokerId }, Down { head: MsgId, due_ms: Ms, waiting: u32, broker: BrokerId }, Gone { head: MsgId, waiting: u32, levels: u8 } });
implements!(LevelState: Copy, Debug, Eq, Hash, Send, Sync);
variants!(LockState { Unused { pop: bool }, Free, Down { broker: BrokerId }, Held { owner: ClientId, gone: bool, until_ms: Ms, gives_ms: Option<Ms> }, Expired { owner: ClientId, since_ms: Ms }, Blocked { head: MsgId, until_ms: Ms } });
implements!(LockState: Copy, Debug, Eq, Hash, Send, Sync);
variants!(Part { Lease { queue: MessageQueue, group: GroupId }, ClientLock { queue: MessageQueue, group: GroupId }, Suspend { queue: MessageQueue, group: GroupId }, Invisible { msg: MsgId, group: GroupId }, Due(MsgId), Handler { msg: MsgId, group: GroupId }, Round(ClientId) });
implements!(Part: Copy, Debug, Hash, Ord, Send, Sync);
variants!(QueueState { Empty, Moves { msg: MsgId, reason: ExplainReason }, Waits { msg: MsgId, reason: ExplainReason } });
implements!(QueueState: Copy, Debug, Eq, Hash, Send, Sync);
variants!(TimerState { Runs { until_ms: Ms }, Over { at_ms: Ms }, Off });
implements!(TimerState: Copy, Debug, Eq, Hash, Send, Sync);
variants!(WorkState { InVain { msg: MsgId, reason: ExplainReason }, Handles { msg: MsgId, until_ms: Ms }, Waits { msg: MsgId, reason: ExplainReason }, Idle, NoQueue { others: u16 }, TakesQueues, NotMember { broker: BrokerId, down: bool }, Hangs, Stopping { call: Option<(MsgId, Ms)> }, Ended { how: StopKind } });
implements!(WorkState: Copy, Debug, Eq, Hash, Send, Sync);
variants!(About { Message { msg: MsgId, group: Option<GroupId> }, Queue { queue: MessageQueue, group: GroupId }, Lock { queue: MessageQueue, group: GroupId }, Consumer(ClientId), Thread { client: ClientId, number: u16 }, MessageGroup { series: MessageGroupId, group: GroupId }, ConsumerGroup(GroupId), Level(u8), Timer(Part), Command(u32) });
implements!(About: Copy, Debug, Hash, Ord, Send, Sync);
variants!(Headline {
    Message { msg: MsgId, group: Option<GroupId>, reason: ExplainReason },
    Queue { queue: MessageQueue, group: GroupId, state: QueueState },
    Lock { queue: MessageQueue, group: GroupId, state: LockState },
    Consumer { client: ClientId, state: WorkState },
    Thread { client: ClientId, number: u16, state: WorkState },
    MessageGroup { series: MessageGroupId, group: GroupId, state: GroupState },
    ConsumerGroup { group: GroupId, state: GroupState },
    Level { level: u8, state: LevelState },
    Timer { part: Part, state: TimerState },
    Applied { index: u32 },
    Refused { index: u32 },
    Ahead { index: u32 },
    NotOwner { queue: MessageQueue, group: GroupId, client: ClientId, reason: ExplainReason }
});
implements!(Headline: Copy, Debug, Eq, Hash, Send, Sync);
sig!(Headline::reason: fn(&Headline) -> Option<ExplainReason>);
sig!(Headline::group: fn(&Headline, &ExplainRun<'_>) -> Option<GroupId>);
variants!(Wanted { Handled, Finished, Stored, Owner(ClientId) });
implements!(Wanted: Copy, Debug, Eq, Hash, Send, Sync);
variants!(WhyNot { ItIs, Because(Box<Explanation>) });
implements!(WhyNot: Clone, Debug, Eq);
variants!(Undone { Lost { from: Party, to: Party }, Forgotten { proxy: ProxyId }, NotWritten { broker: BrokerId }, Full { broker: BrokerId } });
implements!(Undone: Copy, Debug, Hash, Ord, Send, Sync);
variants!(Amount { Ms(Ms), Instant(Ms), Left(Ms), Count(i64), Offset(i64), Hours(i64), Percent(i64), Switch(bool), Unlimited, Nothing, Client(ClientId), Message(MsgId) });
implements!(Amount: Copy, Debug, Eq, Hash, Send, Sync);
all_fields!(Value { name: ValueName, amount: Amount });
implements!(Value: Copy, Debug, Eq, Send, Sync);
variants!(ValueName { MinOffset, MaxOffset, ConsumerOffset, QueueOffset, Stored, LockOwner, LockLeft, ClientLockLeft, Cached, Attempts, BusyThreads, Threads, Members, Ordered, WaitingUnderLevel, HeadDue, Queues });
implements!(ValueName: Copy, Debug, Hash, Ord, Send, Sync);
all_fields!(['a] ExplainRun<'a> { world: &'a World, facts: &'a [FactRecord], journal: &'a [(Ms, Command)], model: &'a Model, ledger: &'a Ledger });
implements!(['a] ExplainRun<'a>: Copy);
sig!(['a] <ExplainRun<'a>>::of: fn(&'a Session, &'a Ledger) -> ExplainRun<'a>);
all_fields!(Explanation { about: About, headline: Headline, rule: ExplainRule, constants: Vec<ExplainConstant>, also: Vec<Also>, values: Vec<Value>, causes: Vec<Cause>, collateral: Collateral, counterfactuals: Vec<Counterfactual> });
implements!(Explanation: Clone, Debug, Eq);
call!(fn Explanation::other_rules => (a: &Explanation) -> impl Iterator<Item = &Also>);
sig!(lockstep_core::explain::why: fn(&ExplainRun<'_>, About) -> Option<Explanation>);
sig!(lockstep_core::explain::why_not: fn(&ExplainRun<'_>, About, Wanted) -> Option<WhyNot>);
module!(lockstep_core::guarantee);
variants!(Missing {
    OrderlyListener(GroupId),
    OrderlyGroup(GroupId),
    KeyedSelector(ProducerId),
    SyncSends(ProducerId),
    OneProducer(MessageGroupId),
    OneThread(MessageGroupId),
    OneMessageRequests(ProducerId),
    FixedQueues(TopicId),
    FinerGroup(MessageGroupId),
    NoDelay(MessageGroupId),
    NoReset(GroupId),
    RetryLimit(GroupId),
    AwaitTermination(GroupId),
    SyncFlush,
    Retention,
    Room,
    SameSubscriptions(GroupId),
    RetryQueues(GroupId),
    QueueBlock,
    NoAccelerator(GroupId)
});
implements!(Missing: Copy, Debug, Hash, Ord, Send, Sync);
variants!(Promise { Given, NotGiven(Missing) });
implements!(Promise: Copy, Debug, Eq, Hash, Send, Sync);
all_fields!(GuaranteeBlock { queue: MessageQueue, from_ms: Ms, until_ms: Ms, by: Option<MsgId>, lasts: bool });
implements!(GuaranteeBlock: Copy, Debug, Eq, Hash, Send, Sync);
all_fields!(Breach { guarantee: Guarantee, at_ms: Ms, event: u32, group: Option<GroupId>, earlier: Option<MsgId>, msg: MsgId });
implements!(Breach: Copy, Debug, Eq, Hash, Send, Sync);
all_fields!(Duplicates { retries: u32, hand_overs: u32, resets: u32, expiries: u32 });
implements!(Duplicates: Copy, Debug, Default, Eq, Hash, Send, Sync);
sig!(Duplicates::all: fn(&Duplicates) -> u32);
implements!(Watch: Clone, Debug, Default, Send);
sig!(Watch::until: fn(&Watch, u32) -> Watched<'_>);
sig!(Watch::observe: fn(&mut Watch, &World, &FactRecord));
implements!(['a] Watched<'a>: Copy, Debug);
call!(fn ['a] <Watched<'a>>::breaches => (a: Watched<'a>, b: Guarantee, c: Option<GroupId>) -> impl Iterator<Item = &'a Breach> + 'a);
sig!(['a] <Watched<'a>>::duplicates: fn(Watched<'a>, GroupId) -> Duplicates);
sig!(['a] <Watched<'a>>::first_duplicate: fn(Watched<'a>, GroupId) -> Option<Breach>);
sig!(['a] <Watched<'a>>::is_refused: fn(Watched<'a>, u32) -> bool);
call!(fn ['a] <Watched<'a>>::longest => (a: Watched<'a>, b: GroupId, c: Ms, d: impl Fn(MessageQueue) -> Option<(MsgId, i64)>) -> Option<GuaranteeBlock>);
constant!(lockstep_core::guarantee::MOST_BREACHES: usize);
variants!(Guarantee { OrderStored, OrderDelivered, OrderHandled, OrderAcknowledged, QueueOrder, OneOwner, NothingLost, AtLeastOnce, Progress, Attempts });
implements!(Guarantee: Copy, Debug, Hash, Ord, Send, Sync);
constant!(Guarantee::ALL: [Guarantee; 10]);
sig!(Guarantee::is_of_topic: fn(Guarantee) -> bool);
all_fields!(GuaranteeVerdict { guarantee: Guarantee, group: Option<GroupId>, promise: Promise, breaches: u32, first: Option<Breach>, duplicates: Duplicates, first_again: Option<Breach>, longest: Option<GuaranteeBlock> });
implements!(GuaranteeVerdict: Copy, Debug, Eq, Send, Sync);
sig!(GuaranteeVerdict::is_violated: fn(&GuaranteeVerdict) -> bool);
sig!(lockstep_core::guarantee::verdicts: fn(&Session) -> Vec<GuaranteeVerdict>);
sig!(lockstep_core::guarantee::verdicts_at: fn(&Session, Ms) -> Vec<GuaranteeVerdict>);
sig!(lockstep_core::guarantee::of_check: fn(&Session, &Violation) -> Option<Breach>);
