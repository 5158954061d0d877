//! Evaluation of conditions on queues, nodes, queue ownership and offsets.

use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::protocol::fact::Fact;

use super::evidence::Evidence;
use super::lookup::Lookup;
use super::window::Window;
use super::{Evaluation, Instead, State};
use crate::syntax::condition::{Filter, OffsetKind, QueueName, Times, When};
use crate::syntax::events::{ClientEvent, PartyEvent, QueueEvent};
use crate::syntax::span::Name;

/// Maximum number of facts cited in an evaluation.
pub(super) const MAX_CITED: usize = 5;

fn evaluate_occurrences(
    evidence: &Lookup<'_>,
    indices: Vec<usize>,
    negated: bool,
    (when, times): (&When, Option<Times>),
) -> Evaluation {
    let state = Window::of(when, evidence).judge(evidence, &indices, times);
    let state = if negated { state.negate() } else { state };
    let instead = match () {
        _ if times.is_some() => Instead::Times(u32::try_from(indices.len()).unwrap_or(u32::MAX)),
        _ if indices.is_empty() => Instead::Never,
        _ => Instead::Facts,
    };
    Evaluation::new(state, instead, indices.into_iter().take(MAX_CITED).collect())
}

/// `q0 locked by c2 at 81s`.
pub(super) fn queue(
    evidence: &Lookup<'_>,
    queue: &QueueName,
    negated: bool,
    (event, filter): (QueueEvent, &Filter),
    when: (&When, Option<Times>),
) -> Evaluation {
    let Some(queue) = evidence.queue_named(queue) else {
        return evaluate_occurrences(evidence, Vec::new(), negated, when);
    };
    let filter = evidence.resolve(filter);
    let is = |fact: &Fact| {
        evidence.queue_event(fact).is_some_and(|(what, of, by)| {
            what == event && of == queue && evidence.passes(&filter, &by)
        })
    };
    let indices =
        (0..evidence.facts.len()).filter(|place| is(&evidence.facts[*place].fact)).collect();
    evaluate_occurrences(evidence, indices, negated, when)
}

/// `c1 left after 120s`.
pub(super) fn client(
    evidence: &Lookup<'_>,
    name: &Name,
    negated: bool,
    (event, code): (ClientEvent, Option<i64>),
    when: (&When, Option<Times>),
) -> Evaluation {
    let is = |fact: &Fact| {
        Evidence::client_event(fact).is_some_and(|(what, client, with)| {
            what == event
                && code.is_none_or(|code| with == Some(code))
                && evidence.is_client(client, &name.value)
        })
    };
    let indices =
        (0..evidence.facts.len()).filter(|place| is(&evidence.facts[*place].fact)).collect();
    evaluate_occurrences(evidence, indices, negated, when)
}

/// `p1 timed-out twice`.
pub(super) fn party(
    evidence: &Lookup<'_>,
    name: &Name,
    negated: bool,
    event: PartyEvent,
    when: (&When, Option<Times>),
) -> Evaluation {
    let is = |fact: &Fact| {
        Evidence::party_event(fact)
            .is_some_and(|(what, party)| what == event && evidence.is_party(party, &name.value))
    };
    let indices =
        (0..evidence.facts.len()).filter(|place| is(&evidence.facts[*place].fact)).collect();
    evaluate_occurrences(evidence, indices, negated, when)
}

/// `q0 owned by c2 at 82s`.
pub(super) fn owner(
    evidence: &Evidence<'_>,
    queue: &QueueName,
    owner: Option<&Name>,
    at_ms: Ms,
    group: Option<&Name>,
) -> Evaluation {
    let ids = evidence.queue_named(queue).zip(group.and_then(|g| evidence.group_named(g)));
    let (owners, place) =
        ids.map_or((Vec::new(), None), |(queue, group)| owners(evidence, queue, group, at_ms));
    let fits = match owner {
        None => owners.is_empty(),
        Some(name) => owners.len() == 1 && evidence.is_client(owners[0], &name.value),
    };
    let state = if evidence.past(at_ms) { State::of(fits) } else { State::Open };
    Evaluation::new(state, Instead::Owners(owners), place.into_iter().collect())
}

/// Returns the owners of a queue at the end of `at_ms`, and the last fact that changed them.
fn owners(
    evidence: &Evidence<'_>,
    queue: MessageQueue,
    group: GroupId,
    at_ms: Ms,
) -> (Vec<ClientId>, Option<usize>) {
    let orderly = evidence.world.shared.group(group).listener == ListenerKind::Orderly;
    let lease_ms = evidence.world.shared.model.rebalance_lock_max_live_time_ms;
    let mut owners: Vec<ClientId> = Vec::new();
    let mut since_ms = 0;
    let mut place = None;
    let until = evidence.facts.partition_point(|record| record.at_ms <= at_ms);
    for (index, record) in evidence.facts[..until].iter().enumerate() {
        let before = owners.clone();
        match record.fact {
            Fact::LockGranted { group: g, client, queue: q, .. }
                if orderly && g == group && q == queue =>
            {
                owners = vec![client];
                since_ms = record.at_ms;
            }
            Fact::LockReleased { group: g, queue: q, .. }
                if orderly && g == group && q == queue =>
            {
                owners.clear()
            }
            Fact::BrokerStopped { broker, .. } if orderly && broker == queue.broker => {
                owners.clear();
            }
            Fact::QueueAdded { client, queue: q, .. }
                if !orderly && q == queue && evidence.group_of(client) == Some(group) =>
            {
                owners.push(client);
            }
            Fact::QueueDropped { client, queue: q, .. } if !orderly && q == queue => {
                owners.retain(|c| *c != client)
            }
            Fact::ConsumerStopped { client, .. } if !orderly => owners.retain(|c| *c != client),
            _ => {}
        }
        if owners != before {
            place = Some(index);
        }
    }
    if orderly && at_ms - since_ms > lease_ms {
        owners.clear();
    }
    (owners, place)
}

/// `offset of q1 is 2 at 30s`.
pub(super) fn offset(
    evidence: &Evidence<'_>,
    kind: OffsetKind,
    queue: &QueueName,
    value: i64,
    (at_ms, group): (Option<Ms>, Option<&Name>),
) -> Evaluation {
    let queue = evidence.queue_named(queue);
    let group = group.and_then(|g| evidence.group_named(g));
    let until = at_ms.map_or(evidence.facts.len(), |at| {
        evidence.facts.partition_point(|record| record.at_ms <= at)
    });
    let (mut min, mut max, mut consumer) = (0, 0, 0);
    let mut last = (None, None, None);
    for (index, record) in evidence.facts[..until].iter().enumerate() {
        match record.fact {
            Fact::MessageStored { queue: q, offset, .. } if Some(q) == queue => {
                (max, last.0) = (i64::from(offset) + 1, Some(index));
            }
            Fact::MessageLost { queue: q, offset, .. } if Some(q) == queue => {
                (max, last.0) = (max.min(i64::from(offset)), Some(index));
            }
            Fact::MinOffsetRaised { queue: q, min: to } if Some(q) == queue => {
                (min, last.2) = (i64::from(to), Some(index));
            }
            Fact::OffsetCommitted { group: g, queue: q, offset }
                if Some(q) == queue && Some(g) == group =>
            {
                (consumer, last.1) = (i64::from(offset), Some(index));
            }
            _ => {}
        }
    }
    let (found, facts) = match kind {
        OffsetKind::Consumer => (consumer, vec![last.1]),
        OffsetKind::Min => (min, vec![last.2]),
        OffsetKind::Max => (max, vec![last.0]),
        OffsetKind::Lag => (max - consumer, vec![last.0, last.1]),
    };
    let decided = at_ms.map_or(evidence.ended, |at| evidence.past(at));
    let state = if decided { State::of(found == value) } else { State::Open };
    Evaluation::new(state, Instead::Offset(found), facts.into_iter().flatten().collect())
}
