//! Send-back, suspension and the limit of attempts.

pub(crate) mod grpc;
mod landing;
pub(crate) mod policy;

use lockstep_sim::base::ids::GroupId;
use lockstep_sim::base::listener::{ListenerKind, Outcome as Listener};
use lockstep_sim::model::Version;
use lockstep_sim::protocol::command::{Command, GroupSetting};
use lockstep_sim::protocol::fact::Fact;

use crate::suite::Form;
use crate::suite::drivers::orderly;
use crate::suite::support::answer::{Answer, Outcome};
use crate::suite::support::case::{Case, Trouble};
use crate::suite::support::fixture::{Fixture, OWNER, Script};
use crate::suite::support::version::release_of;

/// The forms of this area.
pub(crate) const FORMS: &[Form] = &[
    Form { fits: |c| c.says("nextDelayDuration"), run: policy::server_wait },
    Form { fits: |c| c.says("getNextAttemptDelay"), run: policy::client_wait },
    Form { fits: |c| c.says("getRetryPolicy"), run: policy::group_policy },
    Form { fits: |c| c.says("settings pushed to gRPC consumer"), run: policy::settings },
    Form { fits: |c| c.when == "send back", run: landing::send_back },
    Form { fits: |c| c.says("effective max"), run: effective_max },
    Form { fits: |c| c.says("always suspends"), run: orderly::always_suspends },
    Form { fits: |c| c.says("suspend") && suspends(c).is_some(), run: suspend },
    Form { fits: |c| c.says("orderly send-back after max"), run: landing::orderly_exhausted },
    Form { fits: |c| c.says("retry topic as a normal send"), run: landing::normal_send },
    Form { fits: |c| c.says("send-back fails") || c.says("send back fails"), run: send_back_fails },
    Form { fits: |c| c.mentions("concurrent"), run: concurrent_schedule },
];

fn effective_max(case: &Case) -> Outcome {
    let setting = case.number("maxReconsumeTimes")?;
    let kind =
        if case.says("concurrent") { ListenerKind::Concurrent } else { ListenerKind::Orderly };
    let mut fixture = Fixture::with(release_of(case)?, 1, 1, kind);
    fixture.set(GroupSetting::MaxReconsumeTimes(setting));
    let mut run = fixture.run();
    run.until(0)?;
    let shared = &run.world.shared;
    let max = shared.group(GroupId(0)).effective_max_reconsume_times();
    Ok(Answer::new().with("max", max))
}

/// The key under which a case gives the suspend times that it asks about.
fn suspends(case: &Case) -> Option<&str> {
    if case.has("first_delivery") {
        return None;
    }
    let numeric =
        |key: &&str| case.peek(key).is_some_and(|value| value.is_array() || value.is_i64());
    let named = |key: &&str| {
        !key.contains("default") && (key.contains("suspend") || key.contains("context"))
    };
    case.given_keys().filter(numeric).find(named).or_else(|| case.given_keys().find(numeric))
}

/// Interval between the first two attempts of a failing message, with this suspend time.
fn suspended_ms(case: &Case, asked_ms: i64) -> Result<Option<i64>, Trouble> {
    let mut fixture = Fixture::new(release_of(case)?, 1);
    let model = fixture.model();
    model.suspend_current_queue_time_ms =
        case.int_or("default_ms", model.suspend_current_queue_time_ms)?;
    fixture.set(GroupSetting::SuspendMs(asked_ms));
    fixture.set(GroupSetting::MaxReconsumeTimes(1));
    fixture.script(Script { outcome: Some(Listener::Later), ..Script::default() });
    fixture.start(-30_000, OWNER);
    fixture.store(0, 0, 0..1);
    let mut run = fixture.run();
    run.until(60_000)?;
    let calls = run.handled(run.queue(0));
    Ok(calls.windows(2).next().map(|pair| pair[1].from_ms - pair[0].from_ms))
}

fn suspend(case: &Case) -> Outcome {
    let key = suspends(case).unwrap_or_default();
    let several = case.value(key)?.is_array();
    let asked = if several { case.ints(key)? } else { vec![case.int(key)?] };
    let waits = asked.iter().map(|&ms| suspended_ms(case, ms)).collect::<Result<Vec<_>, _>>()?;
    let mut answer = Answer::new();
    // The form has one result, whatever it is called.
    for name in case.asked() {
        match waits[..] {
            [one] if !several => answer.set(name, one),
            _ => answer.set(name, waits.clone()),
        }
    }
    Ok(answer)
}

/// Every delivery of a message that a concurrent listener never accepts, in a run.
fn concurrent_schedule(case: &Case) -> Outcome {
    case.only_if("listener", "concurrent, always RECONSUME_LATER")?;
    case.only_if("mode", "concurrent 4.x client")?;
    let version = if case.has("mode") { Version(4, 9, 8) } else { release_of(case)? };
    let setting = i32::try_from(case.int_or("maxReconsumeTimes", -1)?).unwrap_or(i32::MAX);
    let first_ms = case.int_or("first_delivery", 0)?;
    let mut fixture = Fixture::with(version, 1, 1, ListenerKind::Concurrent);
    fixture.set(GroupSetting::MaxReconsumeTimes(setting));
    fixture.script(Script { outcome: Some(Listener::Later), ..Script::default() });
    fixture.start(first_ms - 30_000, OWNER);
    fixture.store(first_ms, 0, 0..1);
    let mut run = fixture.run();
    run.until(first_ms + 100_000_000)?;
    let started = run.all(|fact| matches!(fact, Fact::HandlingStarted { .. }));
    let times: Vec<i64> = started.iter().map(|ms| ms / 1_000).collect();
    let delays: Vec<i64> = times.windows(2).map(|pair| pair[1] - pair[0]).collect();
    let scheduled = |(_, fact): &(i64, Fact)| match fact {
        Fact::MessageScheduled { level, .. } => Some(*level),
        _ => None,
    };
    let levels: Vec<u8> = run.facts.iter().filter_map(scheduled).collect();
    let dead = run.first(first_ms, |fact| matches!(fact, Fact::DeadLettered { .. }));
    let total = times.last().copied().unwrap_or(0) - first_ms / 1_000;
    let mut answer = Answer::new().with("levels", levels).with("retries", delays.len());
    for name in ["delays_s", "delays_seconds", "intervals_s"] {
        answer.set(name, delays.clone());
    }
    for name in ["cumulative_s", "total_s", "cumulative_seconds", "total_seconds", "sum_s"] {
        answer.set(name, total);
    }
    for name in ["delivery_times_s", "times_s"] {
        answer.set(name, times.clone());
    }
    for name in ["deliveries", "attempts", "dlq_after_delivery"] {
        answer.set(name, times.len());
    }
    Ok(answer.with("dlq_at_s", dead.map(|ms| ms / 1_000)))
}

/// Time of the local retry after a concurrent consumer's send-back fails.
fn send_back_fails(case: &Case) -> Outcome {
    case.only_if("mode", "concurrent")?;
    let mut fixture = Fixture::with(release_of(case)?, 1, 1, ListenerKind::Concurrent);
    let script =
        Script { outcome: Some(Listener::Later), handle_ms: Some(100), ..Script::default() };
    fixture.script(script);
    fixture.start(-30_000, OWNER);
    fixture.store(0, 0, 0..1);
    // The broker is gone while the listener works, so that the send-back is refused.
    fixture.at(
        50,
        Command::StopBroker { broker: None, how: lockstep_sim::protocol::fact::BrokerStop::Clean },
    );
    let mut run = fixture.run();
    run.until(60_000)?;
    let failed = run.first(0, |fact| matches!(fact, Fact::SendBackFailed { .. }));
    let again = run.handled(run.queue(0)).get(1).map(|call| call.from_ms);
    let wait = failed.zip(again).map(|(failed, again)| again - failed);
    let mut answer = Answer::new();
    for key in ["local_retry_after_ms", "retry_after_ms", "local_retry_ms"] {
        answer.set(key, wait);
    }
    Ok(answer)
}
