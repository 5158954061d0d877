//! [`ComparisonView`]: one diagram per run, with the summary of differences below.

use std::rc::Rc;

use lockstep_view::compare::Side;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::summary::Summary;
use super::{sign, titles};
use crate::app::comparison::frame::ComparisonFrame;
use crate::app::frame::Frame;
use crate::app::msg::CompareMsg;
use crate::app::msg::Msg;
use crate::i18n::compare::CompareText;
use crate::lesson::stops::Stop;
use crate::web::diagram::Diagram;
use crate::web::screens::workbench::panel::prose;
use crate::web::screens::workbench::verdicts::checked;
use crate::web::widgets::last_event::last_sentence;
use crate::web::widgets::lazy;

/// Properties of [`ComparisonView`].
#[derive(Clone, Debug, Properties)]
pub(crate) struct Props {
    /// Current frame of the first run, which includes the second; used for the diagrams.
    pub frame: Rc<Frame>,
    /// Throttled frame used for text; it may lag during playback.
    pub calm: Rc<Frame>,
    /// The second run and the comparison results.
    pub pair: Rc<ComparisonFrame>,
    /// Callback for application messages.
    pub on: Callback<Msg>,
    /// Callback for messages to the second run.
    pub on_second: Callback<Msg>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        // `pair` is part of the frame, so it needs no comparison.
        self.frame == other.frame && self.calm == other.calm
    }
}

/// Two runs side by side.
#[component]
pub(crate) fn ComparisonView(props: &Props) -> Html {
    let Props { frame, calm: throttled, pair, on, on_second } = props;
    // A program may mount the view without the app.
    lazy::install();

    let moving = frame.pair.as_ref().unwrap_or(pair);
    let texts = CompareText(frame.locale);
    let titles = titles(frame, pair);
    let onscroll = use_callback((), |event: Event, ()| scroll_both(&event));
    let first = use_fit();
    let second = use_fit();
    let fits = [first, second];
    let needs_rows = fits.iter().any(|(fits_tiles, _)| !fits_tiles);

    let run = |side: Side, title: &str| {
        let (frame, throttled, on) = match side {
            Side::First => (frame, throttled, on),
            Side::Second => (&moving.second, &pair.second, on_second),
        };
        let label = texts.run(side.index() + 1, &title.replace('`', ""));
        html! {
            <section key={side.index()} class="pair-run" data-run={(side.index() + 1).to_string()} aria-label={label}>
                <header key="head" class="pair-head">
                    { sign(side) }
                    <h2 title={title.replace('`', "")}>{ prose(title) }</h2>
                    { checked(throttled, on) }
                </header>
                <Diagram key="stage" frame={frame.clone()} throttled={throttled.clone()} stop={Stop::Outcome}
                    onscroll={onscroll.clone()} {needs_rows} onfit={fits[side.index()].1.clone()} on={on.clone()} />
            </section>
        }
    };
    html! {
        <div class="pair" data-shown={(pair.shown.index() + 1).to_string()}>
            <h1 key="title" class="visually-hidden">{ texts.title() }</h1>
            <div key="switch" class="segment pair-switch" role="group" aria-label={texts.one_of()}>
                { for Side::BOTH.into_iter().zip(&titles).map(|(side, title)| {
                    let on = on.clone();
                    let onclick = Callback::from(move |_: MouseEvent| on.emit(Msg::Compare(CompareMsg::ShowRun(side))));
                    html! {
                        <button key={side.index()} aria-pressed={(pair.shown == side).to_string()} {onclick}>
                            { sign(side) }<span>{ prose(title) }</span>
                        </button>
                    }
                }) }
            </div>
            { for Side::BOTH.into_iter().zip(&titles).map(|(side, title)| run(side, title)) }
            <Summary key="summary" frame={throttled.clone()} calm={throttled.clone()} pair={pair.clone()} on={on.clone()} on_second={on_second.clone()} />
            <p key="step" class="visually-hidden" role="status">{ step(throttled, pair) }</p>
        </div>
    }
}

/// Returns whether a run fits tiles, and the callback with which its diagram reports that.
#[hook]
fn use_fit() -> (bool, Callback<bool>) {
    let fits_tiles = use_state_eq(|| true);
    let report = use_callback(fits_tiles.setter(), |fits, setter| setter.set(fits));
    (*fits_tiles, report)
}

/// Describes the latest event of either run for screen readers. `None` during playback.
fn step(frame: &Rc<Frame>, pair: &ComparisonFrame) -> Option<String> {
    if frame.playing {
        return None;
    }
    let now = |frame: &Frame| frame.core.read().session.world().now_ms();
    let (side, moved) = match now(frame) > now(&pair.second) {
        true => (Side::First, frame),
        false => (Side::Second, &pair.second),
    };
    Some(CompareText(frame.locale).side(side.index() + 1, &last_sentence(moved)?))
}

/// Synchronizes the scroll positions of the two diagrams in a comparison.
fn scroll_both(event: &Event) {
    let Some(host) = event.target_dyn_into::<Element>() else { return };
    let Ok(Some(pair)) = host.closest(".pair") else { return };
    let Ok(hosts) = pair.query_selector_all(".diagram-scroll") else { return };
    let hosts =
        (0..hosts.length()).filter_map(|index| hosts.item(index)?.dyn_into::<Element>().ok());
    // A diagram that is scrolled to its end must not pull the other one back.
    let top = host.scroll_top();
    let at_end = top + host.client_height() >= host.scroll_height();
    let follows = |other: &Element| match other.scroll_top() {
        is if is > top => !at_end,
        is => is < top,
    };
    for other in hosts.filter(|other| *other != host && follows(other)) {
        other.set_scroll_top(top);
    }
}
