//! The progress of one reader in one queue, and its log of lag and stalls.

use std::collections::BTreeMap;
use std::ops::Bound;

use crate::base::ids::{ClientId, Ms, MsgId};

use super::{MIN_STALL_MS, Moment, QueueStall, StallKind};

/// The time after which a popped message that no consumer has received is an obstacle.
const RESPONSE_MS: Ms = 1_000;

/// A change of the lag, or of whether a call is running.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Step {
    event: u32,
    at_ms: Ms,
    pub lag: u32,
    is_busy: bool,
    earlier_busy_ms: Ms,
}

impl Step {
    pub(super) fn before(steps: &[Self], event: u32, at_ms: Ms) -> Self {
        let count = steps.partition_point(|step| step.event <= event && step.at_ms < at_ms);
        steps[..count].last().copied().unwrap_or_default()
    }

    pub(super) fn record(steps: &mut Vec<Self>, now: Moment, lag: u32, is_busy: bool) {
        let last = steps.last().copied().unwrap_or_default();
        if last.lag == lag && last.is_busy == is_busy {
            return;
        }

        let Moment { event, at_ms, .. } = now;
        steps.pop_if(|step| step.event == event);
        steps.push(Self { event, at_ms, lag, is_busy, earlier_busy_ms: last.busy_ms(at_ms) });
    }

    /// Returns the time spent in calls from the start of the run.
    pub(super) fn busy_ms(&self, until_ms: Ms) -> Ms {
        self.earlier_busy_ms + if self.is_busy { until_ms - self.at_ms } else { 0 }
    }
}

/// A time without progress. Most end before they become a stall.
#[derive(Clone, Copy, Debug)]
struct Wait {
    kind: StallKind,
    from_ms: Ms,
    /// The time and the event from which it is a stall.
    stall_ms: Ms,
    stall_event: u32,
}

impl Wait {
    fn new(kind: StallKind, from_ms: Ms) -> Self {
        Self { kind, from_ms, stall_ms: Ms::MAX, stall_event: 0 }
    }

    /// Sets the time at which it becomes a stall, unless it is one already.
    fn stall_at(&mut self, now: Moment, at_ms: Ms) {
        if self.stall_ms > now.at_ms {
            self.stall_ms = at_ms.max(now.at_ms);
            self.stall_event = now.event;
        }
    }
}

/// A wait that was a stall when it ended.
#[derive(Clone, Copy, Debug)]
pub struct Ended {
    wait: Wait,
    /// The message that was delivered, finished or lost.
    pub msg: MsgId,
    /// The start of the part that held up this message. A skipped message was not held up.
    pub from_ms: Ms,
    /// The fact that ended it.
    pub end: Moment,
    /// Whether no call ran although the consumer group was expected to consume.
    pub is_unexpected_wait: bool,
}

/// A message that is not yet acknowledged.
#[derive(Clone, Copy, Debug)]
pub(super) struct Unfinished {
    pub since_ms: Ms,
    pub offset: u32,
    /// The time of its last ordered POP, and the consumer that received it.
    pub popped_ms: Option<Ms>,
    pub receiver: Option<ClientId>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Call {
    pub client: ClientId,
    pub msg: MsgId,
    /// The time from which it is slow; `None` if it holds up no later message.
    pub slow_ms: Option<Ms>,
}

/// The state of a reader's consumers.
#[derive(Clone, Debug, Default)]
pub(super) struct Consumers {
    /// The processes that have neither ended nor hung.
    pub working: Vec<ClientId>,
    pub hung: Vec<ClientId>,
    pub has_grpc: bool,
    /// Whether any of them fetches messages by itself, unlike a scripted `SimpleConsumer`.
    pub has_automatic: bool,
    /// Whether they are expected to consume. They are not before the first starts, or after all have
    /// shut down gracefully.
    pub are_active: bool,
    /// The time at which that last changed.
    pub since_ms: Option<Ms>,
}

/// The progress of one reader in one queue.
#[derive(Clone, Debug, Default)]
pub struct QueueState {
    pub(super) lag: u32,
    pub(super) steps: Vec<Step>,
    pub(super) unfinished: BTreeMap<MsgId, Unfinished>,
    pub(super) running: Vec<Call>,
    /// Calls of hung consumers.
    pub(super) suspended: Vec<Call>,
    /// The classic consumers that have the queue.
    pub(super) owners: Vec<ClientId>,
    /// Until a queue has had an owner, any working consumer may be about to take it.
    pub(super) has_had_owner: bool,
    /// Time of the last progress or offset reset, or the end of a configured retry pause.
    progress_ms: Ms,
    /// The wait for the next call, with the first unfinished message.
    idle: Option<(MsgId, Wait)>,
    /// Whether the consumers are expected to end that wait.
    is_active: bool,
    /// The ordered messages that have had their first call.
    heads: BTreeMap<MsgId, Wait>,
    /// In the order of their ends.
    pub ended: Vec<Ended>,
    /// The longest unexpected wait that has ended, however short.
    pub longest_wait_ms: Ms,
}

impl QueueState {
    pub(super) fn ongoing_stalls(
        &self,
        event: u32,
        now_ms: Ms,
    ) -> impl Iterator<Item = QueueStall> + '_ {
        let later = self.ended[self.ended_by(event)..].iter().map(|ended| &ended.wait);
        let current = self.heads.values().chain(self.idle.iter().map(|(_, wait)| wait));
        later
            .chain(current)
            .filter(move |wait| wait.stall_event <= event && wait.stall_ms <= now_ms)
            .map(|wait| QueueStall { kind: wait.kind, from_ms: wait.from_ms, until_ms: None })
    }

    pub(super) fn ended_stalls(&self, event: u32) -> impl Iterator<Item = QueueStall> + '_ {
        let ended = self.ended[..self.ended_by(event)].iter();
        ended.filter(|one| one.from_ms < one.end.at_ms).map(|one| QueueStall {
            kind: one.wait.kind,
            from_ms: one.from_ms,
            until_ms: Some(one.end.at_ms),
        })
    }

    fn ended_by(&self, event: u32) -> usize {
        self.ended.partition_point(|ended| ended.end.event <= event)
    }

    /// Unless a call is running, iterates over the unfinished messages, each with the start of its wait.
    pub fn waiting(&self) -> impl Iterator<Item = (MsgId, Ms)> + '_ {
        let waiting = self.unfinished.iter().take_while(|_| self.running.is_empty());
        waiting.map(|(msg, one)| (*msg, one.since_ms.max(self.progress_ms)))
    }

    /// Whether another consumer is working on a message.
    pub(super) fn is_taken_over(&self, from: ClientId, msg: MsgId) -> bool {
        self.running.iter().any(|call| call.msg == msg && call.client != from)
    }

    pub(super) fn add(&mut self, msg: MsgId, offset: u32, since_ms: Ms) {
        let new = Unfinished { since_ms, offset, popped_ms: None, receiver: None };
        self.unfinished.entry(msg).or_insert(new);
    }

    pub(super) fn advance(&mut self, at_ms: Ms) {
        self.progress_ms = self.progress_ms.max(at_ms);
    }

    pub(super) fn begin_call(&mut self, now: Moment, call: Call) {
        // If the only call is superseded by another for the same message, it made no progress.
        let was_busy = !self.running.is_empty();
        self.running.retain(|other| other.msg != call.msg);
        if was_busy && self.running.is_empty() && self.is_active {
            let mut wait = Wait::new(StallKind::SlowCall, self.progress_ms);
            wait.stall_at(now, self.progress_ms + MIN_STALL_MS);
            self.idle = self.unfinished.contains_key(&call.msg).then_some((call.msg, wait));
        }

        self.end_idle(now, Some(call.msg));
        self.running.push(call);
        self.advance(now.at_ms);

        if call.slow_ms.is_some() {
            let new = Wait::new(StallKind::SlowCall, now.at_ms);
            let head = self.heads.entry(call.msg).or_insert(new);
            if head.stall_ms > now.at_ms {
                *head = new;
            }
        }
    }

    pub(super) fn end_call(&mut self, now: Moment, msg: MsgId) {
        // A late acknowledgement is not progress: the queue was stalled waiting for it.
        let Some(index) = self.running.iter().position(|call| call.msg == msg) else { return };
        self.running.remove(index);
        self.advance(now.at_ms);

        // Only a running call can become slow.
        if let Some(head) = self.heads.get_mut(&msg) {
            head.stall_at(now, Ms::MAX);
        }
    }

    pub(super) fn fail(&mut self, now: Moment, msg: MsgId) {
        if let Some(head) = self.heads.get_mut(&msg).filter(|head| head.stall_ms > now.at_ms) {
            head.kind = StallKind::Retries;
            head.stall_at(now, now.at_ms);
        }
    }

    pub(super) fn finish(&mut self, now: Moment, msg: MsgId) {
        self.unfinished.remove(&msg);
        if let Some(wait) = self.heads.remove(&msg).filter(|wait| wait.stall_ms < now.at_ms) {
            let from_ms = wait.from_ms;
            self.ended.push(Ended { wait, msg, from_ms, end: now, is_unexpected_wait: false });
        }
    }

    /// Ends the wait for a call. It counts for as long as `msg`, or else the first message, has waited.
    pub(super) fn end_idle(&mut self, now: Moment, msg: Option<MsgId>) {
        let Some((first, wait)) = self.idle.take() else { return };
        let msg = msg.unwrap_or(first);
        let from_ms = self.unfinished.get(&msg).map_or(0, |one| one.since_ms).max(wait.from_ms);

        if self.is_active {
            self.longest_wait_ms = self.longest_wait_ms.max(now.at_ms - from_ms);
        }
        if wait.stall_ms <= now.at_ms && wait.from_ms < now.at_ms {
            let is_unexpected_wait = self.is_active;
            self.ended.push(Ended { wait, msg, from_ms, end: now, is_unexpected_wait });
        }
    }

    /// Ends the stall of a waiting message that is lost or may be skipped. No delivery would end it.
    pub(super) fn interrupt(&mut self, now: Moment, msg: MsgId) {
        let Some(one) = self.unfinished.get(&msg).filter(|_| self.running.is_empty()) else {
            return;
        };
        if now.at_ms - one.since_ms.max(self.progress_ms) >= MIN_STALL_MS {
            self.end_idle(now, Some(msg));
            self.advance(now.at_ms);
        }
    }

    /// Passes the wait of a deleted message on to the next one, or else ends it.
    pub(super) fn pass_wait_on(&mut self, now: Moment, msg: MsgId) {
        let Some(&Unfinished { since_ms, .. }) = self.unfinished.get(&msg) else { return };
        match self.unfinished.range_mut((Bound::Excluded(msg), Bound::Unbounded)).next() {
            Some((_, next)) => next.since_ms = since_ms.min(next.since_ms),
            None => self.interrupt(now, msg),
        }
    }

    /// Brings the log up to date after a fact.
    pub(super) fn settle(&mut self, now: Moment, consumers: &Consumers, is_broker_down: bool) {
        Step::record(&mut self.steps, now, self.lag, !self.running.is_empty());

        let holds_up_others = self.unfinished.len() > self.running.len();
        for call in &self.running {
            if let (Some(head), Some(slow_ms)) = (self.heads.get_mut(&call.msg), call.slow_ms) {
                head.stall_at(now, if holds_up_others { slow_ms } else { Ms::MAX });
            }
        }

        self.is_active = consumers.are_active && consumers.has_automatic;
        self.settle_idle(now, consumers, is_broker_down);
    }

    fn settle_idle(&mut self, now: Moment, consumers: &Consumers, is_broker_down: bool) {
        let is_awaited = |msg| consumers.has_automatic || self.unfinished[&msg].popped_ms.is_some();
        let first = match (self.waiting().next(), consumers.since_ms) {
            (Some((msg, from_ms)), Some(since_ms)) if is_awaited(msg) => {
                Some((msg, from_ms.max(since_ms)))
            }
            _ => None,
        };

        // The message that began the wait has turned out to need no call.
        let from_ms = first.map(|(_, from_ms)| from_ms);
        let void = self.idle.take_if(|(_, wait)| Some(wait.from_ms) != from_ms);
        if let Some((msg, wait)) = void.filter(|(_, wait)| wait.stall_ms < now.at_ms) {
            let from_ms = now.at_ms;
            self.ended.push(Ended { wait, msg, from_ms, end: now, is_unexpected_wait: false });
        }

        let Some((msg, from_ms)) = first else { return };
        let message = self.unfinished[&msg];
        let is_working = |client: &ClientId| consumers.working.contains(client);
        let has_consumer = match message.receiver {
            Some(receiver) => is_working(&receiver),
            None if consumers.has_grpc || !self.has_had_owner => !consumers.working.is_empty(),
            None => self.owners.iter().any(is_working),
        };

        let stall_ms = match (message.popped_ms, message.receiver) {
            _ if is_broker_down || !has_consumer => from_ms,
            (Some(ms), None) => (ms + RESPONSE_MS).clamp(from_ms, from_ms + MIN_STALL_MS),
            _ => from_ms + MIN_STALL_MS,
        };
        let mut wait = self.idle.map_or(Wait::new(StallKind::Unserved, from_ms), |(_, wait)| wait);
        wait.stall_at(now, stall_ms);
        self.idle = Some((msg, wait));
    }
}
