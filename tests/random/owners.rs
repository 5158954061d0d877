//! At most one consumer of an ordered group handles a queue at a time, except in the named windows
//! below. The simulation's own monitor has to see the same overlaps.
//!
//! An overlap is excused only if one consumer's ownership ended in one of these ways during its
//! call, or had ended without its knowledge when the call began.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_sim::base::ids::{BrokerId, ClientId, GroupId, MessageQueue, Ms, MsgId, Party};
use lockstep_sim::protocol::fact::{DropReason, Fact, GrantKind, StopKind};
use lockstep_sim::protocol::pop::PopFact;

/// A situation in which RocketMQ allows two owners.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Window {
    /// 5.2.0+: the old owner unlocks although its listener is running.
    ForcedUnlock,
    /// The lease expired, more than 60 s after the last renewal, while the listener was running.
    LeaseOver,
    /// A clean stop does not wait for the listener.
    CleanStop,
    /// A restarted broker has no locks; the old owner trusts its own flag for 30 s.
    BrokerRestart,
    /// 4.x to 5.1.4: a delayed unlock removes a lock that is in use again.
    DelayedUnlock,
    /// A queue whose offset was corrected or reset is dropped while its listener is running. After
    /// it is added again, a handover waits only for the new entry's listener.
    Corrected,
    /// The client dates its lock from reading the response (`RebalanceImpl.lockAll` sets
    /// `lastLockTimestamp` after the call), the broker from granting it. A response that arrives
    /// during a hang is read on resuming and trusted for 30 s from then.
    LateAnswer,
    /// A wall clock was changed, so the client's 30 s and the broker's 60 s no longer line up.
    Clock,
    /// A POP consumer keeps handling a message that has been redelivered.
    Overtaken,
}

/// How long a client trusts its lock (`rocketmq.client.rebalance.lockMaxLiveTime`).
const TRUST_MS: Ms = 30_000;
/// Interval between lock renewals.
const RENEWAL_MS: Ms = 20_000;

#[derive(Clone, Copy, Debug)]
struct Call {
    client: ClientId,
    msg: MsgId,
    since_ms: Ms,
    ended: Option<Window>,
}

#[derive(Default)]
pub(super) struct Owners {
    calls: BTreeMap<(GroupId, MessageQueue), Vec<Call>>,
    hanging: Vec<ClientId>,
    restarts: BTreeMap<BrokerId, Ms>,
    /// When the broker last gave or renewed a lock.
    granted: BTreeMap<(ClientId, MessageQueue), Ms>,
    /// Locks whose response arrives while the client hangs, and the time it reads them.
    late: BTreeMap<(ClientId, MessageQueue), Option<Ms>>,
    /// Network latency.
    latency_ms: Ms,
    /// Process-queue tables.
    held: BTreeSet<(ClientId, MessageQueue)>,
    released: BTreeMap<(ClientId, MessageQueue), Ms>,
    /// Dropped after an offset change and not yet added again.
    corrected: BTreeSet<(ClientId, MessageQueue)>,
    clocks: Vec<Party>,
    /// Overlaps as the simulation's monitor counts them.
    pub overlaps: usize,
    pub excused: BTreeMap<Window, u32>,
}

/// Properties of a client.
pub(super) struct Client {
    pub group: GroupId,
    pub grpc: bool,
    /// The simulation's monitor checks it.
    pub checked: bool,
    /// Only one member of its group may handle a queue.
    pub alone: bool,
}

impl Owners {
    pub(super) fn new(latency_ms: Ms) -> Self {
        Self { latency_ms, ..Self::default() }
    }

    pub(super) fn observe(
        &mut self,
        now_ms: Ms,
        fact: &Fact,
        client_of: impl Fn(ClientId) -> Client,
        overtaken: bool,
    ) -> Result<(), String> {
        if let Fact::LockGranted { client, queue, .. } = *fact {
            self.granted.insert((client, queue), now_ms);
        }
        match *fact {
            Fact::HandlingStarted { client, queue, msg, .. } => {
                let of = client_of(client);
                let ended = overtaken.then_some(Window::Overtaken);
                let call = Call { client, msg, since_ms: now_ms, ended };
                let met = self.meet(&of, queue, &call);
                self.calls.entry((of.group, queue)).or_default().push(call);
                return met;
            }
            Fact::HandlingEnded { client, queue, msg, .. } => {
                let calls = self.calls.entry((client_of(client).group, queue)).or_default();
                if let Some(at) = calls.iter().position(|c| (c.client, c.msg) == (client, msg)) {
                    calls.remove(at);
                }
            }
            Fact::QueueRemoved { client, queue, forced: true } => {
                self.held.remove(&(client, queue));
                self.end(client, |of| of == queue, Window::ForcedUnlock);
            }
            Fact::LockGranted { queue, how: GrantKind::Expired { from }, .. } => {
                self.end(from, |of| of == queue, Window::LeaseOver);
            }
            Fact::Pop(PopFact::Popped { group, queue, .. })
            | Fact::ResetConsumed { group, queue, .. } => {
                let calls = self.calls.entry((group, queue)).or_default();
                let by_pop = calls.iter_mut().filter(|call| client_of(call.client).grpc);
                by_pop.for_each(|call| call.ended = Some(Window::Overtaken));
            }
            Fact::QueueDropped { client, queue, reason: DropReason::OffsetIllegal } => {
                self.corrected.insert((client, queue));
            }
            // Includes queues that were dropped earlier and wait for their listener.
            Fact::ResetReceived { client, topic, .. } => {
                let of_topic =
                    |(c, queue): &&(ClientId, MessageQueue)| *c == client && queue.topic == topic;
                self.corrected.extend(self.held.iter().filter(of_topic));
            }
            Fact::QueueAdded { client, queue, .. } => {
                self.held.insert((client, queue));
                if self.corrected.remove(&(client, queue)) {
                    self.end(client, |of| of == queue, Window::Corrected);
                }
            }
            Fact::QueueRemoved { client, queue, forced: false } => {
                self.held.remove(&(client, queue));
            }
            // A consumer drops a queue before unlocking it, so this one has added it again.
            Fact::LockReleased { client, queue, .. } if self.held.contains(&(client, queue)) => {
                self.released.insert((client, queue), now_ms);
            }
            Fact::BrokerStopped { broker, .. } => drop(self.restarts.insert(broker, now_ms)),
            Fact::ClockJumped { party, .. } => self.clocks.push(party),
            Fact::ConsumerStopped { client, how: StopKind::Hang } => {
                self.hanging.push(client);
                let comes =
                    |of: &ClientId, at: &Ms| *of == client && now_ms <= at + self.latency_ms;
                let late = self.granted.iter().filter(|((of, _), at)| comes(of, at));
                self.late.extend(late.map(|(lock, _)| (*lock, None)));
            }
            Fact::ConsumerStopped { client, how: StopKind::Clean } => {
                self.end(client, |_| true, Window::CleanStop);
            }
            Fact::ConsumerStopped { client, .. } => {
                self.hanging.retain(|c| *c != client);
                self.calls.values_mut().for_each(|calls| calls.retain(|c| c.client != client));
            }
            Fact::ConsumerResumed { client } => {
                self.hanging.retain(|c| *c != client);
                let late =
                    self.late.iter_mut().filter(|((of, _), read)| *of == client && read.is_none());
                late.for_each(|(_, read)| *read = Some(now_ms));
                let of = client_of(client);
                let mine = |calls: &Vec<Call>| calls.iter().find(|c| c.client == client).copied();
                let going_on: Vec<(MessageQueue, Call)> = (self.calls.iter())
                    .filter(|((group, _), _)| *group == of.group)
                    .filter_map(|((_, queue), calls)| Some((*queue, mine(calls)?)))
                    .collect();
                return going_on.iter().try_for_each(|(queue, call)| self.meet(&of, *queue, call));
            }
            _ => {}
        }
        Ok(())
    }

    /// Marks the client's running calls as being in a window.
    fn end(&mut self, client: ClientId, queue: impl Fn(MessageQueue) -> bool, how: Window) {
        for ((_, of), calls) in &mut self.calls {
            let mine = calls.iter_mut().filter(|call| call.client == client && queue(*of));
            mine.for_each(|call| call.ended = call.ended.or(Some(how)));
        }
    }

    /// The window that a call runs in.
    fn window(&self, queue: MessageQueue, call: &Call) -> Option<Window> {
        let soon = |at: Option<&Ms>, ms: Ms| at.is_some_and(|at| call.since_ms <= at + ms);
        let jumped = |party| self.clocks.contains(&party);
        let restart = self.restarts.get(&queue.broker);
        let release = self.released.get(&(call.client, queue));
        let late = self.late.get(&(call.client, queue)).and_then(Option::as_ref);
        match call.ended {
            Some(how) => Some(how),
            None if soon(restart, TRUST_MS) => Some(Window::BrokerRestart),
            None if soon(release, RENEWAL_MS) => Some(Window::DelayedUnlock),
            None if soon(late, TRUST_MS) => Some(Window::LateAnswer),
            None if jumped(Party::Broker(queue.broker)) || jumped(Party::Client(call.client)) => {
                Some(Window::Clock)
            }
            None => None,
        }
    }

    /// Checks a starting call against the other running calls.
    fn meet(&mut self, of: &Client, queue: MessageQueue, call: &Call) -> Result<(), String> {
        let others = self.calls.get(&(of.group, queue)).map_or(&[][..], Vec::as_slice);
        let at_work = |c: &&Call| c.client != call.client && !self.hanging.contains(&c.client);
        let others: Vec<Call> = others.iter().filter(at_work).copied().collect();
        if others.is_empty() || !of.checked {
            return Ok(());
        }
        self.overlaps += 1;
        for other in others.into_iter().filter(|_| of.alone) {
            let window = self.window(queue, &other).or_else(|| self.window(queue, call));
            let Some(window) = window else {
                return Err(format!("{other:?} and {call:?} handle {queue:?} at once"));
            };
            *self.excused.entry(window).or_default() += 1;
        }
        Ok(())
    }
}
