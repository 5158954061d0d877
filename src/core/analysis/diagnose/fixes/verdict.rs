//! Decides whether a replayed change helps with a finding.

use super::outcome::Outcome;
use crate::diagnose::{Key, RemedyKind, SymptomKind};

/// The reason why a change is not offered.
pub(super) enum Rejection {
    NewViolation,
    /// A fault is blamed only if its removal changes the example itself.
    SameExample,
    /// The backlog drains only because the load ends, or now counts as a stall.
    BacklogRemains,
    /// A higher retry limit only moves dead letters beyond the end of the run.
    OnlyPostpones,
    TooLittleEffect,
}

impl Outcome {
    /// Returns the share of a finding that remains in `after`, in percent. `kind` is `None` for checks.
    pub(super) fn verdict(
        &self,
        key: Key,
        after: &Self,
        kind: Option<RemedyKind>,
    ) -> Result<i64, Rejection> {
        // A message that is out of order may be better than a lost one.
        let is_worth_listing = kind.is_some_and(|kind| {
            kind.corrects_setup()
                || self.trades_loss_for_disorder(after)
                || kind == RemedyKind::ResetOffset && after.delivers_more_than(self)
        });
        if after.has_new_violation && !is_worth_listing {
            return Err(Rejection::NewViolation);
        }

        match kind {
            None if after.same_examples.contains(&key) => Err(Rejection::SameExample),
            Some(RemedyKind::RetryLimit) if self.postpones_dead_letters(after) => {
                Err(Rejection::OnlyPostpones)
            }
            // Smaller message groups are for the other groups' sake, whatever the capacity.
            Some(kind)
                if kind != RemedyKind::FinerMessageGroups && self.keeps_backlog(key, after) =>
            {
                Err(Rejection::BacklogRemains)
            }
            _ => self.remaining(key, after, kind.is_some()).ok_or(Rejection::TooLittleEffect),
        }
    }

    fn keeps_backlog(&self, key: Key, after: &Self) -> bool {
        let has =
            |wanted| self.finding(key).unwrap_or_default().iter().any(|(kind, _)| *kind == wanted);
        has(SymptomKind::GrowingLag)
            && !has(SymptomKind::Duplicated)
            && !after.is_improved(&self.effect(SymptomKind::GrowingLag, after))
    }

    fn postpones_dead_letters(&self, after: &Self) -> bool {
        let effect = self.effect(SymptomKind::DeadLettered, after);
        effect.after < effect.before && !self.processes_more(after) && after.keeps_failing()
    }
}
