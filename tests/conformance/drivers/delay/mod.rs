//! Delay levels and timer messages: the level table and other pure functions.

pub(crate) mod delivery;
mod level_task;
mod timer;

use lockstep_sim::rules::delay::{
    DelayTable, DelayTableError, batch_refuses, correct_delay_offset, queue_to_level,
    timer_delivery_ms, timer_slot_ms,
};
use serde_json::Map;

use crate::suite::Form;
use crate::suite::support::answer::{Answer, Outcome};
use crate::suite::support::case::{Case, Trouble};

/// The forms of this area.
pub(crate) const FORMS: &[Form] = &[
    Form { fits: |c| c.says("parse") && c.has("config"), run: parse },
    Form { fits: |c| c.when == "queueId2DelayLevel", run: level_of_queue },
    Form { fits: |c| c.says("computeDeliverTimestamp"), run: deliver_timestamp },
    Form { fits: |c| c.says("correctDelayOffset"), run: corrected_cursors },
    Form { fits: |c| c.has("tagsCode_deliver_ts"), run: level_task::single_entry },
    Form { fits: |c| c.has("level_queue"), run: level_task::several_entries },
    Form { fits: |c| c.when == "put", run: delivery::put_into_schedule_topic },
    Form { fits: |c| c.says("timer slot"), run: timer_slot },
    Form { fits: |c| c.has("props") && c.asks("used"), run: timer::which_wins },
    Form { fits: |c| c.when.starts_with("put timer message"), run: timer::broker_limit },
    Form { fits: |c| c.says("gRPC delay message"), run: timer::proxy_limit },
    Form { fits: |c| c.says("map interval to level"), run: interval_to_level },
    Form { fits: |c| c.has("first_seen_at"), run: delivery::next_task },
    Form { fits: |c| c.has("broker_start"), run: delivery::delivery_time },
    Form { fits: |c| c.says("then wait"), run: delivery::waits },
    Form { fits: |c| c.has("props") && c.asks("after_due"), run: delivery::keyed },
    Form { fits: |c| c.has("table_after_restart"), run: delivery::fewer_levels },
    Form { fits: |c| c.says("batch"), run: batch },
];

fn table_of(case: &Case) -> Result<DelayTable, Trouble> {
    if !case.has("config") {
        return Ok(DelayTable::default());
    }
    DelayTable::parse(case.text("config")?)
        .map_err(|_| Trouble::Unsupported("a bad table".to_owned()))
}

fn parse(case: &Case) -> Outcome {
    let result = match case.text("config")? {
        "default" => Ok(DelayTable::default()),
        config => DelayTable::parse(config),
    };
    let ok = result.is_ok();
    let table = result.unwrap_or_else(|DelayTableError { parsed, .. }| parsed);
    let mut by_level = Map::new();
    for (level, &delay_ms) in (1..).zip(table.delays_ms()) {
        by_level.insert(format!("{level}"), delay_ms.into());
    }
    let mut answer = Answer::new().with("ok", ok).with("max_level", table.max_level());
    for key in case.asked() {
        let level = key.strip_prefix("level").and_then(|rest| rest.strip_suffix("_ms"));
        if let Some(Ok(level)) = level.map(str::parse) {
            answer.set(key, table.delay_ms(level));
        }
    }
    let seconds: Vec<i64> = table.delays_ms().iter().map(|ms| ms / 1_000).collect();
    Ok(answer
        .unverified("broker_start", "an invalid level table is refused before a broker starts")
        .with("levels_seconds", seconds)
        .with("count", table.delays_ms().len())
        .with("table_ms", by_level))
}

fn level_of_queue(case: &Case) -> Outcome {
    Ok(Answer::new()
        .rule_only("the delay service is indexed by level")
        .with("level", queue_to_level(case.number("queue_id")?)))
}

fn deliver_timestamp(case: &Case) -> Outcome {
    let table = table_of(case)?;
    Ok(Answer::new()
        .with("deliver_ts", table.deliver_timestamp(case.number("level")?, case.int("store_ts")?)))
}

/// Loads cursors into level queues whose bounds are given (the lower one is 0 unless it is given).
fn corrected_cursors(case: &Case) -> Outcome {
    let (min, max) = (case.int_or("schedule_cq_min", 0)?, case.int("schedule_cq_max")?);
    if case.has("persisted_delay_offsets") {
        let mut offsets = Map::new();
        for (level, offset) in case.object("persisted_delay_offsets")? {
            let Some(offset) = offset.as_i64() else { return Trouble::unsupported("offsets") };
            offsets.insert(level.clone(), correct_delay_offset(offset, min, max).into());
        }
        return Ok(Answer::new().with("offsets", offsets));
    }
    if !case.flag_or("random_offsets", false)? {
        return Trouble::unsupported("no cursors given");
    }
    let all: Vec<i64> = [-7, 0, 1, 5, 99, i64::from(u32::MAX)]
        .map(|offset| correct_delay_offset(offset, min, max))
        .to_vec();
    match all.iter().all(|offset| *offset == all[0]) {
        true => Ok(Answer::new().with("offsets_all", all[0])),
        false => Ok(Answer::new().with("offsets_all", all)),
    }
}

fn timer_slot(case: &Case) -> Outcome {
    let (deliver_ms, precision_ms) = (case.int("deliver_ms")?, case.int("precision_ms")?);
    Ok(Answer::new()
        .with("slot_ms", timer_slot_ms(deliver_ms, precision_ms))
        .with("earliest_delivery_ms", timer_delivery_ms(deliver_ms, precision_ms)))
}

fn interval_to_level(case: &Case) -> Outcome {
    let table = table_of(case)?;
    let levels: Vec<i32> = case
        .ints("intervals_ms")?
        .iter()
        .map(|&interval| table.compute_delay_level(interval))
        .collect();
    Ok(Answer::new().with("levels", levels))
}

/// A classic client builds a batch of messages with these delay levels.
fn batch(case: &Case) -> Outcome {
    let levels = case.ints("levels")?;
    let refusal =
        levels.iter().find_map(|&level| batch_refuses(i32::try_from(level).unwrap_or(i32::MAX)));
    Ok(Answer::new()
        .rule_only("classic producers send no batches")
        .with("accepted", refusal.is_none())
        .with("error", refusal.map(|_| "UnsupportedOperationException"))
        .with("message", refusal))
}
