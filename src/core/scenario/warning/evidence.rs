//! Warnings about expectations that hold without evidence.

use std::cell::{LazyCell, OnceCell};
use std::collections::{BTreeMap, BTreeSet};

use lockstep_sim::base::ids::{GroupId, Ms, SeriesId, TopicId};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::command::Label;
use lockstep_sim::protocol::fact::{Fact, FactRecord};
use lockstep_sim::protocol::pop::PopFact;

use super::{Warning, WarningKind};
use crate::expect::{Evidence, Lookup, State, decide};
use crate::program::Program;
use crate::run_end::has_open_outcome;
use crate::syntax::condition::{Condition, Moment, Term, Times, When, Who};
use crate::syntax::events::MessageEvent;
use crate::syntax::span::Name;

pub(super) fn check(program: &Program, run: Option<&Evidence<'_>>) -> Vec<Warning> {
    let delivered = run.filter(|_| !program.expectations.is_empty()).map(Delivered::of);
    let open_run = LazyCell::new(|| run.filter(|run| has_open_outcome(program, run)));
    let state = |condition: &Condition, run: &Option<Lookup<'_>>| {
        run.as_ref().map(|run| decide(condition, run).0.state)
    };
    let whole = run.map(Lookup::new);
    let so_far = run.map(|run| Lookup::new(&Evidence { ended: false, ..*run }));
    // Whether a longer run could give a condition another result.
    let can_change = |condition: &Condition| state(condition, &so_far) == Some(State::Open);

    let mut found = Vec::new();
    for expectation in &program.expectations {
        let holds = LazyCell::new(|| state(&expectation.condition, &whole) == Some(State::Holds));
        let known = found.len();
        for term in expectation.condition.terms() {
            let kind = match (when(&term.value), &delivered) {
                (Some(When::Between(from, to)), _) if from > to => Some(WarningKind::EmptyRange),
                (_, Some(delivered)) => {
                    let is_late = last_time(&term.value) > Some(program.until_ms)
                        && can_change(&Condition::Term(Box::new(term.clone())));
                    let late = is_late.then_some(WarningKind::AfterTheRun(program.until_ms));
                    late.or_else(|| delivered.lacks(&term.value)).filter(|_| *holds)
                }
                _ => None,
            };
            found.extend(kind.map(|kind| Warning::new(term.span, kind)));
        }

        let Some(run) = open_run.filter(|_| found.len() == known && *holds) else { continue };
        if can_change(&expectation.condition) {
            found.push(Warning::new(expectation.span, WarningKind::OpenOutcome(run.now_ms)));
        }
    }
    found
}

fn when(term: &Term) -> Option<&When> {
    match term {
        Term::Messages { when, .. }
        | Term::InOrder { when, .. }
        | Term::Exactly { when, .. }
        | Term::Queue { when, .. }
        | Term::Client { when, .. }
        | Term::Party { when, .. } => Some(when),
        _ => None,
    }
}

/// Returns the latest time that a term names, in ms.
fn last_time(term: &Term) -> Option<Ms> {
    match term {
        Term::Invisible { at_ms, .. } | Term::Owner { at_ms, .. } | Term::Refused { at_ms, .. } => {
            Some(*at_ms)
        }
        Term::Offset { at_ms, .. } => *at_ms,
        _ => match when(term)? {
            When::Before(Moment::Time(ms))
            | When::After(Moment::Time(ms))
            | When::At(ms)
            | When::Between(_, ms) => Some(*ms),
            _ => None,
        },
    }
}

/// The series that each consumer group received, and whether they have a message group.
struct Delivered<'a> {
    run: &'a Evidence<'a>,
    series: BTreeSet<(GroupId, SeriesId, bool)>,
    /// The topics from which each consumer group received each message group.
    topics: BTreeMap<(GroupId, SeriesId), BTreeSet<TopicId>>,
    any_stored: bool,
    in_failed_batches: OnceCell<BTreeSet<Label>>,
}

impl<'a> Delivered<'a> {
    fn of(run: &'a Evidence<'a>) -> Self {
        let (mut series, mut any_stored) = (BTreeSet::new(), false);
        let mut topics: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
        for record in run.facts {
            match record.fact {
                Fact::HandlingStarted { client, msg, .. }
                | Fact::Pop(PopFact::Received { client, msg, .. }) => {
                    let (shared, group) =
                        (&run.world.shared, run.world.clients[client.index()].group());
                    let message = shared.message(msg);
                    let key = shared.names.message_group(message.series);
                    series.insert((group, message.series, key.is_some()));
                    if let Some(key) = key {
                        topics.entry((group, key)).or_default().insert(message.topic);
                    }
                }
                Fact::MessageStored { .. } => any_stored = true,
                _ => {}
            }
        }
        Self { run, series, topics, any_stored, in_failed_batches: OnceCell::new() }
    }

    /// Returns what the run lacks to put a term to the test.
    fn lacks(&self, term: &Term) -> Option<WarningKind> {
        use MessageEvent as E;
        let failed_batch = |label: &Label| WarningKind::FailedBatch(label.to_string());
        match term {
            Term::Order { kept: true, stored, series, group, .. } => {
                let spread = self.in_several_topics(series, group.as_ref()).filter(|_| !stored);
                if spread.is_some() || series.is_empty() {
                    return spread.or_else(|| self.lacks_order(None, group.as_ref()));
                }

                let each =
                    series.iter().map(|series| self.lacks_order(Some(series), group.as_ref()));
                each.collect::<Option<Vec<_>>>()?.pop()
            }
            Term::OneOwner { group } => self
                .lacks_order(None, group.as_ref())
                .filter(|kind| *kind == WarningKind::NothingDelivered),
            // "Not delivered" is itself the claim that nothing was delivered.
            Term::Messages { who, negated, event: E::DeadLettered | E::Failed, .. } => {
                let denies = *negated || *who == Who::None;
                (denies && (!self.any_stored || self.run.world.clients.is_empty()))
                    .then_some(WarningKind::NothingDelivered)
            }
            Term::Messages {
                who,
                event: E::Handled,
                times: Some(Times { max: Some(_), .. }),
                ..
            } => {
                let repeated = self.handled_in_failed_batches();
                let label = match who {
                    Who::Each(labels) => labels.iter().find_map(|own| repeated.get(&own.value)),
                    Who::Every | Who::None | Who::Count(_) => repeated.first(),
                };
                label.map(failed_batch)
            }
            Term::Exactly { event: E::Handled, .. } => {
                self.handled_in_failed_batches().first().map(failed_batch)
            }
            _ => None,
        }
    }

    /// Returns the messages that a real listener has handled before another one of their batch
    /// failed. The simulated call does none of its work.
    fn handled_in_failed_batches(&self) -> &BTreeSet<Label> {
        let world = self.run.world;
        let handled = |batch: &'a [FactRecord]| {
            let calls = batch.iter().filter_map(|record| match record.fact {
                Fact::HandlingStarted { client, msg, attempt, .. } => {
                    let group = world.clients[client.index()].group();
                    let (outcome, _) = world.shared.scripted(group, client, msg, attempt);
                    let fails = outcome
                        .is_some_and(|one| !matches!(one, Outcome::Success | Outcome::Commit));
                    Some((msg, fails, world.shared.names.is_idempotent(group, record.at_ms)))
                }
                _ => None,
            });

            let failing = calls.clone().position(|(_, fails, _)| fails).unwrap_or(0);
            let repeated = calls.take(failing).filter(|(.., is_idempotent)| !is_idempotent);
            repeated.map(|(msg, ..)| world.shared.label(msg))
        };

        let batches = self.run.facts.chunk_by(|one, other| one.event == other.event);
        self.in_failed_batches.get_or_init(|| batches.flat_map(handled).collect())
    }

    /// Finds a message group of the `series`, or of any if there are none, with more than one topic.
    fn in_several_topics(&self, series: &[Name], group: Option<&Name>) -> Option<WarningKind> {
        let names = &self.run.world.shared.names;
        let key_of = |name: &Name| names.message_group(names.series(&name.value)?);

        let spread = self.topics.iter().filter(|(_, topics)| topics.len() > 1);
        let (_, key) = spread.map(|(of, _)| *of).find(|(of_group, key)| {
            group.is_none_or(|name| names.group(&name.value) == Some(*of_group))
                && (series.is_empty() || series.iter().any(|name| key_of(name) == Some(*key)))
        })?;
        names.series[key.index()].key.clone().map(WarningKind::SeveralTopics)
    }

    fn lacks_order(&self, series: Option<&Name>, group: Option<&Name>) -> Option<WarningKind> {
        let names = &self.run.world.shared.names;
        // An unknown series has a warning of its own.
        let series = match series {
            Some(name) => Some(names.series(&name.value)?),
            None => None,
        };
        let group = group.map(|name| names.group(&name.value));
        let fitting = self.series.iter().filter(|(in_group, of_series, _)| {
            series.is_none_or(|series| series == *of_series)
                && group.is_none_or(|group| group == Some(*in_group))
        });
        match fitting.map(|(.., is_ordered)| *is_ordered).max() {
            None => Some(WarningKind::NothingDelivered),
            Some(false) => Some(WarningKind::NoOrderedMessages),
            Some(true) => None,
        }
    }
}
