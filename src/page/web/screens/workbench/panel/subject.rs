//! The subject of the Why tab while nothing is selected.

use lockstep_scenario::Lang;
use lockstep_sim::monitor::invariants::ViolationKind;
use lockstep_sim::world::subject::Subject;

use crate::app::frame::Frame;
use crate::diagram::scene::{callout_subject, named_subject};
use crate::lesson::focus::subjects;
use crate::lesson::stops::Stop;
use crate::playground::Report;
use crate::web::diagram::topic;

/// Returns the subject of the violation that has just occurred.
pub(super) fn of_violation(frame: &Frame) -> Option<Subject> {
    match frame.violation_now()?.broken {
        ViolationKind::Order { later, .. } => Some(Subject::Message(later)),
        ViolationKind::TwoOwners { queue, .. } => Some(Subject::Queue(queue)),
    }
}

pub(super) fn of_sentence(frame: &Frame, report: &Report) -> Option<Subject> {
    let run = frame.core.read();
    let mut texts = report.sentence.iter().chain([&report.note]);
    texts.find_map(|text| named_subject(text, run.session.world(), topic(frame)))
}

/// Returns the subject of a step: that of its `show` line, its callout or its text.
pub(super) fn of_caption(frame: &Frame, stop: Stop) -> Option<Subject> {
    let Stop::Step(step) = stop else { return None };
    let scenario = &frame.scenario;
    let text = scenario.program.steps.get(step)?.text.get(Lang::En);
    let run = frame.core.read();
    let world = run.session.world();

    let declared = scenario.focus(Some(step), None).and_then(|focus| subjects(focus, world).next());
    declared
        .or_else(|| callout_subject(scenario, stop, world, topic(frame)))
        .or_else(|| named_subject(text, world, topic(frame)))
}
