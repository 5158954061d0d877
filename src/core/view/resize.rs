//! The keys that a change in the number of queues has moved.

use lockstep_sim::base::ids::{MessageQueue, Ms, SeriesId};
use lockstep_sim::nodes::producer::selected_index;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::rules::routing::selected;
use lockstep_sim::runtime::names::TopicUse;
use lockstep_sim::world::World;

use crate::known_queues::known_queues;

/// A broker with more records is not searched.
const MAX_RECORDS: usize = 4_096;

/// A key that was in use before a resize.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ResizedKey {
    /// The series that has the key.
    pub series: SeriesId,
    /// The queue of its messages before the resize.
    pub former: MessageQueue,
    /// The queue that its producer selects now, from the route that it knows.
    pub queue: MessageQueue,
}

impl ResizedKey {
    /// Whether its next message goes to another queue than the earlier ones.
    pub fn has_moved(&self) -> bool {
        self.former != self.queue
    }
}

/// Returns the keys whose messages were routed before the last resize. It is empty without a resize,
/// and in a run with too many messages.
pub fn resized_keys(world: &World, journal: &[(Ms, Command)]) -> Vec<ResizedKey> {
    let resizes = journal.iter().filter(|(at_ms, command)| {
        (1..=world.now_ms()).contains(at_ms)
            && matches!(command, Command::UpdateTopic { .. } | Command::AddBroker { .. })
    });
    let Some(resized_ms) = resizes.map(|(at_ms, _)| *at_ms).max() else { return Vec::new() };
    if world.masters().any(|broker| broker.store.record_count() > MAX_RECORDS) {
        return Vec::new();
    }

    let shared = &world.shared;
    let mut keys = vec![None; shared.names.series.len()];
    for broker in world.masters() {
        for (_, record) in broker.store.records() {
            let message = shared.message(record.msg);
            let series = &shared.names.series[message.series.index()];
            let is_sent = shared.names.topics[record.topic.index()].usage == TopicUse::User;
            if !is_sent || series.key.is_none() {
                continue;
            }

            let producer = &world.producers[message.producer.index()];
            let queues = known_queues(world, producer, record.topic);
            let index = selected_index(producer.selector, series, queues.len());
            let index = index.and_then(|index| selected(index, queues.len() as u32));
            let Some(&queue) = index.and_then(|index| queues.get(index as usize)) else { continue };

            // A producer uses the old route until its next update.
            let former = MessageQueue { topic: record.topic, broker: broker.id, id: record.queue };
            let is_earlier =
                record.store_ms - broker.clock_ahead_ms < resized_ms || former != queue;

            let newest = &mut keys[message.series.index()];
            if is_earlier && newest.is_none_or(|(msg, _)| msg < record.msg) {
                *newest = Some((record.msg, ResizedKey { series: message.series, former, queue }));
            }
        }
    }
    keys.into_iter().flatten().map(|(_, key)| key).collect()
}
