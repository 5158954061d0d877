//! The picture of a slide in the notes window.

use std::rc::Rc;

use lockstep_scenario::Text;
use yew::prelude::*;

use super::card::{Card, Content};
use super::drawing::draw_then;
use super::still::Still;
use crate::i18n::Locale;
use crate::lesson::choices::shown_choices;
use crate::lesson::scenario::lang;
use crate::lesson::slides::SlideKind;
use crate::teaching::position::Position;
use crate::web::screens::workbench::panel::prose;
use crate::web::widgets::token::Patterns;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub position: Rc<Position>,
    pub locale: Locale,
}

#[component]
pub(super) fn Preview(Props { position, locale }: &Props) -> Html {
    let card = Content::of(position, *locale);
    let wanted = card.is_none().then(|| (position.drawn(), *locale));
    let drawn = use_state(|| None);
    {
        let drawn = drawn.setter();
        use_effect_with(wanted.clone(), move |wanted| {
            let task = wanted.clone().map(|((scenario, slide), locale)| {
                let wanted = wanted.clone();
                draw_then(scenario, slide, locale, move |drawing| {
                    drawn.set(Some((wanted, drawing)))
                })
            });
            move || drop(task)
        });
    }
    // An outdated drawing is removed at once, so the next one gets a new `Still`.
    let drawing = (*drawn).clone().filter(|(of, _)| *of == wanted).map(|(_, drawing)| drawing);
    let choices = match position.kind() {
        SlideKind::Question(index) | SlideKind::Answer(index) => {
            shown_choices(&position.scenario, index)
        }
        _ => Vec::new(),
    };
    let is_revealed = matches!(position.kind(), SlideKind::Answer(_));
    let say = |text: &Text| prose(text.get(lang(*locale)));
    html! {
        <div class="slide-preview">
            if let Some(card) = card { <Card ..card /> } else {
                <Patterns />
                <div class="preview-diagram">if let Some(drawing) = drawing { <Still {drawing} /> }</div>
                <div class="preview-caption">
                    { for caption(position).into_iter().map(|text| html! { <p>{ say(text) }</p> }) }
                    <ul>
                        { for choices.iter().map(|(_, choice)| html! {
                            <li class={classes!((is_revealed && choice.right).then_some("is-right"))}>{ say(&choice.text) }</li>
                        }) }
                    </ul>
                </div>
            }
        </div>
    }
}

/// Returns the caption that the audience sees below a slide's diagram.
pub(super) fn caption(position: &Position) -> Vec<&Text> {
    let program = &position.scenario.program;
    let goals = || program.goals.iter().map(|goal| &goal.text).collect();
    match position.kind() {
        SlideKind::Step(index) => vec![&program.steps[index].text],
        SlideKind::Question(index) | SlideKind::Answer(index) => {
            vec![&program.asks[index].question]
        }
        SlideKind::Goals => goals(),
        SlideKind::Fix if position.awaits_fix => goals(),
        SlideKind::Fix => position.scenario.presentation().solved().map_or_else(goals, |t| vec![t]),
        SlideKind::Intro | SlideKind::Outcome | SlideKind::Takeaway => Vec::new(),
    }
}
