//! Evaluation of conditions on messages.

use std::collections::BTreeMap;

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{GroupId, Ms, MsgId};
use lockstep_sim::protocol::command::Label;
use lockstep_sim::protocol::participants::participants;

use super::lookup::Lookup;
use super::window::Window;
use super::{Evaluation, Instead, State};
use crate::syntax::condition::{Filter, Times, When, Who};
use crate::syntax::events::MessageEvent;
use crate::syntax::span::{Name, Spanned};

/// Maximum number of facts cited in an evaluation.
const MAX_CITED: usize = 5;

/// An event and the filter that it must match.
type Event<'a> = (MessageEvent, &'a Filter);

/// `A1 A2 handled before 5s`, `every message handled`, `no message dead-lettered`,
/// `100 messages handled`.
pub(super) fn messages(
    evidence: &Lookup<'_>,
    who: &Who,
    negated: bool,
    event: Event<'_>,
    (when, times): (&When, Option<Times>),
) -> Evaluation {
    let window = Window::of(when, evidence);
    if let Who::Each(labels) = who {
        return each(evidence, labels, negated, event, (window, times));
    }
    let occurrences = evidence.occurrences(event.0, event.1);
    let mut by_message: BTreeMap<MsgId, Vec<usize>> = BTreeMap::new();
    for (place, msg) in occurrences {
        by_message.entry(msg).or_default().push(place);
    }
    let judge = |indices: &[usize]| window.judge(evidence, indices, times);
    match who {
        Who::Every => every(evidence, &by_message, event, (window, times)),
        Who::None => none(evidence, &by_message, judge),
        Who::Count(count) => counted(evidence, &by_message, *count, judge, window),
        Who::Each(_) => Evaluation::new(State::Holds, Instead::Facts, Vec::new()),
    }
}

fn each(
    evidence: &Lookup<'_>,
    labels: &[Spanned<Label>],
    negated: bool,
    (event, filter): Event<'_>,
    (window, times): (Window, Option<Times>),
) -> Evaluation {
    let mut open = None;
    let mut holds = Evaluation::new(State::Holds, Instead::Facts, Vec::new());
    for label in labels {
        let own = evidence.labelled(std::iter::once(&label.value));
        let occurrences = evidence.occurrences_of(&own, event, filter);
        let indices: Vec<usize> = occurrences.into_iter().map(|(index, _)| index).collect();
        let state = window.judge(evidence, &indices, times);
        let state = if negated { state.negate() } else { state };
        match state {
            State::Holds => holds.facts.extend(indices.first()),
            State::Fails => {
                return failed(evidence, indices, &own, (event, filter), times.is_some());
            }
            State::Open => open = Some(Evaluation::new(state, Instead::Facts, indices)),
        }
    }
    holds.facts.truncate(MAX_CITED);
    open.unwrap_or(holds)
}

/// Builds a failed evaluation that cites what happened to the message instead.
fn failed(
    evidence: &Lookup<'_>,
    mut indices: Vec<usize>,
    messages: &BTreeMap<MsgId, Label>,
    (event, filter): Event<'_>,
    counted: bool,
) -> Evaluation {
    let count = u32::try_from(indices.len()).unwrap_or(u32::MAX);
    if indices.is_empty() && *filter != Filter::default() {
        // The same event outside the filter is more informative than any other event.
        let anywhere = evidence.occurrences_of(messages, event, &Filter::default());
        indices = anywhere.into_iter().map(|(index, _)| index).collect();
    }
    let instead = match () {
        _ if counted => Instead::Times(count),
        _ if indices.is_empty() => Instead::Never,
        _ => Instead::Facts,
    };
    if indices.is_empty() {
        indices = evidence.last_about(messages, 3);
    }
    indices.truncate(MAX_CITED);
    Evaluation::new(State::Fails, instead, indices)
}

fn every(
    evidence: &Lookup<'_>,
    by_message: &BTreeMap<MsgId, Vec<usize>>,
    event: Event<'_>,
    (window, times): (Window, Option<Times>),
) -> Evaluation {
    // The sends of one label count together, as in a condition that names it.
    let all = &evidence.world.shared.messages;
    let mut firsts = BTreeMap::new();
    let mut by_label: BTreeMap<MsgId, Vec<usize>> = BTreeMap::new();
    for (index, message) in all.iter().enumerate() {
        let msg = MsgId(index as u32);
        let first = *firsts.entry((message.series, message.number, message.topic)).or_insert(msg);
        by_label.entry(first).or_default().extend(by_message.get(&msg).into_iter().flatten());
    }

    let mut open = !evidence.ended || by_label.is_empty();
    for (msg, mut indices) in by_label {
        indices.order();

        // A count is the sum over the consumer groups, each of which needs a share.
        let share = times.map(|times| Times { min: times.min.min(1), max: None });
        let groups = by_subscriber(evidence, msg, event, &indices).into_iter();
        let parts = groups.map(|(group, own)| (own, share, Instead::NotIn(msg, group)));

        for (indices, times, never) in parts.chain([(indices, times, Instead::Never)]) {
            match window.judge(evidence, &indices, times) {
                State::Holds => {}
                State::Open => open = true,
                State::Fails if indices.is_empty() => {
                    let own = BTreeMap::from([(msg, evidence.world.shared.label(msg))]);
                    return Evaluation::new(State::Fails, never, evidence.last_about(&own, 3));
                }
                State::Fails => return Evaluation::new(State::Fails, Instead::Facts, indices),
            }
        }
    }
    let state = match (open, evidence.ended) {
        (false, _) => State::Holds,
        (true, true) => State::Fails,
        (true, false) => State::Open,
    };
    Evaluation::new(state, Instead::Messages(by_message.len() as u32), Vec::new())
}

/// Splits the consumption of a message by consumer group, if several subscribe to it and the
/// condition names none.
fn by_subscriber(
    evidence: &Lookup<'_>,
    msg: MsgId,
    (event, filter): Event<'_>,
    indices: &[usize],
) -> BTreeMap<GroupId, Vec<usize>> {
    let is_consumption = matches!(
        event,
        MessageEvent::Delivered | MessageEvent::Handled | MessageEvent::Acknowledged
    );
    if !is_consumption || filter.group.is_some() || filter.client.is_some() {
        return BTreeMap::new();
    }

    let shared = &evidence.world.shared;
    let message = shared.message(msg);
    let groups = (0..).map(GroupId).zip(shared.names.groups.iter());
    let subscribers = groups.filter(|(_, group)| {
        group.subscriptions.iter().any(|one| one.matches(message.topic, message.tag))
    });
    let mut by_group: BTreeMap<_, _> = subscribers.map(|(id, _)| (id, Vec::new())).collect();
    if by_group.len() < 2 {
        return BTreeMap::new();
    }

    for &index in indices {
        let found = evidence.message_event(&evidence.facts[index].fact);
        if let Some(own) = found.and_then(|(.., of)| by_group.get_mut(&of.group?)) {
            own.push(index);
        }
    }
    by_group
}

fn none(
    evidence: &Lookup<'_>,
    by_message: &BTreeMap<MsgId, Vec<usize>>,
    judge: impl Fn(&[usize]) -> State,
) -> Evaluation {
    for indices in by_message.values() {
        if judge(indices) == State::Holds {
            return Evaluation::new(
                State::Fails,
                Instead::Facts,
                indices.iter().copied().take(MAX_CITED).collect(),
            );
        }
    }
    let state = if evidence.ended { State::Holds } else { State::Open };
    Evaluation::new(state, Instead::Messages(0), Vec::new())
}

fn counted(
    evidence: &Lookup<'_>,
    by_message: &BTreeMap<MsgId, Vec<usize>>,
    count: Times,
    judge: impl Fn(&[usize]) -> State,
    window: Window,
) -> Evaluation {
    let holding: Vec<&Vec<usize>> =
        by_message.values().filter(|indices| judge(indices) == State::Holds).collect();
    let found = u32::try_from(holding.len()).unwrap_or(u32::MAX);
    let enough = found >= count.min;
    let too_many = count.max.is_some_and(|max| found > max);
    let state = match () {
        _ if too_many => State::Fails,
        _ if enough && count.max.is_none() => State::Holds,
        _ if window.closed(evidence) => State::of(enough),
        _ => State::Open,
    };
    let last = holding.iter().filter_map(|indices| indices.first().copied()).max();
    Evaluation::new(state, Instead::Messages(found), last.into_iter().collect())
}

/// `A1 A2 B1 handled in this order`. The n-th mention of a label refers to the n-th occurrence of
/// the event for that message.
pub(super) fn in_order(
    evidence: &Lookup<'_>,
    labels: &[Spanned<Label>],
    (event, filter): Event<'_>,
    when: &When,
) -> Evaluation {
    let window = Window::of(when, evidence);
    let messages = evidence.labelled(labels.iter().map(|l| &l.value));
    let mut indices: BTreeMap<&Label, Vec<usize>> = BTreeMap::new();
    for (place, msg) in evidence.occurrences_of(&messages, event, filter) {
        if let (Some(label), true) = (messages.get(&msg), window.holds(evidence, place)) {
            indices.entry(label).or_default().push(place);
        }
    }
    let mut used: BTreeMap<&Label, usize> = BTreeMap::new();
    let mut found = Vec::new();
    let mut missing = false;
    for label in labels {
        let nth = used.entry(&label.value).or_default();
        match indices.get(&label.value).and_then(|all| all.get(*nth)) {
            Some(place) => found.push(*place),
            None => missing = true,
        }
        *nth += 1;
    }
    let sorted = found.windows(2).all(|pair| pair[0] < pair[1]);
    let state = match (sorted, missing) {
        (false, _) => State::Fails,
        (true, false) => State::Holds,
        (true, true) if window.closed(evidence) => State::Fails,
        (true, true) => State::Open,
    };
    let mut in_time = found.clone();
    in_time.order();
    let sequence = sequence(evidence, &in_time);
    let place = found.windows(2).position(|pair| pair[0] > pair[1]).map(|index| found[index + 1]);
    Evaluation::new(state, Instead::Sequence(sequence), place.into_iter().collect())
}

/// `delivered exactly A1 A2 A2`.
pub(super) fn exactly(
    evidence: &Lookup<'_>,
    labels: &[Spanned<Label>],
    (event, filter): Event<'_>,
    when: &When,
) -> Evaluation {
    let window = Window::of(when, evidence);
    let all = evidence.occurrences(event, filter).into_iter();
    let indices: Vec<usize> = all.map(|(p, _)| p).filter(|p| window.holds(evidence, *p)).collect();
    let found = sequence(evidence, &indices);
    let differs =
        found.iter().zip(labels).position(|(found, label)| *found != label.value.to_string());
    let state = match differs {
        Some(_) => State::Fails,
        None if found.len() > labels.len() => State::Fails,
        None if found.len() == labels.len() && window.closed(evidence) => State::Holds,
        None if window.closed(evidence) => State::Fails,
        None => State::Open,
    };
    let first_wrong = differs.or((found.len() > labels.len()).then_some(labels.len()));
    let place = first_wrong.and_then(|index| indices.get(index).copied());
    Evaluation::new(state, Instead::Sequence(found), place.into_iter().collect())
}

/// `A1 invisible at 12s`.
pub(super) fn invisible(
    evidence: &Lookup<'_>,
    labels: &[Spanned<Label>],
    negated: bool,
    at_ms: Ms,
    group: Option<&Name>,
) -> Evaluation {
    let messages = evidence.labelled(labels.iter().map(|l| &l.value));
    let group = group.map(|name| evidence.group_named(name));
    let mut facts = Vec::new();
    let mut holds = true;
    for label in labels {
        let mut of_label = messages.iter().filter(|(_, l)| **l == label.value).map(|(m, _)| *m);
        let found = match group {
            Some(None) => None,
            group => of_label.find_map(|msg| evidence.invisible(msg, group.flatten(), at_ms)),
        };
        holds &= found.is_some() != negated;
        facts.extend(found.map(|(_, place)| place));
    }
    let state = if evidence.past(at_ms) { State::of(holds) } else { State::Open };
    if facts.is_empty() {
        facts = evidence.last_about(&messages, 3);
    }
    facts.truncate(MAX_CITED);
    let instead = if facts.is_empty() { Instead::Never } else { Instead::Facts };
    Evaluation::new(state, instead, facts)
}

/// `P1 with message-group`. Stays open while a message has not been sent.
pub(super) fn grouped(
    evidence: &Lookup<'_>,
    labels: &[Spanned<Label>],
    negated: bool,
) -> Evaluation {
    let messages = evidence.labelled(labels.iter().map(|l| &l.value));
    let shared = &evidence.world.shared;
    let (mut missing, mut wrong) = (false, BTreeMap::new());
    for label in labels {
        let mut of_label = messages.iter().filter(|(_, l)| **l == label.value).peekable();
        missing |= of_label.peek().is_none();
        let unfit = of_label.filter(|(msg, _)| shared.message_group(**msg).is_some() == negated);
        wrong.extend(unfit.map(|(msg, label)| (*msg, label.clone())));
    }
    let state = match () {
        () if !wrong.is_empty() || (missing && evidence.ended) => State::Fails,
        () if missing => State::Open,
        () => State::Holds,
    };
    let facts = evidence.last_about(if wrong.is_empty() { &messages } else { &wrong }, 1);
    let instead = match wrong.is_empty() {
        false => Instead::MessageGroup(negated),
        true if missing => Instead::Never,
        true => Instead::Facts,
    };
    Evaluation::new(state, instead, facts)
}

/// Returns the label of the message in each of these facts.
fn sequence(evidence: &Lookup<'_>, indices: &[usize]) -> Vec<String> {
    let shared = &evidence.world.shared;
    let label = |place: &usize| {
        participants(&evidence.facts[*place].fact).msg.map(|m| shared.label(m).to_string())
    };
    indices.iter().filter_map(label).collect()
}
