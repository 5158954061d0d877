//! The warning about a question whose `||` may be a tag expression.

use super::{Warning, WarningKind, lines};
use crate::syntax::ast::{LineKind, Scenario, Statement};
use crate::syntax::prose::QUESTION_END;

const QUESTION_MARKS: [char; 2] = ['?', '？'];

pub(super) fn check(scenario: &Scenario) -> Vec<Warning> {
    let mut found = Vec::new();
    for (line, place) in lines(scenario) {
        let LineKind::Statement(statement) = &line.kind else { continue };
        let Statement::Ask(_, ask) = &**statement else { continue };
        let Some(at) = line.text.find(QUESTION_END) else { continue };

        // The question mark stands elsewhere than at the end of the text that is read as the question.
        let first_answer = ask.answers.first().map_or("", |(answer, _)| answer);
        let has_mark =
            [&ask.question, first_answer].iter().any(|text| text.contains(QUESTION_MARKS));
        let has_escapes = line.text.contains('\\');
        if has_mark && !ask.question.ends_with(QUESTION_MARKS) && !has_escapes {
            let warning =
                Warning::new(place.span(at, at + QUESTION_END.len()), WarningKind::BarsInQuestion);
            found.push(warning);
        }
    }
    found
}
