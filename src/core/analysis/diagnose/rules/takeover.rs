//! Causes of a second delivery: duplicates, and calls that another consumer overlapped or overtook.

use lockstep_sim::base::ids::{ClientId, Ms, Party};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::{DropReason, Fact, GrantKind, ResetHow, StopKind, StoredKind};
use lockstep_sim::protocol::pop::{ActKind, PopFact};

use super::{Attribution, Case, Cause, Symptom};
use crate::guarantee::{Missing, can_await_termination};
use crate::index::Category;
use crate::measure::{Call, Detail, MIN_STALL_MS, Observer, Occurrence};
use crate::problem::Held;
use crate::status::config_history;

/// The longest time from the grant of a lock to the start of consumption in the same rebalance.
const LOCK_TO_START_MS: Ms = 10_000;
/// The longest time for the requests of a shutdown that is considered.
const SHUTDOWN_MS: Ms = 3_000;

impl Case<'_> {
    /// Returns the fact with which the consumer of the second call took its queue, and the offset. A
    /// start beyond the message of that call does not explain it.
    pub(super) fn queue_added(&self) -> Option<(u32, u32)> {
        let (_, second) = self.calls?;
        self.queue_added_for(&second).filter(|(_, offset)| *offset <= second.offset)
    }

    /// Returns the fact with which the consumer of a call took its queue, and the offset.
    fn queue_added_for(&self, call: &Call) -> Option<(u32, u32)> {
        let mut positions = self
            .observer
            .run
            .fact_index
            .newest_in(Category::Position(call.queue), call.start as usize);
        positions.find_map(|index| match self.observer.fact(index) {
            Fact::QueueAdded { client, offset, .. } if client == call.client => {
                Some((index, offset))
            }
            _ => None,
        })
    }

    /// Whether the first call could not have counted as progress, whatever happened from fact
    /// `fault` on: its result had been discarded or its ack given up, or it outlasted its
    /// invisible time.
    fn is_progress_void(&self, fault: u32) -> bool {
        let discarded = self.history.find(|fact| {
            matches!(
                fact,
                Fact::ResultDiscarded { .. }
                    | Fact::Pop(PopFact::ActFailed { act: ActKind::Ack, next_ms: None, .. })
            )
        });
        discarded.is_some_and(|index| index < fault) || self.expiry(&self.history).is_some()
    }

    /// Returns the first consumer's call for the message at which the second one started to read,
    /// if that call was still running at fact `handover`.
    fn unfinished_head(&self, handover: u32) -> Option<Call> {
        let ((first, _), (_, offset)) = (self.calls?, self.queue_added()?);
        let store = &self.observer.run.world.brokers[first.queue.broker.index()].store;
        let history =
            self.observer.history(store.at(first.queue, offset.into())?.msg, self.one.group);
        let runs = |call: &&Call| {
            call.client == first.client
                && call.start < handover
                && call.end.is_none_or(|end| end > handover)
        };
        history.calls.iter().find(runs).copied()
    }
}

/// The calls processed two messages with one label.
pub(super) fn resent(case: &Case<'_>) -> Option<Attribution> {
    let (a, b) = case.duplicate().filter(|(a, b)| a.msg != b.msg)?;
    let first = case.observer.history(a.msg.min(b.msg), None);
    let second = case.observer.history(a.msg.max(b.msg), None);

    let failure = first.find(|fact| matches!(fact, Fact::SendFailed { .. }));
    let cause =
        Cause::Resent { first: first.msg, second: second.msg, had_failed: failure.is_some() };
    Some(Attribution::of(
        cause,
        [first.accepted(), failure, second.accepted()].into_iter().flatten(),
    ))
}

/// The calls processed two copies that separate send attempts had stored.
pub(super) fn send_retried(case: &Case<'_>) -> Option<Attribution> {
    let (first, second) = case.duplicate()?;
    let stored = |call: Call| {
        case.history.find(|fact| {
            matches!(*fact, Fact::MessageStored { queue, offset, kind, .. }
                if (queue, offset) == (call.queue, call.offset) && kind != StoredKind::Retry)
        })
    };
    let copies = [stored(first)?, stored(second)?];
    let retry = case.history.all(|fact| matches!(fact, Fact::SendStarted { .. })).nth(1)?;
    let cause = Cause::SendRetried {
        producer: case.observer.run.world.shared.message(case.one.msg).producer,
    };
    (copies[0] != copies[1]).then(|| Attribution::of(cause, copies.into_iter().chain([retry])))
}

/// The broker stored the message for each of two commits of its transaction.
pub(super) fn committed_twice(case: &Case<'_>) -> Option<Attribution> {
    case.duplicate().filter(|(a, b)| (a.queue, a.offset) != (b.queue, b.offset))?;
    let mut copies = case
        .history
        .all(|fact| matches!(fact, Fact::MessageStored { kind: StoredKind::Committed, .. }));
    let check = case.history.find(|fact| matches!(fact, Fact::TransactionChecked { .. }))?;
    Some(Attribution::of(Cause::CommittedTwice, [copies.next()?, copies.next()?, check]))
}

/// A reset moved the offset to the message or before it.
pub(super) fn offset_rewound(case: &Case<'_>) -> Option<Attribution> {
    let (_, second) = case.duplicate()?;
    repeat_after_reset(case, second)
}

/// A reset lets POP deliver from a queue whose previous batch is still being processed.
pub(super) fn overlap_after_reset(case: &Case<'_>) -> Option<Attribution> {
    let Detail::Overlap { first, second } = case.one.detail else { return None };
    case.observer.process(first.client).grpc()?;
    repeat_after_reset(case, first).or_else(|| repeat_after_reset(case, second))
}

/// Names the reset, if any, because of which a call repeats its message.
fn repeat_after_reset(case: &Case<'_>, second: Call) -> Option<Attribution> {
    let observer = case.observer;
    let group = case.one.group?;
    let history = observer.history(second.msg, Some(group));
    let first = history.calls[0];

    // A client applies a legacy reset only after a pause, in which it may go on processing.
    let first_call = history.received(&first).unwrap_or(first.start);
    let pause_ms = observer.run.world.shared.model.reset_offset_pause_ms;
    let since = observer.first_at(observer.at_ms(first_call) - pause_ms);
    let (reset, _) = observer.incidents(since, second.start).rfind(|(index, fact)| {
        matches!(*fact, Fact::OffsetReset { group: of, queue, offset, how }
            if (of, queue) == (group, second.queue) && offset <= second.offset && (*index > first_call || how == ResetHow::Clients))
    })?;
    Some(Attribution::of(Cause::OffsetRewound { group }, [reset]))
}

pub(super) fn consume_timeout(case: &Case<'_>) -> Option<Attribution> {
    matches!(case.one.detail, Detail::Repeated { .. } | Detail::Attempts { .. }).then_some(())?;
    case.history.facts.iter().find_map(|(index, fact)| match *fact {
        Fact::ConsumeTimedOut { client, .. } => {
            Some(Attribution::of(Cause::ConsumeTimeout { client }, [*index]))
        }
        _ => None,
    })
}

/// One of the two consumers hung while the other took over.
pub(super) fn hang(case: &Case<'_>) -> Option<Attribution> {
    let ((first, second), group, observer) = (case.calls?, case.one.group?, case.observer);
    let at_ms = |call: &Call| observer.at_ms(call.start);
    case.observer.hangs().find_map(|(hang, client)| {
        let (own, other) =
            [(first, second), (second, first)].into_iter().find(|(own, _)| own.client == client)?;
        // A queue that it took only after resuming was not taken from it.
        let is_new_queue = own.start == second.start
            && case.queue_added().is_some_and(|(added, _)| added > hang.fact);
        let is_taken_over = other.client != client
            && !is_new_queue
            && (hang.from_ms..=hang.until_ms).contains(&at_ms(&other));
        let has_resumed =
            observer.end_ms(own.end) >= hang.until_ms && hang.until_ms < observer.until_ms;
        if is_taken_over && has_resumed && observer.process(client).classic().is_some() {
            let problem = Cause::Returned { client, group, messages: 1, offset: false };
            let mut incidents = observer.incidents(hang.fact, u32::MAX);
            let resumed = incidents
                .find(|(_, fact)| *fact == Fact::ConsumerResumed { client })
                .map(|(index, _)| index);
            return Some(Attribution::in_category(
                Symptom::DeliveredAgain,
                problem,
                [hang.fact].into_iter().chain(resumed),
            ));
        }
        // A short hang does not explain a redelivery that comes much later.
        let delivered_ms =
            case.history.received(&first).map_or(at_ms(&first), |fact| observer.at_ms(fact));
        let is_cause = client == first.client
            && 2 * hang.within((delivered_ms, at_ms(&second))) >= at_ms(&second) - delivered_ms;
        (is_taken_over || is_cause)
            .then(|| Attribution::of(Cause::ProgressNotReported { client, by: None }, [hang.fact]))
    })
}

/// The second consumer was cut off when the first took its queue. It never gave the queue up, so it
/// went on from its own position, whatever the first had committed.
pub(super) fn stale_offset(case: &Case<'_>) -> Option<Attribution> {
    let (first, second) = case.duplicate().filter(|(a, b)| a.queue == b.queue)?;
    let (kept, _) = case.queue_added()?;
    let (taken, _) = case.queue_added_for(&first).filter(|(taken, _)| *taken > kept)?;

    let taken_ms = case.observer.at_ms(taken);
    let mut outages = case.observer.outages(second.queue.broker, Some(second.client));
    let (period, by) = outages.find(|(period, by)| {
        matches!(by, Held::Cut { .. }) && (period.from_ms..=period.until_ms).contains(&taken_ms)
    })?;

    let cause = Cause::StaleOffset { client: second.client, other: first.client, by };
    Some(Attribution::of(cause, [period.fact, taken]))
}

/// Returns the fact in which a resumed consumer moved the consumer offset of an occurrence's queue
/// backwards. Source: `RemoteBrokerOffsetStore.persistAll`; `ConsumerOffsetManager.commitOffset`
/// accepts a lower offset with only a warning.
pub(in crate::diagnose) fn lower_offset(
    observer: &Observer<'_>,
    client: ClientId,
    one: &Occurrence,
) -> Option<u32> {
    let (_, queue, _) = observer.history(one.msg, one.group).first_copy()?;
    let mut incidents = observer.incidents(observer.first_at(one.from_ms), u32::MAX);
    let (resumed, _) = incidents.find(|(_, fact)| *fact == Fact::ConsumerResumed { client })?;
    let committed = |(index, fact): (u32, Fact)| match fact {
        Fact::OffsetCommitted { group, queue: of, offset }
            if (Some(group), of) == (one.group, queue) =>
        {
            Some((index, offset))
        }
        _ => None,
    };
    let (_, before) = observer.facts(0, resumed).rev().find_map(committed)?;
    let is_reset = |fact: &Fact| matches!(*fact, Fact::OffsetReset { group, queue: of, .. } if (Some(group), of) == (one.group, queue));
    let later = observer.facts(resumed, u32::MAX).take_while(|(_, fact)| !is_reset(fact));
    later.filter_map(committed).find(|(_, offset)| *offset < before).map(|(index, _)| index)
}

/// The message was finished, but a long call for an earlier one kept the consumer offset behind it.
/// Source: `ProcessQueue.removeMessage`.
pub(super) fn held_offset(case: &Case<'_>) -> Option<Attribution> {
    let ((first, second), observer) = (case.duplicate()?, case.observer);
    observer
        .process(first.client)
        .classic()
        .filter(|client| client.listener == ListenerKind::Concurrent)?;
    let handover = observer
        .stop_of(first.client, first.start, second.start)
        .map_or(second.start, |(stop, _)| stop);
    let head = case
        .unfinished_head(handover)
        .filter(|head| head.msg != first.msg && first.end < Some(handover))?;
    let is_long = observer.at_ms(handover) - observer.at_ms(head.start) >= MIN_STALL_MS;
    is_long.then(|| {
        Attribution::of(Cause::CallHoldsOffset { client: first.client }, [head.start, handover])
    })
}

/// A classic consumer shut down while a call was running. In concurrent mode that call also keeps
/// the offsets of the messages after it uncommitted.
/// Source: `shutdown` of `ConsumeMessageConcurrentlyService` and `ConsumeMessageOrderlyService`.
pub(super) fn shutdown_did_not_wait(case: &Case<'_>) -> Option<Attribution> {
    // Waiting for a call that commits nothing would not have moved the offset.
    if case.duplicate().is_some() && super::failures::not_committed(case).is_some() {
        return None;
    }

    let ((first, second), group, observer) = (case.calls?, case.one.group?, case.observer);
    observer.process(first.client).classic()?;
    let until = observer.first_at(observer.at_ms(second.start) + 1);
    let (stop, _) = observer
        .stop_of(first.client, first.start, until)
        .filter(|(_, how)| *how == StopKind::Clean)?;
    // The shutdown commits the offsets several requests before it ends.
    let is_request = |(_, fact): &(u32, Fact)| match *fact {
        Fact::CommandApplied { index } => matches!(&observer.run.journal[index as usize].1,
            Command::StopConsumer { name, .. } if name == observer.name(first.client)),
        _ => false,
    };
    let since = observer.first_at(observer.at_ms(stop) - SHUTDOWN_MS);
    let began = observer.facts(since, stop).rfind(is_request).map_or(stop, |(index, _)| index);
    let running = Some(first)
        .filter(|call| call.end.is_none_or(|end| end > began))
        .or_else(|| case.unfinished_head(began))
        .or_else(|| case.unfinished_head(stop))?;
    let model = &observer.run.world.shared.model;
    let await_ms =
        match config_history::group_at(&observer.run, group, stop as usize).await_termination_ms {
            -1 => model.await_termination_when_shutdown_ms,
            ms => ms,
        };
    let attribution = Attribution::of(
        Cause::ShutdownDidNotWait { client: first.client, await_ms },
        [running.start, stop],
    );
    Some(
        attribution.advising(
            can_await_termination(model.version).then_some(Missing::AwaitTermination(group)),
        ),
    )
}

/// The broker moved an offset that was beyond the end of the queue to before the message. Source:
/// `DefaultMessageStore.getMessage`, with the status `OFFSET_OVERFLOW_BADLY`.
pub(super) fn offset_beyond_end(case: &Case<'_>) -> Option<Attribution> {
    let ((first, second), observer) = (case.duplicate()?, case.observer);
    // A message that was itself lost can come back only as another record.
    if case.history.find(|fact| matches!(fact, Fact::MessageLost { .. })).is_some() {
        return None;
    }
    let (stop, _) = observer
        .incidents(0, second.start)
        .rfind(|(_, fact)| fact.is_host_failure_of(first.queue.broker))?;
    let positions =
        observer.run.fact_index.newest_in(Category::Position(second.queue), second.start as usize);
    positions.take_while(|index| *index > stop.max(first.start)).find_map(|index| {
        let Fact::OffsetCorrected { client, offset: from, corrected: to, .. } =
            observer.fact(index)
        else {
            return None;
        };
        let is_cause = Some(observer.group_of(client)) == case.one.group
            && to <= first.offset
            && first.offset < from;
        is_cause
            .then(|| Attribution::of(Cause::OffsetBeyondEnd { client, from, to }, [stop, index]))
    })
}

/// Whether the listener had not committed the message by its second call. Any takeover repeats it then.
fn is_uncommitted(case: &Case<'_>, second: &Call) -> bool {
    let commit = case.history.find(|fact| matches!(fact, Fact::MessageAcknowledged { .. }));
    let is_committed = commit.is_some_and(|fact| fact < second.start);
    !is_committed && super::failures::not_committed(case).is_some()
}

/// The consumer or the broker crashed between the two calls.
pub(super) fn crash(case: &Case<'_>) -> Option<Attribution> {
    let (first, second) = case.duplicate()?;
    if case.ends_after_expiry(&case.history, &first) || is_uncommitted(case, &second) {
        return None;
    }

    case.observer.incidents(first.start, second.start).find_map(|(index, fact)| {
        let cause = match fact {
            Fact::ConsumerStopped { client, how: StopKind::Crash | StopKind::Silent }
                if client == first.client =>
            {
                Cause::ConsumerCrashed { client }
            }
            Fact::BrokerStopped { broker, how }
                if !how.is_clean()
                    && broker == first.queue.broker
                    && !case.is_progress_void(index) =>
            {
                Cause::BrokerCrashed { broker }
            }
            _ => return None,
        };
        Some(Attribution::of(cause, [index]))
    })
}

/// An outage or a partition between the two calls cut the first consumer off from the broker.
pub(super) fn unreachable(case: &Case<'_>) -> Option<Attribution> {
    let ((first, second), observer) = (case.duplicate()?, case.observer);
    let from_ms: Ms = observer.at_ms(case.history.received(&first).unwrap_or(first.start));
    let mut outages = case.observer.outages(first.queue.broker, Some(first.client));
    let (period, by) =
        outages.find(|(period, _)| period.within((from_ms, observer.at_ms(second.start))) >= 0)?;
    if case.is_progress_void(period.fact) || is_uncommitted(case, &second) {
        return None;
    }
    let crashed = |broker| {
        let mut stops = observer.incidents(observer.first_at(period.from_ms), period.fact + 1);
        stops.any(|(_, fact)| matches!(fact, Fact::BrokerStopped { broker: of, how } if of == broker && !how.is_clean()))
    };
    let cause = match by {
        Held::Down { party: Party::Broker(broker) } if crashed(broker) => {
            Cause::BrokerCrashed { broker }
        }
        _ => Cause::ProgressNotReported { client: first.client, by: Some(by) },
    };
    Some(Attribution::of(cause, [period.fact]))
}

/// The second consumer took the queue at an offset that the first had not committed past, after a
/// rebalance had moved the queue.
pub(super) fn queue_reassigned(case: &Case<'_>) -> Option<Attribution> {
    let (first, second) =
        case.duplicate().filter(|(a, b)| (a.queue, a.offset) == (b.queue, b.offset))?;
    let ((added, _), observer) = (case.queue_added()?, case.observer);
    // A consumer that has had the queue all along did not start from the other's offset.
    if case.queue_added_for(&first).is_some_and(|(taken, _)| taken > added) {
        return None;
    }

    let is_dropped = |fact: &Fact| {
        matches!(*fact, Fact::QueueDropped { client, queue, reason: DropReason::Reallocated | DropReason::Unrouted }
            if (client, queue) == (first.client, first.queue))
    };
    // The old owner may learn of the change after the new one.
    let period_ms = observer.run.world.shared.model.rebalance_wait_interval_ms;
    let until = observer.first_at(observer.at_ms(second.start) + period_ms + 1);
    let (dropped, _) =
        observer.facts(first.start.min(added), until).find(|(_, fact)| is_dropped(fact))?;
    let is_trigger = |(_, fact): &(u32, Fact)| match *fact {
        Fact::MemberJoined { group, .. } | Fact::MemberLeft { group, .. } => {
            Some(group) == case.one.group
        }
        Fact::BrokerStopped { .. } | Fact::BrokerStarted { .. } => true,
        Fact::CommandApplied { index } => matches!(
            observer.run.journal[index as usize].1,
            Command::UpdateTopic { .. } | Command::AddBroker { .. }
        ),
        _ => false,
    };
    let since = observer.first_at(observer.at_ms(added.min(dropped)) - 3 * period_ms);
    let trigger =
        observer.facts(since, added.min(dropped)).rfind(is_trigger).map(|(index, _)| index);
    let cause = Cause::QueueReassigned { from: first.client, to: second.client };
    Some(Attribution::of(cause, [added, dropped].into_iter().chain(trigger)))
}

/// The second owner got the lock because the first one's had expired during its call.
pub(super) fn lock_expired(case: &Case<'_>) -> Option<Attribution> {
    let (observer, Detail::Overlap { first, second }) = (case.observer, &case.one.detail) else {
        return None;
    };
    let (added, _) = case.queue_added()?;
    let since = observer.first_at(observer.at_ms(added) - LOCK_TO_START_MS).max(first.start);
    let (granted, _) = observer.facts(since, added).rfind(|(_, fact)| {
        matches!(*fact, Fact::LockGranted { queue, how: GrantKind::Expired { from }, .. } if (queue, from) == (first.queue, first.client))
    })?;
    let cause = Cause::LockExpired { from: first.client, to: second.client };
    Some(Attribution::of(cause, [granted]).ranked(2))
}
