//! Makes symptoms of stalls: of the unserved queues, and of the messages that hold up later ones.
//! The latter come from a message's own facts, so that an explanation needs no pass over the run.

use std::collections::{BTreeMap, BTreeSet};
use std::mem::discriminant;

use lockstep_sim::base::ids::{GroupId, Ms, MsgId};
use lockstep_sim::model::Blocking;
use lockstep_sim::processed::{BLOCKING_MS, LONG_STALL_MS, MIN_STALL_MS};
use lockstep_sim::protocol::fact::Fact;

use super::idle_queues::active_since;
use super::{Call, Detail, History, Observer, Occurrence, Stall, SymptomKind};
use crate::status::{Reason, config_history, message, ownership};

/// Number of failures that makes a message a poison message.
pub(crate) const POISON: u32 = 5;
/// Number of offsets after a message that are searched for one that it holds up.
const LOOKAHEAD: i64 = 64;

/// Whether a message with this status blocks its queue although a listener is working on it: the
/// call has run for a long time at `now_ms`, or the message keeps failing.
pub fn is_blocking(reason: &Reason, now_ms: Ms) -> bool {
    matches!(*reason, Reason::Handled { from_ms, attempt, .. }
        if now_ms - from_ms >= BLOCKING_MS || attempt > POISON)
}

/// Adds the stalls of idle queues, and removes the occurrences that describe the same waits.
pub(super) fn add_idle(observer: &Observer<'_>, stalls: &[Stall], found: &mut Vec<Occurrence>) {
    let undelivered = found.iter().filter(|one| one.kind == SymptomKind::NeverDelivered);
    let undelivered: BTreeSet<_> = undelivered.map(|one| (one.group, one.msg)).collect();
    let stalls =
        stalls.iter().filter(|stall| !undelivered.contains(&(Some(stall.group), stall.msg)));
    let idle: Vec<Occurrence> = stalls.map(|stall| idle(observer, stall)).collect();
    let waits = || idle.iter().filter(|one| !one.is_minor);
    let waiting: BTreeSet<_> = waits().map(|one| (one.group, one.msg)).collect();

    // A wait names only one of the messages of a batch, or of those that are not committed.
    let starts: BTreeSet<_> = waits().map(|one| (one.group, one.queue(), one.from_ms)).collect();
    let includes_wait = |one: &Occurrence| {
        let at = |ms| (one.group, one.queue(), ms);
        starts.range(at(one.from_ms)..at(one.until_ms)).next().is_some()
    };

    let status =
        |one: &Occurrence| discriminant(&message::reason(&observer.run, one.msg, one.group));
    let ongoing: Vec<_> =
        idle.iter().filter(|one| one.is_ongoing).map(|one| (one.group, status(one))).collect();
    found.retain(|one| match &one.detail {
        // A message is not the obstacle while nothing is being processed.
        Detail::Blocking { failures, is_ordered, longest, .. } => {
            let has_waited =
                waiting.contains(&(one.group, one.msg)) || *is_ordered && includes_wait(one);
            *failures >= POISON || !has_waited || is_abandoned(observer, longest)
        }
        Detail::Waiting(reason) => !ongoing.contains(&(one.group, discriminant(reason))),
        _ => true,
    });

    // A pause between the attempts of a message that never succeeds adds nothing to its stall.
    let blocked: BTreeMap<_, Ms> = found
        .iter()
        .filter(|one| one.is_ongoing && !one.is_minor)
        .filter(|one| matches!(one.detail, Detail::Blocking { failures: POISON.., .. }))
        .map(|one| ((one.group, one.msg), one.from_ms))
        .collect();
    let is_within_block = |one: &Occurrence| {
        let since_ms = blocked.get(&(one.group, one.msg));
        !one.is_ongoing && since_ms.is_some_and(|ms| one.from_ms - ms >= MIN_STALL_MS)
    };

    // Nor does the time until another consumer repeats a call that is a stall itself.
    let stuck: BTreeSet<_> = found
        .iter()
        .filter(|one| !one.is_minor)
        .filter(|one| matches!(&one.detail, Detail::Blocking { longest, .. } if is_abandoned(observer, longest)))
        .map(|one| (one.group, one.msg, one.from_ms))
        .collect();
    let is_stuck = |one: &Occurrence| stuck.contains(&(one.group, one.msg, one.from_ms));
    found.extend(idle.into_iter().filter(|one| !is_within_block(one) && !is_stuck(one)));
}

fn idle(observer: &Observer<'_>, stall: &Stall) -> Occurrence {
    let history = observer.history(stall.msg, Some(stall.group));
    let evidence = history.first_copy().map(|(stored, ..)| stored).into_iter().chain(stall.end);
    let time = (stall.from_ms, stall.until_ms);
    Occurrence {
        consumer: stall.consumer,
        is_ongoing: stall.end.is_none(),
        is_minor: stall.end.is_some() && time.1 - time.0 < LONG_STALL_MS,
        ..Occurrence::new(SymptomKind::Stalled, &history, time, evidence, Detail::Idle(*stall))
    }
}

/// Returns the occurrence if a message that a consumer group has started holds up later ones:
/// through all its attempts in an ordered group, and during one call in any other.
pub(super) fn blocking(observer: &Observer<'_>, history: &History) -> Option<Occurrence> {
    let (run, msg, group) = (&observer.run, history.msg, history.group?);
    let first = history.calls.first()?;
    let finishes = |fact: &Fact| {
        matches!(
            fact,
            Fact::MessageAcknowledged { .. } | Fact::SentBack { .. } | Fact::DeadLettered { .. }
        )
    };
    let finished = history.all(finishes).find(|index| *index > first.start);
    let calls =
        || history.calls.iter().take_while(|call| finished.is_none_or(|end| call.start < end));
    let failures = calls().filter(|call| call.has_failed()).count() as u32;
    if failures == 0 && observer.end_ms(finished) - observer.at_ms(first.start) < LONG_STALL_MS {
        return None;
    }
    let longest = *calls().max_by_key(|call| observer.duration_ms(call))?;
    let is_ordered = config_history::is_ordered_at(run, group, first.start as usize);
    let is_open = finished.is_none() && !message::reason(run, msg, Some(group)).is_over();

    // A wait between a short call and the first failed one is a stall with a cause of its own.
    let first_failed = calls().find(|call| call.has_failed()).unwrap_or(first);
    let has_waited = observer.at_ms(first_failed.start) - observer.at_ms(first.start)
        >= LONG_STALL_MS
        && observer.duration_ms(&longest) < LONG_STALL_MS;
    let attempts_start = if has_waited { first_failed.start } else { first.start };

    let (start, end) = match is_ordered {
        true if is_open => (attempts_start, None),
        true => (attempts_start, finished.or(calls().filter_map(|call| call.end).max())),
        false if longest.end.is_none() && !observer.is_running(&longest) => return None,
        false => (longest.start, longest.end.into_iter().chain(finished).min()),
    };
    if end.is_none() && !is_open {
        return None;
    }

    // A restart of the whole group does not undo the time for which a call was stuck.
    let as_of = if is_abandoned(observer, &longest) { Some(longest.start) } else { end };
    let from_ms =
        observer.at_ms(start).max(active_since(observer, group, as_of.unwrap_or(u32::MAX))?);
    let time = (from_ms, observer.end_ms(end));
    let held_for = |least_ms| holds_up(observer, group, (first, is_ordered), time, least_ms);
    let is_slow_call =
        observer.duration_ms(&longest) >= LONG_STALL_MS && observer.is_slower_than_usual(&longest);
    // Growing pauses keep the failures of an outage few, however long they block the queue.
    let keeps_failing = is_ordered && failures > 1;
    let limit_ms = if is_slow_call || keeps_failing { LONG_STALL_MS } else { BLOCKING_MS };
    let long = (time.1 - time.0 >= limit_ms).then(|| held_for(limit_ms)).flatten();
    let (held, held_up) =
        long.or_else(|| (is_ordered && (failures > 0 || is_slow_call)).then(|| held_for(1))?)?;
    let evidence = [start, held_up].into_iter().chain(end);
    let detail = Detail::Blocking { longest, failures, is_ordered, held };
    let one = Occurrence::new(SymptomKind::Stalled, history, time, evidence, detail);
    Some(Occurrence { is_ongoing: end.is_none(), is_minor: long.is_none(), ..one })
}

/// Whether a call was already slow when its consumer stopped, hung or discarded its result.
fn is_abandoned(observer: &Observer<'_>, call: &Call) -> bool {
    // An interrupted call ends just before its consumer stops.
    let until = observer.first_at(observer.end_ms(call.end) + 1);
    let stop = observer.stop_of(call.client, call.start, until).map(|(stop, _)| stop);
    let discarded = || {
        let is_own = |fact: &Fact| matches!(*fact, Fact::ResultDiscarded { client, msg, .. } if client == call.client && msg == call.msg);
        observer.facts(call.end?, until).find(|(_, fact)| is_own(fact)).map(|(index, _)| index)
    };

    let is_slow = |call: &Call| {
        observer.duration_ms(call) >= LONG_STALL_MS && observer.is_slower_than_usual(call)
    };
    is_slow(call)
        && stop.or_else(discarded).is_some_and(|end| is_slow(&Call { end: Some(end), ..*call }))
}

/// Iterates over the next messages in the queue of a call that a consumer group subscribes to.
pub(crate) fn later_messages<'a>(
    observer: &'a Observer<'_>,
    group: GroupId,
    call: &'a Call,
) -> impl Iterator<Item = MsgId> + 'a {
    let world = observer.run.world;
    let store = &world.brokers[call.queue.broker.index()].store;
    let records = (1..=LOOKAHEAD)
        .filter_map(move |ahead| store.at(call.queue, i64::from(call.offset) + ahead));
    records
        .map(|record| record.msg)
        .filter(move |msg| ownership::wants(world, group, call.queue, *msg))
}

/// Returns a later message, with a fact about it, that spent `least_ms` of an interval waiting for
/// its delivery or, with a classic concurrent listener, for the consumer offset to pass it.
fn holds_up(
    observer: &Observer<'_>,
    group: GroupId,
    (call, is_ordered): (&Call, bool),
    (from_ms, until_ms): (Ms, Ms),
    least_ms: Ms,
) -> Option<(MsgId, u32)> {
    let shared = &observer.run.world.shared;
    let by_message_group = is_ordered && shared.model.blocking == Blocking::MessageGroup;
    let holds_offset = !is_ordered && observer.process(call.client).classic().is_some();
    let is_long = |start: u32, end_ms: Ms| end_ms - observer.at_ms(start).max(from_ms) >= least_ms;
    let later = later_messages(observer, group, call);
    later.filter(|msg| !by_message_group || shared.same_message_group(*msg, call.msg)).find_map(
        |msg| {
            let history = observer.history(msg, Some(group));
            let stored = history
                .find(|f| matches!(f, Fact::MessageStored { queue, .. } if *queue == call.queue))?;
            let own = history.calls.first();
            let started_ms = own.map_or(until_ms, |call| observer.at_ms(call.start).min(until_ms));
            let done =
                own.and_then(|call| call.end).filter(|end| holds_offset && is_long(*end, until_ms));
            Some((msg, done.or(is_long(stored, started_ms).then_some(stored))?))
        },
    )
}
