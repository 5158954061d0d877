//! The clean stop of an orderly consumer.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::nodes::consumer::status::Status;
use lockstep_sim::protocol::command::GroupSetting;
use lockstep_sim::protocol::fact::{Fact, LeaveReason, StopKind};

use crate::suite::support::answer::{Answer, Outcome};
use crate::suite::support::case::{Case, Trouble};
use crate::suite::support::fixture::{Fixture, OWNER, Script, WAITER};
use crate::suite::support::run::Run;
use crate::suite::support::version::release_of;

/// Default duration of the first owner's listener call.
const LONG_MS: Ms = 5_000;

/// A listener call is running when `shutdown()` is called; another member takes the queue over.
pub(crate) fn stops(case: &Case) -> Outcome {
    case.only_if("listener_ignores_interrupt", true)?;
    // Simulated listeners ignore an interrupt and keep running.
    let running = case.flag_or("listener_running", true)?;
    let left_ms = case.int_or("listener_remaining_ms", LONG_MS)?;
    let alone = case.flag_or("cache_otherwise_empty", true)?;
    let mut fixture = Fixture::new(release_of(case)?, 1);
    fixture.set(GroupSetting::AwaitTerminationMs(case.int("await_ms")?));
    fixture.script(Script {
        client: Some(OWNER),
        handle_ms: Some(left_ms + 500),
        ..Script::default()
    });
    // One finished message, so that the consumer has an offset to commit.
    fixture.script(Script { number: Some(0), handle_ms: Some(0), ..Script::default() });
    fixture.store(-5_000, 0, 0..1);
    fixture.script(Script { client: Some(WAITER), handle_ms: Some(60_000), ..Script::default() });
    fixture.start(-10_000, OWNER);
    fixture.start(-8_000, WAITER);
    if running {
        fixture.store(-500, 0, 1..if alone { 2 } else { 4 });
    }
    fixture.stop(0, OWNER, StopKind::Clean);
    let mut run = fixture.run();
    run.until(0)?;
    let owner = run.id(OWNER);
    // New tasks end with the call of `shutdown()`, whatever the listener does.
    let reported = run.client(owner).is_some_and(|client| client.status != Status::Running);
    run.until(40_000)?;
    observe(&run, reported, running)
}

fn observe(run: &Run, reported: bool, running: bool) -> Outcome {
    let (owner, waiter, queue) = (run.id(OWNER), run.id(WAITER), run.queue(0));
    let unlocked = run.first(0, |fact| matches!(fact, Fact::LockReleased { client, queue: q, .. } if *client == owner && *q == queue));
    let left = run.first(0, |fact| matches!(fact, Fact::MemberLeft { client, reason: LeaveReason::Unregistered, .. } if *client == owner));
    let Some(first) = run.handled(queue).into_iter().find(|call| call.offset == 1) else {
        return Ok(Answer::new()
            .with("unlock_after_ms", unlocked)
            .with("waits_for_listener", false));
    };
    let again =
        run.handled(queue).iter().any(|call| call.client == waiter && call.offset == first.offset);
    let committed = run.any(|fact| {
        matches!(fact, Fact::OffsetCommitted { queue: q, offset, .. } if *q == queue && i64::from(*offset) > first.offset)
    });
    let waits = running
        && left.is_some()
        && first.to_ms.is_some_and(|to_ms| left.is_some_and(|left| left >= to_ms));
    Ok(Answer::new()
        .with("order", steps(run, reported)?)
        .with("unlock_after_ms", unlocked)
        .with("unregister_after_ms", left)
        .with("waits_for_listener", waits)
        .with("running_message_redelivered", again)
        .with("running_message_committed", committed)
        .with("overlap", run.overlap(queue))
        .with("overlap_possible", run.overlap(queue)))
}

/// The steps of the stop in the order in which the run shows them.
fn steps(run: &Run, reported: bool) -> Result<Vec<&'static str>, Trouble> {
    use lockstep_sim::protocol::event::Packet;
    let (owner, waiter) = (run.id(OWNER), run.id(WAITER));
    let mut steps = Vec::new();
    if reported {
        steps.push("interrupt listener");
    }
    let mut seen: Vec<(usize, &'static str)> = Vec::new();
    for (place, (at_ms, event)) in run.events.iter().enumerate() {
        let lockstep_sim::protocol::event::Event::Arrival { from, packet, .. } = event else {
            continue;
        };
        if *at_ms < 0 || *from != lockstep_sim::base::ids::Party::Client(owner) {
            continue;
        }
        match packet {
            Packet::Unlock { .. } => seen.push((place, "unlock all non-dropped")),
            Packet::PushOffsets { .. } => seen.push((place, "push offsets")),
            Packet::Unregister { .. } => seen.push((place, "unregister (others notified)")),
            _ => {}
        }
    }
    let notified =
        run.first(0, |fact| matches!(fact, Fact::MemberNotified { client } if *client == waiter));
    if notified.is_none() {
        return Err(Trouble::Wrong("nobody is notified".to_owned()));
    }
    for (_, step) in seen {
        if !steps.contains(&step) {
            steps.push(step);
        }
    }
    Ok(steps)
}
