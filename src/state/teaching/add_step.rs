//! Adds a lesson step to a scenario's source, for a user who does not know the scenario language.

use lockstep_scenario::{
    load, normalize, parse, write_time, Line, LineKind, Program, Statement, Text,
};
use lockstep_sim::base::ids::Ms;

use crate::i18n::panel::new_scenario;
use crate::i18n::Locale;
use crate::state::lesson::catalogue::titled;

/// The texts that the user has typed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct NewStep {
    pub caption: String,
    /// A speaker note; may be empty.
    pub note: String,
    /// Used if the scenario [`needs_title`]. If empty, the caption's first sentence is the title.
    pub title: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StepError {
    NoCaption,
    /// The scenario already has a step at that time.
    Occupied,
    /// The title is that of a built-in lesson, of which the scenario would count as an edit.
    TitleTaken,
    /// A text has a `#` that would start a comment.
    Comment,
    /// The source would become invalid, which only its length can cause.
    TooLong,
}

/// Whether a text of `program` is still that of a new scenario, in either language.
fn is_placeholder(program: &Program, text: fn(&Program) -> &Text) -> bool {
    let mut templates = Locale::ALL.into_iter().flat_map(|locale| load(new_scenario(locale)));
    templates.any(|template| text(&template) == text(program))
}

/// Whether a scenario has no title, or only that of a new scenario.
pub(crate) fn needs_title(program: &Program) -> bool {
    program.title.en.is_empty() || is_placeholder(program, |program| &program.title)
}

/// Returns the source with a step at `now_ms`, and the step's time. That is 1 ms later if the source
/// has an action then, which is where a manual action at `now_ms` is written.
pub(crate) fn add_step(
    source: &str,
    now_ms: Ms,
    step: &NewStep,
) -> Result<(String, Ms), StepError> {
    let one_line = |text: &String| text.split_whitespace().collect::<Vec<_>>().join(" ");
    let [caption, note, title] = [&step.caption, &step.note, &step.title].map(one_line);
    let loaded = |source: &str| load(source).map_err(|_| StepError::TooLong);
    let program = loaded(source)?;
    let has_action = program.commands.iter().any(|planned| planned.at_ms == now_ms + 1);
    let at_ms = (now_ms + Ms::from(has_action)).min(program.until_ms);
    match () {
        () if program.beats.iter().any(|beat| beat.at_ms == at_ms) => {
            return Err(StepError::Occupied)
        }
        () if caption.is_empty() => return Err(StepError::NoCaption),
        () if [&caption, &note, &title]
            .iter()
            .any(|text| text.split(' ').any(|word| word == "#")) =>
        {
            return Err(StepError::Comment)
        }
        () => {}
    }
    let mut lines = parse(&normalize(source)).scenario.lines;
    if is_placeholder(&program, |program| &program.about) {
        remove(&mut lines, |statement| matches!(statement, Statement::About(_)));
    }
    if needs_title(&program) {
        remove(&mut lines, |statement| matches!(statement, Statement::Title(_)));
    }
    // The step comes last, because a track's notes count the steps in source order.
    let body: String = lines.iter().flat_map(|line| [&line.text, "\n"]).collect();
    let gap = if program.beats.is_empty() { "\n" } else { "" };
    let mut text = format!("{}\n{gap}beat {} {caption}\n", body.trim_end(), write_time(at_ms));
    if !note.is_empty() {
        text += &format!("note {note}\n");
    }
    if needs_title(&program) {
        let beats = loaded(&text)?.beats;
        let added = beats.iter().find(|beat| beat.at_ms == at_ms).filter(|_| title.is_empty());
        let title = added.map_or(&*title, |beat| beat.heading(lockstep_scenario::Lang::En));
        // The blank line keeps an indented first line from continuing the title.
        text = format!("title {title}\n\n{text}");
    }
    match titled(&loaded(&text)?.title.en) {
        Some(_) => Err(StepError::TitleTaken),
        None => Ok((text, at_ms)),
    }
}

/// Removes a statement with its continuation lines and its translation.
fn remove(lines: &mut Vec<Line>, is_wanted: fn(&Statement) -> bool) {
    let mut is_removed = false;
    lines.retain(|line| {
        match &line.kind {
            LineKind::Continuation => {}
            LineKind::Statement(statement) if matches!(**statement, Statement::Chinese(_)) => {}
            LineKind::Statement(statement) => is_removed = is_wanted(statement),
            _ => return true,
        }
        !is_removed
    });
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "a test may fail by panic")]

    use super::*;
    use crate::state::lesson::scenario::FIRST_TEXT;

    const RUN: &str = "topic t FIFO 1 queue\nproducer p1\nat 1s p1 sends A1\nrun until 5s";

    fn step(caption: &str, note: &str, title: &str) -> NewStep {
        NewStep { caption: caption.into(), note: note.into(), title: title.into() }
    }

    fn added(source: &str, now_ms: Ms, step: &NewStep) -> Program {
        let program = load(&add_step(source, now_ms, step).unwrap().0).unwrap();
        let before = load(source).unwrap();
        assert_eq!((program.journal(), program.until_ms), (before.journal(), before.until_ms));
        program
    }

    #[test]
    fn a_new_scenario_loses_its_placeholders() {
        for locale in Locale::ALL {
            let program = added(new_scenario(locale), 3_500, &step("Sent.", "Pause.", "我的课"));
            assert_eq!(program.title, Text { en: "我的课".into(), zh: None });
            assert_eq!(program.about, Text::default());
            let beat = &program.beats[0];
            assert_eq!(
                (beat.at_ms, &*beat.text.en, &*beat.notes[0].en),
                (3_500, "Sent.", "Pause.")
            );
        }
    }

    #[test]
    fn the_first_sentence_is_the_title_only_if_there_is_none() {
        let first = step("A1 is stored. It waits.", "", "");
        assert_eq!(added(RUN, 0, &first).title.en, "A1 is stored");
        assert_eq!(added(&format!("  {RUN}"), 0, &first).title.en, "A1 is stored");
        assert_eq!(added(&format!("title Mine\r\n{RUN}"), 0, &first).title.en, "Mine");
    }

    #[test]
    fn an_earlier_step_does_not_renumber_the_others_for_a_track() {
        let (source, _) = add_step(RUN, 4_000, &step("Late.", "", "")).unwrap();
        let beats = added(&source, 2_000, &step("Early.", "", "")).beats;
        assert!(beats[0].text.en == "Early." && beats[0].line > beats[1].line);
    }

    #[test]
    fn a_step_follows_an_action_in_the_next_millisecond() {
        assert_eq!(add_step(RUN, 999, &step("Sent.", "", "")).unwrap().1, 1_000);
    }

    #[test]
    fn typed_text_stays_text() {
        for text in [
            "<b>\"a\" & #7</b>",
            "5s later，“A1” 到达。",
            "：at 2s p1 sends A2",
            "a | b * `c`",
            "500 ms pass.",
        ] {
            let program = added(RUN, 2_000, &step(text, text, text));
            let beat = &program.beats[0];
            assert_eq!([&program.title.en, &beat.text.en, &beat.notes[0].en], [text; 3]);
            assert_eq!(beat.at_ms, 2_000, "{text}");
        }
        let program = added(RUN, 0, &step("One\nat 2s p1 sends A2\u{2028}seed 3", "", ""));
        assert_eq!(program.beats[0].text.en, "One at 2s p1 sends A2 seed 3");
    }

    #[test]
    fn text_that_would_be_lost_is_rejected() {
        let (source, _) = add_step(RUN, 2_000, &step("One.", "", "")).unwrap();
        let taken = load(FIRST_TEXT).unwrap().title.en;
        let cases = [
            (&*source, step("Two.", "", ""), StepError::Occupied),
            (RUN, step(" \n", "Note.", ""), StepError::NoCaption),
            (RUN, step("Order # 7", "", ""), StepError::Comment),
            (RUN, step("One.", "#", ""), StepError::Comment),
            (RUN, step("One.", "", &taken), StepError::TitleTaken),
            (RUN, step(&"a".repeat(20_000), "", ""), StepError::TooLong),
        ];
        for (source, step, error) in cases {
            assert_eq!(add_step(source, 2_000, &step).err(), Some(error));
        }
    }
}
