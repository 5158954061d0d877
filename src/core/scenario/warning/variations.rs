//! The warning about a `variation` that tests no choice of its exercise.

use super::{Warning, WarningKind, lines, whole};
use crate::program::Program;
use crate::syntax::ast::Scenario;
use crate::syntax::display::Keyword;
use crate::{solution, solution_with};

pub(super) fn check(text: &str, scenario: &Scenario, program: &Program) -> Option<Warning> {
    let variation = program.presentation.variation()?;

    let applies_to = |choice: String| variation.apply(&choice).is_some();
    let options = program.presentation.options().iter();
    let mut of_options = options.filter_map(|option| solution_with(text, &option.replacement));
    let is_used = variation.apply(text).is_some()
        || solution(text).is_some_and(applies_to)
        || of_options.any(applies_to);
    if is_used {
        return None;
    }

    let (_, place) =
        lines(scenario).find(|(line, _)| Keyword::of(&line.text) == Some(Keyword::Variation))?;
    Some(Warning::new(whole(place), WarningKind::UnusedVariation))
}
