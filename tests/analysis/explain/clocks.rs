//! Times in explanations are simulation times, even when the broker's clock has been changed.

use lockstep_analysis::explain::{Explanation, Headline, LockState, Run};
use lockstep_i18n::Locale;
use lockstep_i18n::sentence::Speaker;
use lockstep_scenario::{load, play};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::session::Session;

use crate::analysis::helpers::{at, explain, run_to};

/// The broker's clock is an hour ahead while it stores, schedules and delivers messages.
const AHEAD: &str = "\
topic    orders NORMAL 2 queues
group    billing reads orders orderly, handles in 10ms
group    audit reads orders fifo, handles in 10ms
producer p1 selects by hash
consumer c1 in billing
consumer c2 in audit grpc push
at 3s    clock of broker 1h ahead
at 5s    p1 sends A1, delay level 4
at 5s    p1 sends A2 A5
at 5s    p1 sends A3, delay 20s
at 5s    A5 fails always
at 30s   clock of broker 2h ahead
at 31s   p1 sends A4, delay level 3
run      until 60s
";

#[test]
fn explanations_do_not_use_the_broker_clock() {
    let things =
        ["A1", "A2", "A3", "A4", "A5", "q0", "q1", "lock q0", "level 3", "level 4", "c1", "c2"];
    for at_ms in [20_000, 28_000, 32_000, 50_000] {
        let (session, fact_index) = run_to(AHEAD, at_ms);
        let run = Run::of(&session, &fact_index);
        for thing in things {
            let Some(about) =
                lockstep_analysis::explain::resolve_subject(&run, &[thing], None).ok()
            else {
                continue;
            };
            assert!(!about.is_empty());
            let explanation = explain(&session, &fact_index, thing);
            for locale in Locale::ALL {
                let speaker = Speaker { world: session.world(), locale };
                for line in speaker.explanation(&session, &run, &explanation, &|_| None, i64::MAX) {
                    let hours = line.contains("1:00:") || line.contains("2:00:");
                    assert!(!hours, "{thing} at {at_ms}: {line}");
                }
            }
        }
    }
}

#[test]
fn facts_do_not_use_the_broker_clock() {
    let session = play(&load(AHEAD).unwrap());
    for record in session.facts() {
        for locale in Locale::ALL {
            let formatted = Speaker { world: session.world(), locale }.dated(&session, record);
            assert!(!formatted.contains("1:00:") && !formatted.contains("2:00:"), "{formatted}");
        }
    }
}

/// The lease of c1 expires only because of the broker's clock.
const LEASE_AHEAD: &str = "\
series A message-group order-1
group billing reads orders orderly
consumer c1 in billing
at 3s p1 sends A1
at 30s clock of broker 90s ahead
run until 60s
";

fn since_ms((_, one): &(Session, Explanation)) -> Ms {
    match one.headline {
        Headline::Lock { state: LockState::Expired { since_ms, .. }, .. } => since_ms,
        other => panic!("{other:?}"),
    }
}

#[test]
fn lease_ended_by_a_clock_change_expires_at_the_change() {
    let reported = at(LEASE_AHEAD, 35_000, "lock q0");
    assert_eq!(since_ms(&reported), 30_000);
    let set = reported.1.causes.iter().any(|cause| {
        matches!(reported.0.facts()[cause.fact as usize].fact, Fact::ClockJumped { .. })
    });
    assert!(set, "{:?}", reported.1.causes);
}

#[test]
fn lease_expired_before_a_clock_change_keeps_its_expiry() {
    // The lock is renewed at 1 s, so the lease expires at 61 s.
    let text = LEASE_AHEAD
        .replace("at 30s clock", "at 90s clock")
        .replace("at 3s p1", "at 2s c1 hangs\nat 3s p1")
        .replace("until 60s", "until 120s");
    assert_eq!(since_ms(&at(&text, 95_000, "lock q0")), 61_000);
    let twice = LEASE_AHEAD.replace("90s ahead", "40s ahead\nat 35s clock of broker 90s ahead");
    assert_eq!(since_ms(&at(&twice, 38_000, "lock q0")), 35_000);
}
