//! Order strips: for each message group of a topic, the order in which its messages were sent,
//! stored, delivered, handled and acknowledged. Links join adjacent strips: parallel links mean
//! that order is preserved, and crossing links show reordering.

mod ingest;
mod links;

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

pub use ingest::Order;
use ingest::{Location, StripEntry, Track, place};
use links::{add_early_starts, cross, linked};
use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{GroupId, Ms, MsgId, SeriesId, TopicId};
use lockstep_sim::monitor::invariants::{Violation, ViolationKind};
use lockstep_sim::runtime::shared::Shared;
use lockstep_sim::world::World;

use crate::diagram::{Named, hue};

/// The strips, from top to bottom.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Strip {
    /// The producer sent the message for the first time.
    Sent,
    /// The broker stored it in its topic.
    Stored,
    /// A listener was called with it, or an application received it.
    Delivered,
    /// A listener call for it succeeded.
    Handled,
    /// A consumer counted it as consumed, or it became a dead letter.
    Acknowledged,
}

impl Strip {
    /// All strips, from the top.
    pub const ALL: [Self; 5] =
        [Self::Sent, Self::Stored, Self::Delivered, Self::Handled, Self::Acknowledged];
}

/// A message in a strip.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cell {
    /// The message.
    pub name: Named,
    /// Time.
    pub at_ms: Ms,
    /// Event number.
    pub event: u32,
    /// Location label: a producer, a queue and offset such as `q1 · 4`, or a consumer.
    pub place: Rc<str>,
    /// Number of earlier occurrences of the message in this strip.
    pub nth: u32,
    /// Whether it was overtaken in violation of a guarantee, here or in a strip above.
    pub late: bool,
    /// Whether it was dead-lettered.
    pub dead: bool,
    /// Failed attempts before this entry; in the delivered strip, all failed attempts so far.
    pub failures: u32,
}

/// A link between the cells of one message in adjacent strips.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Link {
    /// Index in the upper strip.
    pub from: usize,
    /// Index in the lower strip.
    pub to: usize,
    /// Whether the lower cell is a repeated occurrence.
    pub again: bool,
    /// Whether the message was overtaken on this link in violation of a guarantee.
    pub broken: bool,
    /// Number of failures between the two cells.
    pub failures: u32,
}

/// A message that another one overtook.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Overtaken {
    /// The message that was originally first.
    pub earlier: Cell,
    /// The message that overtook it.
    pub later: Cell,
    /// The strip in which their order is reversed or, without crossing links, in which the later
    /// one started too early.
    pub strip: Strip,
    /// Whether a guarantee was violated. Reordering between send and storage is no violation:
    /// consumers preserve the stored order.
    pub broken: bool,
    /// Whether their links cross; `false` if the later message only started too early.
    pub crosses: bool,
}

/// The strips of a message group in one topic.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupStrips {
    /// The message group.
    pub series: SeriesId,
    /// The topic.
    pub topic: TopicId,
    /// Topic name, set if the message group occurs in several topics.
    pub topic_name: Option<Rc<str>>,
    /// Short name of the message group.
    pub letter: Rc<str>,
    /// Sharding key.
    pub key: Rc<str>,
    /// Colour index; see [`hue`].
    pub hue: u8,
    /// Messages of the group so far.
    pub messages: usize,
    /// Messages before the first that is shown.
    pub before: usize,
    /// Messages after the last that is shown.
    pub after: usize,
    /// The strips.
    pub strips: [Vec<Cell>; 5],
    /// The links below each strip but the last.
    pub links: [Vec<Link>; 4],
    /// Overtaken messages, violations first; at most `MAX_OVERTAKEN`.
    pub overtaken: Vec<Overtaken>,
    /// Whether the group's order was violated.
    pub broken: bool,
    /// Number of messages that occur repeatedly in a strip, summed over all strips, visible or not.
    pub twice: u32,
    /// The message with the most failed attempts, and their number.
    pub failed: Option<(Named, u32)>,
}

/// Maximum length of [`GroupStrips::overtaken`].
pub(crate) const MAX_OVERTAKEN: usize = 8;

/// A message group in a topic.
type GroupKey = (TopicId, SeriesId);

/// The visible order strips.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OrderView {
    /// Message groups: those with violations first, then those with duplicates, then in order of
    /// appearance.
    pub groups: Vec<GroupStrips>,
    /// Number of message groups that are not shown.
    pub hidden: usize,
}

/// Display options of the order strips.
#[derive(Clone, Copy, Debug)]
pub struct Options<'a> {
    /// Maximum number of message groups.
    pub groups: usize,
    /// Maximum number of messages per group.
    pub messages: usize,
    /// The selected message, which is kept visible and whose group is listed first.
    pub selected: Option<MsgId>,
    /// The group to list first if no message is selected.
    pub first: Option<SeriesId>,
    /// Guarantee violations so far.
    pub violations: &'a [Violation],
}

impl Order {
    /// Builds the strips of one consumer group. See [`Order::update`].
    pub fn view(&self, world: &World, group: GroupId, options: &Options<'_>) -> OrderView {
        let mut pairs: BTreeMap<GroupKey, BTreeSet<(MsgId, MsgId)>> = BTreeMap::new();
        for violation in options.violations.iter().filter(|v| v.group == group) {
            if let ViolationKind::Order { earlier, later, .. } = violation.broken {
                pairs.entry(place(world, earlier)).or_default().insert((earlier, later));
            }
        }
        let shared = &world.shared;
        let selected = options.selected.map(|msg| place(world, msg));
        let keyed = |series: SeriesId| {
            shared.names.series.get(series.index()).is_some_and(|s| s.key.is_some())
        };
        let mut all: Vec<(&GroupKey, &Track)> =
            self.tracks().filter(|((_, series), _)| keyed(*series)).collect();
        all.order_by_key(|(of, track)| {
            let (topic, series) = **of;
            let chosen = match selected {
                Some(selected) => selected == **of,
                None => options.first == Some(series),
            };
            let rank = match () {
                () if chosen => 0,
                () if pairs.contains_key(of) => 1,
                () if track.twice > 0 => 2,
                () if track.failed.is_some() => 3,
                () => 4,
            };
            (rank, series, topic)
        });
        let none = BTreeSet::new();
        let several = |series| all.iter().filter(|((_, other), _)| *other == series).count() > 1;
        let shown = all.iter().take(options.groups);
        let groups = shown.map(|(of, track)| {
            let pairs = pairs.get(of).unwrap_or(&none);
            let mut strips = strips(world, **of, track, pairs, options);
            let name = || shared.names.topics[of.0.index()].name.as_str().into();
            strips.topic_name = several(of.1).then(name);
            strips
        });
        OrderView { groups: groups.collect(), hidden: all.len().saturating_sub(options.groups) }
    }
}

pub(crate) fn named(shared: &Shared, msg: MsgId) -> Named {
    let series = shared.message(msg).series;
    Named { msg, label: shared.label(msg).to_string().into(), hue: hue(&shared.names, series) }
}

fn strips(
    world: &World,
    (topic, series): GroupKey,
    track: &Track,
    pairs: &BTreeSet<(MsgId, MsgId)>,
    options: &Options<'_>,
) -> GroupStrips {
    let shared = &world.shared;
    let names = &shared.names.series[series.index()];
    // Show the selected message, else the first violation, else the newest messages.
    let place_of = |msg: MsgId| track.order.iter().position(|m| *m == msg);
    let focus = options.selected.or_else(|| pairs.first().map(|(earlier, _)| *earlier));
    let last = track.order.len().saturating_sub(options.messages);
    let first = focus
        .and_then(place_of)
        .map_or(last, |place| place.saturating_sub(options.messages / 3).min(last));
    let shown = &track.order[first..(first + options.messages).min(track.order.len())];
    let members: BTreeSet<MsgId> = shown.iter().copied().collect();
    let mut strips = Strip::ALL.map(|strip| {
        let places = track.strips[strip as usize].iter();
        let cells = places.filter(|place| members.contains(&place.msg));
        cells.map(|place| cell(shared, place)).collect::<Vec<Cell>>()
    });
    for cell in &mut strips[Strip::Delivered as usize] {
        cell.failures = track.failures(cell.name.msg);
    }
    let late: BTreeSet<MsgId> = pairs.iter().map(|(earlier, _)| *earlier).collect();
    let mut links: [Vec<Link>; 4] = Default::default();
    let mut overtaken = Vec::new();
    for upper in 0..4 {
        links[upper] = linked(&strips[upper], &strips[upper + 1]);
        if Strip::ALL[upper] != Strip::Delivered {
            links[upper].iter_mut().for_each(|link| link.failures = 0);
        }
        cross(&mut strips, &mut links[upper], Strip::ALL[upper + 1], &late, &mut overtaken);
    }
    add_early_starts(&strips, pairs, &mut overtaken);
    overtaken.order_by_key(|row| !row.broken);
    overtaken.truncate(MAX_OVERTAKEN);
    GroupStrips {
        series,
        topic,
        topic_name: None,
        letter: names.name.as_str().into(),
        key: names.key.as_deref().unwrap_or_default().into(),
        hue: hue(&shared.names, series),
        messages: track.order.len(),
        before: first,
        after: track.order.len() - first - shown.len(),
        strips,
        links,
        overtaken,
        broken: !pairs.is_empty(),
        twice: track.twice,
        failed: track.failed.map(|(msg, failures)| (named(shared, msg), failures)),
    }
}

fn cell(shared: &Shared, place: &StripEntry) -> Cell {
    let names = &shared.names;
    let text: Rc<str> = match place.at {
        Location::Producer(producer) => names.producers[producer.index()].as_str().into(),
        Location::Slot(queue, offset) => match names.master_count() {
            1 => format!("q{} · {offset}", queue.id).into(),
            _ => format!("{} q{} · {offset}", names.brokers[queue.broker.index()], queue.id).into(),
        },
        Location::Client(client) => names.clients[client.index()].as_str().into(),
        Location::Nobody => "".into(),
    };
    Cell {
        name: named(shared, place.msg),
        at_ms: place.at_ms,
        event: place.event,
        place: text,
        nth: place.nth,
        late: false,
        dead: place.dead,
        failures: place.failures,
    }
}

#[cfg(test)]
mod tests;
