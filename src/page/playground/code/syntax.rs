//! Finds the keywords and comments in generated code.

/// The keywords that the generated Java uses.
const KEYWORDS: &str = "break catch class final for if import int long byte new null private \
                        public return static this throws try var void volatile while boolean \
                        true false";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Syntax {
    Plain,
    Keyword,
    Comment,
}

/// Splits Java into pieces that together are the whole text.
pub(crate) fn java(code: &str) -> Vec<(Syntax, &str)> {
    let mut pieces = Vec::new();
    let mut plain_start = 0;
    let mut position = 0;

    while position < code.len() {
        let (syntax, length) = token(&code[position..]);
        let end = position + length;
        if syntax != Syntax::Plain {
            pieces.push((Syntax::Plain, &code[plain_start..position]));
            pieces.push((syntax, &code[position..end]));
            plain_start = end;
        }
        position = end;
    }

    pieces.push((Syntax::Plain, &code[plain_start..]));
    pieces.retain(|(_, text)| !text.is_empty());
    pieces
}

/// Splits a script into its lines. Its comments are whole lines.
pub(crate) fn shell(code: &str) -> Vec<(Syntax, &str)> {
    let syntax = |line: &str| if line.starts_with('#') { Syntax::Comment } else { Syntax::Plain };
    code.split_inclusive('\n').map(|line| (syntax(line), line)).collect()
}

/// Returns the kind and the length in bytes of the first token.
fn token(code: &str) -> (Syntax, usize) {
    if code.starts_with("//") {
        return (Syntax::Comment, code.find('\n').unwrap_or(code.len()));
    }
    if code.starts_with("/*") {
        return (Syntax::Comment, code.find("*/").map_or(code.len(), |start| start + "*/".len()));
    }
    if code.starts_with('"') {
        return (Syntax::Plain, literal_length(code));
    }

    let word = code.split(|c: char| !c.is_alphanumeric() && c != '_').next().unwrap_or_default();
    if word.is_empty() {
        (Syntax::Plain, code.chars().next().map_or(0, char::len_utf8))
    } else if KEYWORDS.split(' ').any(|keyword| keyword == word) {
        (Syntax::Keyword, word.len())
    } else {
        (Syntax::Plain, word.len())
    }
}

fn literal_length(code: &str) -> usize {
    let mut is_escaped = false;
    for (index, character) in code.char_indices().skip(1) {
        if character == '"' && !is_escaped {
            return index + 1;
        }
        is_escaped = character == '\\' && !is_escaped;
    }
    code.len()
}

#[cfg(test)]
mod tests {
    use super::Syntax::{Comment, Keyword, Plain};
    use super::*;

    #[test]
    fn a_literal_or_a_longer_name_has_no_keyword_and_no_comment() {
        let expected = [
            (Keyword, "new"),
            (Plain, r#" format("订单 \" if // \\", "#),
            (Comment, "/* for */"),
            (Plain, "); "),
            (Comment, "// try"),
            (Plain, "\n"),
            (Keyword, "try"),
        ];
        let code: String = expected.iter().map(|(_, text)| *text).collect();
        assert_eq!(java(&code), expected);
    }

    #[test]
    fn only_a_whole_line_of_a_script_is_a_comment() {
        assert_eq!(shell("# a\nb '#'"), [(Comment, "# a\n"), (Plain, "b '#'")]);
    }
}
