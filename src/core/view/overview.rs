//! Overview of a run with several topics and consumer groups: one card per subscription, with the
//! order in which the group handled the topic's messages.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, MsgId, SeriesId, TopicId};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::monitor::invariants::{Violation, ViolationKind};
use lockstep_sim::nodes::consumer::status::Status;
use lockstep_sim::protocol::command::Selector;
use lockstep_sim::protocol::fact::{Fact, FactRecord};
use lockstep_sim::rules::message_type::TopicType;
use lockstep_sim::runtime::names::TopicUse;
use lockstep_sim::session::Session;
use lockstep_sim::world::World;

use crate::diagram::Named;
use crate::pool::is_scripted;

/// Maximum number of cards.
const MAX_CARDS: usize = 12;
/// Maximum number of messages listed on a card.
const MAX_MESSAGES: usize = 32;

/// A topic and a consumer group that subscribes to it.
type Subscription = (TopicId, GroupId);

/// How producers select the queues of a topic.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Routing {
    /// By message group or sharding key.
    ByKey,
    /// Round robin.
    RoundRobin,
    /// Always the same queue.
    Fixed,
    /// In more than one of these ways.
    Mixed,
}

impl Routing {
    fn of(selector: Selector, has_key: bool) -> Self {
        match (selector, has_key) {
            (Selector::Queue(_), _) => Self::Fixed,
            (Selector::RoundRobin, _) | (_, false) => Self::RoundRobin,
            _ => Self::ByKey,
        }
    }

    fn and(self, other: Self) -> Self {
        if self == other { self } else { Self::Mixed }
    }
}

/// Verdict on the handling order of a message or of a whole card.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// In order.
    InOrder,
    /// Handled after a later message of its series, without an order violation: for example,
    /// because the series has no message group.
    Reordered,
    /// The order of a message group was violated.
    Violated,
}

/// The consumption of one topic by one consumer group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Card {
    /// The topic.
    pub topic: TopicId,
    /// Topic name.
    pub topic_name: Rc<str>,
    /// Number of write queues.
    pub queues: u32,
    /// Queue selection; `None` if no producer is known.
    pub routing: Option<Routing>,
    /// The consumer group.
    pub group: GroupId,
    /// The last handled messages, in the order in which they were first handled.
    pub messages: Vec<(Named, Verdict)>,
    /// Number of distinct messages handled.
    pub handled: usize,
    /// Consumer lag, summed over the topic's queues.
    pub lag: i64,
    /// The worst verdict so far, including messages that are not listed.
    pub verdict: Verdict,
}

/// The messages that one subscription has handled.
#[derive(Debug, Default)]
struct Track {
    /// Event, message, and whether a later message of its series was handled before.
    entries: Vec<(u32, MsgId, bool)>,
    /// Index of each message in `entries`.
    positions: BTreeMap<MsgId, usize>,
    newest: BTreeMap<SeriesId, MsgId>,
    first_reordered: Option<usize>,
}

/// Handling order of every subscription, accumulated from the facts of a run.
#[derive(Debug, Default)]
pub struct Overview {
    generation: u32,
    seen: usize,
    tracks: BTreeMap<Subscription, Track>,
    routing: BTreeMap<TopicId, Routing>,
}

impl Overview {
    /// Returns the cards for `shown`, a state at or before the session's present. Empty unless
    /// several consumer groups read several topics. `generation` identifies the recorded facts.
    pub fn cards(&mut self, session: &Session, generation: u32, shown: &World) -> Vec<Card> {
        let subscriptions = subscriptions(shown);
        if subscriptions.is_empty() {
            return Vec::new();
        }
        if self.generation != generation {
            *self = Self { generation, ..Self::default() };
        }
        // Entries carry their event number, so they stay valid after a step back.
        for record in session.facts().get(self.seen..).unwrap_or_default() {
            self.read(record, session.world());
            self.seen += 1;
        }
        subscriptions.into_iter().map(|of| self.card(of, shown, session.violations())).collect()
    }

    fn read(&mut self, record: &FactRecord, world: &World) {
        match record.fact {
            Fact::MessageBuilt { producer, msg } => {
                let Some(producer) = world.producers.get(producer.index()) else { return };
                let has_key = world.shared.message_group(msg).is_some();
                let routing = Routing::of(producer.selector, has_key);
                let known = self.routing.entry(world.shared.message(msg).topic).or_insert(routing);
                *known = known.and(routing);
            }
            Fact::HandlingEnded {
                client,
                msg,
                outcome: Outcome::Success | Outcome::Commit,
                ..
            } => self.add(record.event, client, msg, world),
            // A scripted consumer has no listener; its acknowledgement is the only result.
            Fact::MessageAcknowledged { client, msg, .. }
                if world.clients.get(client.index()).is_some_and(is_scripted) =>
            {
                self.add(record.event, client, msg, world);
            }
            _ => {}
        }
    }

    fn add(&mut self, event: u32, client: ClientId, msg: MsgId, world: &World) {
        let Some(client) = world.clients.get(client.index()) else { return };
        let message = world.shared.message(msg);
        let track = self.tracks.entry((message.topic, client.group())).or_default();
        if track.positions.contains_key(&msg) {
            return;
        }
        let newest = track.newest.entry(world.shared.names.order_of(message.series)).or_insert(msg);
        let reordered = *newest > msg;
        *newest = msg.max(*newest);
        let position = track.entries.len();
        track.first_reordered = track.first_reordered.or(reordered.then_some(position));
        track.positions.insert(msg, position);
        track.entries.push((event, msg, reordered));
    }

    fn card(&self, (topic, group): Subscription, world: &World, violations: &[Violation]) -> Card {
        let (shared, empty) = (&world.shared, Track::default());
        let track = self.tracks.get(&(topic, group)).unwrap_or(&empty);
        let handled = track.entries.partition_point(|(event, ..)| *event <= world.event());
        let mut violated = false;
        // As in the order strips, a violation marks the message that was overtaken.
        let mut overtaken = BTreeSet::new();
        for violation in violations.iter().filter(|v| v.group == group && v.event <= world.event())
        {
            let ViolationKind::Order { earlier, later, .. } = violation.broken else { continue };
            violated |= shared.message(earlier).topic == topic;
            let positions = track.positions.get(&earlier).zip(track.positions.get(&later));
            if positions.is_some_and(|(earlier, later)| later < earlier) {
                overtaken.insert(earlier);
            }
        }
        let verdict = |violated: bool, reordered: bool| match (violated, reordered) {
            (true, _) => Verdict::Violated,
            (false, true) => Verdict::Reordered,
            (false, false) => Verdict::InOrder,
        };
        let listed = &track.entries[handled.saturating_sub(MAX_MESSAGES)..handled];
        let message = |&(_, msg, reordered): &(u32, MsgId, bool)| {
            (crate::order::named(shared, msg), verdict(overtaken.contains(&msg), reordered))
        };
        // Before the first message, the selectors of the topic's producers are all that is known.
        let configured = || {
            let producers = world.producers.iter().filter(|p| p.topic == Some(topic));
            producers.map(|p| Routing::of(p.selector, true)).reduce(Routing::and)
        };
        Card {
            topic,
            topic_name: shared.names.topics[topic.index()].name.as_str().into(),
            queues: shared.names.write_queue_count(topic) as u32,
            routing: self.routing.get(&topic).copied().or_else(configured),
            group,
            messages: listed.iter().map(message).collect(),
            handled,
            lag: lag(world, (topic, group)),
            verdict: verdict(violated, track.first_reordered.is_some_and(|first| first < handled)),
        }
    }
}

/// Returns the subscriptions to user topics if there is something to compare: several consumer
/// groups and several topics. A delay topic does not count towards these, because it delivers by
/// due time.
fn subscriptions(world: &World) -> Vec<Subscription> {
    let names = &world.shared.names;
    if names.groups.len() < 2 {
        return Vec::new();
    }
    let mut all = BTreeSet::new();
    for (index, group) in names.groups.iter().enumerate() {
        let topics = group.subscriptions.iter().map(|subscribed| subscribed.topic);
        let topics = topics.filter(|topic| names.topics[topic.index()].usage == TopicUse::User);
        all.extend(topics.map(|topic| (topic, GroupId(index as u16))));
    }
    let compared = || all.iter().filter(|of| names.topics[of.0.index()].kind != TopicType::Delay);
    let Some(first) = compared().next() else { return Vec::new() };
    if compared().all(|of| of.0 == first.0) || compared().all(|of| of.1 == first.1) {
        return Vec::new();
    }
    all.into_iter().take(MAX_CARDS).collect()
}

/// Returns the sum of the lags that the diagram shows on the topic's queues. The consumer offset is
/// that of the queue's owner, or else the broker's.
fn lag(world: &World, (topic, group): Subscription) -> i64 {
    let config = &world.shared.names.topics[topic.index()];
    let clients = world.clients.iter().filter_map(|process| process.classic());
    let clients: Vec<_> =
        clients.filter(|c| c.group == group && !matches!(c.status, Status::Ended(_))).collect();
    let mut lag = 0;
    for broker in world.masters() {
        for id in 0..config.read_queues.max(config.write_queues) {
            let queue = MessageQueue { topic, broker: broker.id, id };
            let (min, max) = broker.store.range(queue);
            let owners = clients.iter().filter_map(|c| Some((c.queues.get(&queue)?.dropped, c)));
            let owner = owners.min_by_key(|(dropped, _)| *dropped);
            let local = owner.and_then(|(_, client)| client.offsets.get(&queue));
            let next = local.or(broker.offsets.get(&(group, queue))).copied().unwrap_or(min);
            lag += max - next.clamp(0, max);
        }
    }
    lag
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_runs::{diagram, session};

    const COMBINATIONS: &str = include_str!("../../../www/lessons/03-4-four-combinations.scn");
    const GLOBAL: &str = include_str!("../../../www/lessons/09-4-global-order.scn");

    fn cards_at(text: &str, at_ms: i64) -> Vec<Card> {
        let session = session(text, at_ms);
        Overview::default().cards(&session, 1, session.world())
    }

    fn marked(card: &Card, verdict: Verdict) -> Vec<&str> {
        let marked = card.messages.iter().filter(|(_, own)| *own == verdict);
        marked.map(|(name, _)| &*name.label).collect()
    }

    #[test]
    fn only_keyed_routing_with_an_orderly_listener_is_in_order() {
        let without_key =
            COMBINATIONS.replace("X message-group order-1", "X without message-group");
        let cards = cards_at(&without_key, 8_000);
        let summary: Vec<_> = cards.iter().map(|c| (c.routing, c.verdict, c.handled)).collect();
        let (keyed, loose) = (Some(Routing::ByKey), Some(Routing::RoundRobin));
        let expected = [
            (keyed, Verdict::InOrder, 2),
            (keyed, Verdict::Violated, 2),
            (loose, Verdict::Reordered, 2),
            (loose, Verdict::Reordered, 2),
        ];
        assert_eq!(summary, expected);
        assert_eq!(marked(&cards[1], Verdict::Violated), ["A1"]);
        assert_eq!(marked(&cards[3], Verdict::Reordered), ["X1"]);
    }

    #[test]
    fn counts_follow_the_shown_state_and_lag_matches_the_queues() {
        let mut session = session(GLOBAL, 10_000);
        let mut overview = Overview::default();
        overview.cards(&session, 1, session.world());
        session.seek_time(3_550);
        let cards = overview.cards(&session, 1, session.world());
        assert_eq!(cards, cards_at(GLOBAL, 3_550));
        let counts: Vec<_> = cards.iter().map(|c| (c.queues, c.handled, c.lag)).collect();
        assert_eq!(counts, [(1, 0, 4), (2, 1, 3)]);
        for card in cards {
            let queues = diagram(&session, card.group.index()).queues;
            assert_eq!(card.lag, queues.iter().map(|queue| queue.lag()).sum::<i64>());
        }
    }

    #[test]
    fn one_topic_has_no_overview() {
        let text = "topic t FIFO 1 queue\ngroup a reads t orderly\ngroup b reads t orderly\n";
        assert_eq!(cards_at(text, 1_000), []);
    }
}
