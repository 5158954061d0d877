//! Tracking of deliveries and completions per consumer group.

use super::listener_results::limit;
use super::state::{Progress, Seen, entry};
use super::{Block, Breach, GuaranteeMonitor};
use crate::base::ids::{ClientId, GroupId, MessageQueue, MsgId};
use crate::monitor::guarantee::Guarantee;
use crate::protocol::fact::FactRecord;
use crate::world::World;

impl GuaranteeMonitor {
    pub(super) fn on_started(
        &mut self,
        world: &World,
        record: &FactRecord,
        client: ClientId,
        (queue, offset): (MessageQueue, u32),
        (msg, attempt): (MsgId, u32),
    ) {
        let process = &world.clients[client.index()];
        let group = process.group();
        let before = *self.seen(group, msg);
        let detached = before.detached && world.shared.message(msg).topic != queue.topic;
        let new = Seen { begun: true, failed_last: false, detached, attempt, ..before };
        *self.seen(group, msg) = new;
        // In broadcasting mode, every client ID receives the message once.
        let names = &world.shared.names;
        let first_for_id =
            names.broadcasts(client) && self.broadcast.insert((names.identity(client), msg));
        if before.begun && !first_for_id {
            self.repeat(world, record, (group, queue, msg), before);
        }
        let lost = self.is_lost(msg, queue);
        let (own, _) = self.group_progress(record, group, queue);
        // A cached message that is gone from the store is exempt from queue order.
        let first = lost || own.highest.is_none_or(|(highest, _)| offset > highest);
        let ahead = own.highest;
        if first && !lost {
            own.highest = Some((offset, msg));
        }
        if let Some((_, later)) = ahead.filter(|_| !first && !before.begun) {
            self.breach(record, Guarantee::QueueOrder, (Some(group), Some(msg), later));
        }
        // The limit is checked when an attempt fails. If a gRPC consumer reports no result, the
        // proxy checks it on the next receive.
        let again = before.exhausted_at > 0 && attempt >= before.exhausted_at;
        let unreported = process.grpc().is_some() && !before.failed;
        if again || unreported && limit(world, group, true).is_some_and(|limit| attempt > limit) {
            self.breach(record, Guarantee::Attempts, (Some(group), None, msg));
        }
        let message = world.shared.message(msg);
        if before.begun || world.shared.names.series[message.series.index()].key.is_none() {
            return;
        }
        let Some(stored) = self.stored.get(msg.index()).copied().flatten() else { return };
        let track = self.track(group, message.topic, stored.of);
        let highest = track.delivered;
        if highest.is_none_or(|(rank, _)| stored.rank > rank) {
            track.delivered = Some((stored.rank, msg));
        } else if let Some((_, later)) = highest {
            self.breach(record, Guarantee::OrderDelivered, (Some(group), Some(msg), later));
        }
    }

    /// Marks the finished messages that a group reads again, if a reset has chosen this position.
    pub(super) fn mark_rewound(
        &mut self,
        world: &World,
        group: GroupId,
        queue: MessageQueue,
        offset: u32,
    ) {
        if !self.resets.contains(&(group, queue, offset)) {
            return;
        }

        let store = &world.brokers[queue.broker.index()].store;
        let (_, max) = store.range(queue);
        for record in (offset.into()..max).filter_map(|at| store.at(queue, at)) {
            let seen = self.seen(group, record.msg);
            seen.is_rewound = seen.done;
        }
    }

    /// Counts a redelivery by its cause.
    fn repeat(
        &mut self,
        world: &World,
        record: &FactRecord,
        (group, queue, msg): (GroupId, MessageQueue, MsgId),
        before: Seen,
    ) {
        // Each broadcasting consumer repeats the message for itself.
        let seen = self.seen(group, msg);
        seen.is_rewound &= world.shared.names.group_broadcasts(group);
        let is_same_owner = seen.attempt > 1;

        let own = world.shared.message(msg).topic == queue.topic;
        let grpc = world.clients.iter().any(|p| p.group() == group && p.grpc().is_some());
        let place = group.index();
        let past = entry(&mut self.duplicates, place);
        let mut counts = past.last().map(|(_, counts)| *counts).unwrap_or_default();
        match before {
            Seen { failed: true, done: false, .. } => counts.retries += 1,
            Seen { failed_last: true, dead: false, .. } => counts.retries += 1,
            _ if before.is_rewound => counts.resets += 1,
            // A dead letter is retried with the rest of its batch.
            Seen { failed_last: true, .. } if is_same_owner && own && !grpc => counts.retries += 1,
            _ if grpc || !own => counts.expiries += 1,
            _ => counts.hand_overs += 1,
        }
        past.push((record.event, counts));
        let (at_ms, event, guarantee) = (record.at_ms, record.event, Guarantee::AtLeastOnce);
        let group = Some(group);
        entry(&mut self.first_duplicates, place).get_or_insert(Breach {
            guarantee,
            at_ms,
            event,
            group,
            earlier: None,
            msg,
        });
    }

    pub(super) fn on_done(
        &mut self,
        record: &FactRecord,
        group: GroupId,
        msg: MsgId,
        queue: Option<MessageQueue>,
        world: &World,
    ) {
        let first = !std::mem::replace(&mut self.seen(group, msg).done, true);
        if let Some(queue) = queue {
            self.progress(record, group, queue, msg);
        }
        let message = world.shared.message(msg);
        if !first || world.shared.names.series[message.series.index()].key.is_none() {
            return;
        }
        let Some(stored) = self.stored.get(msg.index()).copied().flatten() else { return };
        let track = self.track(group, message.topic, stored.of);
        let highest = track.acknowledged;
        if highest.is_none_or(|(rank, _)| stored.rank > rank) {
            track.acknowledged = Some((stored.rank, msg));
        } else if let Some((_, later)) = highest {
            self.breach(record, Guarantee::OrderAcknowledged, (Some(group), Some(msg), later));
        }
    }

    /// Records progress in a queue and updates the longest stall.
    pub(super) fn progress(
        &mut self,
        record: &FactRecord,
        group: GroupId,
        queue: MessageQueue,
        msg: MsgId,
    ) {
        if self.is_lost(msg, queue) {
            return;
        }
        let (event, until_ms) = (record.event, record.at_ms);
        let (own, stored) = self.group_progress(record, group, queue);
        let Progress { done, since_ms: from_ms, .. } = own.now();
        let all = stored.len() as u32;
        own.set(Progress { event, done: (done + 1).min(all), since_ms: until_ms });
        own.skip(event, stored);
        let block = Block { queue, from_ms, until_ms, by: Some(msg), lasts: false };
        let longest = entry(&mut self.longest, group.index());
        if longest.last().is_none_or(|(_, b)| until_ms - from_ms > b.until_ms - b.from_ms) {
            longest.push((event, block));
        }
    }
}
