//! The `practice`, `code` and `keywords` lines.

use super::*;
use lockstep_scenario::{Annotations, Program};

const TEXT: &str = "\
topic    orders
twist    Why? Because.
zh       为什么？因为。
practice Set a limit
         and monitor it.
zh       设置上限。
code     if (failed) { # not a comment
code         return \"x\";
code     }
keywords stuck, dead letter，卡住
";

#[test]
fn annotations_are_read_and_leave_the_program_alone() {
    let found = load(TEXT).unwrap().annotations;
    let practice =
        Text { en: "Set a limit and monitor it.".into(), zh: Some("设置上限。".into()) };
    assert_eq!(found.practice, [practice]);
    assert_eq!(found.code, "if (failed) { # not a comment\n    return \"x\";\n}");
    assert_eq!(found.keywords, ["stuck", "dead letter", "卡住"]);
    let without = TEXT.split("practice").next().expect("has a start");
    let rest = Program { annotations: Annotations::default(), ..load(TEXT).unwrap() };
    assert_eq!(Ok(rest), load(without));
}

#[test]
fn formatting_keeps_the_indentation_of_code() {
    assert_eq!(format(TEXT), TEXT);
    assert_eq!(format(&TEXT.replace("code     ", "code ")), TEXT);
}

#[test]
fn code_cannot_be_translated() {
    let kind = problem("code x = 1\nzh 一\n").kind;
    assert_eq!(kind, DiagnosticKind::NothingAbove { word: "zh" });
}
