//! A fix suggested by a diagnosis removes the problem, and no diagnosis advises setting a limit and
//! then removing it.

use std::collections::BTreeSet;

use lockstep_analysis::counterfactual::{Change, Counterfactual, Effect, attempt};
use lockstep_analysis::diagnose::{Cause, Diagnosis};
use lockstep_analysis::explain::{About, Run, why};
use lockstep_analysis::guarantee::verdicts;
use lockstep_analysis::index::FactIndex;
use lockstep_scenario::{load, play};
use lockstep_sim::base::ids::Ms;

use crate::analysis::helpers::Repairs as _;
use crate::analysis::helpers::has_two_owners;
use crate::analysis::helpers::{
    SUSPENDED, Scenario, changed, fails, found, map_lessons_and_reports,
};

/// A handler outlasts the invisible time while its consumer is closed.
const OVERLAP: &str = "\
topic    orders FIFO 1 queue
group    billing reads orders fifo, handles in 20s
producer p1
consumer c1 in billing simple in a loop invisible-duration 10s
at 1s    p1 sends A1
at 2s    c1 stops
at 5s    A1 takes 1s
at 12s   c2 joins billing simple in a loop
run      until 60s
";

#[test]
fn longer_invisible_duration_fixes_a_pop_overlap() {
    let program = load(OVERLAP).unwrap();
    let session = play(&program);
    let findings = found(&session, program.until_ms);
    let one = findings.iter().find(|f| has_two_owners(f)).unwrap();
    let [change @ Change::Instead(_)] = &one.repairs()[..] else { panic!("{:?}", one.repairs()) };
    let repaired = changed(&program, change);
    assert_eq!(session.violations().len(), 1);
    assert!(repaired.violations().is_empty(), "{:?}", repaired.violations());
}

#[test]
fn fixes_for_a_failing_message_do_not_contradict_each_other() {
    let limits = |change: &Change| match change {
        Change::From { commands, .. } => commands
            .iter()
            .any(|c| matches!(c, lockstep_sim::protocol::command::Command::SetGroup { .. })),
        _ => false,
    };
    let counts = map_lessons_and_reports(move |scenario| {
        let Scenario { name, program, .. } = scenario;
        let (mut fixed, mut limited) = (0, 0);
        for finding in scenario.findings() {
            let Some(of) = fails(&finding) else { continue };
            for change in &finding.repairs() {
                if limits(change) && matches!(finding.cause, Cause::Poison { .. }) {
                    continue;
                }
                let session = changed(program, change);
                let again = found(&session, program.until_ms);
                if let Some(again) = again.iter().find(|f| fails(f) == Some(of)) {
                    // A limit that outlasts an outage leaves the wait, and is not lowered again.
                    let is_wait = limits(change) && matches!(again.cause, Cause::Poison { .. });
                    assert!(
                        is_wait && !again.repairs().iter().any(limits),
                        "{name}: {change:?} leaves {again:?}"
                    );
                }
                fixed += 1;
            }
        }

        // The cost of a limit is reported, but removing it again is not suggested.
        let findings = scenario.diagnosis().findings.iter();
        for remedy in findings
            .filter(|finding| finding.code() == "poison-message")
            .flat_map(|finding| &finding.remedies)
        {
            let Some(change) = remedy.change.as_ref().filter(|change| limits(change)) else {
                continue;
            };
            let until_ms = program.until_ms.max(remedy.resumes_at_ms.unwrap_or(0) + 60_000);
            let mut session = changed(program, change);
            session.run_until(until_ms);
            let again = found(&session, until_ms);
            let back = again.iter().any(|f| fails(f).is_some() && f.repairs().iter().any(limits));
            assert!(!back, "{name}: {change:?}, then {again:?}");
            limited += 1;
        }
        (fixed, limited)
    });
    let (fixed, limited) = counts.iter().fold((0, 0), |sum, n| (sum.0 + n.0, sum.1 + n.1));
    assert!(fixed > 10 && limited > 3, "{fixed} {limited}");
}

#[test]
fn fix_for_an_order_violation_preserves_the_order() {
    map_lessons_and_reports(|scenario| {
        let (name, session) = (&scenario.name, scenario.session());
        for finding in scenario.findings() {
            let Cause::Broken { series, .. } = finding.cause else { continue };
            let group =
                session.violations().iter().find_map(|v| match v.broken {
                    lockstep_sim::monitor::invariants::ViolationKind::Order {
                        series: of, ..
                    } if of == series => Some(v.group),
                    _ => None,
                });
            // The monitors record no violation while the overtaken message is undelivered.
            let Some(group) = group else { continue };
            let effect = Effect::OrderKept { series, group };
            for change in &finding.repairs() {
                let one = Counterfactual { change: change.clone(), effect };
                assert!(attempt(session, &one).works, "{name}: {one:?}");
            }
        }
    });
}

/// Too few queues, a hot message group and a late send each have a fix that removes the finding.
#[test]
fn few_queues_hot_groups_and_late_sends_have_fixes() {
    let repaired = map_lessons_and_reports(|scenario| {
        let Scenario { name, program, .. } = scenario;
        let mut repaired = BTreeSet::new();
        for finding in scenario.findings() {
            let kind = match finding.cause {
                Cause::FewQueues { .. } => "FewQueues",
                Cause::HotGroup { .. } => "HotGroup",
                Cause::SentLate { .. } => "SentLate",
                _ => continue,
            };
            for change in &finding.repairs() {
                let again = changed(program, change);
                let fact_index = FactIndex::of(again.facts());
                let again = Diagnosis::of(&again, &fact_index, program.until_ms).findings;
                let same = |f: &lockstep_analysis::diagnose::Finding| {
                    std::mem::discriminant(&f.cause) == std::mem::discriminant(&finding.cause)
                };
                assert!(!again.iter().any(same), "{name}: {finding:?}: {again:?}");
                repaired.insert((kind, name.clone()));
            }
            assert!(!finding.repairs().is_empty(), "{name}: {finding:?}");
        }
        repaired
    });
    let repaired: BTreeSet<_> = repaired.into_iter().flatten().collect();
    for kind in ["FewQueues", "HotGroup", "SentLate"] {
        assert!(repaired.iter().any(|(of, _)| *of == kind), "{kind}: {repaired:?}");
    }
}

/// In 5.0.0 an orderly message that exceeds its limit loops through the retry topic.
#[test]
fn retry_loop_in_5_0_0_has_a_fix() {
    let text = SUSPENDED
        .replace("topic ", "model    5.0.0\ntopic ")
        .replace("orderly\n", "orderly, max-reconsume-times 2\n");
    let program =
        load(&text.replace("A2 fails", "A1 fails").replace("until 20s", "until 60s")).unwrap();
    let session = play(&program);
    let fact_index = FactIndex::of(session.facts());
    let group = session.world().shared.names.group("billing");
    let about = About::Message { msg: lockstep_sim::base::ids::MsgId(0), group };
    let explanation = why(&Run::of(&session, &fact_index), about).unwrap();
    let offers = lockstep_analysis::counterfactual::verified_fixes(&session, &explanation);
    let reported: Option<Ms> = offers.iter().find_map(|(_, attempt)| attempt.with_ms);
    assert!(reported.is_some(), "{explanation:?}");
    assert!(!verdicts(&session).is_empty());
}
