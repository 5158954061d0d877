//! The states of unfinished messages.

use std::collections::BTreeMap;
use std::mem::discriminant;

use lockstep_analysis::explain::{Doing, Reason, SkippedBy};
use lockstep_sim::base::ids::{GroupId, MsgId};
use lockstep_sim::base::listener::ListenerKind;

use super::Consequence;
use crate::base::message::is_failure;
use crate::playground::Observed;
use crate::playground::controls::is_slow;

/// Returns the states of the newest unfinished messages, except those that `baseline` shares.
pub(super) fn unfinished(
    run: &Observed<'_>,
    group: GroupId,
    baseline: Option<&Observed<'_>>,
) -> Vec<Consequence> {
    let states: Vec<(MsgId, Reason)> = run
        .open_messages(group)
        .into_iter()
        .map(|msg| (msg, run.state(msg, group)))
        .filter(|(_, state)| !has_outcome(state))
        .collect();

    let mut failures = BTreeMap::new();
    let mut found = Vec::new();
    for &(msg, state) in &states {
        let failing = failing_head(run, group, msg, &state);
        let is_usual = is_ordinary(run, group, &state);
        let is_shared = baseline.is_some_and(|baseline| {
            let Some(other) = baseline.same_message(run, msg) else { return false };
            let other_state = baseline.state(other, group);
            match (failing, failing_head(baseline, group, other, &other_state)) {
                (None, None) => {
                    discriminant(&other_state) == discriminant(&state)
                        && is_ordinary(baseline, group, &other_state) == is_usual
                }
                (own, other) => own.is_some() && other.is_some(),
            }
        });
        if is_shared {
            continue;
        }

        if let Some(head) = failing {
            let behind = states.iter().filter(|(_, state)| head_of(state) == Some(head));
            let is_orderly = run.world.shared.group(group).listener == ListenerKind::Orderly;
            found.push(Consequence::Failing {
                msg: head,
                failures: *failures.entry(head).or_insert_with(|| run.failures(head, group)),
                blocked: run.queue_of(head).filter(|_| is_orderly && run.is_classic(group)),
                behind: behind.map(|(msg, _)| *msg).collect(),
            });
        } else if is_usual {
            found.push(Consequence::InProgress { msg, reason: state });
        } else if let Some(messages) =
            found.iter_mut().find_map(|known| stalled_alike(known, &state))
        {
            messages.push(msg);
        } else {
            found.push(Consequence::Stalled { messages: vec![msg], reason: state });
        }
    }
    found
}

/// Whether a message has an entry in the Processed column, was not sent, or is not for the consumer group.
fn has_outcome(state: &Reason) -> bool {
    state.is_over()
        && !matches!(state, Reason::Passed { by: SkippedBy::Filter } | Reason::NeverVisible { .. })
}

/// Whether a message is on its usual way, or waits for one that is.
pub(super) fn is_ordinary(run: &Observed<'_>, group: GroupId, state: &Reason) -> bool {
    let is_in_slow_call = |head| match run.state(head, group) {
        Reason::Handled { from_ms, until_ms, .. } => {
            is_slow(until_ms - from_ms, run.world.shared.group(group).handle_ms.1)
        }
        _ => false,
    };
    if head_of(state).is_some_and(is_in_slow_call) {
        return false;
    }

    let state = match *state {
        Reason::BehindInvisible { head, .. } => run.state(head, group),
        other => other,
    };
    state.is_working()
        || state.is_over()
        || matches!(
            state,
            Reason::AtProducer { .. }
                | Reason::Travels { .. }
                | Reason::NotFetchedYet { .. }
                | Reason::Next { .. }
                | Reason::NoThread { .. }
                | Reason::CacheFull { .. }
                | Reason::Behind {
                    doing: Doing::Handled { .. } | Doing::Acting | Doing::Waits,
                    ..
                }
        )
}

fn stalled_alike<'a>(known: &'a mut Consequence, state: &Reason) -> Option<&'a mut Vec<MsgId>> {
    match known {
        Consequence::Stalled { messages, reason } if reason == state => Some(messages),
        _ => None,
    }
}

pub(super) fn head_of(state: &Reason) -> Option<MsgId> {
    match *state {
        Reason::Behind { head, .. } | Reason::BehindInvisible { head, .. } => Some(head),
        _ => None,
    }
}

/// Returns the message whose retries keep `msg` unfinished: `msg` itself, or the one ahead of it.
fn failing_head(run: &Observed<'_>, group: GroupId, msg: MsgId, state: &Reason) -> Option<MsgId> {
    let head = match state {
        Reason::Handled { .. }
        | Reason::Suspended { .. }
        | Reason::BackOff { .. }
        | Reason::LocalRetry { .. }
        | Reason::SendingBack { .. }
        | Reason::Scheduled { .. }
        | Reason::Revives { .. } => msg,
        Reason::Behind {
            head,
            doing: Doing::Handled { .. } | Doing::Suspended { .. } | Doing::BackOff { .. },
            ..
        }
        | Reason::BehindInvisible { head, .. } => *head,
        _ => return None,
    };
    run.results(head, group).any(is_failure).then_some(head)
}
