//! Playback controls of the embedded player.

use std::rc::Rc;

use web_sys::{Document, HtmlInputElement};
use yew::prelude::*;

use crate::app::focus_view::context::Request;
use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::PlaybackMsg;
use crate::base::time_axis::TimeAxis;
use crate::player::StepSize;
use crate::web::context::use_focus_view;
use crate::web::platform::paint::Timed;
use crate::web::screens::embed::text::EmbedText;
use crate::web::screens::workbench::timeline::text::TransportText;
use crate::web::widgets::icon::{Icon, icon};
use crate::web::widgets::shell_text::Shell;
use crate::web::widgets::time_slider::{room, use_slider};

#[derive(Clone, Debug, PartialEq, Properties)]
pub(super) struct Props {
    pub frame: Rc<Frame>,
    pub on: Callback<Msg>,
}

/// Back, play, forward, the time slider, the clock and full screen. The buttons move by lesson
/// step, or by decision in a scenario without steps.
#[component]
pub(super) fn Controls(props: &Props) -> Html {
    let Props { frame, on } = props;
    let (texts, steps) = (TransportText(frame.locale), frame.scenario.program.steps.len());
    let slider = use_slider(TimeAxis::linear(frame.until_ms));
    let oninput = on.filter_reform(|event: InputEvent| {
        event
            .target_unchecked_into::<HtmlInputElement>()
            .value()
            .parse()
            .ok()
            .map(|value| Msg::Playback(PlaybackMsg::Scrub(value)))
    });
    let oninput = move |event| {
        oninput.emit(event);
    };
    let (size, back, forward) = match steps {
        0 => (StepSize::Decision, texts.back_decision(), texts.forward_decision()),
        _ => (StepSize::LessonStep, texts.back_step(), texts.forward_step()),
    };
    let (play_icon, play) =
        if frame.playing { (Icon::Pause, texts.pause()) } else { (Icon::Play, texts.play()) };
    let view = use_focus_view();
    let emit = |msg: Msg| on.reform(move |_: MouseEvent| msg.clone());
    let onward = if steps > 0 {
        view.on(Request::NextStep)
    } else {
        emit(Msg::Playback(PlaybackMsg::StepForward(size)))
    };
    let button = |class: &'static str,
                  name: &'static str,
                  sign: Icon,
                  onclick: Callback<MouseEvent>| {
        html! { <button {class} aria-label={name} title={name} {onclick}>{ icon(sign) }</button> }
    };
    html! {
        <footer class="embed-controls">
            { button("icon-button framed", back, Icon::Back, emit(Msg::Playback(PlaybackMsg::StepBack(size)))) }
            { button("button primary", play, play_icon, emit(Msg::Playback(PlaybackMsg::Toggle))) }
            { button("icon-button framed", forward, Icon::Forward, onward) }
            <input ref={slider} class="transport-slider" type="range" min="0" max={frame.until_ms.to_string()} step="1"
                aria-label={texts.clock()} {oninput} />
            <span class="embed-step">{ frame.step.map(|step| Shell(frame.locale).step_of(step + 1, steps)) }</span>
            <span class="clock-box">
                <span class="clock-room" aria-hidden="true">{ room(frame.now_ms) }</span>
                <span class="clock" data-timed={Timed::Clock.value()}></span>
            </span>
            { full_screen_button(EmbedText(frame.locale).full_screen()) }
        </footer>
    }
}

/// Renders the full-screen button if the host page allows full screen.
fn full_screen_button(name: &'static str) -> Option<Html> {
    let document = web_sys::window()?.document().filter(Document::fullscreen_enabled)?;
    let onclick = move |_: MouseEvent| match document.fullscreen_element() {
        Some(_) => document.exit_fullscreen(),
        // If the browser refuses, the player keeps its size.
        None => drop(document.document_element().map(|root| root.request_fullscreen())),
    };
    Some(html! {
        <button class="icon-button" aria-label={name} title={name} {onclick}>
            <svg class="icon" width="16" height="16" viewBox="0 0 16 16" aria-hidden="true" focusable="false">
                <path class="icon-line" d="M2.8 6V2.8H6M10 2.8h3.2V6M13.2 10v3.2H10M6 13.2H2.8V10" />
            </svg>
        </button>
    })
}
