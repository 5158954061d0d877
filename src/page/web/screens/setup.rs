//! Controls outside the panel: the Setup button, the end of the run and the redo key.

use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
use lockstep_scenario::{RUN_EXTENSION_MS, extend_run};
use wasm_bindgen::JsCast;
use yew::prelude::*;

use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::PlaybackMsg;
use crate::app::setup::context::Request;
use crate::i18n::setup::SetupText;
use crate::i18n::{Locale, span};
use crate::web::context::use_focus_view;
use crate::web::context::use_setup;
use crate::web::widgets::focus;
use crate::web::widgets::icon::{Icon, sized};
use crate::web::widgets::keys::is_typing;

#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct SetupButtonProps {
    pub class: &'static str,
    pub label: &'static str,
    /// Called before the form opens.
    #[prop_or_default]
    pub onopen: Callback<()>,
}

/// A button that opens the Setup form and moves the focus to it.
#[component]
pub(crate) fn SetupButton(props: &SetupButtonProps) -> Html {
    let (send, onopen) = (use_setup().send, props.onopen.clone());
    let text = SetupText(use_context::<Locale>().unwrap_or_default());
    let onclick = move |_: MouseEvent| {
        onopen.emit(());
        send.emit(Request::ShowSetup);
        focus::when_drawn("#panel-body");
    };
    html! {
        <button type="button" class={classes!("button", props.class)} title={text.setup_hint()} {onclick}>
            <svg class="icon" width="16" height="16" viewBox="0 0 16 16" aria-hidden="true" focusable="false">
                <path class="icon-line" d="M2.4 4.6h11.2M2.4 11.4h11.2M5.6 2.4v4.4M10.4 9.2v4.4" />
            </svg>
            { props.label }
        </button>
    }
}

#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct Props {
    pub frame: Rc<Frame>,
    pub on: Callback<Msg>,
}

/// The offer to keep running at the end of a run, where no caption leads on.
#[component]
pub(crate) fn RunEnd(props: &Props) -> Html {
    let Props { frame, on } = props;
    let (text, send) = (SetupText(frame.locale), use_setup().send);
    use_redo_key(&send);
    let is_plain = !frame.presenting && frame.notice.is_none() && frame.pair.is_none();
    let view = use_focus_view();
    let can_continue = view.is_playground || view.is_workbench && !view.stop.is_closing();
    let has_ended = is_plain && can_continue && !frame.playing && frame.now_ms >= frame.until_ms;
    let keep_running = {
        let (frame, on) = (frame.clone(), on.clone());
        move |_: MouseEvent| {
            if let Ok(longer) = extend_run(frame.text(), frame.until_ms + RUN_EXTENSION_MS) {
                send.emit(Request::Continue(longer.into()));
                on.emit(Msg::Playback(PlaybackMsg::Play));
            }
        }
    };
    html! {
        <div class="stage-tools" role="status">
            if has_ended {
                <div class="run-end" data-testid="run-end">
                    <span>{ text.ended(&span(frame.until_ms)) }</span>
                    <button class="button small" onclick={keep_running}>{ sized(Icon::Play, 14) }{ text.keep_running() }</button>
                </div>
            }
        </div>
    }
}

/// Redoes on Ctrl+Shift+Z and Ctrl+Y, except in text fields, which have their own history.
#[hook]
fn use_redo_key(send: &Callback<Request>) {
    use_effect_with(send.clone(), |send| {
        let send = send.clone();
        let listener = web_sys::window().map(|window| {
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&window, "keydown", options, move |event| {
                let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
                let is_redo = match &*event.key().to_ascii_lowercase() {
                    "z" => event.shift_key() && (event.ctrl_key() || event.meta_key()),
                    "y" => event.ctrl_key(),
                    _ => false,
                };
                if is_redo && !is_typing(event) {
                    event.prevent_default();
                    send.emit(Request::Redo);
                }
            })
        });
        move || drop(listener)
    });
}
