#![allow(clippy::unwrap_used, reason = "a test may fail by panic")]

use lockstep_scenario::{Lang, Program, load};

use super::*;
use crate::base::storage::{self, Area, in_memory, title_of};
use crate::fixtures::LESSONS;
use crate::i18n::panel::new_scenario;
use crate::lesson::scenario::{FIRST, FIRST_TEXT};
use crate::playground::{Clients, OutcomeText, Question, STARTER, propose_steps};
use crate::teaching::store;

const CRASH: &str = "at 3s p1 sends A1\nat 3.3s p1 sends A2\nat 4s c1 crashes\n";

fn prose(text: &str) -> Prose {
    Prose { text: text.to_owned(), chinese: None }
}

fn proposed(source: &str, locale: Locale) -> Draft {
    let scenario = Scenario::of_link(source, FIRST, FIRST_TEXT).unwrap();
    let draft = Draft::new(&scenario, propose_steps(&scenario, 0, locale, &|| false));
    let draft = draft.of_document(DocumentId(1));
    Draft { title: prose("Mine"), ..draft }
}

fn shop(actions: &str) -> Draft {
    proposed(&format!("{STARTER}{actions}"), Locale::En)
}

fn quiz(question: &str, answers: [&str; 2]) -> Option<Quiz> {
    let mut answers = answers.map(|text| Answer { text: prose(text), ..Answer::default() });
    answers[1].is_correct = true;
    Some(Quiz { question: prose(question), answers: answers.into(), ..Quiz::default() })
}

/// Compiles the lesson, which must have the run that it was made from.
fn lesson(draft: &Draft) -> Program {
    let source = draft
        .to_source()
        .unwrap_or_else(|error| panic!("{error:?}: {:?}", load(&draft.print()).err()));
    let program = load(&source).unwrap();
    assert_eq!(program.journal(), load(&draft.source).unwrap().journal());
    program
}

#[test]
fn sends_a_crash_and_its_outcome_become_three_steps() {
    let program = lesson(&shop(CRASH));
    let captions: Vec<&str> = program.steps.iter().map(|step| &*step.text.en).collect();

    assert_eq!(captions.len(), 3, "{captions:?}");
    assert!(captions[0].starts_with("Shop sends A1 A2."), "{captions:?}");
    assert!(captions[1].starts_with("c1 crashes.") && captions[1].contains("lock"), "{captions:?}");
    assert!(captions[2].starts_with("c2 took over"), "{captions:?}");
    assert_eq!(program.until_ms, program.steps[2].at_ms + 1_000);
    assert_eq!(program.title, Text { en: "Mine".into(), zh: None });
}

#[test]
fn every_ready_question_becomes_a_lesson() {
    for question in Question::all() {
        for locale in Locale::ALL {
            let (source, _) = question.scenario(Clients::Remoting).unwrap();
            let steps = lesson(&proposed(&source, locale)).steps;
            let prompt = OutcomeText(locale).nothing_sent();
            assert!(steps.iter().all(|step| !step.text.en.contains(&prompt)), "{}", question.id);
            assert!(steps.is_sorted_by(|a, b| a.at_ms < b.at_ms), "{}", question.id);
        }
    }
}

#[test]
fn a_lesson_from_a_built_in_one_has_none_of_its_claims() {
    let program = lesson(&proposed(FIRST_TEXT, Locale::En));
    assert!(program.asks.is_empty() && program.goals.is_empty() && program.expectations.is_empty());
    assert_eq!(program.about, Text::default());
}

#[test]
fn a_new_scenario_loses_its_placeholders() {
    for locale in Locale::ALL {
        let scenario = Scenario::read("", new_scenario(locale)).unwrap();
        assert!(Draft::new(&scenario, Vec::new()).title.is_blank());
        assert_eq!(lesson(&proposed(&scenario.text, locale)).about, Text::default());
    }
}

#[test]
fn editing_a_written_lesson_keeps_all_its_content() {
    let content = |source: &str| {
        let program = load(source).unwrap();
        let steps: Vec<_> =
            program.steps.into_iter().map(|step| (step.at_ms, step.text, step.notes)).collect();
        let asks: Vec<_> = program
            .asks
            .into_iter()
            .map(|ask| (ask.at_ms, ask.question, ask.choices, ask.notes))
            .collect();
        let statements = source.lines().filter(|line| line.starts_with(char::is_alphabetic));
        (program.title, program.until_ms, steps, asks, statements.count())
    };

    for (id, text) in LESSONS {
        let own = text.replacen(title_of(text), "Mine", 1);
        let draft = Draft::new(&Scenario::read("", &own).unwrap(), Vec::new());
        assert_eq!(draft.to_source().map(|source| content(&source)), Ok(content(&own)), "{id}");
    }
}

#[test]
fn a_question_is_asked_on_the_picture_of_the_step_before() {
    let mut draft = shop(CRASH);
    draft.steps[2].quiz = quiz("Who gets A2", ["c1", "c2"]);
    let program = lesson(&draft);

    let ask = &program.asks[0];
    assert_eq!((&*ask.question.en, ask.at_ms), ("Who gets A2", program.steps[1].at_ms + 1));
    assert!(!ask.choices[0].right && ask.choices[1].right);
}

#[test]
fn typed_text_stays_text() {
    let mut draft = shop(CRASH);
    for text in [
        "<b>\"a\" & #7</b>",
        "5s later，“A1” 到达。",
        "：at 2s p1 sends A2",
        "a | b * `c`",
        "500 ms pass.",
    ] {
        let answer = text.replace('|', "/");
        draft.title = prose(text);
        draft.steps[0].caption = prose(text);
        draft.steps[0].notes = vec![prose(text)];
        draft.steps[0].quiz = quiz(&format!("{answer}?"), [&answer, "no"]);

        let program = lesson(&draft);
        let step = &program.steps[0];
        assert_eq!([&program.title.en, &step.text.en, &step.notes[0].en], [text; 3]);
        assert_eq!(step.at_ms, draft.steps[0].at_ms, "{text}");
        assert_eq!(program.asks[0].question.en, format!("{answer}?"));
        assert_eq!(program.asks[0].choices[0].text.en, answer);
    }

    draft.steps[0].caption = prose("One\nat 2s p1 sends A2\u{2028}seed 3");
    assert_eq!(lesson(&draft).steps[0].text.en, "One. at 2s p1 sends A2 seed 3");
}

#[test]
fn text_that_is_missing_or_would_be_lost_is_reported_at_its_step() {
    let valid = shop(CRASH);
    let rejects = |step, problem, change: fn(&mut Draft)| {
        let mut draft = valid.clone();
        change(&mut draft);
        assert_eq!(draft.to_source(), Err(DraftError { step, problem }));
    };

    rejects(None, Problem::NoTitle, |draft| draft.title = prose(" "));
    rejects(None, Problem::TitleTaken, |draft| draft.title = prose("Playground"));
    rejects(None, Problem::NoSteps, |draft| draft.steps.clear());
    rejects(Some(1), Problem::NoCaption, |draft| draft.steps[1].caption = prose(" \n"));
    rejects(Some(1), Problem::Comment, |draft| draft.steps[1].caption = prose("Order # 7"));
    rejects(Some(1), Problem::Comment, |draft| draft.steps[1].notes.push(prose("#")));
    rejects(Some(0), Problem::TooLong, |draft| draft.steps[0].caption = prose(&"a".repeat(20_000)));
    rejects(Some(2), Problem::IncompleteQuestion, |draft| {
        draft.steps[2].quiz = quiz("Who?", ["", "c2"])
    });
    rejects(Some(2), Problem::Outdated, |draft| {
        draft.steps[2].other_lines = "show consumer c9\n".into()
    });
}

#[test]
fn a_stored_draft_keeps_its_edits_when_the_run_goes_on() {
    let mut draft = shop(CRASH);
    draft.steps[0].caption = prose("Two messages.");
    draft.steps[0].is_edited = true;
    draft.steps.pop();
    draft.save();
    assert_eq!(shop(CRASH).restored(false), draft);

    let longer = shop(&format!("{CRASH}at 9s c2 crashes\n")).restored(false);
    assert!(longer.has_outdated_steps);
    assert_eq!(longer.steps[0], draft.steps[0]);
    assert!(longer.steps.iter().any(|step| step.caption.text.starts_with("c2 crashes")));
}

#[test]
fn an_edited_step_follows_its_action_when_another_comes_between() {
    let mut draft = shop(CRASH);
    draft.steps[1].caption = prose("It is gone.");
    draft.steps[1].is_edited = true;
    assert_eq!(draft.steps[1].at_ms, 5_000);
    draft.save();

    let changed = shop(&format!("{CRASH}at 4.3s p1 sends B1\n")).restored(false);
    assert_eq!(changed.steps[1], Step { at_ms: 4_298, ..draft.steps[1].clone() });
    assert!(changed.steps.iter().all(|step| !step.caption.text.starts_with("c1 crashes")));
}

#[test]
fn a_finished_lesson_replaces_its_earlier_version_whatever_its_title() {
    let first: Rc<str> = shop(CRASH).to_source().unwrap().into();
    let renamed: Rc<str> = first.replace("Mine", "Other").into();
    let copy: Rc<str> = renamed.replace("c1 crashes.", "It is gone.").into();
    for (source, earlier) in
        [(&first, None), (&renamed, Some(&first)), (&copy, None), (&copy, None)]
    {
        FinishedLesson::new(source, earlier.cloned().as_slice()).unwrap().keep();
    }

    let [(_, track)] = &store::tracks()[..] else { panic!("expected one track") };
    let stored = Vec::from_iter(track.items.iter().filter_map(|item| item.content.own_source()));
    assert_eq!(stored, [&*renamed, &copy]);
}

#[test]
fn actions_that_follow_at_once_are_one_step_and_no_question_shows_the_next() {
    let mut draft =
        shop("at 3s A1 takes 6s\nat 3s p1 sends A1\nat 3.001s c2 crashes\nat 3.5s c1 crashes\n");
    let caption = draft.steps[0].caption.text.clone();
    assert!(
        ["6 s", "Shop sends A1", "c2 crashes"].iter().all(|part| caption.contains(part)),
        "{caption}"
    );

    draft.steps[1].quiz = quiz("Who crashes?", ["c2", "c1"]);
    assert!(lesson(&draft).asks[0].at_ms < 3_500);
}

#[test]
fn a_slide_has_the_headings_and_notes_that_were_typed() {
    let mut draft = shop(CRASH);
    draft.steps[0].caption = prose("Orderly vs. concurrent listeners. They differ.");
    draft.steps[1].caption = prose("A second broker\nClients find it later.");
    draft.steps[1].notes = vec![prose("- first\n\n- second")];

    let steps = lesson(&draft).steps;
    assert_eq!(steps[0].heading(Lang::En), "Orderly vs. concurrent listeners");
    assert_eq!(
        [steps[1].heading(Lang::En), steps[1].rest(Lang::En)],
        ["A second broker", "Clients find it later."]
    );
    assert_eq!(Vec::from_iter(steps[1].notes.iter().map(|note| &note.en)), ["- first", "- second"]);
}

#[test]
fn a_question_and_its_answers_may_have_any_characters() {
    for (question, answers) in [
        ("Why? Choose one.", ["Really?", "No"]),
        ("Is it a || b?", ["TagA || TagB", "Subscribe to *"]),
        ("选一个", ["*", r"甲｜乙 C:\"]),
    ] {
        let mut draft = shop(CRASH);
        draft.steps[1].quiz = quiz(question, answers);

        let ask = &lesson(&draft).asks[0];
        assert_eq!(ask.question.en, question);
        assert_eq!(
            Vec::from_iter(ask.choices.iter().map(|choice| (&*choice.text.en, choice.right))),
            [(answers[0], false), (answers[1], true)]
        );
    }
}

#[test]
fn a_draft_outlasts_its_tab_and_belongs_to_its_document() {
    let fresh = |actions: &str, document| {
        let draft = Draft { title: Prose::default(), ..shop(actions) };
        draft.of_document(DocumentId(document)).restored(false)
    };
    let longer = format!("{CRASH}at 9s p1 sends B1\n");
    let draft = shop(CRASH);
    draft.save();
    in_memory::remove(Area::Tab, &draft.key);
    assert_eq!(fresh(CRASH, 1), draft);

    draft.finish();
    assert_eq!(*fresh(&longer, 1).earlier()[0], draft.to_source().unwrap());
    assert_eq!(fresh(&longer, 2).title, Prose::default());
}

#[test]
fn the_drafts_of_two_tabs_both_outlast_them() {
    let close_tab =
        || in_memory::keys(Area::Tab).iter().for_each(|key| in_memory::remove(Area::Tab, key));
    let drafts = ["Ours", "Theirs"].map(|title| Draft { title: prose(title), ..shop(CRASH) });
    for draft in drafts {
        draft.save();
        draft.save();
        close_tab();
    }

    for title in ["Ours", "Theirs"] {
        let draft = shop(CRASH).restored(true);
        assert_eq!(draft.title, prose(title));
        draft.finish();
        close_tab();
    }
    assert_eq!(storage::keys(Area::Shared, "").len(), 2);
}

#[test]
fn a_draft_of_format_1_migrates_to_the_run_that_continues_its_own() {
    let key = "lockstep.lesson-draft.Playground".to_owned();
    Draft { key, document: None, title: prose("Released"), ..shop(CRASH) }.save();

    assert_eq!(shop("at 4s p1 sends B1\n").restored(false).title, prose("Mine"));
    assert_eq!(
        shop(&format!("{CRASH}at 9s p1 sends B1\n")).restored(false).title,
        prose("Released")
    );
}

/// Stores the draft of a shop as a release did whose form renamed the producer and an event.
fn store_renamed_draft() {
    let mut draft = shop(CRASH);
    let names =
        ["label    p1: Shop\nzh       商城\n", "event    A2 B2 C2 D2 E2 F2: paid\nzh       支付\n"];
    for lines in names {
        assert!(draft.body.contains(lines));
        draft.body = draft.body.replace(lines, "");
    }
    draft.steps[0].caption.text = draft.steps[0].caption.text.replace("Shop", "Refunds");

    let names = r#"[
        {"head": "label p1", "text": {"text": "Refunds", "chinese": null}, "original": {"text": "Shop", "chinese": "商城"}},
        {"head": "event A2 B2 C2 D2 E2 F2", "text": {"text": "approved", "chinese": null}, "original": {"text": "paid", "chinese": "支付"}}
    ]"#;
    draft.names = serde_json::from_str(names).unwrap();
    draft.save();
}

#[test]
fn a_stored_draft_keeps_its_names_also_after_a_change_of_the_run() {
    store_renamed_draft();

    for actions in [CRASH.to_owned(), format!("{CRASH}at 70s p1 sends A3\n")] {
        let lesson = lesson(&shop(&actions).restored(false));
        let names = &lesson.presentation;

        assert!(lesson.steps[0].text.en.starts_with("Refunds sends"), "{actions}");
        assert_eq!(names.label("p1").unwrap().get(Lang::Zh), "Refunds");
        assert_eq!(names.event("B2").unwrap().en, "approved");
        assert_eq!(names.label("A").unwrap().en, "Order 1064");
    }
}

#[test]
fn an_own_lesson_goes_before_the_closing_slides() {
    let track = "track 2\nslide Welcome\nlesson C1\nslide Summary\nslide Thanks\n";
    let key = store::add_track(track);
    let source = shop(CRASH).to_source().unwrap().into();

    let track = FinishedLesson::new(&source, &[]).unwrap().add_to_track(Some(&key));
    let titles = Vec::from_iter(track.items.iter().map(|item| item.content.title(Locale::En)));
    assert_eq!(titles[2..], ["Mine", "Summary", "Thanks"]);
}

#[test]
fn a_rolling_restart_is_one_action() {
    let draft = shop("at 3s p1 sends A1 B1\nat 12s rolling-restart of billing graceful\n");
    let captions = Vec::from_iter(draft.steps.iter().map(|step| &step.caption.text));
    let changes =
        captions.iter().filter(|text| text.contains("shuts down") || text.contains("starts"));

    assert_eq!(changes.count(), 1, "{captions:#?}");
    assert!(
        captions.iter().any(|text| text.starts_with("A rolling restart begins.")),
        "{captions:#?}"
    );
}
