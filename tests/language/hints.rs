//! Applying the edit that a hint describes.

use super::*;

#[test]
fn an_ambiguous_hint_is_rejected() {
    let text = "topic orders FIFO 4 queues\nmodel 5.3\n";
    let error = |hint: &str| apply_hint(text, hint).expect_err(hint).to_string();
    assert!(error("Write `model 4.9`.").contains("no instruction"));
    assert!(error("Replace `5.3` with `4.9`.").contains("no line is named"));
    assert!(error("In the line `group`, replace `a` with `b`.").contains("0 lines"));
    assert!(error("In the line `model`, replace `5.1` with `4.9`.").contains("exactly once"));
    assert!(error("Look at the model.").contains("names no line"));
    let done = Ok("topic orders FIFO 4 queues\nmodel 4.9\n".to_owned());
    assert_eq!(apply_hint(text, "In the line `model`, replace `5.3` with `4.9`."), done);
    assert_eq!(apply_hint(text, "在 `model` 这一行，把 `5.3` 改成 `4.9`。"), done);
}

const LESSON: &str = "\
topic    orders FIFO 2 queues
group    billing reads orders concurrent
group    audit reads orders concurrent
producer p1
at 1s    p1 sends A1
beat 2s  Stored.
callout  queue q1: concurrent
goal     Keep the order.  when A1 stored
control  Listener: concurrent | orderly
hint     Look at the listeners.
";

#[test]
fn the_solution_edits_statements_and_leaves_the_words_of_the_lesson() {
    let source = format!("{LESSON}hint     Replace every `concurrent` with `orderly`.\n");
    assert_eq!(solution(&source), Some(source.replace("orders concurrent", "orders orderly")));
}

#[test]
fn there_is_no_solution_without_a_valid_edit() {
    assert_eq!(solution("topic orders\n"), None);
    assert_eq!(solution(LESSON), None);
    assert_eq!(solution(&format!("{LESSON}hint Delete the line `topic`.\n")), None);
}
