//! The fault search job.

use lockstep_analysis::explore::{Options, Search};

use super::{Job, Report, SearchSettings};
use crate::i18n::explore::{self, ExploreText};
use crate::i18n::tools::ToolsText;

/// Reports the first violation that is found, and returns the closing sentence.
pub(super) fn run(job: &Job, settings: &SearchSettings, report: &mut dyn FnMut(Report)) -> String {
    let texts = ToolsText(job.locale);
    let SearchSettings { goals, faults, seed, runs } = settings;
    let options = Options::default().with_goals(goals).with_faults(faults).with_seed(*seed);
    let Ok(search) = Search::new(&job.source, options) else { return texts.invalid().into() };
    for index in 0..*runs {
        report(Report::Progress(index, *runs));
        let Some(found) = search.try_schedule(index) else { continue };
        let example = search.shrink(&found);
        let description = explore::describe(job.locale, &example);
        report(Report::Finding(texts.violation_found().into(), description.clone()));
        report(Report::Evidence(example.at_ms(), 0, description));
        example.faults().iter().for_each(|fault| report(Report::Note(fault.clone())));
        report(Report::Source(String::new(), example.source(texts.found_title())));
        return texts.found_in(index + 1, &seed.to_string());
    }
    ExploreText(job.locale).none(*runs)
}
