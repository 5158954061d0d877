//! Follows a method's parameters to the arguments of its callers, so that a wrapper is read once for
//! each use.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use super::code::{Code, MethodRef};
use super::outline::File;
use super::site::Site;
use super::span::{Call, Chain, Span};
use super::tokens::Kind;

/// The most calls of one name that are examined.
const MAX_CALLS: usize = 400;
/// The most ways of reaching a method, and the most calls on each way.
const MAX_PATHS: usize = 40;
const MAX_DEPTH: usize = 3;
/// The most places above a piece of code that are examined.
const MAX_PLACES: usize = 200;

/// The values of parameters, each by its declaration.
pub(super) type Arguments<'a> = Vec<((usize, usize), Span<'a>)>;

/// A call of a method, with its arguments unless an overload fits as well.
type Caller<'a> = (Span<'a>, Option<Arguments<'a>>);

type Found<'a> = Rc<[Caller<'a>]>;
type Sites<'a> = Option<Rc<[Site<'a>]>>;

/// The calls of the project's own methods, by name.
pub(super) struct Callers<'a> {
    calls: BTreeMap<&'a str, Vec<(Span<'a>, Call<'a>)>>,
    /// All calls and method references, also those of libraries.
    sites: BTreeMap<&'a str, Vec<Site<'a>>>,
    /// The results of [`Self::possible`], by method.
    possible: RefCell<BTreeMap<(usize, usize), Sites<'a>>>,
    /// The callers that have been found, by method.
    found: RefCell<BTreeMap<(usize, usize), Found<'a>>>,
}

/// Pairs a method's parameters with the arguments of a call. Returns `None` if they do not fit.
pub(super) fn bind<'a>(
    method: MethodRef<'a>,
    call: Call<'a>,
    code: &Code<'a>,
) -> Option<Arguments<'a>> {
    let (parameters, arguments) = (method.parameters().split(","), call.arguments());
    (parameters.len() == arguments.len()).then_some(())?;
    let pairs = parameters.into_iter().zip(arguments).map(|(parameter, argument)| {
        let name = parameter.split(":")[0];
        let variable = code.variable(name.skip(name.range().len().checked_sub(1)?))?;
        let is_string = argument.tokens().first().is_some_and(|first| first.kind == Kind::Text)
            || code.type_of(argument).is_some_and(|(name, _)| name == "String");
        let is_known = is_string
            || code.type_of(argument).is_some()
            || argument
                .tokens()
                .first()
                .is_some_and(|first| first.text.starts_with(|c: char| c.is_ascii_digit()));
        let declared = variable.item.type_name;
        let fits = !is_known
            || is_string == (declared == "String")
            || declared == "Object"
            || declared.len() == 1;
        fits.then_some((variable.id(), argument))
    });
    pairs.collect()
}

impl<'a> Callers<'a> {
    pub(super) fn new(files: &'a [File<'a>], code: &Code<'a>) -> Self {
        let (mut calls, mut sites) = (BTreeMap::<_, Vec<_>>::new(), BTreeMap::<_, Vec<_>>::new());
        for file in files {
            for Chain { whole, calls: own, .. } in file.span(0..file.tokens.len()).chains() {
                for call in own.into_iter().filter(|call| !code.all_methods(call.name).is_empty()) {
                    calls
                        .entry(call.name)
                        .or_default()
                        .push((file.span(whole.start..call.list.end + 1), call));
                }
            }
            for site in file.span(0..file.tokens.len()).sites() {
                sites.entry(site.name).or_default().push(site);
            }
        }
        Self { calls, sites, possible: RefCell::default(), found: RefCell::default() }
    }

    /// Returns the sites with a name that are nearest to a file.
    pub(super) fn near(&self, name: &str, file: &File<'_>) -> &[Site<'a>] {
        let all = self.sites.get(name).map_or(&[][..], Vec::as_slice);
        let own = all.partition_point(|site| site.head.file.input < file.input);
        &all[own.saturating_sub(MAX_CALLS)..all.len().min(own + MAX_CALLS)]
    }

    /// Returns the sites that may reach a method, including those whose receiver has an unknown
    /// type. Returns `None` if there are too many to examine.
    pub(super) fn possible(&self, method: MethodRef<'a>, code: &Code<'a>) -> Sites<'a> {
        let reaches = |site: &Site<'a>| {
            let is_untyped = !site.is_on_this() && code.type_of(site.receiver).is_none();
            is_untyped
                || site.targets(code).iter().any(|target| std::ptr::eq(target.item, method.item))
        };
        let find = || {
            let all = self.near(method.item.name, method.file);
            (all.len() < MAX_CALLS).then(|| all.iter().copied().filter(reaches).collect())
        };
        self.possible
            .borrow_mut()
            .entry((method.file.input, method.item.index))
            .or_insert_with(find)
            .clone()
    }

    fn of(&self, method: MethodRef<'a>, code: &Code<'a>) -> Found<'a> {
        let mut found = self.found.borrow_mut();
        Rc::clone(
            found
                .entry((method.file.input, method.item.index))
                .or_insert_with(|| self.find(method, code)),
        )
    }

    fn find(&self, method: MethodRef<'a>, code: &Code<'a>) -> Found<'a> {
        let all = self.calls.get(method.item.name).map_or(&[][..], Vec::as_slice);
        // The calls are in the order of their inputs, in which a module's files are adjacent.
        let own = all.partition_point(|(span, _)| span.file.input < method.file.input);
        let near = all.iter().skip(own.saturating_sub(MAX_CALLS / 2)).take(MAX_CALLS);
        let found = near.filter_map(|(span, call)| {
            let arguments = bind(method, *call, code)?;
            let targets = code.targets(*span);
            targets.iter().any(|target| std::ptr::eq(target.item, method.item)).then_some(())?;
            let class = |of: &MethodRef<'a>| (of.file.input, of.file.tokens[of.item.index].parent);
            let overloads = targets.iter().filter(|target| {
                class(target) == class(&method) && bind(**target, *call, code).is_some()
            });
            Some((*span, (overloads.count() == 1).then_some(arguments)))
        });
        found.collect()
    }

    /// Returns the arguments on each way to the code of a span. A way that is not known has none.
    pub(super) fn paths(&self, span: Span<'a>, code: &Code<'a>) -> Vec<Arguments<'a>> {
        let mut all = self.paths_within(span, MAX_DEPTH, code);
        if all.len() > MAX_PATHS {
            all.truncate(MAX_PATHS);
            all.push(Vec::new());
        }
        all
    }

    fn paths_within(&self, span: Span<'a>, depth: usize, code: &Code<'a>) -> Vec<Arguments<'a>> {
        let method = code
            .method_around(span)
            .filter(|method| depth > 0 && !method.item.parameters.is_empty());
        let mut all = Vec::new();
        for (caller, arguments) in
            method.map(|method| self.of(method, code)).unwrap_or_default().iter().cloned()
        {
            if all.len() > MAX_PATHS {
                break;
            }
            match arguments {
                Some(own) => all.extend(
                    self.paths_within(caller, depth - 1, code)
                        .into_iter()
                        .map(|outer| [own.clone(), outer].concat()),
                ),
                None => all.push(Vec::new()),
            }
        }

        // A caller whose arguments were not matched may pass anything.
        let has_others = method.is_some_and(|method| {
            let count = method.parameters().split(",").len();
            let is_unmatched = |site: &Site<'a>| {
                site.call.is_none()
                    || site.arguments().len() == count && site.targets(code).is_empty()
            };
            self.possible(method, code).is_none_or(|sites| sites.iter().any(is_unmatched))
        });
        if all.is_empty() || has_others {
            all.push(Vec::new());
        }
        all
    }

    /// Whether a test holds for a span, or for a place from which its method is reached. It is
    /// taken to hold if there are too many places.
    pub(super) fn any_above(
        &self,
        span: Span<'a>,
        code: &Code<'a>,
        test: impl Fn(Span<'a>) -> bool,
    ) -> bool {
        let mut places = vec![span];
        let mut seen = BTreeSet::new();
        while let Some(place) = places.pop() {
            if !seen.insert(place.id()) {
                continue;
            }
            if seen.len() > MAX_PLACES || test(place) {
                return true;
            }
            if let Some(method) = code.method_around(place) {
                let Some(sites) = self.possible(method, code) else { return true };
                places.extend(sites.iter().map(|site| site.head));
            }
        }
        false
    }
}
