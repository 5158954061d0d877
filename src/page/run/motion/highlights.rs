//! The things worth watching in a stretch of a run, in the order of cause and effect.

use lockstep_analysis::explain::Run;
use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId};
use lockstep_sim::protocol::fact::{Fact, FactRecord};
use lockstep_view::itinerary::{Leg, Station, waves_through_caches, waves_until_processed};

use super::deadlines::Deadlines;
use super::decision::{LatestDecisions, REMINDER_MS};
use super::{Decision, Kind, Lookahead, Request};
use crate::run::activity::LegKind;

/// The most facts before a stretch that are searched for the decisions that it repeats.
const MAX_EARLIER_FACTS: usize = 500;

/// The parts of the system that a passage animates.
#[derive(Clone, Debug, Default)]
pub(crate) struct Interest {
    pub routing: bool,
    /// Queue locks, or the invisible time.
    pub locks: bool,
    pub renewals: bool,
    /// The pulls into the caches of 4.x consumers.
    pub caches: bool,
    pub offsets: bool,
    pub receives: bool,
    /// The queues whose locks and offsets matter.
    pub queues: Vec<MessageQueue>,
    pub subject: Option<MsgId>,
    /// The messages that the step names. The journeys of the others are routine.
    pub named: Vec<MsgId>,
    /// Whether it ends at a step, which may be about the repetition at which it stops.
    pub ends_at_step: bool,
    /// The consumer group to whose view of the queues the step changes.
    pub new_group: Option<GroupId>,
    pub open_consumer: Option<ClientId>,
    /// Whether the passage is part of a run that plays on. Every queue then matters, and neither
    /// routine nor the repetition of an earlier decision holds the clock.
    pub is_live: bool,
}

impl Interest {
    pub(crate) fn live(open_consumer: Option<ClientId>) -> Self {
        Self {
            routing: true,
            locks: true,
            caches: true,
            open_consumer,
            is_live: true,
            ..Self::default()
        }
    }

    fn includes_leg(&self, kind: LegKind) -> bool {
        let shows_retries = self.is_live && self.open_consumer.is_some();
        kind == LegKind::Travelling || kind == LegKind::WithinConsumer && shows_retries
    }

    fn includes(&self, decision: Decision, run: &Run<'_>) -> bool {
        let matters = if self.is_live {
            decision.kind.needs_sign() && !decision.kind.is_routine()
        } else {
            decision.msg.is_some()
                || decision.queue.is_none_or(|queue| self.queues.contains(&queue))
        };
        if !matters {
            return false;
        }

        match decision.kind {
            Kind::Routed => self.routing,
            // The commit of an open consumer is a leg.
            Kind::Request(Request::Commit(_)) => {
                self.offsets && decision.client != self.open_consumer
            }
            Kind::CommitIgnored => self.offsets,
            Kind::Request(Request::Renew) => self.locks && self.renewals,
            Kind::Request(Request::Receive | Request::Ack) => self.locks || self.receives,
            Kind::ReceivedNothing => self.receives,
            Kind::Unanswered | Kind::InvisibleTimeChanged => self.locks,
            Kind::QueueTaken => decision.group.is_some_and(|group| self.shows_takeover(group, run)),
            kind => self.locks || !kind.is_about_lock(),
        }
    }

    /// Whether queues can change hands, and no request for a lock shows that.
    fn shows_takeover(&self, group: GroupId, run: &Run<'_>) -> bool {
        let all = run.world.clients.iter().filter_map(|process| process.classic());
        let second = all.filter(|client| client.group == group).nth(1);
        second.is_some_and(|client| !(self.locks && client.locks_queues()))
    }
}

#[derive(Clone, Debug)]
pub(super) enum Content {
    Legs(Vec<Leg>),
    Decisions(Vec<Decision>),
    /// A decision with the same result as the last on its matter. It is only counted.
    Repetition(Decision, usize),
}

#[derive(Clone, Debug)]
pub(super) struct Highlight {
    pub content: Content,
    pub at_ms: Ms,
    /// The events whose states have to be shown when it starts, and when it has its result.
    pub before: u32,
    pub after: u32,
    /// Its event, and its place among the highlights of that event.
    order: (u32, Place),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Place {
    BeforeLegs,
    Legs,
    AfterLegs,
}

pub(super) fn highlights(ahead: &Lookahead<'_>, interest: &Interest) -> Vec<Highlight> {
    let mut all = of_legs(ahead, interest);
    all.extend(of_decisions(ahead, interest));
    all.order_by_key(|one| (one.at_ms, one.order));

    // Repetitions take no time, and must not separate what belongs together.
    all.order_by_key(|one| (one.at_ms, !one.is_repetition()));
    all.dedup_by(|next, last| last.at_ms == next.at_ms && last.join(next));
    all.dedup_by(|next, last| last.at_ms == next.at_ms && last.continue_send(next));

    // No decision shows the arrival of a token that has yet to travel.
    let mut next_arrival = u32::MAX;
    for highlight in all.iter_mut().rev() {
        match highlight.legs().first() {
            Some(leg) => next_arrival = leg.event,
            None => highlight.after = highlight.after.min(next_arrival - 1),
        }
    }
    all
}

/// Returns the legs of each event. Those of one wave have the same `before`.
fn of_legs(ahead: &Lookahead<'_>, interest: &Interest) -> Vec<Highlight> {
    let run = ahead.run();
    let mut all = Vec::new();
    let waves = if interest.caches { waves_through_caches } else { waves_until_processed };
    for mut wave in waves(&run, ahead.first_event, interest.open_consumer) {
        wave.legs.retain(|leg| interest.includes_leg(LegKind::of(leg, run.world, run.facts)));
        for legs in wave.legs.chunk_by(|one, other| one.event == other.event) {
            all.push(Highlight {
                content: Content::Legs(legs.to_vec()),
                at_ms: wave.at_ms,
                before: wave.before_event,
                after: legs[0].event,
                order: (legs[0].event, Place::Legs),
            });
        }
    }
    all
}

fn of_decisions(ahead: &Lookahead<'_>, interest: &Interest) -> Vec<Highlight> {
    let run = ahead.run();
    let first = run.facts.partition_point(|record| record.event <= ahead.first_event);
    let mut decisions = Deadlines::default().expiries(&run, ahead.from_ms, ahead.to_ms);
    for expiry in &mut decisions {
        expiry.event = ahead.event_at(expiry.at_ms - 1);
    }

    decisions.extend((first..run.facts.len()).filter_map(|index| Decision::of(&run, index)));
    decisions.retain(|decision| interest.includes(*decision, &run));
    decisions.order_by_key(|decision| decision.at_ms);

    let mut latest = earlier_decisions(ahead, first, interest);
    let mut all = Vec::new();
    for decision in decisions {
        let Decision { event, at_ms, .. } = decision;

        let ends_step = at_ms == ahead.to_ms && interest.ends_at_step;
        let content = match latest.record(decision, run.world) {
            count @ 1.. if !ends_step => Content::Repetition(decision, count),
            _ => Content::Decisions(vec![decision]),
        };

        let place =
            if decision.kind.follows_arrival() { Place::AfterLegs } else { Place::BeforeLegs };
        all.push(Highlight {
            content,
            at_ms,
            before: last_command(&run.facts[first..], event).unwrap_or(ahead.first_event),
            after: event,
            order: (event, place),
        });
    }
    all
}

/// Returns the decisions before the fact at index `first` that a passage does not play in full again.
fn earlier_decisions(ahead: &Lookahead<'_>, first: usize, interest: &Interest) -> LatestDecisions {
    let run = ahead.run();
    let recent = run.facts.partition_point(|record| record.at_ms <= ahead.from_ms - REMINDER_MS);
    let start =
        if interest.is_live { recent.max(first.saturating_sub(MAX_EARLIER_FACTS)) } else { 0 };

    let mut latest = LatestDecisions::default();
    for index in start..first {
        // From one step to the next, only the refusals of a lock are counted on.
        let is_answer =
            matches!(run.facts[index].fact, Fact::LockRefused { .. } | Fact::LockGranted { .. });
        if (interest.is_live || is_answer)
            && let Some(decision) = Decision::of(&run, index)
        {
            latest.record(decision, run.world);
        }
    }

    latest.0.retain(|(last, _)| match last.kind {
        Kind::Routed => false,
        kind => interest.is_live || kind == Kind::Request(Request::LockRefused),
    });
    latest
}

/// Returns the last command before an event. It is shown before the decisions that it causes.
fn last_command(facts: &[FactRecord], event: u32) -> Option<u32> {
    let earlier = &facts[..facts.partition_point(|record| record.event < event)];
    let command = earlier.iter().rfind(|record| matches!(record.fact, Fact::CommandApplied { .. }));
    command.map(|record| record.event)
}

impl Highlight {
    pub(super) fn legs(&self) -> &[Leg] {
        match &self.content {
            Content::Legs(legs) => legs,
            _ => &[],
        }
    }

    pub(super) fn decisions(&self) -> &[Decision] {
        match &self.content {
            Content::Decisions(decisions) => decisions,
            _ => &[],
        }
    }

    pub(super) fn is_repetition(&self) -> bool {
        matches!(self.content, Content::Repetition(..))
    }

    /// Returns the message whose leg is worth a line: that of a commit, which an open consumer sends as a
    /// leg, or the one that the step is about.
    pub(super) fn subject(&self, of_step: Option<MsgId>) -> Option<MsgId> {
        let commit = self.legs().iter().find(|leg| is_commit(leg));
        commit.map(|leg| leg.msg).or(of_step.filter(|_| self.moves(of_step)))
    }

    pub(super) fn moves(&self, msg: Option<MsgId>) -> bool {
        self.legs().iter().any(|leg| Some(leg.msg) == msg)
    }

    /// Takes in the legs of the same wave, or decisions of the same kind.
    fn join(&mut self, next: &mut Self) -> bool {
        match (&mut self.content, &mut next.content) {
            (Content::Legs(own), Content::Legs(more)) if self.before == next.before => {
                own.append(more)
            }
            (Content::Decisions(own), Content::Decisions(more))
                if own[0].kind.is_like(more[0].kind) && own[0].kind != Kind::Routed =>
            {
                own.append(more)
            }
            _ => return false,
        }
        self.after = self.after.max(next.after);
        true
    }

    /// Lets messages pass the router without a stop, if they leave it next.
    fn continue_send(&mut self, next: &mut Self) -> bool {
        let (Content::Legs(own), Content::Legs(onward)) = (&mut self.content, &next.content) else {
            return false;
        };
        let continues = |(first, second): (&Leg, &Leg)| {
            first.msg == second.msg
                && matches!(first.to, Station::Routing(_))
                && second.to != first.from
        };
        if own.len() != onward.len() || !own.iter().zip(onward).all(continues) {
            return false;
        }

        for (first, second) in own.iter_mut().zip(onward) {
            let producer = first.from;
            *first = *second;
            first.from = producer;
        }
        self.after = next.after;
        true
    }
}

/// Whether a leg commits an offset or a transaction. Its token alone does not say who does that.
pub(super) fn is_commit(leg: &Leg) -> bool {
    matches!(
        (leg.from, leg.to),
        (Station::LocalOffset { .. }, _) | (Station::Half(_), Station::Queue { .. })
    )
}
