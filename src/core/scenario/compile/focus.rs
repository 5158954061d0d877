//! Attaches each `show` line to its step or question, and validates the names in it.

use super::head_span;
use super::scope::Scope;
use crate::diagnostic::{Diagnostic, DiagnosticKind};
use crate::focus::Focus;
use crate::syntax::ast::{LessonLine, LineKind, Scenario, Statement};
use crate::syntax::show::{SHOW, Show};
use crate::syntax::slot::NameKind;
use crate::syntax::span::{Name, Spanned};

/// Reports unknown names in `show` lines.
pub(super) fn validate(shows: &[Show], scope: &Scope, problems: &mut Vec<Diagnostic>) {
    for Show { focus, inside, .. } in shows {
        if let Some(node) = inside {
            // A proxy cannot be opened.
            let is_proxy = scope.names(NameKind::Proxy).any(|name| name == node.value);
            let kind = if is_proxy { NameKind::Broker } else { NameKind::Party };
            scope.needs(kind, node, None, problems);
        }

        let names = [
            (NameKind::Group, &focus.group),
            (NameKind::Topic, &focus.topic),
            (NameKind::Consumer, &focus.consumer),
        ];
        for (kind, name) in names {
            if let Some(name) = name {
                scope.needs(kind, name, None, problems);
            }
        }
        if let Some(message) = &focus.message {
            scope.sent(message, problems);
        }
        if let Some(queue) = &focus.queue {
            problems.extend(unknown_queue(queue, focus.topic.as_ref(), scope, "topic TOPIC"));
        }
    }
}

/// Checks a queue of `topic` or of the only topic. `form` is the syntax that names a topic.
pub(super) fn unknown_queue(
    queue: &Spanned<u16>,
    topic: Option<&Name>,
    scope: &Scope,
    form: &'static str,
) -> Option<Diagnostic> {
    let declared = topic.map(|topic| topic.value.as_str());
    let kind = match declared.map_or_else(|| scope.only(NameKind::Topic), Ok) {
        Ok(topic) => {
            let queues = scope.queues_of(topic).filter(|queues| queue.value >= *queues)?;
            DiagnosticKind::NoSuchQueue { topic: topic.to_owned(), id: queue.value, queues }
        }
        Err(count) => DiagnosticKind::WhichOne { kind: NameKind::Topic, count, form },
    };
    Some(Diagnostic::new(queue.span, kind))
}

/// The statement that a `show` line would attach to.
#[derive(Clone, Copy)]
enum Above {
    Nothing,
    /// A line with a syntax error, which already has a diagnostic.
    Unreadable,
    /// A step or a question, and its line.
    Step {
        line: u32,
        is_question: bool,
    },
    /// A step that already has a `show` line, and that line.
    Show(u32),
}

/// Returns the `show` lines that have a step or question, in source order.
pub(super) fn shows(scenario: &Scenario, problems: &mut Vec<Diagnostic>) -> Vec<Show> {
    let mut found = Vec::new();
    let mut above = Above::Nothing;
    for line in &scenario.lines {
        let misplaced = |kind| Diagnostic::new(head_span(scenario, line.number, SHOW), kind);
        match &line.kind {
            LineKind::Statement(statement) => match **statement {
                Statement::LessonStep(..) => {
                    above = Above::Step { line: line.number, is_question: false }
                }
                Statement::Ask(..) => above = Above::Step { line: line.number, is_question: true },
                Statement::Chinese(_) | Statement::Note(_) => {}
                _ => above = Above::Nothing,
            },
            LineKind::Unreadable => above = Above::Unreadable,
            LineKind::Lesson(content) if let LessonLine::Show(show) = &**content => match above {
                Above::Step { line: step_line, is_question } => {
                    let Show { focus, parts, inside, chart } = show.clone();
                    // A view could reveal the answer to a question.
                    if let Some(view) = focus.view.as_ref().filter(|_| is_question) {
                        let word = view.value.word();
                        let kind = DiagnosticKind::DoesNotApply { word, event: "ask" };
                        problems.push(Diagnostic::new(view.span, kind));
                    }
                    found.push(Show { focus: Focus { step_line, ..focus }, parts, inside, chart });
                    above = Above::Show(line.number);
                }
                Above::Show(line) => {
                    problems.push(misplaced(DiagnosticKind::Twice { word: SHOW, line }));
                }
                Above::Nothing => {
                    problems.push(misplaced(DiagnosticKind::NothingAbove { word: SHOW }));
                }
                Above::Unreadable => {}
            },
            LineKind::Blank | LineKind::Comment | LineKind::Lesson(_) | LineKind::Continuation => {}
        }
    }
    found
}
