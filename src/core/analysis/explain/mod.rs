//! Explanations of the current state of messages, queues, locks, consumers and timers.
//!
//! An explanation is structured data, which the user interface only has to translate into text. It
//! is a pure function of the world and the facts up to one point in time, so a run yields the same
//! explanations on every platform.
//!
//! - [`why`] explains a subject: its state as a [`Headline`], the deciding [`Rule`], the current
//!   values, the causal chain back to a command, the other blocked messages, and candidate fixes.
//! - [`refinements`] adds what the [`Reason`] of the message concerned cannot express.
//! - [`attempt`](crate::counterfactual::attempt) simulates a [`Counterfactual`](crate::counterfactual::Counterfactual) in a branch, and
//!   [`verified_fixes`](crate::counterfactual::verified_fixes) keeps those that work.

use lockstep_sim::base::ids::MsgId;
use lockstep_sim::monitor::invariants::{Violation, ViolationKind};

pub use crate::status::{
    About, Amount, Bound, CausalFact, Collateral, Constant, Counted, DiscardReason, Doing,
    Explanation, FailoverObstacle, GroupState, Headline, LevelState, LockState, Longer, QueueState,
    Reason, Refinement, Refusing, ResolveError, Rule, Run, SecondaryReason, SkippedBy, Undone,
    Value, ValueName, WorkState, lies_at, lies_in, own_lag, reason, resolve_later_subject,
    resolve_subject, waiting,
};
use crate::status::{
    blocked_messages, broadcasting, causes, refinement, secondary_reasons, subject, values,
};

/// Explains a subject. Returns `None` if it does not exist in the run.
pub fn why(run: &Run<'_>, about: About) -> Option<Explanation> {
    let (headline, core) = subject::state(run, about)?;
    let rule = match (headline.rule(run), core) {
        (Rule::Threads, Some((msg, Some(group))))
            if refinement::is_limited_by_queue(run, msg, group) =>
        {
            Rule::OneAtATime
        }
        (rule, _) => rule,
    };
    let also = secondary_reasons::of(run, &headline, core);
    Some(Explanation {
        about,
        headline,
        rule,
        constants: rule.constants(run, core.and_then(|(_, group)| group), headline.client()),
        values: values::of(run, about, core),
        causes: causes::of(run, about, &headline, core, &also),
        collateral: blocked_messages::of(run, about, core),
        counterfactuals: crate::counterfactual::of(run, &headline, core, &also),
        also,
    })
}

/// Returns the refinements of a subject's state, each with the message that it concerns.
/// `violations` are those of the run up to its current event.
pub fn refinements(
    run: &Run<'_>,
    violations: &[Violation],
    about: About,
) -> Vec<(MsgId, Refinement)> {
    let mut found = Vec::new();
    if let Some((_, Some((msg, group)))) = subject::state(run, about) {
        found.extend(refinement::of(run, msg, group).into_iter().map(|(one, _)| (msg, one)));
        if let (About::Message { .. }, Some(group)) = (about, group) {
            found.extend(
                broadcasting::of_message(run, msg, group).into_iter().map(|one| (msg, one)),
            );
        }
    }
    if let About::Consumer(client) = about {
        found.extend(broadcasting::of_consumer(run.world, client));
    }
    let names = &run.world.shared.names;
    found.extend(violations.iter().find_map(|violation| {
        let ViolationKind::Order { series, earlier, later } = violation.broken else { return None };
        let is_involved = match about {
            About::Message { msg, group } => {
                group == Some(violation.group) && [earlier, later].contains(&msg)
            }
            About::MessageGroup { series: of, group } => {
                group == violation.group && names.order_of(of) == names.order_of(series)
            }
            _ => false,
        };
        is_involved.then_some((later, Refinement::OutOfOrder { earlier, later }))
    }));
    found
}
