//! Playback controls: play, step, speed, auto-pause, the clock and the manual action buttons.

use crate::state::guide::GUIDED;
use std::rc::Rc;

use lockstep_sim::base::ids::Ms;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::stage::PHONE_WIDTH;
use crate::i18n::actions::DeedText;
use crate::i18n::timeline::TransportText;
use crate::i18n::{clock, number};
use crate::platform::paint::{use_painter, Timed};
use crate::state::actions::{ActionMenu, MenuKind as What};
use crate::state::clock::SPEEDS;
use crate::state::frame::Frame;
use crate::state::msg::{Msg, StepSize, StopAt};
use crate::ui::icon::{icon, Icon};
use crate::ui::select::{Choice, Select};

/// Properties of [`Transport`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct Props {
    /// The frame to render.
    pub frame: Rc<Frame>,
    /// Callback for messages to the app.
    pub on: Callback<Msg>,
}

/// The playback control bar.
#[component]
pub fn Transport(props: &Props) -> Html {
    let Props { frame, on } = props;
    let texts = TransportText(frame.locale);
    let until_ms = frame.until_ms;
    let speed = if frame.core.read().is_guided() { GUIDED } else { frame.speed };
    let slider =
        use_slider(until_ms, f64::from(frame.size.0) < PHONE_WIDTH || frame.pair.is_some());
    let oninput = use_callback(on.clone(), |event: InputEvent, on| {
        if let Ok(at_ms) = event.target_unchecked_into::<HtmlInputElement>().value().parse() {
            on.emit(Msg::Scrub(at_ms));
        }
    });
    html! {
        <div class="transport" role="group" aria-label={texts.label()}>
            <input key="slider" ref={slider} class="transport-slider" type="range" min="0" max={until_ms.to_string()} step="1"
                aria-label={texts.clock()} {oninput} />
            <Controls key="controls" playing={frame.playing} step={frame.step} {speed} stop={frame.stop} {texts} on={on.clone()} />
            <div key="clock" class="transport-clock">
                <span class="visually-hidden">{ texts.clock() }</span>
                // A spacer reserves the clock's width, so that its text is laid out independently
                // of the page.
                <span class="clock-box">
                    <span class="clock-room" aria-hidden="true">{ room(frame.now_ms) }</span>
                    <span class="clock" data-timed={Timed::Clock.value()}></span>
                </span>
                <span class="clock-event">{ texts.event(&number(i64::from(frame.event))) }</span>
            </div>
        </div>
    }
}

/// Returns the clock text with all digits set to 0, for reserving its width.
pub(crate) fn room(now_ms: Ms) -> String {
    clock(now_ms).replace(|c: char| c.is_ascii_digit(), "0")
}

/// Drives the slider that replaces the timeline in narrow layouts. While `shown`, it follows the
/// clock in every animation frame.
#[hook]
pub(crate) fn use_slider(until_ms: Ms, shown: bool) -> NodeRef {
    let node = use_node_ref();
    let painter = use_painter();
    let slider = node.clone();
    use_effect_with((until_ms, shown), move |_| {
        let until_ms = until_ms.max(1) as f64;
        let mut written = -1;
        let handle = painter.add(move |at| {
            let thousandths = (at.now_ms / until_ms * 1_000.0).round().clamp(0.0, 1_000.0) as i32;
            if let Some(slider) = (shown && written != thousandths)
                .then(|| slider.cast::<HtmlInputElement>())
                .flatten()
            {
                written = thousandths;
                slider.set_value(&at.now_ms.round().to_string());
                let done = format!("{}.{}%", thousandths / 10, thousandths % 10);
                // Setting a custom property on an inline style cannot fail.
                let _ = slider.style().set_property("--done", &done);
            }
            false
        });
        move || drop(handle)
    });
    node
}

/// The parts of a frame that the buttons depend on, so that other changes do not render them.
#[derive(Clone, PartialEq, Properties)]
struct ControlProps {
    playing: bool,
    step: StepSize,
    speed: f64,
    stop: StopAt,
    texts: TransportText,
    on: Callback<Msg>,
}

/// All controls except the clock, which the style sheet places between them.
#[component]
fn Controls(props: &ControlProps) -> Html {
    let ControlProps { playing, step, speed, stop, texts, on } = props;
    let step = *step;
    let send = |msg: Msg| {
        let on = on.clone();
        Callback::from(move |_: MouseEvent| on.emit(msg.clone()))
    };
    let (back, forward) = match step {
        StepSize::Event => (texts.back_event(), texts.forward_event()),
        StepSize::Decision => (texts.back_decision(), texts.forward_decision()),
        StepSize::Beat => (texts.back_beat(), texts.forward_beat()),
    };
    let (play_icon, play_text) =
        if *playing { (Icon::Pause, texts.pause()) } else { (Icon::Play, texts.play()) };
    let actions = DeedText(texts.0);
    let open = |what: What| Msg::Hands(Some(ActionMenu::of(what)));
    let framed = |class: &'static str, name: &'static str, sign: Icon, msg: Msg| {
        let class = classes!("icon-button", "framed", class);
        html! { <button key={name} {class} aria-label={name} title={name} onclick={send(msg)}>{ icon(sign) }</button> }
    };
    html! {<>
        { framed("transport-first", texts.first(), Icon::First, Msg::SeekEvent(0)) }
        { framed("transport-back", back, Icon::Back, Msg::StepBack(step)) }
        <button key="play" class="button primary transport-play" onclick={send(Msg::Toggle)} aria-label={play_text} data-testid="play">
            { icon(play_icon) }<span>{ play_text }</span>
        </button>
        { framed("transport-forward", forward, Icon::Forward, Msg::StepForward(step)) }
        <button key="due" class="button transport-due" onclick={send(Msg::NextDue)} aria-label={texts.next_due()} title={texts.next_due()}>
            { icon(Icon::NextDue) }<span>{ texts.next_due() }</span>
        </button>
        { steps(step, *texts, on) }
        { choice("speed-select", texts.speed(), &speeds(*texts), &Msg::SetSpeed(*speed), on) }
        <div key="stop" class="transport-stop">
            <span class="transport-label" aria-hidden="true">{ texts.stop_at() }</span>
            { choice("stop-select", texts.stop_at(), &stops(*texts), &Msg::SetStop(*stop), on) }
        </div>
        { action_button("hands-send", (actions.send(), actions.send_short()), Icon::Send, send(open(What::Send(None)))) }
        { action_button("hands-fault", (actions.fault(), actions.fault_short()), Icon::Bolt, send(open(What::Faults(None)))) }
    </>}
}

/// Renders a manual action button, with a label if there is room.
fn action_button(
    class: &'static str,
    (name, word): (&'static str, &'static str),
    sign: Icon,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! {
        <button key={class} class={classes!("button", "transport-hand", class)} aria-label={name} title={name} aria-haspopup="dialog" {onclick}>
            { icon(sign) }<span>{ word }</span>
        </button>
    }
}

/// Renders the step size control: a segmented control, or a drop-down in narrow layouts.
fn steps(step: StepSize, texts: TransportText, on: &Callback<Msg>) -> Html {
    let sizes = [
        (StepSize::Event, texts.by_event()),
        (StepSize::Decision, texts.by_decision()),
        (StepSize::Beat, texts.by_beat()),
    ];
    html! {
        <div key="step" class="transport-step">
            <span key="label" class="transport-label" id="step-by">{ texts.step_by() }</span>
            <div key="segment" class="segment" role="group" aria-labelledby="step-by">
                { for sizes.into_iter().map(|(size, text)| {
                    let on = on.clone();
                    html! {
                        <button key={text} aria-pressed={(size == step).to_string()} onclick={Callback::from(move |_: MouseEvent| on.emit(Msg::SetStep(size)))}>
                            { text }
                        </button>
                    }
                }) }
            </div>
            { choice("step-select framed", texts.step_by(), &sizes.map(|(size, text)| (Msg::SetStep(size), text.to_owned())), &Msg::SetStep(step), on) }
        </div>
    }
}

fn stops(texts: TransportText) -> [(Msg, String); 5] {
    [
        (Msg::SetStop(StopAt::FirstViolation), texts.stop_violation().to_owned()),
        (Msg::SetStop(StopAt::Beat), texts.stop_beat().to_owned()),
        (Msg::SetStop(StopAt::Bookmark), texts.stop_bookmark().to_owned()),
        (Msg::SetStop(StopAt::Selected), texts.stop_selected().to_owned()),
        (Msg::SetStop(StopAt::Never), texts.stop_never().to_owned()),
    ]
}

/// Renders a drop-down of messages, with `now` selected.
fn choice(
    class: &'static str,
    label: &'static str,
    all: &[(Msg, String)],
    now: &Msg,
    on: &Callback<Msg>,
) -> Html {
    let choices: Vec<Choice> = all
        .iter()
        .map(|(msg, text)| Choice { text: text.clone().into(), chosen: msg == now })
        .collect();
    let (all, on) = (all.iter().map(|(msg, _)| msg.clone()).collect::<Vec<_>>(), on.clone());
    let onchoose = Callback::from(move |index: usize| {
        if let Some(msg) = all.get(index) {
            on.emit(msg.clone());
        }
    });
    html! { <Select key={class} {class} {label} {choices} {onchoose} /> }
}

/// Formats a speed factor, as in `1/10`, `1/4`, `1` or `1 000`.
fn factor_text(factor: f64) -> String {
    if factor < 1.0 {
        format!("1/{}", number((1.0 / factor).round() as i64))
    } else {
        number(factor.round() as i64)
    }
}

/// Returns the choices of pacing: guided, then the fixed speeds.
fn speeds(texts: TransportText) -> Vec<(Msg, String)> {
    let fixed = SPEEDS.map(|speed| (Msg::SetSpeed(speed), texts.times(&factor_text(speed))));
    std::iter::once((Msg::SetSpeed(GUIDED), texts.guided().to_owned())).chain(fixed).collect()
}
