//! The outcomes of a run on a bare [`World`], which keeps no facts.

use std::collections::BTreeMap;

use crate::base::ids::{GroupId, Ms, MsgId};
use crate::monitor::invariants::Violation;
use crate::protocol::command::Command;
use crate::protocol::fact::FactRecord;
use crate::world::World;

use super::feed::Source;
use super::{Mark, Processed};

/// An entry marked [`Mark::Repeated`].
#[derive(Debug)]
pub struct Repeat {
    /// The consumer group.
    pub group: GroupId,
    /// The message.
    pub msg: MsgId,
    /// The event in which the message was processed before.
    pub previous_event: u32,
}

/// Duplicates, disorder and missing messages, read while a world runs. Queues are not tracked.
#[derive(Debug, Default)]
pub struct LiveOutcomes(Processed);

impl LiveOutcomes {
    /// Reads a fact of the world's current event, and returns the duplicate that it constitutes.
    /// `violations` are those of the invariants, up to this fact.
    pub fn observe(
        &mut self,
        world: &World,
        journal: &[(Ms, Command)],
        violations: &[Violation],
        record: &FactRecord,
    ) -> Option<Repeat> {
        let feed = &mut self.0.state;
        feed.observe(Source { world, journal, facts: None, violations }, record);
        let (id, msg) = feed.completed.take()?;
        let reader = feed.readers.get(id)?;
        let message = world.shared.message(msg);
        let stream = (world.shared.names.order_of(message.series), message.topic);
        let entries = &reader.log(stream)?.entries;
        let latest = &entries[reader.position(stream, msg, record.event)?];
        if latest.mark != Mark::Repeated {
            return None;
        }
        let before = match latest.other_send {
            Some(other) => Some(reader.position(stream, other, record.event)? as u32),
            None => latest.previous,
        };
        let earlier = std::iter::successors(before, |at| entries[*at as usize].previous);
        let previous = earlier.map(|at| &entries[at as usize]).find(|e| e.client.is_some())?;
        Some(Repeat { group: id.0, msg, previous_event: previous.event })
    }

    /// Removes and returns the violations of the sending order.
    pub fn take_order_violations(&mut self) -> impl Iterator<Item = Violation> + '_ {
        self.0.state.readers.iter_mut().flat_map(|reader| reader.violations.drain(..))
    }

    /// Returns the missing messages of a consumer group that none of its consumers has processed or
    /// dead-lettered, each with the event and time at which it went missing.
    pub fn missing(&self, world: &World, group: GroupId) -> BTreeMap<MsgId, (u32, Ms)> {
        let logs = self.0.logs(world, group);
        let entries = || logs.iter().flat_map(|(_, log)| &log.entries);
        let missing = entries().filter(|e| e.mark == Mark::Missing);
        let mut missing: BTreeMap<_, _> =
            missing.map(|e| (e.key.msg, (e.event, e.at_ms))).collect();
        for entry in entries().filter(|e| e.mark != Mark::Missing) {
            missing.remove(&entry.key.msg);
        }
        missing
    }
}
