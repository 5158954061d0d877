//! The warning about a `variation` that tests no choice of its exercise.

use super::{lines, whole, Warning, WarningKind};
use crate::syntax::ast::Scenario;
use crate::syntax::display::Keyword;
use crate::{solution, solution_with};

pub(super) fn check(text: &str, scenario: &Scenario) -> Option<Warning> {
    let presentation = crate::presentation(scenario);
    let variation = presentation.variation()?;

    let options = presentation.options().iter();
    let mut choices = vec![text.to_owned()];
    choices.extend(solution(text));
    choices.extend(options.filter_map(|option| solution_with(text, &option.replacement)));
    if choices.iter().any(|choice| variation.apply(choice).is_some()) {
        return None;
    }

    let (_, place) =
        lines(scenario).find(|(line, _)| Keyword::of(&line.text) == Some(Keyword::Variation))?;
    Some(Warning::new(whole(place), WarningKind::UnusedVariation))
}
