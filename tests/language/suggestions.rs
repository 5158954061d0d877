//! Errors about numbers and punctuation point to the cause, and their fixes keep the number.

use super::*;

const HEAD: &str = "topic orders\ngroup g reads orders orderly\nproducer p1\n";

/// Returns the source that the error in `line` marks, and its fix, which must repair the line.
fn marked(line: &str) -> (String, Option<String>) {
    let mut text = format!("{HEAD}{line}\n");
    let Diagnostic { span, fix, .. } = problem(&text);
    let marked = text[span.start..span.end].to_owned();
    if let Some(fix) = &fix {
        text.replace_range(fix.span.start..fix.span.end, &fix.replacement);
        assert!(load(&text).is_ok(), "{text}");
    }
    (marked, fix.map(|fix| fix.replacement))
}

#[test]
fn a_decimal_comma_or_stray_punctuation_gets_a_fix() {
    for (line, wrong, fix) in [
        ("at 1,5m p1 sends A1", "1,5m", "1.5m"),
        ("at 1,05s p1 sends A1", "1,05s", "1.05s"),
        ("at 1s g handles in 0，5 seconds", "0，5", "0.5"),
        ("at 1s p1 sends 9 messages over 2 groups, skew 1,2", "1,2", "1.2"),
        ("run until 5 minutes.", "minutes.", "minutes"),
        ("run until 5分钟。", "5分钟。", "5分钟"),
        ("at 1s p1 sends A1 A2;", "A2;", "A2"),
        ("at 5s: p1 sends A1", "5s:", "5s"),
        ("at 5 p1 sends A1", "5", "5s"),
    ] {
        assert_eq!(marked(line), (wrong.to_owned(), Some(fix.to_owned())), "{line}");
    }
}

#[test]
fn a_missing_time_is_not_taken_for_a_misspelt_keyword() {
    assert_eq!(marked("A1 fails always"), ("A1".to_owned(), None));
    assert_eq!(marked("a 5s p1 sends A1"), ("a".to_owned(), Some("at".to_owned())));
}

#[test]
fn a_suggestion_never_changes_a_number() {
    for line in [
        "run until 5 weeks",
        "run until 1 000 ms",
        "run until .5s",
        "run until -5s",
        "at 2 mins. and 3 p1 sends A1",
        "at 1s g batch 1,5",
        "model 6.3",
    ] {
        assert_eq!(marked(line).1, None, "{line}");
    }
}
