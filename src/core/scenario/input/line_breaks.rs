//! Line breaks other than the line feed.
//!
//! Word processors and web pages have *soft* line breaks: every Unicode line break but CR and LF.
//! They end a line, unless the source is valid only if they are spaces.

use std::borrow::Cow;

use super::respell;
use crate::compile::load_canonical;

/// Whether a character is a line break in Unicode: LF, VT, FF, CR, NEL, LS or PS.
pub fn is_line_break(c: char) -> bool {
    matches!(c, '\n'..='\r' | '\u{85}' | '\u{2028}' | '\u{2029}')
}

pub(crate) fn is_soft_break(c: char) -> bool {
    is_line_break(c) && !matches!(c, '\n' | '\r')
}

/// Returns scenario source whose lines all end in LF or CRLF, for showing it with the line numbers
/// that errors and warnings have.
pub fn unify_line_breaks(text: &str) -> Cow<'_, str> {
    let text = without_lone_returns(text);
    match soft_breaks_end_lines(&text) {
        true => text.replace(is_soft_break, "\n").into(),
        false => text,
    }
}

/// Like [`unify_line_breaks`], but keeps all byte offsets. The end of a line may then be inside a
/// character of the original.
pub(crate) fn with_line_feeds(text: &str) -> Cow<'_, str> {
    let text = without_lone_returns(text);
    match soft_breaks_end_lines(&text) {
        true => padded(&text).into(),
        false => text,
    }
}

/// Replaces each carriage return that ends a line on its own with a line feed.
pub(super) fn without_lone_returns(text: &str) -> Cow<'_, str> {
    if !text.contains('\r') {
        return text.into();
    }
    let line = |line: &str| {
        let body = line.strip_suffix('\n').map_or(line, |body| body.trim_end_matches('\r'));
        body.replace('\r', "\n") + &line[body.len()..]
    };
    text.split_inclusive('\n').map(line).collect::<String>().into()
}

fn soft_breaks_end_lines(text: &str) -> bool {
    let is_valid =
        |text: &str| load_canonical(text).is_ok() || load_canonical(&respell(text).0).is_ok();
    text.contains(is_soft_break) && (is_valid(&padded(text)) || !is_valid(text))
}

/// Replaces each soft line break with spaces and a line feed of the same length in bytes.
fn padded(text: &str) -> String {
    let mut lines = String::new();
    for c in text.chars() {
        match is_soft_break(c) {
            true => lines.push_str(&"  \n"[3 - c.len_utf8()..]),
            false => lines.push(c),
        }
    }
    lines
}
