//! Parser for the notation of the grammar tables. A form such as `<producer> sends <labels> {send}`
//! is parsed here and matched by [`super::matcher`].
//!
//! Plain words are literals, `<kind:name>` is a value, `[..]` is optional, `[..]*` repeats, and `(a
//! | b)` is a choice. `{set other}` matches any options of these sets in any order, with or without
//! commas; `{set}+` requires at least one.

use winnow::combinator::{alt, delimited, opt, preceded, repeat, separated};
use winnow::error::EmptyError;
use winnow::prelude::*;
use winnow::token::take_while;

use super::slot::{SlotRow, slot};

/// One element of a form.
#[derive(Clone, Debug)]
pub(crate) enum Elem {
    /// A literal word.
    Word(&'static str),
    /// A comma.
    Comma,
    /// A value and its capture name.
    Slot(&'static SlotRow, &'static str),
    /// An optional sequence.
    Optional(Vec<Elem>),
    /// A sequence repeated zero or more times.
    Many(Vec<Elem>),
    /// Ordered choice: the first alternative that matches.
    Choice(Vec<Vec<Elem>>),
    /// Any options from the given sets, in any order.
    Options {
        /// The sets' names.
        sets: Vec<&'static str>,
        /// Whether at least one option is required.
        needed: bool,
    },
}

type ParseResult<T> = Result<T, EmptyError>;

/// Parses a form. Returns `None` for invalid notation; a test checks every form in the tables.
pub(crate) fn read(form: &'static str) -> Option<Vec<Elem>> {
    sequence.parse(form).ok()
}

fn blank(input: &mut &'static str) -> ParseResult<()> {
    take_while(0.., ' ').void().parse_next(input)
}

fn sequence(input: &mut &'static str) -> ParseResult<Vec<Elem>> {
    let elems: Vec<Elem> = repeat(0.., preceded(blank, elem)).parse_next(input)?;
    blank(input)?;
    Ok(elems)
}

fn choice(input: &mut &'static str) -> ParseResult<Vec<Vec<Elem>>> {
    separated(1.., sequence, '|').parse_next(input)
}

fn elem(input: &mut &'static str) -> ParseResult<Elem> {
    alt((
        ','.value(Elem::Comma),
        value,
        options,
        delimited('(', choice, ')').map(Elem::Choice),
        (delimited('[', choice, ']'), opt('*')).map(|(mut ways, star)| {
            let inner = if ways.len() == 1 { ways.remove(0) } else { vec![Elem::Choice(ways)] };
            if star.is_some() { Elem::Many(inner) } else { Elem::Optional(inner) }
        }),
        name.map(Elem::Word),
    ))
    .parse_next(input)
}

fn name(input: &mut &'static str) -> ParseResult<&'static str> {
    take_while(1.., |c: char| c.is_ascii_alphanumeric() || c == '-').parse_next(input)
}

fn value(input: &mut &'static str) -> ParseResult<Elem> {
    let (kind, stored) = delimited('<', (name, opt(preceded(':', name))), '>').parse_next(input)?;
    let row = slot(kind).ok_or(EmptyError)?;
    Ok(Elem::Slot(row, stored.unwrap_or(kind)))
}

fn options(input: &mut &'static str) -> ParseResult<Elem> {
    let (sets, plus) =
        (delimited('{', separated(1.., name, ' '), '}'), opt('+')).parse_next(input)?;
    Ok(Elem::Options { sets, needed: plus.is_some() })
}

/// Returns a form for display, without its capture names.
pub(crate) fn shown(form: &str) -> String {
    let mut text = String::new();
    let (mut in_slot, mut hidden) = (false, false);
    for c in form.chars() {
        match c {
            '<' => in_slot = true,
            ':' => hidden = in_slot,
            '>' => (in_slot, hidden) = (false, false),
            _ => {}
        }
        if !hidden {
            text.push(c);
        }
    }
    text
}
