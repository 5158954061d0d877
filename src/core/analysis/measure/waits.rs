//! Divides the time for which messages were unfinished by the state of their queue.

use std::collections::BTreeMap;
use std::iter::Sum;
use std::ops::Add;

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::fact::{Fact, StopKind};
use lockstep_sim::protocol::pop::{GrpcKind, PopFact};

use super::Observer;
use super::backlog::LONG_WAIT_MS;
use super::idle_queues::Reader;
use crate::status::config_history::is_ordered_at;
use crate::status::message;

/// The longest gap between two calls that counts as part of the first, for its ack and the next fetch.
const ROUND_TRIP_MS: Ms = 1_000;

/// The state of a queue while a message waits in it. If several apply, the first counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum WaitKind {
    /// A successful call was running, or the consumer's threads were busy with other queues.
    Work,
    /// A call was failing, or a retry was pending.
    Failures,
    /// The broker or the proxy was down or unreachable.
    Unavailable,
    /// No consumer was working on the queue.
    NoOwner,
}

impl WaitKind {
    /// All kinds.
    pub const ALL: &'static [Self] =
        &[Self::Work, Self::Failures, Self::Unavailable, Self::NoOwner];
}

/// The time from the storing of messages to their outcomes, summed by [`WaitKind`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Waits([Ms; WaitKind::ALL.len()]);

impl Waits {
    /// Returns one part, in ms.
    pub fn part_ms(&self, kind: WaitKind) -> Ms {
        self.0[kind as usize]
    }

    /// Returns the sum of the parts, in ms.
    pub fn total_ms(&self) -> Ms {
        self.0.iter().sum()
    }

    /// Returns all kinds, that of the largest part first.
    pub fn largest_first(&self) -> Vec<WaitKind> {
        let mut kinds = WaitKind::ALL.to_vec();
        kinds.order_by_key(|kind| -self.part_ms(*kind));
        kinds
    }

    /// Returns the share of one part, from 0 to 1.
    pub fn share(&self, kind: WaitKind) -> f64 {
        self.part_ms(kind) as f64 / self.total_ms().max(1) as f64
    }

    pub(super) fn plus(mut self, kind: WaitKind, ms: Ms) -> Self {
        self.0[kind as usize] += ms;
        self
    }
}

impl Add for Waits {
    type Output = Self;

    fn add(self, other: Self) -> Self {
        Self(std::array::from_fn(|kind| self.0[kind] + other.0[kind]))
    }
}

impl Sum for Waits {
    fn sum<I: Iterator<Item = Self>>(all: I) -> Self {
        all.fold(Self::default(), Add::add)
    }
}

/// An interval in which a queue of a consumer was in one state.
#[derive(Clone, Copy)]
struct Span {
    client: ClientId,
    kind: WaitKind,
    from_ms: Ms,
    until_ms: Ms,
}

/// A change of a queue's state, with the time that it has spent in each state before.
#[derive(Clone, Copy)]
struct Step {
    at_ms: Ms,
    kind: WaitKind,
    before: Waits,
}

impl Step {
    const FIRST: Self =
        Self { at_ms: 0, kind: WaitKind::NoOwner, before: Waits([0; WaitKind::ALL.len()]) };

    fn totals_at(&self, at_ms: Ms) -> Waits {
        self.before.plus(self.kind, at_ms - self.at_ms)
    }
}

/// The states of each reader's queues over time.
pub(super) struct QueueStates(BTreeMap<(Reader, MessageQueue), Vec<Step>>);

impl QueueStates {
    fn of(observer: &Observer<'_>) -> Self {
        let mut states = BTreeMap::new();
        for ((reader, queue), mut spans) in activity(observer) {
            spans.order_by_key(|span| span.from_ms);
            spans.extend(gaps(observer, queue, &spans));
            states.insert((reader, queue), steps(&spans));
        }
        Self(states)
    }
}

impl Observer<'_> {
    /// Divides the time since a message was stored, if it has waited long in that queue.
    pub(crate) fn long_wait(&self, msg: MsgId, group: GroupId) -> Option<Waits> {
        let run = &self.run;
        let history = self.history(msg, Some(group));
        let (stored, queue, _) = history.first_copy()?;
        let stored_ms = self.at_ms(stored);

        // In an unordered group, a failed message leaves its queue.
        let is_ordered = is_ordered_at(run, group, run.facts.len());
        let is_in_line =
            history.calls.iter().all(|call| call.end.is_none() || is_ordered && call.has_failed());
        let is_given_up =
            history.find(|fact| matches!(fact, Fact::MessageAcknowledged { .. })).is_some();
        let is_waiting =
            is_in_line && !is_given_up && !message::reason(run, msg, Some(group)).is_over();
        if !is_waiting
            || self.until_ms - stored_ms < LONG_WAIT_MS
            || run.world.shared.names.group_broadcasts(group)
        {
            return None;
        }
        Some(self.waits((group, None), queue, stored_ms, self.until_ms))
    }

    /// Divides an interval by the states of a queue.
    pub(crate) fn waits(
        &self,
        reader: Reader,
        queue: MessageQueue,
        from_ms: Ms,
        until_ms: Ms,
    ) -> Waits {
        let states = self.queue_states.get_or_init(|| QueueStates::of(self));
        let steps = states.0.get(&(reader, queue)).map_or(&[][..], Vec::as_slice);
        let [start, end] = [from_ms, until_ms].map(|at_ms| {
            let past = &steps[..steps.partition_point(|step| step.at_ms <= at_ms)];
            past.last().unwrap_or(&Step::FIRST).totals_at(at_ms)
        });
        Waits(std::array::from_fn(|kind| end.0[kind] - start.0[kind]))
    }
}

/// Returns the calls and retry pauses of each queue, and an empty span where a consumer takes it.
fn activity(observer: &Observer<'_>) -> BTreeMap<(Reader, MessageQueue), Vec<Span>> {
    let mut spans: BTreeMap<_, Vec<Span>> = BTreeMap::new();
    let mut add = |client, queue, kind, start: u32, mut until_ms: Ms| {
        // A graceful shutdown does not interrupt a call.
        if let Some((stop, how)) = observer.stop_of(client, start, observer.first_at(until_ms))
            && (how != StopKind::Clean || kind != WaitKind::Work)
        {
            until_ms = observer.at_ms(stop);
        }

        let reader = (observer.group_of(client), observer.broadcast_consumer(client));
        let span = Span { client, kind, from_ms: observer.at_ms(start), until_ms };
        spans.entry((reader, queue)).or_default().push(span);
    };

    let mut running = BTreeMap::new();
    for (index, fact) in observer.facts(0, u32::MAX) {
        let at_ms = observer.at_ms(index);
        match fact {
            Fact::HandlingStarted { client, queue, offset, .. } => {
                running.insert((client, queue, offset), index);
            }
            Fact::HandlingEnded { client, queue, offset, outcome, .. } => {
                let kind = match outcome {
                    Outcome::Success | Outcome::Commit => WaitKind::Work,
                    _ => WaitKind::Failures,
                };
                if let Some(start) = running.remove(&(client, queue, offset)) {
                    add(client, queue, kind, start, at_ms);
                }
            }
            Fact::QueueSuspended { client, queue, until_ms, .. }
            | Fact::Pop(PopFact::AttemptFailed { client, queue, next_ms: until_ms, .. }) => {
                add(client, queue, WaitKind::Failures, index, until_ms);
            }
            Fact::QueueAdded { client, queue, .. }
            | Fact::Pop(PopFact::Received { client, queue, .. }) => {
                add(client, queue, WaitKind::NoOwner, index, at_ms);
            }
            _ => {}
        }
    }

    for ((client, queue, _), start) in running {
        add(client, queue, WaitKind::Work, start, observer.until_ms);
    }
    spans
}

/// Returns the known states between the sorted spans of a queue's activity.
fn gaps(observer: &Observer<'_>, queue: MessageQueue, spans: &[Span]) -> Vec<Span> {
    let Some(first) = spans.first() else { return Vec::new() };
    let mut last = Span { kind: WaitKind::NoOwner, from_ms: 0, until_ms: 0, ..*first };
    let end = Span { from_ms: observer.until_ms, ..last };

    let mut found = Vec::new();
    for next in spans.iter().chain([&end]) {
        let gap = Span { from_ms: last.until_ms, until_ms: next.from_ms, ..last };
        if next.until_ms >= last.until_ms {
            last = *next;
        }

        // A `SimpleConsumer` retries by letting the invisible time expire.
        let grpc = observer.process(gap.client).grpc();
        let awaits_retry =
            gap.kind == WaitKind::Failures && grpc.is_some_and(|one| one.kind != GrpcKind::Push);
        if awaits_retry || gap.until_ms - gap.from_ms <= ROUND_TRIP_MS {
            found.push(gap);
            continue;
        }

        let outages = observer
            .outages(queue.broker, Some(gap.client))
            .map(|(period, _)| (WaitKind::Unavailable, period));
        let busy = observer
            .saturated_during(gap.client, (gap.from_ms, gap.until_ms))
            .map(|period| (WaitKind::Work, *period));
        for (kind, period) in outages.chain(busy) {
            let from_ms = period.from_ms.max(gap.from_ms);
            let until_ms = period.until_ms.min(gap.until_ms);
            match found.last_mut() {
                Some(known)
                    if known.kind == kind && known.until_ms == from_ms && from_ms < until_ms =>
                {
                    known.until_ms = until_ms
                }
                _ => found.push(Span { kind, from_ms, until_ms, ..gap }),
            }
        }
    }
    found
}

/// Resolves overlapping spans into one state at a time.
fn steps(spans: &[Span]) -> Vec<Step> {
    let mut edges = Vec::new();
    for span in spans.iter().filter(|span| span.from_ms < span.until_ms) {
        edges.extend([(span.from_ms, span.kind, 1), (span.until_ms, span.kind, -1)]);
    }
    edges.order_by_key(|(at_ms, ..)| *at_ms);

    let mut open = [0; WaitKind::ALL.len()];
    let mut steps = Vec::new();
    for (at_ms, kind, change) in edges {
        open[kind as usize] += change;
        let first_open = WaitKind::ALL.iter().copied().find(|kind| open[*kind as usize] > 0);
        let kind = first_open.unwrap_or(WaitKind::NoOwner);

        let last = steps.last().unwrap_or(&Step::FIRST);
        if kind != last.kind {
            steps.push(Step { at_ms, kind, before: last.totals_at(at_ms) });
        }
    }
    steps
}
