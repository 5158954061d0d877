//! The classes, methods and variables of one input. They are recognised by their shape, so the code
//! need not compile.

use std::collections::BTreeMap;
use std::ops::Range;

use super::span::Span;
use super::tokens::{Token, lex};
use crate::source::{Format, Input};

/// The most tokens of the modifiers or the supertypes of a declaration.
const MAX_HEAD_TOKENS: usize = 60;
/// The most declarations of one name that a lookup considers on each side.
const MAX_NAMESAKES: usize = 64;

pub(super) const KEYWORDS: [&str; 17] = [
    "if",
    "for",
    "while",
    "catch",
    "switch",
    "synchronized",
    "return",
    "new",
    "throw",
    "else",
    "try",
    "when",
    "case",
    "do",
    "assert",
    "yield",
    "instanceof",
];
const TYPES: [&str; 10] =
    ["int", "long", "boolean", "byte", "short", "char", "double", "float", "var", "val"];

pub(super) struct Class<'a> {
    pub name: &'a str,
    /// Its annotations and modifiers.
    pub head: Range<usize>,
    pub supertypes: Vec<&'a str>,
    pub body: Range<usize>,
}

pub(super) struct Method<'a> {
    pub name: &'a str,
    /// The index of its name.
    pub index: usize,
    /// Its annotations, modifiers and return type.
    pub head: Range<usize>,
    pub parameters: Range<usize>,
    /// `None` for an abstract method.
    pub body: Option<Range<usize>>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Storage {
    Field,
    Local,
    Parameter,
    /// It is assigned in a fragment that does not declare it.
    Undeclared,
}

pub(super) struct Variable<'a> {
    pub name: &'a str,
    pub index: usize,
    /// Empty if it is inferred.
    pub type_name: &'a str,
    pub head: Range<usize>,
    pub scope: Range<usize>,
    pub storage: Storage,
}

pub(super) struct File<'a> {
    pub input: usize,
    pub module: &'a str,
    /// Whether it is only read for what other files refer to.
    pub is_support: bool,
    pub package: &'a str,
    pub imports: Vec<&'a str>,
    pub tokens: Vec<Token<'a>>,
    pub classes: Vec<Class<'a>>,
    /// The methods, by position.
    pub methods: Vec<Method<'a>>,
    variables: BTreeMap<&'a str, Vec<Variable<'a>>>,
    /// The positions of each word.
    words: BTreeMap<&'a str, Vec<usize>>,
    /// The positions at which each name is assigned.
    assignments: BTreeMap<&'a str, Vec<usize>>,
}

fn within<'m>(positions: Option<&'m Vec<usize>>, range: &Range<usize>) -> &'m [usize] {
    let all = positions.map_or(&[][..], Vec::as_slice);
    let start = all.partition_point(|index| *index < range.start);
    &all[start..start.max(all.partition_point(|index| *index < range.end))]
}

impl<'a> File<'a> {
    pub(super) fn new(input: &'a Input<'a>) -> Self {
        let lexed = lex(&input.text);
        let mut file = Self {
            input: input.index,
            module: input.module,
            is_support: input.format == Format::Support,
            package: lexed.package,
            imports: lexed.imports,
            tokens: lexed.tokens,
            classes: Vec::new(),
            methods: Vec::new(),
            variables: BTreeMap::new(),
            words: BTreeMap::new(),
            assignments: BTreeMap::new(),
        };
        let words: Vec<usize> =
            (0..file.tokens.len()).filter(|index| file.tokens[*index].is_word()).collect();
        file.classes = words.iter().filter_map(|index| file.class_at(*index)).collect();
        file.methods = words.iter().filter_map(|index| file.method_at(*index)).collect();
        for index in words {
            let name = file.tokens[index].text;
            file.words.entry(name).or_default().push(index);
            if file.is_at(index + 1, &["=", "+=", "-=", "*=", "%=", "++", "--"])
                || file.is_before(index, &["++", "--"])
            {
                file.assignments.entry(name).or_default().push(index);
            }
            if let Some(variable) = file.variable_at(index) {
                file.variables.entry(name).or_default().push(variable);
            }
        }
        file
    }

    pub(super) fn span(&'a self, range: Range<usize>) -> Span<'a> {
        Span::new(self, range)
    }

    pub(super) fn is_at(&self, index: usize, texts: &[&str]) -> bool {
        self.tokens.get(index).is_some_and(|token| token.is_any(texts))
    }

    pub(super) fn is_before(&self, index: usize, texts: &[&str]) -> bool {
        index > 0 && self.is_at(index - 1, texts)
    }

    /// Whether a name is that of an annotation, with or without its package.
    pub(super) fn is_annotation(&self, mut index: usize) -> bool {
        while index >= 2 && self.is_before(index, &["."]) {
            index -= 2;
        }
        self.is_before(index, &["@"])
    }

    /// Returns the tokens inside the bracket that opens at an index.
    pub(super) fn inside(&self, open: usize) -> Range<usize> {
        open + 1..self.tokens[open].partner.max(open + 1)
    }

    /// Iterates over the brackets that enclose an index, the innermost first.
    pub(super) fn parents(&self, index: usize) -> impl Iterator<Item = usize> + '_ {
        let first = self.tokens.get(index).and_then(|token| token.parent);
        std::iter::successors(first, |open| self.tokens[*open].parent).take(MAX_HEAD_TOKENS)
    }

    /// Returns the tokens between the end of the previous statement and an index.
    fn head(&self, index: usize) -> Range<usize> {
        let mut start = index;
        for _ in 0..MAX_HEAD_TOKENS {
            match start.checked_sub(1).map(|before| &self.tokens[before]) {
                Some(token) if !token.is_any(&[";", "{", "}", "(", ","]) => {
                    start = token.partner.min(start - 1)
                }
                _ => break,
            }
        }
        start..index
    }

    /// Returns the body that follows the supertypes or the `throws` clause at an index.
    fn body_after(&self, mut index: usize) -> Option<Range<usize>> {
        for _ in 0..MAX_HEAD_TOKENS {
            let token = self.tokens.get(index)?;
            if token.is("{") {
                return Some(self.inside(index));
            } else if token.is_any(&["class", "fun", "val", "var"])
                || !token.is_word() && !token.is_any(&[",", ".", ":", "(", "?"])
            {
                break;
            }
            index = token.partner + 1;
        }
        None
    }

    fn class_at(&self, index: usize) -> Option<Class<'a>> {
        let name = self.tokens.get(index + 1).filter(|name| name.is_word())?;
        let is_class = self.is_at(index, &["class", "interface", "enum", "record", "object"]);
        (is_class && !self.is_before(index, &[".", "::"])).then_some(())?;
        // A Kotlin data class needs no body.
        let components = self
            .tokens
            .get(index + 2)
            .filter(|open| open.is("(") && self.is_before(index, &["data"]));
        let body =
            self.body_after(index + 2).or(components.map(|open| open.partner..open.partner))?;
        let parent = self.tokens[index].parent;
        let header = self.tokens[index + 2..body.start].iter().take(4 * MAX_HEAD_TOKENS);
        let supertypes = header.filter(|token| token.is_capitalised() && token.parent == parent);
        Some(Class {
            name: name.text,
            head: self.head(index),
            supertypes: supertypes.map(|token| token.text).collect(),
            body,
        })
    }

    fn method_at(&self, index: usize) -> Option<Method<'a>> {
        let name = &self.tokens[index];
        (self.is_at(index + 1, &["("]) && !name.is_any(&KEYWORDS)).then_some(())?;
        let before = index.checked_sub(1).map(|before| &self.tokens[before]);
        let has_type = before.is_some_and(|token| {
            token.is_word() && !token.is_any(&KEYWORDS) && !token.is_any(&["class", "record"])
        });
        let end = self.tokens[index + 1].partner + 1;
        let is_next = self.is_at(end, &["{", "throws", ":"]);
        let body = self.body_after(end).filter(|_| is_next).or_else(|| self.expression_body(index));
        let is_constructor =
            name.is_capitalised() && before.is_none_or(|token| token.is_any(&["{", "}", ";"]));
        let is_abstract =
            has_type && self.is_at(end, &[";", "throws"]) && self.is_in_class_body(index);
        (body.is_some() && (has_type || is_constructor) || is_abstract).then(|| Method {
            name: name.text,
            index,
            head: self.head(index),
            parameters: self.inside(index + 1),
            body,
        })
    }

    /// Returns the body of a Kotlin function such as `fun size(): Int = 1`.
    fn expression_body(&self, name: usize) -> Option<Range<usize>> {
        let end = self.tokens[name + 1].partner + 1;
        let sign = if self.is_at(end, &[":"]) { end + 2 } else { end };
        let is_function = self.is_before(name, &["fun"]) && self.is_at(sign, &["="]);
        is_function.then(|| Span::expression(self, sign + 1).range())
    }

    /// Whether a brace opens the body of a named class or of a method.
    pub(super) fn is_declaration_body(&self, open: usize) -> bool {
        let body = self.method_before(open).and_then(|method| method.body.as_ref());
        self.class_with_body(open).is_some() || body.is_some_and(|body| body.start == open + 1)
    }

    fn method_before(&self, index: usize) -> Option<&Method<'a>> {
        self.methods[..self.methods.partition_point(|method| method.index < index)].last()
    }

    fn is_in_class_body(&self, index: usize) -> bool {
        self.tokens[index].parent.is_some_and(|open| self.class_with_body(open).is_some())
    }

    fn class_with_body(&self, open: usize) -> Option<&Class<'a>> {
        let found = self.classes.binary_search_by_key(&(open + 1), |class| class.body.start);
        found.ok().map(|index| &self.classes[index])
    }

    fn variable_at(&self, index: usize) -> Option<Variable<'a>> {
        let name = &self.tokens[index];
        let before = index.checked_sub(1).map(|before| &self.tokens[before]);
        let declared = before.filter(|token| token.is_capitalised() || token.is_any(&TYPES));
        let is_in_list = name.parent.is_some_and(|open| self.is_at(open, &["("]));
        let annotated = self
            .tokens
            .get(index + 2)
            .filter(|token| token.is_capitalised() && self.is_at(index + 1, &[":"]));
        let is_lambda = !self.is_before(index, &["case"]) && self.is_at(index + 1, &["->"])
            || is_in_list
                && self.is_at(index + 1, &[",", ")"])
                && name
                    .parent
                    .is_some_and(|open| self.is_at(self.tokens[open].partner + 1, &["->"]));
        let type_name = match (declared, annotated) {
            (Some(declared), Some(annotated)) if declared.is_any(&["var", "val"]) => annotated.text,
            (Some(declared), _) if self.is_at(index + 1, &["=", ";", ",", ")", ":"]) => {
                Some(declared.text)
                    .filter(|text| !["var", "val"].contains(text))
                    .unwrap_or_default()
            }
            (None, Some(annotated)) if is_in_list && self.is_before(index, &["(", ","]) => {
                annotated.text
            }
            _ if is_lambda => "",
            _ if !is_in_list
                && self.is_at(index + 1, &["="])
                && !self.is_before(index, &["."])
                && !self.variables.contains_key(name.text) =>
            {
                let scope = 0..self.tokens.len();
                return Some(Variable {
                    name: name.text,
                    index,
                    type_name: "",
                    head: index..index,
                    scope,
                    storage: Storage::Undeclared,
                });
            }
            _ => return None,
        };
        let block =
            |open: Option<usize>| open.map_or(0..self.tokens.len(), |open| self.inside(open));
        let (storage, scope) = match name.parent {
            Some(open) if is_in_list => {
                let next = self.tokens[open].partner + 1;
                let body = self.body_after(next + usize::from(self.is_at(next, &["->"])));
                let rest = block(self.tokens[open].parent).end;
                let is_abstract = self.is_at(next, &[";"]);
                let end = body.map_or(if is_abstract { next } else { rest }, |body| body.end);
                let storage =
                    if self.is_at(index + 1, &["="]) { Storage::Local } else { Storage::Parameter };
                (
                    storage,
                    index..if self.is_at(index + 1, &["->"]) {
                        block(name.parent).end
                    } else {
                        end
                    },
                )
            }
            _ if is_lambda => (Storage::Parameter, index..block(name.parent).end),
            Some(open) if self.class_with_body(open).is_none() => {
                (Storage::Local, index..block(Some(open)).end)
            }
            parent => (Storage::Field, block(parent)),
        };
        Some(Variable { name: name.text, index, type_name, head: self.head(index), scope, storage })
    }

    /// Returns the variable that a name refers to at an index.
    pub(super) fn variable(
        &self,
        name: &str,
        index: usize,
        only_fields: bool,
    ) -> Option<&Variable<'a>> {
        let all = self.variables.get(name)?;
        let split = all.partition_point(|variable| variable.index <= index);
        let earlier = all[..split].iter().rev().take(MAX_NAMESAKES);
        let near = earlier.chain(all[split..].iter().take(MAX_NAMESAKES)).chain(all.first());
        let visible = near.filter(|one| {
            one.scope.contains(&index) && (!only_fields || one.storage == Storage::Field)
        });
        visible.min_by_key(|one| (one.storage == Storage::Undeclared, one.scope.len()))
    }

    /// Iterates over the fields of the file.
    pub(super) fn fields(&self) -> impl Iterator<Item = &Variable<'a>> {
        self.variables.values().flatten().filter(|variable| variable.storage == Storage::Field)
    }

    /// Returns the positions of a word within a range.
    pub(super) fn positions(&self, word: &str, range: &Range<usize>) -> &[usize] {
        within(self.words.get(word), range)
    }

    pub(super) fn assignments(&self, variable: &Variable<'_>) -> &[usize] {
        within(self.assignments.get(variable.name), &variable.scope)
    }

    pub(super) fn class_around(&self, index: usize) -> Option<&Class<'a>> {
        self.parents(index).find_map(|open| self.class_with_body(open))
    }

    pub(super) fn method_named_at(&self, index: usize) -> Option<&Method<'a>> {
        self.methods
            .binary_search_by_key(&index, |method| method.index)
            .ok()
            .map(|index| &self.methods[index])
    }

    pub(super) fn method_around(&self, index: usize) -> Option<&Method<'a>> {
        [index].into_iter().chain(self.parents(index)).find_map(|position| {
            self.method_before(position)
                .filter(|method| method.body.as_ref().is_some_and(|body| body.contains(&index)))
        })
    }

    /// Iterates over the methods with a name within a range.
    pub(super) fn methods_named<'f>(
        &'f self,
        name: &str,
        range: &Range<usize>,
    ) -> impl Iterator<Item = &'f Method<'a>> + use<'f, 'a> {
        self.positions(name, range)
            .iter()
            .take(4 * MAX_NAMESAKES)
            .filter_map(|index| self.method_named_at(*index))
    }

    /// Returns the import that gives a simple name its package.
    pub(super) fn import(&self, name: &str) -> Option<&'a str> {
        let all = self.imports.iter().take(16 * MAX_NAMESAKES);
        all.copied()
            .find(|import| import.strip_suffix(name).is_some_and(|package| package.ends_with('.')))
    }
}
