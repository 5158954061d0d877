//! Diagnosis of POP consumers: late or lost responses, receive loops and missing acknowledgements.

use lockstep_analysis::diagnose::{Cause, Finding, Held};
use lockstep_analysis::violation::RootCause;
use lockstep_sim::protocol::fact::Fact;

use crate::analysis::helpers::Repairs as _;
use crate::analysis::helpers::{LOST, find, findings, handled_at, has, with};

/// c1 hangs and reads its delivery long after the invisible time has expired.
const READ_LATE: &str = "\
model 5.5
series A message-group order-1
group billing reads orders fifo, handles in 1s
consumer c1 in billing grpc push
at 5s c1 hangs
at 8s p1 sends A1 A2
at 200s c1 resumes
run until 350s
";

#[test]
fn late_read_is_attributed_to_the_hang_not_the_invisible_time() {
    assert!(has(READ_LATE, |p| matches!(p, Cause::Hung { .. })));
    assert!(!has(READ_LATE, |p| matches!(p, Cause::InvisibleTooShort { .. })));
    let short = "\
series A message-group order-1
group billing reads orders fifo, handles in 20s
consumer c1 in billing simple in a loop invisible-duration 10s
at 8s p1 sends A1 A2
run until 60s
";
    assert!(
        has(short, |p| matches!(p, Cause::InvisibleTooShort { .. })),
        "without a standstill it is"
    );
}

#[test]
fn unanswered_receive_is_not_reported_as_refused() {
    assert!(!has(LOST, |p| matches!(p, Cause::Held { by: Held::Refused { .. }, .. })));
    let refused = LOST.replace(
        "at 2900ms lose next 2 receive-answer from proxy to c1",
        "at 2900ms proxy answers receive with TOO_MANY_REQUESTS\nat 60s proxy serves receive",
    );
    assert!(has(&refused, |p| matches!(p, Cause::Held { by: Held::Refused { .. }, .. })));
}

/// A loop gets A2 to A4 in one receive, and A2 fails.
const LOOP: &str = "\
series A message-group order-1
group billing reads orders concurrent, handles in 3s
consumer c1 in billing simple in a loop
at 1s A2 fails once
at 3s p1 sends A1
at 3500ms p1 sends A2 A3 A4
run until 60s
";

#[test]
fn sequential_loop_is_not_reported_as_holding_several_messages() {
    let came_back =
        |p: &Cause| matches!(p, Cause::Broken { root_cause: RootCause::CameBack { .. }, .. });
    assert!(has(LOOP, came_back), "{:?}", findings(LOOP));
    assert!(!has(LOOP, |p| matches!(
        p,
        Cause::Broken { root_cause: RootCause::Application { .. }, .. }
    )));
    let one = find(LOOP, |f| came_back(&f.cause));
    let healed = with(LOOP, &one.repairs()[0]);
    assert!(handled_at(&healed, "A4") > handled_at(&healed, "A3"), "{:?}", one.repairs());
}

#[test]
fn missing_acks_are_diagnosed_after_the_first_receive() {
    let text = "\
group billing reads orders fifo, from first
consumer c1 in billing simple by hand
at 1s p1 sends A1..A3
at 2s c1 receives max-message-num 1, invisible-duration 60s
at 40s c1 receives
run until 50s
";
    let never = |f: &Finding| matches!(f.cause, Cause::NeverAcknowledged { times: 1, .. });
    let found = find(text, never);
    let after = with(text, &found.repairs()[0]);
    let acked = |r: &lockstep_sim::protocol::fact::FactRecord| {
        matches!(r.fact, Fact::MessageAcknowledged { .. })
    };
    assert!(after.facts().iter().any(acked), "{found:?}");
    // An application that acknowledges or extends the invisible time is still working.
    for works in ["at 20s c1 acks A1", "at 20s c1 changes invisible-duration of A1 to 90s"] {
        let text = text.replace("at 40s c1 receives", works);
        assert!(!findings(&text).iter().any(never), "{text}");
    }
}
