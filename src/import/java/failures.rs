//! Finds the ways in which a listener lets later messages pass one that it has not processed.

use super::buffers::STORING_CALLS;
use super::code::{Code, MethodRef};
use super::guards::{self, Guard, first_statement};
use super::listener::Listener;
use super::site::Site;
use super::span::Span;
use super::{acks, reordering};
use crate::report::At;
use crate::system::{Client, Skip};
use crate::words::Words;

/// Words of code that reports a failure to RocketMQ.
pub(super) const REPORTS: [&str; 4] =
    ["throw", "SUSPEND_CURRENT_QUEUE_A_MOMENT", "FAILURE", "RECONSUME_LATER"];
/// Parts of the names of exceptions after which a retry would not help.
const PERMANENT: Words = Words("Duplicate Json JSON Parse Format Encoding Interrupted");
/// Calls that hide the failure of a future, or that decide whether to send at all.
const HIDING: Words = Words("exceptionally completeOnTimeout getNow tryAcquire");
/// The most occurrences of a word that are examined in one method.
pub(super) const MAX_USES: usize = 64;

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
        let sure = unconditional_statements(self.body);
        let leaves = sure.iter().any(|statement| statement.has_any(&["throw", "return", "break"]));

        // A status that is only assigned may be overwritten, or let the rest of a batch go on.
        let is_final = leaves || !rest.has("SUCCESS") && enclosing_loop(self.body).is_none();
        let is_reported =
            sure.iter().any(|one| one.has_any(&REPORTS) && is_final || one.has_any(exits))
                || rest.has_any(&REPORTS[1..]) && !rest.has("SUCCESS");
        let returns_nothing =
            occurrences(self.body, "return").any(|word| word.file.is_at(word.end, &[";", "}"]));
        !is_reported
            || self.body.has_any(&["SUCCESS", "ack", "continue"])
            || returns_nothing && !exits.contains(&"break")
    }
}

/// Returns the statements of a block that are in no `if`.
fn unconditional_statements(block: Span<'_>) -> Vec<Span<'_>> {
    let file = block.file;
    let mut statements = Vec::new();
    let mut start = block.start;
    let mut is_branch = false;

    while start < block.end && statements.len() < MAX_USES {
        if file.is_at(start, &["if", "else"]) {
            let has_condition = file.is_at(start, &["if"]) && file.is_at(start + 1, &["("]);
            start = if has_condition { file.inside(start + 1).end + 1 } else { start + 1 };
            is_branch = true;
            continue;
        }

        let statement = first_statement(file.span(start..block.end));
        if !std::mem::take(&mut is_branch) {
            statements.push(statement);
        }
        start = statement.end.max(start + 1);
    }
    statements
}

/// Returns the block of the innermost `for` loop around a span.
pub(super) fn enclosing_loop(span: Span<'_>) -> Option<Span<'_>> {
    let file = span.file;
    let is_loop = |open: &usize| {
        *open > 0
            && file.is_at(*open, &["{"])
            && file.is_before(file.tokens[open - 1].partner, &["for"])
    };
    file.parents(span.start).find(is_loop).map(|open| file.span(file.inside(open)))
}

/// Returns the `finally` blocks of some code.
fn finally_blocks(body: Span<'_>) -> impl Iterator<Item = Span<'_>> {
    let keywords = occurrences(body, "finally").filter(|word| word.file.is_at(word.end, &["{"]));
    keywords.map(|word| word.file.span(word.file.inside(word.end)))
}

pub(super) fn occurrences<'a>(
    body: Span<'a>,
    word: &str,
) -> impl Iterator<Item = Span<'a>> + Clone {
    let positions = body.file.positions(word, &body.range()).iter().take(MAX_USES);
    positions.map(move |index| body.file.span(*index..index + 1))
}

/// Whether an annotation gives the method around a span a fallback for its failures.
fn has_fallback<'a>(span: Span<'a>, code: &Code<'a>) -> bool {
    code.method_around(span).is_some_and(|method| {
        let whole = span.file.span(0..span.file.tokens.len());
        method.head().has_any(&["fallbackMethod", "fallback", "blockHandler"])
            || method.head().has("Retryable") && whole.has("Recover")
    })
}

/// Whether the program may go on as if a call had succeeded.
pub(super) fn is_failure_ignored<'a>(call: Span<'a>, code: &Code<'a>) -> bool {
    let body = code.method_around(call).and_then(|method| method.body());
    let is_hidden = body.is_some_and(|body| {
        HIDING.iter().any(|word| body.has(word))
            || finally_blocks(body).any(|block| block.has("return"))
    });

    let returns_failure = |method: &MethodRef<'a>| {
        let keywords = method.body().into_iter().flat_map(|body| occurrences(body, "catch"));
        keywords.filter_map(Catch::at).any(|catch| catch.body.has("return"))
    };
    let drops_result = Site::at(call.file, call.start)
        .is_some_and(|site| is_statement(site) && site.targets(code).iter().any(returns_failure));

    is_hidden || drops_result || has_fallback(call, code) || is_swallowed(call)
}

fn is_statement(site: Site<'_>) -> bool {
    site.head.file.is_before(site.receiver.start, &[";", "{", "}", ")"])
}

/// Whether a `catch` around a call reports nothing.
fn is_swallowed(call: Span<'_>) -> bool {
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

        // A message that is recorded after a failure is skipped in its retry.
        let hides = |block: &Span<'_>| block.has_any(&["return", "add", "put", "setIfAbsent"]);
        found.extend(finally_blocks(body).filter(hides).map(|block| (Skip::Swallows, block.at())));

        let loses_status =
            is_helper && body.has_any(&REPORTS[1..]) && is_result_ignored(body, reached);
        if loses_status || has_fallback(body, code) {
            found.push((Skip::Swallows, body.at()));
        }
        found.extend(
            guards::hidden_condition(body, code)
                .filter(|_| !is_helper)
                .map(|place| (Skip::Conditional, place.at())),
        );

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
    }

    if client == Client::Simple {
        found.extend(acks::skips(reached, listener.bodies.len()));
    }
    if client == Client::Classic {
        let uses = listener.bodies.iter().filter_map(|body| reordering::irregular_batch_use(*body));
        found.extend(uses.map(|at| (Skip::WithinBatch, at)));
    }
    found
}

/// Whether a call of the method with this body is a statement of its own.
fn is_result_ignored<'a>(body: Span<'a>, reached: &[Span<'a>]) -> bool {
    let Some(method) = body.file.method_around(body.start) else { return true };
    let names = reached.iter().flat_map(|caller| occurrences(*caller, method.name));
    let mut sites = names.filter_map(|name| Site::at(name.file, name.start));
    sites.any(is_statement)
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
