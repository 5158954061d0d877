//! The periodic scan of undecided half messages, which checks them with their producers
//! (`TransactionalMessageServiceImpl.check`).

use super::Broker;
use super::transaction::{Half, half_queue, op_queue};
use crate::base::ids::Ms;
use crate::model::Version;
use crate::protocol::event::{BrokerTimer, Event, Packet};
use crate::protocol::fact::Fact;
use crate::protocol::message::Record;
use crate::rules::delay::TaskGrid;
use crate::runtime::names::TRANSACTION_CHECK_MAX_TOPIC;
use crate::runtime::shared::Shared;

/// Source: `TransactionalMessageServiceImpl.MAX_PROCESS_TIME_LIMIT`.
const MAX_PROCESS_TIME_LIMIT_MS: Ms = 60_000;

/// Source: `TransactionalMessageServiceImpl.SLEEP_WHILE_NO_OP`.
const SLEEP_WHILE_NO_OP_MS: Ms = 1_000;

/// State of the check scan. Its offset is persisted with the consumer offsets.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct CheckScan {
    /// Offset of the half topic at which the next scan starts.
    pub offset: i64,
    /// That offset as it is on disk.
    pub persisted: i64,
    /// Time of the next scan that has work to do.
    pub at_ms: Option<Ms>,
    /// Origin of the scan period.
    origin_ms: Ms,
    /// Start time of a scan that keeps retrying a message that it cannot re-append.
    stuck_since_ms: Option<Ms>,
    /// Start time of a scan that is sleeping after it read the last op message.
    asleep_since_ms: Option<Ms>,
}

impl CheckScan {
    /// Creates the state for a persisted offset.
    pub(super) fn from(offset: i64) -> Self {
        Self { offset, persisted: offset, ..Self::default() }
    }
}

impl Broker {
    /// Returns the present schedule of the scan. A scan that takes time moves it.
    pub fn transaction_check_grid(&self, shared: &Shared) -> TaskGrid {
        let period_ms = shared.model.transaction_check_interval_ms;
        let origin_ms = self.started_ms.max(self.check_scan.origin_ms);
        TaskGrid { first_ms: origin_ms + period_ms, period_ms }
    }

    /// Schedules the first scan that will advance past the first half message.
    pub(super) fn schedule_transaction_check(&mut self, shared: &mut Shared) {
        if self.check_scan.stuck_since_ms.is_some() || self.check_scan.asleep_since_ms.is_some() {
            return;
        }
        let (min, max) = self.store.range(half_queue(self.id));
        let first = self.check_scan.offset.max(min);
        if first >= max {
            return;
        }
        let model = &shared.model;
        let ready_ms = self.open_half(first).map_or(shared.now_ms, |half| {
            let copied_ms = self.store.record(half.record).map(|record| record.store_ms);
            let copied_ms = copied_ms.map_or(shared.now_ms, |ms| ms + 1 - self.clock_ahead_ms);
            let age_ms = self.wall_ms(shared) - half.born_ms;
            // If the broker's clock is behind the producer's, the minimum age does not apply.
            let waits_ms = if age_ms < 0 { 0 } else { model.transaction_time_out_ms - age_ms };
            copied_ms.max(shared.now_ms + waits_ms)
        });
        let at_ms = self.transaction_check_grid(shared).next_at(ready_ms.max(shared.now_ms + 1));
        self.arm_transaction_check(shared, at_ms);
    }

    fn arm_transaction_check(&mut self, shared: &mut Shared, at_ms: Ms) {
        if self.check_scan.at_ms.is_none_or(|armed| armed > at_ms) {
            self.check_scan.at_ms = Some(at_ms);
            shared.at(at_ms, Event::Broker(self.id, BrokerTimer::TransactionCheck));
        }
    }

    /// Ages the half messages and any blocked scan after a change of the broker's clock.
    pub(super) fn shift_check_scan(&mut self, shared: &mut Shared, jump_ms: Ms) {
        if let Some(since_ms) = self.check_scan.asleep_since_ms.as_mut() {
            *since_ms -= jump_ms;
            return;
        }
        self.check_scan.at_ms = None;
        let Some(since_ms) = self.check_scan.stuck_since_ms.as_mut() else {
            return self.schedule_transaction_check(shared);
        };
        *since_ms -= jump_ms;
        let period = shared.model.transaction_check_interval_ms;
        let next_ms = *since_ms + MAX_PROCESS_TIME_LIMIT_MS + period;
        self.arm_transaction_check(shared, next_ms.max(shared.now_ms));
        self.resume_transaction_check(shared);
    }

    /// Resumes a blocked scan once the broker can write again.
    pub(crate) fn resume_transaction_check(&mut self, shared: &mut Shared) {
        let limit_ms = MAX_PROCESS_TIME_LIMIT_MS;
        let stuck = self.check_scan.stuck_since_ms.is_some_and(|at| shared.now_ms - at <= limit_ms);
        if self.up && stuck && !self.refuses_writes() {
            self.arm_transaction_check(shared, shared.now_ms);
        }
    }

    /// Scans undecided transactions in half-topic order and checks each with its producer, at most
    /// 15 times. The scan ends at the first message that is too young.
    pub(super) fn on_transaction_check(&mut self, shared: &mut Shared) {
        if self.check_scan.at_ms != Some(shared.now_ms) {
            return;
        }
        self.check_scan.at_ms = None;
        let limit_ms = MAX_PROCESS_TIME_LIMIT_MS;
        let slept = self.check_scan.asleep_since_ms.take();
        let goes_on = self.check_scan.stuck_since_ms.take().or(slept);
        let begin_ms = goes_on.filter(|at| slept.is_some() || shared.now_ms - at <= limit_ms);
        let begin_ms = begin_ms.unwrap_or(shared.now_ms);
        let (min, max) = self.store.range(half_queue(self.id));
        let before = self.check_scan.offset;
        self.check_scan.offset = before.max(min);
        let mut unread_ops =
            slept.is_none() && self.has_unread_ops(shared, (self.check_scan.offset, max));
        while self.check_scan.offset < max {
            let offset = self.check_scan.offset;
            if let Some(half) = self.open_half(offset) {
                match self.check_half(shared, half, begin_ms, &mut unread_ops) {
                    Checked::Past => self.halves.remove(&offset),
                    Checked::Later => break,
                    Checked::Asleep(ms) => {
                        self.check_scan.asleep_since_ms = Some(begin_ms);
                        self.arm_transaction_check(shared, shared.now_ms + ms);
                        break;
                    }
                    Checked::Stuck => {
                        self.check_scan.stuck_since_ms = Some(begin_ms);
                        break;
                    }
                };
            }
            self.check_scan.offset += 1;
        }
        if self.check_scan.offset != before {
            self.mark_offsets_dirty(shared);
        }
        if self.check_scan.stuck_since_ms.is_some() {
            let next_ms = begin_ms + limit_ms + shared.model.transaction_check_interval_ms;
            return self.arm_transaction_check(shared, next_ms);
        }
        if self.check_scan.asleep_since_ms.is_some() {
            return;
        }
        if goes_on.is_some() {
            self.check_scan.origin_ms = shared.now_ms;
        }
        self.schedule_transaction_check(shared);
    }

    /// Whether a scan that starts at `first` has op messages to read: for half messages after the
    /// first undecided one, or written since the previous scan, which consumed the others.
    fn has_unread_ops(&self, shared: &Shared, (first, max): (i64, i64)) -> bool {
        let open = (first..max).find(|at| self.open_half(*at).is_some()).unwrap_or(max);
        if (open..max).any(|at| self.open_half(at).is_none()) {
            return true;
        }
        let origin_ms = self.started_ms.max(self.check_scan.origin_ms);
        let before_ms = (shared.now_ms - shared.model.transaction_check_interval_ms).max(origin_ms);
        let began = before_ms > self.started_ms;
        let ops = op_queue(self.id);
        let (least, end) = self.store.range(ops);
        let entries = (least..end).rev().filter_map(|at| self.store.queue(ops)?.get(at).copied());
        let is_new = |record: &Record| !began || record.store_ms - self.clock_ahead_ms > before_ms;
        let new = entries.take_while(|entry| self.store.record(entry.record).is_some_and(is_new));
        new.into_iter().any(|entry| (first..open).contains(&entry.tags_code))
    }

    /// Processes one half message in a scan that started at `begin_ms`.
    fn check_half(
        &mut self,
        shared: &mut Shared,
        half: Half,
        begin_ms: Ms,
        unread_ops: &mut bool,
    ) -> Checked {
        let wall_ms = self.wall_ms(shared);
        let Some(record) = self.store.record(half.record).copied() else { return Checked::Past };
        let msg = half.msg;
        let full = self.refuses_writes();
        if i64::from(half.checks) >= shared.model.transaction_check_max {
            if !full {
                let topic = TRANSACTION_CHECK_MAX_TOPIC;
                self.store.append(Record { topic, store_ms: wall_ms, ..record }, 0);
            }
            shared.fact(Fact::TransactionGivenUp { msg });
            return Checked::Past;
        }
        let fresh = record.store_ms >= begin_ms + self.clock_ahead_ms;
        let (age_ms, limit_ms) = (wall_ms - half.born_ms, shared.model.transaction_time_out_ms);
        if fresh || (0..limit_ms).contains(&age_ms) {
            return Checked::Later;
        }
        // A message with a born time in the future is checked immediately; any other only when no
        // op message is left to read (5.1.0+: the thread sleeps after reading the last one).
        let sleeps = shared.model.version >= Version(5, 1, 0);
        let noted = std::mem::take(unread_ops) && sleeps;
        if age_ms >= 0 && (noted || age_ms == limit_ms) {
            return Checked::Asleep(if sleeps { SLEEP_WHILE_NO_OP_MS } else { 1 });
        }
        if full {
            return Checked::Stuck;
        }
        // The message goes to the end of the half topic before its producer is asked.
        let count = half.checks + 1;
        let copy = Record { store_ms: wall_ms, reconsume_times: count, ..record };
        let offset = self.append_half(copy, half.born_ms);
        let count = count.min(u16::from(u8::MAX)) as u8;
        shared.fact(Fact::TransactionChecked { msg, count });
        let packet = Packet::CheckTransaction { msg, half: offset, count };
        shared.send(self.party(), half.sender, packet);
        Checked::Past
    }
}

/// The result of processing one half message.
enum Checked {
    /// Checked with its producer, or discarded.
    Past,
    /// Too young to check.
    Later,
    /// The scan sleeps this long, in ms, before it retries the message.
    Asleep(Ms),
    /// It cannot be re-appended, because the disk is full.
    Stuck,
}
