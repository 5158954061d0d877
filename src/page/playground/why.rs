//! The answer to "Why?": the cause of a consequence, and the lesson that teaches it.

pub(super) mod cause;

use lockstep_analysis::diagnose::{Cause, Finding};
use lockstep_analysis::explain::{About, Bound, Reason, Rule, why};
use lockstep_sim::base::ids::{GroupId, MsgId};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::processed::Mark;
use lockstep_sim::protocol::command::Command;

use super::Observed;
use super::OutcomeText;
use super::consequence::Consequence;
use crate::i18n::Locale;
use crate::i18n::live::ConsequenceText;
use crate::i18n::sentence::Speaker;

const CONCURRENCY: &str = "core-01-why-order-matters";
const MESSAGE_GROUPS: &str = "core-02-message-groups";
const OWNERSHIP: &str = "core-06-queue-ownership";
const CRASH: &str = "core-07-consumer-crash";
const POISON: &str = "core-08-poison-message";
const DEAD_LETTERS: &str = "core-09-dead-letters";
const IDEMPOTENCE: &str = "core-10-idempotence";
const DELAYS: &str = "core-12-delay-levels";
const RESIZE: &str = "09-3-four-to-eight";

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Why {
    /// Backticks mark code.
    pub cause: String,
    pub lesson: Option<&'static str>,
    /// The consumer group that it is about, which the diagram then shows.
    pub group: GroupId,
}

pub(super) fn is_explained(consequence: &Consequence) -> bool {
    !matches!(
        consequence,
        Consequence::Refused(_)
            | Consequence::Avoided { .. }
            | Consequence::OtherConsumer { .. }
            | Consequence::Shifted { .. }
            | Consequence::Processed { .. }
            | Consequence::Released { .. }
            | Consequence::Deleted { .. }
            | Consequence::RouteUpdated { .. }
            | Consequence::RoutePending
            | Consequence::Totals { .. }
            | Consequence::Unchanged
    ) && !matches!(consequence, Consequence::Anomaly(entry) if entry.mark == Mark::Deduplicated)
}

impl Why {
    /// `finding` is the diagnosed cause that the sentence names.
    pub(super) fn of(
        consequence: &Consequence,
        run: &Observed<'_>,
        group: GroupId,
        finding: Option<&Finding>,
        locale: Locale,
    ) -> Option<Self> {
        let explainer = Explainer { run, group, speaker: Speaker { world: &run.world, locale } };
        let message = |msg| explainer.state(About::Message { msg, group: Some(group) });
        let lock = |queue| explainer.state(About::Lock { queue, group });
        let diagnosed = finding.and_then(|finding| match finding.cause {
            Cause::Unknown => None,
            // The finding's example may be in another message group than the sentence's.
            Cause::Broken { root_cause, .. } => Some(explainer.speaker.root_cause(&root_cause)),
            _ => Some(explainer.speaker.finding_cause(finding)),
        });
        let (cause, lesson) = match *consequence {
            Consequence::Anomaly(entry) => match entry.mark {
                Mark::OutOfOrder { before } => {
                    (diagnosed, explainer.lesson_of_disorder(before, entry.msg))
                }
                Mark::Repeated => (diagnosed, Some(IDEMPOTENCE)),
                Mark::DeadLettered => (diagnosed, Some(DEAD_LETTERS)),
                _ => (diagnosed.or_else(|| message(entry.msg)), None),
            },
            Consequence::Overlap { earlier, later, .. } => {
                (diagnosed, explainer.lesson_of_disorder(earlier, later))
            }
            Consequence::TwoOwners { .. } => (diagnosed, Some(OWNERSHIP)),
            Consequence::SendFailed { msg, .. } => (diagnosed.or_else(|| message(msg)), None),
            Consequence::Failing { msg, blocked, ref behind, .. } => {
                (message(*behind.first().unwrap_or(&msg)), blocked.map(|_| POISON))
            }
            Consequence::Rerouted { msg, previous, .. } => {
                let cause = ConsequenceText(locale).selector().to_owned();
                (Some(cause), explainer.lesson_of_disorder(previous, msg))
            }
            Consequence::Stalled { ref messages, reason } => {
                let lesson = match reason {
                    Reason::LockHeld { gone: true, .. } => Some(CRASH),
                    Reason::Scheduled { bound: Bound::Queue, .. } => Some(DELAYS),
                    _ => None,
                };
                (message(messages[0]), lesson)
            }
            Consequence::TakenOver { from, .. } => {
                (Some(OutcomeText(locale).lease_ran_out(run.client_name(from))), Some(CRASH))
            }
            Consequence::LockHeld { queue, .. } => (lock(queue), Some(CRASH)),
            Consequence::InProgress { msg, .. } => (message(msg), None),
            Consequence::Assigned { .. } | Consequence::Idle { .. } => {
                (Some(explainer.rule(Rule::Allocation)), Some(OWNERSHIP))
            }
            _ => return None,
        };

        let text = ConsequenceText(locale);
        let is_too_long = run.session.event() > cause::MAX_REQUESTED_EVENTS;
        let otherwise = if is_too_long { text.too_long() } else { text.cause_unknown() };
        Some(Self { cause: cause.unwrap_or_else(|| otherwise.to_owned()), lesson, group })
    }
}

struct Explainer<'a> {
    run: &'a Observed<'a>,
    group: GroupId,
    speaker: Speaker<'a>,
}

impl Explainer<'_> {
    fn rule(&self, rule: Rule) -> String {
        ConsequenceText(self.speaker.locale).state(self.speaker.rule(rule))
    }

    /// Returns the explanation of a present state, and RocketMQ's rule for it.
    fn state(&self, about: About) -> Option<String> {
        let explanation = why(&self.run.run(), about)?;
        let sentences = [self.speaker.said(&explanation, None), self.rule(explanation.rule)];
        Some(sentences.join(self.speaker.locale.pick(" ", "")))
    }

    /// Chooses the lesson by the way that the two messages took.
    fn lesson_of_disorder(&self, earlier: MsgId, later: MsgId) -> Option<&'static str> {
        let (run, shared) = (self.run, &self.run.world.shared);
        let mut journal = run.session.journal().iter().filter(|(at_ms, _)| *at_ms <= run.now_ms());
        if shared.message(earlier).delay_level > 0 {
            Some(DELAYS)
        } else if run.queue_of(earlier)? == run.queue_of(later)? {
            (shared.group(self.group).listener == ListenerKind::Concurrent).then_some(CONCURRENCY)
        } else if journal.any(|(_, command)| matches!(command, Command::UpdateTopic { .. })) {
            Some(RESIZE)
        } else {
            Some(MESSAGE_GROUPS)
        }
    }
}
