//! Over the whole corpus: one finding per cause, totals that add up, and remedies with text.

use lockstep_analysis::counterfactual::source_with_change;
use lockstep_analysis::diagnose::SymptomKind;
use lockstep_analysis::index::FactIndex;
use lockstep_analysis::summary::Summary;
use lockstep_i18n::Locale;
use lockstep_i18n::sentence::Speaker;
use lockstep_scenario::{load, play};

use super::reported_cases::{case, diagnosed};
use crate::analysis::helpers::{fault, map_corpus};

#[test]
fn totals_of_the_findings_are_those_of_the_summary() {
    map_corpus(|scenario| {
        let diagnosis = scenario.diagnosis();
        let total = |kinds: &[SymptomKind]| -> u32 {
            diagnosis.symptoms().filter(|one| kinds.contains(&one.kind)).map(|one| one.total).sum()
        };
        let figures = diagnosis.summary.total();
        assert_eq!(total(&[SymptomKind::Duplicated]), figures.duplicates);
        assert_eq!(total(&[SymptomKind::Refused]), diagnosis.summary.failed_sends);
        let shares = diagnosis.symptoms().map(|one| one.disorder);
        assert_eq!(shares.reduce(|a, b| a + b).unwrap_or_default(), figures.disorder);
        // A message that is stored late counts in every consumer group that reads it.
        match diagnosis
            .symptoms()
            .any(|one| one.kind == SymptomKind::Reordered && one.group.is_none())
        {
            true => assert!(figures.out_of_order > 0 || figures.processed == 0),
            false => assert_eq!(total(&[SymptomKind::Reordered]), figures.out_of_order),
        }
        // Unreadable messages are never delivered but still waiting.
        let unprocessed =
            total(&[SymptomKind::Lost, SymptomKind::NeverDelivered, SymptomKind::DeadLettered]);
        let gone = figures.lost + figures.dead_letters;
        assert!(unprocessed >= gone, "{unprocessed} {figures:?}");
        assert!(total(&[SymptomKind::DeadLettered]) <= figures.dead_letters);
    });
}

#[test]
fn every_finding_and_remedy_has_text_in_both_languages() {
    let faults = map_corpus(|scenario| {
        let mut faults = Vec::new();
        for (finding, locale) in scenario
            .diagnosis()
            .findings
            .iter()
            .flat_map(|finding| Locale::ALL.map(|locale| (finding, locale)))
        {
            let speaker = Speaker { world: scenario.session().world(), locale };
            assert_ne!(speaker.finding_title(finding), "", "{}", finding.code());
            for remedy in &finding.remedies {
                let text = speaker.remedy(finding, remedy);
                assert_eq!(text.measured.is_some(), remedy.change.is_some());
                let prose = [Some(text.setting), text.trade_off];
                faults.extend(prose.iter().filter_map(|one| fault(locale, one.as_ref().unwrap())));
            }
        }
        faults
    });
    assert!(faults.iter().all(Vec::is_empty), "\n{}", faults.concat().join("\n"));
}

#[test]
fn recommended_changes_applied_in_turn_give_the_stated_figures() {
    for name in ["kill-consumer", "invisible-time", "two-brokers"] {
        let text = case(name);
        let (diagnosis, until_ms) = (diagnosed(&text).0, load(&text).unwrap().until_ms);
        let apply = |text: String, change| source_with_change(&text, change, until_ms).unwrap();
        let session = play(&load(&diagnosis.recommended.iter().fold(text, apply)).unwrap());
        assert_eq!(
            Some(Summary::of(&session, &FactIndex::of(session.facts()), until_ms)),
            diagnosis.after,
            "{name}"
        );
    }
}

#[test]
fn a_remedy_states_the_duplicates_and_the_wait_that_it_leaves() {
    for (name, harm) in [
        ("grpc-poison-under-load", "In this run: duplicates 0 → "),
        ("slow-call-under-load", "still takes up to 25"),
    ] {
        let (_, report) = diagnosed(&case(name));
        assert!(report.contains(harm), "{report}");
    }
}
