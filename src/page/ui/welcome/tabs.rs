//! The names of the scenes, and the button that pauses their tour.

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::ScenesText;
use crate::i18n::timeline::TransportText;
use crate::i18n::Locale;
use crate::state::focus_view::{use_focus_view, Request};
use crate::state::lesson::scenes::{Phase, SceneFile, Welcome, SCENES};
use crate::state::msg::Msg;
use crate::ui::icon::{icon, Icon};

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub welcome: Welcome,
    pub is_playing: bool,
    pub locale: Locale,
    pub on: Callback<Msg>,
}

#[component]
pub(super) fn Tabs(Props { welcome, is_playing, locale, on }: &Props) -> Html {
    let view = use_focus_view();
    use_effect_with((welcome.is_touring, view.send.clone()), |(is_touring, send)| {
        let listeners = is_touring.then(|| end_tour_on_input(send));
        move || drop(listeners)
    });

    let tab = |(index, file): (usize, &SceneFile)| {
        let is_current = index == welcome.scene.index;
        let is_timed = is_current && welcome.is_touring && welcome.phase != Phase::Waiting;
        html! {
            <button class={classes!(is_timed.then_some("is-timed"))} aria-current={is_current.then_some("true")} onclick={view.on(Request::ShowScene(index))}>
                { locale.pick(file.name.0, file.name.1) }
            </button>
        }
    };

    let text = TransportText(*locale);
    let (sign, name) = if welcome.is_touring || *is_playing {
        (Icon::Pause, text.pause())
    } else {
        (Icon::Play, text.play())
    };
    html! {
        <nav class="welcome-tabs" aria-label={ScenesText(*locale).scenes()}>
            { for SCENES.iter().enumerate().map(tab) }
            <button class="welcome-play" aria-label={name} title={name} onclick={on.reform(|_| Msg::Toggle)}>{ icon(sign) }</button>
        </nav>
    }
}

/// Ends the tour at any input, except for those that pause it.
fn end_tour_on_input(send: &Callback<Request>) -> Option<[EventListener; 2]> {
    let window = web_sys::window()?;
    Some(["pointerdown", "keydown"].map(|name| {
        let send = send.clone();
        EventListener::new(&window, name, move |event| {
            let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
            let is_on_button = target.and_then(|one| one.closest(".welcome-play").ok()?).is_some();
            let is_space = event.dyn_ref::<KeyboardEvent>().is_some_and(|key| key.key() == " ");

            if !is_on_button && !is_space {
                send.emit(Request::EndTour);
            }
        })
    }))
}
