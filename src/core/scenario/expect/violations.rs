//! Evaluation of conditions on violations of the order and of single ownership.

use lockstep_sim::monitor::invariants::{Violation, ViolationKind};
use lockstep_sim::protocol::command::Label;

use super::evidence::Evidence;
use super::queues::MAX_CITED;
use super::{Evaluation, Instead, State};
use crate::syntax::span::{Name, Spanned};

/// `order kept` and `order broken`, given `all` violations of the order that is meant.
pub(super) fn order(
    evidence: &Evidence<'_>,
    all: &[Violation],
    kept: bool,
    series: &[Name],
    at: Option<&Spanned<Label>>,
    group: Option<&Name>,
) -> Evaluation {
    let shared = &evidence.world.shared;
    let is_named = |msg| {
        let own = &shared.names.series[shared.message(msg).series.index()].name;
        series.iter().any(|name| name.value == *own)
    };
    let fits = |violation: &Violation| {
        let ViolationKind::Order { earlier, later, .. } = violation.broken else { return false };
        (series.is_empty() || is_named(earlier) || is_named(later))
            && at.is_none_or(|label| shared.label(later) == label.value)
            && is_in(evidence, violation, group)
    };

    let related = all.iter().filter(|one| matches!(one.broken, ViolationKind::Order { .. }));
    evaluate(evidence, kept, related, fits)
}

/// `one owner per queue`.
pub(super) fn one_owner(evidence: &Evidence<'_>, group: Option<&Name>) -> Evaluation {
    let all = evidence.violations.iter();
    let related = all.filter(|one| matches!(one.broken, ViolationKind::TwoOwners { .. }));
    evaluate(evidence, true, related, |violation| is_in(evidence, violation, group))
}

fn is_in(evidence: &Evidence<'_>, violation: &Violation, group: Option<&Name>) -> bool {
    group.is_none_or(|name| evidence.group_named(name) == Some(violation.group))
}

/// Evaluates whether one of the `related` violations `fits`. If one was expected and none fits, the
/// result cites the others.
fn evaluate<'a>(
    evidence: &Evidence<'_>,
    kept: bool,
    related: impl Iterator<Item = &'a Violation> + Clone,
    fits: impl Fn(&Violation) -> bool,
) -> Evaluation {
    let found = cited(related.clone().filter(|violation| fits(violation)));
    let state = match (found.is_empty(), evidence.ended) {
        (false, _) => State::of(!kept),
        (true, true) => State::of(kept),
        (true, false) => State::Open,
    };

    let named = if found.is_empty() && !kept { cited(related) } else { found };
    let instead = if named.is_empty() { Instead::NotBroken } else { Instead::Violations(named) };
    Evaluation::new(state, instead, Vec::new())
}

/// Returns the first few violations. Two messages that overlap and then overtake are named once.
fn cited<'a>(violations: impl Iterator<Item = &'a Violation>) -> Vec<Violation> {
    let mut cited: Vec<Violation> = Vec::new();
    for violation in violations {
        if !cited.iter().any(|one| (one.group, one.broken) == (violation.group, violation.broken)) {
            cited.push(*violation);
        }
        if cited.len() == MAX_CITED {
            break;
        }
    }
    cited
}
