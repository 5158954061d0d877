//! Measures messages that were not processed exactly once: duplicated, dead-lettered, lost, refused
//! or still waiting behind an obstacle.

use std::collections::{BTreeMap, BTreeSet};
use std::mem::discriminant;

use lockstep_sim::base::ids::{ClientId, GroupId, MsgId};
use lockstep_sim::nodes::consumer::status::Status;
use lockstep_sim::processed::{Mark, Tally};
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::pop::PopFact;

use super::{
    Call, Detail, History, MIN_STALL_MS, Observer, Occurrence, Scan, SymptomKind, broadcasting,
    delays,
};
use crate::status::{Reason, message, ownership};
use crate::work;

/// Returns the symptoms of messages that did not reach their queue, or not on time.
pub(super) fn of_sends(observer: &Observer<'_>, scan: &Scan) -> Vec<Occurrence> {
    let world = observer.run.world;
    let (mut found, mut obstacles) = (Vec::new(), Vec::new());
    for msg in scan.unusual_sends.iter().copied() {
        let history = observer.history(msg, None);
        found.extend(refused(observer, &history));
        found.extend(delays::mistimed(observer, &history));
        let message = world.shared.message(msg);
        if scan.stored(msg).is_some() || history.accepted().is_none() {
            continue;
        }
        let readers = ownership::readers(world, message.topic);
        for group in readers.iter().copied().map(Some).chain(readers.is_empty().then_some(None)) {
            let (history, reason) =
                (observer.history(msg, group), message::reason(&observer.run, msg, group));
            // The tallies have the delayed messages that are lost, but not the half messages.
            let is_gone = message.transaction
                && matches!(
                    reason,
                    Reason::Lost { .. } | Reason::NeverVisible { given_up: true, .. }
                );
            found.extend(match is_gone {
                true => unprocessed(observer, &history, reason),
                false => waiting(observer, &history, reason, &mut obstacles),
            });
        }
    }
    // A message that the application sent again successfully is not missing.
    let identity = |msg| observer.identity(msg);
    let refused = found.iter().filter(|one| one.kind == SymptomKind::Refused);
    let mut missing: BTreeSet<_> = refused.map(|one| identity(one.msg)).collect();
    for msg in (0..world.shared.messages.len() as u32).map(MsgId) {
        if missing.contains(&identity(msg)) && observer.history(msg, None).accepted().is_some() {
            missing.remove(&identity(msg));
        }
    }
    found.retain(|one| one.kind != SymptomKind::Refused || missing.contains(&identity(one.msg)));
    found
}

/// Returns the occurrence if a send failed and no broker has accepted the message.
pub(super) fn refused(observer: &Observer<'_>, history: &History) -> Option<Occurrence> {
    let (index, failure) = history.facts.iter().find_map(|(index, fact)| match *fact {
        Fact::SendFailed { reason, .. } => Some((*index, reason)),
        _ => None,
    })?;
    let time = (observer.run.world.shared.message(history.msg).built_ms, observer.at_ms(index));
    let one =
        Occurrence::new(SymptomKind::Refused, history, time, [index], Detail::Refused(failure));
    history.accepted().is_none().then_some(Occurrence { group: None, ..one })
}

/// Returns an occurrence for each anomalous entry of a tally, and for its messages that cannot go on.
pub(super) fn of_reader(observer: &Observer<'_>, tally: &Tally) -> Vec<Occurrence> {
    let (group, consumer) = (Some(tally.group), tally.consumer);
    let (mut found, mut obstacles) = (Vec::new(), Vec::new());
    let mut repeats: BTreeMap<MsgId, usize> = BTreeMap::new();
    for entry in tally.marked(Mark::Repeated) {
        match entry.other_send {
            Some(other) => {
                found.extend(resent(observer, &observer.history(entry.msg, group), other, consumer))
            }
            None => *repeats.entry(entry.msg).or_default() += 1,
        }
    }
    for (msg, count) in repeats {
        found.extend(
            duplicates(observer, &observer.history(msg, group), consumer).into_iter().take(count),
        );
    }
    let dead: BTreeSet<MsgId> = tally.marked(Mark::DeadLettered).map(|entry| entry.msg).collect();
    found.extend(
        dead.into_iter().filter_map(|msg| dead_letter(observer, &observer.history(msg, group))),
    );
    for entry in tally.marked(Mark::Missing) {
        let history = observer.history(entry.msg, group);
        found.extend(match consumer {
            Some(client) => broadcasting::missed(observer, &history, client, entry.at_ms),
            None => {
                let reason = message::reason(&observer.run, entry.msg, group);
                // The status of a destroyed message describes the cache in which it is stuck.
                let is_stuck = !reason.is_over() && history.find(is_destroyed).is_some();
                let lost = || Reason::Lost {
                    loss: crate::status::finished::loss_of(&observer.run, entry.msg),
                };
                unprocessed(observer, &history, if is_stuck { lost() } else { reason })
            }
        });
    }
    for (msg, _) in tally.waiting.iter().inspect(|_| work::step()) {
        let history = observer.history(*msg, group);
        let stuck = broadcasting::stuck(observer, &history).filter(|one| one.consumer == consumer);
        found.extend(stuck.or_else(|| {
            match message::reason(&observer.run, *msg, group) {
                // The tally keeps a delivered message waiting as long as its consumer might finish it.
                reason @ (Reason::Passed { .. } | Reason::Lost { .. } | Reason::Deleted)
                    if consumer.is_none() =>
                {
                    unprocessed(observer, &history, reason)
                }
                reason => waiting(observer, &history, reason, &mut obstacles),
            }
        }));
    }
    found
}

/// Whether a fact removes a message from the store.
pub(crate) fn is_destroyed(fact: &Fact) -> bool {
    matches!(fact, Fact::MessageLost { .. } | Fact::MessageDeleted { .. })
}

/// Returns the anomalies of one message as its history and its status show them.
pub(super) fn of_history(
    observer: &Observer<'_>,
    history: &History,
    group: GroupId,
) -> Vec<Occurrence> {
    let names = &observer.run.world.shared.names;
    let consumers: BTreeSet<_> =
        history.calls.iter().map(|call| observer.broadcast_consumer(call.client)).collect();
    let mut found: Vec<_> = consumers
        .iter()
        .flat_map(|consumer| duplicates(observer, history, *consumer).into_iter().take(1))
        .collect();
    for other in observer.other_sends(history.msg) {
        if found.is_empty() {
            found.extend(consumers.iter().filter_map(|of| resent(observer, history, other, *of)));
        }
    }
    found.retain(|one| !names.is_idempotent(group, one.until_ms));
    let reason = message::reason(&observer.run, history.msg, Some(group));
    let missed = broadcasting::missed_by_any(observer, history);
    let is_unprocessed = !history.calls.iter().any(|call| call.succeeded);
    let is_gone = is_unprocessed
        && matches!(reason, Reason::Passed { .. } | Reason::Lost { .. } | Reason::Deleted);
    found.extend(
        missed
            .or_else(|| dead_letter(observer, history))
            .or_else(|| is_gone.then(|| unprocessed(observer, history, reason))?),
    );
    found
}

/// Pairs each successful call of a reader after its first with the one before it.
fn duplicates(
    observer: &Observer<'_>,
    history: &History,
    consumer: Option<ClientId>,
) -> Vec<Occurrence> {
    let is_own = |call: &Call| observer.broadcast_consumer(call.client) == consumer;
    let mut calls: Vec<Call> =
        history.calls.iter().copied().filter(|call| call.succeeded && is_own(call)).collect();
    // A scripted `SimpleConsumer` records a call for each ack, even for the same delivery.
    calls.dedup_by(|later, earlier| {
        let is_receive = |fact: &Fact| matches!(*fact, Fact::Pop(PopFact::Received { client, .. }) if client == later.client);
        later.client == earlier.client
            && observer.is_scripted(later.client)
            && !history.all(is_receive).any(|fact| (earlier.start..later.start).contains(&fact))
    });
    let pairs = calls.windows(2).enumerate();
    pairs.map(|(index, pair)| repeat(observer, history, [pair[0], pair[1]], index == 0)).collect()
}

/// Pairs a reader's first successful calls for a message and for another send of its label.
fn resent(
    observer: &Observer<'_>,
    history: &History,
    other_send: MsgId,
    consumer: Option<ClientId>,
) -> Option<Occurrence> {
    let first_success = |history: &History| {
        let mut calls = history.calls.iter().copied();
        calls.find(|call| call.succeeded && observer.broadcast_consumer(call.client) == consumer)
    };
    let own = first_success(history)?;
    let other = first_success(&observer.history(other_send, history.group))?;

    let calls = if other.start < own.start { [other, own] } else { [own, other] };
    Some(repeat(observer, history, calls, true))
}

fn repeat(
    observer: &Observer<'_>,
    history: &History,
    [first, second]: [Call; 2],
    is_first: bool,
) -> Occurrence {
    let time = (observer.at_ms(first.start), observer.at_ms(second.start));
    let evidence = [first.start, second.start].into_iter().chain(first.end);
    let detail = Detail::Repeated { first, second, is_first };
    Occurrence {
        consumer: observer.broadcast_consumer(second.client),
        ..Occurrence::new(SymptomKind::Duplicated, history, time, evidence, detail)
    }
}

fn dead_letter(observer: &Observer<'_>, history: &History) -> Option<Occurrence> {
    let on_receive = history.find(|fact| matches!(fact, Fact::Pop(PopFact::DeadOnReceive { .. })));
    let fact = history.dead_lettered().or(on_receive)?;
    if history.deliveries() == 0 {
        return unprocessed(observer, history, message::dead(&observer.run, history.group));
    }
    let time = (observer.at_ms(fact), observer.at_ms(fact));
    Some(Occurrence::new(SymptomKind::DeadLettered, history, time, [fact], Detail::Dead))
}

/// Returns the occurrence for a message that a broker accepted and that will not be processed.
fn unprocessed(observer: &Observer<'_>, history: &History, reason: Reason) -> Option<Occurrence> {
    let accepted = history.accepted()?;
    let delivered = history.find(|fact| {
        matches!(fact, Fact::HandlingStarted { .. } | Fact::Pop(PopFact::Received { .. }))
    });
    let is_ongoing = matches!(reason, Reason::NotReadable { .. } | Reason::Stranded { .. });
    let is_skipped = is_ongoing || matches!(reason, Reason::Dead { .. } | Reason::Passed { .. });
    let kind = if is_skipped && delivered.is_none() {
        SymptomKind::NeverDelivered
    } else {
        SymptomKind::Lost
    };
    let gone = history.find(|fact| match fact {
        Fact::MessageLost { .. }
        | Fact::MessageDeleted { .. }
        | Fact::WheelGaveUp { .. }
        | Fact::TransactionGivenUp { .. } => kind == SymptomKind::Lost,
        Fact::SentNowhere { .. } | Fact::BroadcastDropped { .. } => true,
        _ => false,
    });
    let end = gone.or(history.dead_lettered());
    let (time, evidence) =
        ((observer.at_ms(accepted), observer.end_ms(end)), [Some(accepted), delivered, end]);
    let one = Occurrence::new(
        kind,
        history,
        time,
        evidence.into_iter().flatten(),
        Detail::Unprocessed(reason),
    );
    Some(Occurrence { is_ongoing, ..one })
}

/// Returns the occurrence if a waiting message cannot be read, or is the first of its consumer group
/// behind this kind of obstacle. `known` holds the obstacles so far.
fn waiting(
    observer: &Observer<'_>,
    history: &History,
    reason: Reason,
    known: &mut Vec<(GroupId, std::mem::Discriminant<Reason>)>,
) -> Option<Occurrence> {
    let group = history.group?;
    let is_unreadable = matches!(reason, Reason::NotReadable { .. } | Reason::Stranded { .. });
    let own_topic = observer.run.world.shared.message(history.msg).topic;
    let is_retry = matches!(reason, Reason::NotReadable { queue, .. } if queue.topic != own_topic);
    if is_unreadable && (history.deliveries() == 0 || is_retry) {
        return unprocessed(observer, history, reason);
    }
    let since = history.first_copy().map(|(fact, ..)| fact).or(history.accepted())?;
    let time = (observer.at_ms(since), observer.until_ms);
    let key = (group, discriminant(&reason));
    // However short the wait has been, nothing ends it once the last consumer is gone.
    let is_abandoned = matches!(reason, Reason::NoConsumer { last: Some(_) });
    let is_brief = time.1 - time.0 < MIN_STALL_MS && !is_abandoned;
    // The invisible time after a failure is the wait for the retry.
    let awaits_retry = matches!(reason, Reason::Invisible { .. })
        && history.calls.last().is_some_and(Call::has_failed);
    if is_brief || awaits_retry || known.contains(&key) || !is_obstacle(observer, &reason) {
        return None;
    }
    known.push(key);
    let one =
        Occurrence::new(SymptomKind::Stalled, history, time, [since], Detail::Waiting(reason));
    Some(Occurrence { is_ongoing: true, is_minor: true, ..one })
}

/// Whether a status can keep a message waiting indefinitely. Others resolve themselves.
pub(crate) fn is_obstacle(observer: &Observer<'_>, reason: &Reason) -> bool {
    match *reason {
        Reason::NoConsumer { .. }
        | Reason::LockHeld { .. }
        | Reason::OfAbsentMember { .. }
        | Reason::OfOtherReader { .. }
        | Reason::Hangs { .. }
        | Reason::CutOff { .. }
        | Reason::ProxyDown { .. }
        | Reason::Paused
        | Reason::Uncommitted { .. }
        | Reason::Stranded { .. }
        // An open transaction is up to the application, unless its decision was blocked.
        | Reason::HalfOpen { undone: Some(_), .. }
        | Reason::ResetPending { .. } => true,
        // A delayed message is not stalled before it is due.
        Reason::BrokerDown { due_ms, .. } => due_ms.is_none_or(|due_ms| observer.until_ms - due_ms >= MIN_STALL_MS),
        // A live holder may still acknowledge the message.
        Reason::BehindInvisible { holder, .. } | Reason::Invisible { holder, .. } => {
            holder.is_none_or(|client| matches!(observer.process(client).status(), Status::Ended(_)))
        }
        _ => false,
    }
}

/// Returns a minor occurrence for a message whose delivery was irregular.
pub(super) fn attempts(observer: &Observer<'_>, history: &History) -> Option<Occurrence> {
    let mut delivered = history.all(|fact| {
        matches!(fact, Fact::HandlingStarted { .. } | Fact::Pop(PopFact::Popped { .. }))
    });
    let first = delivered.next()?;
    let time = (observer.at_ms(first), observer.at_ms(delivered.next_back().unwrap_or(first)));
    let detail = Detail::Attempts { deliveries: history.deliveries() };
    Some(Occurrence {
        is_minor: true,
        ..Occurrence::new(SymptomKind::Redelivered, history, time, [], detail)
    })
}
