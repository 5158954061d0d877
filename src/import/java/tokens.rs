//! Java tokens, without comments and imports. Prose and fences yield harmless tokens.

use crate::reader::At;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Word,
    Text,
    Sign,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Token<'a> {
    pub kind: Kind,
    /// For a string, its contents.
    pub text: &'a str,
    pub at: At,
    /// For an opening bracket, the number of tokens up to its closing one or the end of the input.
    pub length: usize,
}

impl Token<'_> {
    pub(crate) fn is(&self, text: &str) -> bool {
        self.kind != Kind::Text && self.text == text
    }
}

pub(super) fn tokens(input: usize, text: &str) -> Vec<Token<'_>> {
    let (mut all, mut open, mut is_in_comment) = (Vec::<Token<'_>>::new(), Vec::new(), false);
    for (index, line) in text.lines().enumerate() {
        let mut rest = line.trim_start();
        if !is_in_comment && (rest.starts_with("import ") || rest.starts_with('#')) {
            continue;
        }
        while let Some(first) = rest.chars().next() {
            if is_in_comment || rest.starts_with("/*") {
                let after = rest.split_once("*/").map(|(_, after)| after.trim_start());
                (is_in_comment, rest) = (after.is_none(), after.unwrap_or_default());
                continue;
            }
            let is_word = |c: char| c.is_ascii_alphanumeric() || c == '_' || c == '$';
            let (kind, text, length) = match (first, rest.as_bytes()) {
                (_, [b'/', b'/', ..]) => break,
                (_, [b'\'', b'"' | b'(' | b')' | b'{' | b'}', b'\'', ..]) => (Kind::Sign, "'", 3),
                ('"', _) => {
                    let mut is_escaped = false;
                    let end = rest[1..].find(|c| {
                        !std::mem::replace(&mut is_escaped, false) && {
                            is_escaped = c == '\\';
                            c == '"'
                        }
                    });
                    let end = end.map_or(rest.len(), |end| end + 1);
                    (Kind::Text, &rest[1..end], (end + 1).min(rest.len()))
                }
                _ if is_word(first) => {
                    let end = rest.find(|c| !is_word(c)).unwrap_or(rest.len());
                    (Kind::Word, &rest[..end], end)
                }
                _ => (Kind::Sign, &rest[..first.len_utf8()], first.len_utf8()),
            };
            match (kind, text) {
                (Kind::Sign, "(" | "{") => open.push(all.len()),
                (Kind::Sign, ")" | "}") => {
                    let end = all.len();
                    open.pop().into_iter().for_each(|start| all[start].length = end - start - 1);
                }
                _ => {}
            }
            all.push(Token { kind, text, at: At::new(input, index), length: 0 });
            rest = rest[length..].trim_start();
        }
    }
    let end = all.len();
    open.into_iter().for_each(|start| all[start].length = end - start - 1);
    all
}

/// Returns the tokens inside the bracket that `tokens` starts with.
pub(super) fn inside<'t, 'a>(tokens: &'t [Token<'a>]) -> &'t [Token<'a>] {
    let length = tokens.first().map_or(0, |first| first.length);
    tokens.get(1..(1 + length).min(tokens.len())).unwrap_or_default()
}

/// The most tokens, outside nested brackets, that are searched for arguments.
const MAX_ARGUMENT_TOKENS: usize = 200;

/// Splits an argument list at its own commas.
pub(super) fn arguments<'t, 'a>(tokens: &'t [Token<'a>]) -> Vec<&'t [Token<'a>]> {
    let (mut all, mut start, mut index) = (Vec::new(), 0, 0);
    for _ in 0..MAX_ARGUMENT_TOKENS {
        let Some(token) = tokens.get(index) else { break };
        if token.is(",") {
            all.push(&tokens[start..index]);
            start = index + 1;
        }
        index += 1 + token.length;
    }
    all.extend(tokens.get(start..).filter(|rest| !rest.is_empty()));
    all
}
