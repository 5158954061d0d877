//! Consumer state that a broker loses in a crash. An acknowledged message stays acknowledged, is
//! redelivered, or blocks its queue through stale records, and is reported accordingly.

use lockstep_analysis::diagnose::Diagnosis;
use lockstep_analysis::diagnose::{Cause, Held};
use lockstep_analysis::explain::{Longer, Reason};
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::Fact;

use crate::analysis::helpers::Repairs as _;
use crate::analysis::helpers::{at, commands, find, findings, has_cause, reason_at, with};

/// c2 is 30 ms from the broker, so its offset update arrives after the restart and after c1's lock.
const CLASSIC: &str = "\
topic orders FIFO 2 queues
producer p1 to orders selects queue 1
group billing reads orders orderly, handles in 3s
consumer c1 in billing
consumer c2 in billing
latency from c2 to broker 30ms
at 3s p1 sends A1..A10 every 300ms
at 20s broker crashes
at 23s broker starts
run until 60s
";

#[test]
fn handled_message_is_not_reported_as_undelivered_after_an_offset_rollback() {
    for msg in ["A3", "A5", "A6"] {
        for at_ms in [22_000, 23_200, 24_000, 59_000] {
            assert_eq!(reason_at(CLASSIC, at_ms, msg), Reason::Done, "{msg} at {at_ms}");
        }
    }
    let behind = findings(CLASSIC);
    let behind = behind.iter().find(|f| matches!(f.cause, Cause::BeginsBehind { .. }));
    assert!(behind.is_none(), "{behind:?}");
}

const POP: &str = "\
group billing reads orders fifo, handles in 1500ms
consumer s1 in billing simple in a loop, max-message-num 2, invisible-duration 30s
at 3s p1 sends A1..A30
at 18s broker crashes
at 21s broker starts
run until 100s
";

#[test]
fn ack_lost_in_a_crash_reports_the_crash() {
    let one = at(POP, 25_000, "A10");
    let Some(Reason::BehindInvisible { longer: Longer::Forgotten { .. }, head, .. }) =
        one.1.headline.reason()
    else {
        panic!("{:?}", one.1.headline)
    };
    assert_eq!(one.0.world().shared.label(head).to_string(), "A5");
    assert!(commands(&one).iter().any(|c| matches!(c, Command::StopBroker { .. })));
    assert!(has_cause(
        &one,
        |f| matches!(f, Fact::MessageAcknowledged { msg, .. } if *msg == head)
    ));
    // The offset is past A5 and before A9, so A9 is handled again.
    for (msg, is_done) in [("A5", true), ("A8", true), ("A9", false)] {
        let reason = reason_at(POP, 25_000, msg);
        assert_eq!(reason.is_over(), is_done, "{msg}: {reason:?}");
    }
    assert_eq!(reason_at(POP, 90_000, "A9"), Reason::Done);
    // Without the crash nothing changes.
    let clean = POP.replace("broker crashes", "broker stops");
    let reason = reason_at(&clean, 25_000, "A10");
    assert!(!matches!(reason, Reason::BehindInvisible { longer: Longer::Forgotten { .. }, .. }));
}

#[test]
fn stall_caused_by_stale_records_is_diagnosed() {
    let predicate = |p: &Cause| {
        matches!(p, Cause::Held { by: Held::Forgotten { .. }, waited_ms: 15_000.., .. })
    };
    let found = find(POP, |f| predicate(&f.cause));
    let [repair] = &found.repairs()[..] else { panic!("{found:?}") };
    let after = with(POP, repair);
    let fact_index = lockstep_analysis::index::FactIndex::of(after.facts());
    assert_eq!(Diagnosis::of(&after, &fact_index, 100_000).findings, []);
    // A briefly invisible message causes no stall.
    let short = POP.replace("invisible-duration 30s", "invisible-duration 10s");
    assert!(!findings(&short).iter().any(|f| predicate(&f.cause)));
}
