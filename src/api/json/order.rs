//! The order verdicts as JSON.

use lockstep_analysis::diagnose::RunOrder;
use lockstep_analysis::order::{Counterexample, Flaw, GroupOrder, Limit, cross_limit};
use lockstep_i18n::Locale;
use lockstep_i18n::order::{OrderReport, OrderWords};
use lockstep_sim::session::Session;
use serde_json::{Value, json};

const WORDS: OrderWords = OrderWords(Locale::En);

/// Serializes the verdict of each consumer group.
pub fn order_json(groups: &[GroupOrder]) -> Value {
    groups.iter().map(group_json).collect()
}

/// Adds the verdicts of a run and of its plan to the JSON of its diagnosis.
pub fn add_order(diagnosis: &mut Value, order: &RunOrder) {
    diagnosis["order"] = order_json(&order.groups);
    if let Some(plan) = diagnosis["plan"].as_object_mut() {
        plan.insert("order".to_owned(), order_json(&order.planned));
    }
}

/// Gives each limit in the JSON of a diagnosis a scenario that crosses it. `session` is the run of
/// `source`.
pub fn add_limit_sources(diagnosis: &mut Value, order: &RunOrder, session: &Session, source: &str) {
    let own = order.groups.iter().enumerate().filter(|(_, order)| order.same_as.is_none());
    for (group, order) in own {
        for (index, limit) in order.limits.iter().enumerate() {
            let playback = cross_limit(session, source, &order.group, limit.code());
            diagnosis["order"][group]["limits"][index]["source"] =
                json!(playback.map(|one| one.source));
        }
    }
}

fn group_json(order: &GroupOrder) -> Value {
    json!({
        "group": order.group,
        "verdict": order.verdict.code(),
        "text": OrderReport::of(order, Locale::En).paragraph(Locale::En),
        "conditions": order.flaws.iter().map(flaw_json).collect::<Value>(),
        "counterexample": order.counterexample.as_ref().map(counterexample_json),
        "limits": order.limits.iter().map(limit_json).collect::<Value>(),
        "same_as": order.same_as,
    })
}

fn limit_json(limit: &Limit) -> Value {
    let value = match limit {
        Limit::CallTime { invisible_ms } => json!(invisible_ms),
        Limit::Failures { count, .. } => json!(count),
        Limit::Outage { broker: name } | Limit::Resize { topic: name } => json!(name),
    };
    json!({ "code": limit.code(), "value": value, "text": WORDS.limit(limit), "source": null })
}

fn flaw_json(flaw: &Flaw) -> Value {
    json!({
        "code": flaw.kind.code(),
        "subject": flaw.subject,
        "text": WORDS.reason(flaw),
        "remedy": WORDS.remedy(flaw),
    })
}

fn counterexample_json(found: &Counterexample) -> Value {
    json!({
        "earlier": found.variation.earlier.to_string(),
        "later": found.variation.later.to_string(),
        "text": WORDS.counterexample(&found.variation),
        "source": found.source,
    })
}
