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
use crate::ui::icon::{sized, Icon};
use crate::ui::prose::with_code;
use crate::ui::storage::use_record_solved;
use crate::ui::workbench::panel::goals_reached;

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
    let is_open = |source: &Option<String>| source.as_deref() == Some(&**frame.text());
    let tried = option_sources.iter().position(is_open);
    let is_changed = lesson.as_ref() != Some(frame.text());
    let goal = frame.scenario.program.goals.first();
    let is_at_rest = is_changed && !view.is_moving;
    let is_reached = is_at_rest && goals_reached(frame);
    use_record_solved(frame, is_reached);
    let Some(goal) = goal else { return html! { <p></p> } };
    let has_ended = is_at_rest && frame.now_ms >= frame.until_ms;
    let own_caption = tried.and_then(|index| Some(&presentation.options().get(index)?.caption));
    let verdict = |sign, words: &'static str, id: &'static str, caption: &Text| {
        html! {<>
            <b class="caption-feedback" data-testid={id}>{ sized(sign, 20) }{ words }{ " " }</b>
            <span class="exercise-solved">{ with_code(frame, caption.get(language), false) }</span>
        </>}
    };
    let heading = if is_reached {
        let caption = own_caption.or(presentation.solved().filter(|_| is_open(&solved)));
        verdict(Icon::Check, text.goal_reached(), "reached", caption.unwrap_or(&goal.text))
    } else if let Some(caption) = own_caption.filter(|_| has_ended) {
        verdict(Icon::Cross, text.goal_missed(), "missed", caption)
    } else {
        with_code(frame, &text.goal(goal.text.get(language)), false)
    };
    let pressed = match tried {
        Some(index) => Some(Request::TryOption(index)),
        None if is_changed => is_open(&solved).then_some(Request::Solve(true)),
        None => Some(Request::Solve(false)),
    };
    let changed = is_changed.then(|| frame.text().clone());
    html! {<>
        <h2 class="caption-heading">{ heading }</h2>
        <div class="exercise">
            { solved.is_some().then(|| switch(frame, &view, &option_sources, pressed)) }
            <BeforeAfter frame={frame.clone()} {changed} shows_after={has_ended} />
        </div>
    </>}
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
