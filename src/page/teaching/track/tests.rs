#![allow(clippy::unwrap_used, reason = "a test may fail by panic")]

use super::link::{self, LinkError};
use super::*;
use crate::lesson::catalogue;

const SAMPLE: &str = "\
track 1
title <b>Mine</b> & #1
zh 我的路线

# Opening
lesson 05-1-poison-message
minutes 7
note 2 Ask first.
zh 先提问。
note question Vote.

break 10

scenario
| title Own
|
| topic t FIFO 1 queue
|   beat 1s Nothing happens.
note 1 Wait.
# The end
";

pub(super) fn program(id: &str) -> lockstep_scenario::Program {
    lockstep_scenario::load(&std::fs::read_to_string(format!("www/lessons/{id}.scn")).unwrap())
        .unwrap()
}

#[test]
fn every_catalogue_lesson_has_a_question_a_goal_and_a_takeaway() {
    for position in catalogue::listed() {
        let program = program(position.lesson.id);
        let lacks =
            [program.asks.is_empty(), program.goals.is_empty(), program.about.en.is_empty()];
        assert_eq!(lacks, [false; 3], "{}", position.lesson.id);
    }
}

#[test]
fn printing_loses_nothing() {
    let track = Track::parse(SAMPLE).unwrap();
    assert_eq!(track.print(), SAMPLE);
    assert_eq!((track.title(Locale::En), track.total_minutes()), ("<b>Mine</b> & #1", 22));
    for (_, track) in built_in() {
        assert_eq!(Track::parse(&track.print()).unwrap(), track);
        assert_eq!(Track::parse(&track.print_short()).unwrap(), track);
    }
}

#[test]
fn other_spellings_give_the_same_track() {
    let spellings = [
        format!("\u{feff}{}", SAMPLE.replace('\n', "\r\n")),
        SAMPLE.replace('\n', "\r"),
        SAMPLE.replace('\n', "\n\n\t"),
        SAMPLE.trim_end().replace("minutes 7", "Minutes\u{3000}７ "),
        SAMPLE.replace("05-1-poison-message", "5.1"),
        SAMPLE.replace('\n', "\u{2028}"),
        SAMPLE.replace("Opening\n", "Opening\u{b}").replace("\n|\n", "\u{b}|\u{b}"),
        format!("```text\n{}```\n", SAMPLE.replace("break 10", "break 10 min")),
        SAMPLE.replace("minutes 7", "ｍｉｎｕｔｅｓ 7分钟").replace("note 2", "note\u{200b} ２"),
        SAMPLE.replace("05-1-poison-message", "５．１"),
        SAMPLE.replace("05-1-poison-message", "5。1"),
        SAMPLE.replace("05-1-poison-message", "“5.1”"),
        SAMPLE.replace("05-1-poison-message", "5.1\u{200b}"),
        SAMPLE.replace("# Opening\n", "").replace("-message", "-message.scn  # Opening"),
    ];
    for text in spellings {
        assert_eq!(Track::parse(&text), Track::parse(SAMPLE), "{text:?}");
    }
}

#[test]
fn a_soft_line_break_in_a_stored_note_or_scenario_still_opens() {
    let stored = SAMPLE.replace("Ask first", "Ask\u{2028}first");
    assert_eq!(Track::parse(&stored), Track::parse(SAMPLE));
    // Results are stored under a hash of the source, so it must not change.
    let stored = SAMPLE.replace("Nothing happens.", "Nothing\u{2028}note 1 happens.\u{2029}");
    assert_eq!(Track::parse(&stored).unwrap().print(), stored);
}

#[test]
fn errors_give_the_line_and_a_remedy() {
    let cases = [
        ("track 1", "topic t", 1, "must begin with “track 1”"),
        ("track 1", "track 5", 1, "newer version"),
        ("# Opening", "title Again", 5, "Remove one"),
        ("# Opening", "minutes 3", 5, "Move it below"),
        ("poison-message", "poison-mesage", 6, "Did you mean “05-1-poison-message”?"),
        ("minutes 7", "minutes 7.5", 7, "whole number from 1 to 600"),
        ("minutes 7", "minutes 90s", 7, "whole number"),
        ("minutes 7", "minutes 1,5", 7, "whole number"),
        ("minutes 7", "minutes 99999999999", 7, "whole number"),
        ("minutes 7", "minuts 7", 7, "Use one of: title, lesson"),
        ("minutes 7", "zh 七", 7, "directly after"),
        ("minutes 7", "notes 5-minutes", 7, "no built-in track"),
        ("note 2", "note 8", 8, "has 7 steps"),
        ("note 2", "note 0", 8, "has 7 steps"),
        ("note 2", "note", 8, "note 1|intro|question|goal|fix|takeaway TEXT"),
        ("break 10", "| topic t", 12, "must follow"),
        ("break 10", "scenario\nbreak 1", 12, "starting with “|”"),
        ("| topic t", "| topc t", 17, "topic"),
        ("note 1 Wait", "note goal Wait", 19, "no goal"),
    ];
    for (from, to, line, remedy) in cases {
        let error = Track::parse(&SAMPLE.replace(from, to)).unwrap_err();
        let message = error.message(Locale::En);
        assert!(message.starts_with(&format!("Line {line}: ")), "{to}: {message}");
        assert!(message.contains(remedy), "{to}: {message}");
        assert!(error.message(Locale::Zh).starts_with(&format!("第 {line} 行")));
    }
    assert_eq!(Track::parse("").unwrap_err().line, 1);
}

#[test]
fn every_prefix_of_a_file_is_rejected_or_survives_printing() {
    for (end, _) in SAMPLE.char_indices() {
        if let Ok(track) = Track::parse(&SAMPLE[..end]) {
            assert_eq!(Track::parse(&track.print()), Ok(track));
        }
    }
}

#[test]
fn a_link_holds_the_track_and_detects_truncation() {
    let track = Track::parse(SAMPLE).unwrap();
    let value = link::value(&track);
    assert_eq!(link::parse(&value), Ok(track));
    for (end, _) in value.char_indices() {
        assert_eq!(link::parse(&value[..end]), Err(LinkError::Damaged));
    }
}

#[test]
fn links_do_not_repeat_built_in_notes() {
    let mut track = Track::built_in("90-minutes").unwrap();
    assert_eq!(link::value(&track), "90-minutes");
    track.items.swap(0, 1);
    let value = link::value(&track);
    assert!(value.len() < 2_000, "{value}");
    assert_eq!(link::parse(&value), Ok(track));
}

#[test]
fn an_edited_or_cleared_note_loses_its_translation() {
    let mut track = Track::parse(SAMPLE).unwrap();
    let item = &mut track.items[0];
    item.set_note((NoteTarget::Step(2), 0), "新的\n要点", Locale::Zh);
    item.set_note((NoteTarget::Question, 0), " ", Locale::En);
    item.set_note((NoteTarget::Goal, 0), "Pairs.\nbreak 5", Locale::En);
    let expected = "note 2 新的 要点\nnote goal Pairs. break 5\n\n";
    assert!(track.print().contains(expected), "{}", track.print());

    let mut track = Track::parse(SAMPLE).unwrap();
    track.items[0].set_note((NoteTarget::Step(2), 0), "", Locale::En);
    assert_eq!(track.items[0].notes_for(NoteTarget::Step(2)).count(), 0);
}

#[test]
fn a_track_with_challenges_is_printed_as_version_3_and_read_back() {
    let own = "scenario\n| title Mine\n| topic t\n| goal Store one.  when max-offset of q0 is 1\n| allow send";
    let text = format!("track 3\n\nchallenge 3\nminutes 4\nnote Ask why.\n\n{own}\n");
    let track = Track::parse(&text).unwrap();
    let numbers = track.items.iter().map(|item| item.challenge().unwrap().number);
    assert!(numbers.eq([Some(3), None]));
    assert_eq!(track.print(), text);
    let error = Track::parse("track 3\nchallenge 14").unwrap_err().message(Locale::En);
    assert!(error.contains("from 1 to 13"), "{error}");
}
