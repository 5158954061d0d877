//! No fix violates an order or single ownership that holds without it, and a suggested shutdown
//! wait is long enough.

use crate::analysis::helpers::Repairs as _;
use crate::analysis::helpers::has_two_owners;
use crate::analysis::helpers::{at, find, findings, offered, with};

const JOINS: &str = "\
topic orders FIFO 2 queues
producer p1 to orders selects queue 1
group billing reads orders orderly, handles in 10s
consumer c1 in billing
at 3s p1 sends A1..A4
at 17s c2 joins billing
run until 200s
";

const LEASE: &str = "\
topic orders FIFO 2 queues
producer p1 to orders selects queue 1
group billing reads orders orderly, handles in 8s
consumer c1 in billing
consumer c2 in billing
at 3s p1 sends A1..A20
at 20s c2 crashes
at 100s c3 joins billing
run until 300s
";

#[test]
fn no_fix_introduces_a_violation() {
    for text in [JOINS, LEASE] {
        assert!(
            with(text, &lockstep_analysis::counterfactual::Change::Without(Vec::new()))
                .violations()
                .is_empty()
        );
        for found in findings(text) {
            for change in &found.repairs() {
                assert!(with(text, change).violations().is_empty(), "{text}{change:?}");
            }
        }
    }
    for (text, at_ms, thing) in [(JOINS, 30_000, "A2"), (LEASE, 40_000, "A3")] {
        for one in offered(&at(text, at_ms, thing)) {
            if !one.change.is_now() {
                assert!(with(text, &one.change).violations().is_empty(), "{text}{one:?}");
            }
        }
    }
}

const STOPS: &str = "\
series A message-group order-1001
group billing reads orders orderly
consumer c1 in billing
consumer c2 in billing
at 2s A1 takes 400s once
at 3s p1 sends A1 A2
at 30s c1 stops
run until 600s
";

#[test]
fn suggested_shutdown_wait_covers_the_running_call() {
    // The same applies when a wait is configured but too short.
    for text in
        [STOPS.to_owned(), STOPS.replace("at 2s", "at 0 billing await-termination 1m\nat 2s")]
    {
        let two = find(&text, has_two_owners);
        let [repair] = &two.repairs()[..] else { panic!("{two:?}") };
        assert!(with(&text, repair).violations().is_empty(), "{repair:?}");
    }
    // A minute is enough for a call with a minute left.
    let short = STOPS.replace("400s", "70s");
    let two = find(&short, has_two_owners);
    assert!(format!("{:?}", two.repairs()).contains("AwaitTerminationMs(60000)"), "{two:?}");
}

/// Waiting for the listener at shutdown would keep c1 running until after its restart.
#[test]
fn no_fix_gets_a_later_statement_rejected() {
    let text = "topic orders FIFO 2 queues\ngroup billing reads orders orderly, handles in 300ms\n\
                producer p1\nconsumer c1 in billing\nat 3s p1 sends A1 A2 A3, every 200ms\n\
                at 3s A2 takes 1m2s once\nat 4s c1 stops\nat 23s c1 starts\nrun until 3m\n";
    let found = findings(text);
    assert!(found.iter().any(has_two_owners));
    for change in found.iter().flat_map(|finding| finding.repairs()) {
        assert!(with(text, &change).world().shared.refusals.is_empty(), "{change:?}");
    }
}

#[test]
fn no_fix_lets_the_locks_of_healthy_consumers_expire() {
    let text = LEASE.replace("in 8s", "in 1s").replace("at 20s", "at 4s");
    let fixes = format!("{:?}", offered(&at(&text, 40_000, "A3")));
    assert!(fixes.contains("Clean") && !fixes.contains("lockMaxLiveTime"), "{fixes}");
}
