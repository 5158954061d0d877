//! The entry point of the diagnosis: measures the symptoms of a run, then groups them by cause.

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{Ms, MsgId};
use lockstep_sim::session::Session;

use super::causes::{self, Attribution, Cause};
use super::symptoms::{Observation, Observer, Occurrence};
use super::{Diagnoser, Finding};
use crate::counterfactual::Change;
use crate::guarantee::Missing;
use crate::index::FactIndex;
use crate::limits::rejected_polls;

/// The diagnosis of a run. Every symptom belongs to exactly one issue, even if its cause is unknown.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Diagnosis {
    /// One issue for each cause; empty only if the run has no symptoms.
    pub issues: Vec<Issue>,
}

/// A cause with the symptoms that it explains, its evidence and its fixes.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Issue {
    /// The measured symptoms. Only a [`Cause::Problem`] or [`Cause::RejectedPolls`] can have none,
    /// for example an unevenly used topic.
    pub symptoms: Vec<Observation>,
    /// The cause.
    pub cause: Cause,
    /// Indices of the supporting facts, oldest first.
    pub evidence: Vec<u32>,
    /// The missing setting or practice that would prevent the problem.
    pub advice: Option<Missing>,
    /// Alternative changes that fix the problem in this run.
    pub fixes: Vec<Change>,
    /// A pair that the fixes leave out of order, the earlier message first.
    pub still_out_of_order: Option<[MsgId; 2]>,
}

impl Issue {
    fn new(cause: Cause) -> Self {
        Self {
            symptoms: Vec::new(),
            cause,
            evidence: Vec::new(),
            advice: None,
            fixes: Vec::new(),
            still_out_of_order: None,
        }
    }
}

impl From<Finding> for Issue {
    fn from(Finding { symptom, problem, evidence, needs, repair, leaves }: Finding) -> Self {
        let issue = Self::new(Cause::Problem { symptom, problem });
        Self { evidence, advice: needs, fixes: repair, still_out_of_order: leaves, ..issue }
    }
}

/// Occurrences that share a cause.
struct Bucket<'a> {
    /// The attribution of the first occurrence.
    attribution: Attribution,
    occurrences: Vec<&'a Occurrence>,
}

impl Diagnosis {
    /// Diagnoses a session up to `until_ms` (at least the time of its last event). `index` must be
    /// up to date with the session's facts.
    pub fn of(session: &Session, index: &FactIndex, until_ms: Ms) -> Self {
        let mut diagnoser = Diagnoser::new(session, index, until_ms);
        let observer = Observer::new(diagnoser.run, diagnoser.until_ms);
        let progress = diagnoser.progress();
        let occurrences = diagnoser.measure(&observer, &progress);
        diagnoser.find_problems(&progress);

        let polls = rejected_polls(session).into_iter().map(Cause::RejectedPolls).map(Issue::new);
        let mut issues: Vec<Issue> =
            polls.chain(diagnoser.findings.iter().cloned().map(Issue::from)).collect();
        let mut explained: Vec<Vec<&Occurrence>> = vec![Vec::new(); issues.len()];
        let mut buckets: Vec<Bucket<'_>> = Vec::new();
        for occurrence in &occurrences {
            let specific = causes::specific(&observer, occurrence);
            let known = || diagnoser.explaining_issue(&issues, occurrence);
            if let Some(index) = specific.is_none().then(known).flatten() {
                explained[index].push(occurrence);
                continue;
            }
            let attribution = specific.or_else(|| causes::general(&observer, occurrence));
            let attribution = attribution.unwrap_or_else(|| Attribution::of(Cause::Unknown, []));
            let is_same = |bucket: &&mut Bucket<'_>| {
                bucket.attribution.cause == attribution.cause
                    && (attribution.cause != Cause::Unknown
                        || bucket.occurrences[0].resembles(occurrence))
            };
            match buckets.iter_mut().find(is_same) {
                Some(bucket) => bucket.occurrences.push(occurrence),
                None => buckets.push(Bucket { attribution, occurrences: vec![occurrence] }),
            }
        }

        for (issue, occurrences) in issues.iter_mut().zip(explained) {
            issue.symptoms = Observation::summarize(&occurrences);
        }
        issues.retain(|issue| {
            let replaces = |bucket: &Bucket<'_>| {
                bucket.attribution.cause.replaces(&issue.cause, bucket.occurrences[0])
            };
            !issue.symptoms.is_empty() || !buckets.iter().any(replaces)
        });
        issues.extend(buckets.into_iter().map(|bucket| diagnoser.issue(bucket, &occurrences)));
        Self { issues }
    }

    /// Iterates over the symptoms of all issues.
    pub fn symptoms(&self) -> impl Iterator<Item = &Observation> {
        self.issues.iter().flat_map(|issue| &issue.symptoms)
    }
}

impl Diagnoser<'_> {
    /// Completes a bucket with its fixes. `all` holds every occurrence of the run.
    fn issue(&self, bucket: Bucket<'_>, all: &[Occurrence]) -> Issue {
        let Bucket { attribution: Attribution { mut cause, mut evidence }, occurrences } = bucket;
        let first = occurrences[0];
        evidence.extend(&first.evidence);
        let mut fixes = self.fixes_for(cause, &occurrences, all);
        if fixes.is_empty() {
            if let Some((fact, fix)) = self.responsible_fault(&occurrences, all) {
                evidence.push(fact);
                fixes.push(fix);
                if cause == Cause::Unknown {
                    cause = Cause::InjectedFault;
                }
            }
        }
        if matches!(cause, Cause::Unknown | Cause::InjectedFault) {
            cause = self.status_during(first).unwrap_or(cause);
        }
        if let (true, Some(group)) = (fixes.is_empty() && first.is_ongoing, first.group) {
            fixes = self.moves(first.msg, group).1;
        }
        evidence.order();
        evidence.dedup();
        let symptoms = Observation::summarize(&occurrences);
        Issue { symptoms, evidence, fixes, ..Issue::new(cause) }
    }
}
