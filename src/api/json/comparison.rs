//! The result of `lockstep compare` as JSON. Each pair holds run 1, then run 2.

use lockstep_i18n::Locale;
use lockstep_i18n::compare::Contrast;
use lockstep_scenario::{Variant, changed_statements};
use lockstep_view::compare::{Comparison, Difference, Differences, OrderRow, Side, State};
use serde_json::{Value, json};

use super::english;
use super::summary::summary_json;
use crate::Scenario;

/// Serializes the first divergence of two finished runs, their differences at the end and their
/// summaries.
pub fn comparison_json(
    runs: &Comparison,
    differences: &Differences,
    scenarios: &[Scenario; 2],
    variant: Option<Variant>,
) -> Value {
    let contrast = Contrast { compared: runs, locale: Locale::En };
    let divergence = runs.first().map(|first| {
        let sides = Side::BOTH.map(|side| {
            let (record, program) =
                (first.sides[side.index()].record, &scenarios[side.index()].program);
            json!({
                "fact": record.map(|record| super::json(&record, runs.session(side), program)),
                "text": contrast.did(first, side),
                "reason": contrast.why(first, side),
            })
        });
        json!({ "at_ms": first.at_ms, "runs": sides })
    });
    let [first, second] = scenarios;
    let until_ms = first.program.until_ms.max(second.program.until_ms);
    let changes = changed_statements(&first.source, &second.source).into_iter();
    let changes = changes.map(|change| json!({ "before": change.before, "after": change.after }));
    json!({
        "variant": variant.map(Variant::name),
        "releases": scenarios.each_ref().map(|one| one.program.model.version.to_string()),
        "changes": changes.collect::<Value>(),
        "summaries": Side::BOTH.map(|side| summary_json(runs.session(side), until_ms)),
        "divergence": divergence,
        "orders": differences.orders.iter().map(|row| order_json(row, runs)).collect::<Value>(),
        "messages": differences.rows.iter().map(|row| message_json(row, runs)).collect::<Value>(),
        "omitted": differences.more,
        "same": differences.same,
    })
}

fn order_json(row: &OrderRow, runs: &Comparison) -> Value {
    let labels = |side: Side| -> Value {
        row.sides[side.index()].iter().map(|msg| english(runs.world(side)).msg(*msg)).collect()
    };
    Side::BOTH.into_iter().map(labels).collect()
}

fn message_json(row: &Difference, runs: &Comparison) -> Value {
    let speaker = |side| english(runs.world(side));
    let label = |side: Side| Some(speaker(side).msg(row.sides[side.index()].msg?));
    let group = |side: Side| Some(speaker(side).group(row.group[side.index()]?).to_owned());
    let sides = Side::BOTH.map(|side| {
        let status = row.sides[side.index()];
        json!({
            "state": state_code(status.state),
            "at_ms": status.at_ms,
            "attempts": status.attempts,
            "text": Contrast { compared: runs, locale: Locale::En }.standing(side, row),
        })
    });
    json!({
        "message": Side::BOTH.into_iter().find_map(label),
        "group": Side::BOTH.into_iter().find_map(group),
        "runs": sides,
    })
}

fn state_code(state: State) -> &'static str {
    match state {
        State::NotStored => "not-stored",
        State::Scheduled => "delayed",
        State::NotSent => "send-failed",
        State::Waiting => "waiting",
        State::InHand(_) => "in-flight",
        State::Retrying => "retrying",
        State::Done => "acked",
        State::Dead => "dead-lettered",
        State::Gone => "lost",
        State::NoGroup => "no-consumer-group",
    }
}
