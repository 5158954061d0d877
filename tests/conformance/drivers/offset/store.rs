//! Store queries: pull statuses, disk reads, start offsets by memory state or time, POP's start
//! offset and retention.

use std::rc::Rc;

use lockstep_sim::base::ids::Ms;
use lockstep_sim::model::Model;
use lockstep_sim::nodes::broker::pop::init_offset;
use lockstep_sim::nodes::broker::read::status_by_range;
use lockstep_sim::nodes::broker::{GetStatus, RECORD_OVERHEAD_BYTES, Store};
use lockstep_sim::protocol::command::{Command, FromWhere, GroupSetting, MessageSpec};
use lockstep_sim::protocol::event::PullStatus;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::message::Record;
use lockstep_sim::protocol::pop_packet::InitMode;
use serde_json::Value;

use crate::suite::Form;
use crate::suite::support::answer::{Answer, Outcome};
use crate::suite::support::case::{Case, Trouble};
use crate::suite::support::fixture::{Fixture, OWNER, ZERO_MS};
use crate::suite::support::popper::Popper;
use crate::suite::support::run::Run;
use crate::suite::support::version::release_of;

/// Forms that need the whole store; they are tried first.
pub(crate) const FORMS: &[Form] = &[
    Form { fits: |c| c.has("request") && c.when.to_lowercase() == "pull", run: pull_status },
    Form { fits: |c| c.says("first pop"), run: first_pop },
    Form { fits: |c| c.says("correctMinOffset") || c.has("minPhy"), run: correct_min },
    Form { fits: |c| c.says("cleaner"), run: clean },
    Form {
        fits: |c| c.says("first offset") && c.peek("where") == Some(&Value::from("TIMESTAMP")),
        run: by_timestamp,
    },
    Form { fits: |c| c.says("new 4.x group starts") && c.has("head_in_memory"), run: new_group },
    Form { fits: |c| c.peek("in_memory") == Some(&Value::from(false)), run: disk_read },
];

/// A response as cases write it.
pub(crate) fn response(status: PullStatus) -> String {
    match status.name() {
        (_, 0) => "FOUND(0)".to_owned(),
        (name, code) => format!("{name}({code})"),
    }
}

fn count(value: i64) -> Result<u32, Trouble> {
    u32::try_from(value).map_err(|_| Trouble::Unsupported(format!("a count of {value}")))
}

/// A queue that holds messages up to `max`, and has lost those before `min`.
fn queue_with(
    case: &Case,
    min: i64,
    max: i64,
    change: impl FnOnce(&mut Model),
) -> Result<Run, Trouble> {
    let mut fixture = Fixture::new(release_of(case)?, 1);
    change(fixture.model());
    fixture.store(-60_000, 0, 0..count(max)?);
    let mut run = fixture.run();
    run.until(-1)?;
    let queue = run.queue(0);
    run.set_min_offset(queue, min);
    Ok(run)
}

/// A pull at any offset: store status, next offset and response code.
fn pull_status(case: &Case) -> Outcome {
    let (request, min, max) = (case.int("request")?, case.int("min")?, case.int("max")?);
    let run = queue_with(case, min, max, |_| {})?;
    let shared = &run.world.shared;
    let read =
        run.world.brokers[0].read(shared, run.queue(0), request, case.number("maxNums")?, &[]);
    let answer =
        Answer::new().with("next_begin", read.next_offset).with("response", response(read.status));
    if max > 0 {
        return Ok(answer.with("status", read.store.name()));
    }
    let status = status_by_range(shared.model.version, request, Some((min, max)));
    Ok(answer
        .rule_only("the store reports an empty queue as NO_MATCHED_LOGIC_QUEUE")
        .with("status", status.map(|(status, _)| status.name())))
}

/// Start offset of a new group's POP, and the offset that the broker records.
fn first_pop(case: &Case) -> Outcome {
    case.only_if("group_offset", Value::Null)?;
    let init = match case.text("initMode")? {
        "MAX" => InitMode::Max,
        "MIN" => InitMode::Min,
        other => return Trouble::unsupported(format!("init mode `{other}`")),
    };
    let retry = match case.get("topic") {
        Some(Value::String(text)) => text.contains("retry"),
        _ => false,
    };
    let min = case.int_or("min", 0)?;
    let max = case.int_or("max", min)?;
    let hot = case.flag_or("head_in_memory", max > 0)?;
    let model = Model::of(release_of(case)?);
    let start = init_offset(&model, init, retry, (min, max), hot);
    let mut answer = Answer::new().with("start_offset", start);
    if !retry && init == InitMode::Max && max > 0 {
        let run = queue_with(case, min, max, |model| {
            model.offset_zero_in_memory = i64::from(hot);
        })?;
        let mut popper = Popper::new(run, false);
        let first = popper.pop(1)?.first().map(|handle| handle.offset);
        if first != Some(start) {
            return Err(Trouble::Wrong(format!("the first POP gets {first:?}")));
        }
        let chosen = popper.run.facts.iter().find_map(|(_, fact)| match fact {
            Fact::OffsetCommitted { offset, .. } => Some(*offset),
            _ => None,
        });
        answer.set("committed", chosen);
    }
    Ok(answer)
}

/// The offset range of a queue after the commit log lost everything before a physical offset.
fn correct_min(case: &Case) -> Outcome {
    let (bytes, min_position) = (case.number("message_size")?, case.int("minPhy")?);
    let run = queue_with(case, 0, 1, |_| {})?;
    let queue = run.queue(0);
    let Some(sample) = run.world.brokers[0].store.at(queue, 0).copied() else {
        return Trouble::unsupported("no message");
    };
    // One record per segment, so that the log can begin at any record.
    let mut store = Store::default();
    store.segment_bytes = 1;
    for _ in 0..case.int("entries")? {
        store.append(Record { bytes, ..sample }, 0);
    }
    store.set_min_offset(queue, case.int_or("previous_min", 0)?);
    let obsolete = store.records().filter(|(_, record)| record.position < min_position).count();
    for _ in 0..obsolete {
        store.delete_oldest_segment();
    }
    store.correct_min_offsets();
    let (min, max) = store.range(queue);
    Ok(Answer::new().with("min_offset", min).with("max_offset", max))
}

const HOUR_MS: Ms = 3_600_000;

/// Segments of one message each, and runs of the cleaner.
fn clean(case: &Case) -> Outcome {
    let files = case.int(if case.has("files") { "files" } else { "segments" })?;
    let age_h = case.int_or("age_h", 100)?;
    let reserved_h = case.int_or("reserved_h", 72)?;
    let expired = case.int_or("expired", if age_h > reserved_h { files } else { 0 })?;
    let hour = match case.get("hour") {
        Some(Value::String(text)) => text == "deleteWhen",
        None => case.says("deleteWhen") || !case.says("other hour"),
        Some(_) => return Trouble::unsupported("hour"),
    };
    let mut fixture = Fixture::new(release_of(case)?, 1);
    // The cleaner's day: `age_h` hours after the oldest message it is, or is not, the hour.
    let begin_ms = ZERO_MS;
    let now_ms = begin_ms + age_h * HOUR_MS;
    let model = fixture.model();
    model.mapped_file_size_commit_log_bytes = 1;
    model.delete_file_batch_max = case.int_or("batch", model.delete_file_batch_max)?;
    let wanted_h = if hour { model.delete_when_h } else { model.delete_when_h + 6 };
    model.start_time_of_day_ms = wanted_h * HOUR_MS - now_ms;
    // Nothing is deleted before the case's own run.
    model.file_reserved_time_h = age_h + 1;
    let tick_ms = model.clean_resource_interval_ms;
    fixture.store(0, 0, 0..count(expired)?);
    fixture.store((age_h - 1) * HOUR_MS, 0, count(expired)?..count(files)?);
    let at_ms = age_h * HOUR_MS;
    let (name, value) = ("fileReservedTime".to_owned(), reserved_h);
    fixture.at(at_ms - 1, Command::SetConstant { name, value });
    for key in ["disk", "disk_used", "disk_ratio", "disk_used_percent"] {
        if let Some(used) = case.get(key).and_then(Value::as_f64) {
            let percent = if used <= 1.0 { used * 100.0 } else { used };
            let used_percent = percent.round().clamp(0.0, 100.0) as u8;
            fixture.at(at_ms - 1, Command::SetDisk { broker: None, used_percent });
        }
    }
    let runs = case.asked_len("files_after_each_run").unwrap_or(1) as i64;
    let mut run = fixture.run();
    run.until(at_ms - 1)?;
    let left = |run: &Run| run.world.brokers[0].store.segments().len() as i64;
    if left(&run) != files {
        return Err(Trouble::Wrong(format!("{} segments before the first run", left(&run))));
    }
    let mut after = Vec::new();
    for number in 0..runs {
        run.until(at_ms + number * tick_ms + tick_ms - 1)?;
        after.push(left(&run));
    }
    let last = after.last().copied().unwrap_or(files);
    Ok(Answer::new().with("files_after_each_run", after).with("deleted", files - last))
}

/// A group that begins at a time: on the topic a search, on the retry topic the end.
fn by_timestamp(case: &Case) -> Outcome {
    if case.int("stored")? >= 0 {
        return Trouble::unsupported("a stored offset");
    }
    case.only_if("where", "TIMESTAMP")?;
    let (found, max) = (case.int("search")?, case.int("max")?);
    let mut fixture = Fixture::new(release_of(case)?, 1);
    fixture.model().offset_zero_in_memory = 0;
    let wanted_ms = ZERO_MS - 10_000;
    fixture.set(GroupSetting::FromWhere(FromWhere::Timestamp(Some(wanted_ms))));
    fixture.store(-60_000, 0, 0..1);
    fixture.start(0, OWNER);
    let mut run = fixture.run();
    run.until(-1)?;
    let (topic, retry) = (run.queue(0).topic, run.world.shared.names.groups[0].retry_topic);
    let broker = Rc::make_mut(&mut run.world.brokers[0]);
    let Some(sample) = broker.store.at(run_queue(topic), 0).copied() else {
        return Trouble::unsupported("no message");
    };
    for offset in 1..max {
        let store_ms = if offset < found { wanted_ms - 1 } else { wanted_ms };
        broker.store.append(Record { store_ms, ..sample }, 0);
    }
    for _ in 0..max {
        broker.store.append(Record { topic: retry, ..sample }, 0);
    }
    run.until(30_000)?;
    let added = |of| {
        run.facts.iter().find_map(|(_, fact)| match fact {
            Fact::QueueAdded { queue, offset, .. } if queue.topic == of => Some(*offset),
            _ => None,
        })
    };
    Ok(Answer::new().with("normal", added(topic)).with("retry", added(retry)))
}

fn run_queue(topic: lockstep_sim::base::ids::TopicId) -> lockstep_sim::base::ids::MessageQueue {
    let broker = lockstep_sim::base::ids::BrokerId(0);
    lockstep_sim::base::ids::MessageQueue { topic, broker, id: 0 }
}

/// A new classic group on a topic whose first message is, or is not, in memory.
fn new_group(case: &Case) -> Outcome {
    case.only_if("group_offset", Value::Null)?;
    let from = match case.text("where")? {
        "LAST_OFFSET" => FromWhere::Last,
        "FIRST_OFFSET" => FromWhere::First,
        other => return Trouble::unsupported(format!("where `{other}`")),
    };
    let hot = case.flag_or("head_in_memory", true)?;
    let (min, max) = (case.int("min")?, case.int("max")?);
    let mut fixture = Fixture::new(release_of(case)?, 1);
    fixture.model().offset_zero_in_memory = i64::from(hot);
    fixture.set(GroupSetting::FromWhere(from));
    fixture.store(-60_000, 0, 0..count(max)?);
    fixture.start(0, OWNER);
    let mut run = fixture.run();
    run.until(-1)?;
    let queue = run.queue(0);
    run.set_min_offset(queue, min);
    run.until(30_000)?;
    let offset = run.facts.iter().find_map(|(_, fact)| match fact {
        Fact::QueueAdded { queue: q, offset, .. } if *q == queue => Some(i64::from(*offset)),
        _ => None,
    });
    Ok(Answer::new().with("start_offset", offset).with("surprise", offset != Some(max)))
}

/// Number of messages that one disk read returns.
fn disk_read(case: &Case) -> Outcome {
    case.only_if("in_memory", false)?;
    let requested: usize = case.number("requested")?;
    let large = case.ints("record_bytes")?;
    let small = if case.has("small_messages") {
        vec![case.int("small_bytes")?; count(case.int("small_messages")?)? as usize]
    } else {
        Vec::new()
    };
    let mut model = Model::of(release_of(case)?);
    model.total_physical_memory_mib = 0;
    let mut returned = Vec::new();
    for sizes in [&large, &small] {
        let mut fixture = Fixture::new(model.version, 1);
        *fixture.model() = model.clone();
        let body = |bytes: &i64| u32::try_from(*bytes).ok()?.checked_sub(RECORD_OVERHEAD_BYTES);
        let bodies: Option<Vec<u32>> = sizes.iter().map(body).collect();
        let Some(bodies) = bodies else { return Trouble::unsupported("record sizes") };
        let specs = (0..).zip(bodies).map(|(number, body_bytes)| MessageSpec {
            body_bytes,
            ..MessageSpec::new("m", number)
        });
        fixture.store_specs(-1_000, 0, specs.collect());
        let mut run = fixture.run();
        run.until(0)?;
        let shared = &run.world.shared;
        let read = run.world.brokers[0].read(shared, run.queue(0), 0, requested, &[]);
        if !read.messages.is_empty() && read.store != GetStatus::Found {
            return Err(Trouble::Wrong(read.store.name().to_owned()));
        }
        returned.push(read.messages.len());
    }
    let limit = format!(
        "{} bytes, {} messages",
        model.max_transfer_bytes_on_message_in_disk, model.max_transfer_count_on_message_in_disk
    );
    Ok(Answer::new()
        .with("returned", returned[0])
        .with("returned_large", returned[0])
        .with("returned_small", returned[1])
        .with("limit", limit))
}
