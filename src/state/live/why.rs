//! The answer to "Why?": the cause of a consequence, and the lesson that teaches it.

use lockstep_analysis::diagnose::{Diagnosis, Issue, SymptomKind};
use lockstep_analysis::explain::{why, About, Bound, Reason, Rule};
use lockstep_analysis::processed::Mark;
use lockstep_sim::base::ids::{GroupId, MsgId};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::protocol::command::Command;

use super::consequence::Consequence;
use super::Observed;
use crate::i18n::live::ConsequenceText;
use crate::i18n::sentence::Speaker;
use crate::i18n::Locale;

/// A longer run is diagnosed only in the worker, by the Results view.
const MAX_DIAGNOSED_EVENTS: u32 = 100_000;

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
            | Consequence::RouteUpdated { .. }
            | Consequence::RoutePending
            | Consequence::Totals { .. }
            | Consequence::Unchanged
    ) && !matches!(consequence, Consequence::Anomaly(entry) if entry.mark == Mark::Deduplicated)
}

impl Why {
    pub(super) fn of(
        consequence: &Consequence,
        run: &Observed<'_>,
        group: GroupId,
        locale: Locale,
    ) -> Option<Self> {
        let explainer = Explainer { run, group, speaker: Speaker { world: &run.world, locale } };
        let message = |msg| explainer.state(About::Message { msg, group: Some(group) });
        let lock = |queue| explainer.state(About::Lock { queue, group });
        let (cause, lesson) = match *consequence {
            Consequence::Anomaly(entry) => match entry.mark {
                Mark::OutOfOrder { before } => explainer.disorder(before, entry.msg),
                Mark::Repeated => (
                    explainer.diagnosed(&[entry.msg], &[SymptomKind::Duplicated]),
                    Some(IDEMPOTENCE),
                ),
                Mark::DeadLettered => (
                    explainer.diagnosed(&[entry.msg], &[SymptomKind::DeadLettered]),
                    Some(DEAD_LETTERS),
                ),
                _ => (message(entry.msg), None),
            },
            Consequence::Overlap { earlier, later } => explainer.disorder(earlier, later),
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
            Consequence::TakenOver { queue, .. } | Consequence::LockHeld { queue, .. } => {
                (lock(queue), Some(CRASH))
            }
            Consequence::InProgress { msg, .. } => (message(msg), None),
            Consequence::Assigned { .. } => {
                (Some(explainer.rule(Rule::Allocation)), Some(OWNERSHIP))
            }
            _ => return None,
        };
        let cause = cause.unwrap_or_else(|| ConsequenceText(locale).cause_unknown().to_owned());
        Some(Self { cause, lesson })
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

    /// Returns the cause that the diagnosis gives for a symptom of one of `messages`.
    fn diagnosed(&self, messages: &[MsgId], kinds: &[SymptomKind]) -> Option<String> {
        let run = self.run;
        if run.session.event() > MAX_DIAGNOSED_EVENTS {
            return Some(ConsequenceText(self.speaker.locale).too_long().to_owned());
        }
        let concerns = |issue: &&Issue| {
            let symptoms = issue.symptoms.iter().filter(|one| kinds.contains(&one.kind));
            let mut own = symptoms.filter(|one| one.group.is_none_or(|group| group == self.group));
            own.any(|one| messages.iter().any(|msg| one.messages.contains(msg)))
        };
        let diagnosis = Diagnosis::with_tested_causes(run.session, run.index, run.now_ms());
        diagnosis.issues.iter().find(concerns).map(|issue| self.speaker.issue_cause(issue))
    }

    fn disorder(&self, earlier: MsgId, later: MsgId) -> (Option<String>, Option<&'static str>) {
        (
            self.diagnosed(&[earlier, later], &[SymptomKind::Reordered]),
            self.lesson_of_disorder(earlier, later),
        )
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
