//! The fault search job.

use lockstep_analysis::explore::{Causes, DistinctCause, Goal, Options, Search};
use lockstep_analysis::order::GroupOrder;
use lockstep_scenario::{load, play};

use super::text::ToolsText;
use super::{Job, Report, SearchSettings};
use crate::i18n::diagnostics::ProblemText;
use crate::i18n::explore::ExploreText;
use crate::i18n::number;
use crate::i18n::order::OrderWords;

/// Reports the list of distinct causes whenever it changes, and returns the closing sentences.
pub(super) fn run(job: &Job, settings: &SearchSettings, report: &mut dyn FnMut(Report)) -> String {
    let (texts, words) = (ToolsText(job.locale), ExploreText(job.locale));
    let SearchSettings { goals, faults, seed, runs } = settings;
    let options = Options::default().with_goals(goals).with_faults(faults).with_seed(*seed);
    let Ok(search) = Search::new(&job.source, options.promised_only()) else {
        return texts.invalid().into();
    };
    if !search.has_activity() {
        return words.no_activity().into();
    }
    if !search.has_goals() {
        return words.nothing_promised().into();
    }
    let mut causes = Causes::default();
    for index in 0..*runs {
        report(Report::Progress(index, *runs));
        for violation in search.attribute(index) {
            if causes.add(&search, &violation) {
                report(Report::Clear);
                causes.list().iter().for_each(|cause| report_cause(cause, words, report));
            }
        }
    }
    let (found, count) = (causes.list(), number(i64::from(*runs)));
    let result = match found.len() {
        0 => words.no_violation(&count),
        causes => words.causes_found(causes, &count),
    };
    let mut sentences = vec![ProblemText(job.locale).full_stop(&result)];
    sentences.extend(words.not_tested(search.not_tested()));
    let is_unverified = found.iter().any(|cause| !cause.counterexample().is_verified());
    let caveats = [
        (search.is_cut_short(), words.cut_short()),
        (is_unverified, words.unverified()),
        (found.is_empty(), words.not_proof()),
    ];
    sentences
        .extend(caveats.into_iter().find(|(applies, _)| *applies).map(|(_, text)| text.into()));
    if found.is_empty() && goals.contains(&Goal::Order) {
        sentences.extend(order_doubts(job).unwrap_or_default());
    }
    sentences.join(job.locale.pick(" ", ""))
}

/// Names the consumer groups whose order is not guaranteed, which no schedule may have shown.
fn order_doubts(job: &Job) -> Option<Vec<String>> {
    let session = play(&load(&job.source).ok()?);
    Some(OrderWords(job.locale).after_search(&GroupOrder::all(&session, &job.source)))
}

fn report_cause(cause: &DistinctCause, words: ExploreText, report: &mut dyn FnMut(Report)) {
    let example = cause.counterexample();
    report(Report::Finding(words.heading(cause), words.why(cause)));
    report(Report::Evidence(example.at_ms(), 0, words.describe(example)));
    example.faults().iter().for_each(|fault| report(Report::Note(fault.clone())));
    report(Report::Source(String::new(), example.source(words.title(example.goal()))));
}
