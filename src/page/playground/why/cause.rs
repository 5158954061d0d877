//! The diagnosed cause of harm, which the sentence names and "Why?" explains.

use lockstep_analysis::diagnose::{Diagnosis, Finding};
use lockstep_sim::base::ids::Ms;

use crate::playground::Observed;
use crate::playground::consequence::Claim;
use crate::playground::consequence::replay::Replay;

/// The most events that are diagnosed for the sentence, which holds up a frame.
pub(crate) const MAX_PROMPT_EVENTS: u32 = 10_000;
/// The most that are diagnosed for "Why?". A longer run is left to the worker of the Results view.
pub(crate) const MAX_REQUESTED_EVENTS: u32 = 100_000;
/// A run with more events is diagnosed only up to this long after the harm.
const MARGIN_MS: Ms = 2_000;

/// Returns the finding to which the diagnosis attributes a claim, after testing its causes by replay.
pub(in crate::playground) fn diagnose(
    claim: &Claim,
    run: &Observed<'_>,
    max_events: u32,
) -> Option<Finding> {
    if !claim.consequence.is_problem() {
        return None;
    }

    let until_ms = claim.consequence.at_ms()? + MARGIN_MS;
    if run.session.event() <= max_events {
        return finding_of(claim, run);
    }
    if run.session.event_at(max_events)? < until_ms {
        return None;
    }
    finding_of(claim, &Replay::without(run.session, &[]).advance(until_ms, &|| false)?)
}

fn finding_of(claim: &Claim, run: &Observed<'_>) -> Option<Finding> {
    let harm = claim.harm(run)?;
    let mut findings = Diagnosis::with_tested_causes(run.session, run.index, run.now_ms()).findings;
    findings.retain(|finding| finding.symptoms.iter().any(|symptom| harm.is_in(symptom)));

    // A message can have one symptom for two causes. The later cause is that of the later case.
    let at_ms = claim.consequence.at_ms();
    let finding = findings.into_iter().max_by_key(|finding| {
        let own = finding.symptoms.iter().filter(|symptom| harm.is_in(symptom));
        own.map(|symptom| symptom.at_ms).filter(|ms| Some(*ms) <= at_ms).max()
    });
    Some(harm.as_example_of(finding?))
}
