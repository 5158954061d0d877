//! Queues that no consumer reads, because of queue counts or a dropped subscription.

use lockstep_analysis::diagnose::{Cause, Finding};
use lockstep_analysis::explain::Reason;
use lockstep_sim::protocol::command::Command;

use crate::analysis::helpers::Repairs as _;
use crate::analysis::helpers::{find, findings, left_out, played, scenario};

#[test]
fn removed_queues_are_distinguished_from_excess_write_queues() {
    let taken = scenario("www/lessons/09-6-queues-taken-away.scn");
    let reported = |f: &Finding| match f.cause {
        Cause::WriteAboveRead { removed, .. } => Some(removed),
        _ => None,
    };
    assert_eq!(findings(&taken).iter().find_map(reported), Some(true));
    let wide = "\
topic orders FIFO 4 read queues, 8 write queues
series A message-group order-1
producer p1 selects queue 6
group billing reads orders orderly
consumer c1 in billing
at 3s p1 sends A1..A4
run until 30s
";
    assert_eq!(findings(wide).iter().find_map(reported), Some(false));
}

/// c1 drops its subscription.
const NOTHING: &str = "\
series A message-group order-1
group billing reads orders orderly
consumer c1 in billing
at 20s c1 reads nothing
at 60s p1 sends A1
run until 100s
";

#[test]
fn dropped_subscription_is_diagnosed_and_fixed_by_removing_its_line() {
    let stands =
        |p: &Cause| matches!(p, Cause::Stands { reason: Reason::OfOtherReader { .. }, .. });
    let simple =
        NOTHING.replace("orderly", "fifo").replace("in billing\n", "in billing simple in a loop\n");
    for text in [NOTHING, &simple] {
        let one = find(text, |f| stands(&f.cause));
        let session = played(text);
        let predicate =
            |change| matches!(left_out(&session, change)[..], [Command::Subscribe { .. }]);
        assert!(one.repairs().iter().any(predicate), "{:?}", one.repairs());
    }
}
