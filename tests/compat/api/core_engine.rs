//! Released API of `lockstep_core`: the simulation.
//!
//! Frozen: generated from release 0.1.0. If this file does not compile, restore the item in the
//! library; do not edit the check.

use super::types::*;

module!(lockstep_core::agenda);
sig!(AgendaPlace: fn(u32) -> AgendaPlace);
implements!(AgendaPlace: Copy, Debug, Hash, Ord, Send, Sync);
sig!(AgendaPlace::new: fn(u8, u32) -> AgendaPlace);
all_fields!(AgendaEntry { at_ms: Ms, event: Event });
implements!(AgendaEntry: Clone, Debug, Eq, Hash);
implements!(Agenda: Clone, Debug, Default, Hash);
sig!(Agenda::schedule: fn(&mut Agenda, Ms, Event));
sig!(Agenda::pop: fn(&mut Agenda) -> Option<AgendaEntry>);
sig!(Agenda::next_at: fn(&Agenda) -> Option<Ms>);
sig!(Agenda::peek: fn(&Agenda) -> Option<(Ms, &Event)>);
sig!(Agenda::len: fn(&Agenda) -> usize);
sig!(Agenda::is_empty: fn(&Agenda) -> bool);
call!(fn Agenda::unsorted => (a: &Agenda) -> impl Iterator<Item = (Ms, &Event)>);
module!(lockstep_core::allocate);
variants!(AllocateError { CurrentCidEmpty, QueuesEmpty, MembersEmpty });
implements!(AllocateError: Copy, Debug, Display, Hash, Ord, Send, Sync, std::error::Error);
sig!([S: AsRef<str>] lockstep_core::allocate::check: fn(&str, usize, &[S]) -> Result<Option<usize>, AllocateError>);
sig!([Q] lockstep_core::allocate::averagely: fn(&[Q], usize, usize) -> &[Q]);
sig!([Q: Clone] lockstep_core::allocate::by_circle: fn(&[Q], usize, usize) -> Vec<Q>);
call!(fn [Q: Clone] lockstep_core::allocate::by_machine_room => (a: &[Q], b: usize, c: usize, d: &[&str], e: impl Fn(&Q) -> Option<&str>) -> Vec<Q>);
call!(fn [Q: Clone] lockstep_core::allocate::machine_room_nearby => (a: &[Q], b: &[&str], c: usize, d: impl Fn(&Q) -> &str) -> Vec<Q>);
module!(lockstep_core::bench);
all_fields!(Report { engine_per_second: f64, engine_events: u32, engine_facts: usize, engine_hash: u64, unchecked_per_second: f64, explained_per_second: f64, reasons_per_second: f64, agenda_per_second: f64, seek_events: u32, seek_ms: (f64, f64), back_ms: (f64, f64) });
implements!(Report: Clone, Debug, Display, PartialEq, Send, Sync);
sig!(lockstep_core::bench::load: fn(u32) -> Session);
sig!(lockstep_core::bench::run: fn(&dyn Fn() -> f64) -> Report);
module!(lockstep_core::broker);
module!(lockstep_core::broker::offsets);
module!(lockstep_core::broker::offsets::code);
constant!(lockstep_core::broker::offsets::code::SYSTEM_ERROR: i32);
constant!(lockstep_core::broker::offsets::code::TOPIC_NOT_EXIST: i32);
constant!(lockstep_core::broker::offsets::code::SUBSCRIPTION_GROUP_NOT_EXIST: i32);
constant!(lockstep_core::broker::offsets::code::CONSUMER_NOT_ONLINE: i32);
all_fields!(Beginning { recorded: Option<i64>, min: i64, max: i64, hot: bool });
implements!(Beginning: Copy, Debug, Send, Sync);
sig!(lockstep_core::broker::offsets::answered_offset: fn(Version, Beginning) -> Option<i64>);
sig!(lockstep_core::broker::offsets::check_reset_target: fn(i64, (i64, i64)) -> Result<(), Refusal>);
sig!(lockstep_core::broker::offsets::time_search: fn(&Model) -> TimeSearch);
module!(lockstep_core::broker::pop);
module!(lockstep_core::broker::pop::by_group);
all_fields!(Flight { series: Option<MessageGroupId>, pop_ms: Ms, visible_ms: Ms, attempt: Option<AttemptId>, count: u32, acked: bool });
implements!(Flight: Copy, Debug, Eq, Hash, Send, Sync);
implements!(FlightTable: Clone, Debug, Default, Eq, Hash);
sig!(FlightTable::get: fn(&FlightTable, RecordKey) -> Option<&BTreeMap<i64, Flight>>);
sig!(FlightTable::delivers: fn(&FlightTable, &mut Walk, RecordKey, (i64, Option<MessageGroupId>), Option<AttemptId>, Ms) -> bool);
sig!(FlightTable::take: fn(&mut FlightTable, RecordKey, i64, Flight) -> u32);
sig!(FlightTable::ack: fn(&mut FlightTable, RecordKey, i64, Ms, i64) -> AckNext);
sig!(FlightTable::advance: fn(&mut FlightTable, RecordKey, i64) -> i64);
sig!(FlightTable::skip: fn(&mut FlightTable, RecordKey, i64, Option<MessageGroupId>));
sig!(FlightTable::change: fn(&mut FlightTable, RecordKey, i64, Ms, Ms) -> bool);
sig!(FlightTable::next_visible_ms: fn(&FlightTable, RecordKey, Ms) -> Option<Ms>);
sig!(FlightTable::shift: fn(&mut FlightTable, Ms));
sig!(FlightTable::clear: fn(&mut FlightTable, RecordKey) -> bool);
some_fields!(Walk { held: Option<OrderInfoBlock> });
implements!(Walk: Clone, Debug, Default, Send, Sync);
module!(lockstep_core::broker::pop::order_info);
sig!(AttemptId: fn(u64) -> AttemptId);
implements!(AttemptId: Copy, Debug, Hash, Ord, Send, Sync);
same!(RecordKey, (GroupId, MessageQueue));
constant!(lockstep_core::broker::pop::order_info::CLEAN_SPAN_FROM_LAST_MS: Ms);
variants!(OrderRules { WholeBatch, EachOffset, Attempts });
implements!(OrderRules: Copy, Debug, Hash, Ord, Send, Sync);
sig!(OrderRules::of: fn(Version) -> OrderRules);
all_fields!(Taken { attempt: Option<AttemptId>, pop_ms: Ms, invisible_ms: Option<Ms>, offsets: Vec<i64> });
implements!(Taken: Clone, Debug, Eq, Send, Sync);
all_fields!(Counts { by_offset: BTreeMap<i64, u32>, queue: u32 });
implements!(Counts: Clone, Debug, Default, Eq, Send, Sync);
variants!(AckNext { Illegal, Nothing, Commit(i64) });
implements!(AckNext: Copy, Debug, Eq, Hash, Send, Sync);
sig!(AckNext::code: fn(AckNext) -> i64);
all_fields!(OrderInfoBlock { offset: i64, until_ms: Ms });
implements!(OrderInfoBlock: Copy, Debug, Eq, Hash, Send, Sync);
some_fields!(OrderInfo { pop_ms: Ms, invisible_ms: Option<Ms>, attempt: Option<AttemptId>, last_consume_ms: Ms });
implements!(OrderInfo: Clone, Debug, Eq, Hash, Send, Sync);
sig!(OrderInfo::offsets: fn(&OrderInfo) -> &[i64]);
sig!(OrderInfo::is_acked: fn(&OrderInfo, usize) -> bool);
sig!(OrderInfo::is_done: fn(&OrderInfo) -> bool);
sig!(OrderInfo::visible_ms: fn(&OrderInfo, i64) -> Ms);
sig!(OrderInfo::count: fn(&OrderInfo, i64) -> u32);
sig!(OrderInfo::block: fn(&OrderInfo, OrderRules, Ms) -> Option<OrderInfoBlock>);
sig!(OrderInfo::block_for: fn(&OrderInfo, OrderRules, Ms, Ms) -> Option<OrderInfoBlock>);
implements!(OrderInfoTable: Clone, Debug, Default, Eq, Hash);
sig!(OrderInfoTable::get: fn(&OrderInfoTable, RecordKey) -> Option<&OrderInfo>);
call!(fn OrderInfoTable::iter => (a: &OrderInfoTable) -> impl Iterator<Item = (&RecordKey, &OrderInfo)>);
sig!(OrderInfoTable::is_empty: fn(&OrderInfoTable) -> bool);
sig!(OrderInfoTable::shift: fn(&mut OrderInfoTable, Ms));
sig!(OrderInfoTable::check_block: fn(&mut OrderInfoTable, OrderRules, RecordKey, Option<AttemptId>, Ms, Ms) -> Option<OrderInfoBlock>);
sig!(OrderInfoTable::update: fn(&mut OrderInfoTable, OrderRules, RecordKey, &Taken, Ms) -> Counts);
sig!(OrderInfoTable::commit_and_next: fn(&mut OrderInfoTable, OrderRules, RecordKey, i64, Ms) -> AckNext);
sig!(OrderInfoTable::update_next_visible: fn(&mut OrderInfoTable, RecordKey, i64, Ms, Ms) -> bool);
sig!(OrderInfoTable::lock_free_ms: fn(&OrderInfoTable, RecordKey, Ms) -> Option<Ms>);
sig!(OrderInfoTable::clear: fn(&mut OrderInfoTable, RecordKey) -> bool);
call!(fn OrderInfoTable::auto_clean => (a: &mut OrderInfoTable, b: Ms, c: impl Fn(RecordKey) -> bool));
module!(lockstep_core::broker::pop::polling);
all_fields!(PollKey { topic: TopicId, group: GroupId, queue: i32 });
implements!(PollKey: Copy, Debug, Hash, Ord, Send, Sync);
sig!(PollKey::of: fn(&PopRequest) -> PollKey);
implements!(PollTable: Clone, Debug, Default, Eq, Hash);
sig!(PollTable::is_empty: fn(&PollTable) -> bool);
call!(fn PollTable::iter => (a: &PollTable) -> impl Iterator<Item = &PopRequest>);
sig!(PollTable::count: fn(&PollTable, PollKey) -> usize);
sig!(PollTable::add: fn(&mut PollTable, Rc<PopRequest>));
sig!(PollTable::first: fn(&PollTable, PollKey) -> Option<&Rc<PopRequest>>);
sig!(PollTable::looks_again_ms: fn(&PollTable, &PopRequest, Ms) -> Ms);
sig!(PollTable::take_first: fn(&mut PollTable, PollKey) -> Option<Rc<PopRequest>>);
sig!(PollTable::take_all: fn(&mut PollTable) -> Vec<Rc<PopRequest>>);
module!(lockstep_core::broker::pop::revive);
constant!(lockstep_core::broker::pop::revive::REWRITE_INTERVALS_S: [Ms; 17]);
all_fields!(CheckpointKey { group: GroupId, queue: MessageQueue, start_offset: i64, pop_ms: Ms });
implements!(CheckpointKey: Copy, Debug, Hash, Ord, Send, Sync);
all_fields!(Checkpoint { invisible_ms: Ms, open: Vec<i64>, rewritten: u8, shifted_ms: Ms });
implements!(Checkpoint: Clone, Debug, Eq, Hash, Send, Sync);
sig!(Checkpoint::revive_ms: fn(&Checkpoint, CheckpointKey) -> Ms);
sig!(Checkpoint::rewrite: fn(&Checkpoint, i64, bool) -> Option<Checkpoint>);
implements!(Checkpoints: Clone, Debug, Default, Eq, Hash);
call!(fn Checkpoints::iter => (a: &Checkpoints) -> impl Iterator<Item = (&CheckpointKey, &Checkpoint)>);
sig!(Checkpoints::ack: fn(&mut Checkpoints, GroupId, &GrpcHandle) -> bool);
module!(lockstep_core::broker::pop::wheel);
some_fields!(LockFreeWheel { origin_ms: Option<Ms> });
implements!(LockFreeWheel: Clone, Debug, Default, Eq, Hash, Send, Sync);
sig!(LockFreeWheel::arm: fn(&mut LockFreeWheel, RecordKey, Ms, Ms, Ms) -> Ms);
sig!(LockFreeWheel::fire: fn(&mut LockFreeWheel, RecordKey, Ms) -> bool);
sig!(LockFreeWheel::armed_ms: fn(&LockFreeWheel, RecordKey) -> Option<Ms>);
sig!(LockFreeWheel::clear: fn(&mut LockFreeWheel));
same!(lockstep_core::broker::pop::Flight, Flight);
same!(lockstep_core::broker::pop::FlightTable, FlightTable);
implements!(IdleQueues: Clone, Debug, Default, Eq, Hash, Send, Sync);
sig!(IdleQueues::at: fn(&IdleQueues, GroupId, MessageQueue) -> Option<i64>);
sig!(IdleQueues::note: fn(&mut IdleQueues, GroupId, MessageQueue, i64));
sig!(IdleQueues::forget: fn(&mut IdleQueues, GroupId, MessageQueue));
sig!(IdleQueues::clear: fn(&mut IdleQueues));
same!(lockstep_core::broker::pop::AckNext, AckNext);
same!(lockstep_core::broker::pop::AttemptId, AttemptId);
same!(lockstep_core::broker::pop::Block, OrderInfoBlock);
same!(lockstep_core::broker::pop::Counts, Counts);
same!(lockstep_core::broker::pop::OrderInfo, OrderInfo);
same!(lockstep_core::broker::pop::OrderInfoTable, OrderInfoTable);
same!(lockstep_core::broker::pop::OrderRules, OrderRules);
same!(lockstep_core::broker::pop::RecordKey, RecordKey);
same!(lockstep_core::broker::pop::Taken, Taken);
same!(lockstep_core::broker::pop::PollKey, PollKey);
same!(lockstep_core::broker::pop::PollTable, PollTable);
same!(lockstep_core::broker::pop::Checkpoint, Checkpoint);
same!(lockstep_core::broker::pop::CheckpointKey, CheckpointKey);
same!(lockstep_core::broker::pop::Checkpoints, Checkpoints);
sig!(lockstep_core::broker::pop::init_offset: fn(&Model, InitMode, bool, (i64, i64), bool) -> i64);
same!(lockstep_core::broker::pop::LockFreeWheel, LockFreeWheel);
some_fields!(PopState { order: OrderInfoTable, persisted_order: Rc<OrderInfoTable>, flights: FlightTable, wheel: LockFreeWheel, polls: PollTable, idle: IdleQueues, checkpoints: Checkpoints });
implements!(PopState: Clone, Debug, Default, Eq, Hash);
sig!(PopState::shift: fn(&mut PopState, Ms));
module!(lockstep_core::broker::read);
variants!(GetStatus { Found, NoMatchedMessage, MessageWasRemoving, OffsetOverflowBadly, OffsetOverflowOne, OffsetTooSmall, NoMatchedLogicQueue, NoMessageInQueue, OffsetReset });
implements!(GetStatus: Copy, Debug, Eq, Hash, Send, Sync);
sig!(GetStatus::name: fn(GetStatus) -> &'static str);
sig!(GetStatus::response: fn(GetStatus, i64) -> PullStatus);
sig!(lockstep_core::broker::read::status_by_range: fn(Version, i64, Option<(i64, i64)>) -> Option<(GetStatus, i64)>);
sig!(lockstep_core::broker::read::memory_bytes: fn(&Model) -> i64);
all_fields!(Batch { requested: usize, count: usize, bytes: i64 });
implements!(Batch: Copy, Debug, Send, Sync);
sig!(Batch::is_full: fn(&Batch, &Model, i64, bool) -> bool);
sig!(lockstep_core::broker::read::filter_entries: fn(&Model, usize) -> i64);
all_fields!(Read { status: PullStatus, store: GetStatus, next_offset: i64, skipped: u16, messages: Vec<EventCached> });
implements!(Read: Send, Sync);
sig!(Read::nothing: fn(i64, GetStatus, i64) -> Read);
sig!(lockstep_core::broker::level_queue: fn(&Broker, u8) -> MessageQueue);
some_fields!(DelayService { table: DelayTable, cursors: BTreeMap<u8, i64>, armed: BTreeMap<u8, Ms>, persisted: BTreeMap<u8, i64>, wheel: BTreeMap<Ms, Vec<RecordId>>, phases: BTreeMap<u8, Ms> });
implements!(DelayService: Clone, Debug, Hash, Send, Sync);
sig!(DelayService::new: fn(DelayTable) -> DelayService);
variants!(LockAnswer { Granted(GrantKind), Refused { owner: ClientId, left_ms: Ms } });
implements!(LockAnswer: Copy, Debug, Eq, Hash, Send, Sync);
implements!(LockTable: Clone, Debug, Default, Eq, Hash, Send, Sync);
sig!(LockTable::try_lock: fn(&mut LockTable, GroupId, MessageQueue, ClientId, Ms, Ms) -> LockAnswer);
sig!(LockTable::unlock: fn(&mut LockTable, GroupId, MessageQueue, ClientId) -> bool);
sig!(LockTable::is_lock_all_expired: fn(&LockTable, GroupId, Ms, Ms) -> bool);
sig!(LockTable::get: fn(&LockTable, GroupId, MessageQueue) -> Option<QueueLock>);
call!(fn LockTable::of_group => (a: &LockTable, b: GroupId) -> impl Iterator<Item = (MessageQueue, QueueLock)> + '_);
sig!(LockTable::shift: fn(&mut LockTable, Ms));
sig!(LockTable::clear: fn(&mut LockTable));
all_fields!(QueueLock { owner: ClientId, last_update_ms: Ms });
implements!(QueueLock: Copy, Debug, Eq, Hash, Send, Sync);
all_fields!(Member { client: ClientId, connection: u32, heartbeat_ms: Ms });
implements!(Member: Copy, Debug, Eq, Hash, Send, Sync);
sig!(Members: fn(Vec<Member>) -> Members);
implements!(Members: Clone, Debug, Default, Eq, Hash, Send, Sync);
all_fields!(HeldPull { pull: Pull, tags: Rc<[u16]> });
implements!(HeldPull: Clone, Debug, Eq, Hash);
all_fields!(Pull { client: ClientId, group: GroupId, queue: MessageQueue, offset: i64, version_ms: Ms, since_ms: Ms, rpc: Rpc, gone: bool });
implements!(Pull: Copy, Debug, Eq, Hash, Send, Sync);
same!(lockstep_core::broker::GetStatus, GetStatus);
same!(lockstep_core::broker::Read, Read);
sig!(lockstep_core::broker::is_delete_hour: fn(&Model, Ms) -> bool);
sig!(lockstep_core::broker::next_delete_hour_ms: fn(&Model, Ms) -> Ms);
sig!(lockstep_core::broker::corrected_min_offset: fn(i64, i64, i64) -> i64);
some_fields!(ConsumeQueue { min_offset: i64 });
implements!(ConsumeQueue: Clone, Debug, Default, Eq, Hash);
sig!(ConsumeQueue::max_offset: fn(&ConsumeQueue) -> i64);
sig!(ConsumeQueue::get: fn(&ConsumeQueue, i64) -> Option<&IndexEntry>);
all_fields!(Segment { first: RecordId, records: u32, bytes: i64, modified_ms: Ms });
implements!(Segment: Copy, Debug, Eq, Hash, Send, Sync);
some_fields!(Store { segment_bytes: i64 });
implements!(Store: Clone, Debug, Default, Hash);
sig!(Store::append: fn(&mut Store, Record, i64) -> (RecordId, i64));
sig!(Store::queue: fn(&Store, MessageQueue) -> Option<&ConsumeQueue>);
sig!(Store::record: fn(&Store, RecordId) -> Option<&Record>);
sig!(Store::at: fn(&Store, MessageQueue, i64) -> Option<&Record>);
sig!(Store::range: fn(&Store, MessageQueue) -> (i64, i64));
sig!(Store::record_count: fn(&Store) -> usize);
sig!(Store::end_position: fn(&Store) -> i64);
call!(fn Store::records => (a: &Store) -> impl Iterator<Item = (RecordId, &Record)>);
sig!(Store::set_min_offset: fn(&mut Store, MessageQueue, i64));
sig!(Store::store_ms: fn(&Store, MessageQueue, i64) -> Option<Ms>);
call!(fn Store::segments => (a: &Store) -> impl DoubleEndedIterator<Item = &Segment> + ExactSizeIterator);
sig!(Store::delete_oldest_segment: fn(&mut Store) -> Option<Segment>);
sig!(Store::correct_min_offsets: fn(&mut Store) -> Vec<(TopicId, u16, i64, i64)>);
sig!(Store::truncate: fn(&mut Store, RecordId) -> Vec<Record>);
constant!(lockstep_core::broker::RECORD_OVERHEAD_BYTES: u32);
all_fields!(TableEntry { tags: Rc<[u16]>, version_ms: Ms });
implements!(TableEntry: Clone, Debug, Eq, Hash);
all_fields!(Half { msg: MsgId, record: RecordId, queue: MessageQueue, born_ms: Ms, checks: u16, sender: Party });
implements!(Half: Copy, Debug, Eq, Hash, Send, Sync);
some_fields!(Broker { id: BrokerId, up: bool, stopped: Option<BrokerStop>, started_ms: Ms, store: Store, offsets: BTreeMap<(GroupId, MessageQueue), i64>, persisted_offsets: Rc<BTreeMap<(GroupId, MessageQueue), i64>>, pending_resets: BTreeMap<(GroupId, MessageQueue), i64>, subscriptions: BTreeMap<GroupId, BTreeMap<TopicId, TableEntry>>, halves: BTreeMap<i64, Half>, clock_ahead_ms: Ms, disk_used_percent: u8, disk_full: bool, locks: LockTable, groups: BTreeMap<GroupId, Members>, holds: Vec<HeldPull>, pop: PopState, delay: DelayService, configured_table: DelayTable });
implements!(Broker: Clone, Debug, Hash);
sig!(Broker::head_due_ms: fn(&Broker, u8) -> Option<Ms>);
call!(fn Broker::waiting_under => (a: &Broker, b: u8) -> impl Iterator<Item = (&Record, Ms)>);
sig!(Broker::is_head_hot: fn(&Broker, &Model, MessageQueue) -> bool);
sig!(Broker::query_offset: fn(&Broker, &Shared, GroupId, MessageQueue) -> Option<i64>);
sig!(Broker::offset_by_time: fn(&Broker, &Model, MessageQueue, Ms) -> i64);
sig!(Broker::reset_target: fn(&Broker, &Model, MessageQueue, ResetTarget) -> Result<i64, Refusal>);
sig!(Broker::assign_reset: fn(&mut Broker, &mut Shared, GroupId, MessageQueue, i64));
sig!(Broker::has_reset: fn(&Broker, GroupId, MessageQueue) -> bool);
sig!(Broker::take_reset: fn(&mut Broker, &mut Shared, GroupId, MessageQueue) -> Option<i64>);
call!(fn Broker::legacy_reset_table => (a: &Broker, b: &Shared, c: GroupId, d: impl Iterator<Item = MessageQueue>, e: ResetTarget, f: bool) -> Result<Vec<(MessageQueue, i64)>, Refusal>);
sig!(Broker::members: fn(&Broker, GroupId) -> Option<&Members>);
sig!(Broker::read: fn(&Broker, &Shared, MessageQueue, i64, usize, &[u16]) -> Read);
sig!(Broker::flushed_records: fn(&Broker, &Shared) -> u32);
sig!(Broker::subscribed: fn(&Broker, GroupId, MessageQueue) -> Option<&TableEntry>);
sig!(Broker::half_of: fn(&Broker, MsgId) -> Option<&Half>);
sig!(Broker::new: fn(BrokerId, Ms) -> Broker);
sig!(Broker::wall_ms: fn(&Broker, &Shared) -> Ms);
module!(lockstep_core::check);
all_fields!(Violation { at_ms: Ms, event: u32, group: GroupId, broken: Broken });
implements!(Violation: Copy, Debug, Eq, Hash, Send, Sync);
variants!(Broken { Order { series: MessageGroupId, earlier: MsgId, later: MsgId }, TwoOwners { queue: MessageQueue, first: ClientId, second: ClientId } });
implements!(Broken: Copy, Debug, Eq, Hash, Send, Sync);
sig!(lockstep_core::check::second_call: fn(&[FactRecord], &Violation) -> Option<(u32, MsgId)>);
implements!(Checks: Clone, Debug, Default, Send, Sync);
sig!(Checks::violations: fn(&Checks) -> &[Violation]);
sig!(Checks::observe: fn(&mut Checks, &World, &FactRecord));
module!(lockstep_core::client);
variants!(ClientHeld { Group(MessageGroupId), Message(MsgId) });
implements!(ClientHeld: Copy, Debug, Eq, Hash, Send, Sync);
all_fields!(Call { number: u32, queue: MessageQueue, serial: u32, batch: Vec<EventCached>, running: bool, since_ms: Ms, seen_ms: Ms, until_ms: Ms, outcome: Outcome });
implements!(Call: Clone, Debug, Eq, Hash, Send, Sync);
variants!(PoolTask { Orderly(MessageQueue, u32), Concurrent(MessageQueue, u32, Vec<EventCached>) });
implements!(PoolTask: Clone, Debug, Eq, Hash, Send, Sync);
some_fields!(ProcessQueue { serial: u32, dropped: bool, locked: bool, last_lock_ms: Ms, last_pull_ms: Ms, next_offset: i64, offset_confirmed: bool, pulling: bool, pause: Option<PullPause>, task: Task, held: Vec<(ClientHeld, Ms)> });
implements!(ProcessQueue: Clone, Debug, Eq, Hash, Send, Sync);
sig!(ProcessQueue::new: fn(u32, i64, Ms) -> ProcessQueue);
sig!(ProcessQueue::put: fn(&mut ProcessQueue, &[EventCached]) -> bool);
sig!(ProcessQueue::take: fn(&mut ProcessQueue, usize) -> Vec<EventCached>);
call!(fn ProcessQueue::take_where => (a: &mut ProcessQueue, b: usize, c: impl Fn(&EventCached) -> bool) -> Vec<EventCached>);
sig!(ProcessQueue::commit_lowest: fn(&mut ProcessQueue) -> Option<i64>);
sig!(ProcessQueue::dispatch: fn(&mut ProcessQueue));
sig!(ProcessQueue::commit: fn(&mut ProcessQueue) -> Option<i64>);
sig!(ProcessQueue::rollback: fn(&mut ProcessQueue));
sig!(ProcessQueue::make_again: fn(&mut ProcessQueue, &[EventCached]));
sig!(ProcessQueue::remove: fn(&mut ProcessQueue, &[EventCached]) -> Option<i64>);
sig!(ProcessQueue::count: fn(&ProcessQueue) -> usize);
sig!(ProcessQueue::bytes: fn(&ProcessQueue) -> u64);
sig!(ProcessQueue::span: fn(&ProcessQueue) -> i64);
sig!(ProcessQueue::contains: fn(&ProcessQueue, i64) -> bool);
sig!(ProcessQueue::has_waiting: fn(&ProcessQueue) -> bool);
call!(fn ProcessQueue::waiting => (a: &ProcessQueue) -> impl Iterator<Item = &EventCached>);
sig!(ProcessQueue::at: fn(&ProcessQueue, i64) -> Option<&EventCached>);
sig!(ProcessQueue::taken: fn(&ProcessQueue) -> &[EventCached]);
sig!(ProcessQueue::shift: fn(&mut ProcessQueue, Ms));
sig!(ProcessQueue::clear: fn(&mut ProcessQueue));
sig!(ProcessQueue::is_lock_expired: fn(&ProcessQueue, Ms, Ms) -> bool);
sig!(ProcessQueue::is_pull_expired: fn(&ProcessQueue, Ms, Ms) -> bool);
sig!(ProcessQueue::is_consuming: fn(&ProcessQueue) -> bool);
variants!(Task { Idle, Queued, Running { begin_ms: Ms }, SendingBack, Suspended { until_ms: Ms }, Relock { at_ms: Ms } });
implements!(Task: Copy, Debug, Eq, Hash, Send, Sync);
some_fields!(Round { running: bool, last_ms: Ms, due_ms: Option<Ms>, cause: RoundCause });
implements!(Round: Clone, Debug, Eq, Hash, Send, Sync);
sig!(Round::waits_until_ms: fn(&Round, MessageQueue) -> Option<Ms>);
sig!(Round::pause_ms: fn(&Round, &Model) -> Ms);
variants!(ClientThread { Pull, PullTimers, OrderlyTimers, Instance });
implements!(ClientThread: Copy, Debug, Eq, Hash, Send, Sync);
variants!(Status { Running, Stopping { until_ms: Ms }, Hanging, Ended(StopKind) });
implements!(Status: Copy, Debug, Eq, Hash, Send, Sync);
some_fields!(Client { id: ClientId, group: GroupId, listener: ListenerKind, created_ms: Ms, status: Status, threads: u16, subscriptions: Rc<[Subscribed]>, sub_versions: Rc<[Ms]>, suspended: bool, clock_ahead_ms: Ms, queues: BTreeMap<MessageQueue, Rc<ProcessQueue>>, offsets: BTreeMap<MessageQueue, i64>, routes: BTreeMap<TopicId, Rc<[MessageQueue]>>, round: Round, calls: Vec<Call>, pool_waiting: VecDeque<PoolTask>, busy: u16, leaving: bool, connections: Connections, renew_at_ms: Ms });
implements!(Client: Clone, Debug, Hash);
sig!(Client::asked_by: fn(&Client, ClientThread) -> Option<BrokerId>);
sig!(Client::waits_for: fn(&Client, MessageQueue) -> Option<ClientThread>);
sig!(Client::is_running: fn(&Client) -> bool);
sig!(Client::process_queue: fn(&Client, MessageQueue) -> Option<&ProcessQueue>);
sig!(Client::open_pull: fn(&Client, MessageQueue) -> Option<u32>);
call!(fn Client::handling => (a: &Client, b: MessageQueue) -> impl Iterator<Item = &EventCached>);
module!(lockstep_core::command);
constant!(lockstep_core::command::MAX_TIME_MS: Ms);
constant!(lockstep_core::command::MAX_BODY_BYTES: u32);
all_fields!(Label { series: String, number: u32 });
implements!(Label: Clone, Debug, Display, Hash, Ord, Send, Sync);
variants!(TopicType { Normal, Fifo, Delay, Transaction, Mixed });
implements!(TopicType: Copy, Debug, Eq, Hash, Send, Sync);
variants!(Selector { MessageGroup, Hash, AbsHash, Modulo, RoundRobin, Queue(u16) });
implements!(Selector: Copy, Debug, Eq, Hash, Send, Sync);
variants!(SendMode { Sync, Async });
implements!(SendMode: Copy, Debug, Eq, Hash, Send, Sync);
variants!(ListenerKind { Orderly, Concurrent });
implements!(ListenerKind: Copy, Debug, Eq, Hash, Send, Sync);
variants!(FromWhere { Last, First, Timestamp(Option<Ms>) });
implements!(FromWhere: Copy, Debug, Eq, Hash, Send, Sync);
variants!(ResetTarget { Latest, Time(Ms), Offset(i64) });
implements!(ResetTarget: Copy, Debug, Eq, Hash, Send, Sync);
all_fields!(TransactionScript { after_ms: Ms, decision: Decision, checks: Vec<Decision> });
implements!(TransactionScript: Clone, Debug, Eq, Hash, Send, Sync);
all_fields!(Subscription { topic: String, tags: Vec<String> });
implements!(Subscription: Clone, Debug, Eq, Hash, Send, Sync);
variants!(GroupSetting { Pop(PopSetting), MaxReconsumeTimes(i32), SuspendMs(Ms), BatchMax(u16), Threads(u16), AutoCommit(bool), HandleMs(Ms, Ms), FromWhere(FromWhere), AwaitTerminationMs(Ms), Paused(bool), RetryQueueNums(u16) });
implements!(GroupSetting: Clone, Debug, Eq, Hash);
all_fields!(MessageSpec { label: Label, tag: Option<String>, key: Option<String>, delay_level: u8, timer_delay_ms: Ms, travel_ms: Ms, body_bytes: u32 });
implements!(MessageSpec: Clone, Debug, Eq, Hash, Send, Sync);
sig!(MessageSpec::new: fn(&str, u32) -> MessageSpec);
variants!(Attempts { All, First(u32), Only(u32) });
implements!(Attempts: Copy, Debug, Eq, Hash, Send, Sync);
all_fields!(HandlerRule { group: Option<String>, client: Option<String>, label: Option<Label>, attempts: Attempts, outcome: Option<Outcome>, handle_ms: Option<Ms> });
implements!(HandlerRule: Clone, Debug, Eq, Hash, Send, Sync);
all_fields!(CommandLoad { count: u32, groups: u32, per_second: u32, skew_percent: u32, beside: Vec<String> });
implements!(CommandLoad: Clone, Debug, Eq, Hash, Send, Sync);
variants!(Command {
    CreateTopic { name: String, kind: TopicType, read_queues: u16, write_queues: u16 },
    UpdateTopic { name: String, read_queues: u16, write_queues: u16 },
    NameMessageGroup { series: String, key: Option<String> },
    CreateGroup { name: String, subscriptions: Vec<Subscription>, listener: ListenerKind },
    SetGroup { group: String, setting: GroupSetting },
    CreateProducer { name: String, topic: Option<String>, selector: Selector, mode: SendMode, threads: u8 },
    Send { producer: String, topic: Option<String>, thread: u8, messages: Vec<MessageSpec>, every_ms: Ms },
    SendLoad { producer: String, topic: Option<String>, load: CommandLoad },
    StartConsumer { name: String, group: String, threads: Option<u16> },
    StopConsumer { name: String, how: StopKind },
    ResumeConsumer { name: String },
    Handle(HandlerRule),
    Cut { a: String, b: String },
    Heal { a: String, b: String },
    SetLatency { from: Option<String>, to: Option<String>, ms: Ms },
    SetDelayLevels { table: String },
    AddBroker { name: String },
    StopBroker { broker: Option<String>, how: BrokerStop },
    StartBroker { broker: Option<String> },
    SetOrderConf { topic: String, conf: Option<String> },
    ResetOffset { group: String, topic: String, broker: Option<String>, queue: Option<u16>, target: ResetTarget, force: bool },
    Subscribe { consumer: String, subscriptions: Vec<Subscription> },
    OwnKey { consumer: String, key: String, foreign: Outcome },
    SendTransaction { producer: String, topic: Option<String>, thread: u8, message: MessageSpec, script: TransactionScript },
    DropNext { from: Option<String>, to: Option<String>, kind: PacketKind, count: u32, noticed: bool },
    SetClock { party: String, ahead_ms: Ms },
    SetDisk { broker: Option<String>, used_percent: u8 },
    Pop(PopCommand),
    SetConstant { name: String, value: i64 }
});
implements!(Command: Clone, Debug, Eq, Hash);
variants!(Unfit { Running, NotRunning, NotStanding, NotByHand, NotGrpc, Classic, Up, Down });
implements!(Unfit: Copy, Debug, Eq, Hash, Send, Sync);
variants!(Refusal {
    Unknown { what: &'static str, name: String },
    Exists { name: String },
    OutOfRange { what: &'static str, value: i64, min: i64, max: i64 },
    WrongState { name: String, is: Unfit },
    BadDelayTable { token: String },
    NoTopic { producer: String },
    Broker { code: i32, text: String },
    SkippedByTool,
    NobodyToPause { group: String },
    NotInThisVersion { what: &'static str, since: Option<Version> },
    BadOrderConf { part: String },
    NotHeld { consumer: String, message: String },
    LimitReached { limit: &'static str }
});
implements!(Refusal: Clone, Debug, Eq, Hash, Send, Sync);
module!(lockstep_core::connection);
implements!(Connections: Clone, Debug, Default, Eq, Hash, Send, Sync);
sig!(Connections::open: fn(&Connections, BrokerId) -> Option<u32>);
module!(lockstep_core::delay);
sig!(lockstep_core::delay::proxy_accepts_delivery_time: fn(Ms, Ms, Ms) -> bool);
sig!(lockstep_core::delay::timer_delivery_ms: fn(Ms, Ms) -> Ms);
sig!(lockstep_core::delay::timer_slot_ms: fn(Ms, Ms) -> Ms);
variants!(Timing { Immediate, Level(i32), Wheel { deliver_ms: Ms, slot_ms: Ms }, Illegal });
implements!(Timing: Copy, Debug, Eq, Hash, Send, Sync);
call!(fn ['a] Timing::of => (a: &Model, b: Ms, c: impl Fn(&str) -> Option<&'a str>) -> Timing);
sig!(Timing::at: fn(&Model, Ms, Ms) -> Timing);
constant!(lockstep_core::delay::ILLEGAL_DELIVERY_TIME: i32);
constant!(lockstep_core::delay::MESSAGE_ILLEGAL: i32);
constant!(lockstep_core::delay::DEFAULT_DELAY_LEVELS: &str);
implements!(DelayTable: Clone, Debug, Default, Eq, Hash, Send, Sync);
sig!(DelayTable::parse: fn(&str) -> Result<DelayTable, DelayTableError>);
sig!(DelayTable::max_level: fn(&DelayTable) -> i32);
sig!(DelayTable::delays_ms: fn(&DelayTable) -> &[Ms]);
sig!(DelayTable::delay_ms: fn(&DelayTable, i32) -> Option<Ms>);
sig!(DelayTable::clamp: fn(&DelayTable, i32) -> Option<i32>);
sig!(DelayTable::deliver_timestamp: fn(&DelayTable, i32, Ms) -> Ms);
sig!(DelayTable::corrected_due: fn(&DelayTable, Ms, Ms, i32) -> Ms);
sig!(DelayTable::compute_delay_level: fn(&DelayTable, Ms) -> i32);
all_fields!(DelayTableError { token: String, parsed: DelayTable });
implements!(DelayTableError: Clone, Debug, Eq, Hash, Send, Sync);
sig!(lockstep_core::delay::level_to_queue: fn(i32) -> i32);
sig!(lockstep_core::delay::queue_to_level: fn(i32) -> i32);
sig!(lockstep_core::delay::correct_delay_offset: fn(i64, i64, i64) -> i64);
all_fields!(TaskGrid { first_ms: Ms, period_ms: Ms });
implements!(TaskGrid: Copy, Debug, Eq, Hash, Send, Sync);
sig!(TaskGrid::of: fn(&Model, Ms) -> TaskGrid);
sig!(TaskGrid::next_at: fn(TaskGrid, Ms) -> Ms);
sig!(lockstep_core::delay::recheck_at: fn(&Model, Ms, Ms) -> Ms);
sig!(lockstep_core::delay::failed_put_wait_ms: fn(&Model) -> Ms);
sig!(lockstep_core::delay::batch_refuses: fn(i32) -> Option<&'static str>);
sig!(lockstep_core::delay::due_prefix: fn(&DelayTable, i32, &[Ms], Ms) -> (usize, Option<Ms>));
module!(lockstep_core::event);
variants!(Event { Command(u32), Arrival { from: Party, to: Party, packet: Packet }, TimedOut { party: Party, token: u32, request: RequestKind }, Broker(BrokerId, BrokerTimer), Client(ClientId, ClientTimer), Producer(ProducerId, ProducerTimer), Proxy(ProxyId, ProxyTimer) });
implements!(Event: Clone, Debug, Eq, Hash);
sig!(Event::place: fn(&Event) -> AgendaPlace);
all_fields!(Rpc { token: u32, deadline_ms: Ms, connection: u32 });
implements!(Rpc: Copy, Debug, Eq, Hash, Send, Sync);
all_fields!(EventCached { offset: i64, msg: MsgId, reconsume_times: u32, bytes: u32, store_ms: Ms });
implements!(EventCached: Copy, Debug, Eq, Hash, Send, Sync);
variants!(Packet {
    Pop(PopPacket),
    Send { rpc: Rpc, msg: MsgId, queue: MessageQueue },
    SendRetry { rpc: Rpc, group: GroupId, msg: MsgId, reconsume_times: u32, max: i32, delay_level: u8 },
    SendBack { rpc: Rpc, group: GroupId, msg: MsgId, at: (MessageQueue, i64), delay_level: i8, max: i32 },
    Lock { rpc: Rpc, group: GroupId, queues: Rc<[MessageQueue]> },
    Unlock { rpc: Option<Rpc>, group: GroupId, queues: Rc<[MessageQueue]> },
    PushOffsets { group: GroupId, offsets: Rc<[(MessageQueue, i64)]> },
    QueryOffset { rpc: Rpc, group: GroupId, queue: MessageQueue },
    QueryMaxOffset { rpc: Rpc, queue: MessageQueue },
    SearchOffset { rpc: Rpc, queue: MessageQueue, time_ms: Ms },
    EndTransaction { msg: MsgId, half: i64, decision: Decision },
    QueryMembers { rpc: Rpc, group: GroupId },
    Heartbeat { rpc: Rpc, group: GroupId, versions: Rc<[Ms]>, subscriptions: Rc<[Subscribed]> },
    Unregister { rpc: Rpc, group: GroupId },
    Closed { connection: u32 },
    Hung { connection: u32 },
    Pull { rpc: Rpc, group: GroupId, queue: MessageQueue, offset: i64, commit: i64, version_ms: Ms },
    Sent { token: u32, result: Result<i64, Refused> },
    BackTaken { token: u32, taken: Option<u16> },
    Locked { token: u32, granted: Rc<[MessageQueue]> },
    Unlocked { token: u32 },
    HeartbeatTaken { token: u32 },
    Unregistered { token: u32 },
    Offset { token: u32, offset: Option<i64> },
    MaxOffset { token: u32, offset: i64 },
    Members { token: u32, members: Rc<[ClientId]> },
    Pulled { token: u32, queue: MessageQueue, status: PullStatus, next_offset: i64, messages: Vec<EventCached> },
    MembersChanged { group: GroupId, joiner: bool, connection: u32 },
    ResetOffsets { topic: TopicId, offsets: Rc<[(MessageQueue, i64)]> },
    CheckTransaction { msg: MsgId, half: i64, count: u8 }
});
implements!(Packet: Clone, Debug, Eq, Hash);
sig!(Packet::answered: fn(&Packet) -> Option<(u32, RequestKind)>);
sig!(Packet::request: fn(&Packet) -> Option<(Rpc, RequestKind)>);
sig!(Packet::kind: fn(&Packet) -> PacketKind);
variants!(PacketKind { Any, Send, SendAnswer, Pull, PullAnswer, Lock, LockAnswer, Unlock, Offsets, Query, QueryAnswer, SendBack, SendBackAnswer, Heartbeat, Unregister, Notification, EndTransaction, CheckTransaction, Reset, Receive, ReceiveAnswer, Ack, AckAnswer, Settings, SettingsAnswer, Other });
implements!(PacketKind: Copy, Debug, Hash, Ord, Send, Sync);
variants!(Refused { QueueId, TimerIllegal, DiskFull });
implements!(Refused: Copy, Debug, Eq, Hash, Send, Sync);
variants!(PullStatus { Found, NotFound, RetryImmediately, OffsetMoved, IllegalQueue, SubscriptionNotExist, SubscriptionNotLatest });
implements!(PullStatus: Copy, Debug, Eq, Hash, Send, Sync);
sig!(PullStatus::name: fn(PullStatus) -> (&'static str, i32));
variants!(BrokerTimer { Pop(PopTimer), DelayLevel(u8), Wheel, HoldCheck, MemberScan, FlushOffsets, FlushDelayOffsets, DiskLook, Clean, TransactionOps, TransactionCheck, RouteExpiry });
implements!(BrokerTimer: Copy, Debug, Eq, Hash, Send, Sync);
variants!(ClientTimer {
    Grpc(GrpcTimer),
    Rebalance,
    ReleaseWait { wait: u32 },
    CorrectionWait { queue: MessageQueue, serial: u32 },
    RenewLocks,
    Relock { queue: MessageQueue, serial: u32 },
    DelayedUnlock { queue: MessageQueue },
    Pull { queue: MessageQueue, serial: u32 },
    PullLater { queue: MessageQueue, serial: u32 },
    Consume { queue: MessageQueue, serial: u32 },
    ConsumeLater { queue: MessageQueue, serial: u32 },
    GroupFree { queue: MessageQueue, serial: u32 },
    Resubmit { queue: MessageQueue, serial: u32, message: EventCached },
    CorrectOffset { queue: MessageQueue, serial: u32 },
    PushOffsets,
    Heartbeat,
    RoutePoll,
    ShutdownWait,
    CleanExpired,
    ResetDone { reset: u32 },
    ListenerStart { call: u32 },
    ListenerEnd { call: u32 }
});
implements!(ClientTimer: Copy, Debug, Eq, Hash, Send, Sync);
variants!(ProducerTimer { Again { token: u32 }, Hand { plan: u32 }, Load { load: u32 }, Thread(u8), RoutePoll, Decide { msg: MsgId } });
implements!(ProducerTimer: Copy, Debug, Eq, Hash, Send, Sync);
module!(lockstep_core::fact);
all_fields!(FactRecord { at_ms: Ms, event: u32, fact: Fact });
implements!(FactRecord: Copy, Debug, Eq, Hash, Send, Sync);
variants!(Fact {
    Pop(PopFact),
    CommandApplied { index: u32 },
    CommandRefused { index: u32 },
    MessageBuilt { producer: ProducerId, msg: MsgId },
    SendStarted { producer: ProducerId, msg: MsgId, queue: MessageQueue, attempt: u8 },
    SendCompleted { producer: ProducerId, msg: MsgId, queue: MessageQueue },
    SendFailed { producer: ProducerId, msg: MsgId, reason: SendFailure },
    MessageStored { msg: MsgId, queue: MessageQueue, offset: u32, kind: StoredKind },
    MessageScheduled { msg: MsgId, level: u8, due_ms: Ms, dead_for: Option<GroupId> },
    MessagePutBack { msg: MsgId, level: u8 },
    ConsumerStarted { client: ClientId },
    ConsumerStopped { client: ClientId, how: StopKind },
    ConsumerResumed { client: ClientId },
    MemberJoined { group: GroupId, client: ClientId },
    MemberLeft { group: GroupId, client: ClientId, reason: LeaveReason },
    MemberNotified { client: ClientId },
    RebalanceStarted { client: ClientId, cause: RoundCause },
    RebalanceFinished { client: ClientId, balanced: bool },
    LockGranted { group: GroupId, client: ClientId, queue: MessageQueue, how: GrantKind },
    LockRefused { group: GroupId, client: ClientId, queue: MessageQueue, owner: ClientId, left_ms: u32 },
    LockReleased { group: GroupId, client: ClientId, queue: MessageQueue },
    LockMissing { client: ClientId, queue: MessageQueue, reason: LockMissing },
    RelockScheduled { client: ClientId, queue: MessageQueue, at_ms: Ms },
    QueueAdded { client: ClientId, queue: MessageQueue, offset: u32 },
    QueueDropped { client: ClientId, queue: MessageQueue, reason: DropReason },
    ReleasePostponed { client: ClientId, queue: MessageQueue },
    QueueRemoved { client: ClientId, queue: MessageQueue, forced: bool },
    MessagesPulled { client: ClientId, queue: MessageQueue, offset: u32, count: u16 },
    PullHeld { client: ClientId, queue: MessageQueue, offset: u32 },
    PullPostponed { client: ClientId, queue: MessageQueue, reason: PullPause },
    OffsetCorrected { client: ClientId, queue: MessageQueue, offset: u32, corrected: u32 },
    HandlingStarted { client: ClientId, queue: MessageQueue, offset: u32, msg: MsgId, attempt: u32 },
    HandlingEnded { client: ClientId, queue: MessageQueue, offset: u32, msg: MsgId, outcome: Outcome },
    MessageAcknowledged { client: ClientId, queue: MessageQueue, offset: u32, msg: MsgId },
    ResultDiscarded { client: ClientId, queue: MessageQueue, offset: u32, msg: MsgId },
    QueueSuspended { client: ClientId, queue: MessageQueue, msg: MsgId, failures: u32, until_ms: Ms },
    TaskYielded { client: ClientId, queue: MessageQueue },
    SentBack { client: ClientId, msg: MsgId, level: u8, reconsume_times: u16 },
    SendBackFailed { client: ClientId, msg: MsgId },
    DeadLettered { group: GroupId, msg: MsgId, queue: MessageQueue, offset: u32 },
    OffsetCommitted { group: GroupId, queue: MessageQueue, offset: u32 },
    PacketLost { from: Party, to: Party },
    RequestTimedOut { party: Party, request: RequestKind },
    BrokerStopped { broker: BrokerId, how: BrokerStop },
    BrokerStarted { broker: BrokerId },
    BrokerRegistered { broker: BrokerId },
    BrokerUnregistered { broker: BrokerId, reason: RouteLoss },
    RouteChanged { party: Party, topic: TopicId, queues: u16 },
    ClockJumped { party: Party, ahead_ms: Ms },
    SubscriptionReplaced { broker: BrokerId, group: GroupId, client: ClientId, added: u8, removed: u8 },
    PullRefused { client: ClientId, queue: MessageQueue, reason: PullRefusal },
    MessagesFiltered { client: ClientId, queue: MessageQueue, offset: u32, count: u16, by: FilterSide },
    OffsetReset { group: GroupId, queue: MessageQueue, offset: u32, how: ResetHow },
    ResetConsumed { group: GroupId, queue: MessageQueue, offset: u32 },
    OffsetUpdateIgnored { group: GroupId, queue: MessageQueue, offset: u32 },
    ResetReceived { client: ClientId, topic: TopicId, until_ms: Ms },
    MessageDeleted { msg: MsgId, queue: MessageQueue, offset: u32 },
    MessageLost { msg: MsgId, queue: MessageQueue, offset: u32 },
    SegmentDeleted { broker: BrokerId, messages: u32, reason: DeleteReason },
    MinOffsetRaised { queue: MessageQueue, min: u32 },
    TransactionPrepared { msg: MsgId, queue: MessageQueue },
    TransactionEnded { msg: MsgId, decision: Decision },
    TransactionChecked { msg: MsgId, count: u8 },
    TransactionGivenUp { msg: MsgId },
    WheelGaveUp { msg: MsgId, queue: MessageQueue },
    SentNowhere { group: GroupId, msg: MsgId },
    ConsumeTimedOut { client: ClientId, queue: MessageQueue, offset: u32, msg: MsgId },
    RequestFailed { party: Party, request: RequestKind },
    ConnectionClosed { party: Party, broker: BrokerId, cause: CloseCause }
});
implements!(Fact: Copy, Debug, Eq, Hash, Send, Sync);
variants!(BrokerStop { Clean, Crash, PowerLoss });
implements!(BrokerStop: Copy, Debug, Eq, Hash, Send, Sync);
variants!(CloseCause { TimedOut(RequestKind), Silent });
implements!(CloseCause: Copy, Debug, Eq, Hash, Send, Sync);
variants!(RouteLoss { Unregistered, ConnectionClosed, Silent });
implements!(RouteLoss: Copy, Debug, Eq, Hash, Send, Sync);
variants!(PullRefusal { SubscriptionMissing, SubscriptionNotLatest, QueueId });
implements!(PullRefusal: Copy, Debug, Eq, Hash, Send, Sync);
variants!(FilterSide { Broker, Client });
implements!(FilterSide: Copy, Debug, Eq, Hash, Send, Sync);
variants!(ResetHow { Pending, Clients, Direct });
implements!(ResetHow: Copy, Debug, Eq, Hash, Send, Sync);
variants!(DeleteReason { Expired, DiskFilling, DiskFull });
implements!(DeleteReason: Copy, Debug, Eq, Hash, Send, Sync);
variants!(Decision { Commit, Rollback, Unknown });
implements!(Decision: Copy, Debug, Eq, Hash, Send, Sync);
variants!(SendFailure { SelectorThrew, TimedOut, IllegalQueueId, NoWritableQueue, TimerIllegal, BrokerUnknown, ConnectionFailed, DiskFull, GroupWithDelay, TypeConflict { expected: Option<TopicType>, actual: TopicType, by: TypeCheck }, Grpc(GrpcCode) });
implements!(SendFailure: Copy, Debug, Eq, Hash, Send, Sync);
sig!(SendFailure::is_by_proxy: fn(SendFailure) -> bool);
variants!(TypeCheck { Sdk, Proxy, RemotingProxy });
implements!(TypeCheck: Copy, Debug, Eq, Hash, Send, Sync);
variants!(StoredKind { Sent, PutBack, Retry, DeadLetter, Committed });
implements!(StoredKind: Copy, Debug, Eq, Hash, Send, Sync);
variants!(StopKind { Clean, Crash, Silent, Hang });
implements!(StopKind: Copy, Debug, Eq, Hash, Send, Sync);
variants!(LeaveReason { Unregistered, ConnectionClosed, Silent, BrokerRestart });
implements!(LeaveReason: Copy, Debug, Eq, Hash, Send, Sync);
variants!(RoundCause { Start, Period, Notification, Unbalanced, OffsetCorrected, Reset, Resume });
implements!(RoundCause: Copy, Debug, Eq, Hash, Send, Sync);
variants!(GrantKind { Free, Renewed, Expired { from: ClientId } });
implements!(GrantKind: Copy, Debug, Eq, Hash, Send, Sync);
variants!(LockMissing { NotLocked, Expired });
implements!(LockMissing: Copy, Debug, Eq, Hash, Send, Sync);
variants!(DropReason { Reallocated, PullIdle, OffsetIllegal, Reset, Unsubscribed, Shutdown, Unrouted });
implements!(DropReason: Copy, Debug, Eq, Hash, Send, Sync);
variants!(PullPause { CachedCount, CachedSize, Span, NotLocked, Paused, NotSubscribed, Failed });
implements!(PullPause: Copy, Debug, Eq, Hash, Send, Sync);
variants!(Outcome { Success, Later, Commit, Rollback, Null, Exception });
implements!(Outcome: Copy, Debug, Eq, Hash, Send, Sync);
variants!(RequestKind { Send, Lock, Pull, QueryOffset, MaxOffset, Members, Heartbeat, Unregister, SendBack, Settings, Assignment, Receive, Ack });
implements!(RequestKind: Copy, Debug, Eq, Hash, Send, Sync);
module!(lockstep_core::grpc);
all_fields!(GrpcCall { number: u32, lane: u32, delivery: Delivery, attempt: u32, running: bool, since_ms: Ms, until_ms: Ms, outcome: Outcome });
implements!(GrpcCall: Copy, Debug, Eq, Hash, Send, Sync);
all_fields!(Lane { number: u32, receive: u32, messages: VecDeque<Delivery>, attempt: u32, state: LaneState });
implements!(Lane: Clone, Debug, Eq, Hash, Send, Sync);
variants!(LaneState { Ready, Calling, BackOff { until_ms: Ms }, Acting { act: Act }, ActAgain { act: Act, at_ms: Ms } });
implements!(LaneState: Copy, Debug, Eq, Hash, Send, Sync);
all_fields!(ReceiveLoop { number: u32, from: Assignment, tags: Rc<[u16]>, dropped: bool, attempt: AttemptId, cached: u32, bytes: u64, receiving: bool, pause_until_ms: Option<Ms> });
implements!(ReceiveLoop: Clone, Debug, Eq, Hash);
variants!(GrpcTimer { Assignments, Heartbeat, Settings, Reconnect, AskAgain, Receive(u32), Lane(u32), Close, ListenerStart(u32), ListenerEnd(u32) });
implements!(GrpcTimer: Copy, Debug, Eq, Hash, Send, Sync);
sig!(GrpcTimer::rank: fn(GrpcTimer) -> u32);
variants!(PopTimer { LockFree(GroupId, MessageQueue), PollScan, Revive, Flush });
implements!(PopTimer: Copy, Debug, Eq, Hash, Send, Sync);
sig!(PopTimer::rank: fn(PopTimer) -> u32);
variants!(ProxyTimer { Renew, ClientScan });
implements!(ProxyTimer: Copy, Debug, Eq, Hash, Send, Sync);
variants!(Closing { Receives, Threads, Pause });
implements!(Closing: Copy, Debug, Eq, Hash, Send, Sync);
some_fields!(GrpcClient { id: ClientId, group: GroupId, kind: GrpcKind, created_ms: Ms, status: Status, threads: u16, proxy: ProxyId, fifo: Option<bool>, settings: Option<Rc<ConsumerSettings>>, accelerator: bool, loops: Vec<ReceiveLoop>, lanes: Vec<Lane>, calls: Vec<GrpcCall>, held: Vec<Delivery>, without_handle: BTreeSet<MsgId>, busy: u16, pool_waiting: VecDeque<u32>, closing: Option<Closing> });
implements!(GrpcClient: Clone, Debug, Eq, Hash);
sig!(GrpcClient::held: fn(&GrpcClient, MsgId) -> Option<&Delivery>);
sig!(GrpcClient::is_running: fn(&GrpcClient) -> bool);
call!(fn GrpcClient::open_receives => (a: &GrpcClient, b: Option<u32>) -> impl Iterator<Item = u32> + '_);
call!(fn GrpcClient::received_standing => (a: &GrpcClient) -> impl Iterator<Item = &Delivery>);
all_fields!(GrpcHandle { queue: MessageQueue, offset: i64, pop_ms: Ms, invisible_ms: Ms, start_offset: i64, msg: MsgId, ordered: bool, ahead_ms: Ms });
implements!(GrpcHandle: Copy, Debug, Hash, Ord, Send, Sync);
sig!(GrpcHandle::visible_ms: fn(&GrpcHandle) -> Ms);
sig!(GrpcHandle::over_ms: fn(&GrpcHandle, Ms) -> Ms);
all_fields!(Delivery { handle: GrpcHandle, reconsume_times: u32, queue_count: u32, bytes: u32, store_ms: Ms });
implements!(Delivery: Copy, Debug, Eq, Hash, Send, Sync);
sig!(Delivery::attempt: fn(&Delivery) -> u32);
variants!(InitMode { Min, Max });
implements!(InitMode: Copy, Debug, Eq, Hash, Send, Sync);
all_fields!(PopRequest { from: Party, rpc: Rpc, group: GroupId, topic: TopicId, queue: Option<u16>, max: u32, invisible_ms: Ms, born_ms: Ms, poll_ms: Ms, ordered: bool, attempt: Option<AttemptId>, init: InitMode, tags: Rc<[u16]> });
implements!(PopRequest: Clone, Debug, Eq, Hash);
all_fields!(ReceiveRequest { rpc: Rpc, group: GroupId, from: Assignment, max: u32, invisible_ms: Option<Ms>, poll_ms: Ms, attempt: Option<AttemptId>, tags: Rc<[u16]> });
implements!(ReceiveRequest: Clone, Debug, Eq, Hash);
variants!(PopStatus { Found, PollingTimeout, PollingFull, Illegal });
implements!(PopStatus: Copy, Debug, Eq, Hash, Send, Sync);
variants!(AckCode { Success, MessageIllegal, NoMessage, SystemError });
implements!(AckCode: Copy, Debug, Eq, Hash, Send, Sync);
sig!(AckCode::number: fn(AckCode) -> i32);
variants!(GrpcCode { Ok, IllegalMessageGroup, IllegalInvisibleTime, IllegalDeliveryTime, InvalidReceiptHandle, MessagePropertyConflictWithType, IllegalPollingTime, MessageCorrupted, MessageNotFound, TooManyRequests, InternalServerError, ProxyTimeout, Forbidden, TopicNotFound });
implements!(GrpcCode: Copy, Debug, Hash, Ord, Send, Sync);
constant!(GrpcCode::ALL: [GrpcCode; 14]);
sig!(GrpcCode::named: fn(GrpcCode) -> (u32, &'static str));
sig!(GrpcCode::number: fn(GrpcCode) -> u32);
all_fields!(SendRefusal { code: GrpcCode, types: Option<(Option<TopicType>, TopicType)> });
implements!(SendRefusal: Copy, Debug, Eq, Hash, Send, Sync);
all_fields!(Assignment { topic: TopicId, broker: BrokerId, queue: Option<u16> });
implements!(Assignment: Copy, Debug, Hash, Ord, Send, Sync);
all_fields!(ConsumerSettings { fifo: bool, max_attempts: u32, backoff: Backoff });
implements!(ConsumerSettings: Clone, Debug, Eq, Hash);
variants!(Act { Ack, Change(Ms), Dead });
implements!(Act: Copy, Debug, Eq, Hash, Send, Sync);
variants!(PopPacket {
    Submit { rpc: Rpc, msg: MsgId, endpoint: BrokerId, attempt: u8 },
    SubmitMany { rpc: Rpc, msgs: Rc<[MsgId]>, endpoint: BrokerId, attempt: u8 },
    SubmitTo { rpc: Rpc, msg: MsgId, queue: MessageQueue, attempt: u8 },
    Submitted { token: u32, result: Result<(MessageQueue, i64), SendRefusal> },
    Settings { rpc: Rpc, group: GroupId },
    SettingsAre { token: u32, settings: Rc<ConsumerSettings> },
    Heartbeat { group: GroupId },
    Terminate { group: GroupId },
    QueryAssignment { rpc: Rpc, group: GroupId, topic: TopicId },
    Assigned { token: u32, topic: TopicId, result: Result<Rc<[Assignment]>, GrpcCode> },
    Receive(Rc<ReceiveRequest>),
    Received { token: u32, result: Result<Rc<[Delivery]>, GrpcCode> },
    Act { rpc: Rpc, group: GroupId, handle: Option<Rc<GrpcHandle>>, act: Act },
    Acted { token: u32, result: Result<Rc<GrpcHandle>, GrpcCode> },
    Pop(Rc<PopRequest>),
    Popped { token: u32, status: PopStatus, deliveries: Rc<[Delivery]> },
    Settle { rpc: Rpc, group: GroupId, handle: Rc<GrpcHandle>, change_ms: Option<Ms> },
    Settled { token: u32, code: AckCode, handle: Rc<GrpcHandle> },
    SendBatch { rpc: Rpc, msgs: Rc<[MsgId]>, queue: MessageQueue }
});
implements!(PopPacket: Clone, Debug, Eq, Hash);
sig!(PopPacket::rank: fn(&PopPacket) -> u32);
sig!(PopPacket::answered: fn(&PopPacket) -> Option<(u32, RequestKind)>);
sig!(PopPacket::request: fn(&PopPacket) -> Option<(Rpc, RequestKind)>);
sig!(PopPacket::kind: fn(&PopPacket) -> PacketKind);
module!(lockstep_core::hash);
implements!(StableHasher: Copy, Debug, Eq, Send, Sync, std::hash::Hasher);
sig!(StableHasher::from: fn(u64) -> StableHasher);
call!(fn StableHasher::of => (a: &impl Hash) -> u64);
module!(lockstep_core::ids);
same!(Ms, i64);
sig!(TopicId: fn(u16) -> TopicId);
implements!(TopicId: Copy, Debug, Hash, Ord, Send, Sync);
sig!(TopicId::index: fn(TopicId) -> usize);
sig!(GroupId: fn(u16) -> GroupId);
implements!(GroupId: Copy, Debug, Hash, Ord, Send, Sync);
sig!(GroupId::index: fn(GroupId) -> usize);
sig!(ProducerId: fn(u16) -> ProducerId);
implements!(ProducerId: Copy, Debug, Hash, Ord, Send, Sync);
sig!(ProducerId::index: fn(ProducerId) -> usize);
sig!(ClientId: fn(u16) -> ClientId);
implements!(ClientId: Copy, Debug, Hash, Ord, Send, Sync);
sig!(ClientId::index: fn(ClientId) -> usize);
sig!(BrokerId: fn(u8) -> BrokerId);
implements!(BrokerId: Copy, Debug, Hash, Ord, Send, Sync);
sig!(BrokerId::index: fn(BrokerId) -> usize);
sig!(ProxyId: fn(u8) -> ProxyId);
implements!(ProxyId: Copy, Debug, Hash, Ord, Send, Sync);
sig!(ProxyId::index: fn(ProxyId) -> usize);
sig!(MsgId: fn(u32) -> MsgId);
implements!(MsgId: Copy, Debug, Hash, Ord, Send, Sync);
sig!(MsgId::index: fn(MsgId) -> usize);
sig!(MessageGroupId: fn(u16) -> MessageGroupId);
implements!(MessageGroupId: Copy, Debug, Hash, Ord, Send, Sync);
sig!(MessageGroupId::index: fn(MessageGroupId) -> usize);
sig!(RecordId: fn(u32) -> RecordId);
implements!(RecordId: Copy, Debug, Hash, Ord, Send, Sync);
sig!(RecordId::index: fn(RecordId) -> usize);
all_fields!(MessageQueue { topic: TopicId, broker: BrokerId, id: u16 });
implements!(MessageQueue: Copy, Debug, Hash, Ord, Send, Sync);
variants!(Party { Broker(BrokerId), Client(ClientId), Producer(ProducerId), Proxy(ProxyId) });
implements!(Party: Copy, Debug, Hash, Ord, Send, Sync);
module!(lockstep_core::log);
implements!([T: Clone + Clone] LogLog<T>: Clone);
implements!([T: Debug + Clone] LogLog<T>: Debug);
implements!([T: PartialEq + Clone] LogLog<T>: PartialEq);
implements!([T: Eq + Clone] LogLog<T>: Eq);
implements!([T: Hash + Clone] LogLog<T>: Hash);
implements!([T: Clone] LogLog<T>: Default);
sig!([T: Clone] <LogLog<T>>::len: fn(&LogLog<T>) -> usize);
sig!([T: Clone] <LogLog<T>>::is_empty: fn(&LogLog<T>) -> bool);
sig!([T: Clone] <LogLog<T>>::push: fn(&mut LogLog<T>, T));
sig!([T: Clone] <LogLog<T>>::truncate: fn(&mut LogLog<T>, usize));
sig!([T: Clone] <LogLog<T>>::get: fn(&LogLog<T>, usize) -> Option<&T>);
call!(fn [T: Clone] <LogLog<T>>::iter => (a: &LogLog<T>) -> impl Iterator<Item = &T>);
module!(lockstep_core::message);
all_fields!(Message { producer: ProducerId, topic: TopicId, series: MessageGroupId, number: u32, tag: u16, key: u16, delay_level: u8, timer_delay_ms: Ms, transaction: bool, travel_ms: Ms, body_bytes: u32, built_ms: Ms });
implements!(Message: Clone, Debug, Eq, Hash, Send, Sync);
all_fields!(Record { msg: MsgId, topic: TopicId, queue: u16, offset: i64, position: i64, store_ms: Ms, reconsume_times: u16, delay_level: u8, real: (TopicId, u16), bytes: u32 });
implements!(Record: Copy, Debug, Eq, Hash, Send, Sync);
all_fields!(IndexEntry { record: RecordId, tags_code: i64 });
implements!(IndexEntry: Copy, Debug, Eq, Hash, Send, Sync);
module!(lockstep_core::model);
sig!(Version: fn(u8, u8, u8) -> Version);
implements!(Version: Copy, Debug, Display, Hash, Ord, Send, Sync);
variants!(Blocking { Queue, MessageGroup });
implements!(Blocking: Copy, Debug, Eq, Hash, Send, Sync);
constant!(lockstep_core::model::NEVER: i64);
constant!(lockstep_core::model::CONSTANT_MAX: i64);
variants!(NotSet { Unknown, OutOfRange { name: &'static str, least: i64, most: i64 } });
implements!(NotSet: Copy, Debug, Eq, Send, Sync);
all_fields!(Model { version: Version, blocking: Blocking, rebalance_lock_max_live_time_ms: i64, client_lock_max_live_time_ms: i64, rebalance_lock_interval_ms: i64, lock_renewal_initial_delay_ms: i64, rebalance_wait_interval_ms: i64, rebalance_min_interval_ms: i64, rebalance_later_ms: i64, first_pull_delay_ms: i64, release_wait_ms: i64, force_unlock_after_ms: i64, delayed_unlock_ms: i64, renew_dropped: i64, offset_illegal_delay_ms: i64, pull_time_delay_when_exception_ms: i64, pull_time_delay_when_flow_control_ms: i64, pull_threshold_for_queue: i64, pull_threshold_size_for_queue_mib: i64, consume_concurrently_max_span: i64, pull_batch_size: i64, consumer_timeout_when_suspend_ms: i64, broker_suspend_max_time_ms: i64, pull_hold_check_ms: i64, pull_max_idle_time_ms: i64, max_time_consume_continuously_ms: i64, suspend_current_queue_time_ms: i64, suspend_min_ms: i64, suspend_max_ms: i64, relock_delay_ms: i64, relock_delay_in_loop_ms: i64, relock_refused_delay_ms: i64, consume_threads: i64, persist_offset_initial_delay_ms: i64, persist_consumer_offset_interval_ms: i64, heartbeat_initial_delay_ms: i64, heartbeat_broker_interval_ms: i64, route_poll_initial_delay_ms: i64, poll_name_server_interval_ms: i64, channel_scan_ms: i64, channel_expired_timeout_ms: i64, flush_offset_initial_delay_ms: i64, flush_consumer_offset_interval_ms: i64, flush_delay_offset_interval_ms: i64, delay_first_delay_ms: i64, delay_for_a_while_ms: i64, delay_countdown: i64, timer_precision_ms: i64, timer_max_delay_ms: i64, timer_put_attempts: i64, timer_put_thread_num: i64, timer_flush_interval_ms: i64, retry_max_times: i64, send_back_local_retry_ms: i64, send_msg_timeout_ms: i64, retry_times_when_send_failed: i64, retry_times_when_send_async_failed: i64, lock_timeout_ms: i64, query_offset_timeout_ms: i64, max_offset_timeout_ms: i64, mq_client_api_timeout_ms: i64, connect_timeout_ms: i64, close_socket_if_timeout: i64, await_termination_when_shutdown_ms: i64, illegal_queue_code: i64, mapped_file_size_commit_log_bytes: i64, file_reserved_time_h: i64, delete_when_h: i64, disk_max_used_space_ratio_percent: i64, disk_space_clean_forcibly_ratio_percent: i64, disk_space_warning_level_ratio_percent: i64, delete_file_batch_max: i64, clean_resource_initial_delay_ms: i64, clean_resource_interval_ms: i64, disk_check_initial_delay_ms: i64, disk_check_interval_ms: i64, start_time_of_day_ms: i64, total_physical_memory_mib: i64, access_message_in_memory_max_ratio_percent: i64, max_transfer_bytes_on_message_in_memory: i64, max_transfer_count_on_message_in_memory: i64, max_transfer_bytes_on_message_in_disk: i64, max_transfer_count_on_message_in_disk: i64, max_filter_message_size_bytes: i64, offset_zero_in_memory: i64, use_server_side_reset_offset: i64, reset_offset_pause_ms: i64, time_search_lower_bound: i64, consume_timestamp_before_start_ms: i64, consume_timeout_ms: i64, clean_expired_batch: i64, clean_expired_level: i64, consumer_send_message_back_timeout_ms: i64, register_broker_initial_delay_ms: i64, register_name_server_period_ms: i64, broker_channel_expired_time_ms: i64, scan_not_active_broker_initial_ms: i64, scan_not_active_broker_interval_ms: i64, transaction_check_interval_ms: i64, transaction_time_out_ms: i64, transaction_op_batch_interval_ms: i64, transaction_op_msg_max_size: i64, transaction_check_max: i64, flush_interval_commit_log_ms: i64, flush_commit_log_least_pages: i64, flush_commit_log_thorough_interval_ms: i64, enable_topic_message_type_check: i64, max_message_group_size: i64, proxy_max_delay_time_ms: i64, proxy_cache_refresh_ms: i64, proxy_cache_expire_ms: i64, proxy_transaction_data_expire_ms: i64, proxy_local: i64, multi_message_keeps_group: i64, renew_schedule_period_ms: i64, renew_ahead_time_ms: i64, renew_max_time_ms: i64, proxy_handle_by_place: i64, proxy_passes_attempt_id: i64, max_renew_retry_times: i64, renew_slice_time_ms: i64, invisible_time_when_clear_ms: i64, default_invisible_time_ms: i64, min_invisible_time_for_recv_ms: i64, max_invisible_time_ms: i64, grpc_min_long_polling_ms: i64, grpc_max_long_polling_ms: i64, max_msg_nums_for_pop: i64, pop_polling_scan_ms: i64, pop_polling_ahead_ms: i64, pop_force_notify_interval: i64, pop_arrival_filter: i64, pop_notify_after_parking: i64, pop_rest_of_blocked: i64, pop_revive_notifies: i64, pop_polling_size: i64, enable_notify_after_pop_order_lock_release: i64, order_lock_timer_tick_ms: i64, init_pop_offset_by_check_msg_in_mem: i64, pop_start_random: i64, pop_from_retry_probability: i64, pop_from_retry_mod_five: i64, revive_wait_ms: i64, revive_scan_ms: i64, flush_order_info_interval_ms: i64, assignment_each_queue: i64, grpc_heartbeat_initial_delay_ms: i64, grpc_heartbeat_period_ms: i64, assignment_initial_delay_ms: i64, assignment_period_ms: i64, grpc_settings_period_ms: i64, grpc_receive_batch_size: i64, grpc_max_cache_count: i64, grpc_max_cache_size_mib: i64, grpc_route_initial_delay_ms: i64, grpc_receive_backoff_ms: i64, grpc_receive_throttled_ms: i64, grpc_request_timeout_ms: i64, grpc_ack_backoff_ms: i64, consumption_thread_count: i64, attempt_id_kept: i64, grpc_close_check_ms: i64, grpc_close_pause_ms: i64, grpc_producer_max_attempts: i64, grpc_producer_backoff_initial_ms: i64, grpc_producer_backoff_max_ms: i64 });
implements!(Model: Clone, Debug, Eq, Hash, Send, Sync);
sig!(Model::of: fn(Version) -> Model);
sig!(Model::named: fn(&str) -> Option<Model>);
sig!(Model::at_release: fn(&Model, Version) -> Model);
sig!(Model::set_constant: fn(&mut Model, &str, i64) -> Result<(), NotSet>);
sig!(Model::constant: fn(&Model, &str) -> Option<i64>);
some_fields!(ModelConstant { name: &'static str, source: &'static str });
implements!(ModelConstant: Send, Sync);
sig!(ModelConstant::range: fn(&ModelConstant) -> (i64, i64));
constant!(lockstep_core::model::CONSTANTS: &[ModelConstant]);
module!(lockstep_core::name_server);
implements!(NameServer: Clone, Debug, Default, Eq, Hash);
sig!(NameServer::register: fn(&mut NameServer, BrokerId, Ms) -> bool);
sig!(NameServer::remove: fn(&mut NameServer, BrokerId) -> bool);
call!(fn NameServer::topic_changed => (a: &mut NameServer, b: Ms, c: impl Fn(usize) -> bool));
sig!(NameServer::lists: fn(&NameServer, BrokerId) -> bool);
sig!(NameServer::expiry_ms: fn(&NameServer, &Model, BrokerId, Ms) -> Ms);
sig!(NameServer::set_order_conf: fn(&mut NameServer, TopicId, Option<OrderConf>));
sig!(NameServer::route: fn(&NameServer, &SharedNames, TopicId) -> NameServerRoute);
same!(OrderConf, Rc<[(BrokerId, u16)]>);
all_fields!(NameServerRoute { brokers: Vec<BrokerId>, read_queues: u16, write_queues: u16, order: Option<OrderConf> });
implements!(NameServerRoute: Clone, Debug, Eq, Hash);
sig!(NameServerRoute::read_list: fn(&NameServerRoute, TopicId) -> Vec<MessageQueue>);
sig!(NameServerRoute::write_list: fn(&NameServerRoute, TopicId) -> Vec<MessageQueue>);
sig!(lockstep_core::name_server::parse_order_conf: fn(&SharedNames, &str) -> Result<OrderConf, String>);
module!(lockstep_core::net);
some_fields!(Net { latency_ms: Ms });
implements!(Net: Clone, Debug, Default, Eq, Hash, Send, Sync);
sig!(Net::latency_ms: fn(&Net, Party, Party) -> Ms);
sig!(Net::set_latency_ms: fn(&mut Net, Option<Party>, Option<Party>, Ms));
sig!(Net::set_cut: fn(&mut Net, Party, Party, bool));
sig!(Net::is_cut: fn(&Net, Party, Party) -> bool);
call!(fn Net::cuts => (a: &Net) -> impl Iterator<Item = (Party, Party)> + '_);
sig!(Net::gone: fn(&Net, Party) -> Option<Gone>);
sig!(Net::set_gone: fn(&mut Net, Party, Option<Gone>));
sig!(Net::drop_next: fn(&mut Net, DropRule));
sig!(Net::drops: fn(&Net) -> &[DropRule]);
sig!(Net::send: fn(&mut Net, &mut Agenda, &mut Vec<Fact>, Ms, (Party, Party), Ms, Packet));
sig!(Net::answer: fn(&mut Net, &mut Agenda, &mut Vec<Fact>, Ms, (Party, Party), (Rpc, RequestKind), Packet));
variants!(Gone { Refusing, Silent });
implements!(Gone: Copy, Debug, Eq, Hash, Send, Sync);
all_fields!(DropRule { from: Option<Party>, to: Option<Party>, kind: PacketKind, left: u32, noticed: bool });
implements!(DropRule: Copy, Debug, Eq, Hash, Send, Sync);
module!(lockstep_core::order);
const _: () = { struct Own; impl OrderOrder<u8> for Own { fn order_by(&mut self, _: impl FnMut(&u8, &u8) -> std::cmp::Ordering) {} } };
call!(fn [T] OrderOrder::order_by => (a: &mut [T], b: impl FnMut(&T, &T) -> std::cmp::Ordering));
call!(fn [T, K: Ord] OrderOrder::order_by_key => (a: &mut [T], b: impl FnMut(&T) -> K));
sig!([T: Ord] OrderOrder::order: fn(&mut [T]));
module!(lockstep_core::pop);
same!(lockstep_core::pop::AckCode, AckCode);
same!(lockstep_core::pop::GrpcCode, GrpcCode);
variants!(Backoff { Customized(Rc<[Ms]>), Exponential { initial_ms: Ms, max_ms: Ms, multiplier: u32 } });
implements!(Backoff: Clone, Debug, Default, Eq, Hash);
sig!(Backoff::policy: fn(&Backoff) -> RetryPolicy);
all_fields!(PopAttributes { orderly: bool, retry_max_times: i32, backoff: Backoff, accelerator: bool });
implements!(PopAttributes: Clone, Debug, Default, Eq, Hash);
variants!(PopSetting { Orderly(bool), RetryMaxTimes(i32), Backoff(Backoff), Accelerator(bool) });
implements!(PopSetting: Clone, Debug, Eq, Hash);
variants!(GrpcKind { Push, Simple(SimpleMode) });
implements!(GrpcKind: Copy, Debug, Eq, Hash, Send, Sync);
variants!(SimpleMode { Scripted, Loops { max: u32, invisible_ms: Ms, await_ms: Ms, loops: u16 } });
implements!(SimpleMode: Copy, Debug, Eq, Hash, Send, Sync);
variants!(ProducerSetting { Sdk(Sdk), ChecksTypes(bool) });
implements!(ProducerSetting: Copy, Debug, Eq, Hash, Send, Sync);
variants!(PopCommand {
    Start { name: String, group: String, kind: GrpcKind, threads: Option<u16> },
    Receive { consumer: String, max: u32, invisible_ms: Ms, await_ms: Ms },
    Ack { consumer: String, message: Option<Label> },
    ChangeInvisible { consumer: String, message: Label, invisible_ms: Ms },
    AddProxy { name: String },
    UseProxy { party: String, proxy: String },
    RunProxy { proxy: String, up: bool },
    FailRequests { proxy: String, request: RequestKind, code: Option<GrpcCode> },
    SetProducer { producer: String, setting: ProducerSetting },
    SendTogether { producer: String, topic: Option<String>, thread: u8, messages: Vec<MessageSpec> }
});
implements!(PopCommand: Clone, Debug, Eq, Hash, Send, Sync);
variants!(PopFact {
    EndpointChosen { producer: ProducerId, msg: MsgId, queue: MessageQueue, attempt: u8 },
    SendAttemptFailed { producer: ProducerId, msg: MsgId, attempt: u8, code: Option<GrpcCode>, next_ms: Ms },
    ClientRegistered { proxy: ProxyId, client: ClientId },
    ClientDropped { proxy: ProxyId, client: ClientId, silent: bool },
    CacheStale { proxy: ProxyId, what: Cache },
    Popped { group: GroupId, queue: MessageQueue, offset: u32, msg: MsgId, attempt: u16, until_ms: Ms },
    PopBlocked { group: GroupId, queue: MessageQueue, offset: u32, until_ms: Ms },
    PollParked { group: GroupId, from: Party, queue: Option<u16>, until_ms: Ms },
    PollWoken { group: GroupId, from: Party, queue: Option<u16>, why: Wake },
    Acked { group: GroupId, queue: MessageQueue, offset: u32, msg: MsgId, result: AckResult },
    InvisibleChanged { group: GroupId, queue: MessageQueue, offset: u32, msg: MsgId, until_ms: Ms },
    PopOffsetChosen { group: GroupId, queue: MessageQueue, offset: u32 },
    Revived { group: GroupId, queue: MessageQueue, offset: u32, msg: MsgId },
    OrderInfoSaved,
    Received { client: ClientId, queue: MessageQueue, offset: u32, msg: MsgId, attempt: u16 },
    ReceivedNothing { client: ClientId, code: GrpcCode },
    Renewed { proxy: ProxyId, client: ClientId, msg: MsgId, times: u16, until_ms: Ms },
    RenewalEnded { proxy: ProxyId, client: ClientId, msg: MsgId, why: RenewalEnd, until_ms: Ms },
    HandleExpired { client: ClientId, queue: MessageQueue, offset: u32, msg: MsgId },
    ActFailed { client: ClientId, msg: MsgId, act: ActKind, code: Option<GrpcCode>, next_ms: Option<Ms> },
    AttemptFailed { client: ClientId, queue: MessageQueue, msg: MsgId, attempt: u16, next_ms: Ms },
    ForwardedToDeadLetter { client: ClientId, msg: MsgId, attempt: u16 },
    DeadOnReceive { proxy: ProxyId, group: GroupId, msg: MsgId, attempt: u16 },
    FilteredOnReceive { proxy: ProxyId, group: GroupId, msg: MsgId },
    BrokerUnknown { proxy: ProxyId, broker: BrokerId, client: ClientId, msg: MsgId },
    TransactionUnknown { proxy: ProxyId, msg: MsgId }
});
implements!(PopFact: Copy, Debug, Eq, Hash, Send, Sync);
variants!(Cache { Route(TopicId), Type(TopicId), Group(GroupId), Broker(BrokerId) });
implements!(Cache: Copy, Debug, Eq, Hash, Send, Sync);
variants!(Wake { Arrival, Acked, LockFree, Chain, Expiry });
implements!(Wake: Copy, Debug, Eq, Hash, Send, Sync);
variants!(AckResult { Next(u32), Nothing, Below, Noted, Unwritten, Illegal, Unreadable, NoMessage });
implements!(AckResult: Copy, Debug, Eq, Hash, Send, Sync);
variants!(RenewalEnd { TooLong, ClientGone, Failed });
implements!(RenewalEnd: Copy, Debug, Eq, Hash, Send, Sync);
variants!(ActKind { Ack, Change, DeadLetter });
implements!(ActKind: Copy, Debug, Eq, Hash, Send, Sync);
module!(lockstep_core::process);
variants!(Process { Classic(Rc<Client>), Grpc(Rc<GrpcClient>) });
implements!(Process: Clone, Debug, Hash);
sig!(Process::id: fn(&Process) -> ClientId);
sig!(Process::group: fn(&Process) -> GroupId);
sig!(Process::status: fn(&Process) -> Status);
sig!(Process::classic: fn(&Process) -> Option<&Client>);
sig!(Process::classic_mut: fn(&mut Process) -> Option<&mut Client>);
sig!(Process::grpc: fn(&Process) -> Option<&GrpcClient>);
sig!(Process::grpc_mut: fn(&mut Process) -> Option<&mut GrpcClient>);
module!(lockstep_core::producer);
sig!(lockstep_core::producer::throttled_wait_ms: fn(Ms, Ms, u8) -> Ms);
implements!(KnownType: Copy, Debug, Eq, Hash, Send, Sync);
sig!(lockstep_core::producer::selected_index: fn(Selector, &MessageGroup, usize) -> Option<i64>);
some_fields!(PublishInfo { topic: TopicId, route: Rc<NameServerRoute>, queues: Rc<[MessageQueue]> });
implements!(PublishInfo: Clone, Debug, Eq, Hash);
all_fields!(Transaction { msg: MsgId, thread: u8, script: Rc<TransactionScript>, half: Option<(BrokerId, i64)>, ends_ms: Option<Ms> });
implements!(Transaction: Clone, Debug, Eq, Hash);
all_fields!(Sending { msg: MsgId, queue: MessageQueue, first: MessageQueue, attempt: u8, token: u32, deadline_ms: Ms, thread: u8, connection: u32 });
implements!(Sending: Copy, Debug, Eq, Hash, Send, Sync);
all_fields!(ProducerThread { waiting: VecDeque<MsgId> });
implements!(ProducerThread: Clone, Debug, Eq, Hash, Send, Sync);
implements!(Plan: Clone, Debug, Eq, Hash);
some_fields!(Producer { id: ProducerId, topic: Option<TopicId>, selector: Selector, mode: SendMode, threads: Vec<ProducerThread>, sending: Vec<Sending>, sent: u32, created_ms: Ms, routes: Vec<PublishInfo>, route_poll_ms: Option<Ms>, sdk: Sdk, checks_types: bool, connections: Connections, proxy: Option<ProxyId>, transactions: Vec<Transaction> });
implements!(Producer: Clone, Debug, Eq, Hash);
sig!(Producer::speaks_to: fn(&Producer, &Shared) -> Option<ProxyId>);
sig!(Producer::is_together: fn(&Producer, MsgId) -> bool);
sig!(Producer::publish_info: fn(&Producer, TopicId) -> Option<&PublishInfo>);
sig!(Producer::local_transaction: fn(&Producer, &Shared, u8) -> Option<(MsgId, Ms)>);
sig!(Producer::is_in: fn(&Producer, &Sending, MsgId) -> bool);
sig!(Producer::planned: fn(&Producer, u8) -> Option<&MessageSpec>);
sig!(Producer::to_come: fn(&Producer) -> u32);
module!(lockstep_core::proxy);
module!(lockstep_core::proxy::validate);
all_fields!(Properties { transaction: bool, delay: bool, sharding_key: bool });
implements!(Properties: Copy, Debug, Default, Eq, Send, Sync);
sig!(lockstep_core::proxy::validate::message_type: fn(Properties) -> TopicType);
sig!(lockstep_core::proxy::validate::type_name: fn(Option<TopicType>) -> &'static str);
constant!(lockstep_core::proxy::validate::TYPE_CONFLICT_REMOTING_CODE: i32);
sig!(lockstep_core::proxy::validate::type_conflict_text: fn(Option<TopicType>, TopicType) -> String);
sig!(lockstep_core::proxy::validate::sdk_conflict_text: fn(&str, &[TopicType], TopicType) -> String);
sig!(lockstep_core::proxy::validate::accepted_types: fn(TopicType) -> Vec<TopicType>);
sig!(lockstep_core::proxy::validate::check_type: fn(Option<TopicType>, TopicType) -> Result<(), SendRefusal>);
sig!(lockstep_core::proxy::validate::check_message_group: fn(&Model, &str) -> Result<(), SendRefusal>);
sig!(lockstep_core::proxy::validate::check_delivery_time: fn(&Model, Ms) -> Result<(), SendRefusal>);
sig!(lockstep_core::proxy::validate::check_receive_invisible: fn(&Model, Ms) -> Result<(), GrpcCode>);
sig!(lockstep_core::proxy::validate::check_change_invisible: fn(&Model, Ms) -> Result<(), GrpcCode>);
sig!(lockstep_core::proxy::validate::renew_extension_ms: fn(&Model, u32) -> Ms);
all_fields!([T] ProxyCached<T> { loaded_ms: Ms, used_ms: Ms, value: T });
implements!([T: Clone] ProxyCached<T>: Clone);
implements!([T: Debug] ProxyCached<T>: Debug);
implements!([T: PartialEq] ProxyCached<T>: PartialEq);
implements!([T: Eq] ProxyCached<T>: Eq);
implements!([T: Hash] ProxyCached<T>: Hash);
all_fields!(Caches { routes: BTreeMap<TopicId, ProxyCached<Option<ProxyRoute>>>, brokers: BTreeMap<BrokerId, ProxyCached<bool>>, types: BTreeMap<TopicId, ProxyCached<TopicType>>, groups: BTreeMap<GroupId, ProxyCached<GroupConfig>> });
implements!(Caches: Clone, Debug, Default, Eq, Hash);
all_fields!(GroupConfig { orderly: bool, max_attempts: u32, backoff: Backoff });
implements!(GroupConfig: Clone, Debug, Eq, Hash);
all_fields!(ProxyRoute { write: Rc<[MessageQueue]>, read: Rc<[MessageQueue]> });
implements!(ProxyRoute: Clone, Debug, Eq, Hash);
all_fields!(Registered { client: ClientId, group: GroupId, heartbeat_ms: Ms, connected: bool });
implements!(Registered: Copy, Debug, Eq, Hash, Send, Sync);
sig!(lockstep_core::proxy::filter: fn(bool, u32, u32) -> Filtered);
variants!(Filtered { Match, NoMatch, ToDeadLetter });
implements!(Filtered: Copy, Debug, Eq, Send, Sync);
some_fields!(TrackKey { client: ClientId, group: GroupId, queue: MessageQueue, offset: i64 });
implements!(TrackKey: Copy, Debug, Hash, Ord, Send, Sync);
sig!(TrackKey::of: fn(&Model, ClientId, GroupId, &GrpcHandle) -> TrackKey);
some_fields!(Tracked { handle: GrpcHandle, since_ms: Ms, renewals: u32, retries: u32, reconsume_times: u32 });
implements!(Tracked: Copy, Debug, Eq, Hash, Send, Sync);
sig!(lockstep_core::proxy::type_of: fn(&Shared, &Message) -> TopicType);
some_fields!(Proxy { id: ProxyId, up: bool, started_ms: Ms, clock_ahead_ms: Ms, caches: Caches, clients: Vec<Registered>, tracked: BTreeMap<TrackKey, Tracked> });
implements!(Proxy: Clone, Debug, Eq, Hash);
sig!(Proxy::known_write: fn(&Proxy, &Shared, TopicId) -> Option<Rc<[MessageQueue]>>);
sig!(Proxy::asker: fn(&Proxy, u32) -> Option<Party>);
sig!(Proxy::relay_for: fn(&Proxy, Party, u32) -> Option<u32>);
sig!(Proxy::new: fn(ProxyId, Ms) -> Proxy);
sig!(Proxy::refuses: fn(&Proxy, RequestKind) -> bool);
module!(lockstep_core::retry);
implements!(CustomizedRetryPolicy: Clone, Debug, Default, Eq, Hash, Send, Sync);
sig!(CustomizedRetryPolicy::new: fn(Vec<Ms>) -> Option<CustomizedRetryPolicy>);
sig!(CustomizedRetryPolicy::waits_ms: fn(&CustomizedRetryPolicy) -> &[Ms]);
sig!(CustomizedRetryPolicy::next_delay_ms: fn(&CustomizedRetryPolicy, i32) -> Ms);
sig!(CustomizedRetryPolicy::next_attempt_delay_ms: fn(&CustomizedRetryPolicy, u32) -> Ms);
all_fields!(ExponentialRetryPolicy { initial_ms: Ms, max_ms: Ms, multiplier: f64 });
implements!(ExponentialRetryPolicy: Copy, Debug, Default, PartialEq, Send, Sync);
sig!(ExponentialRetryPolicy::next_delay_ms: fn(&ExponentialRetryPolicy, i32) -> Ms);
sig!(ExponentialRetryPolicy::next_attempt_delay_ms: fn(&ExponentialRetryPolicy, u32) -> Ms);
all_fields!(GroupRetryPolicy { kind: Option<PolicyKind>, customized: Option<CustomizedRetryPolicy>, exponential: Option<ExponentialRetryPolicy> });
implements!(GroupRetryPolicy: Clone, Debug, Default, PartialEq, Send, Sync);
sig!(GroupRetryPolicy::policy: fn(&GroupRetryPolicy) -> RetryPolicy);
variants!(PolicyKind { Customized, Exponential });
implements!(PolicyKind: Copy, Debug, Eq, Hash, Send, Sync);
variants!(RetryPolicy { Customized(CustomizedRetryPolicy), Exponential(ExponentialRetryPolicy) });
implements!(RetryPolicy: Clone, Debug, PartialEq, Send, Sync);
sig!(RetryPolicy::next_delay_ms: fn(&RetryPolicy, i32) -> Ms);
sig!(RetryPolicy::next_attempt_delay_ms: fn(&RetryPolicy, u32) -> Ms);
sig!(RetryPolicy::attempt_times_ms: fn(&RetryPolicy, u32) -> Vec<Ms>);
sig!(lockstep_core::retry::limit_makes_dead_letters: fn(Version) -> bool);
sig!(lockstep_core::retry::orderly_header: fn(Version, i32) -> i32);
sig!(lockstep_core::retry::retry_topic_landing: fn(Version, RetrySend) -> RetryLanding);
sig!(lockstep_core::retry::send_back: fn(SendBack) -> RetryLanding);
variants!(RetryLanding { Retry { level: i32, reconsume_times: i32 }, DeadLetter { level: i32, reconsume_times: i32 }, Nowhere });
implements!(RetryLanding: Copy, Debug, Eq, Hash, Send, Sync);
all_fields!(RetrySend { header_reconsume_times: i32, max_reconsume_times: i32, delay_level: i32, group_has_live_lock: bool });
implements!(RetrySend: Copy, Debug, Eq, Hash, Send, Sync);
all_fields!(SendBack { reconsume_times: i32, delay_level: i32, max_reconsume_times: i32, retry_queue_nums: i32 });
implements!(SendBack: Copy, Debug, Eq, Hash, Send, Sync);
constant!(lockstep_core::retry::MAX_RECONSUME_TIMES_DEFAULT: i32);
sig!(lockstep_core::retry::max_reconsume_times: fn(&Model, ListenerKind, i32) -> i32);
sig!(lockstep_core::retry::retryable: fn(i32, i32) -> bool);
sig!(lockstep_core::retry::suspend_ms: fn(&Model, Ms, Ms) -> Ms);
sig!(lockstep_core::retry::direct_result: fn(Outcome) -> &'static str);
sig!(lockstep_core::retry::max_attempts: fn(i32) -> i32);
module!(lockstep_core::rng);
variants!(Stream { RoundRobinStart, Load, Handling, Latency, MemberList, PopStart, GrpcRoundRobin, RetryQueue });
implements!(Stream: Copy, Debug, Eq, Send, Sync);
implements!(Streams: Clone, Debug, Hash, PartialEq, Send, Sync);
sig!(Streams::new: fn(u64) -> Streams);
sig!(Streams::between: fn(&mut Streams, Stream, i64, i64) -> i64);
module!(lockstep_core::routing);
call!(fn [S: AsRef<str>] lockstep_core::routing::moved => (a: impl IntoIterator<Item = S>, b: u32, c: u32, d: impl Fn(&str, u32) -> i64) -> Moved);
all_fields!(Moved { moved: u32, of: u32 });
implements!(Moved: Copy, Debug, Eq, Hash, Send, Sync);
sig!(Moved::per_ten_thousand: fn(Moved) -> u32);
implements!(RoundRobin: Copy, Debug, Eq, Hash, Send, Sync);
sig!(RoundRobin::classic: fn(i32) -> RoundRobin);
sig!(RoundRobin::grpc_client: fn(i32) -> RoundRobin);
sig!(RoundRobin::proxy: fn(i32, bool) -> RoundRobin);
sig!(RoundRobin::next: fn(&mut RoundRobin, u32) -> u32);
sig!(lockstep_core::routing::node_hash: fn(&str) -> u64);
sig!(lockstep_core::routing::node_queue: fn(&str, u32) -> u32);
sig!(lockstep_core::routing::python_queue: fn(&str, u32) -> u32);
sig!(lockstep_core::routing::rust_queue: fn(&str, u32) -> u32);
sig!(lockstep_core::routing::sip_floor_mod: fn(u64, u32) -> u32);
variants!(Sdk { Java, Go, Node, Rust, Python, Cpp, CSharp });
implements!(Sdk: Copy, Debug, Hash, Ord, Send, Sync);
constant!(Sdk::ALL: [Sdk; 7]);
sig!(Sdk::candidate: fn(Sdk, &str, u32) -> Option<u32>);
sig!(lockstep_core::routing::grpc_route: fn(u16, u16, Permission) -> Vec<RouteEntry>);
variants!(Permission { None, Read, Write, ReadWrite });
implements!(Permission: Copy, Debug, Hash, Ord, Send, Sync);
all_fields!(RouteEntry { id: u16, permission: Permission });
implements!(RouteEntry: Copy, Debug, Eq, Hash, Send, Sync);
constant!(lockstep_core::routing::GUAVA_SIP_K0: u64);
constant!(lockstep_core::routing::GUAVA_SIP_K1: u64);
constant!(lockstep_core::routing::SELECTOR_THREW: &str);
sig!(lockstep_core::routing::java_hash: fn(&str) -> i32);
sig!(lockstep_core::routing::sip_hash24: fn(&[u8], u64, u64) -> u64);
sig!(lockstep_core::routing::consistent_hash: fn(i64, u32) -> u32);
sig!(lockstep_core::routing::proxy_queue: fn(&str, u32) -> u32);
sig!(lockstep_core::routing::proxy_routes_by_group: fn(usize, &str) -> bool);
sig!(lockstep_core::routing::select_by_hash: fn(i32, u32) -> i32);
sig!(lockstep_core::routing::hash_remainder: fn(i32, u32) -> i32);
sig!(lockstep_core::routing::abs_hash: fn(i32, u32) -> i32);
sig!(lockstep_core::routing::modulo: fn(i64, u32) -> i64);
sig!(lockstep_core::routing::selected: fn(i64, u32) -> Option<u32>);
sig!(lockstep_core::routing::throttled_wait_ms: fn(u32) -> Ms);
module!(lockstep_core::search);
constant!(lockstep_core::search::ENTRIES_PER_FILE: i64);
variants!(TimeSearch { LowerBound, Nearest });
implements!(TimeSearch: Copy, Debug, Eq, Hash, Send, Sync);
call!(fn lockstep_core::search::offset_by_time => (a: TimeSearch, b: (i64, i64), c: Ms, d: impl Fn(i64) -> Ms) -> i64);
module!(lockstep_core::session);
constant!(lockstep_core::session::SNAPSHOT_INTERVAL: u32);
constant!(lockstep_core::session::MAX_SNAPSHOTS: usize);
constant!(lockstep_core::session::MAX_EVENTS: u32);
all_fields!(Injected { after_event: u32, index: u32 });
implements!(Injected: Copy, Debug, Eq, Send, Sync);
sig!(Session::new: fn(u64, Model, Vec<(Ms, Command)>) -> Session);
sig!(Session::replay: fn(u64, Model, Vec<(Ms, Command)>, Vec<Injected>) -> Session);
sig!(Session::seed: fn(&Session) -> u64);
sig!(Session::model: fn(&Session) -> &Model);
sig!(Session::journal: fn(&Session) -> &[(Ms, Command)]);
sig!(Session::injected: fn(&Session) -> &[Injected]);
sig!(Session::world: fn(&Session) -> &World);
sig!(Session::hash: fn(&Session) -> u64);
sig!(Session::event: fn(&Session) -> u32);
sig!(Session::recorded_events: fn(&Session) -> u32);
sig!(Session::generation: fn(&Session) -> u32);
sig!(Session::facts: fn(&Session) -> &[FactRecord]);
sig!(Session::recorded_facts: fn(&Session) -> &[FactRecord]);
sig!(Session::facts_of: fn(&Session, u32) -> &[FactRecord]);
sig!(Session::event_at: fn(&Session, u32) -> Option<Ms>);
sig!(Session::violations: fn(&Session) -> &[Violation]);
sig!(Session::recorded_violations: fn(&Session) -> &[Violation]);
sig!(Session::watch: fn(&Session) -> Watched<'_>);
sig!(Session::unwatched: fn(Session) -> Session);
sig!(Session::next_event_at: fn(&Session) -> Option<Ms>);
sig!(Session::with_room: fn(Session, u32) -> Session);
sig!(Session::is_cut_short: fn(&Session, Ms) -> bool);
sig!(Session::step: fn(&mut Session) -> bool);
sig!(Session::back: fn(&mut Session) -> bool);
sig!(Session::seek_event: fn(&mut Session, u32));
sig!(Session::seek_time: fn(&mut Session, Ms));
sig!(Session::run_until: fn(&mut Session, Ms));
sig!(Session::inject: fn(&mut Session, Command));
sig!(Session::inject_at: fn(&mut Session, Ms, Command));
sig!(Session::do_at: fn(&mut Session, Ms, Command) -> Ms);
sig!(Session::free_instant: fn(&Session, Ms) -> Ms);
sig!(Session::take_back: fn(&mut Session) -> bool);
module!(lockstep_core::shared);
variants!(TopicUse { User, Retry(GroupId), DeadLetter(GroupId), Schedule, Wheel, PopRetry(GroupId, TopicId), Transaction });
implements!(TopicUse: Copy, Debug, Eq, Hash, Send, Sync);
all_fields!(Topic { name: String, kind: TopicType, read_queues: u16, write_queues: u16, most_queues: u16, usage: TopicUse });
implements!(Topic: Clone, Debug, Eq, Hash, Send, Sync);
all_fields!(Subscribed { topic: TopicId, tags: Vec<u16> });
implements!(Subscribed: Clone, Debug, Eq, Hash, Send, Sync);
all_fields!(Group { name: String, subscriptions: Vec<Subscribed>, listener: ListenerKind, retry_topic: TopicId, dead_letter_topic: TopicId, max_reconsume_times: i32, suspend_ms: Ms, batch_max: u16, threads: u16, auto_commit: bool, handle_ms: (Ms, Ms), from_where: FromWhere, await_termination_ms: Ms, retry_queue_nums: u16, pop: PopAttributes });
implements!(Group: Clone, Debug, Eq, Hash);
sig!(Group::created: fn((String, ListenerKind), Vec<Subscribed>, TopicId, TopicId) -> Group);
sig!(Group::as_created: fn(&Group) -> Group);
sig!(Group::set: fn(&mut Group, &GroupSetting));
sig!(Group::effective_max_reconsume_times: fn(&Group, &Model) -> i32);
all_fields!(MessageGroup { name: String, key: Option<String>, hash: i32 });
implements!(MessageGroup: Clone, Debug, Eq, Hash, Send, Sync);
some_fields!(SharedNames { topics: Vec<Topic>, groups: Vec<Group>, series: Vec<MessageGroup>, tags: Vec<String>, own_subscriptions: BTreeMap<String, Rc<[Subscribed]>>, own_proxies: BTreeMap<String, ProxyId>, own_keys: BTreeMap<String, (u16, Outcome)>, keys: Vec<String>, brokers: Vec<String>, proxies: Vec<String>, producers: Vec<String>, clients: Vec<String> });
implements!(SharedNames: Clone, Debug, Default, Eq, Hash);
sig!(SharedNames::topic: fn(&SharedNames, &str) -> Option<TopicId>);
sig!(SharedNames::group: fn(&SharedNames, &str) -> Option<GroupId>);
sig!(SharedNames::producer: fn(&SharedNames, &str) -> Option<ProducerId>);
sig!(SharedNames::client: fn(&SharedNames, &str) -> Option<ClientId>);
sig!(SharedNames::broker: fn(&SharedNames, &str) -> Option<BrokerId>);
sig!(SharedNames::brokers_by_name: fn(&SharedNames) -> Vec<BrokerId>);
sig!(SharedNames::pop_retry_topic: fn(&SharedNames, GroupId, TopicId) -> Option<TopicId>);
sig!(SharedNames::dead_letters_of: fn(&SharedNames, TopicId) -> Option<GroupId>);
sig!(SharedNames::normal_topic: fn(&SharedNames, TopicId) -> TopicId);
sig!(SharedNames::proxy: fn(&SharedNames, &str) -> Option<ProxyId>);
sig!(SharedNames::party: fn(&SharedNames, &str) -> Option<Party>);
sig!(SharedNames::party_name: fn(&SharedNames, Party) -> &str);
sig!(SharedNames::series: fn(&SharedNames, &str) -> Option<MessageGroupId>);
sig!(SharedNames::series_or_new: fn(&mut SharedNames, &str) -> MessageGroupId);
sig!(SharedNames::add_series: fn(&mut SharedNames, &str, Option<&str>) -> MessageGroupId);
sig!(SharedNames::message_group: fn(&SharedNames, MessageGroupId) -> Option<MessageGroupId>);
sig!(SharedNames::order_of: fn(&SharedNames, MessageGroupId) -> MessageGroupId);
sig!(SharedNames::tag: fn(&mut SharedNames, Option<&str>) -> u16);
sig!(SharedNames::known_tag: fn(&SharedNames, &str) -> Option<u16>);
sig!(SharedNames::tag_hash: fn(&SharedNames, u16) -> i64);
sig!(SharedNames::key: fn(&mut SharedNames, Option<&str>) -> u16);
sig!(SharedNames::write_queue: fn(&SharedNames, TopicId, usize) -> Option<MessageQueue>);
sig!(SharedNames::write_queue_count: fn(&SharedNames, TopicId) -> usize);
sig!(SharedNames::read_queues: fn(&SharedNames, TopicId) -> Vec<MessageQueue>);
constant!(lockstep_core::shared::SCHEDULE_TOPIC: TopicId);
constant!(lockstep_core::shared::WHEEL_TOPIC: TopicId);
constant!(lockstep_core::shared::HALF_TOPIC: TopicId);
constant!(lockstep_core::shared::TRANSACTION_CHECK_MAX_TOPIC: TopicId);
constant!(lockstep_core::shared::MAX_TOPICS: usize);
constant!(lockstep_core::shared::MAX_SERIES: usize);
all_fields!(Shared { now_ms: Ms, model: Rc<Model>, agenda: Agenda, net: Net, name_server: NameServer, facts: Vec<Fact>, streams: Streams, names: Rc<SharedNames>, messages: LogLog<Message>, rules: Rc<Vec<HandlerRule>>, refusals: Rc<BTreeMap<u32, Refusal>> });
implements!(Shared: Clone, Debug, Hash);
sig!(Shared::new: fn(u64, Model) -> Shared);
sig!(Shared::pop_retry_topic_or_new: fn(&mut Shared, GroupId, TopicId) -> TopicId);
sig!(Shared::fact: fn(&mut Shared, Fact));
sig!(Shared::after: fn(&mut Shared, Ms, Event));
sig!(Shared::at: fn(&mut Shared, Ms, Event));
sig!(Shared::send: fn(&mut Shared, Party, Party, Packet));
sig!(Shared::send_slowly: fn(&mut Shared, Party, Party, Ms, Packet));
sig!(Shared::answer: fn(&mut Shared, Party, Party, (Rpc, RequestKind), Packet));
sig!(Shared::give_up: fn(&mut Shared, Party, Rpc, RequestKind));
sig!(Shared::message: fn(&Shared, MsgId) -> &Message);
sig!(Shared::message_group: fn(&Shared, MsgId) -> Option<MessageGroupId>);
sig!(Shared::same_message_group: fn(&Shared, MsgId, MsgId) -> bool);
sig!(Shared::label: fn(&Shared, MsgId) -> Label);
sig!(Shared::subscriptions_of: fn(&Shared, ClientId, GroupId) -> Rc<[Subscribed]>);
sig!(Shared::group: fn(&Shared, GroupId) -> &Group);
sig!(Shared::scripted: fn(&Shared, GroupId, ClientId, MsgId, u32) -> (Option<Outcome>, Option<Ms>));
sig!(Shared::listener_result: fn(&mut Shared, GroupId, ClientId, MsgId, u32) -> (Outcome, Ms));
module!(lockstep_core::world);
some_fields!(World { shared: Shared, brokers: Vec<Rc<Broker>>, clients: Vec<Process>, proxies: Vec<Rc<Proxy>>, producers: Vec<Rc<Producer>> });
implements!(World: Clone, Debug, Hash);
sig!(World::find_by_key: fn(&World, TopicId, &str) -> Vec<(MessageQueue, Record)>);
sig!(World::new: fn(u64, Model) -> World);
sig!(World::now_ms: fn(&World) -> Ms);
sig!(World::line_ms: fn(&World) -> Ms);
sig!(World::event: fn(&World) -> u32);
sig!(World::next_event_at: fn(&World) -> Option<Ms>);
sig!(World::hash: fn(&World) -> u64);
sig!(World::digest: fn(&World) -> u64);
sig!(World::refusal: fn(&World, u32) -> Option<&Refusal>);
sig!(World::schedule_command: fn(&mut World, Ms, u32));
sig!(World::step: fn(&mut World, &[(Ms, Command)]) -> bool);
sig!(World::wait_until: fn(&mut World, Ms));
sig!(World::apply_now: fn(&mut World, u32, &Command));
sig!(World::apply_at: fn(&mut World, Ms, u32, &Command));
sig!(World::reachable: fn(&World, Ms) -> Ms);
sig!(World::facts: fn(&World) -> &[Fact]);
