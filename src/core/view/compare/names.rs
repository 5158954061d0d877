//! Name interning across two runs, so that entities with equal names get the same shared id.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, MsgId};
use lockstep_sim::runtime::shared::Shared;
use lockstep_sim::world::World;

use super::Side;

/// A queue identified by shared ids.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Queue {
    topic: u32,
    broker: u32,
    id: u16,
}

/// Table of shared ids.
#[derive(Default)]
pub(super) struct Names {
    names: BTreeMap<String, u32>,
    /// Names, indexed by shared id.
    called: Vec<String>,
    /// The consumer groups of each run.
    groups: [BTreeSet<u32>; 2],
    messages: BTreeMap<(u32, u32, u32, u32), u32>,
    /// The message's id in each run, indexed by shared id.
    both: Vec<[Option<MsgId>; 2]>,
    /// Shared id of each message, per run.
    numbers: [BTreeMap<MsgId, u32>; 2],
}

impl Names {
    /// Interns a name and returns its shared id.
    pub(crate) fn name(&mut self, name: &str) -> u32 {
        if let Some(number) = self.names.get(name) {
            return *number;
        }
        let number = self.names.len() as u32;
        self.names.insert(name.to_owned(), number);
        self.called.push(name.to_owned());
        number
    }

    /// Returns the shared id of an already interned name.
    pub(crate) fn known(&self, name: &str) -> Option<u32> {
        self.names.get(name).copied()
    }

    /// Returns a run's consumer group for a shared id; `None` if it has no group of that name.
    pub(crate) fn group_in(&self, world: &World, group: u32) -> Option<GroupId> {
        world.shared.names.group(self.called.get(group as usize)?)
    }

    pub(crate) fn client(&mut self, world: &World, client: ClientId) -> u32 {
        self.name(&world.shared.names.clients[client.index()])
    }

    pub(crate) fn group(&mut self, side: Side, world: &World, group: GroupId) -> u32 {
        let number = self.name(&world.shared.names.groups[group.index()].name);
        self.groups[side.index()].insert(number);
        number
    }

    /// Whether a consumer group is active in both runs.
    pub(crate) fn in_both(&self, group: u32) -> bool {
        self.groups.iter().all(|groups| groups.contains(&group))
    }

    /// Returns the shared id of a consumer's group.
    pub(crate) fn group_of(&mut self, side: Side, world: &World, client: ClientId) -> u32 {
        match world.clients.get(client.index()) {
            Some(process) => self.group(side, world, process.group()),
            None => self.name(""),
        }
    }

    pub(crate) fn queue(&mut self, shared: &Shared, queue: MessageQueue) -> Queue {
        Queue {
            topic: self.name(&shared.names.topics[queue.topic.index()].name),
            broker: self.name(&shared.names.brokers[queue.broker.index()]),
            id: queue.id,
        }
    }

    /// Returns the shared ids of a message's topic and message group; `None` if it has no message
    /// group and thus no order.
    pub(crate) fn series(&mut self, shared: &Shared, msg: MsgId) -> Option<(u32, u32)> {
        let message = shared.message(msg);
        let group = &shared.names.series[message.series.index()];
        group.key.as_ref()?;
        let topic = self.name(&shared.names.topics[message.topic.index()].name);
        Some((topic, self.name(&group.name)))
    }

    /// Returns the shared id of a message, matched by topic and label, and among duplicates by
    /// occurrence.
    pub(crate) fn message(&mut self, side: Side, shared: &Shared, msg: MsgId) -> u32 {
        if let Some(number) = self.numbers[side.index()].get(&msg) {
            return *number;
        }
        let message = shared.message(msg);
        let topic = self.name(&shared.names.topics[message.topic.index()].name);
        let series = self.name(&shared.names.series[message.series.index()].name);
        let mut nth = 0;
        let number = loop {
            let fresh = self.both.len() as u32;
            let number =
                *self.messages.entry((topic, series, message.number, nth)).or_insert(fresh);
            if number == fresh {
                self.both.push([None, None]);
            }
            let place = &mut self.both[number as usize][side.index()];
            if place.is_none() {
                *place = Some(msg);
                break number;
            }
            nth += 1;
        };
        self.numbers[side.index()].insert(msg, number);
        number
    }

    /// Returns a run's message for a shared id.
    pub(crate) fn msg(&self, side: Side, number: u32) -> Option<MsgId> {
        self.both.get(number as usize)?[side.index()]
    }

    /// Returns the same message in the other run.
    pub(crate) fn counterpart(&self, side: Side, msg: MsgId) -> Option<MsgId> {
        self.msg(side.other(), *self.numbers[side.index()].get(&msg)?)
    }

    /// Returns the number of distinct messages across both runs.
    pub(crate) fn messages(&self) -> usize {
        self.both.len()
    }
}
