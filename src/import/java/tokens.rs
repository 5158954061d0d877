//! Java and Kotlin tokens, without comments, imports and type arguments. Prose and fences yield
//! harmless tokens.

/// The most tokens of a list of type arguments.
const MAX_TYPE_TOKENS: usize = 40;
const TWO_CHARACTER_SIGNS: [&str; 11] =
    ["->", "::", "==", "!=", "<=", "+=", "-=", "*=", "%=", "++", "--"];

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
    /// The index of its line.
    pub line: usize,
    /// For a bracket, the index of the other one or the end of the input; otherwise its own index.
    pub partner: usize,
    /// The index of the bracket that encloses it.
    pub parent: Option<usize>,
}

impl Token<'_> {
    pub(super) fn is(&self, text: &str) -> bool {
        self.kind != Kind::Text && self.text == text
    }

    pub(super) fn is_any(&self, texts: &[&str]) -> bool {
        self.kind != Kind::Text && texts.contains(&self.text)
    }

    pub(super) fn is_word(&self) -> bool {
        self.kind == Kind::Word
    }

    /// Whether it is written like the name of a class or a constant.
    pub(super) fn is_capitalised(&self) -> bool {
        self.is_word() && self.text.starts_with(char::is_uppercase)
    }
}

#[derive(Default)]
pub(super) struct Lexed<'a> {
    pub tokens: Vec<Token<'a>>,
    pub package: &'a str,
    pub imports: Vec<&'a str>,
}

pub(super) fn lex(text: &str) -> Lexed<'_> {
    let (mut lexed, mut closer) = (Lexed::default(), None::<&str>);
    for (line, whole) in text.lines().enumerate() {
        let mut rest = whole.trim_start();
        let name = |keyword| {
            Some(
                rest.strip_prefix(keyword)?.trim_start_matches("static ").split(';').next()?.trim(),
            )
        };
        if closer.is_none() {
            if let Some(import) = name("import ") {
                lexed.imports.push(import);
                continue;
            } else if let Some(package) = name("package ") {
                lexed.package = package;
                continue;
            } else if rest.starts_with('#') {
                continue;
            }
        }
        while !rest.is_empty() {
            if let Some(end) = closer {
                let after = rest.split_once(end).map(|(_, after)| after.trim_start());
                (closer, rest) = (closer.filter(|_| after.is_none()), after.unwrap_or_default());
            } else if let Some(after) = rest.strip_prefix("/*") {
                (closer, rest) = (Some("*/"), after);
            } else if let Some(after) = rest.strip_prefix("\"\"\"") {
                lexed.tokens.push(Token {
                    kind: Kind::Sign,
                    text: "\"",
                    line,
                    partner: 0,
                    parent: None,
                });
                (closer, rest) = (Some("\"\"\""), after);
            } else if let Some(after) = rest.strip_prefix("!!") {
                // Kotlin's assertion that a value is not null.
                rest = after.trim_start();
            } else if rest.starts_with("//") {
                break;
            } else {
                let (kind, text, length) = first_token(rest);
                lexed.tokens.push(Token { kind, text, line, partner: 0, parent: None });
                rest = rest[length..].trim_start();
            }
        }
    }
    lexed.tokens = without_type_arguments(&lexed.tokens);
    link_brackets(&mut lexed.tokens);
    lexed
}

/// Returns the kind, text and length of the token that a non-empty text starts with.
fn first_token(rest: &str) -> (Kind, &str, usize) {
    let is_word = |c: char| c.is_ascii_alphanumeric() || c == '_' || c == '$';
    match rest.as_bytes() {
        [b'\'', b'\\', byte, b'\'', ..] if byte.is_ascii() => (Kind::Text, &rest[1..3], 4),
        [b'\'', byte, b'\'', ..] if byte.is_ascii() => (Kind::Text, &rest[1..2], 3),
        [b'"', ..] => {
            let mut is_escaped = false;
            let end = rest[1..].find(|c| {
                let is_end = !is_escaped && c == '"';
                is_escaped = !is_escaped && c == '\\';
                is_end
            });
            let end = end.map_or(rest.len(), |end| end + 1);
            (Kind::Text, &rest[1..end], (end + 1).min(rest.len()))
        }
        _ if rest.starts_with(is_word) => {
            // A name may go on in Chinese. Prose in Chinese does not start one.
            let end =
                rest.find(|c: char| !is_word(c) && !c.is_alphanumeric()).unwrap_or(rest.len());
            (Kind::Word, &rest[..end], end)
        }
        _ if rest.starts_with("?.") => (Kind::Sign, ".", 2),
        _ => {
            let is_pair = TWO_CHARACTER_SIGNS.iter().any(|sign| rest.starts_with(sign));
            let length = if is_pair { 2 } else { rest.chars().next().map_or(1, char::len_utf8) };
            (Kind::Sign, &rest[..length], length)
        }
    }
}

/// Returns the length of the type arguments or the `[]` that the tokens start with.
fn type_arguments(tokens: &[Token<'_>]) -> Option<usize> {
    if matches!(tokens, [open, close, ..] if open.is("[") && close.is("]")) {
        return Some(2);
    }
    let mut depth = 0;
    for (index, token) in tokens.iter().enumerate().take(MAX_TYPE_TOKENS) {
        depth += i32::from(token.is("<")) - i32::from(token.is(">"));
        if depth <= 0 {
            return (index > 0).then_some(index + 1);
        }
        if !token.is_word() && !token.is_any(&["<", ">", ",", ".", "?", "[", "]", "*"]) {
            break;
        }
    }
    None
}

fn without_type_arguments<'a>(tokens: &[Token<'a>]) -> Vec<Token<'a>> {
    let (mut kept, mut index) = (Vec::<Token<'a>>::new(), 0);
    while let Some(token) = tokens.get(index) {
        let follows_type =
            kept.last().is_some_and(|last| last.is_capitalised() || last.is(".") || token.is("["));
        let skipped = follows_type.then(|| type_arguments(&tokens[index..])).flatten();
        kept.extend(skipped.is_none().then_some(*token));
        index += skipped.unwrap_or(1);
    }
    kept
}

fn link_brackets(tokens: &mut [Token<'_>]) {
    let mut open: Vec<usize> = Vec::new();
    for index in 0..tokens.len() {
        tokens[index].partner = index;
        let closes = |start: &mut usize, tokens: &[Token<'_>]| tokens[*start].is("(");
        let start = if tokens[index].is(")") {
            open.pop_if(|start| closes(start, tokens))
        } else if tokens[index].is("}") {
            // A parenthesis of prose, or of an elided call, ends with its block.
            while let Some(start) = open.pop_if(|start| closes(start, tokens)) {
                tokens[start].partner = index;
            }
            open.pop()
        } else {
            None
        };
        if let Some(start) = start {
            (tokens[start].partner, tokens[index].partner) = (index, start);
        }
        tokens[index].parent = open.last().copied();
        if tokens[index].is_any(&["(", "{"]) {
            open.push(index);
        }
    }
    let end = tokens.len();
    open.into_iter().for_each(|start| tokens[start].partner = end);
}
