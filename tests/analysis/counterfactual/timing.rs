//! Fixes are tried at exactly the queried time, even between two events of one millisecond. The
//! pasted line, applying the fix immediately and the comparison run all give the same result.

use lockstep_analysis::counterfactual::{Change, verified_fixes, verified_fixes_at, with_change};
use lockstep_analysis::explain::{Reason, Run, SkippedBy, resolve_subject, why};
use lockstep_analysis::index::FactIndex;
use lockstep_i18n::Locale;
use lockstep_i18n::sentence::Speaker;
use lockstep_scenario::{Program, load};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::{Fact, StopKind};
use lockstep_sim::protocol::pop::{PopCommand, PopFact};
use lockstep_sim::session::Session;

use crate::analysis::helpers::{explain, fifo, fix_changes, handled_at, reason_of, run_to};

const FILTERED: &str = "\
group    billing reads orders tagged b orderly, handles in 100ms
consumer c1 in billing
at 3s    p1 sends A1, tag a
at 3s    p1 sends A2, tag b
run      until 20s
";

#[test]
fn removing_the_filter_delivers_a_filtered_message() {
    let reason = reason_of(FILTERED, 10_000, "A1");
    assert_eq!(reason, Reason::Passed { by: SkippedBy::Filter });
    let changes = fix_changes(FILTERED, 10_000, "A1");
    let [Change::Instead(others)] = &changes[..] else { panic!("{changes:?}") };
    let (_, Command::CreateGroup { subscriptions, .. }) = &others[0] else { panic!("{others:?}") };
    assert!(subscriptions.iter().all(|s| s.tags.is_empty()), "{subscriptions:?}");
}

#[test]
fn silent_member_is_fixed_by_resuming_or_a_clean_stop() {
    let text = "\
topic    orders FIFO 2 queues
group    billing reads orders orderly, handles in 100ms
producer p1
consumer c1 in billing
consumer c2 in billing
at 3s    p1 sends A1 B1
at 10s   c1 vanishes
at 12s   p1 sends A2 B2 C1 D1
run      until 200s
";
    assert!(matches!(reason_of(text, 90_000, "B2"), Reason::OfAbsentMember { .. }));
    let changes = fix_changes(text, 90_000, "B2");
    let starts =
        |c: &Change| matches!(c, Change::Now(c) if matches!(c[0], Command::StartConsumer { .. }));
    let clean = |c: &Change| {
        matches!(c, Change::Instead(others)
            if matches!(others[0].1, Command::StopConsumer { how: StopKind::Clean, .. }))
    };
    assert!(changes.iter().any(starts) && changes.iter().any(clean), "{changes:?}");
}

const BY_HAND: &str = "\
group    billing reads orders fifo
consumer s1 in billing simple
at 3s    p1 sends A1
at 5s    s1 receives invisible-duration 30s
run      until 60s
";

#[test]
fn action_is_tried_at_the_queried_time() {
    for at_ms in [4_500, 15_000] {
        let (session, fact_index) = run_to(BY_HAND, at_ms);
        assert!(session.world().now_ms() < at_ms, "an event stands at {at_ms}");
        let mut world = session.world().clone();
        world.wait_until(at_ms);
        let run = Run { world: &world, ..Run::of(&session, &fact_index) };
        let about = resolve_subject(&run, &["A1"], None).unwrap()[0];
        let a1 = why(&run, about).unwrap();
        let offered = verified_fixes_at(&session, &world, &a1.counterfactuals);
        let now = |c: &Change| matches!(c, Change::Now(_));
        let tried = offered.iter().find(|(one, _)| now(&one.change)).map(|(_, tried)| tried);
        assert_eq!(tried.and_then(|t| t.with_ms), Some(at_ms), "{offered:?}");
    }
}

#[test]
fn baseline_effect_comes_after_the_queried_time() {
    let push = "\
group    billing reads orders fifo, handles in 300ms, retry-max-times 2
consumer c1 in billing grpc push
at 4s    A2 fails twice
at 5s    p1 sends A1 A2 B1
run      until 60s
";
    let (session, fact_index) = run_to(push, 5_500);
    let b1 = explain(&session, &fact_index, "B1");
    let offered = verified_fixes(&session, &b1);
    assert!(!offered.is_empty());
    for (one, tried) in offered {
        assert!(tried.without_ms.is_none_or(|ms| ms > 5_500), "{one:?}: {tried:?}");
    }
}

#[test]
fn success_does_not_shorten_a_long_handler() {
    let text = "\
topic    orders FIFO 2 queues
group    billing reads orders fifo, handles in 100ms
producer p1
consumer c1 in billing grpc push
consumer c2 in billing grpc push
at 2s    A1 takes 30s once
at 3s    p1 sends A1 A2 A3
at 5s    c1 vanishes
at 5s    c2 vanishes
run      until 300s
";
    let changes = fix_changes(text, 40_000, "A1");
    let scripts = changes.iter().filter_map(|change| match change {
        Change::From { commands, .. } => match &commands[0] {
            Command::Handle(rule) => Some((rule.outcome, rule.handle_ms)),
            _ => None,
        },
        _ => None,
    });
    assert_eq!(scripts.collect::<Vec<_>>(), [(None, Some(0))], "{changes:?}");
}

#[test]
fn clock_does_not_advance_past_an_event() {
    let (session, _) = run_to(BY_HAND, 4_500);
    let mut world = session.world().clone();
    let now_ms = world.now_ms();
    for at_ms in [0, 5_000, 1_000_000] {
        world.wait_until(at_ms);
        assert_eq!(world.now_ms(), now_ms);
    }
}

/// A manual receive at a time without events. An acknowledgement at the same time precedes the
/// response, so it must not be suggested.
#[test]
fn pasted_and_immediate_fixes_match_the_prediction() {
    let scenario = BY_HAND.replace("at 5s    s1 receives invisible-duration 30s\n", "");
    let at_ms = 15_749;
    let (mut session, fact_index) = run_to(&scenario, at_ms);
    assert!(session.world().now_ms() < at_ms);
    let mut world = session.world().clone();
    world.wait_until(at_ms);
    let run = Run { world: &world, ..Run::of(&session, &fact_index) };
    let about = resolve_subject(&run, &["A1"], None).unwrap()[0];
    let a1 = why(&run, about).unwrap();
    let offered = verified_fixes_at(&session, &world, &a1.counterfactuals);
    let [(one, tried)] = &offered[..] else { panic!("{offered:?}") };
    let Change::Now(commands) = &one.change else { panic!("{one:?}") };
    let [Command::Pop(PopCommand::Receive { .. })] = &commands[..] else { panic!("{commands:?}") };
    assert_eq!(tried.with_ms, Some(at_ms));
    for locale in Locale::ALL {
        let formatted = Speaker { world: &world, locale }.effect(one, tried);
        assert!(
            formatted.contains(locale.pick("receives A1 at 00:15.749", "00:15.749 收到 A1")),
            "{formatted}"
        );
    }
    let beside = with_change(&session, &one.change, at_ms);
    session.inject_at(at_ms, commands[0].clone());
    let pasted = format!(
        "{scenario}at {at_ms}ms s1 receives max-message-num 32, invisible-duration 30s, await-duration 5s\n"
    );
    let (pasted, _) = run_to(&pasted, 60_000);
    for mut run in [session, beside, pasted] {
        run.run_until(60_000);
        let facts = run.facts().iter();
        let is = |f: &Fact| matches!(f, Fact::Pop(PopFact::Received { .. }));
        let received: Vec<_> = facts.filter(|r| is(&r.fact)).map(|r| r.at_ms).collect();
        assert_eq!(received, [at_ms]);
    }
}

/// The broker checks its disk every 10 s and delivers no delayed message while it is too full.
const DISK: &str = "\
topic orders DELAY 1 queue
series A without message-group
group billing reads orders concurrent, handles in 100ms
producer p1
consumer c1 in billing
at 52s p1 sends A1, delay level 3
at 52.5s disk 92% full
run until 109s
";

/// c1 is gone; c2's rebalance takes the queue when the lease expires.
const ROUND: &str = "\
series A message-group order-1
group billing reads orders orderly, handles in 100ms
consumer c1 in billing
consumer c2 in billing
at 10s c1 crashes
at 12s p1 sends A1 A2
run until 200s
";

fn session(program: &Program) -> Session {
    Session::new(program.seed, program.model.clone(), program.journal())
}

/// Time at which a message is first handled after a given event.
fn next_at(run: &mut Session, label: &str, until_ms: Ms) -> Option<Ms> {
    run.run_until(until_ms);
    handled_at(run, label)
}

#[test]
fn fix_within_an_instant_matches_its_line() {
    let mut seen = 0;
    let hang = ROUND.replace("crashes", "hangs");
    for (text, label) in [(DISK, "A1"), (ROUND, "A1"), (&hang, "A1")] {
        let program = load(&fifo(text)).unwrap();
        let mut run = session(&program);
        while run.step() && run.world().now_ms() < 70_000 {
            let fact_index = FactIndex::of(run.facts());
            let looked = Run::of(&run, &fact_index);
            let inside = run.next_event_at() == Some(run.world().now_ms());
            let Ok(about) = resolve_subject(&looked, &[label], None) else { continue };
            if !inside || handled_at(&run, label).is_some() {
                continue;
            }
            let explanation = why(&looked, about[0]).unwrap();
            let line_ms = run.world().line_ms();
            assert_eq!(line_ms, run.world().now_ms() + 1);
            for (one, reported) in verified_fixes(&run, &explanation) {
                let Change::Now(commands) = &one.change else { continue };
                let mut journal = program.journal();
                journal.extend(commands.iter().map(|c| (line_ms, c.clone())));
                let mut pasted = Session::new(program.seed, program.model.clone(), journal);
                let mut beside = with_change(&run, &one.change, run.world().now_ms());
                let until_ms = reported.with_ms.unwrap();
                for other in [&mut pasted, &mut beside] {
                    let got = next_at(other, label, until_ms);
                    assert_eq!(got, reported.with_ms, "{text}at {line_ms}: {one:?}");
                }
                seen += 1;
            }
        }
    }
    assert!(seen > 10, "only {seen} offers within an instant");
}

/// A scenario command at the same time runs before the inserted line, as it does in the text.
#[test]
fn scenario_commands_precede_an_inserted_line_of_the_same_time() {
    let text = ROUND.replace("run until", "at 20.001s c2 crashes\nrun until");
    let program = load(&fifo(&text)).unwrap();
    let mut run = session(&program);
    run.run_until(20_000);
    let joins =
        Command::StartConsumer { name: "c2".into(), group: "billing".into(), threads: None };
    let change = Change::Now(vec![joins]);
    let mut beside = with_change(&run, &change, 20_001);
    beside.run_until(30_000);
    let refused = beside.facts().iter().any(|r| matches!(r.fact, Fact::CommandRefused { .. }));
    let started = beside.facts().iter().filter(|r| matches!(r.fact, Fact::ConsumerStarted { .. }));
    assert!(!refused, "c2 is told to start before it has crashed");
    assert_eq!(started.count(), 3);
}
