//! Passes each fact to the queues of the readers that it concerns.

use std::collections::BTreeMap;

use crate::base::ids::{BrokerId, GroupId, MessageQueue, MsgId};
use crate::protocol::command::Command;
use crate::protocol::fact::{Fact, FactRecord};
use crate::protocol::participants::participants;
use crate::world::World;

use super::Moment;
use super::tracker::Settings;
use crate::processed::feed::{Feed, Source, reader_of, retry_group};
use crate::processed::reader::{Reader, ReaderId};
use crate::processed::subscriptions::matches;

#[derive(Clone, Debug, Default)]
pub(crate) struct Dispatcher {
    /// The settings at the time of the fact being read. The world may already hold later ones.
    groups: BTreeMap<GroupId, Settings>,
    stopped_brokers: Vec<BrokerId>,
}

impl Dispatcher {
    /// Reads the fact with this index, after `feed` has read it.
    pub(in crate::processed) fn observe(
        &mut self,
        feed: &mut Feed,
        source: Source<'_>,
        index: u32,
        record: &FactRecord,
    ) {
        let FactRecord { event, at_ms, fact, .. } = *record;
        let now = Moment { fact: index, event, at_ms };
        let world = source.world;
        match fact {
            Fact::CommandApplied { index } => self.on_command(source, index),
            Fact::BrokerStopped { broker, .. } => self.stopped_brokers.push(broker),
            Fact::BrokerStarted { broker, .. } => self.stopped_brokers.retain(|one| *one != broker),
            _ => {}
        }

        let concerned = concerned_reader(world, &fact);
        let concerns_all = matches!(
            fact,
            Fact::MessageLost { .. }
                | Fact::MessageDeleted { .. }
                | Fact::BrokerStopped { .. }
                | Fact::BrokerStarted { .. }
        );

        if concerns_all || matches!(fact, Fact::MessageStored { .. }) {
            feed.readers.mark_all();
        } else if let Some((group, _)) = concerned {
            feed.readers.mark(group);
        }

        for reader in feed.readers.take_changed() {
            // A broadcasting group as a whole sees the facts of all its consumers.
            let (group, consumer) = reader.id;
            let is_own =
                |id: ReaderId| id.0 == group && id.1.zip(consumer).is_none_or(|(a, b)| a == b);
            if concerns_all || concerned.is_some_and(is_own) {
                let settings = self.groups.get(&group).copied();
                let settings = settings.unwrap_or_else(|| Settings::of(world.shared.group(group)));
                reader.queues.observe(world, settings, now, fact);
            } else if let Some((msg, queue, offset)) = unsubscribed(world, reader, fact) {
                reader.queues.state(queue).add(msg, offset, at_ms);
            } else if reader.lag_changes.is_empty() {
                continue;
            }

            reader.apply_lag_changes(now, &feed.stored);
            reader.queues.settle(now, &self.stopped_brokers);
        }
    }

    fn on_command(&mut self, source: Source<'_>, index: u32) {
        let shared = &source.world.shared;
        match source.journal.get(index as usize) {
            Some((_, Command::CreateGroup { name, .. })) => {
                if let Some(group) = shared.names.group(name) {
                    self.groups.insert(group, Settings::of(&shared.group(group).as_created()));
                }
            }
            Some((_, Command::SetGroup { group, setting })) => {
                let Some(group) = shared.names.group(group) else { return };
                if let Some(settings) = self.groups.get_mut(&group) {
                    settings.change(shared.group(group), setting);
                }
            }
            _ => {}
        }
    }
}

/// Returns a new message of a group's topic that all its consumers have dropped. It is no lag, but its
/// queue stalls.
fn unsubscribed(world: &World, reader: &Reader, fact: Fact) -> Option<(MsgId, MessageQueue, u32)> {
    let Fact::MessageStored { msg, queue, offset, .. } = fact else { return None };
    if reader.started.is_none() || reader.subscriptions.iter().any(|one| one.topic == queue.topic) {
        return None;
    }

    let declared = &world.shared.group(reader.id.0).subscriptions;
    matches(declared, queue.topic, world.shared.message(msg).tag).then_some((msg, queue, offset))
}

fn concerned_reader(world: &World, fact: &Fact) -> Option<ReaderId> {
    let named = participants(fact);
    if let Some(client) = named.client {
        return Some(reader_of(world, client));
    }

    let group = match *fact {
        Fact::MessageScheduled { dead_for, .. } => dead_for,
        Fact::MessageStored { queue, .. } => retry_group(world, queue),
        _ => named.group,
    };
    Some((group?, None))
}
