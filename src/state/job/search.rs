//! The fault search job.

use lockstep_analysis::explore::{Options, Search};

use super::{Job, Report, SearchSettings};
use crate::i18n::diagnostics::ProblemText;
use crate::i18n::explore::ExploreText;
use crate::i18n::number;
use crate::i18n::tools::ToolsText;

/// Reports the first violation that is found, and returns the closing sentence.
pub(super) fn run(job: &Job, settings: &SearchSettings, report: &mut dyn FnMut(Report)) -> String {
    let (texts, words) = (ToolsText(job.locale), ExploreText(job.locale));
    let SearchSettings { goals, faults, seed, runs } = settings;
    let options = Options::default().with_goals(goals).with_faults(faults).with_seed(*seed);
    let Ok(search) = Search::new(&job.source, options) else { return texts.invalid().into() };
    for index in 0..*runs {
        report(Report::Progress(index, *runs));
        let Some(found) = search.try_schedule(index) else { continue };
        let example = search.shrink(&found);
        let (title, description) = (words.title(example.goal()), words.describe(&example));
        report(Report::Finding(title.into(), description.clone()));
        report(Report::Evidence(example.at_ms(), 0, description));
        example.faults().iter().for_each(|fault| report(Report::Note(fault.clone())));
        report(Report::Source(String::new(), example.source(title)));
        return match example.is_verified() {
            true => words.found_in(index, *seed),
            false => words.unverified().into(),
        };
    }
    if !search.has_activity() {
        return words.no_activity().into();
    }
    let none = ProblemText(job.locale).full_stop(&words.no_violation(&number(i64::from(*runs))));
    let caveat = if search.is_cut_short() { words.cut_short() } else { words.not_proof() };
    [&none, caveat].join(job.locale.pick(" ", ""))
}
