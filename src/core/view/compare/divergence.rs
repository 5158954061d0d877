//! Detection and explanation of the first divergence between two runs.

use lockstep_analysis::explain::{About, Headline, Reason, Run, why};
use lockstep_analysis::index::FactIndex;
use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{ClientId, GroupId, Ms};
use lockstep_sim::protocol::fact::FactRecord;
use lockstep_sim::protocol::participants::participants;
use lockstep_sim::world::World;
use lockstep_sim::world::subject::Subject;

use super::strand::{Item, ItemKind, Key, Strand};
use super::{Comparison, Side, TOLERANCE_MS};

/// The first divergence between two runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Divergence {
    /// Earliest time at which one run does something that the other does not, in ms.
    pub at_ms: Ms,
    /// Behaviour of each run.
    pub sides: [Did; 2],
}

/// Behaviour of one run at the divergence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Did {
    /// Relation to the other run.
    pub how: How,
    /// The fact; `None` if nothing further happens.
    pub record: Option<FactRecord>,
    /// The reason why this run does not do the same to the message at that time.
    pub why: Option<Headline>,
}

/// Relation of a run's behaviour at the divergence to the other run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum How {
    /// This run produces the fact at that time and the other does not.
    Does,
    /// This run produces the same fact as the other, but later.
    Later,
    /// This run produces a different, later fact for the same entity.
    Next,
    /// This run produces no further fact for the entity.
    Nothing,
}

impl Divergence {
    /// Returns the subject of a run's fact.
    pub fn subject(&self, side: Side) -> Option<Subject> {
        participants(&self.sides[side.index()].record?.fact).subject()
    }
}

/// A diverging strand, with the first differing item of each run.
struct DivergingStrand<'a> {
    key: Key,
    strand: &'a Strand,
    items: [Option<&'a Item>; 2],
}

impl DivergingStrand<'_> {
    fn at_ms(&self) -> Option<Ms> {
        self.items.iter().flatten().map(|item| item.at_ms).min()
    }

    /// Returns the sort key: visibility to the user, then time, then strand key.
    fn rank(&self, until_ms: Ms) -> (u8, Ms, Key) {
        let now = |item: &&&Item| item.at_ms < until_ms;
        let both = self.items.iter().flatten().filter(now).count() == 2;
        let seen = |item: &&Item| match item.what {
            ItemKind::Started | ItemKind::Refused | ItemKind::Stopped(_) | ItemKind::Down => 0,
            ItemKind::Next { .. } if both => 1,
            ItemKind::Begun { .. } | ItemKind::Received { .. } => 2,
            ItemKind::Suspended | ItemKind::Dead | ItemKind::SentBack | ItemKind::Stored { .. } => {
                3
            }
            _ => 4,
        };
        let seen = self.items.iter().flatten().filter(now).map(seen).min().unwrap_or(u8::MAX);
        (seen, self.at_ms().unwrap_or(Ms::MAX), self.key)
    }
}

/// Whether an explanation says that the message is consumed.
fn is_done(headline: &Headline) -> bool {
    let Headline::Message { reason, .. } = headline else { return false };
    matches!(reason, Reason::Done | Reason::DoneBehind { .. } | Reason::DoneLost { .. })
}

impl Comparison {
    /// Finds the divergences. Both runs must have ended, because only then is it known whether one
    /// produces the other's fact later.
    pub(super) fn finish(&mut self) {
        let parts = |(key, strand): (&Key, &Strand)| {
            let items = strand.diverging(self.until_ms)?;
            Some((items.iter().flatten().map(|item| item.at_ms).min()?, *key))
        };
        self.diverged = self.strands.iter().filter_map(parts).collect();
        self.diverged.order();
        self.first = self.find();
        self.explain();
    }

    /// Explains why a run does not produce the other run's fact.
    fn explain(&mut self) {
        let Some(first) = self.first else { return };
        for side in Side::BOTH {
            let other = side.other();
            let (mine, theirs) = (first.sides[side.index()], first.sides[other.index()]);
            let (How::Later | How::Next | How::Nothing, Some(record)) = (mine.how, theirs.record)
            else {
                continue;
            };
            let about =
                self.about(other, &record).map(|about| with_reader(self.world(side), about));
            let queue = self.queue_about(other, &record).filter(|_| mine.how == How::Later);
            let run = &mut self.runs[side.index()];
            run.seek_time(first.at_ms);
            // A message that is not built yet cannot be explained.
            let known = |about: &About| match about {
                About::Message { msg, .. } => msg.index() < run.world().shared.messages.len(),
                _ => true,
            };
            let index = FactIndex::of(run.facts());
            // Advance the clock: leases and timers have aged since this run's last event.
            let mut world = run.world().clone();
            world.wait_until(first.at_ms);
            let now = Run { world: &world, ..Run::of(run, &index) };
            let asked = |about| why(&now, about).map(|reason| reason.headline);
            let reason = about.filter(known).and_then(asked);
            // "Already consumed" does not explain a later redelivery; use the queue's explanation
            // instead.
            let reason = reason.filter(|headline| queue.is_none() || !is_done(headline));
            let reason = reason.or_else(|| queue.and_then(asked));
            run.seek_event(run.recorded_events());
            if let Some(first) = &mut self.first {
                first.sides[side.index()].why = reason;
            }
        }
    }

    /// Whether the divergence is only a configuration difference: a process or consumer group that
    /// the other run lacks.
    fn is_setting(&self, diverging: &DivergingStrand<'_>) -> bool {
        match diverging.key {
            Key::Party(_) => {
                diverging.strand.sides.iter().any(Vec::is_empty) && diverging.at_ms() == Some(0)
            }
            Key::Work { group, .. } | Key::Order { group, .. } => !self.names.in_both(group),
            Key::Message(_) => false,
        }
    }

    /// Maps the message and consumer group of a run's fact to the other run.
    fn about(&self, side: Side, record: &FactRecord) -> Option<About> {
        let (world, other) = (self.world(side), self.world(side.other()));
        let named = participants(&record.fact);
        let group_of = |client: ClientId| world.clients.get(client.index()).map(|c| c.group());
        let group: Option<GroupId> = named.group.or_else(|| group_of(named.client?));
        let group = group.and_then(|group| {
            other.shared.names.group(&world.shared.names.groups[group.index()].name)
        });
        let msg = self.names.counterpart(side, named.msg?)?;
        Some(About::Message { msg, group })
    }

    /// Maps the queue and consumer group of a run's fact to the other run.
    fn queue_about(&self, side: Side, record: &FactRecord) -> Option<About> {
        let Some(About::Message { group: Some(group), .. }) = self.about(side, record) else {
            return None;
        };
        match self.counterpart(side, Subject::Queue(participants(&record.fact).queue?))? {
            Subject::Queue(queue) => Some(About::Queue { queue, group }),
            _ => None,
        }
    }

    fn find(&self) -> Option<Divergence> {
        let diverging = |(_, key): &(Ms, Key)| {
            let strand = self.strands.get(key)?;
            Some(DivergingStrand { key: *key, strand, items: strand.diverging(self.until_ms)? })
        };
        let candidates = self.diverged.iter().filter_map(diverging);
        let (settings, events): (Vec<_>, Vec<_>) =
            candidates.partition(|diverging| self.is_setting(diverging));
        // Report a configuration difference only if nothing else differs.
        let candidates = if events.is_empty() { settings } else { events };
        let at_ms = candidates.iter().filter_map(DivergingStrand::at_ms).min()?;
        let until_ms = at_ms + TOLERANCE_MS;
        let now =
            |diverging: &&DivergingStrand<'_>| diverging.at_ms().is_some_and(|ms| ms < until_ms);
        let clearest =
            candidates.iter().filter(now).min_by_key(|diverging| diverging.rank(until_ms))?;
        let at_ms = clearest.at_ms()?;
        let did = |side: Side| {
            let (mine, theirs) =
                (clearest.items[side.index()], clearest.items[side.other().index()]);
            let later = theirs.and_then(|item| clearest.strand.later(side, item));
            let (how, item) = match (mine, later) {
                (Some(item), _) if item.at_ms < at_ms + TOLERANCE_MS => (How::Does, Some(item)),
                (_, Some(item)) => (How::Later, Some(item)),
                (Some(item), None) => (How::Next, Some(item)),
                (None, None) => (How::Nothing, None),
            };
            Did { how, record: item.and_then(|item| self.record(side, item.fact)), why: None }
        };
        Some(Divergence { at_ms, sides: Side::BOTH.map(did) })
    }
}

/// Asks about a message for the first consumer group that reads its topic, if the question has none.
fn with_reader(world: &World, about: About) -> About {
    let About::Message { msg, group: None } = about else { return about };
    let Some(message) = world.shared.messages.get(msg.index()) else { return about };

    let mut groups = (0..).map(GroupId).zip(&world.shared.names.groups);
    let reader =
        groups.find(|(_, own)| own.subscriptions.iter().any(|one| one.topic == message.topic));
    About::Message { msg, group: reader.map(|(id, _)| id) }
}
