//! Respells RocketMQ's tag expressions: `*` subscribes to every tag, and `||` separates tags.

use super::keywords::is_keyword;
use super::line::{Respelled, Word};
use crate::syntax::lex::{lex, quote};
use crate::syntax::names::Declared;

/// Respells each `tagged ...` from byte `from` on.
pub(super) fn respell(line: &mut Respelled, from: usize, declared: &Declared) {
    let words = line.words(from);
    let (mut edits, mut index) = (Vec::new(), 1);
    while let Some(word) = words.get(index) {
        index += 1;
        if word.text != "tagged" || word.is_free_value || declared.is_name("tagged") {
            continue;
        }
        let (tags, count) = expression(&words[index..]);
        let Some(last) = words[index..index + count].last().filter(|_| !tags.is_empty()) else {
            continue;
        };
        let written = &words[index..index + count];
        let is_canonical = count == 2 * tags.len() - 1
            && written.iter().all(|word| word.text != "," && !word.text.contains("||"));
        if tags == ["*"] {
            edits.push((words[index - 2].range.end..last.range.end, String::new()));
        } else if !is_canonical {
            let tags: Vec<String> = tags.iter().map(|tag| quote(tag)).collect();
            edits.push((written[0].range.start..last.range.end, tags.join(" or ")));
        }
        index += count;
    }
    line.replace_all(edits);
}

/// Returns the tags of the expression that starts `words`, and the number of words in it.
fn expression(words: &[Word]) -> (Vec<String>, usize) {
    let (mut tags, mut count, mut expects_tag) = (Vec::new(), 0, true);
    for (index, word) in words.iter().enumerate() {
        // A comma may also end the subscription and begin the next option.
        let is_tag = |next: &Word| {
            !is_keyword(&next.text) && !next.text.starts_with(|c: char| c.is_ascii_digit())
        };
        let separates =
            word.text == "or" || (word.text == "," && words.get(index + 1).is_some_and(is_tag));
        if separates && !expects_tag {
            expects_tag = true;
            continue;
        }
        let lexed = lex(&word.text, false);
        let text = lexed.tokens.first().and_then(|token| token.text());
        let Some(text) = text.filter(|text| expects_tag || text.starts_with("||")) else { break };
        match text.contains("||") {
            true => tags.extend(
                text.split("||").map(str::trim).filter(|tag| !tag.is_empty()).map(str::to_owned),
            ),
            false => tags.push(text.to_owned()),
        }
        expects_tag = word.text.ends_with("||");
        count = index + 1;
    }
    (tags, count)
}
