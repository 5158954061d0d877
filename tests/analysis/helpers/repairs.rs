//! The changes of a finding after which its cause must be gone.

use lockstep_analysis::counterfactual::Change;
use lockstep_analysis::diagnose::{Cause, Finding, Remedy, RemedyKind, SymptomKind};

pub(crate) trait Repairs {
    /// Returns the fixes that remove the cause, rather than reduce it or hide its effect, followed by
    /// the checks.
    fn repairs(&self) -> Vec<Change>;
}

impl Repairs for Finding {
    fn repairs(&self) -> Vec<Change> {
        let removes = |remedy: &&Remedy| match remedy.kind {
            RemedyKind::Idempotence
            | RemedyKind::ShorterLease
            | RemedyKind::HeartbeatTimeout
            | RemedyKind::ShorterInvisibleTime => false,
            // The change acknowledges only the message that the cause names.
            RemedyKind::Acknowledge => true,
            RemedyKind::ResetOffset => {
                matches!(self.cause, Cause::ResetLost { .. } | Cause::BeginsBehind { .. })
                    && self.remedies.len() == 1
            }
            RemedyKind::Recovery => matches!(self.cause, Cause::Stands { .. }),
            kind if kind.corrects_setup()
                && remedy
                    .side_effects
                    .iter()
                    .any(|effect| effect.kind == SymptomKind::TwoOwners) =>
            {
                false
            }
            _ => remedy.is_complete || self.still_out_of_order.is_some(),
        };

        let changes = self.remedies.iter().filter(removes).filter_map(|one| one.change.as_ref());
        changes.filter(|change| self.fixes.contains(change)).chain(&self.checks).cloned().collect()
    }
}
