//! The controls of the caption area: the timeline, Back, Replay and the primary button.

use std::rc::Rc;

use wasm_bindgen::JsCast as _;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::invitations::action_label;
use super::takeaway::experiment;
use crate::app::focus_view::context::Request;
use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::PlaybackMsg;
use crate::base::time_axis::TimeAxis;
use crate::diagram::time_chart::ChartText;
use crate::i18n::focus_view::FocusText;
use crate::lesson::catalogue::LessonPosition;
use crate::lesson::course_text::CourseText;
use crate::lesson::slides::SlideKind;
use crate::lesson::stops::Stop;
use crate::lesson::verdict::Verdict;
use crate::player::StepSize;
use crate::web::context::use_teaching;
use crate::web::context::{FocusView, use_focus_view};
use crate::web::platform::paint::Timed;
use crate::web::screens::presenter::WorkshopText;
use crate::web::screens::presenter::controls_text::PresenterText;
use crate::web::screens::workbench::timeline::text::TransportText;
use crate::web::widgets::icon::{Icon, sized};
use crate::web::widgets::lazy::{Part, lazy};
use crate::web::widgets::shell_text::Shell;
use crate::web::widgets::time_slider::use_slider;

/// The longest time between the two clicks of a double click.
const DOUBLE_CLICK_MS: f64 = 400.0;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub frame: Rc<Frame>,
    pub on: Callback<Msg>,
}

#[component]
pub(crate) fn Navigation(Props { frame, on }: &Props) -> Html {
    let view = use_focus_view();
    let (text, shell, transport) =
        (FocusText(frame.locale), Shell(frame.locale), TransportText(frame.locale));
    let emit = |msg: Msg| on.reform(move |_: MouseEvent| msg.clone());
    let is_lesson = view.stops.iter().any(|(stop, _)| !matches!(stop, Stop::Intro | Stop::Outcome));
    let has_steps = is_lesson || frame.presenting;
    let (play_icon, play) = if frame.playing {
        (Icon::Pause, transport.pause())
    } else {
        (Icon::Play, transport.play())
    };
    let position = use_teaching().state.position;
    let awaits_fix =
        frame.presenting && position.as_ref().is_some_and(|position| position.awaits_fix);
    let is_interlude = frame.presenting
        && position.as_ref().is_some_and(|position| position.interlude().is_some());
    let verdict = (view.stop == Stop::Exercise).then_some(&view.exercise.verdict);
    let offer = verdict.and_then(Verdict::offer);
    let is_unsolved =
        view.has_task || verdict.is_some_and(|own| !own.is_solved() && offer.is_none());
    let next = use_next(&view);

    // A run without steps is played like a video.
    let (back, second, primary) = match has_steps {
        true => {
            let second = (replay_icon(), text.replay(), view.on(Request::Replay));
            let label = if awaits_fix {
                WorkshopText(frame.locale).show_fix()
            } else if is_interlude {
                Shell(frame.locale).next_step()
            } else {
                onward(frame, &view)
            };
            let content = match (&view.action, offer) {
                (Some(action), _) => {
                    action_label(action, action.label(&frame.scenario, frame.locale))
                }
                (_, Some(variation)) => labelled(&variation.button(frame.locale), Icon::Right),
                _ => labelled(label, Icon::Right),
            };
            let primary = (content, next);
            ((shell.previous_step(), view.on(Request::Back)), second, primary)
        }
        false => (
            (
                transport.back_decision(),
                emit(Msg::Playback(PlaybackMsg::StepBack(StepSize::Decision))),
            ),
            (
                sized(Icon::Forward, 18),
                transport.forward_decision(),
                emit(Msg::Playback(PlaybackMsg::StepForward(StepSize::Decision))),
            ),
            (labelled(play, play_icon), emit(Msg::Playback(PlaybackMsg::Toggle))),
        ),
    };
    // A track's fix slide uses the exercise's stop.
    let is_fix = !awaits_fix && position.is_some_and(|position| position.kind() == SlideKind::Fix);
    let slide = is_fix.then(|| PresenterText(frame.locale).fix().to_owned());
    let is_first =
        frame.now_ms == 0 && view.index() == Some(0) && !view.is_moving && !frame.presenting;
    let is_optional = is_unsolved
        || view.open_question.is_some()
        || view.stop == Stop::Takeaway && experiment(frame).is_some();
    let is_primary = frame.presenting || !is_optional;
    let is_action = view.action.is_some() || offer.is_some();
    html! {<>
        <nav class="caption-nav" aria-label={shell.steps()}>
            <button class="button caption-back" aria-label={back.0} title={back.0} aria-disabled={is_first.to_string()} onclick={back.1}>{ sized(Icon::Left, 18) }</button>
            <button class="button caption-replay" aria-label={second.1} title={second.1} onclick={second.2}>
                { second.0 }
            </button>
            <button class={classes!("button", "caption-next", is_primary.then_some("primary"), is_action.then_some("is-action"))} onclick={primary.1} data-testid="next">{ primary.0 }</button>
        </nav>
        <div class="caption-place">
            if has_steps {
                <button class="icon-button framed" aria-label={play} title={play} onclick={emit(Msg::Playback(PlaybackMsg::Toggle))} data-testid="play">{ sized(play_icon, 16) }</button>
                <div class="lesson-timeline">{ lazy(Part::Timeline, frame, on) }</div>
            } else {
                <Scrubber frame={frame.clone()} on={on.clone()} />
            }
            <span class="caption-count">{ has_steps.then(|| slide.unwrap_or_else(|| name(frame, view.stop))) }</span>
            <span class="clock" data-timed={Timed::Clock.value()}></span>
            <>{ chart_button(frame, &view).filter(|_| frame.pair.is_none()) }</>
            <>if view.is_workbench && is_lesson && !frame.presenting { { lazy(Part::LessonNotes, frame, on) } }</>
        </div>
    </>}
}

/// Returns the handler of the primary button.
#[hook]
fn use_next(view: &FocusView) -> Callback<MouseEvent> {
    let last_click_ms = use_mut_ref(|| f64::NEG_INFINITY);

    view.send.reform(move |event: MouseEvent| {
        // A key has no click count, and some touch screens always report one click.
        let is_click = event.detail() > 0;
        let is_mouse =
            event.dyn_ref::<PointerEvent>().is_some_and(|one| one.pointer_type() == "mouse");
        let is_repeat = event.detail() > i32::from(is_mouse)
            && event.time_stamp() - *last_click_ms.borrow() < DOUBLE_CLICK_MS;
        last_click_ms.replace(if is_click && !is_repeat {
            event.time_stamp()
        } else {
            f64::NEG_INFINITY
        });
        if is_repeat { Request::NextAgain } else { Request::Next }
    })
}

fn labelled(label: &str, icon: Icon) -> Html {
    html! { <><span>{ label.to_owned() }</span>{ sized(icon, 18) }</> }
}

/// Renders the disclosure of the time chart. It keeps its place during a step that has none.
fn chart_button(frame: &Frame, view: &FocusView) -> Option<Html> {
    let scenario = &frame.scenario;
    let mut lines = view.stops.iter().filter_map(|(stop, _)| stop.line(&scenario.program));
    lines.find_map(|line| scenario.presentation().time_chart(line))?;

    let state = view.is_chart_open(scenario);
    let is_open = state == Some(true);
    Some(html! {
        <button class="chart-toggle" disabled={state.is_none()} aria-expanded={is_open.to_string()} onclick={view.on(Request::ShowChart(!is_open))}>
            { sized(Icon::Right, 14) }{ ChartText(frame.locale).title() }
        </button>
    })
}

pub(crate) fn replay_icon() -> Html {
    html! {
        <svg class="icon" width="18" height="18" viewBox="0 0 16 16" aria-hidden="true" focusable="false">
            <path class="icon-line" d="M2.8 8a5.2 5.2 0 1 0 1.7-3.8M4.2 1.6v3h3" />
        </svg>
    }
}

/// Returns the label of the primary button, which names where it leads.
fn onward(frame: &Frame, view: &FocusView) -> &'static str {
    let (text, next) = (FocusText(frame.locale), Shell(frame.locale).next_step());
    let is_unfinished = frame.is_outdated_at(frame.now_ms)
        && frame.now_ms < frame.until_ms
        && !view.exercise.is_slid();
    let is_core = || LessonPosition::of_scenario(&frame.scenario).is_some_and(|p| p.is_core());
    match (view.stop, view.next_stop()) {
        (Stop::Question(ask), _) if frame.answers.answer(ask).is_none() && !view.is_moving => {
            if frame.presenting {
                text.show_answer()
            } else {
                WorkshopText(frame.locale).skip()
            }
        }
        _ if view.is_moving || frame.presenting => next,
        (Stop::Exercise | Stop::Outcome, _) if is_unfinished => TransportText(frame.locale).play(),
        (Stop::Intro, _) => text.start(),
        (_, Some(Stop::Exercise)) => text.to_exercise(),
        (_, Some(Stop::Takeaway)) => text.to_takeaway(),
        (_, Some(_)) => next,
        (_, None) if view.has_sequel => text.next_lesson(),
        (_, None) if is_core() => CourseText(frame.locale).finish(),
        (_, None) => text.all_lessons(),
    }
}

pub(super) fn name(frame: &Frame, stop: Stop) -> String {
    let text = FocusText(frame.locale);
    let name = match stop {
        Stop::Step(index) => {
            return Shell(frame.locale).step_of(index + 1, frame.scenario.program.steps.len());
        }
        Stop::Intro => text.intro(),
        Stop::Question(_) => text.question(),
        Stop::Outcome => text.outcome(),
        Stop::Exercise => text.exercise(),
        Stop::Takeaway => text.to_takeaway(),
    };
    name.to_owned()
}

/// The time slider of a run without steps.
#[component]
fn Scrubber(Props { frame, on }: &Props) -> Html {
    let slider = use_slider(TimeAxis::linear(frame.until_ms));
    let on = on.clone();
    let oninput = move |event: InputEvent| {
        if let Ok(at_ms) = event.target_unchecked_into::<HtmlInputElement>().value().parse() {
            on.emit(Msg::Playback(PlaybackMsg::Scrub(at_ms)));
        }
    };
    html! {
        <input ref={slider} class="transport-slider" type="range" min="0" max={frame.until_ms.to_string()} step="1"
            aria-label={TransportText(frame.locale).clock()} {oninput} />
    }
}
