//! Call sites. Unlike a chain, a site is found from its name, so no syntax before it can hide it.

use super::code::{ClassRef, Code, MethodRef};
use super::outline::{File, KEYWORDS};
use super::span::{Call, Span};
use super::tokens::Kind;

/// The most tokens, outside nested brackets, of a receiver or of the start of a statement.
const MAX_TOKENS: usize = 120;
/// The most calls and variables through which a receiver is followed.
const MAX_STEPS: usize = 16;
/// Words before a bracket that are neither in [`KEYWORDS`] nor calls.
const BLOCK_WORDS: [&str; 7] =
    ["finally", "static", "init", "object", "default", "in", "constructor"];

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Form {
    Method,
    Constructor,
    /// As in `this::send`.
    Reference,
}

#[derive(Clone, Copy)]
pub(super) struct Site<'a> {
    pub form: Form,
    pub name: &'a str,
    /// Its name as a span.
    pub head: Span<'a>,
    /// Empty for a call on `this`.
    pub receiver: Span<'a>,
    pub call: Option<Call<'a>>,
    /// Whether a Kotlin lambda or the body of an anonymous class follows.
    pub has_block: bool,
}

/// Returns the start of the operand that ends before an index.
fn operand_start(file: &File<'_>, end: usize) -> usize {
    let mut start = end;
    for _ in 0..MAX_TOKENS {
        let Some(last) = start.checked_sub(1) else { break };
        let token = &file.tokens[last];
        let follows_name = start < end && file.tokens[start].kind != Kind::Sign;

        if token.is_any(&[".", "new"]) {
            start = last;
        } else if follows_name || token.is_any(&KEYWORDS) {
            break;
        } else if token.is("]") {
            let mut before = (0..last).rev().take(MAX_TOKENS);
            start = before.find(|index| file.is_at(*index, &["["])).unwrap_or(last);
        } else if token.kind != Kind::Sign
            || token.is_any(&[")", "}"]) && !file.is_at(start, &["("])
        {
            start = token.partner.min(last);
        } else {
            break;
        }
    }
    start
}

impl<'a> Site<'a> {
    /// Returns the site whose name is at an index.
    pub(super) fn at(file: &'a File<'a>, index: usize) -> Option<Self> {
        let token = file.tokens.get(index).filter(|token| token.is_word())?;
        let call = Call::at(file, index);
        let has_block = file.is_at(call.map_or(index, |call| call.list.end) + 1, &["{"]);

        let form = if file.is_before(index, &["::"]) && !token.is("class") {
            Form::Reference
        } else if call.is_none() && (!has_block || token.is_capitalised())
            || token.is_any(&KEYWORDS)
            || token.is_any(&BLOCK_WORDS) && call.is_none()
            || file.method_named_at(index).is_some()
            || file.is_annotation(index)
            || file.is_before(index, &["class", "record", "fun"])
        {
            return None;
        } else if token.is_capitalised() {
            Form::Constructor
        } else {
            Form::Method
        };

        let receiver = if file.is_before(index, &[".", "::"]) {
            file.span(operand_start(file, index - 1)..index - 1)
        } else {
            file.span(index..index)
        };
        let head = file.span(index..index + 1);
        Some(Self { form, name: token.text, head, receiver, call, has_block })
    }

    /// Returns the call that an expression ends with.
    pub(super) fn last_of(expression: Span<'a>) -> Option<Self> {
        let close = expression.tokens().last().filter(|last| last.is_any(&[")", "}"]))?;
        let name = close.partner.checked_sub(1).filter(|name| *name >= expression.start)?;
        Self::at(expression.file, name)
    }

    /// Returns the call among whose arguments a token stands.
    pub(super) fn around(file: &'a File<'a>, index: usize) -> Option<Self> {
        let open = file.parents(index).next().filter(|open| file.is_at(*open, &["("]))?;
        Self::at(file, open.checked_sub(1)?)
    }

    pub(super) fn arguments(self) -> Vec<Span<'a>> {
        self.call.map(Call::arguments).unwrap_or_default()
    }

    pub(super) fn is_on_this(self) -> bool {
        self.receiver.tokens().iter().all(|token| token.is_any(&["this", "super"]))
    }

    /// Returns its name for a message, after that of its receiver.
    pub(super) fn shown(self) -> String {
        match self.receiver.tokens() {
            [.., last] if last.is_word() => format!("{}.{}", last.text, self.name),
            _ => self.name.to_owned(),
        }
    }

    /// Returns the project's class that it is made on, or that it creates.
    pub(super) fn class(self, code: &Code<'a>) -> Option<ClassRef<'a>> {
        if self.form == Form::Constructor {
            code.class(self.name, self.head.file)
        } else if self.is_on_this() {
            code.class_around(self.head)
        } else {
            code.type_of(self.receiver).and_then(|(name, file)| code.class(name, file))
        }
    }

    /// Returns the project's methods and constructors that it may reach.
    pub(super) fn targets(self, code: &Code<'a>) -> Vec<MethodRef<'a>> {
        let class = self.class(code);
        if self.form == Form::Constructor || self.name == "new" {
            let classes = class.map(|class| code.ancestors(class)).unwrap_or_default();
            return classes
                .iter()
                .flat_map(|one| code.methods(*one, one.item.name, false))
                .collect();
        }

        let own = class.map(|class| code.methods(class, self.name, true)).unwrap_or_default();
        if !own.is_empty() || !self.is_on_this() {
            return own;
        }

        // It may be of an outer class, imported statically, or a top-level function.
        let file = self.head.file;
        let owner = file.import(self.name).and_then(|import| import.rsplit('.').nth(1));
        if let Some(class) = owner.and_then(|owner| code.class(owner, file)) {
            return code.methods(class, self.name, false);
        }
        let methods = file.methods_named(self.name, &(0..file.tokens.len()));
        methods.map(|item| MethodRef { file, item }).collect()
    }

    /// Returns its receiver and the expressions that this is derived from: `a.b()` and `a` for
    /// `a.b().c()`, and then the value of `a`.
    pub(super) fn lineage(self, code: &Code<'a>) -> Vec<Span<'a>> {
        let source = |expression: &Span<'a>| match Self::last_of(*expression) {
            Some(site) => Some(site.receiver),
            None => Some(code.follow(*expression)).filter(|value| value.id() != expression.id()),
        };
        let all = std::iter::successors(Some(self.receiver), source);
        all.take_while(|one| !one.range().is_empty()).take(MAX_STEPS).collect()
    }
}

impl<'a> Span<'a> {
    pub(super) fn sites(self) -> impl Iterator<Item = Site<'a>> {
        self.range().filter_map(move |index| Site::at(self.file, index))
    }

    /// Returns, for each lambda and anonymous class around it, the call that this is passed to.
    pub(super) fn enclosing_functions(self) -> Vec<Option<Site<'a>>> {
        let file = self.file;
        let mut found = Vec::new();

        for index in [self.start].into_iter().chain(file.parents(self.start)) {
            if follows_lambda_arrow(file, index) {
                found.push(Site::around(file, index));
            }
            if index == 0 || !file.is_at(index, &["{"]) || file.is_declaration_body(index) {
                continue;
            }

            let before = &file.tokens[index - 1];
            let name = if before.is(")") { before.partner.saturating_sub(1) } else { index - 1 };
            match Site::at(file, name) {
                Some(site) if site.form == Form::Method => found.push(Some(site)),
                _ if file.tokens[name].is_capitalised() || before.is_any(&["=", "(", ","]) => {
                    found.push(Site::around(file, index));
                }
                _ => {}
            }
        }
        found
    }
}

/// Whether a token is in the body of a Java lambda that starts within the same brackets.
fn follows_lambda_arrow(file: &File<'_>, index: usize) -> bool {
    let previous = |index: &usize| file.tokens.get(*index)?.partner.min(*index).checked_sub(1);
    let statement = std::iter::successors(index.checked_sub(1), previous)
        .take(MAX_TOKENS)
        .take_while(|index| !file.is_at(*index, &[";", ",", "(", "{", "}"]));
    let mut from_arrow = statement.skip_while(|index| !file.is_at(*index, &["->"]));

    // Any other arrow belongs to a `switch`, a `when` or a Kotlin block.
    let is_argument = file.parents(index).next().is_some_and(|open| file.is_at(open, &["("]));
    from_arrow.any(|index| is_argument || file.is_at(index, &["=", "return"]))
}
