//! Measures messages that one broadcasting consumer misses or is stuck at, whatever the others receive.

use lockstep_sim::base::ids::{ClientId, Ms};
use lockstep_sim::processed::broadcast_consumer;
use lockstep_sim::protocol::fact::Fact;

use super::{Call, Detail, History, MIN_STALL_MS, Observer, Occurrence, SymptomKind};
use crate::status::ownership;

impl Observer<'_> {
    /// Returns the first process of a consumer if it is in broadcasting mode.
    pub(crate) fn broadcast_consumer(&self, client: ClientId) -> Option<ClientId> {
        broadcast_consumer(self.run.world, client)
    }
}

/// Returns the occurrence for a message that a consumer dropped, or went past, at `at_ms`.
pub(super) fn missed(
    observer: &Observer<'_>,
    history: &History,
    consumer: ClientId,
    at_ms: Ms,
) -> Option<Occurrence> {
    let call = history
        .calls
        .iter()
        .rfind(|call| observer.broadcast_consumer(call.client) == Some(consumer));
    let (kind, from) = match call {
        Some(call) => (SymptomKind::Lost, call.start),
        None => (SymptomKind::NeverDelivered, history.accepted()?),
    };
    let evidence = [from].into_iter().chain(call.and_then(|call| call.end));
    let one =
        Occurrence::new(kind, history, (observer.at_ms(from), at_ms), evidence, Detail::Missed);
    Some(Occurrence { consumer: Some(consumer), ..one })
}

/// Returns the occurrence for the first running consumer that has read past a message without
/// processing it.
pub(super) fn missed_by_any(observer: &Observer<'_>, history: &History) -> Option<Occurrence> {
    let (world, group) = (observer.run.world, history.group?);
    let (_, queue, offset) = history.first_copy()?;
    let offset = i64::from(offset);
    let dropped = history
        .find(|fact| matches!(fact, Fact::SentNowhere { .. } | Fact::BroadcastDropped { .. }));
    world.live_members(group).find_map(|client| {
        let consumer = observer.broadcast_consumer(client)?;
        let entry = observer.process(client).classic()?.process_queue(queue)?;
        let mut own = history
            .calls
            .iter()
            .filter(|call| observer.broadcast_consumer(call.client) == Some(consumer));
        let is_missed = entry.next_offset > offset
            && !entry.contains(offset)
            && own.all(|call| call.has_failed() && dropped.is_some())
            && ownership::wants(world, group, queue, history.msg);
        is_missed.then(|| missed(observer, history, consumer, observer.until_ms))?
    })
}

/// Returns the occurrence if another consumer has processed the message, which counts as progress
/// of the consumer group, while one has had it as its next message for a long time.
pub(super) fn stuck(observer: &Observer<'_>, history: &History) -> Option<Occurrence> {
    let (world, group) = (observer.run.world, history.group?);
    if !world.shared.names.group_broadcasts(group) {
        return None;
    }
    let (stored, queue, offset) = history.first_copy()?;
    let offset = i64::from(offset);
    let elsewhere = history.calls.iter().find(|call| call.succeeded)?;
    let mut clients = world.live_members(group).filter_map(|id| observer.process(id).classic());
    clients.find_map(|client| {
        let entry = client.process_queue(queue)?;
        let cached = entry.taken().iter().chain(entry.waiting().take(1)).map(|m| m.offset);
        let is_own = |call: &&Call| call.client == client.id;
        if cached.min().unwrap_or(entry.next_offset) != offset
            || history.calls.iter().filter(is_own).any(|call| call.succeeded)
        {
            return None;
        }
        // The wait begins when the consumer has finished the message before it.
        let previous = world.brokers[queue.broker.index()].store.at(queue, offset - 1);
        let ready = previous.and_then(|record| {
            observer.history(record.msg, Some(group)).calls.iter().rfind(is_own)?.end
        });
        let from_ms = observer.at_ms(stored.max(ready.unwrap_or(0))).max(client.created_ms);
        let (time, evidence) =
            ((from_ms, observer.until_ms), [stored].into_iter().chain(elsewhere.end));
        let one = Occurrence::new(
            SymptomKind::Stalled,
            history,
            time,
            evidence,
            Detail::Behind { queue },
        );
        let consumer = observer.broadcast_consumer(client.id);
        (time.1 - time.0 >= MIN_STALL_MS).then_some(Occurrence {
            consumer,
            is_ongoing: true,
            ..one
        })
    })
}
