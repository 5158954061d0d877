//! The diagnosis job.

use lockstep_analysis::counterfactual::source_with_change;
use lockstep_analysis::diagnose::Diagnosis;
use lockstep_analysis::index::FactIndex;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::session::Session;

use super::{Job, Report};
use crate::i18n::clock;
use crate::i18n::explain::PageText;
use crate::i18n::sentence::Speaker;
use crate::i18n::tools::ToolsText;

/// Progress steps of the replay. The diagnosis itself counts as many again.
const STEPS: u32 = 20;

/// Reports the findings and returns the closing sentence.
pub(super) fn run(job: &Job, until_ms: Ms, report: &mut dyn FnMut(Report)) -> String {
    let (texts, page) = (ToolsText(job.locale), PageText(job.locale));
    let Ok(program) = lockstep_scenario::load(&job.source) else { return texts.invalid().into() };
    let mut session = Session::new(program.seed, program.model.clone(), program.journal());
    for step in 1..=STEPS {
        session.run_until(until_ms * Ms::from(step) / Ms::from(STEPS));
        report(Report::Progress(step, 2 * STEPS));
    }
    let is_cut_short = session.is_cut_short(until_ms);
    let until_ms = if is_cut_short { session.world().now_ms() } else { until_ms };
    let diagnosis = Diagnosis::of(&session, &FactIndex::of(session.facts()), until_ms);
    let speaker = Speaker { world: session.world(), locale: job.locale };
    for issue in &diagnosis.issues {
        let heading = speaker.issue_title(issue).to_owned();
        report(Report::Finding(heading, speaker.issue_summary(issue).join("\n")));
        for record in issue.evidence.iter().filter_map(|i| session.facts().get(*i as usize)) {
            let text = speaker.recorded(&session, record);
            report(Report::Evidence(record.at_ms, record.event, text));
        }
        if let Some(missing) = &issue.advice {
            report(Report::Note(speaker.missing(missing)));
        }
        if let Some([earlier, later]) = issue.still_out_of_order {
            report(Report::Note(page.leaves(&speaker.msg(earlier), &speaker.msg(later))));
        }
        for change in &issue.fixes {
            let quoted = |index| program.quote(&job.source, index);
            let source = source_with_change(&job.source, change, until_ms).unwrap_or_default();
            report(Report::Source(speaker.change_of(change, session.journal(), &quoted), source));
        }
    }
    match (is_cut_short, diagnosis.issues.len()) {
        (true, _) => texts.cut_short(&clock(until_ms)),
        (false, 0) => page.healthy().to_owned(),
        (false, count) => texts.problems(count),
    }
}
