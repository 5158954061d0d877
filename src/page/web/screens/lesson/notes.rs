//! The notes of a lesson in the workbench: the hints of its exercise, the learner's answers and its background.

use std::rc::Rc;

use lockstep_scenario::Goal;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::background::{closing, opening};
use super::caption::ask;
use super::navigation::Props;
use crate::app::frame::Frame;
use crate::app::msg::{Msg, Tab};
use crate::app::msg::{OpenMsg, PanelMsg, QuizMsg};
use crate::i18n::clock;
use crate::i18n::panel::PanelText;
use crate::i18n::setup::SetupText;
use crate::lesson::catalogue::LessonPosition;
use crate::lesson::recorded;
use crate::lesson::scenario::lang;
use crate::lesson::verdict::Verdict;
use crate::web::context::{FocusView, use_focus_view};
use crate::web::screens::setup::SetupButton;
use crate::web::screens::workbench::WorkbenchText;
use crate::web::screens::workbench::panel::{GoalState, goal_states};
use crate::web::widgets::focus;
use crate::web::widgets::glossary::Reader;
use crate::web::widgets::icon::{Icon, sized};
use crate::web::widgets::prose::prose;
use crate::web::widgets::storage::use_record_solved;

const POPOVER: &str = "lesson-notes";

/// The button in the play bar, and its popover. The playground has it too while it continues a
/// lesson, because a manual action can solve the exercise.
#[component]
pub(crate) fn Notes(Props { frame, on }: &Props) -> Html {
    let view = use_focus_view();
    let name = WorkbenchText(frame.locale).notes();
    let popover = use_node_ref();
    let is_open = use_state_eq(|| false);

    let is_solved = view.exercise.verdict.is_solved();
    use_record_solved(frame, is_solved);
    let (sign, label) = if is_solved {
        (Icon::Check, PanelText(frame.locale).goal_reached())
    } else {
        (Icon::Help, name)
    };

    let ontoggle =
        use_callback((popover.clone(), is_open.setter()), |_: Event, (popover, is_open)| {
            let state =
                popover.cast::<Element>().and_then(|popover| popover.matches(":popover-open").ok());
            is_open.set(state == Some(true));
        });
    let close = use_callback(popover.clone(), |(), popover| {
        if let Some(popover) = popover.cast::<HtmlElement>() {
            // Fails only for an element that is not a popover.
            let _ = popover.hide_popover();
        }
    });
    // Everything but a hint has its effect behind the popover.
    let on = use_callback((on.clone(), close.clone()), |msg, (on, close)| {
        if !matches!(msg, Msg::Quiz(QuizMsg::MoreHints(_))) {
            close.emit(());
        }
        on.emit(msg);
    });

    html! {<>
        <button class="button small notes-button" popovertarget={POPOVER} aria-label={label} data-testid="notes">{ sized(sign, 14) }<span>{ label }</span></button>
        <div id={POPOVER} ref={popover} class="lesson-notes" popover="auto" role="group" aria-label={name} {ontoggle}>
            if *is_open {
                <>{ change(frame, &on) }</>
                <>{ exercise(frame, matches!(view.exercise.verdict, Verdict::Lucky(_)), &on, close) }</>
                <>{ answers(frame, &view, &on) }</>
                { background(frame, &on) }
            }
        </div>
    </>}
}

/// Renders the effect of the user's edits, and the button that restores the lesson.
fn change(frame: &Frame, on: &Callback<Msg>) -> Option<Html> {
    let text = PanelText(frame.locale);
    let changed = frame.changed()?;
    let words = match changed.parts_ms {
        Some(at_ms) if frame.scenario.changed.is_none() => text.hand_parts(&clock(at_ms)),
        Some(at_ms) => text.change_parts(&clock(at_ms)),
        None => text.change_nothing().to_owned(),
    };
    let onclick =
        focus::after_sending("#stage", on, Msg::Open(OpenMsg::Lesson(Rc::clone(&changed.id))));

    Some(html! {
        <div class="changed-card" data-testid="changed">
            <p class="small">{ sized(Icon::Pencil, 14) }{ words }</p>
            <button class="button small" {onclick} data-testid="back-to-lesson">{ sized(Icon::Left, 14) }{ text.back_to_lesson() }</button>
        </div>
    })
}

fn exercise(frame: &Frame, is_lucky: bool, on: &Callback<Msg>, close: Callback<()>) -> Html {
    let text = PanelText(frame.locale);
    let all = &frame.scenario.program.goals;
    let goals = all.iter().zip(goal_states(frame)).enumerate().map(|(index, (goal, state))| {
        let is_reached = state == GoalState::Reached && !is_lucky;
        let label = if is_reached { text.goal_done() } else { text.goal_open() };
        html! {
            <li class={classes!("goal", is_reached.then_some("is-reached"))}>
                <span class="box" role="img" aria-label={label}>{ sized(Icon::Check, 12) }</span>
                <span class="goal-text"><span>{ prose(goal.text.get(lang(frame.locale))) }</span>{ hints(frame, index, goal, on) }</span>
            </li>
        }
    });
    let edit = focus::after_sending(
        "[data-testid=editor]",
        on,
        Msg::Panel(PanelMsg::OpenTab(Tab::Scenario)),
    );

    html! {
        <section class="goals" hidden={all.is_empty()}>
            <h3 class="section-label">{ text.goals() }</h3>
            <ul>{ for goals }</ul>
            <button class="button" onclick={edit} data-testid="change-text">{ sized(Icon::Pencil, 14) }{ text.change_text() }</button>
            <SetupButton class="goal-setup" label={SetupText(frame.locale).open_setup()} onopen={close} />
        </section>
    }
}

/// Renders a goal's hints, which are revealed one at a time.
fn hints(frame: &Frame, index: usize, goal: &Goal, on: &Callback<Msg>) -> Html {
    let count = goal.hints.len();
    let open = frame.answers.hints(index).min(count);
    let onclick = on.reform(move |_: MouseEvent| {
        // The last hint hides this button.
        if open + 1 == count {
            focus::first_seen(&["[data-testid=change-text]"]);
        }
        Msg::Quiz(QuizMsg::MoreHints(index))
    });

    html! {<>
        <ol class="hints" aria-live="polite" hidden={open == 0}>
            { for goal.hints[..open].iter().map(|hint| html! { <li>{ prose(hint.get(lang(frame.locale))) }</li> }) }
        </ol>
        <button class="button hint-button" {onclick} hidden={open == count}>{ PanelText(frame.locale).hint((open + 1).min(count), count) }</button>
    </>}
}

fn answers(frame: &Frame, view: &FocusView, on: &Callback<Msg>) -> Html {
    let text = PanelText(frame.locale);
    let asks = frame.scenario.program.asks.iter().enumerate();
    let answered = asks.filter(|(index, _)| frame.answers.answer(*index).is_some());

    // The lesson's explanation does not apply to another run.
    let is_original = frame.changed().is_none() && frame.pair.is_none();
    let section = |(index, question)| {
        html! {
            <section class="lesson-part question">
                { ask(frame, view, index, question) }
                <p class="lesson-ways" hidden={!is_original}>
                    <button class="button" onclick={focus::after_sending("#panel-body", on, Msg::Quiz(QuizMsg::SeeWhy(index)))} data-testid="see-why">{ text.see_why() }</button>
                    <button class="button" onclick={focus::after_sending(".option", on, Msg::Quiz(QuizMsg::AskAgain(index)))} data-testid="answer-again">{ text.answer_again() }</button>
                </p>
            </section>
        }
    };
    answered.map(section).collect()
}

fn background(frame: &Frame, on: &Callback<Msg>) -> Html {
    let text = PanelText(frame.locale);
    let lesson = LessonPosition::of_scenario(&frame.scenario)
        .map(|place| (place.chapter_number, place.number));
    let reader = Reader { locale: frame.locale, lesson, on: on.clone() };

    // No recording of a real cluster describes an edited run.
    let id = frame.scenario.lesson_id().filter(|_| frame.changed().is_none());
    let recordings = id.and_then(|id| recorded::summary(id, frame.locale));

    html! {<>
        <section class="lesson-part lesson-head">
            { opening(frame, text, &reader) }
            <p class="small muted" data-testid="recorded" hidden={recordings.is_none()}>{ recordings }</p>
        </section>
        { closing(frame, text, on) }
    </>}
}
