//! Finds the conditions under which a listener reports success without doing its work.
//!
//! A filter on the message and a check for a duplicate give the same answer in a retry. Any other
//! condition may hold only for a while, so that one message is dropped and the next is processed.

use super::code::Code;
use super::failures::{REPORTS, occurrences};
use super::library;
use super::site::{Form, Site};
use super::span::{Call, Span};
use crate::words::Words;

/// Parts of the names in a check for a duplicate.
const DUPLICATE: Words = Words(
    "duplicate dedup idempot already seen processed handled consumed applied msgid messageid eventid",
);
/// Calls that return `true` for a new entry.
const INSERTS: Words = Words("add setIfAbsent");
const PARSERS: Words = Words("readValue readTree parse parseObject parseFrom fromJson");
const LOGGING: Words = Words("trace debug info warn error println printf increment");
const CLOCK: [&str; 3] = ["currentTimeMillis", "nanoTime", "now"];
const EXITS: [&str; 3] = ["return", "continue", "break"];
/// The most variables through which a condition is followed.
const MAX_VARIABLES: u32 = 32;

/// An `if` statement.
pub(super) struct Guard<'a> {
    pub condition: Span<'a>,
    then: Span<'a>,
    otherwise: Option<Span<'a>>,
    /// The code of the method from the end of the first branch.
    rest: Span<'a>,
}

impl<'a> Guard<'a> {
    pub(super) fn all_in(body: Span<'a>) -> impl Iterator<Item = Self> {
        let file = body.file;
        occurrences(body, "if").filter_map(move |keyword| {
            let condition = Call::at(file, keyword.start)?.list;
            let then = first_statement(file.span(condition.end + 1..body.end));
            let rest = file.span(then.end..body.end);
            let otherwise = file.is_at(then.end, &["else"]).then(|| first_statement(rest.skip(1)));
            Some(Self { condition, then, otherwise, rest })
        })
    }

    fn has_any(&self, words: &[&str]) -> bool {
        self.then.has_any(words) || self.otherwise.is_some_and(|branch| branch.has_any(words))
    }

    /// Whether it leaves its method or loop.
    pub(super) fn exits(&self) -> bool {
        self.has_any(&EXITS)
    }

    /// Whether it acknowledges a message and leaves.
    pub(super) fn acknowledges(&self) -> bool {
        self.exits() && self.has_any(&["ack"])
    }

    /// Whether a passing state can make it omit work without reporting a failure.
    pub(super) fn may_drop(&self, code: &Code<'a>) -> bool {
        let fails_otherwise =
            self.then.has("SUCCESS") && !self.rest.has("SUCCESS") && self.rest.has_any(&REPORTS);
        let works_either_way =
            !self.exits() && has_work(self.then) && self.otherwise.is_some_and(has_work);
        let only_times = self.condition.has_any(&CLOCK)
            && !self.exits()
            && !has_work(self.then)
            && self.otherwise.is_none();
        if only_times || self.has_any(&REPORTS) || fails_otherwise || works_either_way {
            return false;
        }

        let mut budget = MAX_VARIABLES;
        let mut terms = self.condition.split("|").into_iter().flat_map(|part| part.split("&"));
        terms.any(|term| {
            !term.has_any(&["isDebugEnabled", "isInfoEnabled", "isTraceEnabled"])
                && !self.skips_duplicate(term)
                && !is_from_message(term, code, &mut budget)
        })
    }

    fn skips_duplicate(&self, term: Span<'a>) -> bool {
        let mut words = term.tokens().iter().filter(|token| token.is_word());
        let is_about_duplicates =
            words.any(|word| DUPLICATE.any_in(&word.text.to_ascii_lowercase()));

        // A message that is recorded before its work is also skipped in the retry after a failure.
        let records = term.sites().any(|site| INSERTS.has(site.name));
        let is_negated = term.file.is_at(term.start, &["!"]);
        let skips_if_true = self.then.has_any(&EXITS) || !has_work(self.then);
        is_about_duplicates && !records && is_negated != skips_if_true
    }
}

/// Returns a `switch` on a field, a filter by the time or a loop with a second condition. Each can
/// omit work as an `if` does.
pub(super) fn hidden_condition<'a>(body: Span<'a>, code: &Code<'a>) -> Option<Span<'a>> {
    let arguments = |word| {
        occurrences(body, word).filter_map(|name| Some(Call::at(body.file, name.start)?.list))
    };
    let is_field = |value: &Span<'a>| {
        code.variable_of(*value).is_some_and(|one| one.is_field() && value.range().len() == 1)
    };

    arguments("switch")
        .find(is_field)
        .or_else(|| arguments("filter").find(|test| test.has_any(&CLOCK)))
        .or_else(|| arguments("for").find(|head| head.split("&").len() > 1))
}

/// Returns the block or the statement that some code starts with.
pub(super) fn first_statement(code: Span<'_>) -> Span<'_> {
    let file = code.file;
    if file.is_at(code.start, &["{"]) {
        return file.span(code.start..file.inside(code.start).end + 1);
    }

    let end = Span::expression(file, code.start).end;
    file.span(code.start..end + usize::from(file.is_at(end, &[";"])))
}

fn has_work(branch: Span<'_>) -> bool {
    branch.sites().any(|site| !LOGGING.has(site.name) && !site.name.starts_with("get"))
}

/// Whether a value is computed only from parameters and constants.
fn is_from_message<'a>(value: Span<'a>, code: &Code<'a>, budget: &mut u32) -> bool {
    let file = value.file;
    let is_pure = |site: Site<'a>| {
        let is_accessor =
            library::is_value_method(site.name) || code.is_record_component(site.name);
        let reads_clock = site
            .targets(code)
            .iter()
            .filter_map(|method| method.body())
            .any(|body| body.has_any(&CLOCK));
        PARSERS.has(site.name)
            || site.form == Form::Constructor && site.name == "String"
            || is_accessor && !site.is_on_this() && !is_static_state(site) && !reads_clock
    };
    if !value.sites().all(is_pure) || value.has("this") {
        return false;
    }

    value.range().all(|index| {
        let token = &file.tokens[index];
        let is_parser = file.tokens.get(index + 2).is_some_and(|name| PARSERS.has(name.text));
        if !token.is_word() || file.is_before(index, &["."]) || is_parser {
            return true;
        }
        let Some(variable) = code.variable_of(file.span(index..index + 1)) else {
            return token.is_capitalised()
                || Words("null true false new instanceof is it").has(token.text);
        };
        if variable.is_field() && !variable.head().has_any(&["final", "val"]) || *budget == 0 {
            return false;
        }

        *budget -= 1;
        match variable.assignments().as_deref() {
            Some([]) => !variable.is_field(),
            Some([(_, Some(source))]) => {
                (!variable.is_field() || token.is_capitalised())
                    && is_from_message(*source, code, budget)
            }
            _ => false,
        }
    })
}

/// Whether a call such as `Health.isDown()` asks a class that is no known library.
fn is_static_state(site: Site<'_>) -> bool {
    let [name] = site.receiver.tokens() else { return false };
    let is_class = name.is_capitalised() && name.text.contains(char::is_lowercase);
    is_class && !library::is_plain_type(name.text, site.head.file)
}
