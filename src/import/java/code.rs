//! Finds what a name refers to among all inputs: its class, its variable and its type.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

use super::callers::Arguments;
use super::outline::{Class, File, Method, Storage, Variable};
use super::span::{Root, Span};
use super::threads::is_function_literal;

/// The most declarations of one name that are considered.
const MAX_NAMESAKES: usize = 200;
const MAX_RELATIVES: usize = 32;
/// The most steps from an expression to its value.
const MAX_STEPS: usize = 12;
/// The most assignments of a variable that are compared.
const MAX_ASSIGNMENTS: usize = 64;

/// A declaration with its file.
pub(super) struct In<'a, T> {
    pub file: &'a File<'a>,
    pub item: &'a T,
}

impl<T> Clone for In<'_, T> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<T> Copy for In<'_, T> {}

pub(super) type ClassRef<'a> = In<'a, Class<'a>>;
pub(super) type MethodRef<'a> = In<'a, Method<'a>>;
pub(super) type VariableRef<'a> = In<'a, Variable<'a>>;

impl<'a> MethodRef<'a> {
    pub(super) fn body(self) -> Option<Span<'a>> {
        Some(self.file.span(self.item.body.clone()?))
    }

    pub(super) fn head(self) -> Span<'a> {
        self.file.span(self.item.head.clone())
    }

    pub(super) fn parameters(self) -> Span<'a> {
        self.file.span(self.item.parameters.clone())
    }

    /// Iterates over the expressions that it returns.
    pub(super) fn results(self) -> impl Iterator<Item = Span<'a>> {
        let returns =
            self.item.body.iter().flat_map(move |body| self.file.positions("return", body));
        let own = returns.take(MAX_ASSIGNMENTS).filter(move |index| {
            self.file.method_around(**index).is_some_and(|method| method.index == self.item.index)
        });
        let expression = self.body().filter(|body| self.file.is_before(body.start, &["="]));
        own.map(move |index| Span::expression(self.file, index + 1)).chain(expression)
    }
}

impl<'a> VariableRef<'a> {
    pub(super) fn id(self) -> (usize, usize) {
        (self.file.input, self.item.index)
    }

    pub(super) fn head(self) -> Span<'a> {
        self.file.span(self.item.head.clone())
    }

    pub(super) fn is_field(self) -> bool {
        self.item.storage == Storage::Field
// Kotlin declares properties among a constructor's parameters.
|| self.item.storage == Storage::Parameter && self.file.is_before(self.item.index, &["val", "var"]) && self.file.method_around(self.item.index).is_none()
    }

    /// Returns the position of a field among the parameters of a generated constructor.
    pub(super) fn position(self) -> usize {
        let file = self.file;
        if let Some(open) =
            file.parents(self.item.index).next().filter(|open| file.is_at(*open, &["("]))
        {
            return file.span(open + 1..self.item.index + 1).split(",").len() - 1;
        }

        let own = file.fields().filter(|other| {
            other.scope == self.item.scope && !file.span(other.head.clone()).has("static")
        });
        own.filter(|other| other.index < self.item.index).count()
    }

    /// Whether the word at an index of its file refers to it.
    pub(super) fn is_at(self, index: usize) -> bool {
        let is_qualified = self.file.is_before(index, &["."]);
        (!is_qualified || self.file.is_before(index - 1, &["this"]))
            && self
                .file
                .variable(self.item.name, index, is_qualified)
                .is_some_and(|found| found.index == self.item.index)
    }

    /// Returns the positions at which it is assigned, each with the value unless that depends on
    /// the previous one. Returns `None` if there are too many.
    pub(super) fn assignments(self) -> Option<Vec<(usize, Option<Span<'a>>)>> {
        let all =
            Some(self.file.assignments(self.item)).filter(|all| all.len() <= MAX_ASSIGNMENTS)?;
        let mut found: Vec<_> = all
            .iter()
            .filter(|index| self.is_at(**index))
            .map(|index| {
                (
                    *index,
                    self.file
                        .is_at(index + 1, &["="])
                        .then(|| Span::expression(self.file, index + 2)),
                )
            })
            .collect();
        // In Kotlin, the type stands between the name and the value.
        if self.file.is_at(self.item.index + 1, &[":"])
            && self.file.is_at(self.item.index + 3, &["="])
        {
            found.insert(
                0,
                (self.item.index, Some(Span::expression(self.file, self.item.index + 4))),
            );
        }
        found.retain(|(_, value)| {
            value.is_none_or(|value| !matches!(value.tokens(), [only] if only.is("null")))
        });
        Some(found)
    }

    /// Returns its value at a use, if no condition or caller decides it.
    fn value(self, used: Span<'a>) -> Option<Span<'a>> {
        let all = self.assignments()?;
        // Lombok's setters are not in the code.
        let class =
            self.file.class_around(self.item.index).filter(|_| self.item.storage == Storage::Field);
        let has_setter = class.is_some_and(|class| {
            self.file.span(class.head.clone()).has_any(&["Data", "Setter", "Builder"])
                || self.head().has("Setter")
        });
        (!has_setter || self.head().has_any(&["final", "static"])).then_some(())?;
        if let ([(_, value)], false) = (&all[..], self.item.storage == Storage::Parameter) {
            return *value;
        }
        let is_member = self.item.storage == Storage::Field
            && self.file.tokens[self.item.index].parent.is_some();
        (!is_member && used.file.input == self.file.input).then_some(())?;
        let is_before = |(index, value): &&(usize, Option<Span<'_>>)| {
            value.map_or(*index, |value| value.end) <= used.start
        };
        let (index, value) = all.iter().rfind(is_before)?;
        let parent = self.file.tokens[*index].parent;
        let block = parent.map_or(0..usize::MAX, |open| self.file.inside(open));
        let is_in_loop = |(later, _): &(usize, _)| {
            later > index && block.contains(later) && self.file.tokens[*later].parent != parent
        };
        let is_certain = block.contains(&used.start)
            && !self.file.is_before(*index, &[")", "else"])
            && !all.iter().any(is_in_loop);
        value.filter(|_| is_certain)
    }
}

/// All Java inputs.
pub(super) struct Code<'a> {
    files: &'a [File<'a>],
    /// The names of the components of all records.
    components: BTreeSet<&'a str>,
    /// The lambdas and anonymous classes that `@Bean` methods return, by their type.
    beans: BTreeMap<&'a str, Vec<Span<'a>>>,
    classes: BTreeMap<&'a str, Vec<ClassRef<'a>>>,
    subtypes: BTreeMap<&'a str, Vec<ClassRef<'a>>>,
    fields: BTreeMap<&'a str, Vec<VariableRef<'a>>>,
    methods: BTreeMap<&'a str, Vec<MethodRef<'a>>>,
    /// The names of the classes that a file refers to without declaring them.
    referenced: BTreeSet<&'a str>,
    /// The values of parameters on the way that is being read.
    pub arguments: RefCell<Arguments<'a>>,
}

/// Returns the one declaration that is nearest to a file.
fn nearest<'a, T>(all: &[In<'a, T>], from: &File<'_>, package: Option<&str>) -> Option<In<'a, T>> {
    let distance = |one: &In<'_, T>| {
        let is_in_package = one.file.package == package.unwrap_or(from.package);
        (one.file.input != from.input, !is_in_package, one.file.module != from.module)
    };
    // The declarations are in the order of their inputs, in which a module's files are adjacent.
    let own = all.partition_point(|one| one.file.input < from.input);
    let near = &all[own.saturating_sub(MAX_NAMESAKES)..all.len().min(own + MAX_NAMESAKES)];
    let least = near.iter().map(distance).min()?;
    let mut found = near.iter().filter(|one| distance(one) == least);
    found.next().copied().filter(|_| found.next().is_none())
}

impl<'a> Code<'a> {
    pub(super) fn new(files: &'a [File<'a>]) -> Self {
        let (classes, subtypes, fields, methods, referenced, arguments) = Default::default();
        let mut code = Self {
            files,
            components: BTreeSet::new(),
            beans: BTreeMap::new(),
            classes,
            subtypes,
            fields,
            methods,
            referenced,
            arguments,
        };
        for file in files {
            let own: BTreeSet<&str> = file.classes.iter().map(|class| class.name).collect();
            code.referenced.extend(
                file.tokens
                    .iter()
                    .filter(|token| token.is_capitalised() && !own.contains(token.text))
                    .map(|token| token.text),
            );
            for item in &file.classes {
                if file.is_at(item.head.end, &["record"]) {
                    let header = file.span(item.head.end..item.body.start);
                    code.components.extend(header.tokens().iter().map(|token| token.text));
                }
                code.classes.entry(item.name).or_default().push(In { file, item });
                item.supertypes.iter().for_each(|name| {
                    code.subtypes.entry(name).or_default().push(In { file, item })
                });
            }
            for method in file.methods.iter().map(|item| In { file, item }) {
                if let Some(result) =
                    method.head().tokens().last().filter(|_| method.head().has("Bean"))
                {
                    let functions = method.results().filter(|value| is_function_literal(*value));
                    code.beans.entry(result.text).or_default().extend(functions);
                }
            }
            file.fields()
                .for_each(|item| code.fields.entry(item.name).or_default().push(In { file, item }));
            file.methods.iter().for_each(|item| {
                code.methods.entry(item.name).or_default().push(In { file, item })
            });
        }
        code
    }

    /// Returns the class that a simple name refers to in a file, if it is among the inputs.
    pub(super) fn class(&self, name: &str, from: &File<'_>) -> Option<ClassRef<'a>> {
        let import = from.import(name);
        let package = import.and_then(|import| import.rsplit_once('.')).map(|(package, _)| package);
        let found = nearest(self.classes.get(name)?, from, package)?;
        // A library's class may have the name of one of the project.
        import.is_none_or(|import| import.starts_with(found.file.package)).then_some(found)
    }

    pub(super) fn class_around(&self, span: Span<'a>) -> Option<ClassRef<'a>> {
        Some(In { file: span.file, item: span.file.class_around(span.start)? })
    }

    pub(super) fn method_around(&self, span: Span<'a>) -> Option<MethodRef<'a>> {
        Some(In { file: span.file, item: span.file.method_around(span.start)? })
    }

    fn closure(
        first: ClassRef<'a>,
        next: impl Fn(ClassRef<'a>) -> Vec<ClassRef<'a>>,
    ) -> Vec<ClassRef<'a>> {
        let (mut all, mut done) = (vec![first], 0);
        while let Some(class) = all.get(done).copied() {
            for other in next(class) {
                if all.len() < MAX_RELATIVES
                    && !all.iter().any(|known| std::ptr::eq(known.item, other.item))
                {
                    all.push(other);
                }
            }
            done += 1;
        }
        all
    }

    /// Returns a class and its supertypes among the inputs.
    pub(super) fn ancestors(&self, class: ClassRef<'a>) -> Vec<ClassRef<'a>> {
        Self::closure(class, |of| {
            of.item.supertypes.iter().filter_map(|name| self.class(name, of.file)).collect()
        })
    }

    /// Returns a class and its subtypes.
    pub(super) fn descendants(&self, class: ClassRef<'a>) -> Vec<ClassRef<'a>> {
        Self::closure(class, |of| {
            let named = self.subtypes.get(of.item.name).into_iter().flatten().take(MAX_NAMESAKES);
            let is_own = |one: &ClassRef<'a>| {
                self.class(of.item.name, one.file)
                    .is_some_and(|found| std::ptr::eq(found.item, of.item))
            };
            named.copied().filter(is_own).collect()
        })
    }

    /// Returns the name of a type with those of all its supertypes.
    pub(super) fn type_names(&self, name: &'a str, from: &File<'_>) -> Vec<&'a str> {
        let Some(class) = self.class(name, from) else { return vec![name] };
        let supertypes =
            self.ancestors(class).into_iter().flat_map(|one| one.item.supertypes.iter().copied());
        supertypes.collect()
    }

    /// Returns the methods with a name that a class declares or inherits and, with `is_virtual`,
    /// those of its subtypes.
    pub(super) fn methods(
        &self,
        class: ClassRef<'a>,
        name: &str,
        is_virtual: bool,
    ) -> Vec<MethodRef<'a>> {
        let subtypes = if is_virtual { self.descendants(class).split_off(1) } else { Vec::new() };
        let classes = self.ancestors(class).into_iter().chain(subtypes);
        let methods = classes.flat_map(|In { file, item }| {
            file.methods_named(name, &item.body).map(move |item| In { file, item })
        });
        methods.take(MAX_RELATIVES).collect()
    }

    pub(super) fn anonymous_beans(&self, class: ClassRef<'a>) -> &[Span<'a>] {
        self.beans.get(class.item.name).map_or(&[], Vec::as_slice)
    }

    pub(super) fn is_record_component(&self, name: &str) -> bool {
        self.components.contains(name)
    }

    /// Returns the first places that may refer to a field.
    pub(super) fn uses(&self, field: VariableRef<'a>, most: usize) -> Vec<Span<'a>> {
        let name = field.item.name;
        let owner = field.file.class_around(field.item.index).map_or(name, |class| class.name);
        let is_private = field.head().has("private");
        let files = if is_private { std::slice::from_ref(field.file) } else { self.files };

        let users =
            files.iter().map(|file| file.span(0..file.tokens.len())).filter(|all| all.has(owner));
        let uses = users.flat_map(|all| {
            all.file
                .positions(name, &all.range())
                .iter()
                .map(move |index| all.file.span(*index..index + 1))
        });
        uses.take(most).collect()
    }

    pub(super) fn is_referenced(&self, class: &str) -> bool {
        self.referenced.contains(class)
    }

    pub(super) fn all_methods(&self, name: &str) -> &[MethodRef<'a>] {
        self.methods.get(name).map_or(&[], Vec::as_slice)
    }

    pub(super) fn field(&self, class: ClassRef<'a>, name: &str) -> Option<VariableRef<'a>> {
        self.ancestors(class).into_iter().find_map(|In { file, item }| {
            let field = file.variable(name, item.body.start, true)?;
            item.body.contains(&field.index).then_some(In { file, item: field })
        })
    }

    /// Returns the variable that names with dots between them refer to.
    pub(super) fn variable(&self, path: Span<'a>) -> Option<VariableRef<'a>> {
        let (file, name) = (path.file, path.tokens().last()?);
        let inherited = || self.field(self.class_around(path)?, name.text);
        match path.tokens() {
            [_] | [_, _, _] if path.tokens().len() == 1 || path.tokens()[0].is("this") => {
                let own = file
                    .variable(name.text, path.end - 1, path.tokens().len() > 1)
                    .map(|item| In { file, item });
                own.or_else(inherited).or_else(|| {
                    // A constant may be imported statically, or stand in another fragment.
                    let owner = file.import(name.text).and_then(|import| import.rsplit('.').nth(1));
                    match owner {
                        Some(owner) => self.field(self.class(owner, file)?, name.text),
                        None => nearest(self.fields.get(name.text)?, file, None).filter(|one| {
                            one.head().has("static")
                                || one.head().has("const")
                                || name.is_capitalised()
                        }),
                    }
                })
            }
            [.., owner, _, _] if owner.is_capitalised() => match self.class(owner.text, file) {
                Some(class) => self.field(class, name.text),
                // A fragment may have a class's constants without the class.
                None => nearest(self.fields.get(name.text)?, file, None)
                    .filter(|one| one.file.class_around(one.item.index).is_none()),
            },
            [_, _, _, ..] => {
                let owner = self.variable(file.span(path.start..path.end - 2))?;
                self.field(self.class(owner.item.type_name, owner.file)?, name.text)
            }
            _ => None,
        }
    }

    /// Returns the variable that an expression is.
    pub(super) fn variable_of(&self, expression: Span<'a>) -> Option<VariableRef<'a>> {
        self.variable(expression.bare().chain()?.path()?)
    }

    /// Replaces variables with their values, as far as those are certain.
    pub(super) fn follow(&self, mut expression: Span<'a>) -> Span<'a> {
        for _ in 0..MAX_STEPS {
            expression = expression.bare();
            let variable =
                self.variable_of(expression).filter(|variable| !self.is_configured(*variable));
            match variable
                .and_then(|variable| variable.value(expression).or_else(|| self.argument(variable)))
            {
                Some(value) => expression = value,
                None => break,
            }
        }
        expression.bare()
    }

    pub(super) fn argument(&self, parameter: VariableRef<'a>) -> Option<Span<'a>> {
        let found = self
            .arguments
            .borrow()
            .iter()
            .rfind(|(id, _)| *id == parameter.id())
            .map(|(_, value)| *value);
        found.filter(|_| parameter.assignments().is_some_and(|all| all.is_empty()))
    }

    /// Whether Spring sets a variable from a property.
    pub(super) fn is_configured(&self, variable: VariableRef<'a>) -> bool {
        let class = variable
            .file
            .class_around(variable.item.index)
            .filter(|_| variable.item.storage == Storage::Field);
        let is_bound = class.is_some_and(|class| {
            variable.file.span(class.head.clone()).has("ConfigurationProperties")
        });
        variable.head().annotation("Value").is_some() || is_bound && !variable.head().has("static")
    }

    /// Returns the methods that the last call of an expression may reach.
    pub(super) fn targets(&self, expression: Span<'a>) -> Vec<MethodRef<'a>> {
        self.targets_within(expression, MAX_STEPS)
    }

    fn targets_within(&self, expression: Span<'a>, steps: usize) -> Vec<MethodRef<'a>> {
        let find = || {
            let chain = expression.chain()?;
            let last = chain.calls.len().checked_sub(1)?;
            let (name, receiver) = (chain.calls[last].name, chain.receiver(last));
            if receiver.start == receiver.end {
                let own = self
                    .class_around(expression)
                    .map(|class| self.methods(class, name, true))
                    .filter(|all| !all.is_empty());
                let file = expression.file;
                return own.or_else(|| {
                    Some(
                        file.methods_named(name, &(0..file.tokens.len()))
                            .map(|item| In { file, item })
                            .collect(),
                    )
                });
            }
            let (type_name, file) = self.type_within(receiver, steps.checked_sub(1)?)?;
            Some(self.methods(self.class(type_name, file)?, name, true))
        };
        find().unwrap_or_default()
    }

    /// Returns the simple name of an expression's type, with the file that names it.
    pub(super) fn type_of(&self, expression: Span<'a>) -> Option<(&'a str, &'a File<'a>)> {
        self.type_within(expression, MAX_STEPS)
    }

    fn type_within(&self, expression: Span<'a>, steps: usize) -> Option<(&'a str, &'a File<'a>)> {
        let (file, steps) = (expression.file, steps.checked_sub(1)?);
        if let Some((name, _)) = expression.cast() {
            return Some((name, file));
        }
        let chain = expression.chain()?;
        if !chain.calls.is_empty() {
            let last = chain.calls.len() - 1;
            let receiver = chain.receiver(last);
            let method = if receiver.range().is_empty() {
                self.targets_within(expression, steps).into_iter().next()?
            } else {
                let (owner, file) = self.type_within(receiver, steps)?;
                let class = self.class(owner, file)?;
                match self.methods(class, chain.calls[last].name, true).first() {
                    Some(method) => *method,
                    None => return self.generated_getter_type(class, chain.calls[last].name),
                }
            };
            let mut name = method.head().tokens().last()?;
            if name.is("fun") {
                let colon = method.item.parameters.end + 1;
                name = method
                    .file
                    .tokens
                    .get(colon + 1)
                    .filter(|_| method.file.is_at(colon, &[":"]))?;
            }
            // A single letter is a type parameter.
            return (name.text.len() > 1).then_some((name.text, method.file));
        }
        match chain.root {
            Root::New { constructor, .. } => Some((constructor.name, file)),
            Root::Other(inner) => {
                self.type_within(file.span(inner.start + 1..inner.end - 1), steps)
            }
            Root::Path(path) => match (self.variable(path), path.tokens().last()?) {
                (_, last) if last.is_any(&["this", "super"]) => {
                    Some((self.class_around(path)?.item.name, file))
                }
                (Some(variable), _) if variable.item.type_name.is_empty() => {
                    self.type_within(variable.value(path)?, steps)
                }
                (Some(variable), _) => Some((variable.item.type_name, variable.file)),
                // The constant of an enum.
                (None, last)
                    if path.range().len() == 3
                        && self.class(last.text, file).is_none()
                        && self.class(path.tokens()[0].text, file).is_some() =>
                {
                    Some((path.tokens()[0].text, file))
                }
                (None, last) => last.is_capitalised().then_some((last.text, file)),
            },
        }
    }

    fn generated_getter_type(
        &self,
        class: ClassRef<'a>,
        getter: &str,
    ) -> Option<(&'a str, &'a File<'a>)> {
        let field = self.property(class, getter.strip_prefix("get").unwrap_or(getter))?;
        (field.item.type_name.len() > 1).then_some((field.item.type_name, field.file))
    }

    /// Returns a field or a record's component. Its name may start with a capital.
    pub(super) fn property(&self, class: ClassRef<'a>, name: &str) -> Option<VariableRef<'a>> {
        let (initial, rest) = name.split_at_checked(1)?;
        let name = initial.to_ascii_lowercase() + rest;
        let component = class.file.variable(&name, class.item.body.start.saturating_sub(1), false);
        self.field(class, &name).or(component.map(|item| In { file: class.file, item }))
    }

    /// Returns the names of an expression's type and its supertypes; none if the type is unknown.
    pub(super) fn types_of(&self, expression: Span<'a>) -> Option<Vec<&'a str>> {
        self.type_of(expression).map(|(name, file)| self.type_names(name, file))
    }
}
