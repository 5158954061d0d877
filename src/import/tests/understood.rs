//! The review is safe about code that it understands, and only about that.

use super::*;

/// Each line of the tables replaces `LISTENER` or `SENDER`.
const PROGRAM: &str = include_str!("cases/understood/Shop.java");
const SEND: &str = r#"mq.syncSendOrderly("orders", text, orderId);"#;

/// Returns the lines of a table whose review is not as expected.
fn misjudged(table: &str, is_safe: bool) -> Vec<String> {
    let mut wrong = Vec::new();
    for line in table.lines().filter(|line| !line.is_empty()) {
        let (heading, code) = line.split_once(": ").unwrap();
        let condition = Condition::all().find(|one| one.code() == heading).unwrap();
        let (listener, sender) =
            if heading.ends_with("-sends") { ("", code) } else { (code, SEND) };
        let result = read(&[&PROGRAM
            .replace("LISTENER", listener)
            .replace("SENDER", sender)
            .replace("SEND;", SEND)]);

        let is_right = if is_safe {
            result.reviews[0].verdict == Verdict::Safe
        } else {
            result.verdict(condition).is_some_and(|verdict| verdict < Verdict::Safe)
        };
        if !is_right {
            wrong.push(format!("{line} {:?}", result.doubts().first().map(|one| &one.check.text)));
        }
    }
    wrong
}

#[test]
fn code_that_may_break_the_order_is_never_safe() {
    let wrong = misjudged(include_str!("cases/understood/not-safe.txt"), false);
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn ordinary_code_is_safe() {
    let wrong = misjudged(include_str!("cases/understood/safe.txt"), true);
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
