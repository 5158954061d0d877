//! The number of replays that one diagnosis may make. Each costs about as much as the run's summary.

use crate::measure::Measurement;

/// The number of facts from which a run is large.
const LARGE_RUN: usize = 200_000;

#[derive(Clone, Copy)]
pub(in crate::diagnose) struct Limits {
    /// The replays that test blamed faults, and those that test blamed settings.
    pub causes: usize,
    /// The replays of the remedies of all findings.
    pub remedies: usize,
    /// The further replays for the plan.
    pub plan: usize,
    /// The changes that are tried on top of a plan.
    pub follow_ups: usize,
    /// Whether checks and each value of a remedy are tried, rather than only its strongest value.
    pub is_thorough: bool,
}

impl Limits {
    const USUAL: Self = Self {
        causes: 8,
        remedies: usize::MAX,
        plan: usize::MAX,
        follow_ups: 20,
        is_thorough: true,
    };
    const OF_LARGE_RUN: Self =
        Self { causes: 2, remedies: 4, plan: 1, follow_ups: 0, is_thorough: false };

    pub(in crate::diagnose) fn of(run: &Measurement<'_>) -> Self {
        if run.session.facts().len() < LARGE_RUN { Self::USUAL } else { Self::OF_LARGE_RUN }
    }
}
