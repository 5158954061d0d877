//! The immediate actions that end an ongoing incident. They are the verified fixes of the waiting
//! message's explanation, as far as an operator can make them.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::command::{Command, GroupSetting};

use super::{Scope, Verifier};
use crate::counterfactual::{verified_fixes, Change};
use crate::diagnose::{Remedy, RemedyKind, SymptomKind};
use crate::explain::{why, About, Run};

/// Maximum number of ways to end an incident, besides a repair.
const MAX_RECOVERIES: usize = 2;

impl Verifier<'_> {
    /// Adds the actions that let a message which is still waiting go on. The repair of a poison
    /// message takes the place of the advice to fix the listener.
    pub(super) fn add_recoveries(&mut self, scope: &Scope<'_>, remedies: &mut Vec<Remedy>) {
        let has_poison_message = remedies.iter().any(|one| one.kind == RemedyKind::CatchErrors);

        let mut added = 0;
        for (kind, commands, resumes_at_ms) in self.actions(scope, has_poison_message) {
            // A master that returns with an empty disk, for example, destroys more than it releases.
            let change = if scope.now_ms < scope.observer.until_ms {
                Change::From { at_ms: scope.now_ms + 1, commands: commands.clone() }
            } else {
                Change::Now(commands.clone())
            };
            let after = self.replay(&[change]);
            let harms =
                after.map(|after| self.before.side_effects(&after, true)).unwrap_or_default();
            let has = |kind| harms.iter().any(|harm| harm.kind == kind);
            if has(SymptomKind::Lost) || has(SymptomKind::NeverDelivered) {
                continue;
            }

            let remedy = Remedy {
                change: Some(Change::Now(commands)),
                resumes_at_ms,
                is_harmful: has(SymptomKind::Reordered),
                side_effects: harms,
                ..scope.remedy(kind)
            };
            if let Some(advice) = remedies
                .iter_mut()
                .find(|one| one.kind == RemedyKind::FixListener && kind == one.kind)
            {
                *advice = remedy;
            } else if kind == RemedyKind::Recovery && added < MAX_RECOVERIES {
                remedies.push(remedy);
                added += 1;
            }
        }
    }

    /// Returns each action with its kind, and the time at which the example then goes on.
    fn actions(
        &self,
        scope: &Scope<'_>,
        can_repair: bool,
    ) -> Vec<(RemedyKind, Vec<Command>, Option<Ms>)> {
        let ongoing = scope.example.filter(|one| {
            (one.is_ongoing || one.until_ms > scope.now_ms)
                && one.kind != SymptomKind::GrowingLag
                && scope.run.world.shared.message(one.msg).built_ms <= scope.now_ms
        });
        let Some(ongoing) = ongoing else { return Vec::new() };

        let present = self.present.as_ref().unwrap_or(self.measurement.session);
        let about = About::Message { msg: ongoing.msg, group: ongoing.group };
        let Some(mut explanation) = why(&Run::of(present, scope.run.ledger), about) else {
            return Vec::new();
        };

        let kind_of = |change: &Change| {
            kind_of_action(change).filter(|kind| can_repair || *kind == RemedyKind::Recovery)
        };
        explanation.counterfactuals.retain(|one| kind_of(&one.change).is_some());

        let mut actions = Vec::new();
        for (fix, attempt) in verified_fixes(present, &explanation) {
            if let (Some(kind), Change::Now(commands)) = (kind_of(&fix.change), fix.change) {
                actions.push((kind, commands, attempt.with_ms));
            }
        }
        actions
    }
}

/// Returns `None` for a change that no operator can make at once: a running process keeps its settings.
fn kind_of_action(change: &Change) -> Option<RemedyKind> {
    let Change::Now(commands) = change else { return None };
    let is_setting = |command: &Command| {
        matches!(
            command,
            Command::Handle(_)
                | Command::OwnKey { .. }
                | Command::SetConstant { .. }
                | Command::SetGroup { setting: GroupSetting::MaxReconsumeTimes(_), .. }
        )
    };

    match &commands[..] {
        [Command::Handle(rule)] if rule.outcome == Some(Outcome::Success) => {
            Some(RemedyKind::FixListener)
        }
        _ if commands.iter().any(is_setting) => None,
        _ => Some(RemedyKind::Recovery),
    }
}
