//! When two messages of one key land in different queues, only a change between their sends is
//! reported as the cause.

use lockstep_analysis::diagnose::Cause;
use lockstep_analysis::guarantee::{Missing, Promise, verdicts};
use lockstep_analysis::violation::RootCause;
use lockstep_sim::monitor::guarantee::Guarantee;

use crate::analysis::helpers::Repairs as _;
use crate::analysis::helpers::{find, findings, played, with};

const TWO: &str = "\
topic orders FIFO 4 queues
series A message-group order-1001
add broker b2
producer p1 to orders selects by hash
producer p2 to orders
group billing reads orders orderly, handles in 200ms
consumer c1 in billing
at 3s p1 sends A1
at 4s p2 sends A2
at 5s p1 sends A3 A5
at 5s p2 sends A4 A6
run until 20s
";

/// The root cause of the order violation, and whether a fix preserves the order.
fn root_cause(text: &str) -> RootCause {
    let predicate = |p: &Cause| matches!(p, Cause::Broken { .. } | Cause::SeveralProducers { .. });
    let found = findings(text).into_iter().filter(|f| predicate(&f.cause));
    let mut root_causes = found.filter_map(|f| match f.cause {
        Cause::Broken { root_cause, .. } => Some(root_cause),
        _ => None,
    });
    root_causes.next().unwrap_or_else(|| panic!("{text}{:?}", findings(text)))
}

#[test]
fn broker_added_before_the_first_send_is_not_a_cause() {
    let conf = TWO.replace("producer p1", "order-conf of orders is broker:4;b2:4\nproducer p1");
    for text in [TWO, &conf, &TWO.replace("add broker b2\n", "")] {
        assert!(matches!(root_cause(text), RootCause::DifferentChoice { .. }), "{text}");
    }
    let found = find(TWO, |f| {
        matches!(f.cause, Cause::Broken { root_cause: RootCause::DifferentChoice { .. }, .. })
    });
    let [repair] = &found.repairs()[..] else { panic!("{found:?}") };
    assert!(with(TWO, repair).violations().is_empty());
}

#[test]
fn broker_added_between_two_sends_is_the_cause() {
    let text = "\
topic orders FIFO 4 queues
producer p1 to orders selects by hash
group billing reads orders orderly, handles in 3s
consumer c1 in billing
at 3s p1 sends A1 B1 C1 D1
at 4s add broker b2
at 40s p1 sends A2 B2 C2 D2
run until 60s
";
    let session = played(text);
    let stored = verdicts(&session).into_iter().find(|v| v.guarantee == Guarantee::OrderStored);
    let stored = stored.unwrap();
    assert!(stored.breaches > 0);
    assert!(matches!(stored.promise, Promise::NotGiven(Missing::FixedQueues(_))), "{stored:?}");
}

#[test]
fn queue_count_fix_works_with_two_brokers_from_the_start() {
    let text = "\
topic orders 8 queues
add broker b2
producer p1 to orders selects by modulo
group billing reads orders orderly, handles in 100ms
consumer c1 in billing
at 3s p1 sends A1..A4 key 16 every 100ms
run until 20s
";
    for verdict in verdicts(&played(text)) {
        let fixed = matches!(verdict.promise, Promise::NotGiven(Missing::FixedQueues(_)));
        assert!(!fixed, "{verdict:?}");
    }
}
