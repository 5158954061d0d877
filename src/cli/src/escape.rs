//! Escaping of characters that would control a terminal instead of appearing on it.

use std::borrow::Cow;

/// Whether `c` is a control character other than a tab, or overrides the direction of text.
fn is_unsafe(c: char) -> bool {
    (c.is_control() && c != '\t') || matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

/// Escapes one line of text: ESC becomes `\u{1b}` and a line feed `\n`.
pub(crate) fn line(text: &str) -> Cow<'_, str> {
    replace(text, |c| c.escape_default().to_string())
}

/// Escapes the characters that JSON allows unescaped in strings, without changing the value.
/// `json` must be compact.
pub(crate) fn json(json: &str) -> Cow<'_, str> {
    replace(json, |c| format!("\\u{:04x}", u32::from(c)))
}

fn replace(text: &str, escape: fn(char) -> String) -> Cow<'_, str> {
    if !text.contains(is_unsafe) {
        return Cow::Borrowed(text);
    }
    let mut escaped = String::with_capacity(text.len());
    for c in text.chars() {
        if is_unsafe(c) {
            escaped.push_str(&escape(c));
        } else {
            escaped.push(c);
        }
    }
    Cow::Owned(escaped)
}
