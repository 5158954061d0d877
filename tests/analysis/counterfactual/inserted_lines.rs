//! Fixes are printed in the scenario language: the text between backticks can be pasted into a
//! scenario unchanged and has the promised effect.

use lockstep_analysis::explain::{About, Run, why};
use lockstep_analysis::index::FactIndex;
use lockstep_i18n::Locale;
use lockstep_i18n::sentence::Speaker;
use lockstep_scenario::{load, play};
use lockstep_sim::session::Session;

use crate::analysis::helpers::Repairs as _;
use crate::analysis::helpers::{SUSPENDED, at, handled_at, line_errors, lines, map_corpus};

/// Covers the fixes of diagnoses. `verification.rs` covers those of explanations.
#[test]
fn every_diagnosis_fix_parses_as_scenario_lines() {
    let all = map_corpus(|scenario| {
        let name = &scenario.name;
        let session = scenario.session();
        let (mut count, mut faults) = (0, Vec::new());
        for finding in scenario.findings() {
            for change in &finding.repairs() {
                count += 1;
                let wrong = line_errors(session.world(), change, session);
                faults.extend(wrong.into_iter().map(|fault| format!("{name}: {fault}")));
            }
        }
        (count, faults)
    });
    let count: usize = all.iter().map(|(count, _)| count).sum();
    let faults: Vec<String> = all.into_iter().flat_map(|(_, faults)| faults).collect();
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
    assert!(count > 100, "only {count} repairs");
}

/// The line is appended to the scenario.
#[test]
fn pasted_line_has_the_promised_effect() {
    let program = load(SUSPENDED).unwrap();
    let mut session = Session::new(program.seed, program.model.clone(), program.journal());
    session.run_until(6_500);
    let fact_index = FactIndex::of(session.facts());
    let mut world = session.world().clone();
    world.wait_until(6_500);
    let run = Run { world: &world, ..Run::of(&session, &fact_index) };
    let group = world.shared.names.group("billing");
    let msg = lockstep_sim::base::ids::MsgId(2);
    let explanation = why(&run, About::Message { msg, group }).unwrap();
    let mut faults = Vec::new();
    let mut moved = 0;
    for one in explanation.counterfactuals.iter().filter(|one| one.change.is_now()) {
        let pasted = lines(&world, &one.change, &session, &mut faults).join("\n");
        let program = load(&format!("{SUSPENDED}{pasted}\nexpect A3 handled before 15s\n"))
            .unwrap_or_else(|found| panic!("{pasted}: {}", found[0]));
        let run = play(&program);
        let evidence = lockstep_scenario::Evidence::of(&run, program.until_ms, true);
        let verdicts = lockstep_scenario::check(&program, &evidence);
        let holds =
            |v: &lockstep_scenario::Verdict| v.finding.state == lockstep_scenario::State::Holds;
        moved += usize::from(verdicts.iter().all(holds));
    }
    assert!(faults.is_empty(), "{faults:?}");
    assert!(moved >= 2, "{moved} of {:?}", explanation.counterfactuals);
}

/// The fix is also suggested at the end of a suspension.
#[test]
fn pasted_line_has_the_promised_effect_at_a_busy_instant() {
    for at_ms in [6_000, 6_500] {
        let (session, one) = at(SUSPENDED, at_ms, "A3");
        let mut world = session.world().clone();
        world.wait_until(at_ms);
        let offers = lockstep_analysis::counterfactual::verified_fixes_at(
            &session,
            &world,
            &one.counterfactuals,
        );
        let mut seen = 0;
        let soon = |ms: Option<i64>| ms.is_some_and(|ms| ms < 19_000);
        let given = offers.iter().filter(|(one, at)| one.change.is_now() && soon(at.with_ms));
        for (offer, attempt) in given {
            let speaker = Speaker { world: &world, locale: Locale::ALL[0] };
            let formatted = speaker.change(&offer.change, session.journal());
            let pasted: Vec<&str> = formatted.split('`').skip(1).step_by(2).collect();
            let run = play(&load(&format!("{SUSPENDED}{}\n", pasted.join("\n"))).unwrap());
            let reported = attempt.with_ms.unwrap();
            let got = handled_at(&run, "A3").unwrap();
            assert_eq!(got, reported, "{at_ms}: {formatted}");
            seen += 1;
        }
        assert!(seen >= 1, "{at_ms}: {offers:?}");
    }
}
