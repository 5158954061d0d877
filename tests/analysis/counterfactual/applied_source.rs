//! A fix that is written into the source gives the run that was verified.

use lockstep_analysis::counterfactual::{Change, source_with_change, with_change};
use lockstep_analysis::diagnose::Diagnosis;
use lockstep_analysis::index::FactIndex;
use lockstep_scenario::{load, play};
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::session::Session;

use crate::support;

/// The deliveries of a run, with their times.
fn deliveries(session: &Session) -> Vec<String> {
    let shared = &session.world().shared;
    let delivery = |record: &lockstep_sim::protocol::fact::FactRecord| match record.fact {
        Fact::HandlingStarted { msg, .. } => {
            Some(format!("{} {}", record.at_ms, shared.label(msg)))
        }
        _ => None,
    };
    session.facts().iter().filter_map(delivery).collect()
}

#[test]
fn every_fix_of_a_lesson_can_be_applied_to_its_source() {
    let mut applied = 0;
    support::each("www/lessons", 30, |name, text| {
        let program = load(text).unwrap();
        let (session, until_ms) = (play(&program), program.until_ms);
        let findings = Diagnosis::of(&session, &FactIndex::of(session.facts()), until_ms).findings;
        let fault = |change: &Change| {
            let Some(source) = source_with_change(text, change, until_ms) else {
                return Some(format!("{name}: no source for {change:?}"));
            };
            applied += 1;
            let mut fixed = load(&source).unwrap();
            let is_load =
                |(_, command): &(u32, Command)| matches!(command, Command::SendLoad { .. });
            if matches!(change, Change::Instead(new) if new.iter().any(is_load)) {
                // Source cannot name the message groups of a load, so the same load has other
                // queues. It must still remove every problem.
                let run = play(&fixed);
                let left =
                    Diagnosis::of(&run, &FactIndex::of(run.facts()), fixed.until_ms).findings;
                return (!left.is_empty()).then(|| format!("{name}: {left:?}"));
            }
            let mut branch = with_change(&session, change, until_ms + 1);
            fixed.until_ms = fixed.until_ms.max(until_ms);
            branch.run_until(fixed.until_ms);
            (deliveries(&play(&fixed)) != deliveries(&branch))
                .then(|| format!("{name}: another run from\n{source}"))
        };
        findings.iter().flat_map(|finding| &finding.fixes).filter_map(fault).collect()
    });
    assert!(applied >= 30, "{applied}");
}

#[test]
fn comments_and_other_lines_are_kept() {
    let text = "# head\ntopic t\nproducer p1\nat 1s p1 sends A1 # first\nat 2s  p1 sends A2\n";
    let index = |line| load(text).unwrap().commands.iter().position(|c| c.line == line).unwrap();
    let moved = Change::Moved(vec![(index(4) as u32, 3_000)]);
    assert_eq!(
        source_with_change(text, &moved, 0).unwrap(),
        text.replace("1s p1 sends A1 ", "3s p1 sends A1  ")
    );
    assert_eq!(source_with_change(text, &Change::Without(Vec::new()), 0), None);
}
