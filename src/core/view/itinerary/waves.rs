//! Waves: legs that can be animated at the same time without hiding their order.

use std::collections::BTreeSet;

use lockstep_analysis::explain::Run;
use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{ClientId, MessageQueue, Ms};
use lockstep_sim::protocol::fact::{Fact, FactRecord};
use lockstep_sim::protocol::participants::participants;
use lockstep_sim::protocol::pop::PopFact;

use super::{Ending, Leg, Station, inner, legs};

/// One animation step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Wave {
    /// Legs that travel together. They share one virtual millisecond.
    pub legs: Vec<Leg>,
    /// That millisecond.
    pub at_ms: Ms,
    /// The event whose state is shown while they travel. None of them has arrived in it.
    pub before_event: u32,
    /// The event in which the last of them arrives.
    pub after_event: u32,
}

/// Whether a fact can end a leg. This is a cheap upper bound; [`super::itinerary`] decides.
pub fn is_movement(fact: &Fact) -> bool {
    matches!(
        fact,
        Fact::SendStarted { .. }
            | Fact::SendFailed { .. }
            | Fact::TransactionPrepared { .. }
            | Fact::MessageScheduled { .. }
            | Fact::MessageStored { .. }
            | Fact::DeadLettered { .. }
            | Fact::HandlingStarted { .. }
            | Fact::MessageAcknowledged { .. }
            | Fact::QueueSuspended { .. }
            | Fact::ResultDiscarded { .. }
            | Fact::Pop(PopFact::EndpointChosen { .. } | PopFact::Received { .. })
    )
}

/// Returns the waves of everything that moved after `shown_event`, up to the present of a run.
pub fn waves(run: &Run<'_>, shown_event: u32) -> Vec<Wave> {
    waves_inside(run, shown_event, None)
}

/// Like [`waves`], with the pulls and the commits of the consumer whose inside is drawn.
pub(crate) fn waves_inside(run: &Run<'_>, shown_event: u32, open: Option<ClientId>) -> Vec<Wave> {
    waves_with(run, shown_event, open, Ending::Acknowledged, Pulls::OfOpenConsumer)
}

/// Like `waves_inside`, but a message leaves for [`Station::Acked`] as soon as its listener succeeds.
/// That is before its acknowledgement, and also happens if none follows.
pub fn waves_until_processed(run: &Run<'_>, shown_event: u32, open: Option<ClientId>) -> Vec<Wave> {
    waves_with(run, shown_event, open, Ending::Processed, Pulls::OfOpenConsumer)
}

/// Like [`waves_until_processed`], with every pull after which a message waits in a cache. The messages
/// of any other pull go straight to their listener.
pub fn waves_through_caches(run: &Run<'_>, shown_event: u32, open: Option<ClientId>) -> Vec<Wave> {
    waves_with(run, shown_event, open, Ending::Processed, Pulls::Waiting)
}

/// The pulls that get legs.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Pulls {
    OfOpenConsumer,
    /// Also those after which a message waits.
    Waiting,
}

fn waves_with(
    run: &Run<'_>,
    shown_event: u32,
    open: Option<ClientId>,
    ending: Ending,
    pulls: Pulls,
) -> Vec<Wave> {
    let first = run.facts.partition_point(|record| record.event <= shown_event);
    let new = &run.facts[first..];
    let messages: BTreeSet<_> = new.iter().filter_map(|r| participants(&r.fact).msg).collect();
    let legs = messages.into_iter().flat_map(|msg| legs(run, msg, ending));
    let mut legs: Vec<Leg> = legs.filter(|leg| leg.event > shown_event).collect();
    for index in first..run.facts.len() {
        let puller = if pulls == Pulls::Waiting { inner::waiting_puller(run, index) } else { None };
        if let Some(client) = puller.or(open) {
            inner::add_legs(run, client, index, &mut legs);
        }
    }
    legs.order_by_key(|leg| leg.fact);

    let mut waves: Vec<Wave> = Vec::new();
    // The legs of one event are never separated: no state exists between them.
    for of_event in legs.chunk_by(|a, b| a.event == b.event) {
        let Leg { at_ms, event, .. } = of_event[0];
        let last = waves.last_mut();
        let shown = last.as_ref().map_or(shown_event, |wave| wave.after_event);
        let joins = |wave: &&mut Wave| {
            let is_free = |leg: &Leg| {
                !wave.legs.iter().any(|other| must_follow(other, leg))
                    && !has_unseen_cause(run, leg, wave.before_event)
            };
            wave.at_ms == at_ms && of_event.iter().all(is_free)
        };
        if let Some(wave) = last.filter(joins) {
            wave.legs.extend(of_event);
            wave.after_event = event;
            continue;
        }
        // Other events of the same millisecond prepare the arrival (a listener returns, the broker
        // records a POP), so they are shown together with it. Commands set the scene and come first, as
        // does the cause of a leg.
        let earlier = &run.facts[..run.facts.partition_point(|record| record.event < event)];
        let is_shown = |record: &&FactRecord| match record.fact {
            Fact::CommandApplied { .. } => true,
            fact => record.at_ms < at_ms || is_cause(fact, &of_event[0]),
        };
        let before_event = earlier.iter().rfind(is_shown).map_or(0, |r| r.event).max(shown);
        waves.push(Wave { legs: of_event.to_vec(), at_ms, before_event, after_event: event });
    }
    waves
}

/// Whether a viewer has to see `earlier` end before `later` starts: both move the same message, or
/// use the same queue, producer or delay level. Consumer groups are independent of each other.
fn must_follow(earlier: &Leg, later: &Leg) -> bool {
    if earlier.group.zip(later.group).is_some_and(|(a, b)| a != b) {
        return false;
    }
    // A proxy sets a dead letter aside before it delivers the rest, but the broker stores it later.
    if later.to == Station::DeadLetter
        && matches!(earlier.to, Station::Consumer { .. })
        && earlier.msg != later.msg
    {
        return false;
    }
    let is_shared = |a: Station, b: Station| match (queue_of(a), queue_of(b)) {
        (Some(a), Some(b)) => a == b,
        _ => a == b,
    };
    earlier.msg == later.msg
        || is_shared(earlier.to, later.to)
        || is_shared(earlier.from, later.from)
}

/// Whether a fact lets a leg start: its producer gets the response to an earlier send, the
/// position from which its queue is read changes, or its consumer gets the lock.
fn is_cause(fact: Fact, leg: &Leg) -> bool {
    match fact {
        Fact::SendCompleted { producer, .. } => leg.to == Station::Routing(producer),
        Fact::QueueAdded { queue, .. }
        | Fact::OffsetCorrected { queue, .. }
        | Fact::Pop(PopFact::Acked { queue, .. })
        | Fact::ResetConsumed { queue, .. } => queue_of(leg.from) == Some(queue),
        Fact::LockGranted { client, queue, .. }
        | Fact::MessageAcknowledged { client, queue, .. } => {
            matches!(leg.to, Station::Consumer { client: to, queue: of, .. } if (to, of) == (client, queue))
        }
        _ => false,
    }
}

/// Whether a cause of a leg lies between `shown_event` and the leg's own event.
fn has_unseen_cause(run: &Run<'_>, leg: &Leg, shown_event: u32) -> bool {
    let earlier = run.facts[..leg.fact as usize].iter().rev();
    let mut unseen = earlier.take_while(|record| record.event > shown_event);
    unseen.any(|record| record.event < leg.event && is_cause(record.fact, leg))
}

fn queue_of(station: Station) -> Option<MessageQueue> {
    match station {
        Station::Queue { queue, .. }
        | Station::Consumer { queue, .. }
        | Station::Cache { queue, .. }
        | Station::LocalOffset { queue, .. }
        | Station::CommittedOffset { queue }
        | Station::Acked { queue, .. } => Some(queue),
        _ => None,
    }
}
