//! The picture of the step that is being edited.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use yew::prelude::*;

use crate::i18n::Locale;
use crate::lesson::scenario::Scenario;
use crate::lesson::slides::{Slide, SlideKind};
use crate::web::screens::presenter::Still;
use crate::web::screens::presenter::drawing::{Drawing, Task, draw_then};

/// Drawing replays the run, so it waits for a pause in the typing.
const TYPING_PAUSE_MS: u32 = 200;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    /// A scenario whose first step is drawn.
    pub source: AttrValue,
    pub name: AttrValue,
    pub locale: Locale,
}

#[component]
pub(super) fn StepPreview(Props { source, name, locale }: &Props) -> Html {
    let task = use_mut_ref(Task::default);
    let drawn = use_state(|| None::<(AttrValue, AttrValue, Drawing)>);

    let (set_drawn, locale) = (drawn.setter(), *locale);
    use_effect_with((source.clone(), name.clone()), move |wanted| {
        let (source, name) = wanted.clone();
        let timeout = Timeout::new(TYPING_PAUSE_MS, move || {
            let Ok(scenario) = Scenario::read("", &source) else { return set_drawn.set(None) };
            let Some(step) = scenario.program.steps.first() else { return };
            let slide = Slide { kind: SlideKind::Step(0), at_ms: step.at_ms };
            let done = move |drawing| set_drawn.set(Some((source, name, drawing)));
            task.replace(draw_then(Rc::new(scenario), slide, locale, done));
        });
        move || drop(timeout)
    });

    html! {
        <figure class="lesson-preview" aria-hidden="true">
            if let Some((source, name, drawing)) = (*drawn).clone() {
                <Still key={source.as_str()} {drawing} />
                <figcaption key="name" class="small muted">{ name }</figcaption>
            }
        </figure>
    }
}
