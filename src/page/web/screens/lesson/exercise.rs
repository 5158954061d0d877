//! The exercise in the caption area: its goal, the switch or the slider that solves it, and the result
//! before and after.

use std::rc::Rc;

use lockstep_scenario::{Text, solution, solution_with};
use yew::prelude::*;

use super::before_after::BeforeAfter;
use super::slider::{explain, slider};
use crate::app::focus_view::context::Request;
use crate::app::frame::Frame;
use crate::i18n::focus_view::FocusText;
use crate::lesson::luck::LuckText;
use crate::lesson::scenario::lang;
use crate::lesson::slider::{Slider, Timing};
use crate::lesson::verdict::{Choice, ExerciseState, Verdict};
use crate::web::context::{FocusView, use_focus_view};
use crate::web::widgets::icon::{Icon, die, sized};
use crate::web::widgets::prose::with_code;
use crate::web::widgets::storage::use_record_solved;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub frame: Rc<Frame>,
    /// The text of the last step. It stands above the controls until one is used.
    pub step: Option<Html>,
}

#[component]
pub(crate) fn Exercise(Props { frame, step }: &Props) -> Html {
    let (view, text, language) = (use_focus_view(), FocusText(frame.locale), lang(frame.locale));
    let lesson = view.original.clone();
    let solved = use_memo(lesson.clone(), |lesson| solution(lesson));
    let presentation = frame.scenario.presentation();
    let option_sources = use_memo(lesson.clone(), |lesson| {
        let options = presentation.options().iter();
        Vec::from_iter(options.map(|option| solution_with(lesson, &option.replacement)))
    });
    let has_room = !frame.presenting && !view.is_workbench;
    let range = Slider::of(&frame.scenario).filter(|_| solved.is_some());
    let timing = use_memo((frame.text().clone(), range.is_some()), |(source, has_slider)| {
        has_slider.then(|| Timing::of(source)).flatten()
    });
    let slid = range.as_ref().zip(timing.as_ref().as_ref());

    let state = &view.exercise;
    use_record_solved(frame, state.verdict.is_solved());
    let Some(goal) = frame.scenario.program.goals.first() else { return html! { <p></p> } };

    let is_changed = lesson != *frame.text() || state.is_slid();
    let has_ended = !view.is_moving && frame.now_ms >= frame.until_ms;
    let task = with_code(frame, &text.goal(goal.text.get(language)), false);
    let explanation = slid
        .filter(|_| state.is_slid())
        .map(|(range, timing)| explain(frame, range, timing, &state.verdict));
    let verdict = verdict(frame, state, &goal.text, explanation);
    let pressed = match state.choice {
        _ if !is_changed => Some(Request::Solve(false)),
        Some(Choice::Solution) => Some(Request::Solve(true)),
        Some(Choice::Option(index)) => Some(Request::TryOption(index)),
        Some(Choice::Slider(_)) | None => None,
    };
    let changed = is_changed.then(|| frame.text().clone());
    let varied = state
        .varied
        .as_ref()
        .filter(|_| state.verdict != Verdict::Missed)
        .map(|(variation, plain)| (variation.name(frame.locale), Rc::clone(plain)));

    let control = match slid.filter(|_| has_room) {
        Some((range, timing)) => Some(slider(frame, &view, range, timing)),
        None => solved.is_some().then(|| switch(frame, &view, &option_sources, pressed)),
    };
    let (lead, aside) = match step {
        Some(step) => (step.clone(), html! { <p class="exercise-goal">{ task }</p> }),
        None => {
            let shows_after = is_changed && has_ended || state.is_slid();
            (
                html! { <h2 class="caption-heading">{ verdict.unwrap_or(task) }</h2> },
                html! { <BeforeAfter frame={frame.clone()} {changed} {varied} {shows_after} /> },
            )
        }
    };

    html! {<>
        <key="lead">{ lead }</>
        <div key="controls" class={classes!("exercise", slid.is_some().then_some("has-slider"))}>
            <key="control">{ control }</>
            <key="aside">{ aside }</>
        </div>
    </>}
}

/// Renders the verdict with its reason; `None` while the goal is all there is to say. `of_slider`
/// takes the place of the reason, and may replace the heading.
fn verdict(
    frame: &Frame,
    state: &ExerciseState,
    goal: &Text,
    of_slider: Option<(Option<&'static str>, String)>,
) -> Option<Html> {
    let locale = frame.locale;
    let text = FocusText(locale);
    let luck = LuckText(locale);
    let presentation = frame.scenario.presentation();

    let words = |own: &Text| own.get(lang(locale)).to_owned();
    let of_option = match state.choice {
        Some(Choice::Option(index)) => {
            presentation.options().get(index).map(|one| words(&one.caption))
        }
        _ => of_slider.as_ref().map(|(_, reason)| reason.clone()),
    };
    let of_success = || {
        let solved = presentation.solved().filter(|_| state.choice == Some(Choice::Solution));
        of_option.clone().unwrap_or_else(|| words(solved.unwrap_or(goal)))
    };

    let (id, sign, heading, reason) = match &state.verdict {
        Verdict::Open => return None,
        Verdict::Reached => ("reached", sized(Icon::Check, 20), text.goal_reached(), of_success()),
        Verdict::Guaranteed => ("reached", sized(Icon::Check, 20), luck.guaranteed(), of_success()),
        Verdict::Missed => ("missed", sized(Icon::Cross, 20), text.goal_missed(), of_option?),
        Verdict::Broken(variation) => {
            let reason = [&variation.effect(locale), luck.try_another()].join(locale.pick(" ", ""));
            ("missed", sized(Icon::Cross, 20), text.goal_missed(), reason)
        }
        Verdict::Lucky(doubt) => {
            let reason = of_option
                .unwrap_or_else(|| frame.scenario.with_labels(&doubt.risk(locale), locale));
            ("lucky", die(20), doubt.heading(locale), reason)
        }
    };

    let (heading, reason) = match of_slider {
        Some((own_heading, own_reason)) => (own_heading.unwrap_or(heading), own_reason),
        None => (heading, reason),
    };
    Some(html! {<>
        <b class="caption-feedback" data-testid={id}>{ sign }{ heading }{ " " }</b>
        <span class="exercise-solved">{ with_code(frame, &reason, false) }</span>
    </>})
}

/// Renders the switch. Without words of its own, it has a hint: the exact edit once that is made, and
/// until then the one before it. `option_sources` has the result of each `option` line.
fn switch(
    frame: &Frame,
    view: &FocusView,
    option_sources: &[Option<String>],
    pressed: Option<Request>,
) -> Html {
    let (text, language) = (FocusText(frame.locale), lang(frame.locale));
    let words = |own: &Text| own.get(language).to_owned();
    let (name, [before, after]) = match frame.scenario.presentation().control() {
        Some(control) => (words(&control.name), [words(&control.before), words(&control.after)]),
        None => {
            let hints = frame.scenario.program.goals.iter().flat_map(|goal| &goal.hints);
            let hint = hints
                .rev()
                .nth(usize::from(pressed != Some(Request::Solve(true))))
                .map_or(text.scenario().to_owned(), words);
            (hint, [text.as_written(), text.with_change()].map(str::to_owned))
        }
    };
    let has_words = frame.scenario.presentation().control().is_some();
    let options = |follows_solution: bool| {
        let all = frame.scenario.presentation().options().iter().zip(option_sources).enumerate();
        all.filter(move |(_, (option, source))| {
            source.is_some() && option.follows_solution == follows_solution
        })
        .map(move |(index, (option, _))| (Request::TryOption(index), words(&option.label)))
    };
    let positions = [(Request::Solve(false), before)].into_iter().chain(options(false));
    let positions = positions.chain([(Request::Solve(true), after)]).chain(options(true));
    let buttons = positions.map(|(request, label)| {
        let id = match request {
            Request::Solve(false) => "unsolve",
            Request::Solve(true) => "solve",
            _ => "try-option",
        };
        html! {
            <button aria-pressed={(pressed == Some(request)).to_string()} onclick={view.on(request)}
                data-testid={id}>{ with_code(frame, &label, false) }</button>
        }
    });
    html! {
        <div class={classes!("exercise-switch", (!has_words).then_some("has-hint"))} role="group" aria-labelledby="exercise-setting">
            <span id="exercise-setting">{ with_code(frame, &name, false) }</span>
            <span class="segment">{ for buttons }</span>
        </div>
    }
}
