//! The last stop of a lesson.

use std::rc::Rc;

use yew::prelude::*;

use super::background::practice;
use crate::i18n::live::ChallengeText;
use crate::i18n::panel::PanelText;
use crate::state::focus_view::{use_focus_view, FocusView, Request};
use crate::state::frame::Frame;
use crate::state::lesson::catalogue::LessonPosition;
use crate::state::lesson::progress::Progress;
use crate::state::lesson::scenario::lang;
use crate::state::lesson::stops::Stop;
use crate::ui::focus;
use crate::ui::icon::{icon, Icon};
use crate::ui::presenter::WorkshopText;
use crate::ui::prose::{prose, with_code};

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub frame: Rc<Frame>,
}

/// The lesson's conclusion, its advice and its experiment, which cover the diagram.
#[component]
pub(crate) fn Takeaway(Props { frame }: &Props) -> Html {
    let (text, program, language) =
        (PanelText(frame.locale), &frame.scenario.program, lang(frame.locale));
    let view = use_focus_view();
    let open = focus::after_sending("#task", &view.send, Request::Experiment);
    // The library's experiments are edits of the source.
    let is_core = LessonPosition::of_scenario(&frame.scenario).is_some_and(|place| place.is_core());
    let experiment = program.framing.twists.first().filter(|_| is_core).map(|twist| {
        let text = ChallengeText(frame.locale);
        html! {
            <section key="experiment" class="lesson-part advice-experiment">
                <p class="read"><b>{ text.experiment() }</b>{ " " }{ with_code(frame, twist.answered(language).0, false) }</p>
                <button class="button" onclick={open} data-testid="experiment">{ icon(Icon::Branch) }{ text.try_it() }</button>
            </section>
        }
    });
    html! {
        <div class="advice" tabindex="0">
            <key="skipped">{ skipped_question(frame, &view) }</>
            <section key="takeaway" class="lesson-part">
                <h2 class="section-label">{ text.in_short() }</h2>
                <p class="read">{ prose(program.about.get(language)) }</p>
            </section>
            { practice(frame, text, true) }
            { experiment }
        </div>
    }
}

/// Renders the way back to a question that keeps the lesson from being completed.
fn skipped_question(frame: &Frame, view: &FocusView) -> Option<Html> {
    let ask = frame.given.first_skipped(frame.scenario.program.asks.len())?;
    if frame.scenario.lesson_id().is_some_and(|id| Progress::load().is_done(id)) {
        return None;
    }

    let text = WorkshopText(frame.locale);
    let onclick =
        focus::after_sending(".caption .option", &view.send, Request::GoTo(Stop::Question(ask)));
    Some(html! {
        <div class="advice-skipped">
            <p>{ text.question_skipped() }</p>
            <button class="button" {onclick}>{ text.answer_question() }</button>
        </div>
    })
}
