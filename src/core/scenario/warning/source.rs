//! Warnings about lines that are read differently than they look.

use super::{Warning, WarningKind, actions, lines, whole};
use crate::input::characters::is_invisible;
use crate::input::line_breaks::is_soft_break;
use crate::input::normalize;
use crate::syntax::ast::{LineKind, Scenario, Statement};
use crate::syntax::lex::{content_end, is_blank};
use crate::syntax::parse::parse;
use crate::syntax::span::Span;

pub(super) fn check(scenario: &Scenario) -> Vec<Warning> {
    let mut found = absorbed(scenario);
    if found.is_empty() && actions(scenario).next().is_none() {
        let start = Span { line: 1, column: 1, ..Span::default() };
        found.push(Warning::new(start, WarningKind::NoStatements));
    }
    for line in scenario.source_lines() {
        if let Some((at, c)) = line.text.char_indices().find(|(_, c)| is_soft_break(*c)) {
            let span = line.span(at, at + c.len_utf8());
            found.push(Warning::new(span, WarningKind::IgnoredLineBreak(c)));
        }
    }
    for (line, ..) in actions(scenario) {
        let content = &line.text[..content_end(line.text, false)];
        // U+200D joins the parts of an emoji.
        let mut chars = content.char_indices().filter(|(_, c)| *c != '\u{200d}');
        if let Some((at, c)) = chars.find(|(_, c)| is_invisible(*c)) {
            let span = line.span(at, at + c.len_utf8());
            found.push(Warning::new(span, WarningKind::InvisibleCharacter(c)));
        }
    }
    found
}

/// Finds continuation lines that would be statements without their indentation, and reports the
/// first of each text.
fn absorbed(scenario: &Scenario) -> Vec<Warning> {
    if scenario.lines.iter().all(|line| line.kind != LineKind::Continuation) {
        return Vec::new();
    }
    let flat = scenario.lines.iter().flat_map(|l| [l.text.trim_start_matches(is_blank), "\n"]);
    let flat = parse(&normalize(&flat.collect::<String>())).scenario;
    let (mut found, mut in_reported_text) = (Vec::<Warning>::new(), false);
    for ((line, place), alone) in lines(scenario).zip(&flat.lines) {
        if line.kind == LineKind::Continuation {
            // Prose keywords such as `see` and `note` are also ordinary words.
            let LineKind::Statement(statement) = &alone.kind else { continue };
            use Statement as S;
            let acts = matches!(
                **statement,
                S::Do(..)
                    | S::Expect(_)
                    | S::Seed(_)
                    | S::Model(_)
                    | S::Blocking(_)
                    | S::Set(..)
                    | S::RunUntil(_)
                    | S::LessonStep(..)
                    | S::Ask(..)
                    | S::Goal(..)
                    | S::Chinese(_)
            );
            match found.last_mut().map(|warning| &mut warning.kind) {
                _ if !acts => {}
                Some(WarningKind::AbsorbedStatements(count)) if in_reported_text => *count += 1,
                _ => {
                    found.push(Warning::new(whole(place), WarningKind::AbsorbedStatements(1)));
                    in_reported_text = true;
                }
            }
        } else if line.kind != LineKind::Blank {
            in_reported_text = false;
        }
    }
    found
}
