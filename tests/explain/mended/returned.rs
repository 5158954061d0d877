//! A consumer that stood still and comes back: what it does anew, what it writes over, and whose queue it works on.

use lockstep_analysis::diagnose::Problem;
use lockstep_analysis::guarantee::verdicts;
use lockstep_analysis::index::FactIndex;
use lockstep_analysis::violation::violation_report;
use lockstep_sim::monitor::guarantee::Guarantee;

use super::{find, findings, played, with};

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
fn whoever_goes_on_with_a_call_of_a_queue_that_is_anothers_is_a_second_owner_everywhere() {
    let session = played(BACK);
    let found = session.violations().len() as u32;
    assert!(found > 0);
    let all = verdicts(&session);
    let owner = all.iter().find(|v| v.guarantee == Guarantee::OneOwner).unwrap();
    assert_eq!(owner.breaches, found);
    let first = owner.first.unwrap();
    assert_eq!(session.world().shared.label(first.msg).to_string(), "A2");
    let ledger = FactIndex::of(session.facts());
    let told = violation_report(&session, &ledger, &first).unwrap();
    assert!(matches!(told.problem, Some(Problem::TwoOwners { .. })), "{told:?}");
    let two = find(BACK, |f| matches!(f.problem, Problem::TwoOwners { .. }));
    let [repair] = &two.repair[..] else { panic!("{two:?}") };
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
fn what_is_handled_once_more_after_a_standstill_is_found_with_the_offset_that_went_back() {
    let again = |p: &Problem| matches!(p, Problem::Returned { messages: 30.., offset: true, .. });
    let found = find(TWICE, |f| again(&f.problem));
    let [repair] = &found.repair[..] else { panic!("{found:?}") };
    let after = with(TWICE, repair);
    let ledger = FactIndex::of(after.facts());
    assert_eq!(lockstep_analysis::diagnose::diagnose(&after, &ledger, 300_000), []);
    // Who is back before anybody took its queue does nothing twice.
    let short = TWICE.replace("at 190s", "at 15s");
    assert!(!findings(&short).iter().any(|f| matches!(f.problem, Problem::Returned { .. })));
}
