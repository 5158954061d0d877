//! Per-message differences between two runs at their current positions.

use std::collections::BTreeSet;

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId};
use lockstep_sim::protocol::fact::Fact;

use super::holders::Holders;
use super::strand::{Item, ItemKind, Key};
use super::{Comparison, Side, TOLERANCE_MS};

/// Maximum number of diverging strands examined, earliest first. Messages of the remaining ones are
/// counted as different.
const MAX_EXAMINED: usize = 2_000;
/// Maximum number of rows listed.
pub(crate) const MAX_ROWS: usize = 12;
/// Maximum number of messages in an [`OrderRow`].
pub(crate) const MAX_ORDER: usize = 8;

/// State of a message in one run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    /// Not stored in any queue yet.
    NotStored,
    /// Waiting in a delay level.
    Scheduled,
    /// The send failed.
    NotSent,
    /// Stored and waiting for delivery.
    Waiting,
    /// In flight at a consumer.
    InHand(ClientId),
    /// Failed and waiting for a retry.
    Retrying,
    /// Acknowledged.
    Done,
    /// Dead-lettered.
    Dead,
    /// Deleted or lost.
    Gone,
    /// Stored, but this run does not have the consumer group.
    NoGroup,
}

impl State {
    /// Returns the discriminant. Consumers are compared separately, by name.
    fn kind(self) -> u8 {
        match self {
            Self::NotStored => 0,
            Self::Scheduled => 1,
            Self::NotSent => 2,
            Self::Waiting => 3,
            Self::InHand(_) => 4,
            Self::Retrying => 5,
            Self::Done => 6,
            Self::Dead => 7,
            Self::Gone => 8,
            Self::NoGroup => 9,
        }
    }
}

/// Status of a message in one run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Standing {
    /// The message; `None` if this run has not built it.
    pub msg: Option<MsgId>,
    /// Current state.
    pub state: State,
    /// Time of entering the state, in ms.
    pub at_ms: Ms,
    /// The queue that first stored it.
    pub queue: Option<MessageQueue>,
    /// Number of the latest attempt; 0 before the first.
    pub attempts: u32,
    /// Another consumer that has it at the same time.
    pub also: Option<ClientId>,
    /// Whether its last consumer sent it back to the broker for redelivery.
    pub(super) sent_back: bool,
    /// Event of its last failure; `None` if another attempt has started since.
    pub(super) failed: Option<u32>,
    /// Time of its acknowledgement, unless it has been received again since.
    pub(super) acknowledged_ms: Option<Ms>,
}

/// A message whose status differs between the two runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Difference {
    /// Shared ids of the message and the consumer group.
    key: (u32, Option<u32>),
    /// The consumer group in each run; `None` if no group has started the message.
    pub group: [Option<GroupId>; 2],
    /// Status in each run.
    pub sides: [Standing; 2],
    /// Whether the runs stored it in different queues.
    pub elsewhere: bool,
}

/// A message group whose messages were started in different orders.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OrderRow {
    /// The order in each run, from the last message before the divergence.
    pub sides: [Vec<MsgId>; 2],
}

/// Differences between the runs at their current positions.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Differences {
    /// Differing messages, most severe first; at most `MAX_ROWS`.
    pub rows: Vec<Difference>,
    /// Number of further differing messages.
    pub more: usize,
    /// Message groups whose messages were started in different orders.
    pub orders: Vec<OrderRow>,
    /// The differing messages of each run, for highlighting.
    pub marked: [BTreeSet<MsgId>; 2],
    /// Number of messages that do not differ.
    pub same: usize,
}

impl Comparison {
    /// Returns the differences after the given event of each run. Empty until both runs have been
    /// played to the end.
    pub fn differences(&self, events: [u32; 2]) -> Differences {
        let mut found = Differences::default();
        let mut known: BTreeSet<(u32, Option<u32>)> = BTreeSet::new();
        let mut rows: Vec<Difference> = Vec::new();
        let keys = self.diverged.iter().take(MAX_EXAMINED);
        // A message that a consumer group has started is listed under that group.
        let at_work: BTreeSet<u32> = keys
            .clone()
            .filter_map(|(_, key)| match key {
                Key::Work { msg, .. } => Some(*msg),
                _ => None,
            })
            .collect();
        for (_, key) in keys {
            let of = match *key {
                Key::Work { msg, group } => (msg, Some(group)),
                Key::Message(msg) if !at_work.contains(&msg) => {
                    // Only its storage differs; the groups process it identically.
                    let groups = self.groups_of(msg);
                    let of = groups.into_iter().map(|group| (msg, Some(group)));
                    let of: Vec<_> = of.filter(|of| known.insert(*of)).collect();
                    if of.is_empty() && known.insert((msg, None)) {
                        rows.extend(self.difference((msg, None), events));
                    }
                    rows.extend(of.into_iter().filter_map(|of| self.difference(of, events)));
                    continue;
                }
                Key::Order { .. } => {
                    found.orders.extend(self.order(key, events));
                    continue;
                }
                _ => continue,
            };
            if known.insert(of) {
                rows.extend(self.difference(of, events));
            }
        }
        for side in Side::BOTH {
            let marked = rows.iter().filter_map(|row| row.sides[side.index()].msg);
            found.marked[side.index()] = marked.collect();
        }
        let mut differing: BTreeSet<u32> = rows.iter().map(|row| row.key.0).collect();
        let rest = self.diverged.iter().skip(MAX_EXAMINED).filter_map(|(_, key)| match key {
            Key::Work { msg, .. } | Key::Message(msg) => Some(*msg),
            Key::Party(_) | Key::Order { .. } => None,
        });
        let examined: BTreeSet<u32> = known.iter().map(|(msg, _)| *msg).collect();
        let rest: BTreeSet<u32> = rest.filter(|msg| !examined.contains(msg)).collect();
        found.more = (rows.len() + rest.len()).saturating_sub(MAX_ROWS);
        differing.extend(rest);
        found.same = self.names.messages().saturating_sub(differing.len());
        rows.order_by_key(weight);
        rows.truncate(MAX_ROWS);
        found.rows = rows;
        found
    }

    /// Returns the consumer groups that have started a message in either run.
    fn groups_of(&self, msg: u32) -> Vec<u32> {
        let all = Key::Work { msg, group: 0 }..=Key::Work { msg, group: u32::MAX };
        let group = |(key, _): (&Key, &super::strand::Strand)| match key {
            Key::Work { group, .. } => Some(*group),
            _ => None,
        };
        self.strands.range(all).filter_map(group).collect()
    }

    fn difference(&self, key: (u32, Option<u32>), events: [u32; 2]) -> Option<Difference> {
        let (mut places, mut sides) = ([None, None], Vec::with_capacity(2));
        let mut names = [Vec::new(), Vec::new()];
        let in_run = |side: Side| self.names.group_in(self.world(side), key.1?);
        let groups = Side::BOTH.map(in_run);
        for side in Side::BOTH {
            let event = events[side.index()];
            let mut standing = self.standing(side, key, event);
            if let State::InHand(client) = standing.0.state {
                let holders = self.holders(side, self.work_of(side, key, event), event);
                (standing.0.also, names[side.index()]) = (holders.besides(client), holders.names());
            }
            let lacks_group = key.1.is_some() && groups[side.index()].is_none();
            if lacks_group && standing.0.state == State::Waiting {
                standing.0.state = State::NoGroup;
            }
            places[side.index()] = standing.1;
            sides.push(standing.0);
        }
        let [a, b] = [sides[0], sides[1]];
        let over = |s: &Standing| matches!(s.state, State::Done | State::Dead | State::Gone);
        let late = over(&a) && over(&b) && (a.at_ms - b.at_ms).abs() >= TOLERANCE_MS;
        let elsewhere = a.queue.is_some() && b.queue.is_some() && places[0] != places[1];
        let differs =
            a.state.kind() != b.state.kind() || a.attempts != b.attempts || late || elsewhere;
        let differs = differs || names[0] != names[1];
        differs.then_some(Difference { key, group: groups, sides: [a, b], elsewhere })
    }

    /// Returns the status of a message in a run, and where it was stored.
    fn standing(
        &self,
        side: Side,
        (msg, group): (u32, Option<u32>),
        event: u32,
    ) -> (Standing, Option<ItemKind>) {
        let mut place = None;
        let mut standing = Standing {
            msg: self.msg_of(side, msg),
            state: State::NotStored,
            at_ms: 0,
            queue: None,
            attempts: 0,
            also: None,
            sent_back: false,
            failed: None,
            acknowledged_ms: None,
        };
        let stored = self.items(side, Key::Message(msg), event);
        for item in stored {
            if let (ItemKind::Stored { queue, kind, .. }, None) = (item.what, standing.queue) {
                // Compare the queue but not the offset.
                place = Some(ItemKind::Stored { queue, kind, offset: 0 });
                standing.queue = self.queue_of(side, item);
            }
            standing.store(item);
        }
        let (mut holders, work) = (Holders::default(), self.work_of(side, (msg, group), event));
        for item in work {
            holders.follow(item, self.actor(side, item));
            // A 5.0 orderly consumer schedules an exhausted message without a `SentBack` fact.
            standing.sent_back |= standing.failed.is_some_and(|failed| {
                stored.iter().any(|s| {
                    matches!(s.what, ItemKind::Scheduled { .. })
                        && (failed..=item.event).contains(&s.event)
                })
            });
            standing.work(item, &holders);
        }
        if let State::InHand(client) = standing.state {
            let name = &self.world(side).shared.names.clients[client.index()];
            let name = self.names.known(name);
            let stopped = name.and_then(|n| self.stopped(side, n, standing.at_ms, event));
            if let Some(at_ms) = stopped {
                standing.held(&self.holders(side, work, event), State::Waiting, at_ms);
            }
        }
        (standing, place)
    }

    /// Returns the items of a strand in one run, up to an event.
    fn items(&self, side: Side, key: Key, event: u32) -> &[Item] {
        self.strands.get(&key).map_or(&[][..], |strand| strand.until(side, event))
    }

    /// Returns a consumer group's items for a message, up to an event.
    fn work_of(&self, side: Side, (msg, group): (u32, Option<u32>), event: u32) -> &[Item] {
        group.map_or(&[][..], |group| self.items(side, Key::Work { msg, group }, event))
    }

    /// Returns the queues in which a run stored a message.
    pub(super) fn stored_in(&self, side: Side, msg: u32) -> Vec<MessageQueue> {
        let strand = self.strands.get(&Key::Message(msg));
        let items = strand.map_or(&[][..], |strand| strand.until(side, u32::MAX));
        items.iter().filter_map(|item| self.queue_of(side, item)).collect()
    }

    fn queue_of(&self, side: Side, item: &Item) -> Option<MessageQueue> {
        match self.record(side, item.fact)?.fact {
            Fact::MessageStored { queue, .. } => Some(queue),
            _ => None,
        }
    }

    /// Returns the row of a message group if the runs first started its messages in different
    /// orders.
    fn order(&self, key: &Key, events: [u32; 2]) -> Option<OrderRow> {
        let strand = self.strands.get(key)?;
        let begun = |side: Side| {
            let mut seen = BTreeSet::new();
            let items = strand.until(side, events[side.index()]).iter();
            let msgs = items.filter_map(|item| match item.what {
                ItemKind::Next { msg } => Some(msg),
                _ => None,
            });
            msgs.filter(|msg| seen.insert(*msg)).collect::<Vec<u32>>()
        };
        let sides = Side::BOTH.map(begun);
        let parts = sides[0].iter().zip(&sides[1]).position(|(a, b)| a != b)?;
        let from = parts.saturating_sub(1);
        let shown = |side: Side| {
            let msgs = sides[side.index()].iter().skip(from).take(MAX_ORDER);
            msgs.filter_map(|msg| self.msg_of(side, *msg)).collect()
        };
        Some(OrderRow { sides: Side::BOTH.map(shown) })
    }
}

/// Returns the sort key of a difference: lost and dead messages first, then other states, queues or
/// attempts, timing, and last a consumer group that one run lacks.
fn weight(row: &Difference) -> u8 {
    let [a, b] = row.sides;
    let worst = |s: Standing| matches!(s.state, State::Dead | State::Gone | State::NotSent);
    let lacks_group = row.sides.iter().any(|side| side.state == State::NoGroup);
    match () {
        () if lacks_group => 4,
        () if worst(a) != worst(b) => 0,
        () if a.state.kind() != b.state.kind() => 1,
        () if row.elsewhere || a.attempts != b.attempts => 2,
        () => 3,
    }
}
