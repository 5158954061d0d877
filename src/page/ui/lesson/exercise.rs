//! The exercise in the caption area: its goal, the switch that solves it, and the processed order
//! before and after.

use std::rc::Rc;

use lockstep_scenario::{solution, solution_with, Text};
use yew::prelude::*;

use super::before_after::BeforeAfter;
use crate::i18n::focus_view::FocusText;
use crate::state::focus_view::{use_focus_view, FocusView, Request};
use crate::state::frame::Frame;
use crate::state::lesson::scenario::lang;
use crate::state::lesson::verdict::{Choice, ExerciseState, Verdict};
use crate::state::luck::LuckText;
use crate::ui::icon::{die, sized, Icon};
use crate::ui::prose::with_code;
use crate::ui::storage::use_record_solved;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub frame: Rc<Frame>,
}

#[component]
pub(crate) fn Exercise(Props { frame }: &Props) -> Html {
    let (view, text, language) = (use_focus_view(), FocusText(frame.locale), lang(frame.locale));
    let lesson = view.original.clone();
    let solved = use_memo(lesson.clone(), |lesson| solution(lesson.as_ref()?));
    let presentation = frame.scenario.presentation();
    let option_sources = use_memo(lesson.clone(), |lesson| {
        let options = presentation.options().iter();
        Vec::from_iter(options.map(|option| solution_with(lesson.as_ref()?, &option.replacement)))
    });
    let state = &view.exercise;
    use_record_solved(frame, state.verdict.is_solved());
    let Some(goal) = frame.scenario.program.goals.first() else { return html! { <p></p> } };

    let is_changed = lesson.as_ref() != Some(frame.text());
    let has_ended = is_changed && !view.is_moving && frame.now_ms >= frame.until_ms;
    let heading = verdict(frame, state, &goal.text)
        .unwrap_or_else(|| with_code(frame, &text.goal(goal.text.get(language)), false));
    let pressed = match state.choice {
        _ if !is_changed => Some(Request::Solve(false)),
        Some(Choice::Solution) => Some(Request::Solve(true)),
        Some(Choice::Option(index)) => Some(Request::TryOption(index)),
        None => None,
    };
    let changed = is_changed.then(|| frame.text().clone());
    let varied = state
        .varied
        .as_ref()
        .filter(|_| state.verdict != Verdict::Missed)
        .map(|(variation, plain)| (variation.name(frame.locale), Rc::clone(plain)));

    html! {<>
        <h2 class="caption-heading">{ heading }</h2>
        <div class="exercise">
            { solved.is_some().then(|| switch(frame, &view, &option_sources, pressed)) }
            <BeforeAfter frame={frame.clone()} {changed} {varied} shows_after={has_ended} />
        </div>
    </>}
}

/// Renders the verdict with its reason; `None` while the goal is all there is to say.
fn verdict(frame: &Frame, state: &ExerciseState, goal: &Text) -> Option<Html> {
    let locale = frame.locale;
    let text = FocusText(locale);
    let luck = LuckText(locale);
    let presentation = frame.scenario.presentation();

    let words = |own: &Text| own.get(lang(locale)).to_owned();
    let of_option = match state.choice {
        Some(Choice::Option(index)) => {
            presentation.options().get(index).map(|one| words(&one.caption))
        }
        _ => None,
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
