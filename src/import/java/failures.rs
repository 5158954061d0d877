//! Finds the ways in which a listener lets later messages pass one that it has not processed.

use super::buffers::STORING_CALLS;
use super::code::Code;
use super::guards::{first_statement, Guard};
use super::listener::{Listener, ENTRIES};
use super::reordering;
use super::site::Site;
use super::span::Span;
use crate::report::At;
use crate::system::{Client, Skip};
use crate::words::Words;

/// Words of code that reports a failure to RocketMQ.
pub(super) const REPORTS: [&str; 4] =
    ["throw", "SUSPEND_CURRENT_QUEUE_A_MOMENT", "FAILURE", "RECONSUME_LATER"];
/// Parts of the names of exceptions after which a retry would not help.
const PERMANENT: Words = Words("Duplicate Json JSON Parse Format Encoding Interrupted");
/// Words of a loop that may not take its messages in turn.
const REORDERING: Words = Words("continue HashSet changeInvisibleDuration");
/// The most occurrences of a word that are examined in one method.
const MAX_USES: usize = 64;

/// A `catch` clause.
pub(super) struct Catch<'a> {
    parameter: Span<'a>,
    pub body: Span<'a>,
}

impl<'a> Catch<'a> {
    /// Returns the clause whose keyword is a span.
    pub(super) fn at(keyword: Span<'a>) -> Option<Self> {
        let file = keyword.file;
        let parameter =
            super::Call::at(file, keyword.start).filter(|call| call.name == "catch")?.list;
        let open = parameter.end + 1;
        file.is_at(open, &["{"]).then(|| Self { parameter, body: file.span(file.inside(open)) })
    }

    /// Whether the code may go on as if nothing had failed.
    fn swallows(&self, method: Span<'a>, exits: &[&str]) -> bool {
        let mut types = self.parameter.tokens().iter().filter(|token| token.is_capitalised());
        if types.all(|name| PERMANENT.any_in(name.text)) {
            return false;
        }

        let rest = method.file.span(self.body.end..method.end);
        let is_reported = self.body.has_any(&REPORTS)
            || self.body.has_any(exits)
            || rest.has_any(&REPORTS[1..]) && !rest.has("SUCCESS");
        let returns_nothing =
            occurrences(self.body, "return").any(|word| word.file.is_at(word.end, &[";", "}"]));
        !is_reported
            || self.body.has_any(&["SUCCESS", "ack", "continue"])
            || returns_nothing && !exits.contains(&"break")
    }
}

pub(super) fn occurrences<'a>(body: Span<'a>, word: &str) -> impl Iterator<Item = Span<'a>> {
    let positions = body.file.positions(word, &body.range()).iter().take(MAX_USES);
    positions.map(move |index| body.file.span(*index..index + 1))
}

/// Whether a `catch` around a call lets the program go on as if the call had succeeded.
pub(super) fn is_failure_ignored(call: Span<'_>) -> bool {
    let file = call.file;
    let method = file.method_around(call.start);
    let scope = file.parents(call.start).find(|open| file.is_declaration_body(*open));
    let scope = file.span(scope.map_or(0..file.tokens.len(), |open| file.inside(open)));
    let clause_after = |block: Span<'_>| Catch::at(file.span(block.end + 1..block.end + 2));

    file.parents(call.start).any(|open| {
        let tried = file.span(file.inside(open));
        let is_outermost = file.parents(open).next().is_some_and(|outer| outer + 1 == scope.start);
        let ends_program = is_outermost && method.is_some_and(|method| method.name == "main");

        let mut clauses =
            std::iter::successors(clause_after(tried), |catch| clause_after(catch.body));
        !ends_program
            && clauses.any(|catch| {
                let returns_result = occurrences(catch.body, "return")
                    .any(|word| !file.is_at(word.end, &[";", "}"]));
                let is_retried =
                    tried.has_any(&["return", "break"]) && scope.has_any(&["throw", "while"]);
                !returns_result && !is_retried && catch.swallows(scope, &["break", "exit"])
            })
    })
}

/// Whether a span lies in a `catch` block.
pub(super) fn is_after_failure(span: Span<'_>) -> bool {
    let file = span.file;
    file.parents(span.start)
        .any(|open| open > 0 && file.is_before(file.tokens[open - 1].partner, &["catch"]))
}

/// Examines a listener and the code that it reaches.
pub(super) fn skips<'a>(
    listener: &Listener<'a>,
    reached: &[Span<'a>],
    client: Client,
    code: &Code<'a>,
) -> Vec<(Skip, At)> {
    let mut found = Vec::new();
    let can_report = listener.bodies.iter().any(|body| body.has_any(&REPORTS));

    for (index, body) in reached.iter().copied().enumerate() {
        let is_status = |word: &Span<'_>| {
            !word.file.is_before(word.start, &["."]) && word.file.is_before(word.start, &["return"])
                || word.file.is_before(word.start.saturating_sub(1), &["ConsumeOrderlyStatus"])
        };
        found.extend(
            occurrences(body, "ROLLBACK").filter(is_status).map(|word| (Skip::Rollback, word.at())),
        );
        found.extend(occurrences(body, "sendMessageBack").map(|word| (Skip::SendsBack, word.at())));

        // A helper may return its failure to a listener that reports it.
        let is_helper = index >= listener.bodies.len();
        let has_catch = body.has("catch");
        let exits: &[&str] = match client {
            Client::Simple if !is_helper => &["return", "break"],
            _ if has_catch && is_helper && can_report && !is_result_ignored(body, reached) => {
                &["return"]
            }
            _ => &[],
        };
        for keyword in occurrences(body, "catch") {
            if Catch::at(keyword).is_some_and(|catch| catch.swallows(body, exits)) {
                found.extend(swallowed(keyword, client).map(|skip| (skip, keyword.at())));
            }
        }

        let dropping = Guard::all_in(body).find(|guard| {
            let may_succeed = if is_helper {
                guard.exits()
            } else {
                client != Client::Simple || guard.acknowledges()
            };
            may_succeed && guard.may_drop(code)
        });
        if let Some(guard) = dropping.filter(|_| !is_helper || is_result_ignored(body, reached)) {
            found.push((Skip::Conditional, guard.condition.at()));
        }

        if !body.has_any(&REPORTS) {
            let attempts = occurrences(body, "tryLock").chain(occurrences(body, "tryAcquire"));
            found.extend(attempts.map(|word| (Skip::Swallows, word.at())));
        }
        for keyword in occurrences(body, "finally").filter(|word| word.file.is_at(word.end, &["{"]))
        {
            if body.file.span(body.file.inside(keyword.end)).has("return") {
                found.push((Skip::Swallows, keyword.at()));
            }
        }
        found.extend(
            occurrences(body, "getReconsumeTimes")
                .filter(|word| word.file.is_at(word.end + 2, &[">", "==", "<", "<="]))
                .map(|word| (Skip::Swallows, word.at())),
        );

        // Work that is collected first may be done in another order.
        let collects = |site: &Site<'a>| {
            STORING_CALLS.has(site.name)
                && !is_helper
                && site
                    .lineage(code)
                    .iter()
                    .any(|holder| code.variable_of(*holder).is_some_and(|one| !one.is_field()))
        };
        let irregular =
            reordering::find(body, code).or_else(|| Some(body.sites().find(collects)?.head));
        found.extend(irregular.map(|place| (Skip::WithinBatch, place.at())));

        if client == Client::Simple {
            let words = REORDERING.iter().flat_map(|word| occurrences(body, word));
            found.extend(words.map(|word| (Skip::WithinBatch, word.at())));
            found.extend(
                occurrences(body, "ack")
                    .filter(|ack| is_early(*ack))
                    .map(|ack| (Skip::EarlyAck, ack.at())),
            );
        }
    }

    if client == Client::Classic {
        let uses = listener.bodies.iter().filter_map(|body| irregular_batch_use(*body));
        found.extend(uses.map(|at| (Skip::WithinBatch, at)));
    }
    found
}

/// Whether a call of the method with this body is a statement of its own.
fn is_result_ignored<'a>(body: Span<'a>, reached: &[Span<'a>]) -> bool {
    let Some(method) = body.file.method_around(body.start) else { return true };
    let names = reached.iter().flat_map(|caller| occurrences(*caller, method.name));
    let mut sites = names.filter_map(|name| Site::at(name.file, name.start));
    sites.any(|site| site.head.file.is_before(site.receiver.start, &[";", "{", "}", ")"]))
}

/// Returns the effect of a `catch` that reports nothing. A simple consumer reports by not
/// acknowledging.
fn swallowed(keyword: Span<'_>, client: Client) -> Option<Skip> {
    let file = keyword.file;
    let tried = file.span(file.tokens[keyword.start.checked_sub(1)?].partner..keyword.start);
    let acknowledges = Catch::at(keyword)?.body.has("ack");

    if client != Client::Simple || acknowledges || !tried.has("ack") {
        Some(Skip::Swallows)
    } else if tried.has_any(&["receive", "for"]) {
        None
    } else {
        Some(Skip::WithinBatch)
    }
}

/// Whether work follows an acknowledgement in its block, or a failure does not prevent it.
fn is_early(ack: Span<'_>) -> bool {
    let file = ack.file;
    let Some((open, call)) = file.parents(ack.start).next().zip(super::Call::at(file, ack.start))
    else {
        return false;
    };
    let is_work = |site: Site<'_>| {
        !Words("info debug println printf").has(site.name) && !site.name.starts_with("get")
    };
    file.is_before(open, &["finally"])
        || file.span(call.list.end..file.inside(open).end).sites().any(is_work)
}

/// Returns a use of a classic listener's list other than a loop over all of it.
fn irregular_batch_use(body: Span<'_>) -> Option<At> {
    let file = body.file;
    let method = file.methods_named(ENTRIES[0], &body.range()).next();
    let parameters = match method {
        Some(method) => file.span(method.parameters.clone()),
        None => body.lambda()?.0,
    };
    let [list, _context] = parameters.split(",")[..] else { return None };
    let name = list.split(":").first()?.tokens().last()?.text;

    let mut uses = occurrences(file.span(parameters.end..body.end), name);
    let irregular = uses.find(|used| {
        let is_loop = file.is_before(used.start, &[":", "in"]) && file.is_at(used.end, &[")"]);
        if is_loop {
            let pass = first_statement(file.span(used.end + 1..body.end));
            return pass.has("SUCCESS")
                || pass.has("break") && !pass.has("switch")
                || occurrences(pass, "return")
                    .any(|word| !Span::expression(file, word.end).has_any(&REPORTS));
        }
        !file.is_at(used.end + 1, &["forEach", "size", "isEmpty"])
    });
    irregular.map(Span::at)
}
