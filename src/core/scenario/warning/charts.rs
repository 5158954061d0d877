//! The warning about a time chart that covers no time.

use lockstep_sim::base::ids::Ms;

use super::{Warning, WarningKind, lines, whole};
use crate::program::Program;
use crate::syntax::ast::Scenario;
use crate::syntax::show::is_show;

pub(super) fn check(scenario: &Scenario, program: &Program) -> Vec<Warning> {
    let presentation = &program.presentation;
    let steps = program.steps.iter().map(|step| (step.line, step.at_ms));
    let asks = program.asks.iter().map(|ask| (ask.line, ask.at_ms));

    let mut found = Vec::new();
    for (step_line, at_ms) in steps.chain(asks) {
        let Some((period, _)) = presentation.time_chart(step_line) else { continue };
        let end_ms = if period.end == Ms::MAX { at_ms } else { program.until_ms };
        if period.start >= end_ms {
            let show =
                lines(scenario).find(|(line, _)| line.number > step_line && is_show(&line.text));
            found.extend(
                show.map(|(_, place)| Warning::new(whole(place), WarningKind::EmptyChart(end_ms))),
            );
        }
    }
    found
}
