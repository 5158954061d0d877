//! The playground's counters.

use std::collections::BTreeSet;

use lockstep_sim::processed::Mark;

use super::Observed;
use super::consequence::{Claim, Consequence, problems};

/// The totals of the Processed rows of all consumer groups, and the sends that reached no row.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Counters {
    pub processed: usize,
    pub out_of_order: usize,
    pub overlapped: usize,
    pub duplicates: usize,
    pub dead_letters: usize,
    /// Messages that were lost or skipped.
    pub missing: usize,
    pub failed_sends: usize,
    /// Stored messages without an outcome.
    pub waiting: usize,
}

impl Counters {
    pub(crate) fn of(run: &Observed<'_>) -> Self {
        let mut total =
            Self { failed_sends: problems::failed_sends(run).count(), ..Self::default() };
        for group in run.groups() {
            for row in run.processed.rows(&run.world, group, 0) {
                let from = row.first_anomaly.unwrap_or(row.earlier);
                let entries =
                    run.processed.window(&run.world, group, &row, from, usize::MAX - from);
                total.processed += row.processed;
                total.out_of_order += row.disorder.overtaken as usize;
                total.overlapped += row.disorder.overlapped as usize;
                total.duplicates += row.repeated;
                let dead = entries.iter().filter(|entry| entry.mark == Mark::DeadLettered);
                total.dead_letters += dead.map(|entry| entry.msg).collect::<BTreeSet<_>>().len();
                total.missing += row.missing;
                total.waiting += row.waiting;
            }
        }
        total
    }

    pub(super) fn totals(self) -> Claim {
        Claim::of_run(Consequence::Totals { processed: self.processed, waiting: self.waiting })
    }
}
