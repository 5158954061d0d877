//! The exercise in the caption area: its goal, the switch that solves it, and the processed order
//! before and after.

use std::rc::Rc;

use lockstep_scenario::{load, solution, solution_with, Lang, Part, Text};
use lockstep_sim::base::ids::Ms;
use yew::prelude::*;

use crate::diagram::contrast::{Contrast, Outcome, Outcomes};
use crate::i18n::focus_view::FocusText;
use crate::i18n::span;
use crate::state::focus_view::{use_focus_view, FocusView, Request};
use crate::state::frame::Frame;
use crate::state::lesson::scenario::lang;
use crate::state::message::MessageState;
use crate::ui::icon::{sized, Icon};
use crate::ui::labels;
use crate::ui::prose::{label_hue, with_code};
use crate::ui::storage::use_record_solved;
use crate::ui::token::{Face, Hue};
use crate::ui::workbench::panel::goals_reached;

const TOKEN_SIZE: (f64, f64) = (44.0, 32.0);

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
    // Until the learner changes something, the solution decides which part is worth showing.
    let other: Option<Rc<str>> =
        if is_changed { Some(frame.text().clone()) } else { solved.as_deref().map(Rc::from) };
    let goal = frame.scenario.program.goals.first();
    let contrast = use_memo((lesson, other), |(lesson, other)| {
        let mut steps = frame.scenario.program.beats.iter();
        let is_merged = steps.any(|step| presentation.part(step.line, Part::Repeats) == Some(true));
        let outcomes = |source: &Option<Rc<str>>| {
            let outcomes = Outcomes::of(&load(source.as_ref()?).ok()?);
            Some(if is_merged { outcomes.merged() } else { outcomes })
        };
        let mut words = labels::pieces(goal?.text.get(Lang::En));
        let series = words.find_map(|(word, _)| Some(labels::split(word)?.0));
        Contrast::of(&outcomes(lesson)?, &outcomes(other)?, series)
    });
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
    // An option may differ from the solution only later, which its caption says.
    let rows = contrast.as_ref().as_ref().filter(|_| tried.is_none()).map(|contrast| {
        let time = |index: usize| contrast.times.map(|times| times[index]);
        html! {<>
            { row(frame, text.before(), [contrast.is_excerpt, contrast.continues[0]], Some((&contrast.before, time(0)))) }
            { row(frame, text.after(), [contrast.is_excerpt, contrast.continues[1]], has_ended.then(|| (&contrast.after[..], time(1)))) }
        </>}
    });
    html! {<>
        <h2 class="caption-heading">{ heading }</h2>
        <div class="exercise">
            { solved.is_some().then(|| switch(frame, &view, &option_sources, pressed)) }
            <dl class="exercise-orders">{ rows }</dl>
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

/// Renders the outcomes of one run, or a placeholder while they are unknown. `is_cut` says whether
/// there are more before and after them.
fn row(
    frame: &Frame,
    name: &'static str,
    is_cut: [bool; 2],
    known: Option<(&[Outcome], Option<Ms>)>,
) -> Html {
    let outcome = |outcome: &Outcome| {
        let state = MessageState::from(outcome.mark);
        let hue = label_hue(frame, &outcome.label).unwrap_or(Hue::NONE);
        let name = format!("{} {}", outcome.label, state.words(frame.locale)[0]);
        html! {
            <span role="img" aria-label={name.clone()} title={name}>{ Face::new(&outcome.label, hue, state).standalone(TOKEN_SIZE) }</span>
        }
    };
    let content = match known {
        None => html! { <span class="exercise-unknown">{ "?" }</span> },
        Some(([], _)) => html! { <i>{ FocusText(frame.locale).nothing_processed() }</i> },
        Some((outcomes, at_ms)) => html! {<>
            { is_cut[0].then(|| html! { <i>{ "…" }</i> }) }
            { for outcomes.iter().map(outcome) }
            { (is_cut[1] && at_ms.is_none()).then(|| html! { <i>{ "…" }</i> }) }
            { at_ms.map(|at_ms| html! { <i>{ span(at_ms) }</i> }) }
        </>},
    };
    html! { <><dt>{ name }</dt><dd>{ content }</dd></> }
}
