//! Selects the intervals in which a queue was unserved although its consumer group should have run.

use std::collections::BTreeMap;

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId};
use lockstep_sim::processed::{Processed, Queues};
use lockstep_sim::protocol::fact::{Fact, StopKind};

use super::{MIN_STALL_MS, Observer};
use crate::status::message;

/// A consumer group, or one consumer of a broadcasting group by its first process.
pub(super) type Reader = (GroupId, Option<ClientId>);

/// A stall of one queue in one consumer group.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Stall {
    pub group: GroupId,
    /// The broadcasting consumer, if the stall is its own.
    pub consumer: Option<ClientId>,
    pub queue: MessageQueue,
    /// The message whose delivery ended the stall, or the first waiting message if it is ongoing.
    pub msg: MsgId,
    pub from_ms: Ms,
    pub until_ms: Ms,
    /// The fact that ended the stall; `None` if it is ongoing.
    pub end: Option<u32>,
}

impl Stall {
    /// Returns the overlap with an interval, in ms; negative if there is none.
    pub(crate) fn within(&self, (from_ms, until_ms): (Ms, Ms)) -> Ms {
        until_ms.min(self.until_ms) - from_ms.max(self.from_ms)
    }

    /// Returns the part of an interval that lies within the stall.
    pub(crate) fn clamp(&self, (from_ms, until_ms): (Ms, Ms)) -> (Ms, Ms) {
        (from_ms.max(self.from_ms), until_ms.min(self.until_ms))
    }
}

/// Returns the time since which a consumer group has been expected to consume, as of fact `until`. It
/// is not before its first consumer starts or after all have shut down gracefully.
pub(super) fn active_since(observer: &Observer<'_>, group: GroupId, until: u32) -> Option<Ms> {
    let mut running = 0_usize;
    let mut since_ms = None;
    for (index, fact) in observer.incidents(0, until) {
        match fact {
            _ if observer.group_in(&fact) != Some(group) => {}
            Fact::ConsumerStarted { .. } => {
                running += 1;
                since_ms.get_or_insert(observer.at_ms(index));
            }
            Fact::ConsumerStopped { how, .. } if how != StopKind::Hang => {
                running = running.saturating_sub(1);
                if how == StopKind::Clean && running == 0 {
                    since_ms = None;
                }
            }
            _ => {}
        }
    }
    since_ms
}

/// Returns the stalls of at least [`MIN_STALL_MS`], and the longest of any length by reader.
pub(super) fn stalls(
    observer: &Observer<'_>,
    processed: &Processed,
) -> (Vec<Stall>, BTreeMap<Reader, Ms>) {
    let names = &observer.run.world.shared.names;
    // The rules follow a message in its own topic, not in a dead-letter topic that a group reads.
    let is_judged = |queue: &MessageQueue| names.dead_letters_of(queue.topic).is_none();
    let mut stalls = Vec::new();
    let mut longest = BTreeMap::new();

    for (reader @ (group, consumer), queues) in processed.queues() {
        let mut longest_ms = 0;
        // Only a stall that goes on belongs to a broadcasting group as a whole.
        if consumer.is_some() || !names.group_broadcasts(group) {
            stalls.extend(ended(reader, queues).filter(|stall| is_judged(&stall.queue)));
            let states = queues.states.iter().filter(|(queue, _)| is_judged(queue));
            longest_ms = states.map(|(_, state)| state.longest_wait_ms).fold(0, Ms::max);
        }
        if consumer.is_none() {
            for stall in
                ongoing(observer, group, queues).into_iter().filter(|one| is_judged(&one.queue))
            {
                longest_ms = longest_ms.max(stall.until_ms - stall.from_ms);
                stalls.push(stall);
            }
        }
        longest.insert(reader, longest_ms);
    }

    stalls.retain(|stall| stall.until_ms - stall.from_ms >= MIN_STALL_MS);
    stalls.order_by_key(|stall| (stall.group, stall.consumer));
    (stalls, longest)
}

fn ended((group, consumer): Reader, queues: &Queues) -> impl Iterator<Item = Stall> + '_ {
    queues.states.iter().flat_map(move |(&queue, state)| {
        state.ended.iter().filter(|one| one.is_unexpected_wait).map(move |one| Stall {
            group,
            consumer,
            queue,
            msg: one.msg,
            from_ms: one.from_ms,
            until_ms: one.end.at_ms,
            end: Some(one.end.fact),
        })
    })
}

fn ongoing(observer: &Observer<'_>, group: GroupId, queues: &Queues) -> Vec<Stall> {
    // A consumer group that never has a consumer is stalled from the start.
    let has_member = observer.run.world.clients.iter().any(|process| process.group() == group);
    let active_ms = if has_member { queues.active_since_ms() } else { Some(0) };
    let Some(active_ms) = active_ms else { return Vec::new() };

    let until_ms = observer.until_ms;
    let is_over = |msg| message::reason(&observer.run, msg, Some(group)).is_over();
    let mut stalls = Vec::new();
    for (&queue, state) in &queues.states {
        if let Some((msg, from_ms)) = state.waiting().find(|(msg, _)| !is_over(*msg)) {
            let from_ms = from_ms.max(active_ms);
            stalls.push(Stall { group, consumer: None, queue, msg, from_ms, until_ms, end: None });
        }
    }
    stalls
}
