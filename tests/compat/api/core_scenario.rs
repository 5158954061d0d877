//! Released API of `lockstep_core`: the scenario language.
//!
//! Frozen: generated from release 0.1.0. If this file does not compile, restore the item in the
//! library; do not edit the check.

use super::types::*;

module!(lockstep_core::scenario);
variants!(ScenarioAction {
    Topic { name: Name, kind: TopicType, queues: QueueCounts },
    Queues { topic: Name, queues: QueueCounts },
    Series { series: Name, key: Option<String> },
    Group { name: Name, reads: Vec<Reads>, listener: ListenerKind, settings: Vec<Setting> },
    Settings { group: Name, settings: Vec<Setting> },
    Producer { name: Name, options: ProducerOptions },
    ProducerSettings { producer: Name, settings: Vec<ProducerSetting> },
    Send { producer: Name, labels: Vec<Spanned<Label>>, options: SendOptions },
    SendTogether { producer: Name, parts: Vec<RequestPart>, options: SendOptions },
    Transaction { producer: Name, label: Spanned<Label>, script: TransactionScript, options: SendOptions },
    Load { producer: Name, topic: Option<Name>, count: u32, groups: u32, per_second: u32, skew_percent: u32 },
    Consumer { name: Name, group: Name, options: ConsumerOptions },
    Start { name: Name, anew: Option<(Name, ConsumerOptions)> },
    Stop { name: Name, how: StopKind },
    Resume { name: Name },
    Pause { group: Name },
    Subscribe { consumer: Name, reads: Vec<Reads> },
    OwnKey { consumer: Name, own: OwnKey },
    Receive { consumer: Name, options: ReceiveOptions },
    Ack { consumer: Name, labels: Option<Vec<Spanned<Label>>> },
    ChangeInvisible { consumer: Name, label: Spanned<Label>, invisible_ms: Ms },
    Handle { labels: Option<Vec<Spanned<Label>>>, attempts: Attempts, outcome: Option<Outcome>, handle_ms: Option<Ms>, group: Option<Name>, client: Option<Name> },
    Cut { a: Name, b: Name },
    Heal { a: Name, b: Name },
    DropNext { from: Option<Name>, to: Option<Name>, packet: PacketKind, count: u32, noticed: bool },
    Latency { from: Option<Name>, to: Option<Name>, ms: Ms },
    Clock { party: Name, ahead_ms: Ms },
    DelayLevels { table: String },
    AddBroker { name: Name },
    StopBroker { broker: Name, how: BrokerStop },
    StartBroker { broker: Name },
    Disk { broker: Option<Name>, used_percent: u8 },
    OrderConf { topic: Name, conf: Option<String> },
    Reset { scope: ResetScope, target: ResetTarget, force: bool },
    AddProxy { name: Name },
    RunProxy { proxy: Name, up: bool },
    UseProxy { party: Name, proxy: Name },
    FailRequests { proxy: Name, request: RequestKind, code: Option<GrpcCode> },
    Set { constant: Name, value: Spanned<i64> }
});
implements!(ScenarioAction: Clone, Debug, Eq);
sig!(ScenarioAction::sent: fn(&ScenarioAction) -> Vec<&Spanned<Label>>);
variants!(ScenarioConsumerKind { Push, GrpcPush, SimpleByHand, SimpleLoop });
implements!(ScenarioConsumerKind: Copy, Debug, Default, Eq, Send, Sync);
all_fields!(ConsumerOptions { kind: ScenarioConsumerKind, threads: Option<Spanned<u16>>, receive: ReceiveOptions, proxy: Option<Name>, reads: Option<Vec<Reads>>, own_key: Option<OwnKey> });
implements!(ConsumerOptions: Clone, Debug, Default, Eq, Send, Sync);
all_fields!(MessageOptions { tag: Option<String>, key: Option<String>, delay_level: Option<u8>, timer_delay_ms: Option<Ms>, travel_ms: Option<Ms>, body_bytes: Option<u32> });
implements!(MessageOptions: Clone, Debug, Default, Eq, Send, Sync);
all_fields!(OwnKey { key: String, foreign: Outcome });
implements!(OwnKey: Clone, Debug, Eq, Send, Sync);
all_fields!(ProducerOptions { topic: Option<Name>, selector: Selector, mode: SendMode, threads: u8, proxy: Option<Name>, settings: Vec<ProducerSetting> });
implements!(ProducerOptions: Clone, Debug, Eq, Send, Sync);
all_fields!(QueueCounts { read: Option<u16>, write: Option<u16> });
implements!(QueueCounts: Copy, Debug, Default, Eq, Send, Sync);
all_fields!(Reads { topic: Name, tags: Vec<String> });
implements!(Reads: Clone, Debug, Eq, Send, Sync);
all_fields!(ReceiveOptions { max: Option<Spanned<u32>>, invisible_ms: Option<Spanned<Ms>>, await_ms: Option<Spanned<Ms>> });
implements!(ReceiveOptions: Clone, Debug, Default, Eq, Send, Sync);
all_fields!(RequestPart { labels: Vec<Spanned<Label>>, options: MessageOptions });
implements!(RequestPart: Clone, Debug, Eq, Send, Sync);
all_fields!(ResetScope { group: Name, topic: Option<Name>, queue: Option<QueueName>, broker: Option<Name> });
implements!(ResetScope: Clone, Debug, Eq, Send, Sync);
all_fields!(SendOptions { topic: Option<Name>, thread: u8, every_ms: Ms, message: MessageOptions });
implements!(SendOptions: Clone, Debug, Default, Eq, Send, Sync);
same!(Setting, Spanned<GroupSetting>);
all_fields!(ScenarioLine { number: u32, text: String, eol: Eol, kind: LineKind });
implements!(ScenarioLine: Clone, Debug, Eq);
variants!(LineKind { Blank, Comment, Continuation, Statement(Box<Statement>), Unreadable });
implements!(LineKind: Clone, Debug, Eq);
all_fields!(Question { question: String, answers: Vec<(String, bool)> });
implements!(Question: Clone, Debug, Eq, Send, Sync);
all_fields!(ScenarioScenario { lines: Vec<ScenarioLine> });
implements!(ScenarioScenario: Clone, Debug, Default, Eq);
sig!(ScenarioScenario::print: fn(&ScenarioScenario) -> String);
call!(fn ScenarioScenario::statements => (a: &ScenarioScenario) -> impl Iterator<Item = (&ScenarioLine, &Statement)>);
sig!(ScenarioScenario::format: fn(&ScenarioScenario) -> String);
variants!(Statement {
    Title(String),
    About(String),
    Chinese(Spanned<String>),
    Note(String),
    Seed(u64),
    Model(String),
    Blocking(Blocking),
    Set(Name, Spanned<i64>),
    RunUntil(Ms),
    Do(Ms, Box<ScenarioAction>),
    Expect(Spanned<Condition>),
    Beat(Ms, String),
    Ask(Ms, Question),
    Goal(String, Condition),
    Hint(String),
    Question(String),
    Source(String),
    Watch(String),
    Twist(String),
    Repaired(String),
    See(String)
});
implements!(Statement: Clone, Debug, Eq);
sig!(lockstep_core::scenario::compile: fn(&ScenarioScenario) -> Result<Program, Vec<ScenarioProblem>>);
sig!(lockstep_core::scenario::load: fn(&str) -> Result<Program, Vec<ScenarioProblem>>);
sig!(lockstep_core::scenario::missing_translations: fn(&ScenarioScenario) -> Vec<ScenarioProblem>);
constant!(lockstep_core::scenario::DEFAULT_SEED: u64);
constant!(lockstep_core::scenario::MARGIN_MS: Ms);
sig!(lockstep_core::scenario::completions: fn(&str, u32, u32) -> Vec<Completion>);
sig!(lockstep_core::scenario::marks: fn(&str) -> Vec<ScenarioMark>);
all_fields!(Completion { text: String, meaning: Option<&'static str>, replaces: ScenarioSpan });
implements!(Completion: Clone, Debug, Eq, Send, Sync);
all_fields!(ScenarioMark { span: ScenarioSpan, kind: ScenarioMarkKind });
implements!(ScenarioMark: Clone, Debug, Eq, Send, Sync);
variants!(ScenarioMarkKind { Keyword, Time, Label(String), Comment });
implements!(ScenarioMarkKind: Clone, Debug, Eq, Send, Sync);
variants!(Condition { Term(Box<Spanned<ScenarioTerm>>), Not(Box<Condition>), All(Vec<Condition>), Any(Vec<Condition>) });
implements!(Condition: Clone, Debug, Eq, Send, Sync);
sig!(Condition::terms: fn(&Condition) -> Vec<&Spanned<ScenarioTerm>>);
all_fields!(ScenarioFilter { queue: Option<QueueName>, broker: Option<Name>, group: Option<Name>, client: Option<Name>, reason: Option<ScenarioReason>, code: Option<i64>, until_ms: Option<Ms>, attempt: Option<u32>, offset: Option<u32>, level: Option<u8> });
implements!(ScenarioFilter: Clone, Debug, Default, Eq, Send, Sync);
variants!(Moment { Time(Ms), Event(Spanned<Label>, MessageEvent) });
implements!(Moment: Clone, Debug, Eq, Send, Sync);
variants!(OffsetKind { Consumer, Min, Max, Lag });
implements!(OffsetKind: Copy, Debug, Eq, Send, Sync);
all_fields!(QueueName { topic: Option<Name>, id: Spanned<u16>, broker: Option<Name> });
implements!(QueueName: Clone, Debug, Eq, Send, Sync);
variants!(ScenarioTerm {
    Order { kept: bool, series: Vec<Name>, at: Option<Spanned<Label>>, group: Option<Name> },
    Messages { who: Who, negated: bool, event: MessageEvent, filter: ScenarioFilter, when: When, times: Option<Times> },
    InOrder { labels: Vec<Spanned<Label>>, event: MessageEvent, filter: ScenarioFilter, when: When },
    Exactly { event: MessageEvent, labels: Vec<Spanned<Label>>, filter: ScenarioFilter, when: When },
    Queue { queue: QueueName, negated: bool, event: QueueEvent, filter: ScenarioFilter, when: When, times: Option<Times> },
    Client { client: Name, negated: bool, event: ClientEvent, code: Option<i64>, when: When, times: Option<Times> },
    Party { party: Name, negated: bool, event: PartyEvent, when: When, times: Option<Times> },
    Invisible { labels: Vec<Spanned<Label>>, negated: bool, at_ms: Ms, group: Option<Name> },
    Grouped { labels: Vec<Spanned<Label>>, negated: bool },
    Owner { queue: QueueName, owner: Option<Name>, at_ms: Ms, group: Option<Name> },
    Offset { kind: OffsetKind, queue: QueueName, value: i64, at_ms: Option<Ms>, group: Option<Name> },
    OneOwner { group: Option<Name> },
    Refused { at_ms: Ms, kind: Option<RefusalKind>, code: Option<i64> }
});
implements!(ScenarioTerm: Clone, Debug, Eq, Send, Sync);
all_fields!(Times { min: u32, max: Option<u32> });
implements!(Times: Copy, Debug, Eq, Send, Sync);
variants!(When { Ever, Before(Moment), After(Moment), At(Ms), Between(Ms, Ms) });
implements!(When: Clone, Debug, Eq, Send, Sync);
variants!(Who { Each(Vec<Spanned<Label>>), Every, None, Count(Times) });
implements!(Who: Clone, Debug, Eq, Send, Sync);
variants!(ClientEvent { Started, Stopped, Resumed, Joined, Left, Notified, Rebalanced, Balanced, Registered, Unregistered, ReceivedNothing, SubscriptionReplaced, ResetReceived });
implements!(ClientEvent: Copy, Debug, Eq, Hash, Send, Sync);
sig!(ClientEvent::word: fn(ClientEvent) -> &'static str);
some_fields!([T: 'static] EventRow<T> { word: &'static str, meaning: &'static str });
variants!(MessageEvent {
    Built,
    Requested,
    SendRepeated,
    Sent,
    Refused,
    Prepared,
    TransactionCommitted,
    RolledBack,
    Checked,
    GivenUp,
    Stored,
    Scheduled,
    PutBack,
    Popped,
    Received,
    Delivered,
    Handled,
    Failed,
    Acknowledged,
    Acked,
    AckIgnored,
    AckRejected,
    AckFailed,
    InvisibleChanged,
    ChangeFailed,
    HandleExpired,
    Renewed,
    RenewalEnded,
    Revived,
    AttemptFailed,
    Forwarded,
    ForwardFailed,
    DeadOnReceive,
    FilteredOnReceive,
    Discarded,
    SentBack,
    SentNowhere,
    SendBackFailed,
    ConsumeTimedOut,
    DeadLettered,
    Deleted,
    Lost
});
implements!(MessageEvent: Copy, Debug, Eq, Hash, Send, Sync);
sig!(MessageEvent::word: fn(MessageEvent) -> &'static str);
variants!(PartyEvent { Started, Stopped, Registered, Unregistered, TimedOut, Disconnected, PacketLost, RouteChanged, ClockJumped, SegmentDeleted, CacheStale });
implements!(PartyEvent: Copy, Debug, Eq, Hash, Send, Sync);
sig!(PartyEvent::word: fn(PartyEvent) -> &'static str);
variants!(QueueEvent { Locked, Renewed, LockRefused, Released, LockMissing, RelockScheduled, Added, Dropped, ReleasePostponed, Removed, Pulled, PullHeld, PullPostponed, PullRefused, Corrected, Filtered, Blocked, OffsetChosen, Suspended, Yielded, Committed, Reset, ResetConsumed, UpdateIgnored, MinRaised });
implements!(QueueEvent: Copy, Debug, Eq, Hash, Send, Sync);
sig!(QueueEvent::word: fn(QueueEvent) -> &'static str);
variants!(ScenarioReason { SelectorThrew, TimedOut, IllegalQueueId, NoWritableQueue, TimerIllegal, BrokerUnknown, ConnectionFailed, DiskFull, GroupWithDelay, TypeConflict, Proxy });
implements!(ScenarioReason: Copy, Debug, Eq, Hash, Send, Sync);
sig!(ScenarioReason::word: fn(ScenarioReason) -> &'static str);
variants!(RefusalKind { Unknown, Exists, OutOfRange, WrongState, BadDelayTable, NoTopic, Broker, SkippedByTool, NobodyToPause, NotInThisVersion, BadOrderConf, NotHeld, LimitReached });
implements!(RefusalKind: Copy, Debug, Eq, Hash, Send, Sync);
sig!(RefusalKind::word: fn(RefusalKind) -> &'static str);
constant!(lockstep_core::scenario::CLIENT_EVENTS: &[EventRow<ClientEvent>]);
constant!(lockstep_core::scenario::MESSAGE_EVENTS: &[EventRow<MessageEvent>]);
constant!(lockstep_core::scenario::PARTY_EVENTS: &[EventRow<PartyEvent>]);
constant!(lockstep_core::scenario::QUEUE_EVENTS: &[EventRow<QueueEvent>]);
constant!(lockstep_core::scenario::REASONS: &[EventRow<ScenarioReason>]);
constant!(lockstep_core::scenario::REFUSALS: &[EventRow<RefusalKind>]);
some_fields!(Form { form: &'static str, meaning: &'static str, default: &'static str, example: &'static str });
implements!(Form: Send, Sync);
all_fields!(Section { name: &'static str, title: &'static str, intro: &'static str, forms: &'static [Form] });
implements!(Section: Send, Sync);
constant!(lockstep_core::scenario::GRAMMAR: &[Section]);
sig!(lockstep_core::scenario::achieved: fn(&Goal, &Evidence<'_>) -> bool);
sig!(lockstep_core::scenario::check: fn(&Program, &Evidence<'_>) -> Vec<ScenarioVerdict>);
sig!(lockstep_core::scenario::evaluate: fn(&Condition, &Evidence<'_>) -> ScenarioFinding);
sig!(lockstep_core::scenario::play: fn(&Program) -> Session);
sig!(lockstep_core::scenario::tell: fn(&Fact, &World) -> String);
all_fields!(['a] Evidence<'a> { facts: &'a [FactRecord], violations: &'a [Violation], world: &'a World, now_ms: Ms, ended: bool });
implements!(['a] Evidence<'a>: Copy);
sig!(['a] <Evidence<'a>>::of: fn(&'a Session, Ms, bool) -> Evidence<'a>);
all_fields!(ScenarioFinding { state: ScenarioState, instead: Instead, facts: Vec<usize> });
implements!(ScenarioFinding: Clone, Debug, Eq, Send, Sync);
variants!(Instead { Facts, Never, Times(u32), Messages(u32), Sequence(Vec<String>), Owners(Vec<ClientId>), Offset(i64), Violations(Vec<usize>), MessageGroup(bool), NotBroken });
implements!(Instead: Clone, Debug, Eq, Send, Sync);
variants!(Judged { Expectation(usize), Refusal(u32, Refusal) });
implements!(Judged: Clone, Debug, Eq, Send, Sync);
variants!(ScenarioState { Holds, Fails, Open });
implements!(ScenarioState: Copy, Debug, Eq, Send, Sync);
all_fields!(ScenarioVerdict { line: u32, judged: Judged, finding: ScenarioFinding });
implements!(ScenarioVerdict: Clone, Debug, Eq, Send, Sync);
sig!(ScenarioVerdict::describe: fn(&ScenarioVerdict, &Program, &Evidence<'_>) -> String);
sig!(lockstep_core::scenario::format: fn(&str) -> String);
sig!(lockstep_core::scenario::quote: fn(&str) -> String);
call!(fn ['c] lockstep_core::scenario::nearest => (a: &str, b: impl Iterator<Item = &'c str>) -> Option<&'c str>);
variants!(Expected { Word(&'static str), Comma, Value(&'static SlotRow), End });
implements!(Expected: Copy, Debug, Eq, Send, Sync);
all_fields!(Fix { span: ScenarioSpan, replacement: String });
implements!(Fix: Clone, Debug, Eq, Send, Sync);
all_fields!(ScenarioProblem { span: ScenarioSpan, kind: ProblemKind, fix: Option<Fix> });
implements!(ScenarioProblem: Clone, Debug, Display, Eq, Send, Sync);
sig!(ScenarioProblem::code: fn(&ScenarioProblem) -> &'static str);
variants!(ProblemKind {
    Expected { expected: Vec<Expected>, found: Option<String>, subject: Option<(NameKind, String)> },
    UnclosedQuote,
    UnknownName { kind: NameKind, name: String, instead: Option<NameKind> },
    VerbFirst { verb: String },
    NameTaken { name: String, line: u32 },
    NeverSent { label: String },
    NoSuchQueue { topic: String, id: u16, queues: u16 },
    QueueNeverWas { topic: String, id: u16, queues: u16 },
    WhichOne { kind: NameKind, count: usize, form: &'static str },
    OffsetOfNoQueue,
    Twice { word: &'static str, line: u32 },
    NothingAbove { word: &'static str },
    BadQuestion,
    AnswerCount { expected: usize, found: usize },
    DoesNotApply { word: &'static str, event: &'static str },
    GoalWithoutWhen,
    TooEarly { name: String, from_ms: i64 },
    OutOfRange { name: &'static str, least: i64, most: i64 },
    AfterTheRun { until_ms: i64 },
    ControlCharacter { code: u32 },
    TooManyLines { lines: usize, most: usize },
    LineTooLong { bytes: usize, most: usize },
    MissingTranslation { word: &'static str, language: &'static str }
});
implements!(ProblemKind: Clone, Debug, Eq, Send, Sync);
all_fields!(Ask { line: u32, at_ms: Ms, question: Text, choices: Vec<ScenarioChoice>, notes: Vec<Text> });
implements!(Ask: Clone, Debug, Eq, Send, Sync);
all_fields!(Beat { line: u32, at_ms: Ms, text: Text, notes: Vec<Text> });
implements!(Beat: Clone, Debug, Eq, Send, Sync);
constant!(Beat::HEADING_MAX: usize);
sig!(Beat::heading: fn(&Beat, Lang) -> &str);
sig!(Beat::too_long: fn(&Beat, Lang) -> Option<usize>);
sig!(Beat::rest: fn(&Beat, Lang) -> &str);
all_fields!(ScenarioChoice { text: Text, right: bool });
implements!(ScenarioChoice: Clone, Debug, Eq, Send, Sync);
all_fields!(Expectation { line: u32, span: ScenarioSpan, text: String, condition: Condition });
implements!(Expectation: Clone, Debug, Eq, Send, Sync);
all_fields!(Framing { question: Text, sources: Vec<String>, watch: Text, twists: Vec<Text>, repaired: Option<String>, see: Vec<String> });
implements!(Framing: Clone, Debug, Default, Eq, Send, Sync);
all_fields!(Goal { line: u32, text: Text, when: Condition, hints: Vec<Text>, notes: Vec<Text> });
implements!(Goal: Clone, Debug, Eq, Send, Sync);
variants!(Lang { En, Zh });
implements!(Lang: Copy, Debug, Default, Eq, Hash, Send, Sync);
all_fields!(Planned { at_ms: Ms, command: Command, line: u32 });
implements!(Planned: Clone, Debug, Eq);
all_fields!(Program { seed: u64, model: Model, commands: Vec<Planned>, until_ms: Ms, title: Text, about: Text, framing: Framing, beats: Vec<Beat>, asks: Vec<Ask>, goals: Vec<Goal>, expectations: Vec<Expectation> });
implements!(Program: Clone, Debug, Eq);
sig!(Program::journal: fn(&Program) -> Vec<(Ms, Command)>);
sig!(Program::line_of: fn(&Program, u32) -> Option<u32>);
sig!(Program::quote: fn(&Program, &str, u32) -> Option<Quote>);
all_fields!(Text { en: String, zh: Option<String> });
implements!(Text: Clone, Debug, Default, Eq, Send, Sync);
sig!(Text::get: fn(&Text, Lang) -> &str);
sig!(Text::answered: fn(&Text, Lang) -> (&str, &str));
all_fields!(Quote { line: u32, text: String, commands: Vec<u32> });
implements!(Quote: Clone, Debug, Eq, Send, Sync);
sig!(lockstep_core::scenario::parse: fn(&str) -> Parsed);
all_fields!(Parsed { scenario: ScenarioScenario, problems: Vec<ScenarioProblem> });
implements!(Parsed: Clone, Debug, Eq);
sig!(lockstep_core::scenario::reference: fn() -> String);
sig!(lockstep_core::scenario::say: fn(Ms, &Command) -> String);
sig!(lockstep_core::scenario::say_all: fn(&[(Ms, Command)]) -> String);
sig!(lockstep_core::scenario::say_behind: fn(&[(Ms, Command)], Ms, &Command) -> String);
sig!(lockstep_core::scenario::say_setting: fn(&Command) -> Option<String>);
variants!(NameKind { Topic, Group, Producer, Consumer, Broker, Proxy, Party, Series });
implements!(NameKind: Copy, Debug, Hash, Ord, Send, Sync);
some_fields!(SlotRow { kind: &'static str, meaning: &'static str, example: &'static str });
implements!(SlotRow: Debug, Send, Sync);
sig!(SlotRow::words: fn(&SlotRow) -> Vec<&'static str>);
sig!(SlotRow::names: fn(&SlotRow) -> Option<NameKind>);
constant!(lockstep_core::scenario::SLOTS: &[SlotRow]);
variants!(Eol { None, Lf, CrLf });
implements!(Eol: Copy, Debug, Eq, Hash, Send, Sync);
sig!(Eol::text: fn(Eol) -> &'static str);
same!(Name, Spanned<String>);
all_fields!(ScenarioSpan { line: u32, column: u32, width: u32, start: usize, end: usize });
implements!(ScenarioSpan: Copy, Debug, Default, Eq, Hash, Send, Sync);
sig!(ScenarioSpan::to: fn(ScenarioSpan, ScenarioSpan) -> ScenarioSpan);
all_fields!([T] Spanned<T> { value: T, span: ScenarioSpan });
implements!([T: Clone] Spanned<T>: Clone);
implements!([T: Debug] Spanned<T>: Debug);
implements!([T: PartialEq] Spanned<T>: PartialEq);
implements!([T: Eq] Spanned<T>: Eq);
implements!([T: Hash] Spanned<T>: Hash);
sig!(lockstep_core::scenario::parse_label: fn(&str) -> Option<Label>);
sig!(lockstep_core::scenario::parse_time: fn(&str) -> Option<Ms>);
sig!(lockstep_core::scenario::write_time: fn(Ms) -> String);
sig!(lockstep_core::scenario::vary: fn(&str, Variant) -> Result<Option<String>, Vec<ScenarioProblem>>);
variants!(Variant { Concurrent, Orderly, BlocksQueue, BlocksMessageGroup, Model49, Model51, Model53, Documents });
implements!(Variant: Copy, Debug, Eq, Hash, Send, Sync);
constant!(Variant::ALL: [Variant; 8]);
sig!(Variant::name: fn(Variant) -> &'static str);
sig!(Variant::of_name: fn(&str) -> Option<Variant>);
sig!(lockstep_core::scenario::written: fn(&str, &Session) -> String);
