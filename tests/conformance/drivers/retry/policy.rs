//! Retry policies of a consumer group.

use lockstep_sim::protocol::pop::{Backoff, GrpcKind, PopSetting};
use lockstep_sim::rules::retry::{
    CustomizedRetryPolicy, ExponentialRetryPolicy, GroupRetryPolicy, PolicyKind, RetryPolicy,
};
use serde_json::json;

use crate::suite::support::answer::{Answer, Outcome};
use crate::suite::support::case::{Case, Trouble};
use crate::suite::support::pop_fixture::Plan;

/// The wait of broker and proxy after so many failures.
pub(crate) fn server_wait(case: &Case) -> Outcome {
    let policy = match case.text("policy")? {
        "customized default" => RetryPolicy::Customized(CustomizedRetryPolicy::default()),
        "exponential default 5s,x2,2h" => {
            RetryPolicy::Exponential(ExponentialRetryPolicy::default())
        }
        other => return Trouble::unsupported(format!("policy `{other}`")),
    };
    let waits: Result<Vec<i64>, _> = case
        .numbers_said()
        .iter()
        .map(|&r| i32::try_from(r).map(|r| policy.next_delay_ms(r)))
        .collect();
    match waits {
        Ok(waits) => Ok(Answer::new().with("ms", waits)),
        Err(_) => Trouble::unsupported("retry count out of range"),
    }
}

/// The wait of a gRPC client after an attempt.
pub(crate) fn client_wait(case: &Case) -> Outcome {
    let policy = if case.has("durations_s") {
        let waits = case.ints("durations_s")?.iter().map(|s| s * 1_000).collect();
        let Some(policy) = CustomizedRetryPolicy::new(waits) else {
            return Trouble::unsupported("a policy without waits");
        };
        RetryPolicy::Customized(policy)
    } else {
        let multiplier = case.value("multiplier")?.as_f64();
        let multiplier =
            multiplier.ok_or_else(|| Trouble::Unsupported("`multiplier`".to_owned()))?;
        RetryPolicy::Exponential(ExponentialRetryPolicy {
            initial_ms: case.int("initial_ms")?,
            max_ms: case.int("max_ms")?,
            multiplier,
        })
    };
    let attempts = case.numbers_said();
    if attempts.iter().any(|&attempt| attempt < 1) {
        return Trouble::unsupported("attempts count from 1");
    }
    let waits: Vec<i64> =
        attempts.iter().map(|&attempt| policy.next_attempt_delay_ms(attempt as u32)).collect();
    let seconds: Vec<i64> = waits.iter().map(|ms| ms / 1_000).collect();
    Ok(Answer::new().with("ms", waits).with("seconds", seconds))
}

/// The policy that a group gets.
pub(crate) fn group_policy(case: &Case) -> Outcome {
    let kind = match case.text("type")? {
        "EXPONENTIAL" => PolicyKind::Exponential,
        "CUSTOMIZED" => PolicyKind::Customized,
        other => return Trouble::unsupported(format!("type `{other}`")),
    };
    let set = |key: &str| case.get(key).is_some_and(|value| !value.is_null());
    let group = GroupRetryPolicy {
        kind: Some(kind),
        customized: set("customized").then(CustomizedRetryPolicy::default),
        exponential: set("exponential").then(ExponentialRetryPolicy::default),
    };
    let own = group.customized.is_some() && kind == PolicyKind::Customized;
    let name = match group.policy() {
        RetryPolicy::Exponential(_) => "ExponentialRetryPolicy",
        RetryPolicy::Customized(_) if own => "CustomizedRetryPolicy",
        RetryPolicy::Customized(_) => "CustomizedRetryPolicy (default)",
    };
    Ok(Answer::new()
        .rule_only("a group's back-off policy always has settings")
        .with("policy", name))
}

/// The settings that a gRPC consumer receives from the proxy.
pub(crate) fn settings(case: &Case) -> Outcome {
    let mut plan = Plan::newest(1);
    plan.set(PopSetting::RetryMaxTimes(case.number("retryMaxTimes")?));
    plan.set(PopSetting::Backoff(backoff_of(case)?)).start(0, "c", GrpcKind::Push);
    let mut run = plan.run();
    run.until(2_000)?;
    let settings = run.world.clients.iter().find_map(|process| process.grpc()?.settings.as_ref());
    let settings = settings.ok_or_else(|| Trouble::Wrong("no settings arrived".to_owned()))?;
    let answer = Answer::new().with("maxAttempts", settings.max_attempts);
    Ok(match &settings.backoff {
        Backoff::Customized(waits_ms) => {
            let seconds: Vec<i64> = waits_ms.iter().map(|ms| ms / 1_000).collect();
            answer.with("customizedBackoff_s", seconds)
        }
        Backoff::Exponential { initial_ms, max_ms, multiplier } => {
            let (initial_s, max_s) = (initial_ms / 1_000, max_ms / 1_000);
            let value = json!({ "initial_s": initial_s, "max_s": max_s, "multiplier": multiplier });
            answer.with("exponentialBackoff", value)
        }
    })
}

/// The group's back-off policy.
fn backoff_of(case: &Case) -> Result<Backoff, Trouble> {
    if case.has("customized_ms") {
        return Ok(Backoff::Customized(case.ints("customized_ms")?.into()));
    }
    let given = case.object("exponential")?;
    let part = |name: &str| given.get(name)?.as_i64();
    match (part("initial_ms"), part("max_ms"), part("multiplier").map(u32::try_from)) {
        (Some(initial_ms), Some(max_ms), Some(Ok(multiplier))) => {
            Ok(Backoff::Exponential { initial_ms, max_ms, multiplier })
        }
        _ => Trouble::unsupported("`exponential`"),
    }
}
