//! Explanations of the current state of messages, queues, locks, consumers and timers.
//!
//! An explanation is structured data, which the user interface only has to translate into text. It
//! is a pure function of the world and the facts up to one point in time, so a run yields the same
//! explanations on every platform.
//!
//! - [`why`] explains a subject: its state as a [`Headline`], the deciding [`Rule`], the current
//!   values, the causal chain back to a command, the other blocked messages, and candidate fixes.
//! - [`refinements`] adds what the [`Reason`] of the message concerned cannot express.
//! - [`why_not`] explains why an expected outcome has not happened.
//! - [`attempt`](crate::counterfactual::attempt) simulates a [`Counterfactual`](crate::counterfactual::Counterfactual) in a branch, and
//!   [`verified_fixes`](crate::counterfactual::verified_fixes) keeps those that work.

use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, MsgId};
use lockstep_sim::monitor::invariants::{Violation, ViolationKind};
use lockstep_sim::nodes::consumer::status::Status;

use crate::status::{
    blocked_messages, broadcasting, causes, classic, handover, ownership, refinement,
    secondary_reasons, subject, values,
};
pub use crate::status::{
    lies_at, lies_in, own_lag, reason, resolve_later_subject, resolve_subject, waiting, About,
    Amount, Bound, Cause, Collateral, Constant, Counted, DiscardReason, Doing, Explanation,
    FailoverObstacle, GroupState, Headline, LevelState, LockState, Longer, Part, QueueState,
    Reason, Refinement, Refusing, ResolveError, Rule, Run, SecondaryReason, SkippedBy, TimerState,
    Undone, Value, ValueName, Wanted, WhyNot, WorkState, MAX_BEHIND,
};

/// Explains a subject. Returns `None` if it does not exist in the run.
pub fn why(run: &Run<'_>, about: About) -> Option<Explanation> {
    let (headline, core) = subject::state(run, about)?;
    let rule = headline.rule(run);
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

/// Explains why an expected outcome has not happened, by explaining the obstacle.
pub fn why_not(run: &Run<'_>, about: About, wanted: Wanted) -> Option<WhyNot> {
    if let (About::Queue { queue, group } | About::Lock { queue, group }, Wanted::Owner(client)) =
        (about, wanted)
    {
        return not_owner(run, queue, group, client);
    }
    let explanation = why(run, about)?;
    let reason = explanation.headline.reason();
    let so = match (wanted, reason) {
        (
            Wanted::Handled,
            Some(
                Reason::Handled { .. }
                | Reason::InVain { .. }
                | Reason::TooLong { .. }
                | Reason::Done
                | Reason::DoneBehind { .. }
                | Reason::DoneLost,
            ),
        ) => true,
        (Wanted::Finished, Some(reason)) => {
            matches!(
                reason,
                Reason::Done | Reason::DoneBehind { .. } | Reason::DoneLost | Reason::Dead
            )
        }
        (Wanted::Stored, Some(reason)) => !matches!(
            reason,
            Reason::AtProducer { .. }
                | Reason::InTransaction { .. }
                | Reason::Travels { .. }
                | Reason::SendFailed { .. }
                | Reason::Late { .. }
                | Reason::SendLost { .. }
                | Reason::HalfOpen { .. }
                | Reason::NeverVisible { .. }
                | Reason::Scheduled { bound: Bound::Queue, .. }
                | Reason::Stranded { bound: Bound::Queue, .. }
                | Reason::Wheel { .. }
                | Reason::NoRoom { .. }
                | Reason::Lost
                | Reason::WheelGaveUp
        ),
        (_, None) => true,
        _ => false,
    };
    Some(match so {
        true => WhyNot::ItIs,
        false => WhyNot::Because(Box::new(explanation)),
    })
}

fn not_owner(
    run: &Run<'_>,
    queue: MessageQueue,
    group: GroupId,
    client: ClientId,
) -> Option<WhyNot> {
    let process = run.world.clients.get(client.index())?;
    let holder = ownership::holder(run.world, group, queue);
    if holder.is_some_and(|(owner, entry)| owner.id == client && !entry.dropped) {
        return Some(WhyNot::ItIs);
    }
    let reads = ownership::subscriptions(run.world, process).iter().any(|s| s.topic == queue.topic);
    let allocated = ownership::allocated(run.world, group, queue);
    let reason = match process.status() {
        Status::Ended(how) => Reason::NoConsumer { last: Some((client, how)) },
        Status::Hanging => Reason::Hangs { client },
        _ if process.group() != group || !reads => Reason::OfOtherReader { client },
        _ => match allocated.filter(|owner| *owner != client) {
            Some(other) => Reason::AllocatedTo { client: other },
            None => match holder {
                Some((owner, entry)) => handover::leaving(run, owner, (queue, entry)),
                None => classic::without_owner(run, group, queue),
            },
        },
    };
    let about = About::Queue { queue, group };
    let mut explanation = why(run, about)?;
    explanation.headline = Headline::NotOwner { queue, group, client, reason };
    explanation.rule = explanation.headline.rule(run);
    explanation.constants = explanation.rule.constants(run, Some(group), None);
    Some(WhyNot::Because(Box::new(explanation)))
}
