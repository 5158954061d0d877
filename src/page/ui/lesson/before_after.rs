//! The processed order of a lesson before and after a change.

use std::rc::Rc;

use lockstep_scenario::{load, solution, Lang, Part};
use lockstep_sim::base::ids::Ms;
use yew::prelude::*;

use crate::diagram::contrast::{Contrast, Outcome, Outcomes};
use crate::i18n::focus_view::FocusText;
use crate::i18n::span;
use crate::state::focus_view::use_focus_view;
use crate::state::frame::Frame;
use crate::state::lesson::scenario::Scenario;
use crate::state::luck::LuckText;
use crate::ui::labels;
use crate::ui::prose::label_hue;
use crate::ui::token::{Face, Hue};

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
    let sources = (use_focus_view().original, plain, changed.clone());
    let contrast = use_memo(sources, |(lesson, plain, changed)| {
        contrast(&frame.scenario, lesson.as_deref()?, plain.as_deref(), changed.as_deref())
    });

    let names = match varied {
        Some((name, _)) => [LuckText(frame.locale).first_run(), name],
        None => [text.before(), text.after()],
    };
    let rows = contrast.as_ref().as_ref().map(|contrast| {
        let time = |index: usize| contrast.times.map(|times| times[index]);
        html! {<>
            { row(frame, names[0], [contrast.is_excerpt, contrast.continues[0]], Some((&contrast.before, time(0)))) }
            { row(frame, names[1], [contrast.is_excerpt, contrast.continues[1]], shows_after.then(|| (&contrast.after[..], time(1)))) }
        </>}
    });
    html! { <dl class="exercise-orders">{ rows }</dl> }
}

/// Contrasts a change with the lesson or, under a variation, with its own `plain` run.
fn contrast(
    scenario: &Scenario,
    lesson: &str,
    plain: Option<&str>,
    changed: Option<&str>,
) -> Option<Contrast> {
    let program = &scenario.program;
    let shows_repeats = |line| scenario.presentation().part(line, Part::Repeats) == Some(true);
    let is_merged = program.beats.iter().any(|step| shows_repeats(step.line));
    let outcomes = |source: &str| {
        let outcomes = Outcomes::of(&load(source).ok()?);
        Some(if is_merged { outcomes.merged() } else { outcomes })
    };

    let mut words = labels::pieces(program.goals.first()?.text.get(Lang::En));
    let series = words.find_map(|(word, _)| Some(labels::split(word)?.0));
    let before = outcomes(lesson)?;
    let of_solution = || Contrast::of(&before, &outcomes(&solution(lesson)?)?, series);

    // If a change has no effect, the solution decides which part is worth showing.
    let Some(changed) = changed else { return of_solution() };
    let after = outcomes(changed)?;
    if let Some(plain) = plain {
        // A choice that survives has the same order twice. Its times are not the point.
        let plain = outcomes(plain)?;
        let differing = Contrast::of(&plain, &after, series).filter(|own| own.times.is_none());
        return differing
            .or_else(|| Contrast::of(&after, &before, series).map(Contrast::unchanged));
    }

    let is_same = after.has_rows_of(&before);
    Contrast::of(&before, &after, series)
        .or_else(|| of_solution().filter(|_| is_same).map(Contrast::unchanged))
}

/// Renders the outcomes of one run, or a placeholder while they are unknown. `is_cut` says whether
/// there are more before and after them.
fn row(
    frame: &Frame,
    name: &str,
    is_cut: [bool; 2],
    known: Option<(&[Outcome], Option<Ms>)>,
) -> Html {
    let outcome = |outcome: &Outcome| {
        let state = outcome.state;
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
    html! { <><dt>{ name.to_owned() }</dt><dd>{ content }</dd></> }
}
