//! The result of `lockstep sweep` as JSON.

use lockstep_analysis::sweep::{Bottleneck, Point, Sweep, Throughput, Trial};
use lockstep_i18n::Locale;
use lockstep_i18n::sweep::SweepReport;
use serde_json::{Value, json};

use super::summary::serialize;

/// Serializes the runs of a sweep.
pub fn sweep_json(sweep: &Sweep, trials: &[Trial]) -> Value {
    json!({
        "text": SweepReport::of(sweep, trials, Locale::En).verdict.join(" "),
        "vary": sweep.parameter().name(),
        "group": sweep.group(),
        "values": sweep.points(trials).iter().map(point_json).collect::<Value>(),
    })
}

fn point_json(point: &Point<'_>) -> Value {
    let run = |trial: &Trial| {
        json!({
            "seed": trial.seed,
            "keeps_up": trial.keeps_up(),
            "falls_behind": trial.falls_behind(),
            "cut_short": trial.is_cut_short,
            "throughput": trial.throughput.as_ref().map(throughput_json),
            "summary": serialize(&trial.summary),
        })
    };
    json!({
        "value": point.variant.value,
        "keeps_up": point.keeps_up(),
        "falls_behind": point.falls_behind(),
        "throughput": point.throughput().map(throughput_json),
        "dropped": point.variant.dropped,
        "runs": point.trials.iter().map(run).collect::<Value>(),
    })
}

fn throughput_json(limit: &Throughput) -> Value {
    let (code, message_group) = match &limit.bottleneck {
        Bottleneck::Queues => ("queues", None),
        Bottleneck::MessageGroup(name) => ("message-group", Some(name)),
        Bottleneck::UnreadQueues(_) => ("unread-queues", None),
        _ => ("threads", None),
    };
    let rounded = |value: f64| (value * 1_000.0).round() / 1_000.0;
    json!({
        "rate": rounded(limit.rate),
        "capacity": rounded(limit.capacity),
        "limited_by": code,
        "message_group": message_group,
        "idle_consumers": limit.idle_consumers,
        "share": rounded(limit.share),
        "service_ms": rounded(limit.service_ms),
        "pause_ms": rounded(limit.pause_ms),
    })
}
