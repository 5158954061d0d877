//! The ready questions.

use super::super::{ControlText, Question};
use super::Player;
use crate::i18n::Locale;

const WATCHED_MS: i64 = 180_000;

fn asked(question: Question) -> Player {
    let (source, at_ms) =
        question.scenario().unwrap_or_else(|| panic!("{} has errors", question.id));
    let mut player = Player::starter();
    player.now_ms = at_ms;
    player.reopen(source);
    player
}

#[test]
fn every_question_has_its_expected_outcome_and_a_sentence() {
    let mut missed = Vec::new();

    for question in Question::all() {
        let mut player = asked(*question);
        player.wait(WATCHED_MS);
        if !player.holds(question.value("expect").unwrap()) {
            missed.push(question.id);
        }

        let report = player.report();
        assert!(player.session.world().shared.refusals.is_empty(), "{}", question.id);
        assert!(report.marks.iter().all(|mark| !mark.is_scripted), "{}", question.id);
        assert!(report.kind != "invitation" && report.sentence.is_some(), "{}", question.id);
    }
    assert_eq!(missed, [""; 0]);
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
