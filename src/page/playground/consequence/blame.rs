//! Tests whether a problem needs an action, by looking for it in a replay without that action.

use std::mem::discriminant;

use lockstep_analysis::diagnose::{Harm, Recurrence};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::{Command, GroupSetting};
use lockstep_sim::protocol::fact::{Fact, GrantKind};
use lockstep_sim::protocol::pop::PopCommand;

use super::{Claim, Consequence, waits};
use crate::playground::Observed;
use crate::playground::why::cause::MAX_REQUESTED_EVENTS;

const MIN_HOLD_UP_MS: Ms = 5_000;
/// A run with at most this many events is measured for every report.
const SHORT_RUN_EVENTS: u32 = 2_000;

/// Whether a command only supplies traffic or declares a name. Every outcome needs some of these,
/// so they explain none.
pub(crate) fn is_routine(command: &Command) -> bool {
    match command {
        Command::Send { messages, .. } => {
            messages.iter().all(|one| one.delay_level == 0 && one.timer_delay_ms == 0)
        }
        Command::SetGroup { setting: GroupSetting::HandleMs(low, high), .. } => low < high,
        Command::SendLoad { .. }
        | Command::NameMessageGroup { .. }
        | Command::CreateGroup { .. }
        | Command::CreateTopic { .. } => true,
        _ => false,
    }
}

/// Whether the command at a journal index ends a fault.
pub(crate) fn is_recovery(journal: &[(Ms, Command)], index: usize) -> bool {
    let (at_ms, command) = &journal[index];
    match command {
        Command::StartConsumer { name, .. } | Command::Pop(PopCommand::Start { name, .. }) => {
            journal.iter().any(|(ms, other)| {
                ms < at_ms && matches!(other, Command::StopConsumer { name: of, .. } if of == name)
            })
        }
        Command::StartBroker { .. }
        | Command::Heal { .. }
        | Command::ResumeConsumer { .. }
        | Command::Pop(PopCommand::RunProxy { up: true, .. }) => true,
        _ => false,
    }
}

/// Caches whether each symptom recurs in one replay.
#[derive(Default)]
pub(crate) struct Recurrences(Vec<Measured>);

struct Measured {
    harm: Harm,
    /// The event of the run at which the replay was measured.
    event: u32,
    is_unfinished: bool,
    recurrence: Recurrence,
}

impl Recurrences {
    /// Looks for a problem of `run` in `replay`, which differs from `since_ms` on.
    pub(in crate::playground) fn find(
        &mut self,
        claim: &Claim,
        run: &Observed<'_>,
        replay: &Observed<'_>,
        since_ms: Ms,
    ) -> Recurrence {
        let Some(harm) = claim.harm(run) else {
            return match has_same_state(claim, run, replay, since_ms) {
                _ if replay.session.is_cut_short(run.now_ms()) => Recurrence::CutShort,
                Some(true) => Recurrence::Remains,
                Some(false) => Recurrence::Gone,
                None => Recurrence::NotSent,
            };
        };

        // Measuring holds up a frame, so a long run is measured again only when it has doubled.
        let event = run.session.event().min(MAX_REQUESTED_EVENTS);
        self.0.retain(|known| {
            event > SHORT_RUN_EVENTS && (known.event..2 * known.event).contains(&event)
        });

        let is_unfinished = is_unfinished(claim, run, replay);
        let mut measured = self.0.iter();
        if let Some(known) =
            measured.find(|known| known.harm == harm && known.is_unfinished == is_unfinished)
        {
            return known.recurrence;
        }
        if event == MAX_REQUESTED_EVENTS {
            return Recurrence::CutShort;
        }

        let recurrence = harm.recurrence(
            (run.session, run.index),
            (replay.session, replay.index),
            since_ms..=run.now_ms(),
        );
        self.0.push(Measured { harm, event, is_unfinished, recurrence });
        recurrence
    }
}

/// Whether the message of a claim is unfinished in the replay, where the harm may only come later.
fn is_unfinished(claim: &Claim, run: &Observed<'_>, replay: &Observed<'_>) -> bool {
    let msg = match claim.consequence {
        Consequence::Anomaly(entry) => entry.msg,
        Consequence::SendFailed { msg, .. } => msg,
        _ => return false,
    };
    let Some(msg) = replay.same_message(run, msg) else { return false };
    replay.groups().any(|group| !replay.state(msg, group).is_over())
}

/// Compares a state that is not yet a symptom. Returns `None` if the replay lacks its message.
fn has_same_state(
    claim: &Claim,
    run: &Observed<'_>,
    replay: &Observed<'_>,
    since_ms: Ms,
) -> Option<bool> {
    let same = |msg| replay.same_message(run, msg);
    let group = replay.groups().find(|group| Some(*group) == claim.group);
    Some(match claim.consequence {
        Consequence::Anomaly(ignored) => {
            replay.results(same(ignored.msg)?, group?).count()
                >= run.results(ignored.msg, group?).count()
        }
        Consequence::Failing { msg, .. } => {
            // A message that has had no call yet says nothing about its failures.
            let msg = same(msg)?;
            replay.failures(msg, group?) > 0 || !replay.state(msg, group?).is_over()
        }
        Consequence::Stalled { ref messages, reason } => {
            let state = replay.state(same(messages[0])?, group?);
            let head = waits::head_of(&reason).and_then(same);
            let has_same_head = head.is_some() && head == waits::head_of(&state);
            (has_same_head || discriminant(&state) == discriminant(&reason))
                && !waits::is_ordinary(replay, group?, &state)
        }
        Consequence::Rerouted { msg, previous, .. } => {
            replay.queue_of(same(msg)?)? != replay.queue_of(same(previous)?)?
        }
        Consequence::TakenOver { queue: taken, .. } => {
            replay.facts_since(since_ms).iter().any(|record| match record.fact {
                Fact::LockGranted { queue, how: GrantKind::Expired { .. }, .. } => queue == taken,
                _ => false,
            })
        }
        _ => return None,
    })
}

/// Returns how much later the message of a claim was processed in `run` than in `replay`, if that is
/// long enough to be the news.
pub(in crate::playground) fn hold_up(
    claim: &Claim,
    run: &Observed<'_>,
    replay: &Observed<'_>,
) -> Option<Consequence> {
    let Consequence::Processed { msg, .. } = claim.consequence else { return None };
    let group = claim.group?;
    let end_ms = |run: &Observed<'_>, msg| {
        let event = run.first_calls(msg, group).succeeded?;
        Some(run.facts_of(msg).find(|record| record.event == event)?.at_ms)
    };

    let later_ms = end_ms(run, msg)? - end_ms(replay, replay.same_message(run, msg)?)?;
    (later_ms >= MIN_HOLD_UP_MS).then_some(Consequence::Shifted { msg, later_ms })
}
