//! The Results view: the verdict, figures and findings of the whole run, computed in a worker.

mod chart;
mod figures;
mod finding;
mod order;
mod search;
mod sizing;
mod view;
mod whole_run;

use std::rc::Rc;

use lockstep_analysis::counterfactual::source_with_change;
pub(crate) use view::ResultsView;
pub(crate) use whole_run::WholeRun;
use yew::prelude::*;

use super::job::{use_job, JobHandle};
use crate::i18n::summary::RunReport;
use crate::state::comparison::ComparisonFrame;
use crate::state::frame::Frame;
use crate::state::job::{Job, Task};
use crate::state::msg::Against;

/// The results of the open run or comparison.
struct Results {
    job: JobHandle,
    /// The job that computes them; `None` if they are not wanted or a run has no source.
    wanted: Rc<Option<Job>>,
    /// What that job has reported so far.
    report: Option<Rc<RunReport>>,
}

/// Computes the results while `is_wanted`, and keeps them until the source or the language changes.
#[hook]
fn use_results(frame: &Rc<Frame>, is_wanted: bool) -> Results {
    let job = use_job();
    let second = frame.pair.as_ref().map(|pair| (pair.second.text().clone(), pair.against.clone()));
    let inputs = (is_wanted, frame.text().clone(), second, frame.until_ms, frame.locale);
    let wanted = use_memo(inputs, |_| is_wanted.then(|| job_for(frame)).flatten());
    let is_current = wanted.is_some() && job.state.job.as_deref() == (*wanted).as_ref();
    {
        let job = job.clone();
        use_effect_with(Rc::clone(&wanted), move |wanted| {
            if let (Some(wanted), false) = (&**wanted, is_current) {
                job.start(wanted.clone());
            }
        });
    }
    Results { report: job.state.results.clone().filter(|_| is_current), job, wanted }
}

fn job_for(frame: &Frame) -> Option<Job> {
    let second = match &frame.pair {
        Some(pair) => Some(second_source(frame, pair)?),
        None => None,
    };
    let task = Task::Results { until_ms: frame.until_ms, second };
    Some(Job { source: frame.text().to_string(), locale: frame.locale, task })
}

fn second_source(frame: &Frame, pair: &ComparisonFrame) -> Option<String> {
    let source = pair.second.text();
    match &pair.against {
        // The change numbers the commands as the session does. Written into the source, manual
        // actions can have other numbers.
        Against::Tried(change) if !change.is_now() => {
            match (&frame.written, &pair.second.written) {
                (None, None) => source_with_change(source, change, frame.now_ms),
                _ => None,
            }
        }
        _ => Some(source.to_string()),
    }
}
