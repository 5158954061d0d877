//! What a `MessageQueueSelector` and its key make of a send.

use super::Scope;
use super::code::{Code, In, MethodRef};
use super::key_origin::{CHANGING, Tracer};
use super::site::Site;
use super::span::{Root, Span};
use crate::Status;
use crate::key::{KeyParts, Stability};
use crate::report::At;
use crate::system::{Known, Routing, Send};

/// The most variables and methods through which an index is followed.
const MAX_PARTS: usize = 16;

/// The `select` method of a selector.
struct Function<'a> {
    parameters: Vec<Span<'a>>,
    results: Vec<Span<'a>>,
}

impl<'a> Function<'a> {
    fn of(selector: Span<'a>, code: &Code<'a>) -> Option<Self> {
        if let Some((parameters, body)) = selector.lambda() {
            let returns = body.file.positions("return", &body.range()).iter().take(MAX_PARTS);
            let is_block = body.tokens().first()?.is("{");
            let results = if is_block {
                returns.map(|index| Span::expression(body.file, index + 1)).collect()
            } else {
                vec![body]
            };
            return Some(Self { parameters: parameters.split(","), results });
        }
        if let [_, name] = selector.split("::")[..] {
            let [method] = Site::at(name.file, name.start)?.targets(code)[..] else { return None };
            return Some(Self::of_method(method));
        }
        let method = match selector.chain()?.root {
            Root::New { body: Some(body), .. } => In {
                file: body.file,
                item: body.file.methods_named("select", &body.range()).next()?,
            },
            _ => {
                let (name, file) = code.type_of(selector)?;
                let [method] = code.methods(code.class(name, file)?, "select", true)[..] else {
                    return None;
                };
                method
            }
        };
        Some(Self::of_method(method))
    }

    fn of_method(method: MethodRef<'a>) -> Self {
        Self { parameters: method.parameters().split(","), results: method.results().collect() }
    }

    /// Returns the parts of its formula, if that depends only on the key and the list of queues.
    fn formula(&self, scope: &Scope<'_, 'a, '_>) -> Option<KeyParts> {
        let [queues, _message, key] = self.parameters[..] else { return None };
        let [result] = self.results[..] else { return None };
        let get = Site::last_of(scope.code.follow(result))?;

        let list = scope.code.variable_of(get.receiver)?;
        let uses = queues.file.positions(list.item.name, &(queues.end..result.end));
        let is_only_read =
            uses.iter().all(|index| queues.file.is_at(index + 2, &["get", "size", "isEmpty"]));
        if !queues.range().contains(&list.item.index) || !is_only_read {
            return None;
        }

        let mut tracer = Tracer::new(scope);
        tracer.given = vec![queues, key];
        let is_stable = tracer.trace(get.call?.list) == Stability::Stable;
        (is_stable && tracer.parts.names.is_empty()).then_some(tracer.parts)
    }

    /// Returns the routing that one result shows. `key` is the constant that the send passes.
    fn routing(
        &self,
        result: Span<'a>,
        key: Option<i64>,
        scope: &Scope<'_, 'a, '_>,
    ) -> Option<Routing> {
        let name = |index: usize| Some(self.parameters.get(index)?.tokens().last()?.text);
        let get = scope
            .code
            .follow(result)
            .chain()?
            .calls
            .last()
            .copied()
            .filter(|call| call.name == "get")?;
        let is_key = |part: Span<'_>| matches!(part.tokens(), [only] if Some(only.text) == name(2));
        let constant =
            scope.number(get.list).or(key.filter(|_| is_key(scope.code.follow(get.list))));
        if let Some(id) = constant {
            return u16::try_from(id).ok().map(Routing::Queue);
        }
        let parts = sources(get.list, scope.code)?;
        let has = |word: &str| parts.iter().any(|part| part.has(word));
        let is_reduced = has("floorMod")
            || parts.iter().any(|part| part.tokens().iter().any(|token| token.is("%")));
        if CHANGING.iter().any(has) {
            Some(Routing::RoundRobin)
        } else if !has(name(2)?)
            && !["getKeys", "getTags", "getUserProperty", "getProperty"].into_iter().any(has)
        {
            None
        } else if has("hashCode") {
            is_reduced.then_some(Routing::AbsHash)
        } else {
            (is_reduced || is_key(scope.code.follow(get.list))).then_some(Routing::Modulo)
        }
    }
}

/// Returns an expression with all that its variables may have been assigned. Returns `None` if one
/// may be a constant or is counted up, or if there are too many.
fn sources<'a>(expression: Span<'a>, code: &Code<'a>) -> Option<Vec<Span<'a>>> {
    let (mut parts, mut done) = (vec![code.follow(expression)], 0);
    while let Some(part) = parts.get(done).copied() {
        for variable in part.chains().take(MAX_PARTS).filter_map(|chain| match chain.root {
            Root::Path(path) => code.variable(path),
            _ => None,
        }) {
            let values = variable.assignments()?;
            for (_, value) in &values {
                let value = value.filter(|value| values.len() == 1 || value.tokens().len() > 1)?;
                if parts.iter().all(|known| known.id() != value.id()) {
                    parts.push(value);
                }
            }
        }
        (parts.len() <= MAX_PARTS).then_some(())?;
        done += 1;
    }
    Some(parts)
}

/// Gives a send the routing of a key that is hashed.
pub(super) fn by_key<'a>(
    send: &mut Send,
    routing: Routing,
    key: Span<'a>,
    at: At,
    scope: &mut Scope<'_, 'a, '_>,
) {
    let mut tracer = Tracer::new(scope);
    let stability =
        if matches!(routing, Routing::Queue(_)) { Stability::Stable } else { tracer.key(key) };
    send.key = tracer.parts;

    let is_changing = stability == Stability::Changing;
    if is_changing {
        scope.reader.note(Status::Assumed, Some(at), scope.reader.text.changing_key());
    }

    send.routing = Known {
        value: if is_changing { Routing::RoundRobin } else { routing },
        at: Some(at),
        is_certain: stability != Stability::Unknown,
    };
    send.has_changing_key = is_changing;
    send.has_one_key = send.is_keyed()
        && (send.count.is_some() && scope.is_constant(key) || matches!(routing, Routing::Queue(_)));
}

/// Gives a send the routing of a selector with its key.
pub(super) fn by_selector<'a>(
    send: &mut Send,
    written: Span<'a>,
    key: Span<'a>,
    at: At,
    scope: &mut Scope<'_, 'a, '_>,
) {
    let selector = scope.code.follow(written);
    let types =
        [written, selector].map(|one| scope.code.types_of(one).unwrap_or_default()).concat();
    let own = Function::of(selector, scope.code);
    let function = own.as_ref().and_then(|function| {
        let mut all = function
            .results
            .iter()
            .map(|result| function.routing(*result, scope.number(key), scope));
        all.next()?.filter(|first| all.all(|other| other == Some(*first)))
    });
    let built_in = [
        ("SelectMessageQueueByHash", Routing::Hash),
        ("SelectMessageQueueByRandom", Routing::RoundRobin),
    ];
    match function.or(built_in
        .into_iter()
        .find(|(name, _)| own.is_none() && types.contains(name))
        .map(|(_, routing)| routing))
    {
        Some(Routing::RoundRobin) => {
            send.has_keyless_selector = true;
            scope.reader.note(Status::Assumed, Some(at), scope.reader.text.random_selector())
        }
        Some(routing) => {
            by_key(send, routing, key, at, scope);
            if let Some(own) =
                own.filter(|_| send.is_keyed() && !matches!(routing, Routing::Queue(_)))
            {
                match own.formula(scope) {
                    Some(formula) => send.key.constants.extend(formula.constants),
                    None => send.routing.is_certain = false,
                }
            }
        }
        None => {
            scope.reader.note(Status::Assumed, Some(at), scope.reader.text.own_selector());
            send.routing = Known::assumed(Routing::Hash, Some(at));
        }
    }
}
