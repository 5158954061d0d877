//! One run of a delay level's task on a prepared level queue.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::{Command, MessageSpec};
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::rules::delay::DelayTable;
use serde_json::Value;

use crate::suite::support::answer::{Answer, Outcome};
use crate::suite::support::case::{Case, Trouble};
use crate::suite::support::fixture::Fixture;
use crate::suite::support::run::Run;
use crate::suite::support::version::release_of;

/// Time of the observed run of the task; the first one after the set-up.
const TASK_MS: Ms = 100;

/// Fills a level queue with these due times and runs its task when the broker's clock shows the
/// case's `now`. Setting the clock before each send gives the due times in any order.
fn run_task(case: &Case, level: u8, dues_ms: &[Ms]) -> Result<Run, Trouble> {
    let Some(delay_ms) = DelayTable::default().delay_ms(level.into()) else {
        return Trouble::unsupported(format!("level {level}"));
    };
    let clock = |at_ms: Ms, shown_ms: Ms| Command::SetClock {
        party: "broker".to_owned(),
        ahead_ms: shown_ms - at_ms,
    };
    let mut fixture = Fixture::new(release_of(case)?, 1);
    for (number, due_ms) in (0..).zip(dues_ms) {
        let at_ms = Ms::from(number) + 1;
        let message = MessageSpec { delay_level: level, ..MessageSpec::new("m", number) };
        fixture.at(at_ms, clock(at_ms, due_ms - delay_ms));
        fixture.store_specs(at_ms, 0, vec![message]);
    }
    fixture.at(TASK_MS, clock(TASK_MS, case.int("now")?));
    let mut run = fixture.run();
    run.until(TASK_MS)?;
    Ok(run)
}

fn is_delivery(fact: &Fact) -> bool {
    matches!(fact, Fact::MessagePutBack { .. })
}

/// A level queue with one entry.
pub(super) fn single_entry(case: &Case) -> Outcome {
    let (level, now_ms) = (case.number("level")?, case.int("now")?);
    let run = run_task(case, level, &[case.int("tagsCode_deliver_ts")?])?;
    let delivered_ms = run.first(0, is_delivery).map(|at_ms| at_ms - TASK_MS + now_ms);
    // The simulation skips runs that find nothing due, so the next run is observed with an entry
    // that is due right after this one.
    let next_ms = run_task(case, level, &[now_ms + 1])?.until_fact(60_000, is_delivery)?;
    Ok(Answer::new()
        .with("delivered", delivered_ms.is_some())
        .with("delivered_at", delivered_ms)
        .with("recheck_after_ms", next_ms.map(|at_ms| at_ms - TASK_MS)))
}

/// A level queue with several entries.
pub(super) fn several_entries(case: &Case) -> Outcome {
    let mut dues_ms = Vec::new();
    for (index, entry) in (0..).zip(case.list("level_queue")?) {
        let field = |key: &str| entry.get(key).and_then(Value::as_i64);
        match (field("offset"), field("deliver_ts")) {
            (Some(offset), Some(due_ms)) if offset == index => dues_ms.push(due_ms),
            _ => return Trouble::unsupported("entry of the level queue"),
        }
    }
    let delay_ms = case.int("level_delay_ms")?;
    let table = DelayTable::default();
    let level = (1..=u8::MAX).find(|&level| table.delay_ms(level.into()) == Some(delay_ms));
    let Some(level) = level else { return Trouble::unsupported("no level has this delay") };
    let run = run_task(case, level, &dues_ms)?;
    let delivered = run.facts.iter().filter_map(|(_, fact)| match fact {
        Fact::MessagePutBack { msg, .. } => Some(run.world.shared.message(*msg).number),
        _ => None,
    });
    let cursor = run.world.brokers[0].delay.cursors.get(&level).copied().unwrap_or(0);
    Ok(Answer::new()
        .with("delivered", delivered.collect::<Vec<_>>())
        .with("offset_persisted", cursor))
}
