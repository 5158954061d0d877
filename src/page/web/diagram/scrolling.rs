//! The size of the diagram's area, and its scroll position. Positions are in CSS px.

use std::ops::Range;

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, HtmlElement, ResizeObserver};
use yew::prelude::*;

use crate::app::msg::Msg;
use crate::app::msg::RunMsg;

/// The diagram renders again whenever it has scrolled by this much.
pub(super) const STEP: i32 = 16;
/// The height of the bar below a drawing that scrolls, as in `scene.css`.
pub(super) const EDGE_H: u32 = 32;

/// Returns the visible part of the drawing, and the handler of its scroll events.
#[hook]
pub(super) fn use_visible(
    height: u32,
    notify: Option<Callback<Event>>,
) -> (Range<f64>, Callback<Event>) {
    let top = use_state_eq(|| 0);
    let onscroll = use_callback((top.setter(), notify), |event: Event, (top, notify)| {
        let element: Element = event.target_unchecked_into();
        top.set(element.scroll_top() / STEP * STEP);
        if let Some(notify) = notify {
            notify.emit(event);
        }
    });

    let top = f64::from(*top);
    (top..top + f64::from(height), onscroll)
}

/// Brings a part of the drawing into view whenever `key` changes. In between, the user may scroll away.
#[hook]
pub(super) fn use_scroll_to<K>(host: &NodeRef, key: K, part: Option<Range<f64>>)
where
    K: PartialEq + 'static,
{
    let host = host.clone();
    use_effect_with((key, part.is_some()), move |_| {
        let Some((part, element)) = part.zip(host.cast::<Element>()) else { return };
        let top = f64::from(element.scroll_top());
        let height = f64::from(element.client_height());
        if part.start < top || part.end > top + height {
            centre(&host, (part.start + part.end.min(part.start + height)) / 2.0);
        }
    });
}

pub(super) fn centre(host: &NodeRef, y: f64) {
    if let Some(element) = host.cast::<Element>() {
        element.set_scroll_top(y as i32 - element.client_height() / 2);
    }
}

/// Reports the drawing area's size to the app, initially and on every resize.
#[hook]
pub(super) fn use_size(host: &NodeRef, on: &Callback<Msg>) {
    let on = on.clone();
    use_effect_with(host.clone(), move |host| {
        let element = host.cast::<HtmlElement>();
        let report = move |element: &HtmlElement| {
            // This height includes the edge, which must not change the layout that it depends on.
            let (width, height) = (element.client_width(), element.offset_height());
            on.emit(Msg::Run(RunMsg::Resized(width.max(0) as u32, height.max(0) as u32)));
        };
        let watched = element.clone();
        let changed = Closure::<dyn FnMut()>::new(move || {
            if let Some(element) = &watched {
                report(element);
            }
        });
        let observer = ResizeObserver::new(changed.as_ref().unchecked_ref()).ok();
        if let (Some(observer), Some(element)) = (&observer, &element) {
            observer.observe(element);
        }
        move || {
            if let Some(observer) = observer {
                observer.disconnect();
            }
            drop(changed);
        }
    });
}
