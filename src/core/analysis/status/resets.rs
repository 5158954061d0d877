//! Outcome of a client-side (legacy) offset reset. The broker only notifies the consumers, and the
//! queue's owner commits the offset after a ten-second pause. If it ends before that, the reset is
//! lost.
//! Source: `Broker2Client.resetOffset`, `MQClientInstance.resetOffset`.

use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms, Party};
use lockstep_sim::protocol::fact::{Fact, ResetHow, StopKind};

use super::{Reason, Run, ownership};
use crate::index::Category;

/// The outcome of an offset reset.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ResetOutcome {
    /// The reset has taken effect or will.
    Counts,
    /// The reset is lost: the queue's owner ended or was never notified.
    Lost {
        /// The queue's owner.
        client: ClientId,
        /// The fact that caused the loss.
        by: u32,
    },
}

/// An offset reset that has not taken effect yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct PendingReset {
    /// Target offset.
    pub(crate) offset: i64,
    /// The consumer paused for a client-side reset, and the end of the pause in ms. `None` means
    /// that the broker applies the reset on the next read.
    by: Option<(ClientId, Ms)>,
}

impl PendingReset {
    /// Returns the reason for a message waiting out a client-side reset. `None` means that the
    /// reason is whatever delays the next read.
    pub(crate) fn pause(self) -> Option<Reason> {
        self.by.map(|(client, until_ms)| Reason::ResetPause { client, until_ms })
    }
}

/// Returns a consumer group's pending reset of a queue.
pub(crate) fn awaited(run: &Run<'_>, group: GroupId, queue: MessageQueue) -> Option<PendingReset> {
    let broker = run.world.brokers.get(queue.broker.index())?;
    if let Some(offset) = broker.pending_resets.get(&(group, queue)) {
        return Some(PendingReset { offset: *offset, by: None });
    }
    let (client, entry) = ownership::holder(run.world, group, queue)?;
    let until_ms = client.reset_until_ms(run.world.now_ms(), queue).filter(|_| entry.dropped)?;
    let history = run.fact_index.newest_in(Category::Position(queue), run.facts.len());
    let mut facts = history.filter_map(|index| run.facts.get(index as usize));
    let offset = facts.find_map(|record| match record.fact {
        Fact::OffsetReset { group: of, offset, how: ResetHow::Clients, .. } if of == group => {
            Some(i64::from(offset))
        }
        _ => None,
    })?;
    Some(PendingReset { offset, by: Some((client.id, until_ms)) })
}

/// Returns the outcome of the reset at fact `index`. Any other kind of fact yields `Counts`.
pub(crate) fn reset_outcome(run: &Run<'_>, index: u32) -> ResetOutcome {
    let Some(record) = run.facts.get(index as usize) else { return ResetOutcome::Counts };
    let Fact::OffsetReset { group, queue, how: ResetHow::Clients, .. } = record.fact else {
        return ResetOutcome::Counts;
    };
    if is_written(run, index, group, queue) {
        return ResetOutcome::Counts;
    }
    let Some(client) = owner(run, index, group, queue) else { return ResetOutcome::Counts };
    let by = ended(run, client, index, run.facts.len()).or_else(|| packet_lost(run, index, client));
    by.map_or(ResetOutcome::Counts, |by| ResetOutcome::Lost { client, by })
}

/// Whether a reset has had no effect and never will.
pub(crate) fn is_lost(run: &Run<'_>, index: u32) -> bool {
    reset_outcome(run, index) != ResetOutcome::Counts
}

/// Returns the first fact in `index + 1..count` that ended a process.
fn ended(run: &Run<'_>, client: ClientId, index: u32, count: usize) -> Option<u32> {
    let after = run.fact_index.newest_of_client(client, count).take_while(|i| *i > index);
    let ends =
        |fact: &Fact| matches!(fact, Fact::ConsumerStopped { how, .. } if *how != StopKind::Hang);
    after.filter(|i| run.facts.get(*i as usize).is_some_and(|r| ends(&r.fact))).last()
}

/// Whether a notified consumer removed the queue after its pause, which commits the offset.
fn is_written(run: &Run<'_>, index: u32, group: GroupId, queue: MessageQueue) -> bool {
    let after = run.fact_index.newest_of_queue(queue, run.facts.len()).take_while(|i| *i > index);
    let mut removed = after.filter_map(|i| match run.facts.get(i as usize)?.fact {
        Fact::QueueRemoved { client, .. } if of_group(run, client, group) => Some((i, client)),
        _ => None,
    });
    removed.any(|(at, client)| {
        let heard = run.fact_index.newest_of_client(client, at as usize).take_while(|i| *i > index);
        let at_ms = run.facts[at as usize].at_ms;
        heard.filter_map(|i| run.facts.get(i as usize)).any(|r| {
            matches!(r.fact, Fact::ResetReceived { topic, until_ms, .. }
                if topic == queue.topic && until_ms <= at_ms)
        })
    })
}

/// Returns the queue's owner at the time of the reset.
fn owner(run: &Run<'_>, index: u32, group: GroupId, queue: MessageQueue) -> Option<ClientId> {
    let before = run.fact_index.newest_of_queue(queue, index as usize);
    for i in before {
        match run.facts.get(i as usize)?.fact {
            Fact::QueueAdded { client, .. } if of_group(run, client, group) => {
                return ended(run, client, i, index as usize).is_none().then_some(client);
            }
            Fact::QueueRemoved { client, .. } if of_group(run, client, group) => return None,
            _ => {}
        }
    }
    None
}

/// Returns the fact in which the reset notification to a consumer was lost.
fn packet_lost(run: &Run<'_>, index: u32, client: ClientId) -> Option<u32> {
    let event = run.facts.get(index as usize)?.event;
    let after = run.facts.iter().enumerate().skip(index as usize);
    let mut same = after.take_while(|(_, r)| r.event == event);
    let is_it = |fact: &Fact| matches!(fact, Fact::PacketLost { from: Party::Broker(_), to } if *to == Party::Client(client));
    same.find(|(_, r)| is_it(&r.fact)).map(|(i, _)| i as u32)
}

fn of_group(run: &Run<'_>, client: ClientId, group: GroupId) -> bool {
    run.world.clients.get(client.index()).is_some_and(|process| process.group() == group)
}
