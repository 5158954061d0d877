//! The symptoms of a diagnosis as JSON. The codes are stable and listed in `docs/json-codes.md`.

use lockstep_analysis::diagnose::{Cause, Diagnosis, Finding, Observation, SymptomKind};
use lockstep_i18n::Locale;
use lockstep_i18n::sentence::Speaker;
use lockstep_sim::world::World;
use serde_json::{Value, json};

/// Serializes every measured symptom, with the index of the finding that explains it.
pub(crate) fn symptoms_json(diagnosis: &Diagnosis, world: &World) -> Value {
    let speaker = Speaker { world, locale: Locale::En };
    let symptom_json = |finding: usize, one: &Observation| {
        json!({
            "kind": one.kind.code(),
            "group": one.group.map(|group| speaker.group(group)),
            "count": one.messages.len(),
            "total": one.total,
            "message": speaker.msg(one.example),
            "at_ms": one.at_ms,
            "duration_ms": one.duration_ms,
            "ongoing": one.is_ongoing,
            "text": speaker.observation(one),
            "finding": finding,
        })
    };
    let findings = diagnosis.findings.iter().enumerate();
    let all =
        findings.flat_map(|(index, finding)| finding.symptoms.iter().map(move |one| (index, one)));
    all.map(|(finding, one)| symptom_json(finding, one)).collect()
}

/// Returns the `symptom` field of a finding without a category.
pub(crate) fn heading_code(finding: &Finding) -> &'static str {
    match finding.cause {
        Cause::CommittedAfterRollback { .. } => return "redelivered",
        Cause::TransactionMismatch { .. } => return "transaction-mismatch",
        Cause::KeepsFailing { .. } => return "redelivered",
        Cause::ResetLeftRetries { .. } => return "offset-reset-lost",
        Cause::StoredDespiteFailure { .. }
        | Cause::TimedOutAtSyncMaster { .. }
        | Cause::NotReplicated { .. } => return "send-rejected",
        _ => {}
    }
    match finding.symptoms.first().map(|one| one.kind) {
        Some(SymptomKind::Reordered) => "out-of-order",
        Some(SymptomKind::Duplicated | SymptomKind::Redelivered) => "redelivered",
        Some(SymptomKind::Lost | SymptomKind::NeverDelivered | SymptomKind::DeadLettered) => {
            "not-delivered"
        }
        Some(SymptomKind::TwoOwners) => "two-owners",
        Some(SymptomKind::Early) => "delivered-early",
        Some(SymptomKind::Late) => "delivered-late",
        Some(SymptomKind::Refused) => "send-rejected",
        Some(SymptomKind::GrowingLag) => "growing-lag",
        _ => "stalled",
    }
}
