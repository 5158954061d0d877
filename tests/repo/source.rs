//! A minimal scanner for Rust source: tokens without comments and literals, and the paths in them.

/// An identifier, `::` or a single punctuation character.
pub(super) struct Token<'a> {
    pub text: &'a str,
    pub line: usize,
}

fn is_word(c: char) -> bool {
    c.is_alphanumeric() || c == '_'
}

/// Length of the comment, string or character literal at the start of `text`, if there is one.
fn ignored_len(text: &str) -> Option<usize> {
    let end_of = |from: usize, end: &str| {
        text[from..].find(end).map_or(text.len(), |at| from + at + end.len())
    };
    if text.starts_with("//") {
        return Some(end_of(2, "\n"));
    }
    if text.starts_with("/*") {
        return Some(end_of(2, "*/"));
    }
    if let Some(raw) = text.strip_prefix('r').or_else(|| text.strip_prefix("br")) {
        let body = raw.trim_start_matches('#');
        let end = format!("\"{}", &raw[..raw.len() - body.len()]);
        return body.starts_with('"').then(|| end_of(text.len() - body.len() + 1, &end));
    }
    let mut chars = text.char_indices();
    let (_, quote) = chars.next()?;
    let is_char = quote == '\'' && (text.starts_with("'\\") || text.chars().nth(2) == Some('\''));
    if quote != '"' && !is_char {
        return None;
    }
    while let Some((at, c)) = chars.next() {
        if c == '\\' {
            chars.next();
        } else if c == quote {
            return Some(at + 1);
        }
    }
    Some(text.len())
}

/// Splits `source` into tokens.
pub(super) fn tokens(source: &str) -> Vec<Token<'_>> {
    let (mut tokens, mut rest, mut line) = (Vec::new(), source, 1);
    while let Some(first) = rest.chars().next() {
        let ignored = ignored_len(rest);
        let len = match ignored {
            Some(len) => len,
            None if is_word(first) => rest.find(|c| !is_word(c)).unwrap_or(rest.len()),
            None if rest.starts_with("::") => 2,
            None => first.len_utf8(),
        };
        let text;
        (text, rest) = rest.split_at(len);
        if ignored.is_none() && !first.is_whitespace() {
            tokens.push(Token { text, line });
        }
        line += text.matches('\n').count();
    }
    tokens
}

/// A path that occurs in the code.
pub(super) struct UsedPath {
    /// The segments, with `super` and `self` resolved to a path that starts with `crate`.
    pub segments: Vec<String>,
    pub line: usize,
}

/// Every path in `source`, which is the file of `module` (such as `["crate", "ui"]`). Nested `use`
/// lists are expanded.
pub(super) fn paths(source: &str, module: &[String]) -> Vec<UsedPath> {
    let tokens = tokens(source);
    let text = |index: usize| tokens.get(index).map_or("", |token| token.text);
    // One entry for each open brace: the name of the inline module that it opens, if any.
    let mut blocks: Vec<Option<&str>> = Vec::new();
    let (mut found, mut at) = (Vec::new(), 0);
    while at < tokens.len() {
        let follows_use = at > 0 && text(at - 1) == "use";
        if text(at).starts_with(is_word) && (text(at + 1) == "::" || follows_use) {
            let mut base = Vec::new();
            if matches!(text(at), "super" | "self") {
                base.extend_from_slice(module);
                base.extend(blocks.iter().flatten().map(|name| (*name).to_owned()));
            }
            at = read_tree(&tokens, at, base, &mut found);
            continue;
        }
        match text(at) {
            "{" => blocks.push((at >= 2 && text(at - 2) == "mod").then(|| text(at - 1))),
            "}" => drop(blocks.pop()),
            _ => {}
        }
        at += 1;
    }
    found
}

/// Reads one path or `use` tree below `segments` and returns the index of the token after it.
fn read_tree(
    tokens: &[Token<'_>],
    mut at: usize,
    mut segments: Vec<String>,
    found: &mut Vec<UsedPath>,
) -> usize {
    let text = |index: usize| tokens.get(index).map_or("", |token| token.text);
    let line = tokens[at].line;
    loop {
        match text(at) {
            "{" => {
                while !matches!(text(at), "}" | "") {
                    at += 1;
                    if matches!(text(at - 1), "{" | ",") && text(at) != "}" {
                        at = read_tree(tokens, at, segments.clone(), found);
                    }
                }
                return at + 1;
            }
            "super" => drop(segments.pop()),
            "self" => {}
            segment => segments.push(segment.to_owned()),
        }
        if text(at + 1) != "::" {
            found.push(UsedPath { segments, line });
            return at + 1;
        }
        at += 2;
    }
}

#[test]
fn paths_are_expanded_and_resolved_outside_comments_and_literals() {
    let source = r##"// crate::comment
        use crate::{a::{self, B as C}, d::*,};
        fn f<'a>(x: &'a u8) { g('"', '\'', "crate::text \" ", r#"" crate::raw"#, super::e::F); }
        mod tests { use super::super::H; } /* crate::block */
        use super::I;"##;
    let module = ["crate", "x", "y"].map(String::from);
    let found = paths(source, &module);
    let found: Vec<_> =
        found.iter().map(|p| format!("{} {}", p.line, p.segments.join("::"))).collect();
    let expected = [
        "2 crate::a",
        "2 crate::a::B",
        "2 crate::d::*",
        "3 crate::x::e::F",
        "4 crate::x::H",
        "5 crate::x::I",
    ];
    assert_eq!(found, expected);
}
