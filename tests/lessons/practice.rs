//! Every lesson says how to apply it, can be found by keywords, and has no warning.

use lockstep_scenario::{annotations, load, parse, play, warnings, Evidence};

use crate::support;

#[test]
fn every_lesson_ends_with_advice_and_code() {
    support::each("www/lessons", 30, |name, text| {
        let found = annotations(&parse(text).scenario);
        let is_translated = matches!(&found.practice[..], [one] if one.zh.is_some());
        let faults = [
            ("needs one `practice` line with its `zh`", !is_translated),
            ("needs 1 to 8 `code` lines", !(1..=8).contains(&found.code.lines().count())),
            ("needs `keywords`", found.keywords.is_empty() && !name.contains("-repaired")),
        ];
        faults.iter().filter(|(_, is)| *is).map(|(fault, _)| format!("{name} {fault}")).collect()
    });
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
