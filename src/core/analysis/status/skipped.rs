//! Determines why a consumer group skipped a message: a reset, its starting offset, a tag filter or
//! data loss.

use lockstep_sim::base::ids::{BrokerId, ClientId, GroupId, MessageQueue, MsgId};
use lockstep_sim::protocol::fact::{Disk, Loss};
use lockstep_sim::protocol::fact::{Fact, FilterSide};
use lockstep_sim::protocol::pop::PopFact;

use super::finished::last_touch;
use super::{Run, SkippedBy, config_history, ownership, resets};
use crate::index::Category;

/// Returns the cause of a consumer offset moving past a record.
pub(crate) fn passed_by(
    run: &Run<'_>,
    msg: MsgId,
    group: GroupId,
    queue: MessageQueue,
    offset: i64,
) -> SkippedBy {
    let mut by = SkippedBy::Other;
    let stored = stored_by(run, msg, (queue, offset));
    // Facts from before this record was stored concern an earlier record at the same offset.
    let since = |index: u32| stored.is_none_or(|stored| index > stored);
    let filtered = filtered_by(run, msg, group, (queue, offset));
    let positions = run.fact_index.newest_in(Category::Position(queue), run.facts.len());
    for index in positions.take_while(|index| Some(*index) > filtered) {
        let Some(record) = run.facts.get(index as usize) else { continue };
        let mine = |client: ClientId| {
            run.world.clients.get(client.index()).is_some_and(|c| c.group() == group)
        };
        match record.fact {
            Fact::OffsetReset { group: of, offset: to, .. }
                if of == group
                    && i64::from(to) > offset
                    && since(index)
                    && !resets::is_lost(run, index) =>
            {
                return SkippedBy::Reset;
            }
            Fact::OffsetCorrected { client, offset: from, corrected, .. }
                if mine(client)
                    && since(index)
                    && i64::from(from) <= offset
                    && offset < i64::from(corrected) =>
            {
                return match moved_by_reset(run, group, queue, (index, corrected)) {
                    true => SkippedBy::Reset,
                    false => SkippedBy::Correction,
                };
            }
            // The offset was beyond a truncated queue, and the broker moved it back to the new end.
            Fact::OffsetCorrected { client, offset: from, corrected, .. }
                if mine(client)
                    && since(index)
                    && from > corrected
                    && offset < i64::from(corrected)
                    && last_loss(run, queue.broker, index).is_some() =>
            {
                // An older record was not lost. It was still in the cache that the client dropped.
                let loss = last_loss(run, queue.broker, stored.unwrap_or(index));
                return loss.map_or(SkippedBy::Correction, SkippedBy::Loss);
            }
            Fact::QueueAdded { client, .. }
                if mine(client)
                    && first_read(run, index)
                        .is_some_and(|(read, to)| to > offset && since(read)) =>
            {
                by = SkippedBy::Start;
            }
            Fact::Pop(PopFact::PopOffsetChosen { group: of, offset: to, .. })
                if of == group && since(index) && i64::from(to) > offset =>
            {
                by = SkippedBy::Start;
            }
            _ => {}
        }
    }
    if filtered.is_some() {
        return SkippedBy::Filter;
    }
    match ownership::wants(run.world, group, queue, msg) {
        true if pop_filtered(run, msg, group).is_some() => SkippedBy::Filter,
        true if let Some(loss) =
            stored.and_then(|fact| lay_before(run, group, (queue, offset), fact)) =>
        {
            SkippedBy::Loss(loss)
        }
        true => by,
        false => SkippedBy::Filter,
    }
}

/// Returns the fact that filtered out a record by tag, using the subscriptions at that time: on the
/// broker by its subscription table, or on the consumer after the pull.
pub(crate) fn filtered_by(
    run: &Run<'_>,
    msg: MsgId,
    group: GroupId,
    (queue, offset): (MessageQueue, i64),
) -> Option<u32> {
    let stored = stored_by(run, msg, (queue, offset))?;
    let mine = |client: ClientId| {
        run.world.clients.get(client.index()).is_some_and(|c| c.group() == group)
    };
    let unwanted = |client: ClientId, by: FilterSide, index: u32| match by {
        FilterSide::Client => !config_history::wants_at(run, client, msg, index as usize),
        FilterSide::Broker => {
            wrote_table(run, group, queue.broker, index).is_some_and(|(writer, fact)| {
                !config_history::wants_at(run, writer, msg, fact as usize)
            })
        }
    };
    let reads = run.fact_index.newest_in(Category::Filtered(queue), run.facts.len());
    let mut reads =
        reads.take_while(|i| *i > stored).filter(|index| match run.facts[*index as usize].fact {
            Fact::MessagesFiltered { client, offset: from, by, .. } => {
                mine(client) && i64::from(from) <= offset && unwanted(client, by, *index)
            }
            _ => false,
        });
    reads.next()
}

/// Returns the consumer whose heartbeat last wrote a broker's subscription table before a fact, and
/// the index of that heartbeat's fact.
pub(crate) fn wrote_table(
    run: &Run<'_>,
    group: GroupId,
    broker: BrokerId,
    before: u32,
) -> Option<(ClientId, u32)> {
    let count = run.facts.len().min(before as usize);
    let index = run.fact_index.newest_in(Category::Subscription(broker, group), count).next()?;
    match run.facts[index as usize].fact {
        Fact::SubscriptionReplaced { client, .. } => Some((client, index)),
        _ => None,
    }
}

/// Returns the fact in which a proxy acknowledged a message that did not match the receiver's
/// filter.
pub(crate) fn pop_filtered(run: &Run<'_>, msg: MsgId, group: GroupId) -> Option<u32> {
    run.fact_index.newest_of(msg, run.facts.len()).find(|index| {
        matches!(run.facts[*index as usize].fact,
            Fact::Pop(PopFact::FilteredOnReceive { group: of, .. }) if of == group)
    })
}

/// Whether an offset correction was caused by a reset. The broker answers the first pull after a
/// reset with PULL_OFFSET_MOVED and the new offset, which the client adopts.
/// Source: `PullMessageProcessor.processRequest`,
/// `ConsumerOffsetManager.queryThenEraseResetOffset`.
fn moved_by_reset(
    run: &Run<'_>,
    group: GroupId,
    queue: MessageQueue,
    (correction, corrected): (u32, u32),
) -> bool {
    let mine = |client: ClientId| {
        run.world.clients.get(client.index()).is_some_and(|c| c.group() == group)
    };
    let mut before = run.fact_index.newest_of_queue(queue, correction as usize);
    let last = before.find_map(|index| match run.facts.get(index as usize)?.fact {
        Fact::OffsetReset { group: of, offset, .. } if of == group => Some(offset == corrected),
        Fact::OffsetCorrected { client, .. } | Fact::MessagesPulled { client, .. }
            if mine(client) =>
        {
            Some(false)
        }
        _ => None,
    });
    last == Some(true)
}

/// Returns the fact that stored a copy.
fn stored_by(run: &Run<'_>, msg: MsgId, (queue, offset): (MessageQueue, i64)) -> Option<u32> {
    run.fact_index.places_of(msg, run.facts.len()).find(|index| {
        run.facts.get(*index as usize).is_some_and(|r| match r.fact {
            Fact::MessageStored { queue: q, offset: o, .. } => q == queue && i64::from(o) == offset,
            _ => false,
        })
    })
}

/// Returns the latest loss of a broker's power or disk before a fact.
fn last_loss(run: &Run<'_>, broker: BrokerId, before: u32) -> Option<Loss> {
    let stops = run.fact_index.newest_in(Category::Crash(broker), before as usize);
    let stop = stops
        .map(|index| index as usize)
        .find(|index| run.facts[*index].fact.is_host_failure_of(broker))?;

    // A broker can lose its disk while it is down, so the start decides.
    let mut later = run.facts[stop..before as usize].iter();
    let disk = later.find_map(|record| match record.fact {
        Fact::BrokerStarted { broker: own, disk } if own == broker => Some(disk),
        _ => None,
    });
    Some(match disk {
        Some(Disk::Replacement) => Loss::Disk { broker, on_restart: true },
        Some(Disk::Own) | None => Loss::Power,
    })
}

/// Returns the loss that truncated a queue but not its consumer offset, if a record was therefore stored
/// (at fact `stored`) below that offset.
fn lay_before(
    run: &Run<'_>,
    group: GroupId,
    (queue, offset): (MessageQueue, i64),
    stored: u32,
) -> Option<Loss> {
    let loss = last_loss(run, queue.broker, stored)?;
    let before = run.facts.get(..stored as usize).unwrap_or_default();
    let is_at = |q: MessageQueue, o: u32| q == queue && i64::from(o) == offset;
    let is_replacement = before
        .iter()
        .any(|r| matches!(r.fact, Fact::MessageLost { queue: q, offset: o, .. } if is_at(q, o)));
    let mine = |client: ClientId| {
        run.world.clients.get(client.index()).is_some_and(|c| c.group() == group)
    };
    let beyond = |to: u32| i64::from(to) > offset;
    let is_below = is_replacement
        && before.iter().any(|r| match r.fact {
            Fact::OffsetCommitted { group: of, queue: q, offset: to } => {
                of == group && q == queue && beyond(to)
            }
            Fact::MessageAcknowledged { client, queue: q, offset: o, .. } => {
                q == queue && i64::from(o) >= offset && mine(client)
            }
            // A consumer that had cached the lost record goes on pulling after it.
            Fact::MessagesPulled { client, queue: q, offset: from, count } => {
                q == queue && beyond(from + u32::from(count)) && mine(client)
            }
            Fact::QueueAdded { client, queue: q, offset: to } => {
                q == queue && beyond(to) && mine(client)
            }
            Fact::Pop(PopFact::PopOffsetChosen { group: of, queue: q, offset: to }) => {
                of == group && q == queue && beyond(to)
            }
            _ => false,
        });
    is_below.then_some(loss)
}

/// Whether a consumer group started past a record before retention deleted it, and so never needed
/// it.
pub(crate) fn started_past(
    run: &Run<'_>,
    msg: MsgId,
    group: GroupId,
    (queue, offset): (MessageQueue, i64),
) -> bool {
    let deleted = run.fact_index.newest_of(msg, run.facts.len()).find(|index| {
        run.facts.get(*index as usize).is_some_and(|r| match r.fact {
            Fact::MessageDeleted { queue: q, offset: o, .. } => {
                q == queue && i64::from(o) == offset
            }
            _ => false,
        })
    });
    let Some(deleted) = deleted else { return false };
    let mine = |client: ClientId| {
        run.world.clients.get(client.index()).is_some_and(|c| c.group() == group)
    };
    let mut behind = None;
    for index in run.fact_index.newest_in(Category::Position(queue), deleted as usize) {
        let Some(record) = run.facts.get(index as usize) else { continue };
        let to = match record.fact {
            Fact::QueueAdded { client, .. } if mine(client) => {
                first_read(run, index).map(|(_, to)| to)
            }
            Fact::Pop(PopFact::PopOffsetChosen { group: of, offset: to, .. }) if of == group => {
                Some(i64::from(to))
            }
            Fact::OffsetReset { group: of, offset: to, .. } if of == group => Some(i64::from(to)),
            _ => None,
        };
        if let Some(to) = to {
            behind = Some(behind.unwrap_or(true) && to > offset);
        }
    }
    behind == Some(true) && last_touch(run, msg, group, (queue, offset)).is_none()
}

/// Returns the fact and offset at which a consumer started reading the queue it took at fact
/// `added`: those of the first pull response, or of `added` until there is one. An orderly client
/// recomputes its start on the first pull, by when the maximum offset may have moved. Source:
/// `DefaultMQPushConsumerImpl.pullMessage`.
pub(crate) fn first_read(run: &Run<'_>, added: u32) -> Option<(u32, i64)> {
    let Fact::QueueAdded { client, queue, offset, .. } = run.facts.get(added as usize)?.fact else {
        return None;
    };
    let mut later = (added..).zip(run.facts.get(added as usize..)?).skip(1);
    let found = later.find_map(|(index, record)| match record.fact {
        Fact::MessagesPulled { client: c, queue: q, offset, .. }
        | Fact::MessagesFiltered { client: c, queue: q, offset, .. }
        | Fact::PullHeld { client: c, queue: q, offset }
            if c == client && q == queue =>
        {
            Some(Some((index, i64::from(offset))))
        }
        Fact::OffsetCorrected { client: c, queue: q, .. }
        | Fact::QueueDropped { client: c, queue: q, .. }
        | Fact::QueueRemoved { client: c, queue: q, .. }
            if c == client && q == queue =>
        {
            Some(None)
        }
        _ => None,
    });
    found.flatten().or(Some((added, i64::from(offset))))
}
