//! Measures reordering within message groups, as recorded by the monitors.

use lockstep_sim::monitor::guarantee::Guarantee;
use lockstep_sim::monitor::invariants::{Violation, ViolationKind};
use lockstep_sim::monitor::tracker::Breach;
use lockstep_sim::protocol::fact::Fact;

use super::{Detail, Occurrence, SymptomKind};
use crate::diagnose::Diagnoser;

/// Returns the messages that a later one overtook, in the store or in a consumer group.
pub(super) fn reordered(diagnoser: &Diagnoser<'_>) -> Vec<Occurrence> {
    let session = diagnoser.session;
    let breaches = session.watch().breaches(Guarantee::OrderStored, None);
    let stored = breaches.filter_map(|breach| in_store(diagnoser, breach));
    let processed = session.violations().iter().filter_map(|one| in_listener(diagnoser, one));
    stored.chain(processed).collect()
}

fn in_store(diagnoser: &Diagnoser<'_>, breach: &Breach) -> Option<Occurrence> {
    let msg = breach.earlier?;
    let (own, other) = (diagnoser.first_store(msg)?.0, diagnoser.first_store(breach.msg)?.0);
    // Messages that are stored in order but in different queues are not reordered yet.
    (own > other).then(|| Occurrence {
        kind: SymptomKind::Reordered,
        group: None,
        msg,
        from_ms: breach.at_ms,
        until_ms: breach.at_ms,
        is_ongoing: false,
        evidence: vec![other, own],
        detail: Detail::Overtaken { by: breach.msg, violation: None },
    })
}

fn in_listener(diagnoser: &Diagnoser<'_>, violation: &Violation) -> Option<Occurrence> {
    let ViolationKind::Order { earlier, later, .. } = violation.broken else { return None };
    let run = &diagnoser.run;
    let count = run.facts.partition_point(|record| record.event <= violation.event);
    let last_call = |msg| {
        run.ledger.newest_of(msg, count).find(|index| {
            matches!(run.facts[*index as usize].fact, Fact::HandlingStarted { client, .. }
                if diagnoser.group_of(client) == Some(violation.group))
        })
    };
    Some(Occurrence {
        kind: SymptomKind::Reordered,
        group: Some(violation.group),
        msg: earlier,
        from_ms: violation.at_ms,
        until_ms: violation.at_ms,
        is_ongoing: false,
        evidence: [earlier, later].into_iter().filter_map(last_call).collect(),
        detail: Detail::Overtaken { by: later, violation: Some(*violation) },
    })
}
