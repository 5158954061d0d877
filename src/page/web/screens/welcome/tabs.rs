//! The names of the scenes, and the button that pauses their tour.

use std::cell::Cell;
use std::rc::Rc;

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::ScenesText;
use crate::app::focus_view::context::Request;
use crate::app::msg::Msg;
use crate::app::msg::PlaybackMsg;
use crate::i18n::Locale;
use crate::lesson::scenes::{OUTCOME_MS, Phase, SCENES, SceneFile, Tour, Welcome};
use crate::web::context::use_focus_view;
use crate::web::screens::workbench::timeline::text::TransportText;
use crate::web::widgets::icon::{Icon, icon};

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
    use_effect_with((welcome.tour.is_on(), view.send.clone()), |(is_touring, send)| {
        let listeners = is_touring.then(|| (end_tour_on_input(send), hold_tour_on_controls(send)));
        move || drop(listeners)
    });

    let tab = |(index, file): (usize, &SceneFile)| {
        let is_current = index == welcome.scene.index;
        let is_timed = is_current && welcome.tour.is_on() && welcome.phase != Phase::Waiting;
        let time = is_timed.then(|| format!("--time:{}ms", file.real_ms + OUTCOME_MS));
        html! {
            <button class={classes!(is_timed.then_some("is-timed"))} style={time} aria-current={is_current.then_some("true")} onclick={view.on(Request::ShowScene(index))}>
                { locale.pick(file.name.0, file.name.1) }
            </button>
        }
    };

    let text = TransportText(*locale);
    let (sign, name) = if welcome.tour.is_on() || *is_playing {
        (Icon::Pause, text.pause())
    } else {
        (Icon::Play, text.play())
    };
    html! {
        <nav class={classes!("welcome-tabs", (welcome.tour == Tour::Held).then_some("is-held"))} aria-label={ScenesText(*locale).scenes()}>
            { for SCENES.iter().enumerate().map(tab) }
            <button class="welcome-play" aria-label={name} title={name} onclick={on.reform(|_| Msg::Playback(PlaybackMsg::Toggle))}>{ icon(sign) }</button>
        </nav>
    }
}

/// Ends the tour at any input, except for those that pause it.
fn end_tour_on_input(send: &Callback<Request>) -> Option<[EventListener; 2]> {
    let window = web_sys::window()?;
    Some(["pointerdown", "keydown"].map(|name| {
        let send = send.clone();
        EventListener::new(&window, name, move |event| {
            let is_on_button = is_on(event, ".welcome-play");
            let is_space = event.dyn_ref::<KeyboardEvent>().is_some_and(|key| key.key() == " ");

            if !is_on_button && !is_space {
                send.emit(Request::EndTour);
            }
        })
    }))
}

/// Holds the tour from the pointer's move onto a control until it leaves. A control that appears under
/// a resting pointer holds nothing.
fn hold_tour_on_controls(send: &Callback<Request>) -> Option<[EventListener; 2]> {
    let page = web_sys::window()?.document()?.document_element()?;
    let was_held = Rc::new(Cell::new(false));

    Some(["pointermove", "pointerleave"].map(|name| {
        let send = send.clone();
        let was_held = Rc::clone(&was_held);
        EventListener::new(&page, name, move |event| {
            let is_held = is_on(event, "a, button:not(.welcome-play), .welcome-control");
            if was_held.replace(is_held) != is_held {
                send.emit(Request::HoldTour(is_held));
            }
        })
    }))
}

fn is_on(event: &Event, selector: &str) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    target.and_then(|element| element.closest(selector).ok()?).is_some()
}
