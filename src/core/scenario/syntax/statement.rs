//! Statement parser: dispatches on a line's keyword and parses the rest.

use lockstep_sim::base::ids::Ms;
use winnow::error::EmptyError;
use winnow::stream::{Stream, TokenSlice};

use super::action::Action;
use super::ast::Statement;
use super::captures::{Capture, Captures, Value};
use super::condition::Condition;
use super::grammar::{Compiled, Grammar, Make};
use super::lex::{Lexed, Token, TokenKind, content_end, is_blank, lex};
use super::matcher::{Matcher, Misses, Step, Tokens};
use super::names::Declared;
use super::prose::{PROSE, ask, content, first_word, join, lex_statement, when_start};
use super::repair::repair;
use super::slot::slot;
use super::span::{SourceLine, Span, Spanned};
use super::syntax_error::words_of;
use super::{syntax_error, value};
use crate::diagnostic::{Diagnostic, DiagnosticKind, Expected};
use crate::input::normalize_statement;

/// Parses a statement and its continuation lines.
pub(crate) fn statement(
    place: SourceLine<'_>,
    rest: &[SourceLine<'_>],
    declared: &Declared,
) -> Result<Box<Statement>, Box<Diagnostic>> {
    let lexed = lex_statement(place.text);
    if let Some(open) = lexed.tokens.iter().find(|t| t.kind == TokenKind::Unclosed)
        && !PROSE.contains(&first_word(place.text))
    {
        return Err(syntax_error::invalid_string(place, open));
    }
    let mut line = LineReader::new(place, declared, &lexed);
    let mut input = TokenSlice::new(&lexed.tokens);
    let joined =
        |text: String| rest.iter().fold(text, |text, place| join(text, content(place.text)));
    match line.read(&mut input) {
        Ok(Read::Ask(at_ms, text)) => ask(at_ms, &joined(text.value), text.span),
        Ok(Read::Goal(text)) => goal(place, &text, declared, rest),
        Ok(Read::Done(mut statement)) => {
            match &mut *statement {
                Statement::Title(text)
                | Statement::About(text)
                | Statement::Note(text)
                | Statement::Question(text)
                | Statement::Source(text)
                | Statement::Watch(text)
                | Statement::Hint(text)
                | Statement::Twist(text)
                | Statement::See(text)
                | Statement::LessonStep(_, text)
                | Statement::Chinese(Spanned { value: text, .. }) => {
                    *text = joined(std::mem::take(text));
                }
                _ => {}
            }
            Ok(statement)
        }
        Err(_) => {
            let (reading, tokens) = (&line.reading, &lexed.tokens);
            let problem = repair(reading, tokens, &|text| parses(text, declared))
                .or_else(|| misspelt_before(place, declared, &lexed, reading.misses.position));
            Err(Box::new(problem.unwrap_or_else(|| syntax_error::problem(reading, tokens))))
        }
    }
}

/// Whether a line is a statement in any spelling.
fn parses(text: &str, declared: &Declared) -> bool {
    let text = &normalize_statement(text, declared);
    captures(SourceLine { text, line: 0, base: 0 }, declared).is_some()
}

/// Returns the keywords and values of a statement, or `None` if it has a syntax error.
pub(crate) fn captures(place: SourceLine<'_>, declared: &Declared) -> Option<Vec<Capture>> {
    let lexed = lex_statement(place.text);
    let mut line = LineReader::new(place, declared, &lexed);
    line.read(&mut TokenSlice::new(&lexed.tokens)).ok()?;
    Some(line.captures)
}

/// Number of words before the failure position to check for typos.
const LOOK_BACK: usize = 2;

/// Finds a misspelt keyword that was parsed as a name, which moved the failure to a later token.
/// The word must be undeclared and similar to a keyword accepted at its position.
fn misspelt_before(
    place: SourceLine<'_>,
    declared: &Declared,
    lexed: &Lexed<'_>,
    position: usize,
) -> Option<Diagnostic> {
    (position.saturating_sub(LOOK_BACK)..position).rev().find_map(|index| {
        let token = lexed.tokens.get(index).filter(|t| t.kind == TokenKind::Word)?;
        let is_name = declared.kind(token.raw).is_some() || declared.is_label(token.raw);
        // Boolean operators are not part of any form.
        let joins = matches!(token.raw, "not" | "and" | "or");
        // A word containing a digit is a message label or a queue, even if it is unknown.
        let numbered = token.raw.contains(|c: char| c.is_ascii_digit());
        if is_name || joins || numbered {
            return None;
        }
        let before = Lexed { tokens: lexed.tokens[..index].to_vec(), ..lexed.clone() };
        let mut line = LineReader::new(place, declared, &before);
        let mut input = TokenSlice::new(&before.tokens);
        line.read(&mut input).err()?;
        let misses = &line.reading.misses;
        let spelt_right = misses.expected.iter().flat_map(words_of).any(|word| word == token.raw);
        let problem = syntax_error::problem(&line.reading, &lexed.tokens);
        let fixable = misses.position == index && !spelt_right && problem.fix.is_some();
        fixable.then_some(problem)
    })
}

/// Returns the tokens accepted at the end of a partial line, in grammar table order.
pub(crate) fn expected_at(place: SourceLine<'_>, declared: &Declared) -> Vec<Expected> {
    let lexed = lex_statement(place.text);
    let mut line = LineReader::new(place, declared, &lexed);
    let mut input = TokenSlice::new(&lexed.tokens);
    let _ = line.read(&mut input);
    let misses = line.reading.misses;
    if misses.position == lexed.tokens.len() { misses.expected } else { Vec::new() }
}

/// The parse result of a line. Quiz questions and goals need a second parsing step.
enum Read {
    Done(Box<Statement>),
    Ask(Ms, Spanned<String>),
    Goal(Spanned<String>),
}

struct LineReader<'a> {
    reading: Matcher<'a>,
    /// The captures of the forms that have matched.
    captures: Vec<Capture>,
}

impl<'a> LineReader<'a> {
    fn new(place: SourceLine<'a>, declared: &'a Declared, lexed: &Lexed<'_>) -> Self {
        let reading = Matcher {
            grammar: Grammar::get(),
            declared,
            place,
            content_end: lexed.content_end,
            count: lexed.tokens.len(),
            misses: Misses::default(),
        };
        Self { reading, captures: Vec::new() }
    }

    fn read(&mut self, input: &mut Tokens<'_>) -> Step<Read> {
        let grammar = self.reading.grammar;
        let word = input.peek_token().and_then(Token::text).unwrap_or_default();
        let forms: Vec<&'static Compiled> =
            grammar.heads.iter().filter(|f| f.first_word().is_some_and(|w| w == word)).collect();
        if forms.is_empty() && self.begins_sentence(word) {
            return self.reading.miss(input, &Captures::default(), Expected::Word("at"));
        }
        if forms.is_empty() {
            for form in &grammar.heads {
                if let Some(word) = form.first_word() {
                    let _: Step =
                        self.reading.miss(input, &Captures::default(), Expected::Word(word));
                }
            }
            return Err(EmptyError);
        }
        match word {
            "at" => {
                input.next_token();
                let at_ms = self.time(input)?;
                let action = self.action(&grammar.timed, input)?;
                Ok(Read::Done(Box::new(Statement::Do(at_ms, Box::new(action)))))
            }
            "expect" => {
                input.next_token();
                let from = self.reading.next_span(input);
                let condition = self.condition(input)?;
                let end = self.reading.content_end;
                let whole = self.reading.place.span(from.start - self.reading.place.base, end);
                let expected = Spanned { value: condition, span: whole };
                Ok(Read::Done(Box::new(Statement::Expect(expected))))
            }
            _ => self.head(&forms, input),
        }
    }

    /// Whether a word is the subject of an action, which means that `at <time>` is missing.
    fn begins_sentence(&self, word: &str) -> bool {
        let declared = self.reading.declared;
        declared.kind(word).is_some() || declared.is_label(word)
    }

    fn time(&mut self, input: &mut Tokens<'_>) -> Step<Ms> {
        let time = input.peek_token().and_then(|t| value::time(t.text()?));
        match (time, slot("time")) {
            (Some(ms), _) => {
                let (value, span) = (Value::Ms(ms), self.reading.next_span(input));
                self.captures.push(Capture { name: "time", literal: false, value, span });
                input.next_token();
                Ok(ms)
            }
            (None, Some(row)) => {
                self.reading.miss(input, &Captures::default(), Expected::Value(row))
            }
            (None, None) => Err(EmptyError),
        }
    }

    fn action(&mut self, forms: &'static [Compiled], input: &mut Tokens<'_>) -> Step<Action> {
        let (form, caps) = self.reading.best(forms.iter(), input, |_| false)?;
        let Make::Action(make) = form.make else { return Err(EmptyError) };
        let action = make(&caps).ok_or(EmptyError);
        self.captures.extend(caps.list);
        action
    }

    fn head(&mut self, forms: &[&'static Compiled], input: &mut Tokens<'_>) -> Step<Read> {
        let (form, caps) = self.reading.best(forms.iter().copied(), input, |_| false)?;
        let read = match form.make {
            Make::Statement(make) => done(make(&caps)),
            Make::Action(make) => {
                done(make(&caps).map(|action| Statement::Do(0, Box::new(action))))
            }
            Make::Sentence => {
                let text = caps.name("text").ok_or(EmptyError)?;
                Ok(match caps.ms("at") {
                    Some(at_ms) => Read::Ask(at_ms, text),
                    None => Read::Goal(text),
                })
            }
            Make::Term(_) | Make::Part => Err(EmptyError),
        };
        self.captures.extend(caps.list);
        read
    }

    /// Parses `a and b or c`; `and` binds tighter than `or`.
    fn condition(&mut self, input: &mut Tokens<'_>) -> Step<Condition> {
        let mut any = vec![self.conjunction(input)?];
        while take(input, "or") {
            any.push(self.conjunction(input)?);
        }
        Ok(if any.len() == 1 { any.remove(0) } else { Condition::Any(any) })
    }

    fn conjunction(&mut self, input: &mut Tokens<'_>) -> Step<Condition> {
        let mut all = vec![self.negation(input)?];
        while take(input, "and") {
            all.push(self.negation(input)?);
        }
        Ok(if all.len() == 1 { all.remove(0) } else { Condition::All(all) })
    }

    fn negation(&mut self, input: &mut Tokens<'_>) -> Step<Condition> {
        let mut negated = false;
        while take(input, "not") {
            negated = !negated;
        }
        let start = self.reading.next_span(input);
        let ends = |t: &Token<'_>| t.raw == "and" || t.raw == "or";
        let (form, caps) =
            self.reading.best(self.reading.grammar.conditions.iter(), input, ends)?;
        let Make::Term(make) = form.make else { return Err(EmptyError) };
        let term = make(&caps).ok_or(EmptyError)?;
        let span = caps.list.last().map_or(start, |cap| start.to(cap.span));
        self.captures.extend(caps.list);
        let term = Condition::Term(Box::new(Spanned { value: term, span }));
        Ok(if negated { Condition::Not(Box::new(term)) } else { term })
    }
}

fn done(statement: Option<Statement>) -> Step<Read> {
    statement.map(|s| Read::Done(Box::new(s))).ok_or(EmptyError)
}

/// Consumes the next token if it is `word`.
fn take(input: &mut Tokens<'_>, word: &str) -> bool {
    let fits = input.peek_token().is_some_and(|t| t.kind == TokenKind::Word && t.raw == word);
    if fits {
        input.next_token();
    }
    fits
}

/// Parses a goal's text and its condition, which must be on the goal's last line.
fn goal(
    place: SourceLine<'_>,
    text: &Spanned<String>,
    declared: &Declared,
    rest: &[SourceLine<'_>],
) -> Result<Box<Statement>, Box<Diagnostic>> {
    let last = rest.last().copied().unwrap_or(place);
    let end = content_end(last.text, true);
    let missing = || Diagnostic::boxed(last.span(end, end), DiagnosticKind::GoalWithoutWhen);
    let when = when_start(&last.text[..end]).ok_or_else(missing)?;
    let from = when + "when".len();
    let mut lexed = lex(&last.text[from..end], false);
    for token in &mut lexed.tokens {
        token.start += from;
        token.end += from;
    }
    lexed.content_end = end;
    let mut line = LineReader::new(last, declared, &lexed);
    let mut input = TokenSlice::new(&lexed.tokens);
    let condition = line.condition(&mut input).map_err(|_| {
        let is_condition = |text: &str| parses(&format!("expect {}", &text[from..]), declared);
        let problem = repair(&line.reading, &lexed.tokens, &is_condition);
        Box::new(problem.unwrap_or_else(|| syntax_error::problem(&line.reading, &lexed.tokens)))
    })?;
    let mut words = match rest.split_last() {
        None => place.text.get(text.span.start - place.base..when).unwrap_or_default().to_owned(),
        Some((last, between)) => {
            let words = between
                .iter()
                .fold(text.value.clone(), |words, place| join(words, content(place.text)));
            join(words, last.text[..when].trim_matches(is_blank))
        }
    };
    words.truncate(words.trim_end_matches(is_blank).len());
    if words.is_empty() {
        let span = Span { width: 0, ..text.span };
        return Err(Diagnostic::boxed(span, DiagnosticKind::GoalWithoutWhen));
    }
    Ok(Box::new(Statement::Goal(words, condition)))
}
