//! A lesson before and after a change: the processed order, or the wait that it is about.

use std::rc::Rc;

use lockstep_scenario::{Lang, Part, load, solution};
use lockstep_sim::base::ids::Ms;
use yew::prelude::*;

use super::wait_bars::wait_bars;
use crate::app::frame::Frame;
use crate::base::message::MessageState;
use crate::diagram::contrast::{Contrast, Outcome, Outcomes};
use crate::diagram::waits::Waits;
use crate::i18n::focus_view::FocusText;
use crate::i18n::span;
use crate::lesson::luck::LuckText;
use crate::lesson::scenario::Scenario;
use crate::web::context::use_focus_view;
use crate::web::widgets::labels;
use crate::web::widgets::prose::label_hue;
use crate::web::widgets::token::{Face, Hue};

const TOKEN_SIZE: (f64, f64) = (44.0, 32.0);

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub frame: Rc<Frame>,
    /// The changed source. Without one, the change is the solution of the exercise.
    pub changed: Option<Rc<str>>,
    /// The name of the variation that `changed` has, and that source without it.
    #[prop_or_default]
    pub varied: Option<(String, Rc<str>)>,
    pub shows_after: bool,
}

#[component]
pub(super) fn BeforeAfter(Props { frame, changed, varied, shows_after }: &Props) -> Html {
    let text = FocusText(frame.locale);
    let plain = varied.as_ref().map(|(_, plain)| Rc::clone(plain));
    let lesson = use_focus_view().state.original;
    let runs = use_memo(lesson.clone(), |lesson| LessonRuns::of(&frame.scenario, lesson));
    let comparison = use_memo((lesson, plain, changed.clone()), |(_, plain, changed)| {
        compare(&frame.scenario, runs.as_ref().as_ref()?, plain.as_deref(), changed.as_deref())
    });
    let contrast = match &*comparison {
        Some(Comparison::Waits(waits)) => return wait_bars(frame, waits, *shows_after),
        Some(Comparison::Order(contrast)) => Some(contrast),
        None => None,
    };

    let names = match varied {
        Some((name, _)) => [LuckText(frame.locale).first_run(), name],
        None => [text.before(), text.after()],
    };
    let rows = contrast.map(|contrast| {
        let time = |index: usize| contrast.times.map(|times| times[index]);
        html! {<>
            { row(frame, names[0], [contrast.is_excerpt, contrast.continues[0]], Some((&contrast.before, time(0)))) }
            { row(frame, names[1], [contrast.is_excerpt, contrast.continues[1]], shows_after.then(|| (&contrast.after[..], time(1)))) }
        </>}
    });
    html! { <dl class="exercise-orders">{ rows }</dl> }
}

enum Comparison {
    Waits(Waits),
    Order(Contrast),
}

/// The runs that are the same for every change.
struct LessonRuns {
    before: Outcomes,
    solved: Option<Outcomes>,
}

impl LessonRuns {
    fn of(scenario: &Scenario, lesson: &str) -> Option<Self> {
        let before = outcomes(scenario, lesson)?;
        let solved = solution(lesson).and_then(|source| outcomes(scenario, &source));
        Some(Self { before, solved })
    }
}

fn outcomes(scenario: &Scenario, source: &str) -> Option<Outcomes> {
    let shows_repeats = |line| scenario.presentation().part(line, Part::Repeats) == Some(true);
    let is_merged = scenario.program.steps.iter().any(|step| shows_repeats(step.line));

    let outcomes = Outcomes::of(&load(source).ok()?);
    Some(if is_merged { outcomes.merged() } else { outcomes })
}

/// Compares a change with the lesson or, under a variation, with its own `plain` run.
fn compare(
    scenario: &Scenario,
    LessonRuns { before, solved }: &LessonRuns,
    plain: Option<&str>,
    changed: Option<&str>,
) -> Option<Comparison> {
    let goal = scenario.program.goals.first()?;
    let mut words = labels::pieces(goal.text.get(Lang::En));
    let series = words.find_map(|(word, _)| Some(labels::split(word)?.0));
    let solved = solved.as_ref();
    let after = match changed {
        Some(changed) => outcomes(scenario, changed)?,
        None => solved?.clone(),
    };

    if let Some(plain) = plain {
        // A choice that survives has the same order twice. Its times are not the point.
        let plain = outcomes(scenario, plain)?;
        let differing = Contrast::of(&plain, &after, series).filter(|own| own.times.is_none());
        let unchanged = || Contrast::of(&after, before, series).map(Contrast::unchanged);
        return differing.or_else(unchanged).map(Comparison::Order);
    }

    let waits = solved.and_then(|solved| Waits::of(&goal.when, [before, solved, &after]));
    if let Some(waits) = waits {
        return Some(Comparison::Waits(waits));
    }

    // If a change has no effect on the order, the solution decides which part is worth showing.
    let solved = solved.filter(|_| after.has_rows_of(before));
    let of_solution = solved.and_then(|solved| Contrast::of(before, solved, series));
    let is_about_order = of_solution.as_ref().is_some_and(|one| one.times.is_none());

    let own = Contrast::of(before, &after, series);
    let own = own.filter(|own| own.times.is_none() || !is_about_order);
    own.or(of_solution.map(Contrast::unchanged)).map(Comparison::Order)
}

pub(super) fn token(frame: &Frame, label: &str, state: MessageState) -> Html {
    let hue = label_hue(frame, label).unwrap_or(Hue::NONE);
    let name = format!("{label} {}", state.words(frame.locale)[0]);
    html! {
        <span role="img" aria-label={name.clone()} title={name}>{ Face::new(label, hue, state).standalone(TOKEN_SIZE) }</span>
    }
}

/// Renders the outcomes of one run, or a placeholder while they are unknown. `is_cut` says whether
/// there are more before and after them.
fn row(
    frame: &Frame,
    name: &str,
    is_cut: [bool; 2],
    known: Option<(&[Outcome], Option<Ms>)>,
) -> Html {
    let outcome = |outcome: &Outcome| token(frame, &outcome.label, outcome.state);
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
    html! { <><dt>{ name.to_owned() }</dt><dd>{ content }</dd></> }
}
