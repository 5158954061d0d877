//! Generated systems with faults and default settings: a pass is final, every interface has the same
//! view of the order, and each stated limit lies where it is said to.

use std::collections::BTreeMap;

use fastrand::Rng;
use lockstep_analysis::guarantee::{Promise, verdicts as guarantees};
use lockstep_analysis::index::FactIndex;
use lockstep_analysis::order::{Harm, Limit, OrderVerdict, WeakLinks, cross_limit};
use lockstep_analysis::summary::{Figures, Summary};
use lockstep_scenario::{Evidence, State, evaluate, load, play, warnings};
use lockstep_sim::monitor::guarantee::Guarantee;
use lockstep_sim::session::Session;

use super::generated::System;
use super::limits::has_crossed;
use super::{run, verdicts};
use crate::support::sample::{sample, share};

const SYSTEMS: u64 = 200;
const EXPECTATIONS: &str = "expect order kept
expect every message handled
expect every message handled once
expect no message dead-lettered
expect one owner per queue
";

/// Returns a generated system with a retry limit or a fault, or both.
fn faulty(seed: u64) -> String {
    let rng = &mut Rng::with_seed(!seed);
    let system = System::generate(seed);
    let limit = if system.is_grpc { "retry-max-times" } else { "max-reconsume-times" };
    let first = system.first_label();
    let at_s = rng.u32(4..30);

    let mut source = system.open_source();
    if rng.bool() {
        source += &format!("at 0s billing {limit} {}\n", rng.u8(..6));
    }
    source += &match rng.u8(..8) {
        0 => format!("at 0s {first} fails {} times\n", rng.u8(1..8)),
        1 => format!("at 0s {first} takes {}s once\n", rng.u8(1..70)),
        2 => format!("at {at_s}s broker crashes\nat {}s broker starts\n", at_s + rng.u32(3..40)),
        3 => format!("at {at_s}s orders 5 queues\n"),
        _ => String::new(),
    };
    source
}

fn figures(session: &Session) -> Figures {
    Summary::of(session, &FactIndex::of(session.facts()), session.world().now_ms()).total()
}

/// Returns for each expectation whether it holds, and whether `check` passes it.
fn results(source: &str) -> Vec<(bool, bool)> {
    let program = load(source).unwrap();
    let session = play(&program);
    let evidence = Evidence::of(&session, program.until_ms, true);
    let warnings = warnings(source, Some(&evidence));

    let result = |expectation: &lockstep_scenario::Expectation| {
        let holds = evaluate(&expectation.condition, &evidence).state == State::Holds;
        let is_tested = warnings.iter().all(|one| one.span.line != expectation.span.line);
        (holds, holds && is_tested)
    };
    program.expectations.iter().map(result).collect()
}

#[test]
fn ten_more_minutes_turn_no_pass_into_a_failure() {
    let mut passes = 0;
    for seed in 0..SYSTEMS {
        let source = faulty(seed) + EXPECTATIONS;
        let longer = format!("{source}run until {}ms\n", load(&source).unwrap().until_ms + 600_000);

        for ((_, passed), (holds, _)) in results(&source).into_iter().zip(results(&longer)) {
            assert!(holds || !passed, "seed {seed}:\n{source}");
            passes += u64::from(passed);
        }
    }
    assert!((3 * SYSTEMS..5 * SYSTEMS).contains(&passes), "{passes}");
}

#[test]
fn every_interface_has_the_same_view_of_the_order() {
    let mut counts: BTreeMap<&str, u64> = BTreeMap::new();
    for seed in 0..SYSTEMS {
        let source = faulty(seed) + EXPECTATIONS;
        let session = run(&source);
        let order = verdicts(&source).remove(0);
        *counts.entry(order.verdict.code()).or_default() += 1;

        // `check`, `summary` and `diagnose`.
        let is_broken = order.verdict == OrderVerdict::Broken;
        assert_eq!(!results(&source)[0].0, is_broken, "seed {seed}:\n{source}");
        assert_eq!(!figures(&session).disorder.is_empty(), is_broken, "seed {seed}:\n{source}");

        // `--guarantees`, embeds and comparisons.
        let all = guarantees(&session);
        let listed = all.iter().find(|one| one.guarantee == Guarantee::OrderHandled).unwrap();
        let has_tick = listed.promise == Promise::Given && listed.breaches == 0;
        if order.verdict != OrderVerdict::NotChecked {
            assert_eq!(
                has_tick,
                order.verdict == OrderVerdict::Guaranteed,
                "seed {seed}:\n{source}"
            );
        }

        // The dice of the diagram mark links, and a resize is none.
        let has_die = !WeakLinks::all(&session)[0].flaws.is_empty();
        assert!(!(has_die && has_tick), "seed {seed}:\n{source}");
        let has_weak_link = order.counterexample.is_some_and(|one| one.flaw.kind.link().is_some());
        assert!(has_die || !has_weak_link, "seed {seed}:\n{source}");
    }

    for code in ["broken", "guaranteed", "only-this-time", "not-guaranteed"] {
        assert!(counts.get(code) >= Some(&5), "{counts:?}");
    }
}

/// Returns the statements that stay just inside a limit with the messages Z1 and Z2, and those that
/// cross it. An operation has only the first, because [`cross_limit`] does the second.
fn probes(limit: &Limit) -> (String, Option<String>) {
    let sends = "at 10m p1 sends Z1\nat 13m p1 sends Z2";
    match limit {
        Limit::CallTime { invisible_ms } => {
            let takes = |ms| format!("at 9m Z1 takes {ms}ms once\n{sends}");
            (takes(invisible_ms - 250), Some(takes(invisible_ms + 250)))
        }
        Limit::Failures { count, harm } => {
            // The room for retry pauses depends on the other calls of a receive.
            let failing = |count| format!("at 9m Z1 {}\n{sends}", fails(count));
            (failing(count - 1), (*harm == Harm::Skipped).then(|| failing(*count)))
        }
        Limit::Outage { broker } => {
            (format!("{sends}\nat 11m {broker} crashes\nat 690s {broker} starts"), None)
        }
        Limit::Resize { topic } => (format!("{sends}\nat 11m {topic} 7 queues"), None),
    }
}

fn fails(count: u32) -> String {
    match count {
        1 => "fails once".to_owned(),
        2 => "fails twice".to_owned(),
        _ => format!("fails {count} times"),
    }
}

#[test]
fn each_limit_holds_just_inside_and_breaks_just_outside() {
    let mut counts: BTreeMap<&str, u64> = BTreeMap::new();
    for seed in sample(0..SYSTEMS / 2) {
        let second_broker = if seed % 4 == 0 { "add broker b2\n" } else { "" };
        let source = faulty(seed) + second_broker;
        let session = run(&source);
        let duplicates = figures(&session).duplicates;

        for limit in verdicts(&source).remove(0).limits {
            *counts.entry(limit.code()).or_default() += 1;
            let with = |lines: &str| format!("{source}{lines}\nexpect Z1 Z2 handled once\n");
            let (inside, outside) = probes(&limit);

            let inside = with(&inside);
            let is_whole = results(&inside)[0].1 && figures(&run(&inside)).duplicates == duplicates;
            assert!(is_whole && !has_crossed(&inside), "seed {seed}, {limit:?}:\n{inside}");

            if let Some(outside) = outside.map(|lines| with(&lines)) {
                assert!(has_crossed(&outside), "seed {seed}, {limit:?}:\n{outside}");
            }
            let playback = cross_limit(&session, &source, "billing", limit.code());
            let playback = playback.unwrap_or_else(|| panic!("seed {seed}, {limit:?}:\n{source}"));

            if let Limit::Failures { count, .. } = limit {
                let [inside, outside] = [count - 1, count].map(fails);
                assert!(playback.source.contains(&outside), "{}", playback.source);
                assert!(has_crossed(&playback.source), "{}", playback.source);

                let inside = playback.source.replace(&outside, &inside);
                assert!(!has_crossed(&inside), "seed {seed}, {limit:?}:\n{inside}");
            }
        }
    }

    for code in ["call-time", "failures", "outage", "resize"] {
        assert!(counts.get(code) >= Some(&share(3).max(1)), "{counts:?}");
    }
}
