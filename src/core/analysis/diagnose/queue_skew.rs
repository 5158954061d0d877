//! Finds topics whose messages are unevenly distributed over their queues.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_sim::base::ids::{GroupId, MessageQueue, Ms, MsgId, SeriesId, TopicId};
use lockstep_sim::model::Blocking;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::pop::PopFact;

use super::rules::Attribution;
use super::{Cause, RootFactor, Symptom};
use crate::guarantee::Missing;
use crate::measure::{Detail, Measurement, Occurrence};
use crate::status::{config_history, ownership};

/// Minimum wait for other message groups that is worth reporting.
const WAIT_MS: Ms = 2_000;
/// Minimum number of messages for traffic shares to be meaningful.
const MANY: usize = 40;

/// A stored message that has a message group.
struct Keyed {
    msg: MsgId,
    series: SeriesId,
    stored: u32,
    queue: MessageQueue,
}

/// Returns the problem of each topic that has one.
pub(super) fn find(measurement: &Measurement<'_>) -> Vec<(TopicId, Attribution)> {
    let shared = &measurement.session.world().shared;
    let mut topics: BTreeMap<TopicId, Vec<Keyed>> = BTreeMap::new();
    for msg in (0..shared.messages.len() as u32).map(MsgId) {
        let series = shared.names.message_group(shared.message(msg).series);
        if let Some((series, (stored, queue))) = series.zip(measurement.scan.stored(msg)) {
            topics.entry(queue.topic).or_default().push(Keyed { msg, series, stored, queue });
        }
    }
    topics
        .iter()
        .filter_map(|(topic, messages)| Some((*topic, of_topic(measurement, *topic, messages)?)))
        .collect()
}

/// Returns the uneven distribution that explains a growing backlog.
pub(super) fn explaining(
    found: &[(TopicId, Attribution)],
    one: &Occurrence,
) -> Option<Attribution> {
    let Detail::Backlog(lag) = &one.detail else { return None };
    let (_, attribution) = found.iter().find(|(topic, _)| *topic == lag.topic)?;
    // With a single queue, the rates say more.
    let is_single =
        matches!(attribution.cause, Cause::OneQueue { .. } | Cause::FewQueues { queues: 1, .. });
    let is_hot = matches!(attribution.cause, Cause::HotGroup { .. });
    let limit = lag.limit.clone().filter(|_| is_hot).map(RootFactor::Limit);
    (!is_single).then(|| attribution.clone().because_of(limit))
}

fn of_topic(
    measurement: &Measurement<'_>,
    topic: TopicId,
    messages: &[Keyed],
) -> Option<Attribution> {
    let world = measurement.session.world();
    let mut sizes: BTreeMap<SeriesId, usize> = BTreeMap::new();
    messages.iter().for_each(|one| *sizes.entry(one.series).or_default() += 1);
    let (series, most) = sizes.iter().max_by_key(|(_, size)| **size).filter(|_| sizes.len() > 1)?;
    let queues = world.shared.names.write_queue_count(topic).min(usize::from(u16::MAX)) as u16;
    let used = messages.iter().map(|one| one.queue).collect::<BTreeSet<_>>().len() as u16;
    // Queues that were added later had no share of the earlier messages.
    let name = &world.shared.names.topics[topic.index()].name;
    let first_ms = measurement.observer.at_ms(messages[0].stored);
    let is_resized = measurement.session.journal().iter().any(|(at_ms, command)| {
        *at_ms > first_ms && matches!(command, Command::UpdateTopic { name: of, .. } if of == name)
    });
    let found = |problem, evidence: Vec<u32>| {
        Attribution::in_category(Symptom::WaitForEachOther, problem, evidence)
    };
    if messages.len() >= MANY && 2 * most > messages.len() && queues > 1 {
        let first = messages.iter().find(|one| one.series == *series)?;
        let end = world.brokers[first.queue.broker.index()].store.range(first.queue).1;
        let lags = |group| {
            end - ownership::next_offset(world, group, first.queue).unwrap_or(0) >= MANY as i64 / 2
        };
        let problem =
            Cause::HotGroup { series: *series, percent: (most * 100 / messages.len()) as u32 };
        let attribution = found(problem, vec![first.stored]).advising(Missing::FinerGroup(*series));
        ownership::readers(world, topic).into_iter().any(lags).then_some(attribution)
    } else if sizes.len() >= 2 * usize::from(queues) && 2 * used <= queues && !is_resized {
        Some(found(Cause::FewQueues { topic, used, queues }, vec![messages[0].stored]))
    } else if used == 1 && world.shared.model.blocking == Blocking::Queue {
        let mut readers = ownership::readers(world, topic).into_iter();
        let evidence = readers.find_map(|group| waits_for_others(measurement, group, messages))?;
        Some(found(Cause::OneQueue { topic, queues }, evidence))
    } else {
        None
    }
}

/// Finds a message that other message groups kept waiting for [`WAIT_MS`] in an ordered consumer
/// group. Returns the fact that delivered the worst of them, and the one that delivered (or else
/// stored) the message.
fn waits_for_others(
    measurement: &Measurement<'_>,
    group: GroupId,
    messages: &[Keyed],
) -> Option<Vec<u32>> {
    let observer = &measurement.observer;
    // For each earlier message: its message group, its first delivery and the time when it finished.
    let mut occupied: Vec<(SeriesId, u32, Ms)> = Vec::new();
    for one in messages {
        let history = observer.history(one.msg, Some(group));
        let delivered = history.find(|fact| {
            matches!(fact, Fact::HandlingStarted { .. } | Fact::Pop(PopFact::Received { .. }))
        });
        let started = history.calls.first().map(|call| call.start).or(delivered);
        let (from_ms, until_ms) = (observer.at_ms(one.stored), observer.end_ms(started));
        let during =
            occupied.iter().rev().take_while(|(.., end_ms)| *end_ms > from_ms).take(MANY * MANY);
        let others = during.filter(|(series, ..)| *series != one.series);
        let waits = others.map(|(_, start, end_ms)| {
            ((until_ms.min(*end_ms) - from_ms.max(observer.at_ms(*start))).max(0), *start)
        });

        // The messages of a batch occupy the queue at the same time.
        let total_ms: Ms = waits.clone().map(|(wait_ms, _)| wait_ms).sum();
        if total_ms.min(until_ms - from_ms) >= WAIT_MS {
            let (_, worst) = waits.max()?;
            let is_ordered = config_history::is_ordered_at(&observer.run, group, worst as usize);
            return is_ordered.then(|| vec![worst, started.unwrap_or(one.stored)]);
        }
        let finished = history.find(|fact| {
            matches!(fact, Fact::MessageAcknowledged { .. } | Fact::DeadLettered { .. })
        });
        occupied.extend(started.map(|start| (one.series, start, observer.end_ms(finished))));
    }
    None
}
