//! The order verdicts as JSON.

use lockstep_analysis::diagnose::RunOrder;
use lockstep_analysis::order::{Counterexample, Flaw, GroupOrder};
use lockstep_i18n::order::{OrderReport, OrderWords};
use lockstep_i18n::Locale;
use serde_json::{json, Value};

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

fn group_json(order: &GroupOrder) -> Value {
    json!({
        "group": order.group,
        "verdict": order.verdict.code(),
        "text": OrderReport::of(order, Locale::En).paragraph(Locale::En),
        "conditions": order.flaws.iter().map(flaw_json).collect::<Value>(),
        "counterexample": order.counterexample.as_ref().map(counterexample_json),
    })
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
