//! Expansion of the `macro_rules!` macros that declare items.

use std::collections::BTreeMap;

use proc_macro2::{Delimiter, Group, Ident, Span, TokenStream, TokenTree};

/// One element of a matcher or a transcriber.
enum Pattern {
    Token(TokenTree),
    Group(Delimiter, Vec<Pattern>),
    /// A metavariable and, in a matcher, its fragment specifier.
    Variable(String, String),
    /// The body of a repetition and its separator.
    Repetition(Vec<Pattern>, Option<TokenTree>),
}

enum Binding {
    One(TokenStream),
    Many(Vec<Binding>),
}

type Bindings = BTreeMap<String, Binding>;

/// Expands the first of `rules` that matches `input`.
pub fn expand(rules: &TokenStream, input: &TokenStream) -> Option<TokenStream> {
    let halves = rules.clone().into_iter().filter_map(|token| match token {
        TokenTree::Group(group) => Some(group.stream()),
        _ => None,
    });
    halves.collect::<Vec<_>>().chunks(2).find_map(|rule| {
        let mut bindings = Bindings::new();
        match_all(&parse(rule[0].clone(), true), input.clone(), &mut bindings)?;
        let scope = bindings.iter().map(|(name, binding)| (name.as_str(), binding)).collect();
        Some(transcribe(&parse(rule[1].clone(), false), &scope))
    })
}

fn is_punct(token: &TokenTree, any_of: &str) -> bool {
    matches!(token, TokenTree::Punct(punct) if any_of.contains(punct.as_char()))
}

fn parse(tokens: TokenStream, is_matcher: bool) -> Vec<Pattern> {
    let mut tokens = tokens.into_iter();
    let mut patterns = Vec::new();
    while let Some(token) = tokens.next() {
        patterns.push(match token {
            TokenTree::Group(group) => {
                Pattern::Group(group.delimiter(), parse(group.stream(), is_matcher))
            }
            token if !is_punct(&token, "$") => Pattern::Token(token),
            _ => match tokens.next().unwrap() {
                TokenTree::Group(body) => {
                    let separator = tokens.next().filter(|token| !is_punct(token, "*+?"));
                    if separator.is_some() {
                        tokens.next();
                    }
                    Pattern::Repetition(parse(body.stream(), is_matcher), separator)
                }
                TokenTree::Ident(name) if name == "crate" => {
                    Pattern::Token(Ident::new("crate", Span::call_site()).into())
                }
                name if is_matcher => {
                    Pattern::Variable(name.to_string(), tokens.nth(1).unwrap().to_string())
                }
                name => Pattern::Variable(name.to_string(), String::new()),
            },
        });
    }
    patterns
}

fn variables(patterns: &[Pattern]) -> Vec<&str> {
    let each = patterns.iter().map(|pattern| match pattern {
        Pattern::Token(_) => Vec::new(),
        Pattern::Variable(name, _) => vec![name.as_str()],
        Pattern::Group(_, body) | Pattern::Repetition(body, _) => variables(body),
    });
    each.flatten().collect()
}

fn match_all(patterns: &[Pattern], input: TokenStream, bindings: &mut Bindings) -> Option<()> {
    let input: Vec<TokenTree> = input.into_iter().collect();
    match_prefix(patterns, &input, bindings).filter(|rest| rest.is_empty()).map(drop)
}

/// Returns the tokens after the match.
fn match_prefix<'a>(
    patterns: &[Pattern],
    mut input: &'a [TokenTree],
    bindings: &mut Bindings,
) -> Option<&'a [TokenTree]> {
    for pattern in patterns {
        input = match (pattern, input) {
            (Pattern::Token(token), _) => strip_token(input, token)?,
            (Pattern::Group(delimiter, body), [TokenTree::Group(group), rest @ ..])
                if group.delimiter() == *delimiter =>
            {
                match_all(body, group.stream(), bindings)?;
                rest
            }
            (Pattern::Group(..), _) => return None,
            (Pattern::Variable(name, kind), _) => {
                let (fragment, rest) = input.split_at(fragment_len(kind, input)?);
                bindings.insert(name.clone(), Binding::One(fragment.iter().cloned().collect()));
                rest
            }
            (Pattern::Repetition(body, separator), _) => {
                match_repetition(body, separator.as_ref(), input, bindings)
            }
        };
    }
    Some(input)
}

fn strip_token<'a>(input: &'a [TokenTree], token: &TokenTree) -> Option<&'a [TokenTree]> {
    let (first, rest) = input.split_first()?;
    (first.to_string() == token.to_string()).then_some(rest)
}

fn match_repetition<'a>(
    body: &[Pattern],
    separator: Option<&TokenTree>,
    mut input: &'a [TokenTree],
    bindings: &mut Bindings,
) -> &'a [TokenTree] {
    let mut rounds = Vec::new();
    while !input.is_empty() {
        let start = match separator.filter(|_| !rounds.is_empty()) {
            Some(separator) => strip_token(input, separator),
            None => Some(input),
        };
        let mut round = Bindings::new();
        let Some(rest) = start.and_then(|start| match_prefix(body, start, &mut round)) else {
            break;
        };
        rounds.push(round);
        input = rest;
    }
    for name in variables(body) {
        let values = rounds.iter_mut().map(|round| round.remove(name).unwrap());
        bindings.insert(name.to_owned(), Binding::Many(values.collect()));
    }
    input
}

/// Returns the number of tokens in the fragment at the start of `input`.
fn fragment_len(kind: &str, input: &[TokenTree]) -> Option<usize> {
    let is_valid: fn(TokenStream) -> bool = match (kind, input.first()?) {
        ("tt", _) | ("ident", TokenTree::Ident(_)) | ("literal", TokenTree::Literal(_)) => {
            return Some(1)
        }
        ("ident" | "literal", _) => return None,
        ("meta", _) => return Some(input.len()),
        ("ty", _) => |tokens| syn::parse2::<syn::Type>(tokens).is_ok(),
        ("expr", _) => |tokens| syn::parse2::<syn::Expr>(tokens).is_ok(),
        _ => panic!("add the fragment specifier `{kind}` to {}", file!()),
    };
    let mut ends =
        (1..=input.len()).filter(|end| input.get(*end).is_none_or(|next| is_punct(next, ",;=")));
    ends.find(|end| is_valid(input[..*end].iter().cloned().collect()))
}

fn transcribe(patterns: &[Pattern], scope: &BTreeMap<&str, &Binding>) -> TokenStream {
    let mut output = TokenStream::new();
    for pattern in patterns {
        match pattern {
            Pattern::Token(token) => output.extend([token.clone()]),
            Pattern::Group(delimiter, body) => {
                output.extend([TokenTree::from(Group::new(*delimiter, transcribe(body, scope)))]);
            }
            Pattern::Variable(name, _) => match scope[name.as_str()] {
                Binding::One(tokens) => output.extend(tokens.clone()),
                Binding::Many(_) => panic!("`${name}` is still repeating"),
            },
            Pattern::Repetition(body, separator) => {
                let repeating = variables(body).into_iter().filter_map(|name| match scope[name] {
                    Binding::Many(values) => Some((name, values)),
                    Binding::One(_) => None,
                });
                let repeating: Vec<_> = repeating.collect();
                for round in 0..repeating[0].1.len() {
                    let mut inner = scope.clone();
                    inner.extend(repeating.iter().map(|(name, values)| (*name, &values[round])));
                    output.extend(separator.clone().filter(|_| round > 0));
                    output.extend(transcribe(body, &inner));
                }
            }
        }
    }
    output
}
