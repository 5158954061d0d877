//! Finds the fields in which a listener leaves work for later, or for another thread.

use std::collections::BTreeSet;

use super::code::{Code, MethodRef, VariableRef};
use super::failures::occurrences;
use super::site::Site;
use super::span::Span;
use super::{Scope, library, threads};
use crate::report::At;
use crate::words::Words;

/// The most uses of a field that are examined.
const MAX_USES: usize = 64;

/// Calls that leave a value in a container.
pub(super) const STORING_CALLS: Words =
    Words("add addAll addLast addFirst offer push put putAll putIfAbsent set merge compute");
/// Calls that take values out of a container, or go through all of them.
const TAKING_CALLS: Words = Words(
    "remove removeLast pollFirst pollLast pollFirstEntry getAndSet drainTo values entrySet forEach iterator stream",
);
/// Types that cannot hold a message.
const COUNTERS: Words =
    Words("int long boolean Int Long Boolean AtomicInteger AtomicLong AtomicBoolean LongAdder");

/// Returns the first store to such a field in the code that a listener runs, with its position.
pub(super) fn find<'a>(reached: &[Span<'a>], scope: &Scope<'_, 'a, '_>) -> Option<(String, At)> {
    let code = scope.code;
    let mut seen = BTreeSet::new();
    let mut is_buffer = |field: VariableRef<'a>| {
        field.is_field()
            && !COUNTERS.has(field.item.type_name)
            && seen.insert(field.id())
            && is_used_elsewhere(field, reached, scope)
    };

    for body in reached {
        for site in body.sites().filter(|site| STORING_CALLS.has(site.name)) {
            if containers(site, code).into_iter().any(|one| {
                is_injected(one, code) || keeps_message(site, one, code) || is_buffer(one)
            }) {
                return Some((site.shown(), site.head.at()));
            }
        }

        for index in body.range().filter(|index| body.file.is_at(index + 1, &["=", "+=", "["])) {
            let start =
                if body.file.is_before(index, &["."]) { index.saturating_sub(2) } else { index };
            let name = body.file.span(start..index + 1);
            if code.variable_of(name).is_some_and(|field| {
                is_long_lived(field) && (is_read_back(field, reached) || is_buffer(field))
            }) {
                return Some((name.shown(), name.at()));
            }
        }
    }
    None
}

/// Returns the variables that may hold the container that a call is made on.
fn containers<'a>(site: Site<'a>, code: &Code<'a>) -> Vec<VariableRef<'a>> {
    let mut values = Vec::new();
    for holder in site.lineage(code) {
        if code.type_of(holder).is_some_and(|(name, _)| !library::is_container(name)) {
            continue;
        }
        values.push(holder);

        let getters = Site::last_of(holder).map(|call| call.targets(code)).unwrap_or_default();
        values.extend(getters.into_iter().flat_map(MethodRef::results));

        let assignments = code.variable_of(holder).and_then(VariableRef::assignments);
        values.extend(assignments.into_iter().flatten().filter_map(|(_, value)| value));
    }
    values.into_iter().filter_map(|value| code.variable_of(value)).collect()
}

/// Whether a call leaves a whole message in a field, or adds to a collection that each thread has.
fn keeps_message<'a>(store: Site<'a>, field: VariableRef<'a>, code: &Code<'a>) -> bool {
    let mut types = store.arguments().into_iter().filter_map(|value| code.type_of(value));
    let is_message = types.any(|(name, _)| ["MessageExt", "MessageView"].contains(&name));
    let is_per_thread = field.item.type_name == "ThreadLocal" && store.name != "set";
    field.is_field() && (is_message || is_per_thread)
}

/// Whether a listener reads a field that it assigns. Another queue's thread may assign it between.
fn is_read_back(field: VariableRef<'_>, reached: &[Span<'_>]) -> bool {
    let name = field.file.tokens[field.item.index].text;
    let mut uses = reached.iter().flat_map(|body| occurrences(*body, name));
    let is_assigned = uses.clone().any(|word| word.file.is_at(word.end, &["="]));

    field.is_field()
        && is_assigned
        && uses.any(|word| !word.file.is_at(word.end, &["=", "+=", "++"]))
}

/// Whether a field outlives a listener call, unlike that of a data object.
fn is_long_lived(field: VariableRef<'_>) -> bool {
    let class = field.file.class_around(field.item.index);
    field.head().has_any(&["static", "volatile"])
        || class.is_some_and(|class| {
            field.file.span(class.head.clone()).has_any(&["Component", "Service"])
                || class.supertypes.iter().any(|name| name.contains("Listener"))
        })
}

/// Whether a field's object is created elsewhere, so that its other users are unknown.
fn is_injected<'a>(field: VariableRef<'a>, code: &Code<'a>) -> bool {
    let mut values = field.assignments().into_iter().flatten().filter_map(|(_, value)| value);
    field.is_field() && values.all(|value| code.variable_of(value).is_some())
}

fn is_used_elsewhere<'a>(
    field: VariableRef<'a>,
    reached: &[Span<'a>],
    scope: &Scope<'_, 'a, '_>,
) -> bool {
    let uses = scope.code.uses(field, MAX_USES);
    uses.len() == MAX_USES
        || uses.into_iter().any(|used| {
            let file = used.file;
            let is_own = reached
                .iter()
                .any(|body| body.file.input == file.input && body.range().contains(&used.start));
            let is_drained = file.is_at(used.end + 1, &["clear", "poll", "pop", "removeFirst"]);
            let is_taken_out = file.is_before(used.start, &[":"]) && file.is_at(used.end, &[")"])
                || Site::at(file, used.end + 1)
                    .is_some_and(|site| TAKING_CALLS.has(site.name) && !only_deletes(site, field));
            let is_given_away = !file.is_at(used.end, &[".", "["])
                && Site::around(file, used.start)
                    .is_some_and(|site| !site.targets(scope.code).is_empty());

            is_drained
                || is_own && is_taken_out
                || threads::is_scheduled(used, scope)
                || !is_own && (is_given_away || threads::is_in_task(used, scope))
        })
}

/// Whether a call deletes an entry of a map or a thread's value, and ignores the result.
fn only_deletes(site: Site<'_>, field: VariableRef<'_>) -> bool {
    let file = site.head.file;
    let is_statement = file
        .is_before(site.receiver.start, &[";", "{", "}", ")", "->", ":", "else"])
        && site.call.is_some_and(|call| file.is_at(call.list.end + 1, &[";"]));
    site.name == "remove" && is_statement && !field.item.type_name.ends_with("List")
}
