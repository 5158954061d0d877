//! Respells characters that input methods, word processors and chat programs substitute.

use super::line::Respelled;
use crate::syntax::lex::is_blank;

/// Opening quotes and the characters that may close them.
const QUOTES: [(&str, &str); 3] = [("“”„＂", "”“＂\""), ("‘’'＇", "’‘'＇"), ("「『", "」』")];

/// Whether a character has no width and no meaning in a statement.
pub fn is_invisible(c: char) -> bool {
    matches!(c, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}' | '\u{2066}'..='\u{2069}')
}

/// Returns the ASCII spelling of a character, if it has another one.
fn ascii(c: char) -> Option<String> {
    Some(match c {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(u32::from(c) - 0xfee0)?.to_string(),
        '、' => ",".to_owned(),
        '。' => ".".to_owned(),
        '…' => "..".to_owned(),
        '‐' | '‑' | '–' | '−' => "-".to_owned(),
        _ if is_invisible(c) => String::new(),
        _ => return None,
    })
}

/// Whether a character outside straight quotes may be respelled.
pub(super) fn is_respelled(c: char) -> bool {
    ascii(c).is_some() || (c != '\'' && QUOTES.iter().any(|(open, _)| open.contains(c)))
}

/// Returns a word with all of its characters respelled.
pub(crate) fn folded(word: &str) -> String {
    word.chars().map(|c| ascii(c).unwrap_or_else(|| c.to_string())).collect()
}

/// Returns a word without the punctuation around it. `%` and braces are syntax, and a sign or a
/// point before a digit is part of the number, so they stay.
pub(crate) fn trim_punctuation(word: &str) -> &str {
    let is_stray = |c: char| !c.is_alphanumeric() && !"%{}".contains(c);
    let word = word.trim_end_matches(is_stray);
    let (marks, rest) = word.split_at(word.len() - word.trim_start_matches(is_stray).len());
    match rest.starts_with(|c: char| c.is_ascii_digit()) {
        true => &word[marks.trim_end_matches(['-', '.']).len()..],
        false => rest,
    }
}

/// Respells the characters from byte `from` up to the comment.
pub(super) fn respell(line: &mut Respelled, from: usize) {
    let text = line.text();
    let mut edits = Vec::new();
    let (mut at, mut at_start) = (from, true);
    // The word before the current one, and whether the current one keeps its characters.
    let (mut word, mut previous, mut verbatim) = (String::new(), String::new(), false);
    while let Some(c) = text[at..].chars().next() {
        let rest = &text[at..];
        if at_start && matches!(c, '#' | '＃') {
            edits.push((at..at + c.len_utf8(), "#".to_owned()));
            break;
        }
        if c == '"' {
            at += straight_quote_length(rest);
            continue;
        }
        if let Some((length, inner)) = typographic_quote(rest).filter(|_| at_start) {
            let escaped = inner.replace('\\', "\\\\").replace('"', "\\\"");
            edits.push((at..at + length, format!("\"{escaped}\"")));
            at += length;
            continue;
        }
        let new = ascii(c);
        let separates = is_blank(c) || c == ',' || new.as_deref() == Some(",");
        if separates && !word.is_empty() {
            previous = std::mem::take(&mut word);
        }
        if at_start && !separates {
            // The spelling of a message group decides its queue, and Chinese text has its own
            // punctuation.
            let mut chars = rest.chars().take_while(|c| !is_blank(*c));
            verbatim = previous.eq_ignore_ascii_case("message-group")
                && chars.any(|c| !c.is_ascii() && !is_respelled(c));
        }
        if !separates {
            word.push_str(new.as_deref().unwrap_or(&rest[..c.len_utf8()]));
        }
        let keeps = verbatim && !is_invisible(c);
        edits.extend(new.filter(|_| !keeps).map(|new| (at..at + c.len_utf8(), new)));
        let ends_word = is_blank(c) || (separates && !keeps);
        at_start = ends_word || (at_start && is_invisible(c));
        verbatim &= !at_start;
        at += c.len_utf8();
    }
    line.replace_all(edits);
}

/// Returns the length of the `"..."` that starts `text`, or of all of it if it is not closed.
fn straight_quote_length(text: &str) -> usize {
    let mut escaped = false;
    let close = text.char_indices().skip(1).find(|(_, c)| {
        let closes = *c == '"' && !escaped;
        escaped = *c == '\\' && !escaped;
        closes
    });
    close.map_or(text.len(), |(at, _)| at + 1)
}

/// Returns the length and the content of the typographic or single quote that starts `text`.
fn typographic_quote(text: &str) -> Option<(usize, &str)> {
    let open = text.chars().next()?;
    let (_, closers) = QUOTES.iter().find(|(openers, _)| openers.contains(open))?;
    let ends_word = |rest: &str| {
        let next = rest.chars().find(|c| !is_invisible(*c));
        next.is_none_or(|c| is_blank(c) || ",，、|｜".contains(c))
    };
    let mut ends = text.char_indices().skip(1).filter(|(_, c)| closers.contains(*c));
    let (at, close) = ends.find(|(at, c)| ends_word(&text[at + c.len_utf8()..]))?;
    Some((at + close.len_utf8(), &text[open.len_utf8()..at]))
}

/// Respells the separators and the mark of a question whose answers are separated by `｜`, and a
/// full-width mark in a question that has no other.
pub(super) fn respell_answers(line: &mut Respelled) {
    for (wide, narrow) in [('｜', "|"), ('＊', "*")] {
        if !line.text().contains(narrow) && (wide == '｜' || line.text().contains('|')) {
            let found = line.text().match_indices(wide);
            let edits = found.map(|(at, old)| (at..at + old.len(), narrow.to_owned())).collect();
            line.replace_all(edits);
        }
    }
}
