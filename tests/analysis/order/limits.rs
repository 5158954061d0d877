//! The limits of a guarantee: designs that are too near one, runs that have crossed one, and the
//! scenarios that play them.

use lockstep_analysis::order::{FlawKind, Harm, Limit, OrderVerdict, cross_limit};
use lockstep_i18n::Locale;
use lockstep_i18n::order::OrderWords;

use super::{run, verdicts};
use crate::support::texts;

const CLASSIC: &str = "topic orders FIFO 2 queues
group billing reads orders orderly, handles in 100ms
consumer c1 in billing
producer p1 selects by hash
at 3s p1 sends A1 A2 A3
";
const PUSH: &str = "topic orders FIFO 1 queue
group billing reads orders fifo, handles in 100ms
consumer c1 in billing grpc push
consumer c2 in billing grpc push
producer p1
at 3s p1 sends A1 A2 A3
";

fn simple(call: &str) -> String {
    PUSH.replace("100ms", call).replace("grpc push", "simple in a loop, max-message-num 1")
}

fn resize() -> Limit {
    Limit::Resize { topic: "orders".into() }
}

#[test]
fn a_guarantee_states_its_limits_nearest_first() {
    let skips = |count| Limit::Failures { count, harm: Harm::Skipped };
    let call = |invisible_ms| Limit::CallTime { invisible_ms };
    let outage = Limit::Outage { broker: "b2".into() };

    let cases = [
        (CLASSIC.to_owned(), vec![resize()]),
        (CLASSIC.replace("by hash", "queue 0"), vec![]),
        (CLASSIC.replace("100ms", "100ms, max-reconsume-times 3"), vec![skips(4), resize()]),
        (
            CLASSIC.replace("100ms", "100ms, max-reconsume-times 0, max-attempts 3"),
            vec![skips(3), resize()],
        ),
        (format!("add broker b2\n{CLASSIC}"), vec![outage, resize()]),
        (
            PUSH.to_owned(),
            vec![Limit::Failures { count: 5, harm: Harm::Repeated }, call(60_000), resize()],
        ),
        (format!("model 5.5\n{PUSH}"), vec![skips(17), resize()]),
        (simple("100ms"), vec![skips(17), call(15_000), resize()]),
        (simple("10s"), vec![call(15_000), skips(17), resize()]),
    ];

    for (source, limits) in cases {
        let order = verdicts(&source).remove(0);
        assert_eq!((order.verdict, order.limits), (OrderVerdict::Guaranteed, limits), "{source}");
    }
}

#[test]
fn a_design_at_its_limit_works_only_this_time() {
    let cases = [
        (
            CLASSIC.replace("100ms", "100ms, max-reconsume-times 0"),
            FlawKind::NoRetry,
            "A1 fails once",
        ),
        (PUSH.replace("100ms", "100ms, retry-max-times 0"), FlawKind::NoRetry, "A1 fails once"),
        (
            PUSH.replace("100ms", "100ms, retry-policy customized 2m"),
            FlawKind::ShortInvisibleTime,
            "A1 fails once",
        ),
        (simple("14.9s"), FlawKind::ShortInvisibleTime, "processing A1 takes 15.5 s"),
        (simple("12s"), FlawKind::ShortInvisibleTime, "processing A1 takes 15.5 s"),
    ];

    for (source, kind, variation) in cases {
        let order = verdicts(&source).remove(0);
        assert_eq!((order.verdict, order.flaws[0].kind), (OrderVerdict::OnlyThisTime, kind));

        let found = order.counterexample.unwrap();
        assert_eq!(OrderWords(Locale::En).variation(&found.variation), variation);
        assert!(has_crossed(&found.source), "{}", found.source);
    }
    assert_eq!(verdicts(&simple("11.5s"))[0].verdict, OrderVerdict::Guaranteed);
}

/// Whether a run has disorder, a dead letter or an expired invisible time.
pub(super) fn has_crossed(source: &str) -> bool {
    let order = verdicts(source).remove(0);
    let is_crossed = |kind| matches!(kind, FlawKind::DeadLetter | FlawKind::ExpiredInvisibleTime);
    order.verdict == OrderVerdict::Broken || order.flaws.iter().any(|flaw| is_crossed(flaw.kind))
}

#[test]
fn a_run_that_has_crossed_a_limit_is_not_guaranteed() {
    let limited = CLASSIC.replace("100ms", "100ms, max-reconsume-times 3");
    let cases = [
        (format!("{limited}at 1s A1 fails always"), FlawKind::DeadLetter),
        (format!("{PUSH}at 1s A1 fails 5 times\nrun until 30m"), FlawKind::ExpiredInvisibleTime),
        (
            // The message returns to the same consumer, whose ack the proxy then accepts.
            format!("{PUSH}at 1s A1 takes 61s once\nrun until 5m"),
            FlawKind::ExpiredInvisibleTime,
        ),
        (
            format!("{}at 1s A1 takes 5m\nrun until 1m", simple("1s")),
            FlawKind::ExpiredInvisibleTime,
        ),
    ];

    for (source, kind) in cases {
        let order = verdicts(&source).remove(0);
        assert_eq!((order.verdict, order.flaws[0].kind), (OrderVerdict::NotGuaranteed, kind));
        assert!(!order.is_lucky() && order.limits.is_empty(), "{source}");
    }
}

#[test]
fn each_limit_of_a_correct_design_can_be_played() {
    let mut unplayable = Vec::new();
    for (name, source) in texts("tests/data/order") {
        let session = run(&source);
        for order in verdicts(&source) {
            for limit in &order.limits {
                match cross_limit(&session, &source, &order.group, limit.code()) {
                    Some(playback) => {
                        let verdict = verdicts(&playback.source)[0].verdict;
                        assert_ne!(verdict, OrderVerdict::Guaranteed, "{}", playback.source);
                    }
                    None => unplayable.push(format!("{name}: {limit:?}")),
                }
            }
        }
    }
    assert_eq!(unplayable, Vec::<String>::new());
}
