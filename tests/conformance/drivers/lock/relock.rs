//! A consume task finds its lock missing, or runs for too long.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::base::listener::Outcome as Listener;
use lockstep_sim::protocol::fact::Fact;

use crate::suite::support::answer::{Answer, Outcome};
use crate::suite::support::case::{Case, Trouble};
use crate::suite::support::fixture::{Fixture, OWNER, Script};
use crate::suite::support::run::Run;
use crate::suite::support::version::release_of;

const HORIZON_MS: Ms = 120_000;

fn relock_scheduled(fact: &Fact) -> bool {
    matches!(fact, Fact::RelockScheduled { .. })
}

fn scheduled_for(run: &Run, at_ms: Ms) -> Option<Ms> {
    run.facts.iter().find_map(|(at, fact)| match fact {
        Fact::RelockScheduled { at_ms: due, .. } if *at == at_ms => {
            Some(*due - crate::suite::support::fixture::ZERO_MS)
        }
        _ => None,
    })
}

/// Answers with the delay between finding the lock missing and asking for it again, and with what
/// follows a refusal and a grant.
fn answer(fixture: &Fixture) -> Outcome {
    let mut run = fixture.again().run();
    run.until(0)?;
    run.steal_lock(run.queue(0));
    let Some(found_ms) = run.until_fact(HORIZON_MS, relock_scheduled)? else {
        return Err(Trouble::Wrong("the lock is never found missing".to_owned()));
    };
    let delay_ms = scheduled_for(&run, found_ms).map(|at_ms| at_ms - found_ms);
    let mut freed = run;
    let asked_ms = found_ms + delay_ms.unwrap_or(0);
    let mut refused = fixture.again().run();
    refused.until(0)?;
    refused.steal_lock(refused.queue(0));
    refused.until(asked_ms)?;
    let again_ms = refused.until_fact(HORIZON_MS, relock_scheduled)?;
    freed.free_locks();
    let handled_ms =
        freed.until_fact(HORIZON_MS, |fact| matches!(fact, Fact::HandlingStarted { .. }))?;
    let mut answer = Answer::new();
    let after = |at_ms: Option<Ms>| at_ms.map(|at_ms| at_ms - asked_ms);
    for key in ["relock_try_at", "try_lock_at", "relock_at"] {
        answer.set(key, delay_ms.map(|ms| format!("t+{ms}")));
    }
    for key in ["relock_after_ms", "relock_delay_ms", "try_after_ms"] {
        answer.set(key, delay_ms);
    }
    for key in
        ["granted_consume_after_ms", "if_granted_ms", "consume_after_grant_ms", "granted_after_ms"]
    {
        answer.set(key, after(handled_ms));
    }
    for key in
        ["refused_consume_after_ms", "if_refused_ms", "retry_after_refusal_ms", "refused_after_ms"]
    {
        answer.set(key, after(again_ms));
    }
    Ok(answer)
}

/// The lock is lost while the loop of a consume task runs.
pub(crate) fn in_loop(case: &Case) -> Outcome {
    case.only_if("lock_lost_mid_loop", true)?;
    let mut fixture = Fixture::new(release_of(case)?, 1);
    fixture.script(Script { handle_ms: Some(1_000), ..Script::default() });
    fixture.store(-20_000, 0, 0..100);
    fixture.start(-10_000, OWNER);
    answer(&fixture)
}

/// The lock is missing when a consume task starts.
pub(crate) fn at_start(case: &Case) -> Outcome {
    case.only_if("locked", false)?;
    let mut fixture = Fixture::new(release_of(case)?, 1);
    fixture.script(Script { outcome: Some(Listener::Later), ..Script::default() });
    fixture.store(-20_000, 0, 0..2);
    fixture.start(-10_000, OWNER);
    answer(&fixture)
}

/// A consume task has been busy from `begin` to `now` when it looks for its next message.
pub(crate) fn longest_run(case: &Case) -> Outcome {
    let (begin_ms, now_ms) = (case.int("begin")?, case.int("now")?);
    let mut fixture = Fixture::new(release_of(case)?, 1);
    fixture.script(Script {
        number: Some(0),
        handle_ms: Some(now_ms - begin_ms),
        ..Script::default()
    });
    fixture.start(begin_ms - 10_000, OWNER);
    fixture.store(begin_ms, 0, 0..2);
    let mut run = fixture.run();
    run.until(now_ms + 10_000)?;
    let queue = run.queue(0);
    let begun = run.handled(queue).first().map(|call| call.from_ms);
    if begun != Some(begin_ms) {
        return Err(Trouble::Wrong(format!("the task begins at {begun:?}")));
    }
    let yielded = run.first(begin_ms, |fact| matches!(fact, Fact::TaskYielded { .. }));
    let next = run.handled(queue).iter().find(|call| call.offset == 1).map(|call| call.from_ms);
    let resubmit = yielded.and_then(|at_ms| next.map(|next_ms| next_ms - at_ms));
    Ok(Answer::new().with("yield", yielded == Some(now_ms)).with("resubmit_after_ms", resubmit))
}
