//! Scenarios and helpers used by several test files.

use lockstep_analysis::diagnose::{Cause, Diagnosis, Finding};
use lockstep_analysis::index::FactIndex;
use lockstep_scenario::{Program, play};
use lockstep_sim::session::Session;

use crate::analysis::helpers::findings;

/// c1 hangs permanently while handling A5; c2 takes the queue when the lease expires.
pub(crate) const HANGS: &str = "\
series A message-group order-1
group billing reads orders orderly, handles in 1s
consumer c1 in billing
consumer c2 in billing
at 3s p1 sends A1..A20
at 8s c1 hangs
run until 200s
";

/// One thread, which A occupies for a minute at a time.
pub(crate) const STARVED: &str = "\
topic orders FIFO 4 queues
series A message-group order-1001
series B message-group order-1003
producer p1 selects by hash
group billing reads orders orderly, threads 1, handles in 1s
consumer c1 in billing
at 3s p1 sends A1..A100
at 4s p1 sends B1
run until 200s
";

/// c2 stops, then c1 crashes, which leaves the group without members.
pub(crate) const ALL_LEAVE: &str = "\
topic orders FIFO 2 queues
series A message-group order-1001
producer p1 selects by hash
group billing reads orders orderly, suspend 30s
consumer c1 in billing
consumer c2 in billing
at 3s p1 sends A1
at 5s c2 stops
at 6s c1 crashes
at 7s p1 sends A2
run until 30s
";

/// Whether the diagnosis of `text` contains a matching problem.
pub(crate) fn has(text: &str, predicate: impl Fn(&Cause) -> bool) -> bool {
    findings(text).iter().any(|f| predicate(&f.cause))
}

/// Plays and diagnoses a program.
pub(crate) fn diagnosed(program: &Program) -> (Session, Vec<Finding>) {
    let session = play(program);
    let fact_index = FactIndex::of(session.facts());
    let findings = Diagnosis::of(&session, &fact_index, program.until_ms).findings;
    (session, findings)
}

/// Two responses that carry A1 are lost, which exhausts its attempts.
pub(crate) const LOST: &str = "\
series A message-group order-1
group billing reads orders fifo, handles in 1s, retry-max-times 1
consumer c1 in billing simple in a loop
at 2900ms lose next 2 receive-answer from proxy to c1
at 3s p1 sends A1 A2
run until 150s
";
