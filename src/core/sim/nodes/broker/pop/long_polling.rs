//! POP long polling (`PopLongPollingService`): parking, waking and expiry of receives.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use super::{Broker, RecordKey};
use crate::base::derived::Derived;
use crate::base::ids::{GroupId, MessageQueue, Ms, Party, TopicId};
use crate::protocol::event::{BrokerTimer, Event, Rpc};
use crate::protocol::fact::{Fact, RequestKind};
use crate::protocol::pop::{PopFact, Wake};
use crate::protocol::pop_packet::{PopRequest, PopStatus};
use crate::protocol::pop_timer::PopTimer;
use crate::runtime::shared::Shared;

/// A receive that is overdue by more than this, in ms, times out without being run. Source:
/// `PopMessageRequestHeader.isTimeoutTooMuch`.
const TIMEOUT_TOO_MUCH_MS: Ms = 500;

/// Key of a parked receive: topic, group and requested queue id (-1 = the whole broker).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PollKey {
    /// Topic.
    pub topic: TopicId,
    /// Consumer group.
    pub group: GroupId,
    /// Queue id; -1 = the whole broker.
    pub queue: i32,
}

impl PollKey {
    /// Returns the key of a request.
    pub(crate) fn of(request: &PopRequest) -> Self {
        let queue = request.queue.map_or(-1, i32::from);
        Self { topic: request.topic, group: request.group, queue }
    }
}

/// Parked receives, ordered by key, expiry and arrival.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct PollTable {
    waiting: BTreeMap<(PollKey, Ms, u32), Rc<PopRequest>>,
    scans: BTreeSet<Ms>,
    arrivals: u32,
    /// Number of receives under each key that has any.
    counts: Derived<BTreeMap<PollKey, usize>>,
}

impl PollTable {
    /// Whether no receive is parked.
    pub(crate) fn is_empty(&self) -> bool {
        self.waiting.is_empty()
    }

    /// Iterates over all parked receives, in order.
    pub fn iter(&self) -> impl Iterator<Item = &PopRequest> {
        self.waiting.values().map(|request| &**request)
    }

    /// Number of receives under a key.
    pub(crate) fn count(&self, key: PollKey) -> usize {
        self.counts.get(&key).copied().unwrap_or(0)
    }

    /// Number of parked receives.
    pub(crate) fn len(&self) -> usize {
        self.waiting.len()
    }

    /// Parks a request.
    pub(crate) fn add(&mut self, request: Rc<PopRequest>) {
        self.arrivals += 1;
        *self.counts.entry(PollKey::of(&request)).or_default() += 1;
        let expiry_ms = request.born_ms + request.poll_ms;
        self.waiting.insert((PollKey::of(&request), expiry_ms, self.arrivals), request);
    }

    /// Returns the next request to wake under a key.
    pub fn first(&self, key: PollKey) -> Option<&Rc<PopRequest>> {
        let range = (key, Ms::MIN, 0)..=(key, Ms::MAX, u32::MAX);
        self.waiting.range(range).next().map(|(_, request)| request)
    }

    /// Returns the time of a parked request's last run, in ms: the first scan within `ahead_ms` of
    /// its expiry.
    pub fn looks_again_ms(&self, request: &PopRequest, ahead_ms: Ms) -> Ms {
        let expiry_ms = request.born_ms + request.poll_ms;
        self.scans.range(expiry_ms - ahead_ms + 1..).next().copied().unwrap_or(expiry_ms)
    }

    /// Removes and returns the next request to wake under a key.
    pub(crate) fn take_first(&mut self, key: PollKey) -> Option<Rc<PopRequest>> {
        let range = (key, Ms::MIN, 0)..=(key, Ms::MAX, u32::MAX);
        let place = self.waiting.range(range).next().map(|(place, _)| *place)?;
        self.remove(place)
    }

    fn remove(&mut self, place: (PollKey, Ms, u32)) -> Option<Rc<PopRequest>> {
        let request = self.waiting.remove(&place)?;
        match self.counts.get_mut(&place.0) {
            Some(count @ 2..) => *count -= 1,
            _ => drop(self.counts.remove(&place.0)),
        }
        Some(request)
    }

    /// Shifts all expiry times after a change of the broker's clock.
    pub(super) fn shift(&mut self, by_ms: Ms) {
        self.scans.clear();
        for ((key, expiry_ms, arrival), mut request) in std::mem::take(&mut self.waiting) {
            Rc::make_mut(&mut request).born_ms += by_ms;
            self.waiting.insert((key, expiry_ms + by_ms, arrival), request);
        }
    }

    /// Drops the receives of a party whose connection closed
    /// (`PopLongPollingService.pollRemotingCommands` skips inactive channels).
    pub(crate) fn forget(&mut self, from: Party) {
        let own = self.waiting.iter().filter(|(_, request)| request.from == from);
        for place in own.map(|(place, _)| *place).collect::<Vec<_>>() {
            self.remove(place);
        }
    }

    /// Removes and returns all requests.
    pub(crate) fn take_all(&mut self) -> Vec<Rc<PopRequest>> {
        self.scans.clear();
        self.counts.clear();
        std::mem::take(&mut self.waiting).into_values().collect()
    }

    fn groups(&self, topic: TopicId) -> Vec<GroupId> {
        let from = PollKey { topic, group: GroupId(0), queue: -1 };
        let to = PollKey { topic, group: GroupId(u16::MAX), queue: i32::MAX };
        let mut groups: Vec<GroupId> =
            self.counts.range(from..=to).map(|(key, _)| key.group).collect();
        groups.dedup();
        groups
    }

    /// Returns the receives that expire before a time, in order.
    fn expiring_before(&self, at_ms: Ms) -> Vec<(PollKey, Ms, u32)> {
        let of_key = |key: &PollKey| self.waiting.range((*key, Ms::MIN, 0)..(*key, at_ms, 0));
        self.counts.keys().flat_map(of_key).map(|(place, _)| *place).collect()
    }
}

impl Broker {
    /// Parks a receive that found nothing. Returns the response status if it cannot be parked.
    pub(super) fn park(
        &mut self,
        shared: &mut Shared,
        request: &Rc<PopRequest>,
    ) -> Option<PopStatus> {
        let model = &shared.model;
        let expiry_ms = request.born_ms + request.poll_ms;
        let answered_ms = expiry_ms - model.pop_polling_ahead_ms;
        if request.poll_ms <= 0 || shared.now_ms > answered_ms {
            return Some(PopStatus::PollingTimeout);
        }
        if self.pop.polls.count(PollKey::of(request)) as i64 > model.pop_polling_size {
            return Some(PopStatus::PollingFull);
        }
        self.pop.polls.add(Rc::clone(request));
        let (group, from, queue) = (request.group, request.from, request.queue);
        let until_ms = expiry_ms;
        shared.fact(Fact::Pop(PopFact::PollParked { group, from, queue, until_ms }));
        self.schedule_poll_scan(shared, answered_ms);
        None
    }

    /// Schedules the first scan after an instant.
    fn schedule_poll_scan(&mut self, shared: &mut Shared, after_ms: Ms) {
        let period_ms = shared.model.pop_polling_scan_ms.max(1);
        let since_ms = after_ms - self.started_ms;
        let scan_ms = self.started_ms + (since_ms.div_euclid(period_ms) + 1) * period_ms;
        if self.pop.polls.scans.insert(scan_ms) {
            shared.at(scan_ms, Event::Broker(self.id, BrokerTimer::Pop(PopTimer::PollScan)));
        }
    }

    /// Reschedules the scans for all parked receives, and the time-outs of those that would now
    /// miss their deadline.
    pub(super) fn rearm_poll_scans(&mut self, shared: &mut Shared) {
        let ahead_ms = shared.model.pop_polling_ahead_ms;
        let waiting = self.pop.polls.waiting.iter();
        let all: Vec<(Ms, Party, Rpc)> =
            waiting.map(|((_, expiry_ms, _), of)| (*expiry_ms, of.from, of.rpc)).collect();
        for (expiry_ms, asker, rpc) in all {
            self.schedule_poll_scan(shared, (expiry_ms - ahead_ms).max(shared.now_ms));
            if expiry_ms > rpc.deadline_ms {
                shared.give_up(asker, rpc, RequestKind::Receive);
            }
        }
    }

    /// Whether a receive is so overdue by the broker's clock that it is not run.
    pub(super) fn is_overdue(shared: &Shared, request: &PopRequest) -> bool {
        shared.now_ms - request.born_ms - request.poll_ms > TIMEOUT_TOO_MUCH_MS
    }

    fn woken(&self, shared: &mut Shared, request: &PopRequest, why: Wake) {
        let (group, from, queue) = (request.group, request.from, request.queue);
        shared.fact(Fact::Pop(PopFact::PollWoken { group, from, queue, why }));
    }

    /// Wakes one receive under a key; false when none waits.
    pub(super) fn wake(&mut self, shared: &mut Shared, key: PollKey, why: Wake) -> bool {
        let Some(request) = self.pop.polls.take_first(key) else { return false };
        self.woken(shared, &request, why);
        self.run_pops(shared, request);
        true
    }

    /// Wakes the next parked receive, because this one left messages in the queue.
    pub(super) fn chain(
        &mut self,
        shared: &mut Shared,
        request: &PopRequest,
    ) -> Option<Rc<PopRequest>> {
        let next = self.pop.polls.take_first(PollKey::of(request))?;
        self.woken(shared, &next, Wake::Chain);
        Some(next)
    }

    /// On a message's arrival, wakes one broker-wide and one queue-specific receive per group.
    /// Since 5.3.0 the tag hash must match their filter. Since 5.3.2 every 800th message wakes them
    /// regardless; the notified offset is the message's plus one, so this is never the first
    /// message. Source: `DefaultMessageStore.notifyMessageArriveIfNecessary`
    /// (`getConsumeQueueOffset() + 1`), `PopLongPollingService.notifyMessageArriving` (`force`).
    pub(in crate::nodes::broker) fn wake_polls(
        &mut self,
        shared: &mut Shared,
        queue: MessageQueue,
        offset: i64,
        tag: u16,
    ) {
        if self.pop.polls.is_empty() {
            return;
        }
        let interval = shared.model.pop_force_notify_interval;
        let forced = interval > 0 && (offset + 1) % interval == 0;
        let any = forced || shared.model.pop_arrival_filter == 0;
        let code = shared.names.tag_hash(tag);
        for group in self.pop.polls.groups(queue.topic) {
            for id in [-1, i32::from(queue.id)] {
                let key = PollKey { topic: queue.topic, group, queue: id };
                let same = |wanted: &u16| shared.names.tag_hash(*wanted) == code;
                let matches = |request: &Rc<PopRequest>| {
                    any || request.tags.is_empty() || request.tags.iter().any(same)
                };
                if self.pop.polls.first(key).is_some_and(matches) {
                    self.wake(shared, key, Wake::Arrival);
                }
            }
        }
    }

    /// Handles a queue's lock-release timer.
    pub(super) fn on_lock_free(&mut self, shared: &mut Shared, key: RecordKey) {
        if !self.pop.wheel.fire(key, shared.now_ms) {
            return;
        }
        let (group, queue) = key;
        let max = self.store.range(queue).1;
        if max <= self.offsets.get(&key).copied().unwrap_or(-1) {
            return;
        }
        let broker = PollKey { topic: queue.topic, group, queue: -1 };
        if !self.wake(shared, broker, Wake::LockFree) {
            let key = PollKey { queue: i32::from(queue.id), ..broker };
            self.wake(shared, key, Wake::LockFree);
        }
    }

    /// Runs the receives that are about to expire one last time.
    pub(super) fn on_poll_scan(&mut self, shared: &mut Shared) {
        let now_ms = shared.now_ms;
        if !self.pop.polls.scans.remove(&now_ms) {
            return;
        }
        let ahead_ms = shared.model.pop_polling_ahead_ms;
        for place in self.pop.polls.expiring_before(now_ms + ahead_ms) {
            // An earlier one of this scan may have woken it already.
            if let Some(request) = self.pop.polls.remove(place) {
                self.woken(shared, &request, Wake::Expiry);
                self.run_pops(shared, request);
            }
        }
    }
}
