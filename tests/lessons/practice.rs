//! Every lesson says how to apply it, can be found by keywords, and has no warning.

use lockstep_scenario::{Evidence, Lang, load, play, warnings};

use crate::support;

#[path = "../../xtask/src/real_broker/advice/lesson.rs"]
mod advice_check;

#[test]
fn every_lesson_ends_with_advice_and_code() {
    support::each("www/lessons", 30, |name, text| {
        let found = load(text).unwrap().annotations;
        let is_translated = matches!(&found.practice[..], [one] if one.zh.is_some());
        let is_comment = |line: &&str| line.starts_with('#') || line.starts_with("//");
        let statements = found.code.lines().filter(|line| !is_comment(line)).count();
        let faults = [
            ("needs one `practice` line with its `zh`", !is_translated),
            ("needs 1 to 8 `code` lines besides comments", !(1..=8).contains(&statements)),
            ("needs `keywords`", found.keywords.is_empty() && !name.contains("-repaired")),
        ];
        faults.iter().filter(|(_, is)| *is).map(|(fault, _)| format!("{name} {fault}")).collect()
    });
}

#[test]
fn the_advice_check_reads_what_the_page_shows() {
    for (name, text) in support::texts("www/lessons") {
        let shown = load(&text).unwrap().annotations;
        assert_eq!(advice_check::code(&text), shown.code, "{name}");
        let advice = [Lang::En, Lang::Zh].map(|lang| shown.practice[0].get(lang));
        assert_eq!(advice_check::advice(&text), advice, "{name}");
    }
}

#[test]
fn no_lesson_has_a_warning() {
    support::each("www/lessons", 30, |name, text| {
        let program = load(text).unwrap();
        let session = play(&program);
        let found = warnings(text, Some(&Evidence::of(&session, program.until_ms, true)));
        found.iter().map(|w| format!("{name}:{}: {:?}", w.span.line, w.kind)).collect()
    });
}

#[test]
fn code_that_shuts_a_consumer_down_waits_for_its_listener() {
    for (name, text) in support::texts("www/lessons") {
        let code = load(&text).unwrap().annotations.code;
        if code.contains("consumer::shutdown") || code.contains("consumer.shutdown") {
            assert!(code.contains("setAwaitTerminationMillisWhenShutdown"), "{name}");
        }
    }
}
