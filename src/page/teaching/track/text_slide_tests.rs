//! Text slides and endings in track files and links.

#![allow(clippy::unwrap_used, reason = "a test may fail by panic")]

use super::*;

const SAMPLE: &str = include_str!("../../../../tests/data/fuzz/track/slides.track");

#[test]
fn a_file_and_a_link_lose_nothing() {
    let track = Track::parse(SAMPLE).unwrap();
    assert_eq!(track.print(), SAMPLE);
    assert_eq!(link::parse(&link::value(&track)).as_ref(), Ok(&track));
    let slide = track.items[0].text_slide().unwrap();
    assert_eq!((&*slide.heading.en, &*slide.lines[1].en), ("Why <b>order</b> & #1", "# Second"));
    assert_eq!(slide.address.as_deref(), Some("https://example.com/a?b=c#s=d"));
    assert_eq!(track.lessons().map(|(index, _)| index).collect::<Vec<_>>(), [1, 2]);
}

#[test]
fn a_track_is_saved_in_the_lowest_version_that_holds_it() {
    let version = |rest: &str| {
        let file = Track::parse(&format!("track 1\nlesson 5.1\n{rest}")).unwrap().print();
        file.lines().next().unwrap().to_owned()
    };
    assert_eq!(["note goal A", "ending exercise"].map(version), ["track 1"; 2]);
    assert_eq!(["slide A", "ending", "note intro A"].map(version), ["track 2"; 3]);
}

#[test]
fn a_teachers_lesson_can_have_a_fix_and_a_takeaway() {
    let track =
        Track::parse(include_str!("../../../../tests/data/fuzz/track/own-fix.track")).unwrap();
    assert_eq!(track.items[1].ending, Ending::ALL);
}

#[test]
fn errors_give_the_line_and_a_remedy() {
    let cases = [
        ("# Opening", "text Early", 4, "below a “slide” line"),
        ("text # Second", "text", 9, "text TEXT"),
        ("address https", "address see https", 10, "address https://example.com"),
        ("minutes 2", "address", 11, "Remove one"),
        ("minutes 2", "ending fix", 11, "below a “lesson” line"),
        ("minutes 2", "notes 20-minutes", 11, "below a “lesson” line"),
        ("minutes 2", "zh 地址", 11, "directly after"),
        ("note 3 things to say.", "note", 12, "note TEXT"),
        ("fix takeaway", "takeaway fix", 16, "ending [exercise] [fix] [takeaway]"),
        ("fix takeaway", "fix summary", 16, "ending [exercise] [fix] [takeaway]"),
        ("note intro Begin.", "ending fix", 17, "Remove one"),
        ("note intro Begin.", "address", 17, "below a “slide” line"),
        ("ending\n", "ending fix\n", 24, "remove “fix”"),
        ("ending\n", "ending takeaway\n", 24, "remove “takeaway”"),
        ("ending\n", "note fix A\n", 24, "no fix"),
        ("slide\n", "slide\nzh 标题\n", 27, "directly after"),
    ];
    for (from, to, line, remedy) in cases {
        let message = Track::parse(&SAMPLE.replace(from, to)).unwrap_err().message(Locale::En);
        let is_located = message.starts_with(&format!("Line {line}: "));
        assert!(is_located && message.contains(remedy), "{to}: {message}");
    }
}

#[test]
fn editing_a_line_removes_its_translation_and_adds_no_statement() {
    let mut track = Track::parse(SAMPLE).unwrap();
    let slide = track.items[0].text_slide_mut().unwrap();
    slide.set_line(0, "新的", Locale::Zh);
    slide.set_line(1, " ", Locale::En);
    slide.set_line(5, "Last\nbreak 5", Locale::En);
    let expected = "text 新的\ntext Last break 5\naddress";
    assert!(track.print().contains(expected), "{}", track.print());
}
