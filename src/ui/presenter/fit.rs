//! Scaling of the diagram in presentation mode, so that the audience sees it without scrolling.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::platform::paint::elements;
use crate::state::frame::Frame;

/// Narrowest diagram that still shows the producers, in px.
const MIN_WIDTH: f64 = 860.0;
/// Smallest zoom, in percent. A diagram that needs less scrolls instead.
const MIN_ZOOM: f64 = 40.0;
/// Largest reduction per attempt, in percent. The layout changes with the room that it gets.
const MAX_REDUCTION: f64 = 10.0;

/// Sets `--fit` on the stage region. Each change resizes the stage and so causes another frame,
/// until nothing overflows. The zoom only decreases while the scenario and the region's size stay
/// the same, so that the diagram does not pulse between steps.
#[hook]
pub fn use_fit(frame: &Rc<Frame>) {
    let state = use_mut_ref(|| (None, 100.0));
    let frame = Rc::clone(frame);
    use_effect_with(frame.revision, move |_| {
        let Some(document) = web_sys::window().and_then(|window| window.document()) else { return };
        let Some(region) = document.get_element_by_id("stage") else { return };
        let (cause, zoom) = &mut *state.borrow_mut();
        let before = *zoom;
        let size = (region.client_width(), region.client_height());
        let new_cause = Some((Rc::as_ptr(&frame.scenario), frame.pair.is_some(), size));
        if std::mem::replace(cause, new_cause) != new_cause {
            let needed = if frame.pair.is_some() { 0.0 } else { MIN_WIDTH };
            *zoom = (100.0 * f64::from(size.0) / needed).floor().clamp(MIN_ZOOM, 100.0);
        }
        if *zoom == before {
            let hosts: Vec<_> = elements(&document, "#stage .diagram-scroll").collect();
            // The drawing is laid out for the size in the frame, which may not be current yet.
            let is_current = hosts.first().is_some_and(|host| {
                (host.client_width() as u32, host.client_height() as u32) == frame.size
            });
            for host in hosts.iter().filter(|_| is_current) {
                let (room, needed) = (host.client_height(), host.scroll_height());
                if needed > room + 1 {
                    let fitting = (before * f64::from(room) / f64::from(needed)).floor();
                    *zoom = zoom.min(fitting.max(before - MAX_REDUCTION).max(MIN_ZOOM));
                }
            }
        }
        // Setting a custom property cannot fail.
        let style = region.unchecked_ref::<HtmlElement>().style();
        let _ = style.set_property("--fit", &format!("{}%", *zoom as u32));
    });
}
