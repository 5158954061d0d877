//! The caption of the embedded player.

use lockstep_scenario::LessonStep;
use yew::prelude::*;

use crate::app::frame::Frame;
use crate::i18n::panel::PanelText;
use crate::lesson::scenario::lang;
use crate::web::widgets::icon::broken_mark;
use crate::web::widgets::last_event::{drawn_sentence, violation_sentence};
use crate::web::widgets::prose::prose;

pub(super) fn caption(frame: &Frame) -> Html {
    let program = &frame.scenario.program;
    let violation = violation_sentence(frame);
    let is_broken = violation.is_some();
    let step = frame
        .step
        .and_then(|lesson_step| program.steps.get(lesson_step))
        .map(|lesson_step| step_text(lesson_step, frame));

    // The lesson's summary could reveal the answer to its question.
    let question = &program.framing.question;
    let opening = if question.en.is_empty() { &program.about } else { question };
    let words = violation.or(step).or_else(|| drawn_sentence(frame));
    let words = words.as_deref().unwrap_or(opening.get(lang(frame.locale)));

    // All steps are stacked invisibly, so that the diagram keeps its size.
    let room = program.steps.iter().map(
        |lesson_step| html! { <i aria-hidden="true" data-words={step_text(lesson_step, frame)} /> },
    );

    html! {
        <div class={classes!("narration", is_broken.then_some("is-broken"))}>
            <span>if is_broken { { broken_mark(22) } }</span>
            <div class="narration-words">
                { for room }
                <p class="narration-text" aria-live="polite" aria-atomic="true">{ prose(words) }</p>
            </div>
        </div>
    }
}

/// Returns a step's text, marked as outdated if the run has diverged from the lesson.
fn step_text(step: &LessonStep, frame: &Frame) -> String {
    let words = step.text.get(lang(frame.locale));
    match frame.is_outdated_at(step.at_ms) {
        true => PanelText(frame.locale).was(words),
        false => words.to_owned(),
    }
}
