//! Traces a key to its origin. It is stable only if it is computed from literals, from the
//! parameters of the application's entry points and from the properties of its data.

use std::collections::BTreeSet;

use super::Scope;
use super::code::{ClassRef, MethodRef, VariableRef};
use super::library::{PURE_METHODS, is_container, property};
use super::outline::Storage;
use super::site::{Form, Site};
use super::span::Span;
use super::tokens::Kind;
use crate::key::Stability::{self, Changing, Stable, Unknown};
use crate::key::{GENERIC, KeyParts, expression_words};
use crate::reader::relaxed;
use crate::words::Words;

/// Methods whose result differs from one call to the next.
pub(super) const CHANGING: Words = Words(
    "nextInt nextLong random randomUUID fastUUID simpleUUID fastSimpleUUID currentTimeMillis \
     nanoTime incrementAndGet getAndIncrement",
);
/// Types whose hash code and text depend only on their value.
const VALUE_TYPES: Words =
    Words("String Long Integer Int Short UUID BigInteger Object long int short");
/// Methods that keep the value of a key.
const CONVERSIONS: Words =
    Words("toString valueOf intValue longValue requireNonNull intern asText");
/// The most expressions that are traced for one key.
const BUDGET: usize = 200;

pub(super) struct Tracer<'c, 's, 'a, 'r> {
    scope: &'c Scope<'s, 'a, 'r>,
    pub parts: KeyParts,
    /// The parameters whose arguments are traced separately.
    pub given: Vec<Span<'a>>,
    seen: BTreeSet<(usize, usize)>,
    /// Whether the value is on its way into a variable that is named as an ID.
    is_in_id: bool,
    budget: usize,
}

impl<'c, 's, 'a, 'r> Tracer<'c, 's, 'a, 'r> {
    pub(super) fn new(scope: &'c Scope<'s, 'a, 'r>) -> Self {
        Self {
            scope,
            parts: KeyParts::default(),
            given: Vec::new(),
            seen: BTreeSet::new(),
            is_in_id: false,
            budget: BUDGET,
        }
    }

    /// Traces the object whose hash code chooses the queue.
    pub(super) fn key(&mut self, key: Span<'a>) -> Stability {
        let code = self.scope.code;
        let value = code.follow(key);
        let last = Site::last_of(value).map_or("", |site| site.name);

        // An array's hash code ignores its content.
        if ["getBytes", "toCharArray", "toByteArray", "split"].contains(&last) {
            return Changing;
        }

        let declared = code.type_of(key).filter(|(name, _)| *name != "Object");
        self.parts.is_string = match declared {
            Some((name, _)) => Some(name == "String"),
            None => (last == "toString" || value.has("String")).then_some(true),
        };
        self.trace(key)
    }

    fn all(&mut self, expressions: impl IntoIterator<Item = Span<'a>>) -> Stability {
        expressions.into_iter().map(|one| self.trace(one)).max().unwrap_or(Stable)
    }

    pub(super) fn trace(&mut self, written: Span<'a>) -> Stability {
        let expression = written.bare();
        if self.budget == 0
            || expression.split("?").len() > 1
            || expression.has_any(&["if", "when", "switch"])
        {
            return Unknown;
        }
        self.budget -= 1;

        if let ([array, _], [.., close]) = (&expression.split("[")[..], expression.tokens())
            && close.is("]")
            && array.chain().is_some()
        {
            return self.element(*array);
        }
        for sign in ["+", "-", "*", "/", "%", "&", "^", ">", "and"] {
            let operands = expression.split(sign);
            if operands.len() > 1 {
                return self.all(operands);
            }
        }
        if let Some(site) = Site::last_of(expression) {
            return self.call(site);
        }

        match expression.tokens() {
            [] => Stable,
            [text] if text.kind == Kind::Text && text.text.contains('$') => {
                let names = text.text.split('$').skip(1).flat_map(expression_words);
                let is_computed = |name| {
                    let variable = expression.file.variable(name, expression.start, false);
                    variable.is_some_and(|one| one.storage != Storage::Parameter)
                };
                let results =
                    names.map(|name| if is_computed(name) { Unknown } else { self.name(name) });
                results.max().filter(|_| !text.text.contains('(')).unwrap_or(Unknown)
            }
            [only]
                if only.kind == Kind::Text
                    || only.text.starts_with(|c: char| c.is_ascii_digit()) =>
            {
                if !only.text.is_empty() {
                    self.parts.constants.insert(only.text.to_owned());
                }
                Stable
            }
            [.., last]
                if last.is_word()
                    && !last.is_any(&["null", "this"])
                    && expression.chain().is_some() =>
            {
                match self.scope.code.variable_of(expression) {
                    Some(variable)
                        if expression.range().len() == 1
                            || last.is_capitalised()
                            || expression.has("this") =>
                    {
                        self.variable(variable, expression)
                    }
                    _ if last.is_capitalised() => {
                        self.parts.constants.insert(last.text.to_owned());
                        Stable
                    }
                    _ if expression.range().len() == 1 => self.name(last.text),
                    _ => self.property(
                        expression.file.span(expression.start..expression.end - 2),
                        last.text,
                    ),
                }
            }
            _ => Unknown,
        }
    }

    fn name(&mut self, name: &str) -> Stability {
        self.parts.names.insert(relaxed(name));
        Stability::of_name(name)
    }

    /// Traces an element of an array or a list. Nothing shows which one is taken, except its name.
    fn element(&mut self, list: Span<'a>) -> Stability {
        let name = list.shown().to_ascii_lowercase();
        if self.is_in_id || name.ends_with("ids") { self.name("id") } else { Unknown }
    }

    fn variable(&mut self, variable: VariableRef<'a>, used: Span<'a>) -> Stability {
        let code = self.scope.code;
        let item = variable.item;
        let Some(assignments) = variable.assignments() else { return Unknown };

        let is_given = self.given.iter().any(|list| {
            list.file.input == variable.file.input && list.range().contains(&item.index)
        });
        if is_given && assignments.is_empty() || !self.seen.insert(variable.id()) {
            return Stable;
        }
        if code.is_configured(variable) {
            return self.name(item.name);
        }
        if !item.type_name.is_empty() && !VALUE_TYPES.has(item.type_name) {
            return Unknown;
        }

        let was_in_id = self.is_in_id;
        let is_id = ["Id", "No", "ID"].iter().any(|ending| item.name.ends_with(ending))
            || item.name == "id";
        self.is_in_id |= is_id && Stability::of_name(item.name) == Stable;

        let values: Option<Vec<Span<'a>>> = assignments.iter().map(|(_, value)| *value).collect();
        let result = match (item.storage, values) {
            // A loop may count the entities.
            (Storage::Local, None) if self.is_in_id => self.name("id"),
            (Storage::Parameter, Some(values)) if values.is_empty() => {
                self.parameter(variable, used)
            }
            (Storage::Parameter, _) | (_, None) => Unknown,
            (_, Some(values)) => {
                // Only an assignment such as `index = -index` does not replace the value.
                let is_adjustment = |value: &Span<'a>| {
                    let fixes_sign = value.has("abs") || value.file.is_at(value.start, &["-"]);
                    let target = value.file.span(value.start.saturating_sub(2)..value.end);
                    value.has(item.name) && (fixes_sign || !target.is_conditional_for(used))
                };
                let fresh =
                    values.iter().filter(|value| variable.is_field() || !is_adjustment(value));
                if fresh.count() == 1 { self.all(values) } else { Unknown }
            }
        };
        self.is_in_id = was_in_id;

        // A variable may keep one random ID for all the messages of an entity, or for only one.
        result.min(Unknown)
    }

    fn parameter(&mut self, parameter: VariableRef<'a>, used: Span<'a>) -> Stability {
        let code = self.scope.code;
        let name = parameter.item.name;
        if let Some(argument) = code.argument(parameter) {
            let result = self.trace(argument).max(Stability::of_name(name));
            // A literal argument is one entity's ID, and no part of every key.
            if let [literal] = code.follow(argument).tokens()
                && (self.is_in_id || !GENERIC.has(&relaxed(name)))
                && self.parts.constants.remove(literal.text)
            {
                self.name(name);
            }
            return result;
        }

        let method = code
            .method_around(used)
            .filter(|one| one.item.parameters.contains(&parameter.item.index));
        let arguments = match method {
            Some(method) => self.arguments_for(method, name),
            None => Some(Vec::new()),
        };
        self.sources(arguments).max(self.name(name))
    }

    /// Returns what the callers of a method pass for a parameter; `None` if there are too many.
    fn arguments_for(&self, method: MethodRef<'a>, name: &str) -> Option<Vec<Span<'a>>> {
        let parameters = method.parameters().split(",");
        let position = parameters.iter().position(|one| one.has(name))?;
        let callers = self.scope.callers.possible(method, self.scope.code)?;
        let lists = callers.iter().map(|site| site.arguments());
        Some(
            lists
                .filter(|list| list.len() == parameters.len())
                .map(|list| list[position])
                .collect(),
        )
    }

    /// Traces the values that a name may have been given. They are no parts of the key.
    fn sources(&mut self, values: Option<Vec<Span<'a>>>) -> Stability {
        let parts = self.parts.clone();
        let was_in_id = std::mem::replace(&mut self.is_in_id, true);
        let result = values.map_or(Unknown, |values| self.all(values));
        self.parts = parts;
        self.is_in_id = was_in_id;
        result.min(Unknown)
    }

    fn call(&mut self, site: Site<'a>) -> Stability {
        let code = self.scope.code;
        let arguments = site.arguments();
        let is_static = code.variable_of(site.receiver).is_none()
            && site.receiver.tokens().last().is_none_or(|last| last.is_capitalised());
        let methods: Vec<_> =
            site.targets(code).into_iter().filter(|one| one.body().is_some()).collect();
        let results: Vec<_> = methods.iter().flat_map(|method| method.results()).collect();

        match results[..] {
            _ if site.form == Form::Constructor => Unknown,
            [result] => match code.variable_of(result).filter(|one| one.is_field() && !is_static) {
                Some(field) => self.property(site.receiver, field.item.name),
                None => {
                    let bound =
                        site.call.and_then(|call| super::callers::bind(methods[0], call, code));
                    let outer = code.arguments.borrow().len();
                    code.arguments.borrow_mut().extend(bound.unwrap_or_default());
                    let stability = self.trace(result);
                    code.arguments.borrow_mut().truncate(outer);
                    stability
                }
            },
            [_, ..] => Unknown,
            [] if CHANGING.has(site.name) || site.name == "now" && site.receiver.has("Instant") => {
                Changing
            }
            [] if site.name == "size" && !self.given.is_empty() => Stable,
            [] if PURE_METHODS.has(site.name) => {
                if !CONVERSIONS.has(site.name) {
                    self.parts.constants.insert(site.name.to_owned());
                }
                let receiver = if is_static { Stable } else { self.trace(site.receiver) };
                receiver.max(self.all(arguments))
            }
            [] if is_static => Unknown,
            [] => match (&arguments[..], property(site.name, "get")) {
                ([], Some(name)) => self.property(site.receiver, name),
                ([], None) if code.is_record_component(site.name) => {
                    self.property(site.receiver, site.name)
                }
                ([name], _) if site.name.starts_with("get") => match name.tokens() {
                    [text] if text.kind == Kind::Text => self.property(site.receiver, text.text),
                    _ => self.element(site.receiver),
                },
                _ => Unknown,
            },
        }
    }

    /// Traces a property of an object.
    fn property(&mut self, owner: Span<'a>, name: &str) -> Stability {
        let code = self.scope.code;
        let owner_type = code.type_of(owner);
        let class = owner_type.and_then(|(name, file)| code.class(name, file));

        let origin = match class {
            Some(class) => self.field(class, name),
            None if self.is_data(owner) => Stable,
            None => Unknown,
        };
        let name = match owner_type {
            Some((owner, _)) if name.eq_ignore_ascii_case("id") => format!("{owner}Id"),
            _ => name.to_owned(),
        };
        origin.max(self.name(&name))
    }

    /// Whether an object of an unknown class was passed in, rather than being a service or a clock.
    fn is_data(&self, mut owner: Span<'a>) -> bool {
        let code = self.scope.code;
        // The properties of the message that a selector gets are not followed.
        if !self.given.is_empty() {
            return false;
        }

        for _ in 0..BUDGET {
            if let Some(variable) = code.variable_of(owner)
                && (variable.item.storage == Storage::Parameter
                    || is_container(variable.item.type_name))
            {
                return !variable.is_field();
            }
            let value = code.follow(owner);
            match Site::last_of(value) {
                Some(site) if Words("parseObject readValue readTree fromJson").has(site.name) => {
                    return true;
                }
                Some(site) if site.name.starts_with("get") => owner = site.receiver,
                Some(_) => return false,
                None => {
                    let is_name = matches!(value.tokens(), [only] if !only.is_capitalised());
                    return is_name && code.variable_of(value).is_none_or(|one| !one.is_field());
                }
            }
        }
        false
    }

    /// Traces the values that the project gives a field: directly, or through the setter, the
    /// builder or the constructor that is generated for it.
    fn field(&mut self, class: ClassRef<'a>, property: &str) -> Stability {
        let code = self.scope.code;
        let Some((initial, rest)) = property.split_at_checked(1) else { return Unknown };

        let setter = format!("set{}{rest}", initial.to_ascii_uppercase());

        let Some(field) = code.property(class, property) else { return Unknown };
        if !self.seen.insert(field.id()) {
            return Stable;
        }
        if !field.item.type_name.is_empty() && !VALUE_TYPES.has(field.item.type_name) {
            return Unknown;
        }

        let assigned =
            field.assignments().and_then(|all| all.into_iter().map(|(_, value)| value).collect());
        let Some(mut values): Option<Vec<Span<'a>>> = assigned else { return Unknown };
        let sites = |name: &str| self.scope.callers.near(name, class.file).iter();

        for site in sites(&setter).chain(sites(field.item.name)) {
            let is_own = site.class(code).is_some_and(|own| std::ptr::eq(own.item, class.item));
            if is_own || site.receiver.has(class.item.name) {
                values.extend(site.arguments());
            }
        }

        let position = field.position();
        for site in sites(class.item.name).filter(|site| site.targets(code).is_empty()) {
            values.extend(site.arguments().get(position));
        }
        self.sources(Some(values))
    }
}
