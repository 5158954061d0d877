//! The last stop of a lesson.

use std::rc::Rc;

use lockstep_scenario::LessonStep;
use yew::prelude::*;

use super::background::practice;
use super::before_after::BeforeAfter;
use crate::app::focus_view::context::Request;
use crate::app::frame::Frame;
use crate::i18n::live::ChallengeText;
use crate::i18n::panel::PanelText;
use crate::lesson::catalogue::LessonPosition;
use crate::lesson::progress::Progress;
use crate::lesson::scenario::lang;
use crate::lesson::stops::Stop;
use crate::web::context::{FocusView, use_focus_view};
use crate::web::screens::presenter::WorkshopText;
use crate::web::widgets::focus;
use crate::web::widgets::icon::{Icon, icon};
use crate::web::widgets::keys::on_escape;
use crate::web::widgets::prose::{prose, with_code};

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub frame: Rc<Frame>,
}

/// Returns the lesson's conclusion as a step, whose heading is its rule.
pub(super) fn rule(frame: &Frame) -> Option<LessonStep> {
    let program = &frame.scenario.program;
    Some(LessonStep { text: program.about.clone(), ..program.steps.last()?.clone() })
}

/// Returns the question of the lesson's experiment. Those of the library are edits of the source.
pub(super) fn experiment(frame: &Frame) -> Option<&str> {
    let is_core = LessonPosition::of_scenario(&frame.scenario).is_some_and(|place| place.is_core());
    let twist = frame.scenario.program.framing.twists.first().filter(|_| is_core)?;
    Some(twist.answered(lang(frame.locale)).0)
}

/// The caption of the ending: the rule, Before and After, and the experiment. The advice opens over
/// the diagram.
#[component]
pub(crate) fn Takeaway(Props { frame }: &Props) -> Html {
    let view = use_focus_view();
    let language = lang(frame.locale);
    let Some(rule) = rule(frame) else { return Html::default() };

    let open = focus::after_sending("#task", &view.send, Request::Experiment);
    let experiment = experiment(frame).map(|question| {
        html! {
            <div class="ending-experiment">
                <p>{ with_code(frame, question, false) }</p>
                <button class="button primary" onclick={open} data-testid="experiment">
                    { icon(Icon::Branch) }{ ChallengeText(frame.locale).try_it() }
                </button>
            </div>
        }
    });

    html! {<>
        <h2 class="caption-heading">{ with_code(frame, rule.heading(language), false) }</h2>
        <Advice frame={frame.clone()} conclusion={rule.rest(language).to_owned()} />
        <div class="ending">
            <BeforeAfter frame={frame.clone()} changed={None} shows_after=true />
            <>{ experiment }</>
        </div>
        <>{ skipped_question(frame, &view) }</>
    </>}
}

#[derive(PartialEq, Properties)]
struct AdviceProps {
    frame: Rc<Frame>,
    /// The sentences that follow the rule.
    conclusion: String,
}

#[component]
fn Advice(AdviceProps { frame, conclusion }: &AdviceProps) -> Html {
    let text = PanelText(frame.locale);
    let is_open = use_state(|| false);
    let advice = frame.scenario.annotations();
    if conclusion.is_empty() && advice.practice.is_empty() && advice.code.is_empty() {
        return Html::default();
    }

    let toggle = {
        let is_open = is_open.clone();
        move |_: MouseEvent| is_open.set(!*is_open)
    };
    let close = is_open.then(|| {
        let is_open = is_open.setter();
        on_escape(Callback::from(move |()| {
            focus::first_seen(&[".ending-advice > button"]);
            is_open.set(false);
        }))
    });

    html! {
        <div class="ending-advice" onkeydown={close}>
            <button aria-expanded={is_open.to_string()} onclick={toggle}>{ text.practice() }{ icon(Icon::Chevron) }</button>
            if *is_open {
                <div class="advice" tabindex="0">
                    <p key="conclusion" class="read" hidden={conclusion.is_empty()}>{ prose(conclusion) }</p>
                    { practice(frame, text, true) }
                </div>
            }
        </div>
    }
}

/// Renders the way back to a question that keeps the lesson from being completed.
fn skipped_question(frame: &Frame, view: &FocusView) -> Option<Html> {
    let ask = frame.answers.first_skipped(frame.scenario.program.asks.len())?;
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
