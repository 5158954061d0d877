//! The reported duration of a stall counts only the delay that it caused, and an ongoing stall
//! lasts until the present. A wait for a lease starts only when another consumer is running.

use lockstep_analysis::diagnose::{Cause, Finding};
use lockstep_analysis::guarantee::verdicts_at;
use lockstep_scenario::{load, play};
use lockstep_sim::base::ids::{Ms, MsgId};
use lockstep_sim::monitor::guarantee::Guarantee;
use lockstep_sim::session::Session;

use crate::analysis::helpers::Repairs as _;
use crate::analysis::helpers::{diagnosed, find, findings, handled_at, left_out, played, with};

/// c1 crashes while holding the lock, and no other consumer is running.
const DEAD: &str = "\
series A message-group order-1
group billing reads orders orderly, handles in 100ms
consumer c1 in billing
at 10s c1 crashes
at 12s p1 sends A1
run until 300s
";

fn dead_owner(finding: &Finding) -> Option<Ms> {
    match finding.cause {
        Cause::DeadOwner { waited_ms, .. } => Some(waited_ms),
        _ => None,
    }
}

#[test]
fn no_lease_wait_without_a_running_consumer() {
    let again = DEAD.replace("run until", "at 200s c1 starts\nrun until");
    let silent = again.replace("c1 crashes", "c1 vanishes");
    let hung = "at 11s c2 hangs\nat 200s c2 resumes\nrun until";
    let hung = DEAD.replace("run until", hung).replace("at 10s", "consumer c2 in billing\nat 10s");
    let hung = hung.replace("topic orders FIFO 1 queue", "topic orders FIFO 2 queues");
    for text in [&again, &silent, &hung] {
        let reported = findings(text).iter().find_map(dead_owner);
        assert_eq!(reported, None, "{text}");
    }
}

#[test]
fn lease_wait_starts_when_another_consumer_runs() {
    for (how, from_ms) in [("crashes", 40_000), ("vanishes", 50_000)] {
        let joins = format!("at {from_ms}ms c2 joins billing\nrun until");
        let text = DEAD.replace("c1 crashes", &format!("c1 {how}")).replace("run until", &joins);
        let one = find(&text, |f| dead_owner(f).is_some());
        let session = played(&text);
        let mut evidence = one.evidence.iter().map(|index| session.facts()[*index as usize]);
        let granted = evidence
            .find(|record| {
                matches!(record.fact, lockstep_sim::protocol::fact::Fact::LockGranted { .. })
            })
            .unwrap()
            .at_ms;
        assert_eq!(dead_owner(&one), Some(granted - from_ms), "{text}");
        let [change] = &one.repairs()[..] else { panic!("{:?}", one.repairs()) };
        assert!(handled_at(&with(&text, change), "A1") < handled_at(&session, "A1"), "{text}");
    }
}

fn hung(finding: &Finding) -> Option<Ms> {
    match finding.cause {
        Cause::Hung { waited_ms, .. } => Some(waited_ms),
        _ => None,
    }
}

#[test]
fn hang_that_delays_nothing_is_not_diagnosed() {
    // Each call takes longer than the hang.
    let calls = "\
series A message-group order-1
group billing reads orders orderly, handles in 20s
consumer c1 in billing
at 3s p1 sends A1 A2 A3
at 5s c1 hangs
at 6s c1 resumes
run until 200s
";
    // The queue is suspended meanwhile.
    let suspended = "\
series A message-group order-1
group billing reads orders orderly, handles in 100ms, suspend 30s
consumer c1 in billing
at 2s A1 fails twice
at 3s p1 sends A1 A2
at 5s c1 hangs
at 20s c1 resumes
run until 200s
";
    // The queue is unreadable anyway.
    let cut = "\
series A message-group order-1
group billing reads orders orderly, handles in 100ms
consumer c1 in billing
at 2s cut c1 from broker
at 3s p1 sends A1
at 5s c1 hangs
at 25s c1 resumes
at 90s heal c1 and broker
run until 300s
";
    for text in [calls, suspended, cut] {
        assert_eq!(findings(text).iter().find_map(hung), None, "{text}");
    }
}

#[test]
fn hang_duration_is_the_delay_it_caused() {
    let text = "\
series A message-group order-1
group billing reads orders orderly, handles in 20s
consumer c1 in billing
at 3s p1 sends A1 A2 A3
at 5s c1 hangs
at 100s c1 resumes
run until 300s
";
    let one = find(text, |f| hung(f).is_some());
    let [change] = &one.repairs()[..] else { panic!("{:?}", one.repairs()) };
    assert_eq!(left_out(&played(text), change).len(), 2);
    let free = with(text, change);
    let label = |f: &Finding| match f.cause {
        Cause::Hung { msg, .. } => played(text).world().shared.label(msg).to_string(),
        _ => String::new(),
    };
    // A1 was being handled and would have been until 23 s anyway.
    let delayed = match &*label(&one) {
        "A1" => 100_000 - 23_000,
        label => handled_at(&played(text), label).unwrap() - handled_at(&free, label).unwrap(),
    };
    assert_eq!(hung(&one), Some(delayed));
}

/// c1 hangs from 20 s on. A2's tag matches no subscription.
const FILTERED: &str = "\
topic    orders FIFO 1 queue
series   A message-group k
group    billing reads orders tagged x orderly, handles in 10ms
producer p1
consumer c1 in billing

at 4s    p1 sends A1, tag x
at 20s   c1 hangs
at 22s   p1 sends A2, tag y
at 100s  p1 sends A3, tag x
run      until 300s
";

/// The only group's longest stall: start, end, blocking message, and whether it is ongoing.
fn longest(session: &Session, now_ms: Ms) -> (Ms, Ms, MsgId, bool) {
    let all = verdicts_at(session, now_ms).into_iter();
    let block = all.filter(|v| v.guarantee == Guarantee::Progress).find_map(|v| v.longest).unwrap();
    (block.from_ms, block.until_ms, block.by.unwrap(), block.lasts)
}

#[test]
fn stall_runs_from_the_first_subscribed_message_to_the_present() {
    let program = load(FILTERED).unwrap();
    let (session, findings) = diagnosed(&program);
    let stands = findings.iter().find_map(|f| match f.cause {
        Cause::Stands { msg, waited_ms, .. } => Some((msg, waited_ms)),
        _ => None,
    });
    assert_eq!(stands, Some((MsgId(2), 200_000)), "{findings:?}");
    assert_eq!(longest(&session, program.until_ms), (100_000, 300_000, MsgId(2), true));

    let resumed = FILTERED.replace("run      until 300s", "at 200s  c1 resumes\nat 250s  p1 sends A4, tag y\nat 300s  p1 sends A5, tag x\nrun      until 400s");
    let program = load(&resumed).unwrap();
    let (session, findings) = diagnosed(&program);
    let hung = findings.iter().find_map(|f| match f.cause {
        Cause::Hung { msg, waited_ms, .. } => Some((msg, waited_ms)),
        _ => None,
    });
    assert_eq!(hung.map(|(msg, ms)| (msg, ms / 1_000)), Some((MsgId(2), 100)), "{findings:?}");
    let (from_ms, until_ms, by, lasts) = longest(&session, program.until_ms);
    assert_eq!((from_ms, until_ms / 1_000, by, lasts), (100_000, 200, MsgId(2), false));
}

#[test]
fn late_starting_group_is_not_stalled_since_the_first_message() {
    let text = "topic orders FIFO 1 queue
series A message-group k
group billing reads orders orderly, from last, handles in 10ms
producer p1
set checkInMemByConsumeOffset 0
at 1s p1 sends A1 A2
at 200s c1 joins billing
at 300s p1 sends A3
run until 400s
";
    let program = load(text).unwrap();
    let session = play(&program);
    let (from_ms, until_ms, ..) = longest(&session, program.until_ms);
    assert!(until_ms - from_ms < 1_000, "{from_ms}..{until_ms}");
}
