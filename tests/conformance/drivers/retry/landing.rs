//! Where a running broker stores a message that is sent back.

use std::rc::Rc;

use lockstep_sim::base::ids::{GroupId, Ms};
use lockstep_sim::base::listener::Outcome as Listener;
use lockstep_sim::protocol::command::GroupSetting;
use lockstep_sim::protocol::event::{Event, Packet, Rpc};
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::message::Record;

use crate::suite::support::answer::{Answer, Outcome};
use crate::suite::support::case::{Case, Trouble};
use crate::suite::support::fixture::{Fixture, GROUP, OWNER, Script};
use crate::suite::support::run::Run;
use crate::suite::support::version::{release_of, version_of};

const RPC: Rpc = Rpc { token: 1, deadline_ms: Ms::MAX, connection: 0 };

/// Returns the broker's newest record.
fn newest_record(run: &Run) -> Result<Record, Trouble> {
    let newest = run.world.brokers[0].store.records().last();
    newest.map(|(_, record)| *record).ok_or_else(|| Trouble::Wrong("nothing is stored".to_owned()))
}

/// Describes the newest record. For a delayed one, topic and queue are those of its delivery.
fn landed(run: &Run) -> Outcome {
    let record = newest_record(run)?;
    let topic = &run.world.shared.names.topics[record.real.0.index()].name;
    Ok(Answer::new()
        .with("topic", topic.as_str())
        .with("queue", record.real.1)
        .with("level", record.delay_level)
        .with("new_reconsumeTimes", record.reconsume_times))
}

/// A run with one stored message, and its record.
fn with_message(case: &Case) -> Result<(Run, Record), Trouble> {
    let mut fixture = Fixture::new(release_of(case)?, 1);
    fixture.store(0, 0, 0..1);
    let mut run = fixture.run();
    run.until(0)?;
    let record = newest_record(&run)?;
    Ok((run, record))
}

/// A CONSUMER_SEND_MSG_BACK request for a message with the given retry count.
pub(super) fn send_back(case: &Case) -> Outcome {
    let (mut run, record) = with_message(case)?;
    let record = Record { reconsume_times: case.number("reconsumeTimes")?, ..record };
    let (_, offset) = Rc::make_mut(&mut run.world.brokers[0]).store.append(record, 0);
    run.arrive(Packet::SendBack {
        rpc: RPC,
        group: GroupId(0),
        msg: record.msg,
        at: (run.queue(0), offset),
        delay_level: case.number("delayLevel")?,
        max: case.number("maxReconsumeTimes")?,
    })?;
    landed(&run)
}

/// A normal send to the group's retry topic.
pub(super) fn normal_send(case: &Case) -> Outcome {
    case.only_if("topic", format!("%RETRY%{GROUP}"))?;
    let (mut run, record) = with_message(case)?;
    if case.flag_or("group_has_unexpired_lock", false)? {
        run.steal_lock(run.queue(0));
    }
    run.arrive(Packet::SendRetry {
        rpc: RPC,
        group: GroupId(0),
        msg: record.msg,
        reconsume_times: case.number("reconsumeTimes")?,
        max: case.number("max")?,
        delay_level: case.number("delayLevel")?,
    })?;
    landed(&run)
}

/// An orderly consumer sends back a message that has reached the retry limit.
pub(super) fn orderly_exhausted(case: &Case) -> Outcome {
    let version = version_of(case, "broker")?;
    if version_of(case, "client")? != version {
        return Trouble::unsupported("different releases of client and broker");
    }
    let mut fixture = Fixture::new(version, 1);
    fixture.set(GroupSetting::MaxReconsumeTimes(case.number("maxReconsumeTimes")?));
    fixture.script(Script { outcome: Some(Listener::Later), ..Script::default() });
    fixture.start(-30_000, OWNER);
    fixture.store(0, 0, 0..1);
    let mut run = fixture.run();
    run.until_fact(600_000, |fact| {
        matches!(fact, Fact::MessageScheduled { .. } | Fact::DeadLettered { .. })
    })?;
    let retries = run.handled(run.queue(0)).last().map(|call| call.attempt - 1);
    case.must_be("reconsumeTimes", retries)?;
    let header = run.events.iter().find_map(|(_, event)| match event {
        Event::Arrival { packet: Packet::SendRetry { reconsume_times, .. }, .. } => {
            Some(*reconsume_times)
        }
        _ => None,
    });
    Ok(landed(&run)?.with("header_reconsumeTimes", header))
}
