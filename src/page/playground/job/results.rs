//! The job that computes the Results view of a run or of a comparison.

use lockstep_scenario::{Program, load};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::session::Session;

use super::text::ToolsText;
use super::{Job, Report};
use crate::i18n::clock;
use crate::i18n::summary::Reporter;

/// Progress steps of one run. A diagnosis or a second run counts as many again.
const STEPS: u32 = 20;

/// A run that has reached the requested time or its event limit.
struct Finished<'a> {
    source: &'a str,
    program: Program,
    session: Session,
    until_ms: Ms,
}

impl<'a> Finished<'a> {
    /// Returns `None` if the source is invalid.
    fn simulate(source: &'a str, until_ms: Ms, progress: &mut dyn FnMut(u32)) -> Option<Self> {
        let program = load(source).ok()?;
        let mut session = Session::new(program.seed, program.model.clone(), program.journal());
        for step in 1..=STEPS {
            session.run_until(until_ms * Ms::from(step) / Ms::from(STEPS));
            progress(step);
        }
        let is_cut_short = session.is_cut_short(until_ms);
        let until_ms = if is_cut_short { session.world().now_ms() } else { until_ms };
        Some(Self { source, program, session, until_ms })
    }

    fn reporter(&self, job: &Job) -> Reporter<'_> {
        Reporter::new(self.source, &self.program, &self.session, self.until_ms, job.locale)
    }
}

/// Reports the results and returns a closing sentence, which is empty if the runs are complete.
/// The findings of a single run are reported before their fixes, which take longer.
pub(super) fn run(
    job: &Job,
    until_ms: Ms,
    second: Option<&str>,
    report: &mut dyn FnMut(Report),
) -> String {
    let texts = ToolsText(job.locale);
    let mut runs = Vec::new();
    for (done, source) in [(0, Some(job.source.as_str())), (STEPS, second)] {
        let Some(source) = source else { continue };
        let progress = &mut |step| report(Report::Progress(done + step, 2 * STEPS));
        let Some(run) = Finished::simulate(source, until_ms, progress) else {
            return texts.invalid().into();
        };
        runs.push(run);
    }
    let first = runs[0].reporter(job);
    if let Some(second) = runs.get(1) {
        report(Report::Results(Box::new(first.comparison(&second.reporter(job)))));
    } else {
        let verified =
            first.diagnosis_with_preview(|preview| report(Report::Results(Box::new(preview))));
        report(Report::Results(Box::new(verified)));
    }
    let reached_ms = runs.iter().map(|run| run.until_ms).filter(|ms| *ms < until_ms).min();
    reached_ms.map(|ms| texts.cut_short(&clock(ms))).unwrap_or_default()
}
