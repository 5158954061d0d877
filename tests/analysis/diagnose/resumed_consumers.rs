//! A consumer that resumes after a hang or a partition and works on another's queue or repeats
//! finished messages. The invariant checks, guarantees and diagnosis all report it.

use lockstep_analysis::diagnose::Cause;
use lockstep_analysis::diagnose::Diagnosis;
use lockstep_analysis::guarantee::verdicts;
use lockstep_analysis::index::FactIndex;
use lockstep_analysis::violation::violation_report;
use lockstep_sim::monitor::guarantee::Guarantee;

use super::reported_cases::{case, diagnosed};
use crate::analysis::helpers::Repairs as _;
use crate::analysis::helpers::has_two_owners;
use crate::analysis::helpers::{find, findings, played, with};

const BACK: &str = "\
group billing reads orders orderly, handles in 1s
consumer c1 in billing
at 3s p1 sends A1..A60
at 4500ms c1 hangs
at 5s c2 joins billing
at 150s c1 resumes
run until 300s
";

#[test]
fn resumed_call_on_a_reallocated_queue_is_a_second_owner_everywhere() {
    let session = played(BACK);
    let found = session.violations().len() as u32;
    assert!(found > 0);
    let all = verdicts(&session);
    let owner = all.iter().find(|v| v.guarantee == Guarantee::OneOwner).unwrap();
    assert_eq!(owner.breaches, found);
    let first = owner.first.unwrap();
    assert_eq!(session.world().shared.label(first.msg).to_string(), "A2");
    let fact_index = FactIndex::of(session.facts());
    let reported = violation_report(&session, &fact_index, &first).unwrap();
    assert!(matches!(reported.cause, Some(Cause::TwoOwners { .. })), "{reported:?}");
    let two = find(BACK, has_two_owners);
    let [repair] = &two.repairs()[..] else { panic!("{two:?}") };
    assert!(with(BACK, repair).violations().is_empty());
}

const TWICE: &str = "\
topic orders FIFO 2 queues
producer p1 to orders selects queue 1
group billing reads orders orderly, handles in 1s
consumer c1 in billing
consumer c2 in billing
at 3s p1 sends A1..A40
at 10s c2 hangs
at 190s c2 resumes
run until 300s
";

#[test]
fn duplicates_after_a_hang_are_diagnosed_with_the_offset_rollback() {
    let again = |p: &Cause| matches!(p, Cause::Returned { messages: 30.., offset: true, .. });
    let found = find(TWICE, |f| again(&f.cause));
    let [repair] = &found.repairs()[..] else { panic!("{found:?}") };
    let after = with(TWICE, repair);
    let fact_index = FactIndex::of(after.facts());
    assert_eq!(Diagnosis::of(&after, &fact_index, 300_000).findings, []);
    // A consumer that resumes before its queue is taken repeats nothing.
    let short = TWICE.replace("at 190s", "at 15s");
    assert!(!findings(&short).iter().any(|f| matches!(f.cause, Cause::Returned { .. })));
}

#[test]
fn duplicates_after_a_partition_are_blamed_on_the_stale_offset() {
    let skew = "at 3s p1 sends Z1 Z2\nat 30s clock of broker 70s ahead\n";
    let long_call = format!("{skew}at 1s Z1 takes 100s once\n");
    for more in ["", skew, &long_call] {
        let (diagnosis, report) = diagnosed(&(case("healed-partition") + more));
        let stale = diagnosis.findings.iter().find(|finding| finding.code() == "stale-offset");
        // The other two are repeated by c1, because c2 could not commit them.
        let duplicates = diagnosis.summary.total().duplicates;
        assert_eq!(stale.expect(&report).symptoms[0].total, duplicates - 2, "{report}");
        assert!(report.contains("c1 took the queue over, but c2 did not learn"), "{report}");
    }
}
