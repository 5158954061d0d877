//! Code is safe only if every path through it is, whatever statements surround it.

use super::understood::{SEND, review_of};
use super::*;
use crate::tests::sample::is_whole;

/// Ways to surround `CODE` that keep it on some path. `N` is a number that makes names unique.
const WRAPPERS: [&str; 14] = [
    "if (text != null) { CODE }",
    "if (text == null) { throw new Error(); } else { CODE }",
    "if (text == null) throw new Error(); else if (text.isEmpty()) { CODE } else throw new Error();",
    r#"switch (text) { case "a": CODE break; default: throw new Error(); }"#,
    r#"switch (text) { case "a" -> throw new Error(); default -> { CODE } }"#,
    r#"for (String partN : List.of("a")) { CODE }"#,
    "for (int iN = 0; iN < 2; iN++) { CODE }",
    "do { CODE } while (text.isEmpty());",
    "while (!text.isEmpty()) { CODE }",
    "try { CODE } catch (IllegalStateException eN) { throw eN; }",
    r#"try { CODE } finally { log.info("done"); }"#,
    "synchronized (this) { CODE }",
    "transactions.executeWithoutResult(statusN -> { CODE });",
    r#"List.of("a").forEach(itemN -> { CODE });"#,
];

/// Ways to surround `CODE` in a `catch` block that leave a path without it.
const PARTIAL: [&str; 8] = [
    "if (text.isEmpty()) { CODE }",
    r#"switch (text) { case "a": CODE default: break; }"#,
    r#"switch (text) { case "a" -> { CODE } default -> log.info(text); }"#,
    r#"for (String partN : text.split(",")) { CODE }"#,
    "while (text.isEmpty()) { CODE }",
    "try { Thread.sleep(1); } catch (InterruptedException eN) { CODE }",
    "try { CODE } catch (DuplicateKeyException eN) { }",
    "List.of(text).forEach(itemN -> { CODE });",
];

fn wrap(wrapper: &str, code: &str, number: usize) -> String {
    let named =
        ["part", "i", "e", "status", "item"].iter().fold(wrapper.to_owned(), |text, name| {
            text.replace(&format!("{name}N"), &format!("{name}{number}"))
        });
    named.replace("CODE", code)
}

/// Splits a line of a table where it closes its method to declare others.
fn statements_and_members(code: &str) -> (&str, &str) {
    let mut depth = 0;
    let end = code.find(|c| {
        depth += i32::from(c == '{') - i32::from(c == '}');
        depth < 0
    });
    code.split_at(end.unwrap_or(code.len()))
}

fn is_doubted(heading: &str, code: &str) -> bool {
    let condition = Condition::all().find(|one| one.code() == heading).unwrap();
    review_of(heading, code).verdict(condition).is_some_and(|verdict| verdict < Verdict::Safe)
}

#[test]
fn no_surrounding_statement_makes_unsafe_code_safe() {
    let mut random = fastrand::Rng::with_seed(110);
    let mut wrong = Vec::new();

    for line in
        include_str!("cases/understood/not-safe.txt").lines().filter(|line| !line.is_empty())
    {
        let (heading, code) = line.split_once(": ").unwrap();
        let (statements, members) = statements_and_members(code);
        let helper = if heading.ends_with("-sends") {
            "inner(orderId, text, order, changes); } void inner(String orderId, String text, Order order, List<Change> changes) { CODE"
        } else {
            "inner(text); } void inner(String text) { CODE"
        };

        let single =
            WRAPPERS.iter().filter(|_| is_whole()).map(|wrapper| wrap(wrapper, statements, 0));
        let nested = (0..if is_whole() { 8 } else { 2 }).map(|_| {
            let levels = 0..random.usize(1..=4);
            levels.fold(statements.to_owned(), |inner, level| {
                wrap(WRAPPERS[random.usize(..WRAPPERS.len())], &inner, level)
            })
        });
        let all: Vec<String> = single.chain(nested).chain([statements.to_owned()]).collect();

        let in_helper = all[all.len() - 2..].iter().map(|code| wrap(helper, code, 0));
        for code in all.iter().cloned().chain(in_helper).map(|code| code + members) {
            wrong.extend((!is_doubted(heading, &code)).then(|| format!("{heading}: {code}")));
        }
    }
    assert!(wrong.is_empty(), "{} became safe:\n{}", wrong.len(), wrong.join("\n"));
}

#[test]
fn a_catch_reports_only_if_every_path_through_it_does() {
    let mut random = fastrand::Rng::with_seed(110);
    let rethrow = "throw new Error(e);";

    for (heading, work) in [("retry-in-place", "ledger.book(text);"), ("serial-sends", SEND)] {
        let program =
            |handler: &str| format!("try {{ {work} }} catch (Exception e) {{ {handler} }}");
        for wrapper in PARTIAL {
            let partial = wrap(wrapper, rethrow, 0);
            let nested = wrap(WRAPPERS[random.usize(..WRAPPERS.len())], &partial, 1);

            for handler in [partial, nested] {
                assert!(is_doubted(heading, &program(&handler)), "{handler}");
                if !handler.contains("InterruptedException") {
                    assert!(
                        !is_doubted(heading, &program(&format!("{handler} {rethrow}"))),
                        "{handler}"
                    );
                }
            }
        }
    }
}
