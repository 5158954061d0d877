//! Strands: the histories of one entity in two runs, compared item by item.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::fact::{Decision, StopKind, StoredKind};

use super::names::Queue;
use super::{Side, TOLERANCE_MS};

/// The entity of a strand, identified by shared ids.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Key {
    /// A process or a broker.
    Party(u32),
    /// A message being sent and stored.
    Message(u32),
    /// A message in a consumer group.
    Work { msg: u32, group: u32 },
    /// The order in which a consumer group starts the messages of a message group.
    Order { topic: u32, series: u32, group: u32 },
}

/// Content of a strand item, reduced to the details that are compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ItemKind {
    Stored {
        queue: Queue,
        offset: u32,
        kind: StoredKind,
    },
    Scheduled {
        level: u8,
    },
    PutBack,
    SendFailed,
    Gone,
    Decided(Decision),
    Received {
        client: u32,
        attempt: u16,
    },
    Begun {
        client: u32,
        attempt: u32,
    },
    Ended(Outcome),
    Done,
    Discarded,
    Suspended,
    SentBack,
    Expired,
    Revived,
    Dead,
    Next {
        msg: u32,
    },
    Started,
    /// The start of the process was rejected.
    Refused,
    Stopped(StopKind),
    Down,
}

/// One entry of a strand.
#[derive(Clone, Copy, Debug)]
pub(super) struct Item {
    pub at_ms: Ms,
    pub event: u32,
    /// Index among the facts of its run.
    pub fact: u32,
    pub what: ItemKind,
}

/// The history of one entity in each run.
#[derive(Debug, Default)]
pub(super) struct Strand {
    pub sides: [Vec<Item>; 2],
    /// Length of the common prefix.
    agreed: usize,
    diverged: bool,
}

impl Strand {
    /// Appends the next item of one run.
    pub(crate) fn add(&mut self, key: Key, side: Side, item: Item) {
        self.sides[side.index()].push(item);
        let timeless = matches!(key, Key::Order { .. });
        while !self.diverged {
            let (Some(a), Some(b)) =
                (self.sides[0].get(self.agreed), self.sides[1].get(self.agreed))
            else {
                return;
            };
            let near = timeless || (a.at_ms - b.at_ms).abs() < TOLERANCE_MS;
            if a.what == b.what && near {
                self.agreed += 1;
            } else {
                self.diverged = true;
            }
        }
    }

    /// Returns the first differing item of each run, given that both were played to `horizon_ms`;
    /// `None` if they agree.
    pub(crate) fn diverging(&self, horizon_ms: Ms) -> Option<[Option<&Item>; 2]> {
        let items = [self.sides[0].get(self.agreed), self.sides[1].get(self.agreed)];
        // Near the horizon, the other run may still produce the same item within the tolerance.
        let judged = |item: &&Item| item.at_ms + TOLERANCE_MS <= horizon_ms;
        let parts = self.diverged || items.iter().flatten().any(judged);
        parts.then_some(items)
    }

    /// Finds an item equal to `item` after the common prefix of a run.
    pub(crate) fn later(&self, side: Side, item: &Item) -> Option<&Item> {
        self.sides[side.index()].get(self.agreed..)?.iter().find(|other| other.what == item.what)
    }

    /// Returns the items of a run up to an event.
    pub(crate) fn until(&self, side: Side, event: u32) -> &[Item] {
        let items = &self.sides[side.index()];
        &items[..items.partition_point(|item| item.event <= event)]
    }
}
