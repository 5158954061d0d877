//! The timeline of a lesson: a slider on which the stops are evenly spaced, so that it gives away nothing.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::navigation::name;
use crate::app::focus_view::context::{Request, TIMELINE_STEPS};
use crate::app::frame::Frame;
use crate::diagram::motion::MotionText;
use crate::diagram::svg::num;
use crate::i18n::clock;
use crate::lesson::stops::{Stop, place};
use crate::web::context::{FocusView, use_focus_view};
use crate::web::platform::paint::use_painter;

/// The distance from a stop within which the slider rests on it.
const SNAP: f64 = 0.02 * TIMELINE_STEPS;
/// The distance that an arrow key moves.
const KEY_STEP: f64 = 0.05 * TIMELINE_STEPS;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub frame: Rc<Frame>,
}

#[component]
pub(crate) fn Timeline(Props { frame }: &Props) -> Html {
    let view = use_focus_view();
    let stops = view.stops.iter().map(|(stop, _)| *stop);
    let stops: Vec<Stop> =
        stops.filter(|stop| !frame.presenting || *stop != Stop::Takeaway).collect();
    let max = stops.len().saturating_sub(1) as f64 * TIMELINE_STEPS;
    let slider = use_thumb(frame, &view, max);

    let drag = view.send.reform(move |position: f64| {
        let nearest = (position / TIMELINE_STEPS).round() * TIMELINE_STEPS;
        let position = if (position - nearest).abs() < SNAP { nearest } else { position };
        Request::Drag(position.min(max) as u32)
    });
    let value = |event: &Event| event.target_unchecked_into::<HtmlInputElement>().value_as_number();
    let oninput = drag.reform(move |event: InputEvent| value(&event));

    let resting = view.clone();
    let is_in_passage = frame.core.read().playhead().is_some();
    let onkeydown = move |event: KeyboardEvent| {
        let direction: isize = match &*event.key() {
            "ArrowRight" | "ArrowUp" => 1,
            "ArrowLeft" | "ArrowDown" => -1,
            _ => return,
        };
        event.prevent_default();
        let step = if is_in_passage || has_passage(&resting, direction) {
            KEY_STEP
        } else {
            TIMELINE_STEPS
        };
        drag.emit(value(&event) + direction as f64 * step);
    };

    // The marks are for the pointer; the keyboard has Back and Next.
    let mark = |(index, stop): (usize, &Stop)| {
        let class = classes!(
            matches!(stop, Stop::Question(_)).then_some("is-question"),
            (Some(index) <= view.index()).then_some("is-seen"),
            (Some(index) == view.index() && !is_in_passage).then_some("is-current"),
        );
        let sign = match stop {
            Stop::Step(step) => (step + 1).to_string(),
            Stop::Question(_) => "?".to_owned(),
            _ => String::new(),
        };
        html! { <i {class} data-sign={sign} title={name(frame, *stop)} onclick={view.on(Request::GoTo(*stop))}></i> }
    };

    let spoken = format!("{}, {}", name(frame, view.stop), clock(frame.now_ms));
    html! {<>
        <input ref={slider} type="range" min="0" max={num(max)} aria-label={MotionText(frame.locale).timeline()}
            aria-valuetext={(!frame.playing).then_some(spoken)} {oninput} {onkeydown} />
        <span class="lesson-stops" aria-hidden="true">{ for stops.iter().enumerate().map(mark) }</span>
    </>}
}

/// Whether time passes between the current stop and its neighbour.
fn has_passage(view: &FocusView, direction: isize) -> bool {
    let Some(index) = view.index() else { return true };
    let (own, own_ms) = view.stops[index];
    let neighbour = view.stops.get(index.wrapping_add_signed(direction));
    neighbour
        .is_some_and(|(other, at_ms)| *at_ms != own_ms && !own.is_closing() && !other.is_closing())
}

/// Keeps the slider at the position of the run, also where that has refused to follow it.
#[hook]
fn use_thumb(frame: &Frame, view: &FocusView, max: f64) -> NodeRef {
    let slider = use_node_ref();
    let painter = use_painter();
    let inputs = (slider.clone(), frame.core.clone(), Rc::clone(&view.stops), view.stop, max);
    use_effect_with(inputs, move |inputs| {
        let (slider, run, stops, stop, max) = inputs.clone();
        let mut written = f64::NAN;
        let painting = painter.add(move |at| {
            let Some(slider) = slider.cast::<HtmlInputElement>() else { return false };
            let position = match run.read().playhead() {
                Some(playhead) => playhead.place(&stops),
                None => place(&stops, (stop, at.now_ms as i64)),
            };

            let value = (position * TIMELINE_STEPS).round().min(max);
            if value != written || value != slider.value_as_number() {
                written = value;
                slider.set_value_as_number(value);
                // Setting a custom property on an inline style cannot fail.
                let _ = slider
                    .style()
                    .set_property("--done", &format!("{}%", num(100.0 * value / max)));
            }
            false
        });
        move || drop(painting)
    });
    slider
}
