//! The ready questions.

use lockstep_analysis::index::FactIndex;
use lockstep_analysis::summary::Summary;

use super::super::{Clients, ControlText, Question, STARTER};
use super::Page;
use crate::i18n::Locale;

pub(super) const WATCHED_MS: i64 = 180_000;

pub(super) fn asked(question: Question, clients: Clients) -> Page {
    let (source, at_ms) =
        question.scenario(clients).unwrap_or_else(|| panic!("{} has errors", question.id));
    Page::with_script(STARTER, &source, at_ms)
}

#[test]
fn every_question_has_its_expected_outcome_and_a_sentence() {
    let mut missed = Vec::new();

    let cases =
        Question::all().iter().flat_map(|one| [(one, Clients::Remoting), (one, Clients::Grpc)]);
    for (question, clients) in cases {
        let mut page = asked(*question, clients);
        page.wait(WATCHED_MS);
        if !page.holds(question.value("expect").unwrap()) {
            missed.push((question.id, clients));
        }

        let report = page.report();
        assert!(page.session().world().shared.refusals.is_empty(), "{}", question.id);
        assert!(
            question.clients().is_some() || report.board.clients == Some(clients),
            "{}",
            question.id
        );
        assert!(report.marks.iter().all(|mark| !mark.is_scripted), "{}", question.id);
        assert!(report.kind != "invitation" && report.sentence.is_some(), "{}", question.id);
    }
    assert_eq!(missed, []);
}

#[test]
fn the_final_counters_equal_the_summary() {
    for question in Question::all() {
        let mut page = asked(*question, Clients::Remoting);
        page.wait(WATCHED_MS);

        let counters = page.report().counters;
        let index = FactIndex::of(page.session().facts());
        let total = Summary::of(&page.session(), &index, page.now_ms()).total();
        for (name, counter, figure) in [
            ("processed", counters.processed, total.processed),
            ("out of order", counters.out_of_order, total.disorder.overtaken),
            ("overlapped", counters.overlapped, total.disorder.overlapped),
            ("duplicates", counters.duplicates, total.duplicates),
            ("dead letters", counters.dead_letters, total.dead_letters),
        ] {
            assert_eq!(counter, figure as usize, "{}: {name}", question.id);
        }
    }
}

/// A `#what-if=` link has only the id.
#[test]
fn every_released_question_keeps_its_id_and_outcome() {
    for line in include_str!("../../../../tests/data/compat/questions.txt").lines() {
        let (id, outcome) = line.split_once(' ').unwrap();
        let question = Question::with_id(id).unwrap_or_else(|| panic!("{id} is missing"));

        let mut page = asked(question, Clients::Remoting);
        page.wait(WATCHED_MS);
        assert!(page.holds(outcome), "{line}");
    }
}

#[test]
fn every_file_is_listed_under_a_subject_in_both_languages() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/www/questions");
    assert_eq!(std::fs::read_dir(folder).unwrap().count(), Question::all().len());

    for question in Question::all() {
        assert!(question.title(Locale::En).starts_with("What if"), "{}", question.id);
        assert!(question.title(Locale::Zh).starts_with("如果"), "{}", question.id);
        assert!(ControlText(Locale::En).subject(question.subject()).is_some(), "{}", question.id);
    }
}

#[test]
fn a_hot_key_lines_up_beside_an_idle_consumer() {
    let mut page = asked(Question::with_id("hot-key").unwrap(), Clients::Remoting);
    assert_eq!(page.says().trim(), "Next: Shop sends A1 A2 A3 and 16 more.");

    page.wait(2_000);
    assert_eq!(page.report().note, "", "c2 is processing B1");

    page.wait(2_000);
    let note = page.report().note;
    assert!(note.starts_with("18 messages wait their turn in q0. c2 is idle"), "{note}");
}
