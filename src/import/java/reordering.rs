//! Finds loops that may take their items in another order than that in which they arose.

use super::code::Code;
use super::failures::occurrences;
use super::site::Site;
use super::span::{Call, Span};
use crate::words::Words;

/// Calls that rearrange a sequence, read it from its end or go through a map.
const REARRANGING: Words = Words(
    "reverse reversed shuffle sort sorted swap addFirst pop pollLast removeLast previous \
     descendingIterator values entrySet keySet toSet toMap groupingBy partitioningBy",
);
/// Collections that do not return their items in the order of insertion.
const UNORDERED: Words = Words(
    "Set HashSet TreeSet Map HashMap TreeMap PriorityQueue PriorityBlockingQueue DelayQueue Stack",
);
/// Calls that take the items of a collection in its own order.
const ITERATING: Words = Words("forEach stream iterator poll take drainTo");

/// Returns the first sign that some code takes items out of order.
pub(super) fn find<'a>(body: Span<'a>, code: &Code<'a>) -> Option<Span<'a>> {
    let is_unordered = |items: Span<'a>| {
        let is_declared = |value| code.type_of(value).is_some_and(|(name, _)| UNORDERED.has(name));
        is_declared(items) || is_declared(code.follow(items))
    };
    let rearranges = |site: &Site<'a>| {
        let is_enum = site.name == "values" && code.variable_of(site.receiver).is_none();
        REARRANGING.has(site.name) && !is_enum
            || ITERATING.has(site.name) && is_unordered(site.receiver)
    };
    let is_irregular = |head: &Span<'a>| {
        let counts_down = head.has("--");
        counts_down || matches!(head.split(":")[..], [_, items] if is_unordered(items))
    };

    let mut heads =
        occurrences(body, "for").filter_map(|word| Some(Call::at(body.file, word.start)?.list));
    body.sites().find(rearranges).map(|site| site.head).or_else(|| heads.find(is_irregular))
}

/// Whether the method around a send has a loop whose items may be out of order.
pub(super) fn is_around<'a>(send: Span<'a>, code: &Code<'a>) -> bool {
    let Some(body) = code.method_around(send).and_then(|method| method.body()) else {
        return false;
    };
    body.has_any(&["for", "while", "forEach"])
        && (find(body, code).is_some() || has_unordered_query(body))
}

/// A database returns rows in any order unless the query asks for one.
fn has_unordered_query(body: Span<'_>) -> bool {
    let words: Vec<String> =
        body.tokens().iter().map(|token| token.text.to_ascii_lowercase()).collect();
    let has =
        |parts: &[&str]| words.iter().any(|word| parts.iter().any(|part| word.contains(part)));

    let is_query = has(&["select ", "findall", "findby", "selectlist"]);
    is_query && (!has(&["order by", "orderby"]) || has(&[" desc", "skip locked"]))
}
