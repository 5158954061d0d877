//! Delayed messages that are stranded by a shorter level table or late because the broker is down.

use lockstep_analysis::counterfactual::Change;
use lockstep_analysis::diagnose::{Cause, Diagnosis, Held};
use lockstep_analysis::explain::{
    Bound, Headline, LevelState, Reason, ResolveError, Rule, Run, resolve_subject,
};
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::Fact;

use crate::analysis::helpers::Repairs as _;
use crate::analysis::helpers::{
    at, explain, find, fix_changes, handled_at, has_cause, now, offered, played, reason_of, run_to,
    with,
};

/// A4 waits at level 4 and A1 at level 1 when the broker restarts with two levels.
const SHRUNK: &str = "\
topic    orders NORMAL 1 queue
group    billing reads orders orderly, handles in 10ms
producer p1 selects by hash
consumer c1 in billing
at 3s    p1 sends A4 A5, delay level 4
at 3s    p1 sends A1, delay level 1
at 4s    delay-levels 1s 5s
at 5s    broker stops
at 6s    broker starts
run      until 200s
";

#[test]
fn shorter_level_table_strands_messages() {
    for at_ms in [7_000, 60_000, 190_000] {
        let formatted = reason_of(SHRUNK, at_ms, "A5");
        assert!(
            matches!(formatted, Reason::Stranded { level: 4, levels: 2, bound: Bound::Queue, .. }),
            "{formatted:?}"
        );
    }
    // While the broker still runs with the old table, nothing is stranded.
    assert!(matches!(reason_of(SHRUNK, 4_500, "A5"), Reason::Scheduled { level: 4, .. }));
    assert_eq!(reason_of(SHRUNK, 60_000, "A1"), Reason::Done);
    let (session, fact_index) = run_to(SHRUNK, 60_000);
    let a4 = explain(&session, &fact_index, "A4");
    assert_eq!(a4.rule, Rule::LevelTable);
    let shrinks = |f: u32| {
        session
            .journal()
            .get(f as usize)
            .is_some_and(|(_, c)| matches!(c, Command::SetDelayLevels { .. }))
    };
    assert!(a4.causes.iter().any(|c| c.command.is_some_and(shrinks)), "{:?}", a4.causes);
    let level = explain(&session, &fact_index, "level 4");
    let Headline::Level { state: LevelState::Gone { waiting: 2, levels: 2, .. }, .. } =
        level.headline
    else {
        panic!("{:?}", level.headline)
    };
    assert_eq!(level.rule, Rule::LevelTable);
    let run = Run::of(&session, &fact_index);
    assert!(matches!(
        resolve_subject(&run, &["level", "3"], None),
        Err(ResolveError::Beyond { most: 2, .. })
    ));
}

#[test]
fn restoring_the_level_delivers_stranded_messages() {
    for thing in ["A4", "A5", "level 4"] {
        let changes = fix_changes(SHRUNK, 60_000, thing);
        let restart = |c: &Change| matches!(c, Change::Now(c) if matches!(c[..], [Command::SetDelayLevels { .. }, Command::StopBroker { .. }, Command::StartBroker { .. }]));
        assert!(changes.iter().any(restart), "{thing}: {changes:?}");
        assert!(changes.iter().any(|c| matches!(c, Change::Without(_))), "{thing}: {changes:?}");
    }
}

#[test]
fn a_stranded_message_is_diagnosed() {
    let (session, fact_index) = run_to(SHRUNK, 200_000);
    let findings = Diagnosis::of(&session, &fact_index, 200_000).findings;
    let stands = |p: &Cause| matches!(p, Cause::Stands { reason: Reason::Stranded { .. }, .. });
    let one = findings.iter().find(|f| stands(&f.cause)).unwrap_or_else(|| panic!("{findings:?}"));
    assert!(!one.repairs().is_empty() && !one.evidence.is_empty(), "{one:?}");
}

/// A1 is due at 13 s, while its broker is down.
const DOWN: &str = "\
topic orders DELAY 1 queue
series A without message-group
producer p1
group billing reads orders concurrent, handles in 1s
consumer c1 in billing
at 3s p1 sends A1 DELAYED
at 5s broker crashes
at 200s broker starts
run until 300s
";

/// The scenario with a delay level and with the timer wheel.
fn both() -> [String; 2] {
    ["delay level 3", "delay 10s"].map(|how| DOWN.replace("DELAYED", how))
}

#[test]
fn due_message_waits_for_a_broker_that_is_down() {
    for text in both() {
        for at_ms in [8_000, 60_000] {
            let one = at(&text, at_ms, "A1");
            let reported = one.1.headline.reason().unwrap();
            assert!(matches!(reported, Reason::BrokerDown { .. }), "{text}{reported:?}");
            assert_eq!(one.1.rule, Rule::BrokerRuns);
            assert!(has_cause(&one, |f| matches!(f, Fact::CommandApplied { .. })));
            assert!(has_cause(&one, |f| matches!(f, Fact::MessageScheduled { .. })));
            let offers = offered(&one);
            assert!(now(&offers, |c| matches!(c, Command::StartBroker { .. })), "{offers:?}");
        }
        let running = at(&text, 4_000, "A1").1.headline.reason().unwrap();
        assert!(matches!(running, Reason::Scheduled { .. } | Reason::Wheel { .. }), "{running:?}");
    }
}

#[test]
fn broker_outage_that_delays_delivery_is_diagnosed() {
    for text in both() {
        let one = find(&text, |f| {
            matches!(f.cause, Cause::Held { by: Held::Down { .. }, waited_ms: 180_000.., .. })
        });
        let late = handled_at(&played(&text), "A1").unwrap();
        assert!(!one.repairs().is_empty());
        for change in &one.repairs() {
            assert!(handled_at(&with(&text, change), "A1").unwrap() < late, "{change:?}");
        }
    }
}
