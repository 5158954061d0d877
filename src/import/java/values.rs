//! The values of Java expressions, as far as the pasted code gives them.

use std::collections::BTreeMap;

use super::tokens::{arguments, inside, Kind, Token};

/// Limits on following variables and on the size of an expression.
const MAX_DEPTH: u32 = 6;
const MAX_TOKENS: usize = 40;

pub(super) type Expression<'t, 'a> = &'t [Token<'a>];

/// The initial values of variables. Scopes are ignored: the last assignment so far counts, or else
/// the first later one.
#[derive(Default)]
pub(super) struct Variables<'t, 'a>(BTreeMap<&'a str, Expression<'t, 'a>>);

/// Returns the variable and the value of an assignment or an `@Value` field that starts here.
pub(super) fn assignment<'t, 'a>(
    tokens: Expression<'t, 'a>,
) -> Option<(&'a str, Expression<'t, 'a>)> {
    match tokens {
        [name, sign, rest @ ..] if name.kind == Kind::Word && sign.is("=") => {
            let end = rest.iter().take(MAX_TOKENS).position(|token| token.is(";"))?;
            Some((name.text, &rest[..end])).filter(|_| end > 0 && !rest[0].is("="))
        }
        [at, name, open, value, close, rest @ ..]
            if at.is("@") && name.is("Value") && open.is("(") && close.is(")") =>
        {
            let end = rest.iter().take(MAX_TOKENS).position(|token| token.is(";"))?;
            Some((rest.get(end.checked_sub(1)?)?.text, std::slice::from_ref(value)))
        }
        _ => None,
    }
}

impl<'t, 'a> Variables<'t, 'a> {
    pub(crate) fn assign(&mut self, name: &'a str, value: Expression<'t, 'a>) {
        self.0.insert(name, value);
    }

    /// Replaces a variable, which may be qualified, with its value.
    pub(crate) fn follow(&self, mut expression: Expression<'t, 'a>) -> Expression<'t, 'a> {
        for _ in 0..MAX_DEPTH {
            let is_path = expression.len() <= MAX_TOKENS
                && expression.iter().all(|token| token.kind == Kind::Word || token.is("."));
            match expression.last().filter(|_| is_path).and_then(|last| self.0.get(last.text)) {
                Some(value) => expression = value,
                None => break,
            }
        }
        expression
    }

    /// Returns the value of a string constant.
    pub(crate) fn text(&self, expression: Expression<'t, 'a>) -> Option<String> {
        let expression =
            Some(self.follow(expression)).filter(|expression| expression.len() <= MAX_TOKENS)?;
        let parts = expression.split(|token| token.is("+")).map(|part| match self.follow(part) {
            [text] if text.kind == Kind::Text => Some(text.text),
            _ => None,
        });
        parts.collect()
    }

    /// Returns a value as a configuration file would have it: a number, a string, a boolean, the
    /// name of an enum constant, or the class of a new object.
    pub(crate) fn setting(&self, expression: Expression<'t, 'a>) -> Option<String> {
        let number = self.number(expression).map(|number| number.to_string());
        number.or_else(|| self.text(expression)).or_else(|| match self.follow(expression) {
            [new, class, ..] if new.is("new") => Some(class.text.to_owned()),
            [word] if word.is("true") || word.is("false") => Some(word.text.to_owned()),
            [.., last]
                if last.kind == Kind::Word && last.text == last.text.to_ascii_uppercase() =>
            {
                Some(last.text.to_owned())
            }
            _ => None,
        })
    }

    /// Returns the value of an integer constant. A `Duration` is in ms.
    pub(crate) fn number(&self, expression: Expression<'t, 'a>) -> Option<i64> {
        self.range(expression).filter(|(low, high)| low == high).map(|(low, _)| low)
    }

    /// Returns the bounds of an integer that may be random.
    pub(crate) fn range(&self, expression: Expression<'t, 'a>) -> Option<(i64, i64)> {
        self.evaluate(expression, MAX_DEPTH, &mut 200)
    }

    fn evaluate(
        &self,
        expression: Expression<'t, 'a>,
        depth: u32,
        budget: &mut u32,
    ) -> Option<(i64, i64)> {
        let tokens = Some(self.follow(expression)).filter(|tokens| tokens.len() <= MAX_TOKENS)?;
        let depth = depth.checked_sub(1)?;
        *budget = budget.checked_sub(1)?;
        let mut value = |tokens| self.evaluate(tokens, depth, budget);
        let (mut outer, mut index) = (Vec::new(), 0);
        while let Some(token) = tokens.get(index) {
            outer.push(index);
            index += 1 + token.length;
        }
        for sign in ["+", "*"] {
            if let Some(&at) = outer.iter().find(|index| tokens[**index].is(sign)) {
                let ((a, b), (c, d)) = (value(&tokens[..at])?, value(&tokens[at + 1..])?);
                let apply = if sign == "+" { i64::checked_add } else { i64::checked_mul };
                return apply(a, c).zip(apply(b, d));
            }
        }
        match tokens {
            [number] => number
                .text
                .trim_end_matches(['L', 'l'])
                .replace('_', "")
                .parse()
                .ok()
                .filter(|_| number.kind == Kind::Word)
                .map(|n| (n, n)),
            [minus, number] if minus.is("-") => {
                let (low, high) = value(std::slice::from_ref(number))?;
                high.checked_neg().zip(low.checked_neg())
            }
            [.., class, _, constant] if class.is("Integer") && constant.is("MAX_VALUE") => {
                Some((i32::MAX.into(), i32::MAX.into()))
            }
            [open, kind, close, rest @ ..]
                if open.is("(") && (kind.is("int") || kind.is("long")) && close.is(")") =>
            {
                value(rest)
            }
            [open, ..] if open.is("(") => value(inside(tokens)),
            _ => {
                let open = *outer.iter().rfind(|index| tokens[**index].is("("))?;
                let unit_ms = match (
                    tokens[open.checked_sub(1)?].text,
                    &arguments(inside(&tokens[open..]))[..],
                ) {
                    ("random" | "nextDouble", []) => return Some((0, 1)),
                    ("nextInt" | "nextLong", [bound]) => return Some((0, value(bound)?.1)),
                    ("nextInt" | "nextLong", [low, high]) => {
                        return Some((value(low)?.0, value(high)?.1))
                    }
                    ("ofMillis", _) => 1,
                    ("ofSeconds", _) => 1_000,
                    ("ofMinutes", _) => 60_000,
                    _ => return None,
                };
                let (low, high) = value(inside(&tokens[open..]))?;
                low.checked_mul(unit_ms).zip(high.checked_mul(unit_ms))
            }
        }
    }
}
