//! Removes what an author writes for themselves: speaker notes and comments.

use crate::input::normalize;
use crate::syntax::ast::LineKind;
use crate::syntax::lex::comment_start;
use crate::syntax::parse::parse;
use crate::syntax::prose::is_prose;

/// Returns a source without its speaker notes and comments; `None` if it has neither.
pub fn without_notes(source: &str) -> Option<String> {
    let has_note = |line: &str| keyword(line).eq_ignore_ascii_case("note");
    if !source.contains(['#', '＃']) && !source.lines().any(has_note) {
        return None;
    }

    let whole = normalize(source);
    let mut kept = String::new();
    let mut is_in_note = false;

    for line in parse(&whole).scenario.lines {
        let is_continuation = line.kind == LineKind::Continuation;
        match line.kind {
            LineKind::Comment => continue,
            LineKind::Blank => {}
            _ if is_continuation || keyword(&line.text) == "zh" => {}
            _ => is_in_note = has_note(&line.text),
        }
        if is_in_note && line.kind != LineKind::Blank {
            continue;
        }

        let comment = comment_start(&line.text, is_continuation || is_prose(&line.text));
        kept += comment.map_or(&*line.text, |start| line.text[..start].trim_end());
        kept += line.eol.text();
    }
    (kept != *whole).then_some(kept)
}

fn keyword(line: &str) -> &str {
    line.split_whitespace().next().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn notes_go_with_their_continuations_and_translations_and_comments_go_everywhere() {
        let source = "# private\ntitle Order #1 # private\ntopic t 1 queue # private\n\nbeat 1s Shown.\n\
                      zh 显示。\nnote Private,\n  still private.\nzh 备注。\n\nbeat 2s Also shown.\n";
        let public =
            "title Order #1\ntopic t 1 queue\n\nbeat 1s Shown.\nzh 显示。\n\nbeat 2s Also shown.\n";

        assert_eq!(without_notes(source).as_deref(), Some(public));
        assert_eq!(without_notes(public), None);
    }
}
