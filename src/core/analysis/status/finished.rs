//! Determines whether a consumer group has finished a message or will never receive it.

use lockstep_sim::base::ids::{BrokerId, GroupId, MessageQueue, MsgId};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::protocol::fact::Loss;
use lockstep_sim::protocol::fact::{Fact, FactRecord};

use super::skipped::{passed_by, started_past};
use super::{Reason, Run, SkippedBy, grpc, ownership, replicas, resets};
use crate::index::Category;

/// Returns the reason if a consumer group has finished a message or will never receive it.
pub(crate) fn reason(
    run: &Run<'_>,
    msg: MsgId,
    group: GroupId,
    (queue, offset): (MessageQueue, i64),
) -> Option<Reason> {
    let broker = run.world.brokers.get(queue.broker.index())?;
    if is_lost(run, msg, (queue, offset)) {
        let loss = loss_of(run, msg);
        // The caller has already handled messages in flight at a gRPC consumer.
        let holder = ownership::holding(run.world, group, (msg, queue, offset));
        return match holder.and_then(Process::classic) {
            Some(_) => None,
            None if was_handled(run, msg, group, (queue, offset)) => {
                Some(Reason::DoneLost { loss })
            }
            None => Some(Reason::Lost { loss }),
        };
    }
    let grpc = ownership::is_grpc(run.world, group);
    let next = ownership::next_offset(run.world, group, queue);
    let cached = cached(run, group, (msg, queue, offset));
    // A reset or a handover may have moved the offset back before finished messages.
    if cached && next.is_some_and(|next| offset >= next) {
        return None;
    }
    let last = last_touch(run, msg, group, (queue, offset));
    let nowhere = last.and_then(|(index, _)| stored_nowhere(run, msg, group, index));
    match last.map(|(_, record)| record.fact) {
        Some(Fact::MessageAcknowledged { .. }) => {
            let moved_back = last
                .is_some_and(|(index, _)| went_back(run, group, queue, offset, index))
                || grpc && grpc::comes_again(run.world, group, (queue, offset))
                || last.is_some_and(|(index, _)| forgotten(run, group, (queue, offset), index))
                // The message was finished after a reset that is still pending.
                || resets::awaited(run, group, queue).is_some_and(|reset| reset.offset <= offset);
            if !moved_back && nowhere.is_some() {
                return nowhere;
            }
            if !moved_back {
                return Some(match grpc.then(|| grpc::open_before(run, group, queue, offset)) {
                    Some(Some((head, batch))) => Reason::DoneBehind { head, batch },
                    _ => Reason::Done,
                });
            }
        }
        Some(Fact::SentBack { .. }) => return nowhere.or(Some(Reason::Done)),
        _ => {}
    }
    if offset < broker.store.range(queue).0 || broker.store.at(queue, offset).is_none() {
        return Some(match started_past(run, msg, group, (queue, offset)) {
            true => Reason::Passed { by: SkippedBy::Start },
            false => Reason::Deleted,
        });
    }
    // A pending reset skips everything below its target.
    let awaited = resets::awaited(run, group, queue).filter(|_| !grpc && !cached);
    if awaited.is_some_and(|awaited| offset < awaited.offset) {
        return Some(Reason::Passed { by: SkippedBy::Reset });
    }
    // A message below the owner's pull offset is skipped even before an offset is committed.
    let read = ownership::holder(run.world, group, queue);
    let read = read.filter(|(_, entry)| !entry.dropped && !cached).map(|(_, e)| e.next_offset);
    next.max(read).filter(|next| offset < *next)?;
    if grpc && grpc::is_open(run, group, queue, offset) {
        return None;
    }
    // Still finished: the offset moved back but has passed the message again.
    let done = match last.map(|(_, record)| record.fact) {
        Some(Fact::MessageAcknowledged { .. }) => true,
        // A second delivery can wait in a consumer's cache until after the first is acknowledged.
        Some(Fact::HandlingStarted { .. }) if grpc => {
            was_acknowledged(run, msg, group, (queue, offset))
        }
        _ => false,
    };
    let again = grpc && grpc::comes_again(run.world, group, (queue, offset));
    if done && !again && nowhere.is_none() && resets::awaited(run, group, queue).is_none() {
        return Some(Reason::Done);
    }
    if let Some(reason) = stored_nowhere(run, msg, group, u32::MAX) {
        return Some(reason);
    }
    // A pending reset will cause it to be read again.
    if let Some(awaited) = resets::awaited(run, group, queue)
        && awaited.offset <= offset
        && ownership::wants(run.world, group, queue, msg)
    {
        return awaited.pause();
    }
    Some(Reason::Passed { by: passed_by(run, msg, group, queue, offset) })
}

/// Whether a consumer group's last action on the copy at an offset was to acknowledge it.
pub(crate) fn is_acknowledged(
    run: &Run<'_>,
    msg: MsgId,
    group: GroupId,
    copy: (MessageQueue, i64),
) -> bool {
    let last = last_touch(run, msg, group, copy).map(|(_, record)| record.fact);
    matches!(last, Some(Fact::MessageAcknowledged { .. }))
}

/// Whether a group member has ever acknowledged the copy at an offset.
fn was_acknowledged(run: &Run<'_>, msg: MsgId, group: GroupId, copy: (MessageQueue, i64)) -> bool {
    let history = run.fact_index.newest_of(msg, run.facts.len());
    history.filter_map(|index| run.facts.get(index as usize)).any(|record| {
        matches!(record.fact, Fact::MessageAcknowledged { client, queue, offset, .. }
            if (queue, i64::from(offset)) == copy && run.world.clients[client.index()].group() == group)
    })
}

/// Whether the copy at an offset was lost from disk, even if the offset has been reused.
fn is_lost(run: &Run<'_>, msg: MsgId, (queue, offset): (MessageQueue, i64)) -> bool {
    let broker = &run.world.brokers[queue.broker.index()];
    if broker.store.range(queue).1 <= offset {
        return true;
    }
    if broker.store.at(queue, offset).is_some_and(|record| record.msg == msg) {
        return false;
    }
    let mut history = run.fact_index.newest_of(msg, run.facts.len());
    let of_copy = history.find_map(|index| match run.facts.get(index as usize)?.fact {
        Fact::MessageLost { queue: q, offset: o, .. } if q == queue && i64::from(o) == offset => {
            Some(true)
        }
        Fact::MessageStored { queue: q, offset: o, .. } if q == queue && i64::from(o) == offset => {
            Some(false)
        }
        _ => None,
    });
    of_copy.unwrap_or_default()
}

/// Whether a group member acknowledged a copy or processed it successfully. Success is enough
/// because the broker rejects acknowledgements of a lost record.
fn was_handled(run: &Run<'_>, msg: MsgId, group: GroupId, copy: (MessageQueue, i64)) -> bool {
    let of_group = |client: lockstep_sim::base::ids::ClientId| {
        run.world.clients.get(client.index()).is_some_and(|c| c.group() == group)
    };
    let history = run.fact_index.newest_of(msg, run.facts.len());
    let mut facts = history.filter_map(|index| run.facts.get(index as usize)).map(|r| r.fact);
    let last = facts.find_map(|fact| match fact {
        Fact::HandlingStarted { client, .. } if of_group(client) => Some(false),
        Fact::HandlingEnded { client, queue, outcome, .. }
            if of_group(client) && queue == copy.0 =>
        {
            Some(matches!(outcome, Outcome::Success | Outcome::Commit))
        }
        _ => None,
    });
    last == Some(true) || is_acknowledged(run, msg, group, copy)
}

/// Whether a live group member has the copy in its cache.
fn cached(run: &Run<'_>, group: GroupId, (msg, queue, offset): (MsgId, MessageQueue, i64)) -> bool {
    let holder = ownership::holding(run.world, group, (msg, queue, offset));
    holder.and_then(Process::classic).is_some_and(|client| {
        let entry = client.queues.get(&queue).filter(|entry| !entry.dropped);
        entry.is_some_and(|e| e.contains(offset) || e.taken().iter().any(|m| m.offset == offset))
    })
}

/// Returns the last fact that records a group member's action on the copy at an offset.
pub(crate) fn last_touch<'a>(
    run: &Run<'a>,
    msg: MsgId,
    group: GroupId,
    (queue, offset): (MessageQueue, i64),
) -> Option<(u32, &'a FactRecord)> {
    let at = offset as u32;
    let mine = |client: lockstep_sim::base::ids::ClientId| {
        run.world.clients.get(client.index()).is_some_and(|c| c.group() == group)
    };
    // Facts before this copy was stored concern an earlier copy.
    let is_birth = |record: &FactRecord| matches!(record.fact, Fact::MessageStored { queue: q, offset: o, .. } if q == queue && o == at);
    let history = run.fact_index.newest_of(msg, run.facts.len());
    let mut since = history.map_while(|index| {
        let record = run.facts.get(index as usize)?;
        (!is_birth(record)).then_some((index, record))
    });
    since.find_map(|(index, record)| {
        let touches = match record.fact {
            Fact::MessageAcknowledged { client, queue: q, offset: o, .. } => {
                mine(client) && q == queue && o == at
            }
            Fact::SentBack { client, .. } => mine(client),
            // A redelivery makes the message unfinished again.
            Fact::HandlingStarted { client, queue: q, offset: o, .. } => {
                mine(client) && q == queue && o == at
            }
            Fact::Pop(lockstep_sim::protocol::pop::PopFact::Popped {
                group: of,
                queue: q,
                offset: o,
                ..
            }) => of == group && q == queue && o == at,
            _ => false,
        };
        touches.then_some((index, record))
    })
}

/// Whether a consumer group restarted reading a queue at or below `offset` after fact `since`.
fn went_back(run: &Run<'_>, group: GroupId, queue: MessageQueue, offset: i64, since: u32) -> bool {
    let history = run.fact_index.newest_in(Category::Position(queue), run.facts.len());
    let mut after = history.take_while(|index| *index > since);
    let fact = |index: u32| run.facts.get(index as usize).map(|r| (index, r.fact));
    after.by_ref().filter_map(fact).any(|(index, fact)| match fact {
        Fact::OffsetReset { group: of, offset: to, .. } => {
            of == group && i64::from(to) <= offset && !resets::is_lost(run, index)
        }
        Fact::QueueAdded { client, offset: to, .. } => {
            let mine = run.world.clients.get(client.index()).is_some_and(|c| c.group() == group);
            mine && i64::from(to) <= offset
        }
        _ => false,
    })
}

/// Whether a broker crash lost the acknowledgement at fact `acknowledged`: the reloaded consumer
/// offset has not passed the message, no POP state marks it as acknowledged, and no consumer has
/// continued past it.
/// Source: `ConsumerOffsetManager.load`, `ConsumerOrderInfoManager.load`.
fn forgotten(
    run: &Run<'_>,
    group: GroupId,
    (queue, offset): (MessageQueue, i64),
    acknowledged: u32,
) -> bool {
    let crashed = crashed_since(run, queue.broker, acknowledged);
    let recorded = replicas::consumer_offset(run.world, group, queue);
    let behind = crashed && recorded.is_some_and(|recorded| recorded <= offset);
    match ownership::is_grpc(run.world, group) {
        true if run.world.shared.group(group).pop.orderly => {
            behind && !grpc::is_acked(run.world, group, (queue, offset))
        }
        true => false,
        false => behind && ownership::holder(run.world, group, queue).is_none(),
    }
}

/// Whether a broker crashed or lost power after a fact.
fn crashed_since(run: &Run<'_>, broker: BrokerId, fact: u32) -> bool {
    let last = run.fact_index.newest_in(Category::Crash(broker), run.facts.len()).next();
    last.is_some_and(|crash| crash >= fact)
}

/// Whether a consumer group's last action on a copy was to acknowledge it, and the broker has
/// crashed since.
pub(crate) fn is_acknowledged_before_crash(
    run: &Run<'_>,
    msg: MsgId,
    group: GroupId,
    copy: (MessageQueue, i64),
) -> bool {
    let last = last_touch(run, msg, group, copy);
    last.is_some_and(|(index, record)| {
        matches!(record.fact, Fact::MessageAcknowledged { .. })
            && crashed_since(run, copy.0.broker, index)
    })
}

/// Returns the reason if the attempt that ended at fact `end` failed, and nobody kept the message for a
/// retry.
fn stored_nowhere(run: &Run<'_>, msg: MsgId, group: GroupId, end: u32) -> Option<Reason> {
    let before = run.fact_index.newest_of(msg, run.facts.len()).filter(|index| *index < end);
    let mut facts = before.filter_map(|index| run.facts.get(index as usize)).map(|r| r.fact);
    let of_group = |client: lockstep_sim::base::ids::ClientId| {
        run.world.clients.get(client.index()).is_some_and(|c| c.group() == group)
    };
    let last = facts.find(|fact| match fact {
        Fact::SentNowhere { group: of, .. } | Fact::BroadcastDropped { group: of, .. } => {
            *of == group
        }
        Fact::HandlingStarted { client, .. } => of_group(*client),
        _ => false,
    });
    match last? {
        Fact::SentNowhere { .. } => Some(Reason::SentNowhere),
        Fact::BroadcastDropped { .. } => Some(Reason::BroadcastDropped),
        _ => None,
    }
}

/// Returns the cause of the latest loss of a copy of a message.
pub(crate) fn loss_of(run: &Run<'_>, msg: MsgId) -> Loss {
    let mut history = run.fact_index.newest_of(msg, run.facts.len());
    let loss = history.find_map(|index| match run.facts[index as usize].fact {
        Fact::MessageLost { loss, .. } => Some(loss),
        _ => None,
    });
    loss.unwrap_or(Loss::Power)
}
