//! The timer wheel of arbitrary-time messages (`TimerMessageStore`).

use std::collections::BTreeMap;

use super::Broker;
use crate::base::ids::{MessageQueue, Ms, RecordId};
use crate::protocol::event::{BrokerTimer, Event};
use crate::protocol::fact::{BrokerStop, Fact};
use crate::protocol::message::Record;
use crate::runtime::names::WHEEL_TOPIC;
use crate::runtime::shared::Shared;

/// In-memory state of the timer wheel.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct WheelState {
    /// Messages that put threads are retrying: attempts so far, and the time of the next one.
    retrying: BTreeMap<RecordId, (i64, Ms)>,
    /// The write position reached before the clock was set back.
    written_ms: Ms,
    /// Messages dequeued since the last checkpoint: time, slot and record.
    recent: Vec<(Ms, Ms, RecordId)>,
}

impl Broker {
    /// Puts a record on the timer wheel; it is delivered at the first whole precision step at or
    /// after the wanted instant.
    pub(super) fn schedule_timer(&mut self, shared: &mut Shared, record: Record, wanted_ms: Ms) {
        let precision = shared.model.timer_precision_ms.max(1);
        let due_ms = crate::rules::delay::timer_delivery_ms(wanted_ms, precision);
        let waiting =
            Record { topic: WHEEL_TOPIC, queue: 0, real: (record.topic, record.queue), ..record };
        let (id, _) = self.store.append(waiting, due_ms);
        self.delay.wheel.entry(due_ms).or_default().push(id);
        // A message due before the wheel's write position is delivered immediately.
        let at_ms = match due_ms <= self.written_ms(shared) {
            true => shared.now_ms,
            false => due_ms - self.clock_ahead_ms,
        };
        shared.fact(Fact::MessageScheduled {
            msg: record.msg,
            level: 0,
            due_ms: at_ms,
            dead_for: None,
        });
        shared.at(at_ms, Event::Broker(self.id, BrokerTimer::Wheel));
    }

    /// Returns the wheel's write position (`currWriteTimeMs`): the latest time that the broker's
    /// clock has shown. It never decreases.
    pub(super) fn written_ms(&self, shared: &Shared) -> Ms {
        self.wall_ms(shared).max(self.delay.wheel_state.written_ms)
    }

    /// Saves the write position before the clock changes.
    pub(super) fn keep_wheel_position(&mut self, shared: &Shared) {
        if self.up {
            let precision_ms = shared.model.timer_precision_ms.max(1);
            let shown_ms = self.wall_ms(shared).div_euclid(precision_ms) * precision_ms;
            self.delay.wheel_state.written_ms = self.delay.wheel_state.written_ms.max(shown_ms);
        }
    }

    /// Reschedules one timer per slot, after a clock change or a restart.
    pub(super) fn arm_wheel(&self, shared: &mut Shared) {
        let written_ms = self.written_ms(shared);
        for slot_ms in self.delay.wheel.keys() {
            let at_ms = if *slot_ms <= written_ms { 0 } else { *slot_ms - self.clock_ahead_ms };
            shared.at(at_ms.max(shared.now_ms), Event::Broker(self.id, BrokerTimer::Wheel));
        }
    }

    /// Processes due slots and retries. A slot waits until the previous one is finished
    /// (`checkDequeueLatch`).
    ///
    /// A broker that cannot write retries every half precision: without limit up to 5.3.1, and
    /// later a few times before it drops the message. Source: `TimerMessageStore.dequeue`,
    /// `TimerDequeuePutMessageService`.
    pub(super) fn on_wheel(&mut self, shared: &mut Shared) {
        let written_ms = self.written_ms(shared);
        if self.refuses_writes() && shared.model.timer_put_attempts == 0 {
            return;
        }
        while let Some(slot_ms) = self.delay.wheel.keys().next().copied() {
            if slot_ms > written_ms || !self.put_slot(shared, slot_ms) {
                return;
            }
        }
    }

    /// Delivers as much of a slot as possible. Returns false while some of it remains.
    fn put_slot(&mut self, shared: &mut Shared, slot_ms: Ms) -> bool {
        let now_ms = shared.now_ms;
        let threads = shared.model.timer_put_thread_num.max(1) as usize;
        for id in self.delay.wheel.get(&slot_ms).cloned().unwrap_or_default() {
            let retrying = self.delay.wheel_state.retrying.get(&id).copied();
            let busy = self.delay.wheel_state.retrying.len() >= threads;
            if retrying.map_or(busy, |(_, again_ms)| again_ms > now_ms) {
                continue;
            }
            let tries = retrying.map_or(0, |(tries, _)| tries) + 1;
            let full = self.refuses_writes();
            if full && tries < shared.model.timer_put_attempts {
                let again_ms = now_ms + wheel_pause_ms(shared);
                self.delay.wheel_state.retrying.insert(id, (tries, again_ms));
                shared.at(again_ms, Event::Broker(self.id, BrokerTimer::Wheel));
                continue;
            }
            self.delay.wheel_state.retrying.remove(&id);
            if let Some(ids) = self.delay.wheel.get_mut(&slot_ms) {
                ids.retain(|other| *other != id);
            }
            self.note_put(shared, (now_ms, slot_ms, id));
            self.finish_timer(shared, id, full);
        }
        let over = self.delay.wheel.get(&slot_ms).is_none_or(Vec::is_empty);
        if over {
            self.delay.wheel.remove(&slot_ms);
        }
        over
    }

    /// Remembers a dequeued message until the next checkpoint.
    fn note_put(&mut self, shared: &Shared, put: (Ms, Ms, RecordId)) {
        let flushed_ms = self.wheel_flushed_ms(shared);
        let recent = &mut self.delay.wheel_state.recent;
        recent.retain(|(at_ms, ..)| *at_ms >= flushed_ms);
        recent.push(put);
    }

    /// Returns the time of the wheel's last checkpoint (`TimerFlushService`).
    fn wheel_flushed_ms(&self, shared: &Shared) -> Ms {
        let period_ms = shared.model.timer_flush_interval_ms.max(1);
        let since_ms = (shared.now_ms - self.started_ms).max(0);
        self.started_ms + since_ms / period_ms * period_ms
    }

    /// Stops the wheel. After an unclean stop, messages dequeued since the last checkpoint are
    /// delivered again on the next start.
    pub(super) fn stop_wheel(&mut self, shared: &Shared, how: BrokerStop) {
        let flushed_ms = self.wheel_flushed_ms(shared);
        let WheelState { recent, .. } = std::mem::take(&mut self.delay.wheel_state);
        if how.is_clean() {
            return;
        }
        let again = recent.into_iter().filter(|(at_ms, ..)| *at_ms >= flushed_ms);
        self.delay.wheel_redeliveries = again.map(|(_, slot_ms, id)| (slot_ms, id)).collect();
    }

    /// Restores the wheel on a broker start.
    pub(super) fn start_wheel(&mut self, shared: &mut Shared) {
        for (slot_ms, id) in std::mem::take(&mut self.delay.wheel_redeliveries) {
            self.delay.wheel.entry(slot_ms).or_default().push(id);
        }
        self.arm_wheel(shared);
    }

    /// Moves a dequeued message to its real queue, or drops it if its retries are exhausted.
    fn finish_timer(&mut self, shared: &mut Shared, id: RecordId, gives_up: bool) {
        let Some(record) = self.store.record(id).copied() else { return };
        let msg = record.msg;
        if gives_up {
            let (topic, queue) = record.real;
            let queue = MessageQueue { topic, broker: self.id, id: queue };
            shared.fact(Fact::WheelGaveUp { msg, queue });
        } else {
            shared.fact(Fact::MessagePutBack { msg, level: 0 });
            self.put_back(shared, record);
        }
    }
}

/// Pause between two attempts to put a message.
pub(super) fn wheel_pause_ms(shared: &Shared) -> Ms {
    (shared.model.timer_precision_ms / 2).max(1)
}
