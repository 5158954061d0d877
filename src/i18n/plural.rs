//! English plural selection in catalogue texts.

/// Resolves each `‹one|many›` in an English text by the last number before it: `1 ‹queue|queues›`
/// becomes `1 queue`.
pub fn resolve_plurals(text: String) -> String {
    if !text.contains('‹') {
        return text;
    }
    let mut out = String::with_capacity(text.len());
    let mut rest = text.as_str();
    while let Some((before, behind)) = rest.split_once('‹') {
        out.push_str(before);
        let (choice, after) = behind.split_once('›').unwrap_or((behind, ""));
        let (one, many) = choice.split_once('|').unwrap_or((choice, choice));
        out.push_str(if ends_with_one(&out) { one } else { many });
        rest = after;
    }
    out.push_str(rest);
    out
}

/// Whether the last number of a text is 1.
fn ends_with_one(text: &str) -> bool {
    let mut numbers =
        text.split(|c: char| c.is_whitespace() && c != '\u{2009}' || "(:,".contains(c));
    let last = numbers.rfind(|word| word.starts_with(|c: char| c.is_ascii_digit()));
    last == Some("1")
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::resolve_plurals;

    #[test]
    fn a_word_follows_the_number_before_it() {
        let say = |text: &str| resolve_plurals(text.to_owned());
        assert_eq!(say("1 ‹queue|queues›"), "1 queue");
        assert_eq!(say("21 ‹queue|queues›"), "21 queues");
        assert_eq!(say("1\u{2009}001 ‹queue|queues›"), "1\u{2009}001 queues");
        assert_eq!(say("q1: 0 ‹topic|topics› new, 1 ‹is|are› gone"), "q1: 0 topics new, 1 is gone");
        assert_eq!(say("all 1 ‹thread|threads› of c2 ‹is|are› busy"), "all 1 thread of c2 is busy");
    }
}
