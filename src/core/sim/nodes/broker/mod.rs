//! A broker: store, consumer offsets, lock table, members, held pulls and the delay service. It
//! learns about other nodes only from packets.

mod delay_levels;
mod disk;
mod locks;
mod members;
pub mod offsets;
pub mod pop;
mod pull;
pub mod read;
mod replica;
mod retention;
mod send;
mod store;
mod subscriptions;
mod timer_wheel;
mod transaction;
mod transaction_check;
mod transaction_op_log;

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

pub use delay_levels::DelayService;
pub(crate) use delay_levels::level_queue;
pub use locks::{LockAnswer, LockTable, QueueLock};
pub use members::{Member, Members};
pub use pull::{HeldPull, Pull};
pub use read::{GetStatus, Read};
pub use store::{ConsumeQueue, RECORD_OVERHEAD_BYTES, Segment, Store};
pub use subscriptions::TableEntry;
pub use transaction::Half;

use crate::base::MAP_ENTRY_BYTES;
use crate::base::derived::Derived;
use crate::base::ids::{
    BrokerId, ClientId, GroupId, MessageQueue, Ms, MsgId, Party, RecordId, TopicId,
};
use crate::base::time::next_tick;
use crate::protocol::event::{BrokerTimer, Event, Packet};
use crate::protocol::fact::{BrokerStop, Disk, Fact, Loss, RequestKind};
use crate::rules::delay::DelayTable;
use crate::runtime::shared::Shared;

/// A broker.
#[derive(Clone, Debug, Hash)]
pub struct Broker {
    /// Its id.
    pub id: BrokerId,
    /// Whether it runs.
    pub up: bool,
    /// The kind of its last stop.
    pub stopped: Option<BrokerStop>,
    /// Time at which the name server will expire its registration after a power loss.
    pub(crate) route_expiry_ms: Option<Ms>,
    /// Time of its last start.
    pub started_ms: Ms,
    /// Commit log and consume queues.
    pub store: Store,
    /// Consumer offsets: the next message to consume.
    pub offsets: BTreeMap<(GroupId, MessageQueue), i64>,
    /// Consumer offsets as they are on disk.
    pub persisted_offsets: Rc<BTreeMap<(GroupId, MessageQueue), i64>>,
    /// The number of times that the offsets have changed.
    pub(crate) offset_changes: Derived<u32>,
    /// Offset resets that the next pull or POP of the queue will apply; in memory only.
    pub pending_resets: BTreeMap<(GroupId, MessageQueue), i64>,
    /// Subscription tables by consumer group, from the latest heartbeats.
    pub subscriptions: BTreeMap<GroupId, BTreeMap<TopicId, TableEntry>>,
    /// Half messages whose transaction is not decided, by offset in the half topic.
    pub halves: BTreeMap<i64, Half>,
    /// Sender of each half message, which is stored with the message (`PGROUP`).
    half_senders: BTreeMap<MsgId, Party>,
    /// Offset of its wall clock from the run's clock.
    pub clock_ahead_ms: Ms,
    /// Disk use in percent.
    pub disk_used_percent: u8,
    /// Whether the disk-full flag is set.
    pub disk_full: bool,
    disk_check_ms: Option<Ms>,
    /// Records that were on the disk when the broker last started.
    durable_records: u32,
    /// Queue locks.
    pub locks: LockTable,
    /// Members by consumer group.
    pub groups: BTreeMap<GroupId, Members>,
    /// Sorted member lists of the groups whose members have not changed since the last query.
    member_lists: Derived<BTreeMap<GroupId, Rc<[ClientId]>>>,
    /// Held pulls, in order of arrival.
    pub holds: Vec<HeldPull>,
    hold_checks: BTreeSet<Ms>,
    /// POP state.
    pub pop: pop::PopState,
    /// The delay service.
    pub delay: DelayService,
    /// The levels and offsets of the delayed messages that were stored below their level's cursor.
    skipped_delays: Derived<Vec<(u8, i64)>>,
    /// The table that the next start will use.
    pub configured_table: DelayTable,
    flush_at_ms: Option<Ms>,
    flush_delay_at_ms: Option<Ms>,
    scan_at_ms: Option<Ms>,
    clean_at_ms: Option<Ms>,
    check_scan: transaction_check::CheckScan,
    ops: transaction_op_log::OpBuffer,
}

impl Broker {
    /// A broker that has just started with the default level table.
    pub(crate) fn new(id: BrokerId, started_ms: Ms) -> Self {
        Self {
            id,
            up: true,
            stopped: None,
            route_expiry_ms: None,
            started_ms,
            store: Store::default(),
            offsets: BTreeMap::new(),
            persisted_offsets: Rc::default(),
            offset_changes: Derived::default(),
            pending_resets: BTreeMap::new(),
            subscriptions: BTreeMap::new(),
            halves: BTreeMap::new(),
            half_senders: BTreeMap::new(),
            clock_ahead_ms: 0,
            disk_used_percent: 0,
            disk_full: false,
            disk_check_ms: None,
            durable_records: 0,
            locks: LockTable::default(),
            groups: BTreeMap::new(),
            member_lists: Derived::default(),
            holds: Vec::new(),
            hold_checks: BTreeSet::new(),
            pop: pop::PopState::default(),
            delay: DelayService::new(DelayTable::default()),
            skipped_delays: Derived::default(),
            configured_table: DelayTable::default(),
            flush_at_ms: None,
            flush_delay_at_ms: None,
            scan_at_ms: None,
            clean_at_ms: None,
            check_scan: transaction_check::CheckScan::default(),
            ops: transaction_op_log::OpBuffer::default(),
        }
    }

    /// Estimates the memory of a clone, in bytes.
    pub(crate) fn clone_bytes(&self) -> usize {
        let pop = self.pop.polls.len() + self.pop.flights.len() + self.pop.checkpoints.len();
        let in_maps = self.offsets.len() + self.half_senders.len() + self.delay.wheel.len() + pop;
        self.store.clone_bytes() + size_of_val(&*self.holds) + in_maps * MAP_ENTRY_BYTES
    }

    fn party(&self) -> Party {
        Party::Broker(self.id)
    }

    /// Handles an incoming packet.
    pub(crate) fn on_packet(&mut self, shared: &mut Shared, from: Party, packet: Packet) {
        match (from, packet) {
            (_, Packet::Pop(packet)) => self.on_pop_packet(shared, from, packet),
            (Party::Proxy(_), packet) => self.on_proxy_packet(shared, from, packet),
            (Party::Producer(producer), Packet::Send { rpc, msg, queue }) => {
                self.on_send(shared, producer, rpc, msg, queue);
            }
            (Party::Producer(_), Packet::EndTransaction { msg, half, decision }) => {
                self.on_end_transaction(shared, (msg, half), decision);
            }
            (Party::Client(client), packet) => self.on_client_packet(shared, client, packet),
            _ => {}
        }
    }

    fn on_client_packet(&mut self, shared: &mut Shared, client: ClientId, packet: Packet) {
        let from = Party::Client(client);
        match packet {
            Packet::SendRetry { rpc, group, msg, reconsume_times, max, delay_level } => {
                let sent = (reconsume_times, max, delay_level);
                let taken = self.on_send_retry(shared, group, msg, sent);
                let answer = Packet::BackTaken { token: rpc.token, taken };
                shared.answer(self.party(), from, (rpc, RequestKind::SendBack), answer);
            }
            Packet::SendBack { rpc, group, msg, at, delay_level, max } => {
                let taken = self.on_send_back(shared, group, (msg, at), (max, delay_level));
                let answer = Packet::BackTaken { token: rpc.token, taken };
                shared.answer(self.party(), from, (rpc, RequestKind::SendBack), answer);
            }
            Packet::Lock { rpc, group, queues } => {
                let ask = |&queue| (queue, self.try_lock(shared, group, queue, client));
                let answers = queues.iter().map(ask).collect();
                self.answer_lock(shared, (client, rpc), group, answers);
            }
            Packet::Unlock { rpc, group, queues } => {
                for queue in queues.iter() {
                    if self.unlock(shared, group, *queue, client) {
                        shared.fact(Fact::LockReleased { group, client, queue: *queue });
                    }
                }
                if let Some(rpc) = rpc {
                    let answer = Packet::Unlocked { token: rpc.token };
                    shared.answer(self.party(), from, (rpc, RequestKind::Lock), answer);
                }
            }
            Packet::PushOffsets { group, offsets } => {
                for (queue, offset) in offsets.iter() {
                    self.update_offset(shared, group, *queue, *offset);
                }
            }
            Packet::QueryOffset { rpc, group, queue } => {
                let offset = self.query_offset(shared, group, queue);
                let answer = Packet::Offset { token: rpc.token, offset };
                shared.answer(self.party(), from, (rpc, RequestKind::QueryOffset), answer);
            }
            Packet::QueryMaxOffset { rpc, queue } => {
                let answer =
                    Packet::MaxOffset { token: rpc.token, offset: self.store.range(queue).1 };
                shared.answer(self.party(), from, (rpc, RequestKind::MaxOffset), answer);
            }
            Packet::SearchOffset { rpc, queue, time_ms } => {
                let offset = self.offset_by_time(&shared.model, queue, time_ms);
                let answer = Packet::MaxOffset { token: rpc.token, offset };
                shared.answer(self.party(), from, (rpc, RequestKind::MaxOffset), answer);
            }
            Packet::QueryMembers { rpc, group } => {
                let members = self.member_list(shared, group);
                let answer = Packet::Members { token: rpc.token, members };
                shared.answer(self.party(), from, (rpc, RequestKind::Members), answer);
            }
            Packet::Heartbeat { rpc, group, versions, subscriptions } => {
                let member = (client, rpc.connection);
                self.on_heartbeat(shared, member, group, &versions, &subscriptions);
                let answer = Packet::HeartbeatTaken { token: rpc.token };
                shared.answer(self.party(), from, (rpc, RequestKind::Heartbeat), answer);
            }
            Packet::Unregister { rpc, group } => {
                self.on_unregister(shared, (client, rpc.connection), group);
                let answer = Packet::Unregistered { token: rpc.token };
                shared.answer(self.party(), from, (rpc, RequestKind::Unregister), answer);
            }
            Packet::Closed { connection } => self.on_closed(shared, client, connection),
            Packet::Pull { rpc, group, queue, offset, commit, version_ms } => {
                let (since_ms, gone) = (shared.now_ms, false);
                let pull = Pull { client, group, queue, offset, version_ms, since_ms, rpc, gone };
                self.on_pull(shared, pull, commit);
            }
            _ => {}
        }
    }

    fn write_offsets(&mut self) {
        self.persisted_offsets = Rc::new(self.offsets.clone());
        self.check_scan.persisted = self.check_scan.offset;
    }

    fn mark_dirty_cursors(&mut self, shared: &mut Shared) {
        if self.flush_delay_at_ms.is_none() {
            let period = shared.model.flush_delay_offset_interval_ms;
            let at_ms = next_tick(self.started_ms + period, period, shared.now_ms);
            self.flush_delay_at_ms = Some(at_ms);
            shared.at(at_ms, Event::Broker(self.id, BrokerTimer::FlushDelayOffsets));
        }
    }

    /// Handles a timer.
    pub(crate) fn on_timer(&mut self, shared: &mut Shared, timer: BrokerTimer) {
        if !self.up {
            return;
        }
        match timer {
            BrokerTimer::Pop(timer) => self.on_pop_timer(shared, timer),
            BrokerTimer::DelayLevel(level) => self.on_delay_level(shared, level),
            BrokerTimer::Wheel => self.on_wheel(shared),
            BrokerTimer::HoldCheck => self.on_hold_check(shared),
            BrokerTimer::MemberScan => self.on_member_scan(shared),
            BrokerTimer::FlushOffsets if self.flush_at_ms == Some(shared.now_ms) => {
                self.flush_at_ms = None;
                self.write_offsets();
            }
            BrokerTimer::FlushDelayOffsets if self.flush_delay_at_ms == Some(shared.now_ms) => {
                self.flush_delay_at_ms = None;
                self.delay.persisted = self.delay.cursors.clone();
            }
            BrokerTimer::FlushOffsets | BrokerTimer::FlushDelayOffsets => {}
            BrokerTimer::DiskLook => self.on_disk_check(shared),
            BrokerTimer::Clean => self.on_clean(shared),
            BrokerTimer::TransactionOps => self.on_transaction_ops(shared),
            BrokerTimer::TransactionCheck => self.on_transaction_check(shared),
            BrokerTimer::RouteExpiry | BrokerTimer::Replicate => {}
        }
    }

    /// Stops the broker and discards its in-memory state. A graceful stop persists its files first.
    /// A power loss leaves the first `kept` records.
    pub(crate) fn stop(&mut self, shared: &mut Shared, how: BrokerStop, kept: u32) {
        if how.is_clean() {
            self.write_offsets();
            self.delay.persisted = self.delay.cursors.clone();
        }
        self.stop_ops(shared, how.is_clean());
        shared.fact(Fact::BrokerStopped { broker: self.id, how });
        self.stopped = Some(how);
        for HeldPull { pull, .. } in std::mem::take(&mut self.holds) {
            // A closed connection fails the pull immediately; after a power loss it times out.
            let at_ms = match how {
                BrokerStop::PowerLoss | BrokerStop::DiskLoss => pull.rpc.deadline_ms,
                BrokerStop::Clean | BrokerStop::Crash => shared.now_ms,
            };
            let (party, token) = (Party::Client(pull.client), pull.rpc.token);
            shared.at(at_ms, Event::TimedOut { party, token, request: RequestKind::Pull });
        }
        self.stop_wheel(shared, how);
        self.stop_pop(shared, how);
        match how {
            BrokerStop::Clean | BrokerStop::Crash => self.recover_halves(shared),
            BrokerStop::PowerLoss => self.discard_from(shared, RecordId(kept), Loss::Power),
            BrokerStop::DiskLoss => {
                let loss = Loss::Disk { broker: self.id, on_restart: false };
                self.discard_from(shared, RecordId(kept), loss);
            }
        }
        self.up = false;
        self.locks.clear();
        self.groups.clear();
        self.member_lists.clear();
        self.subscriptions.clear();
        self.pending_resets.clear();
        self.hold_checks.clear();
        self.delay.armed.clear();
        self.delay.phases.clear();
        (self.flush_at_ms, self.flush_delay_at_ms, self.scan_at_ms) = (None, None, None);
        self.clean_at_ms = None;
        (self.disk_full, self.disk_check_ms) = (false, None);
    }

    /// Restarts the broker from its files and configuration.
    pub(crate) fn start(&mut self, shared: &mut Shared, disk: Disk) {
        self.up = true;
        self.started_ms = shared.now_ms;
        self.durable_records = self.store.record_count() as u32;
        self.offsets = (*self.persisted_offsets).clone();
        *self.offset_changes += 1;
        self.delay.table = self.configured_table.clone();
        let persisted = std::mem::take(&mut self.delay.persisted);
        for (level, cursor) in &persisted {
            let (min, max) = self.store.range(level_queue(self, *level));
            let cursor = match shared.model.corrects_delay_offsets() {
                true => crate::rules::delay::correct_delay_offset(*cursor, min, max),
                false => *cursor,
            };
            self.delay.cursors.insert(*level, cursor);
        }
        let unwritten: Vec<u8> =
            self.delay.cursors.keys().filter(|l| !persisted.contains_key(l)).copied().collect();
        for level in unwritten {
            self.delay.cursors.insert(level, 0);
        }
        self.delay.persisted = persisted;
        self.review_skipped_delays();
        shared.fact(Fact::BrokerStarted { broker: self.id, disk });
        for level in 1..=self.delay.table.delays_ms().len().min(255) as u8 {
            self.arm_level(shared, level);
        }
        self.start_wheel(shared);
        self.schedule_clean(shared);
        self.schedule_disk_check(shared);
        self.schedule_transaction_check(shared);
        self.start_pop(shared);
    }

    /// Sets the wall clock. Held pulls, parked receives, locks, heartbeats and invisible times age
    /// by the size of the jump.
    pub(crate) fn set_clock(&mut self, shared: &mut Shared, ahead_ms: Ms) {
        let jump_ms = ahead_ms - self.clock_ahead_ms;
        self.keep_wheel_position(shared);
        self.clock_ahead_ms = ahead_ms;
        shared.fact(Fact::ClockJumped { party: self.party(), ahead_ms });
        self.pop.shift(-jump_ms);
        if !self.up {
            return;
        }
        self.locks.shift(-jump_ms);
        for member in self.groups.values_mut().flat_map(|members| &mut members.0) {
            member.heartbeat_ms -= jump_ms;
        }
        for HeldPull { pull, .. } in &mut self.holds {
            pull.since_ms -= jump_ms;
        }
        self.rearm_holds(shared);
        self.rearm_pop(shared);
        self.scan_at_ms = None;
        self.schedule_scan(shared);
        self.delay.armed.clear();
        for level in 1..=self.delay.table.delays_ms().len().min(255) as u8 {
            self.arm_level(shared, level);
        }
        self.arm_wheel(shared);
        self.schedule_clean(shared);
        self.shift_check_scan(shared, jump_ms);
        self.shift_ops(shared, jump_ms);
    }

    /// Returns the broker's wall-clock time.
    pub(crate) fn wall_ms(&self, shared: &Shared) -> Ms {
        shared.now_ms + self.clock_ahead_ms
    }
}
