//! Causes of reordering and of two owners.

use lockstep_sim::base::listener::ListenerKind;

use super::{Attribution, Case, Cause, Context, Symptom};
use crate::diagnose::cause::Key;
use crate::guarantee::Missing;
use crate::measure::{Detail, Occurrence};
use crate::problem::RootCause;
use crate::violation::storage_order::inversion;

pub(super) fn in_store(case: &Case<'_>) -> Option<Attribution> {
    let Detail::Overtaken { by, violation: None, .. } = case.one.detail else { return None };
    let problem = inversion(&case.observer.run, case.one.msg, by)?;
    let advice = match problem {
        Cause::Delays { series } => Some(Missing::NoDelay(series)),
        Cause::SeveralProducers { series } => Some(Missing::OneProducer(series)),
        Cause::SeveralThreads { series, .. } => Some(Missing::OneThread(series)),
        Cause::AsyncSends { producer } => Some(Missing::SyncSends(producer)),
        _ => None,
    };
    Some(Attribution::in_category(Symptom::OutOfOrder, problem, []).advising(advice))
}

/// Names the invariant that was violated and, for order, its root cause.
pub(super) fn in_listener(case: &Case<'_>) -> Option<Attribution> {
    let shared = &case.observer.run.world.shared;
    if let Detail::Overlap { first, second } = case.one.detail {
        let problem = Cause::TwoOwners { from: first.client, by: second.client };
        let consumer = case.observer.process(first.client).classic();
        let concurrent = consumer.filter(|client| client.listener == ListenerKind::Concurrent);
        let advice = concurrent.map(|client| Missing::OrderlyListener(client.group));
        return Some(
            Attribution::in_category(Symptom::TwoOwners, problem, []).advising(advice).ranked(1),
        );
    }
    let root_cause = case.root_cause?;
    let (symptom, advice) = match root_cause {
        RootCause::RoundRobin { producer }
        | RootCause::DifferentChoice { second: producer, .. } => {
            (Symptom::OutOfOrder, Some(Missing::KeyedSelector(producer)))
        }
        RootCause::ManyInRequest { producer } => {
            (Symptom::OutOfOrder, Some(Missing::OneMessageRequests(producer)))
        }
        RootCause::Transaction { producer } => {
            (Symptom::OutOfOrder, Some(Missing::NoTransactions(producer)))
        }
        RootCause::QueuesChanged { topic } => {
            (Symptom::OutOfOrder, Some(Missing::FixedQueues(topic)))
        }
        RootCause::BrokersChanged { .. } => (Symptom::OutOfOrder, None),
        RootCause::ConcurrentListener { group } => {
            (Symptom::HandledOutOfOrder, Some(Missing::OrderlyListener(group)))
        }
        RootCause::UnorderedGroup { group } => {
            (Symptom::HandledOutOfOrder, Some(Missing::OrderlyGroup(group)))
        }
        RootCause::TakenOver { .. } | RootCause::Application { .. } => {
            (Symptom::HandledOutOfOrder, None)
        }
        RootCause::SentBack { group } => {
            (Symptom::PassedAfterFailure, Some(Missing::OrderlyListener(group)))
        }
        RootCause::CameBack { group } => {
            (Symptom::PassedAfterFailure, Some(Missing::OrderlyGroup(group)))
        }
        RootCause::Reset { group } => (Symptom::PassedAfterFailure, Some(Missing::NoReset(group))),
        RootCause::ToRetryTopic { .. } => (Symptom::PassedAfterFailure, None),
    };
    let problem = Cause::Broken { root_cause, series: shared.message(case.one.msg).series };
    Some(Attribution::in_category(symptom, problem, []).advising(advice).ranked(2))
}

/// Returns the violated invariant of an occurrence whose cause, with this key, is more specific.
pub(in crate::diagnose) fn violation(
    context: &Context<'_>,
    one: &Occurrence,
    key: Key,
) -> Option<Attribution> {
    let is_violation =
        matches!(one.detail, Detail::Overlap { .. } | Detail::Overtaken { violation: Some(_), .. });
    if !is_violation || matches!(key, Key::Order(_) | Key::Code("mixed-client-types")) {
        return None;
    }
    Some(in_listener(&Case::new(context, one))?.advising(None).ranked(-1))
}
