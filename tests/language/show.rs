//! `show` lines: the declared focus of a step or question.

use super::*;
use lockstep_scenario::Program;

const RUN: &str = "\
topic    orders FIFO 2 queues
group    billing reads orders orderly
producer p1 to orders
consumer c1 in billing
at 1s    p1 sends A1 A2
beat 3s  A1 is stored.
";

fn declared(lines: &str) -> Vec<Focus> {
    let text = format!("{RUN}{lines}");
    load(&text).expect(lines);
    load(&text).unwrap().focuses
}

#[test]
fn a_step_declares_its_subject_and_view() {
    let line = "show group billing, topic orders queue q1, consumer c1, message A2, why # because";
    let focus = declared(&format!("zh 已存储。\nnote Wait.\n{line}\n")).remove(0);
    let names = [focus.group, focus.topic, focus.consumer].map(|name| name.expect("name").value);
    assert_eq!(names, ["billing", "orders", "c1"]);
    assert_eq!((focus.step_line, focus.queue.map(|queue| queue.value)), (6, Some(1)));
    assert_eq!(focus.message.map(|label| label.value), parse_label("A2"));
    assert_eq!(focus.view.map(|view| view.value), Some(StepView::Why));
}

#[test]
fn every_view_has_a_keyword() {
    for (words, view) in [
        ("inspect queue q0", StepView::Inspect),
        ("log, group billing", StepView::Log(String::new())),
        ("log \"c1 q0\"", StepView::Log("c1 q0".to_owned())),
        ("client-log \"A2\"", StepView::ClientLog("A2".to_owned())),
        ("charts", StepView::Charts),
        ("order-strips", StepView::Processed),
        ("routing", StepView::Routing),
    ] {
        let focus = declared(&format!("show {words}\n")).remove(0);
        assert_eq!(focus.view.map(|view| view.value), Some(view), "{words}");
    }
}

#[test]
fn errors_have_a_position_and_a_suggestion() {
    for (lines, code, position, fix) in [
        ("show group biling", "unknown-name", (7, 12), Some("billing")),
        ("show topic ordres", "unknown-name", (7, 12), Some("orders")),
        ("show consumer p1", "unknown-name", (7, 15), None),
        ("show message A9", "never-sent", (7, 14), None),
        ("show message first", "expected", (7, 14), None),
        ("show queue q2", "no-such-queue", (7, 12), None),
        ("show chart", "expected", (7, 6), Some("charts")),
        ("show charts, routing", "expected", (7, 14), None),
        ("show", "unfinished", (7, 5), None),
        ("show group", "unfinished", (7, 11), None),
        ("show why", "unfinished", (7, 9), None),
        ("show log \"A1", "unclosed-quote", (7, 10), None),
        ("show charts\nshow routing", "twice", (8, 1), None),
        ("seed 2\nshow charts", "nothing-above", (8, 1), None),
        ("ask 4s Next?  A2 * | A1\nshow charts", "does-not-apply", (8, 6), None),
    ] {
        let found = problem(&format!("{RUN}{lines}\n"));
        assert_eq!(
            (found.code(), (found.span.line, found.span.column)),
            (code, position),
            "{lines}"
        );
        if let DiagnosticKind::Expected { expected, .. } = &found.kind {
            assert!(!expected.is_empty(), "{lines}");
        }
        assert_eq!(found.fix.as_ref().map(|fix| fix.replacement.as_str()), fix, "{lines}");
    }
}

#[test]
fn a_declaration_does_not_change_the_program() {
    let with = load(&format!("{RUN}show charts\nzh 已存储。\n"));
    let rest = Program { focuses: Vec::new(), ..with.unwrap() };
    assert_eq!(Ok(rest), load(&format!("{RUN}\nzh 已存储。\n")));
}

#[test]
fn the_word_keeps_its_meaning_in_prose_comments_and_names() {
    assert_eq!(declared("  show charts\n# show charts\nproducer show\nat 2s show sends A3\n"), []);
}

#[test]
fn a_declaration_is_formatted_like_a_statement() {
    let formatted = format(&format!("{RUN}show message  A1 ,why\n"));
    assert_eq!(formatted, format!("{RUN}show     message A1, why\n"));
}

#[test]
fn a_queue_needs_its_topic_if_there_are_several() {
    let text = "topic orders\ntopic other\nbeat 1s Look.\nshow queue q0\n";
    let found = problem(text);
    assert_eq!((found.code(), found.span.line, found.span.column), ("which-one", 4, 12));
}
