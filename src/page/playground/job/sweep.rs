//! The sizing job.

use lockstep_analysis::sweep::{DEFAULT_SEEDS, Sweep};
use lockstep_scenario::Parameter;

use super::{Job, Report};
use crate::i18n::sweep::{SweepReport, SweepText};

/// Reports the table after each value. Returns the error, if there is one.
pub(super) fn run(
    job: &Job,
    group: &str,
    parameter: Parameter,
    values: &str,
    report: &mut dyn FnMut(Report),
) -> String {
    let sweep = match Sweep::new(&job.source, Some(group), parameter, values, DEFAULT_SEEDS) {
        Ok(sweep) => sweep,
        Err(error) => return SweepText(job.locale).error(parameter, &error),
    };
    let mut trials = Vec::new();
    for number in 0..sweep.trial_count() {
        report(Report::Progress(number, sweep.trial_count()));
        trials.extend(sweep.trial(number));
        if (number + 1) % sweep.seeds() == 0 {
            report(Report::Sweep(Box::new(SweepReport::of(&sweep, &trials, job.locale))));
        }
    }
    String::new()
}
