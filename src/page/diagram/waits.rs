//! The wait of one message before and after a change, in an exercise that is about time.

use lockstep_scenario::{Condition, Term, When};
use lockstep_sim::base::ids::Ms;

use super::contrast::{MIN_SHIFT_MS, Outcome, Outcomes};
use crate::base::message::MessageState;

/// The time from the send of a message to the listener call that finishes it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Wait {
    pub ms: Ms,
    /// False if the run ends first.
    pub is_over: bool,
    pub misses_goal: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Waits {
    pub label: String,
    pub before: Wait,
    pub after: Wait,
}

impl Waits {
    /// Compares the message that the solution moves furthest. Returns `None` if the solution changes
    /// more than times, or if `after` has a harm of its own, which a bar would hide. If the
    /// goal sets a time, a wrong order is only the effect of a wrong wait. Otherwise the solution
    /// must shorten the wait.
    pub(crate) fn of(goal: &Condition, [before, solved, after]: [&Outcomes; 3]) -> Option<Self> {
        let has_time = sets_time(goal);
        if results(before, has_time) != results(solved, has_time) || harms(after) > harms(before) {
            return None;
        }

        let shifts = before.entries().filter_map(|(row, outcome)| {
            let own = wait(before, row, &outcome.label)?;
            let shift_ms = own.ms.abs_diff(wait(solved, row, &outcome.label)?.ms);
            Some((shift_ms, row, &outcome.label, own))
        });
        let shifts = shifts.filter(|(shift_ms, ..)| *shift_ms >= MIN_SHIFT_MS);
        let (_, row, label, own) = shifts.min_by_key(|(shift_ms, ..)| u64::MAX - shift_ms)?;
        if !has_time && wait(solved, row, label)?.ms > own.ms {
            return None;
        }

        Some(Self { label: label.clone(), before: own, after: wait(after, row, label)? })
    }
}

fn sets_time(condition: &Condition) -> bool {
    match condition {
        Condition::Term(term) => {
            matches!(&term.value, Term::Messages { when, .. } if *when != When::Ever)
        }
        Condition::Not(inner) => sets_time(inner),
        Condition::All(parts) | Condition::Any(parts) => parts.iter().any(sets_time),
    }
}

/// Returns what has become of each message, in an order that does not depend on time.
fn results(outcomes: &Outcomes, ignores_order: bool) -> Vec<(&str, &str, &'static str)> {
    let mut all = Vec::new();
    for (row, outcome) in outcomes.entries() {
        let state = match outcome.state {
            MessageState::OutOfOrder if ignores_order => MessageState::Acknowledged,
            state => state,
        };
        all.push((row, &*outcome.label, state.look().class));
    }

    all.sort_unstable();
    all
}

fn harms(outcomes: &Outcomes) -> usize {
    outcomes.entries().filter(|(_, outcome)| outcome.state.look().is_harm()).count()
}

/// Returns `None` for a message that was never sent, or has ended without a call.
fn wait(outcomes: &Outcomes, row: &str, label: &str) -> Option<Wait> {
    let is_finished = |(own, outcome): &(&str, &Outcome)| {
        *own == row && outcome.label == label && outcome.at_ms.is_some()
    };
    let finished = outcomes.entries().find(is_finished);

    let until_ms = match finished {
        Some((_, outcome)) => outcome.called_ms?,
        None => outcomes.end_ms,
    };
    let ms = until_ms - outcomes.sent_ms(label)?;
    Some(Wait { ms, is_over: finished.is_some(), misses_goal: !outcomes.reaches_goals })
}
