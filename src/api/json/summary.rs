//! The result of `lockstep summary` as JSON.

use lockstep_analysis::index::FactIndex;
use lockstep_analysis::summary::{Figures, GroupSummary, Summary};
use lockstep_i18n::Locale;
use lockstep_i18n::summary::verdict;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::session::Session;
use serde_json::{Value, json};

/// Measures a session that has run up to `until_ms`, and serializes its summary.
pub fn summary_json(session: &Session, until_ms: Ms) -> Value {
    serialize(&Summary::of(session, &FactIndex::of(session.facts()), until_ms))
}

pub(super) fn serialize(summary: &Summary) -> Value {
    json!({
        "text": verdict(summary, Locale::En),
        "until_ms": summary.until_ms,
        "sent": summary.sent,
        "failed_sends": summary.failed_sends,
        "unconfirmed_sends": summary.unconfirmed_sends,
        "early": summary.early,
        "late": summary.late,
        "mismatched_transactions": summary.mismatched_transactions,
        "conclusive": summary.is_conclusive(),
        "total": figures_json(&summary.total()),
        "groups": summary.groups.iter().map(group_json).collect::<Value>(),
    })
}

fn group_json(group: &GroupSummary) -> Value {
    let mut value = figures_json(&group.figures);
    value["group"] = json!(group.group);
    value["consumer"] = json!(group.consumer);
    value["peak_lag_at_ms"] = json!(group.peak_lag_at_ms);
    value["lag"] = json!(group.lag);
    value
}

fn figures_json(figures: &Figures) -> Value {
    let latency = figures.latency.as_ref().map(|latency| {
        json!({
            "p50_ms": latency.p50_ms,
            "p95_ms": latency.p95_ms,
            "p99_ms": latency.p99_ms,
            "max_ms": latency.max_ms,
        })
    });
    let states = figures.account.states().map(|(state, count)| (state.to_owned(), json!(count)));
    json!({
        "account": Value::Object(states.collect()),
        "broker_lag": figures.broker_lag,
        "peak_broker_lag": figures.peak_broker_lag,
        "processed": figures.processed,
        "duplicates": figures.duplicates,
        "stale_duplicates": figures.stale_duplicates,
        "deduplicated": figures.deduplicated,
        "out_of_order": figures.out_of_order,
        "overtaken": figures.disorder.overtaken,
        "overlapped": figures.disorder.overlapped,
        "lost": figures.lost,
        "dead_letters": figures.dead_letters,
        "waiting": figures.waiting,
        "peak_lag": figures.peak_lag,
        "lag_growing": figures.is_lag_growing,
        "longest_stall_ms": figures.longest_stall_ms,
        "stalled": figures.is_stalled,
        "latency": latency,
        "utilisation_percent": figures.utilisation_percent,
    })
}
