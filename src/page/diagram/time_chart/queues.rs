//! The rows of what a broker keeps for one queue and consumer group.

use lockstep_sim::base::ids::{BrokerId, ClientId, GroupId, MessageQueue, Ms};
use lockstep_sim::nodes::broker::QueueLock;
use lockstep_sim::protocol::fact::{Fact, FactRecord, GrantKind};
use lockstep_sim::protocol::pop::PopFact;

use super::replay::Observed;
use super::{Bar, BarKind, ChartRow, ChartSource};
use crate::i18n::span;

/// Returns the committed offsets of a queue. With slaves, each replica has a row.
pub(super) fn offsets(source: &ChartSource<'_>, own: MessageQueue) -> Vec<ChartRow> {
    let replicas: Vec<_> = source.furthest().shared.names.replicas_of(own.broker).collect();
    if replicas.len() == 1 || source.replay.is_none() {
        return vec![commits(source, own)];
    }
    replicas.into_iter().map(|replica| stored_offsets(source, replica, own)).collect()
}

fn stored_offsets(source: &ChartSource<'_>, replica: BrokerId, own: MessageQueue) -> ChartRow {
    let name = source.display_name(&source.furthest().shared.names.brokers[replica.index()]);
    let mut row = ChartRow::new(format!("q{} · {name}", own.id));

    for observation in source.observations() {
        let Observed::StoredOffset { broker, group, queue, offset } = observation.what else {
            continue;
        };
        if (broker, Some(group), queue) != (replica, source.group, own) {
            continue;
        }

        let bar = start_offset(source, &mut row, observation.at_ms, offset);
        let is_committed = source.facts().iter().any(|record| {
            record.event == observation.event && matches!(record.fact, Fact::OffsetCommitted { .. })
        });
        if replica != own.broker && !is_committed {
            bar.add_detail(source.text().copied_from_master());
        }
    }
    row
}

fn start_offset<'a>(
    source: &ChartSource<'_>,
    row: &'a mut ChartRow,
    at_ms: Ms,
    offset: i64,
) -> &'a mut Bar {
    row.end(at_ms, None);
    row.bars.pop_if(|bar| bar.from_ms == at_ms && bar.kind == BarKind::Plain);

    let bar = row.start(at_ms, BarKind::Plain, source.text().offset(offset));
    bar.labels.push(offset.to_string());
    bar
}

/// Returns the offsets that were committed for a queue, with its resets and deletions.
fn commits(source: &ChartSource<'_>, own: MessageQueue) -> ChartRow {
    let text = source.text();
    let is_own = |group: GroupId, queue| Some(group) == source.group && queue == own;
    let mut row = ChartRow::new(text.committed_of(own.id));
    let mut committed = None;

    for &FactRecord { at_ms, fact, .. } in source.facts() {
        match fact {
            Fact::OffsetCommitted { group, queue, offset }
                if is_own(group, queue) && committed != Some(offset) =>
            {
                committed = Some(offset);
                start_offset(source, &mut row, at_ms, offset.into());
            }
            Fact::OffsetReset { group, queue, offset, .. } if is_own(group, queue) => {
                row.mark(at_ms, BarKind::Alert, text.reset_to(offset));
            }
            Fact::MinOffsetRaised { queue, min } if queue == own => {
                row.mark(at_ms, BarKind::Alert, text.deleted_below(min));
            }
            _ => {}
        }
    }
    row
}

/// Returns the leases on a queue or, with POP, the invisible times of its messages.
pub(super) fn holders(source: &ChartSource<'_>, own: MessageQueue) -> ChartRow {
    let text = source.text();
    let shared = &source.run.world.shared;
    let is_own = |group: GroupId, queue| Some(group) == source.group && queue == own;

    let mut members =
        source.furthest().clients.iter().filter(|client| Some(client.group()) == source.group);
    let is_pop = members.any(|client| client.grpc().is_some());
    let mut row =
        ChartRow::new(if is_pop { text.invisible_in(own.id) } else { text.lock_of(own.id) });

    for &FactRecord { at_ms, fact, .. } in source.facts() {
        match fact {
            Fact::LockGranted { group, queue, client, how } if is_own(group, queue) => {
                row.end_all(at_ms);
                row.bars.pop_if(|bar| bar.from_ms == at_ms);

                let holder = source.display_name(&shared.names.clients[client.index()]);
                let bar = row.start(at_ms, BarKind::Plain, holder);
                let lock = QueueLock { owner: client, last_update_ms: at_ms };
                bar.until_ms = lock.lease_end_ms(&shared.model);
                if how == GrantKind::Renewed {
                    bar.add_detail(&text.renewed_at(&span(at_ms)));
                } else {
                    bar.add_detail(text.granted());
                }
            }
            Fact::LockReleased { group, queue, .. } if is_own(group, queue) => {
                if let Some(lease) = row.end(at_ms, None).filter(|bar| bar.kind == BarKind::Plain) {
                    lease.add_detail(&text.released_at(&span(at_ms)));
                }
                row.end_all(at_ms);
                row.start(at_ms, BarKind::Waiting, text.free());
            }
            Fact::BrokerStopped { broker, .. } if broker == own.broker => {
                row.end(at_ms, None);
                row.start(at_ms, BarKind::Alert, text.broker_down())
                    .labels
                    .push(text.down().to_owned());
            }
            Fact::BrokerStarted { broker, .. } if broker == own.broker => {
                row.end(at_ms, None);
                if !is_pop {
                    row.start(at_ms, BarKind::Waiting, text.free());
                }
            }
            Fact::Pop(
                PopFact::DeadOnReceive { group, msg, .. }
                | PopFact::FilteredOnReceive { group, msg, .. },
            ) if Some(group) == source.group => {
                row.bars.retain(|bar| bar.msg != Some(msg) || bar.until_ms <= at_ms);
            }
            Fact::DeadLettered { group, msg, .. } if Some(group) == source.group => {
                row.end(at_ms, Some(msg));
            }
            Fact::Pop(PopFact::Popped { group, queue, msg, until_ms, attempt, .. })
                if is_own(group, queue) =>
            {
                row.end(at_ms, Some(msg));
                let bar = source.start_work(&mut row, at_ms, msg);
                bar.until_ms = until_ms;
                bar.add_detail(&text.delivery(attempt));
            }
            Fact::Pop(PopFact::InvisibleChanged { group, queue, msg, until_ms, .. })
                if is_own(group, queue) =>
            {
                row.end(at_ms, Some(msg));
                let bar = source.start_work(&mut row, at_ms, msg);
                bar.until_ms = until_ms;
                bar.add_detail(text.renewed());
            }
            Fact::MessageAcknowledged { client, queue, msg, .. }
                if is_own(group_of(source, client), queue) =>
            {
                if let Some(bar) = row.end(at_ms, Some(msg)).filter(|bar| !bar.is_event()) {
                    bar.add_detail(text.until_ack());
                }
            }
            _ => {}
        }
    }
    row
}

/// Returns the pulls or receive calls that the broker held, because it had nothing to return.
pub(super) fn long_polls(source: &ChartSource<'_>, own: MessageQueue) -> ChartRow {
    let text = source.text();
    let is_own_pull =
        |client, queue| Some(group_of(source, client)) == source.group && queue == own;
    let is_own_receive = |group, queue: Option<u16>| {
        Some(group) == source.group && queue.is_none_or(|id| id == own.id)
    };
    let longest_pull_ms = source.run.world.shared.model.broker_suspend_max_time_ms;
    let mut row = ChartRow::new(text.long_poll().to_owned());

    for &FactRecord { at_ms, fact, .. } in source.facts() {
        let (ends, starts) = match fact {
            Fact::PullHeld { client, queue, .. } if is_own_pull(client, queue) => (true, true),
            Fact::MessagesPulled { client, queue, .. }
            | Fact::OffsetCorrected { client, queue, .. } => (is_own_pull(client, queue), false),
            // No fact says when the pull of a dropped queue returns.
            Fact::QueueDropped { client, queue, .. } if is_own_pull(client, queue) => {
                row.bars.retain(|bar| bar.until_ms <= at_ms);
                continue;
            }
            Fact::Pop(PopFact::PollParked { group, queue, .. }) => {
                (false, is_own_receive(group, queue))
            }
            Fact::Pop(PopFact::PollWoken { group, queue, .. }) => {
                (is_own_receive(group, queue), false)
            }
            Fact::BrokerStopped { broker, .. } if broker == own.broker => {
                row.end_all(at_ms);
                continue;
            }
            _ => continue,
        };

        if ends && let Some(bar) = row.end(at_ms, None) {
            bar.add_duration();
            let held_ms = bar.until_ms - bar.from_ms;
            let reason = match fact {
                Fact::Pop(PopFact::PollWoken { why, .. }) => text.woken(why),
                Fact::MessagesPulled { .. } => None,
                _ => (held_ms >= longest_pull_ms).then(|| text.poll_ends()),
            };
            if let Some(reason) = reason {
                bar.add_detail(reason);
            }
        }
        if starts {
            row.start(at_ms, BarKind::Waiting, text.held());
        }
    }

    row.bars.retain(|bar| bar.until_ms > bar.from_ms);
    row
}

fn group_of(source: &ChartSource<'_>, client: ClientId) -> GroupId {
    source.run.world.clients[client.index()].group()
}
