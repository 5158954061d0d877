//! Follows a listener through the code that it calls. It has no hand-off only if every call reaches
//! either code that was read or library code that is known to block.

use std::collections::{BTreeSet, VecDeque};

use super::code::{ClassRef, MethodRef};
use super::listener::Listener;
use super::outline::Storage;
use super::site::{Form, Site};
use super::span::Span;
use super::{Scope, buffers, library, threads};
use crate::system::HandOff;
use crate::words::Words;

/// The most methods that are searched for one listener.
const MAX_METHODS: usize = 300;
/// The most methods of one name that are searched when the receiver's type is unknown.
const MAX_GUESSES: usize = 8;

struct Search<'c, 's, 'a, 'r> {
    scope: &'c Scope<'s, 'a, 'r>,
    class: Option<ClassRef<'a>>,
    /// The code that is still to be searched, each part with whether the listener surely calls it.
    open: VecDeque<(Span<'a>, bool)>,
    seen: BTreeSet<(usize, usize)>,
    /// The first of the most serious results so far.
    result: HandOff,
}

/// Returns whether a listener hands its work off, and the code that it runs.
pub(super) fn find<'a>(
    listener: &Listener<'a>,
    scope: &mut Scope<'_, 'a, '_>,
) -> (HandOff, Vec<Span<'a>>) {
    let Some(first) = listener.bodies.first() else { return (HandOff::NoCode, Vec::new()) };
    let mut budget = scope.search_budget;
    let mut search = Search {
        scope,
        class: listener.class,
        open: listener.bodies.iter().map(|body| (*body, true)).collect(),
        seen: BTreeSet::new(),
        result: HandOff::None(first.at()),
    };
    for body in &listener.bodies {
        search.entry(*body);
    }

    let mut reached = Vec::new();
    while let Some((body, is_sure)) = search.open.pop_front() {
        if body.range().len() > budget || reached.len() > MAX_METHODS {
            let name = scope.code.method_around(body).map_or("…", |method| method.item.name);
            search.note(HandOff::NotFollowed { call: name.into(), at: body.at() });
            break;
        }
        budget -= body.range().len();
        reached.push(body);

        let waits = body.sites().any(is_wait);
        for site in body.sites() {
            search.site(site, is_sure && !waits);
        }
    }

    if let Some((call, at)) = buffers::find(&reached, scope) {
        search.note(HandOff::Possible { call, at });
    }

    let result = search.result;
    scope.search_budget = budget;
    (result, reached)
}

fn is_wait(site: Site<'_>) -> bool {
    match site.name {
        "get" => {
            site.call.is_some_and(|call| call.list.range().is_empty() || call.list.has("TimeUnit"))
        }
        name => Words("join await invokeAll awaitTermination block").has(name),
    }
}

impl<'a> Search<'_, '_, 'a, '_> {
    fn note(&mut self, new: HandOff) {
        let rank = |result: &HandOff| match result {
            HandOff::NoCode | HandOff::None(_) => 0,
            HandOff::NotFollowed { .. } => 1,
            HandOff::Possible { .. } => 2,
            HandOff::OneThread { .. } => 3,
            HandOff::Found { .. } => 4,
        };
        if rank(&new) > rank(&self.result) {
            self.result = new;
        }
    }

    /// Checks the annotations of the method that gets the messages.
    fn entry(&mut self, body: Span<'a>) {
        let Some(item) = body.outer().find_map(|index| body.file.method_named_at(index)) else {
            return;
        };
        let method = MethodRef { file: body.file, item };
        if threads::is_async(method) {
            self.note(HandOff::Found { call: "@Async".into(), at: body.at() });
        } else if threads::may_be_async(method, self.scope.code) {
            self.note(HandOff::Possible { call: item.name.into(), at: body.at() });
        }
    }

    fn visit(&mut self, body: Span<'a>, is_sure: bool) {
        if self.seen.insert(body.id()) {
            self.open.push_back((body, is_sure));
        }
    }

    fn site(&mut self, site: Site<'a>, is_sure: bool) {
        let code = self.scope.code;
        let call = site.shown();
        let at = site.head.at();

        let mut targets = self.targets(site);
        let is_guess = !site.is_on_this() && code.type_of(site.receiver).is_none();
        if is_guess {
            targets = code.all_methods(site.name).iter().copied().take(MAX_GUESSES + 1).collect();
            if targets.len() > MAX_GUESSES {
                targets.clear();
            }
        }
        for body in targets.iter().filter_map(|method| method.body()) {
            self.visit(body, is_sure && !is_guess);
        }

        if let Some(class) = site.class(code) {
            self.visit_unnamed_code(site, class);
        }

        // Spring's proxy does not intercept a call on `this`.
        if !site.is_on_this() && targets.iter().any(|method| threads::may_be_async(*method, code)) {
            let is_found = is_sure && !is_guess && targets.into_iter().any(threads::is_async);
            return self.note(if is_found {
                HandOff::Found { call, at }
            } else {
                HandOff::Possible { call, at }
            });
        }

        for argument in site.arguments() {
            if self.follow_function(argument) == Some(false) {
                self.note(HandOff::NotFollowed { call: argument.shown(), at });
            }
        }

        let has_code = targets.iter().any(|method| method.body().is_some());
        if has_code && !is_guess && !site.receiver.has("super") {
            return;
        }

        if threads::starts_thread(site, code) {
            self.note(self.thread_start(site, is_sure));
        } else if threads::takes_task(site, code) && !library::runs_inline(site, code)
            || !has_code
                && site.form != Form::Constructor
                && library::suggests_deferral(site.name)
                && !site.name.starts_with("get")
        {
            self.note(HandOff::Possible { call, at });
        } else if !has_code && !self.blocks(site, &targets) {
            self.note(HandOff::NotFollowed { call, at });
        }
    }

    /// Searches the code that a call runs without naming it: the initialisers of a new object's
    /// fields, and the lambdas that implement an interface.
    fn visit_unnamed_code(&mut self, site: Site<'a>, class: ClassRef<'a>) {
        let file = class.file;
        for bean in self.scope.code.anonymous_beans(class) {
            self.visit(*bean, false);
        }
        if site.form != Form::Constructor {
            return;
        }

        for field in file.fields().filter(|field| field.scope == class.item.body) {
            if file.is_at(field.index + 1, &["="]) && !file.span(field.head.clone()).has("static") {
                self.visit(Span::expression(file, field.index + 2), false);
            }
        }
    }

    fn thread_start(&self, site: Site<'a>, is_sure: bool) -> HandOff {
        let call = site.shown();
        let at = site.head.at();

        // An executor may be chosen by the key, or run its tasks on the calling thread.
        let executor = self.scope.code.follow(site.receiver);
        let may_keep_order = site.name != "start"
            && (executor.has_any(&["get", "hashCode", "directExecutor", "SyncTaskExecutor"])
                || executor.tokens().last().is_some_and(|last| last.is_any(&["]", "run"])));

        if !is_sure || may_keep_order {
            HandOff::Possible { call, at }
        } else if threads::has_one_thread(site, self.scope) {
            HandOff::OneThread { call, at }
        } else {
            HandOff::Found { call, at }
        }
    }

    /// Returns the methods that a call may reach. One on `this` stays within the listener's class.
    fn targets(&self, site: Site<'a>) -> Vec<MethodRef<'a>> {
        let code = self.scope.code;
        if let (Some(class), Some(around), true) =
            (self.class, code.class_around(site.head), site.is_on_this())
        {
            let is_inside =
                code.ancestors(class).iter().any(|one| std::ptr::eq(one.item, around.item));
            let methods = code.methods(class, site.name, false);
            if is_inside && !methods.is_empty() {
                return methods;
            }
        }
        site.targets(code)
    }

    /// Searches the function that an expression refers to. Returns whether its code is known, or
    /// `None` if it is no function.
    fn follow_function(&mut self, expression: Span<'a>) -> Option<bool> {
        let code = self.scope.code;
        code.types_of(expression)?.iter().find(|name| threads::FUNCTIONS.has(name))?;

        let value = code.follow(expression);
        if threads::is_function_literal(value) {
            self.visit(value, false);
            return Some(true);
        }

        // The argument for a parameter was searched at the call.
        let parameter =
            code.variable_of(value).filter(|one| one.item.storage == Storage::Parameter);
        Some(parameter.zip(code.method_around(value)).is_some_and(|(parameter, method)| {
            method.item.parameters.contains(&parameter.item.index)
                && method.body().is_some_and(|body| self.seen.contains(&body.id()))
        }))
    }

    /// Whether a call whose code is not in the inputs is known to finish its work before it returns.
    fn blocks(&mut self, site: Site<'a>, declarations: &[MethodRef<'a>]) -> bool {
        let code = self.scope.code;
        if site.form == Form::Constructor || ["new", "this", "super"].contains(&site.name) {
            return !library::suggests_deferral(site.name);
        }
        if let Some(is_known) = self.follow_function(site.receiver) {
            return is_known;
        }

        if let Some(class) = site.class(code).filter(|_| !site.is_on_this()) {
            if library::is_generated(class, code) {
                let mut heads =
                    declarations.iter().flat_map(|method| method.head().tokens().last());
                return !heads
                    .any(|result| library::suggests_deferral(result.text) || result.is("Mono"));
            }
            // The compiler or Lombok writes the method, unless the class inherits it from a library.
            let is_known = |name: &&str| {
                code.class(name, class.file).is_some() || library::is_plain_type(name, class.file)
            };
            return declarations.is_empty()
                && code.type_names(class.item.name, class.file).iter().all(is_known);
        }

        let is_value_method = library::is_value_method(site.name);
        let path = site.receiver.tokens();
        let has_package = path.first().is_some_and(|token| token.is("java"));
        let first = path.iter().find(|token| !has_package || token.is_capitalised());
        let first = first.map_or("", |token| token.text);
        let variable = code.variable_of(site.receiver);
        let is_constant_of_plain = variable.is_none()
            && Site::last_of(site.receiver).is_none()
            && library::is_plain_type(first, site.head.file);
        if is_constant_of_plain || first == "Thread" || Words("log logger LOG LOGGER").has(first) {
            return true;
        }

        if let Some((name, file)) = code.type_of(site.receiver) {
            // A local object of a class that is not in the inputs is taken for data.
            let is_accessor = ["get", "is", "set"]
                .iter()
                .any(|prefix| library::property(site.name, prefix).is_some())
                || library::PURE_METHODS.has(site.name);
            return library::is_plain_type(name, file)
                || is_accessor && variable.is_some_and(|one| !one.is_field());
        }

        let lineage = site.lineage(code);
        let is_fluent = lineage.iter().find_map(|one| code.type_of(*one)).is_some_and(
            |(name, file)| match code.class(name, file) {
                Some(_) => site.receiver.has("builder") && !site.receiver.has("build"),
                None => library::is_plain_type(name, file) && !library::is_container(name),
            },
        );
        let is_component = site.arguments().is_empty() && code.is_record_component(site.name);
        // A name that nothing declares may be a queue as well as a list.
        let is_undeclared_store = buffers::STORING_CALLS.has(site.name)
            && lineage.iter().all(|one| code.variable_of(*one).is_none());
        is_fluent
            || is_component
            || is_value_method
                && !is_undeclared_store
                && (declarations.is_empty() || site.arguments().is_empty())
    }
}
