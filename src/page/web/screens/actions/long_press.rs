//! Long press as a substitute for the `contextmenu` event, which iOS does not fire.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// Longer than Android's default, so that the browser's own event comes first where there is one.
const HOLD_MS: u32 = 600;

/// A pointer that moves further is scrolling or dragging.
const TOLERANCE_PX: i32 = 10;

/// A touch that may become a long press. Dropping it cancels the timer.
struct Press {
    at: (i32, i32),
    _timer: Timeout,
}

#[derive(Default)]
struct Gesture {
    press: RefCell<Option<Press>>,
    /// Cancels the click that ends a long press, which would land on the menu or its backdrop.
    release: Rc<RefCell<Option<EventListener>>>,
}

impl Gesture {
    fn handle(&self, event: &Event, menu: &Callback<MouseEvent>) {
        match (event.type_().as_str(), event.dyn_ref::<PointerEvent>()) {
            ("pointerdown", Some(pointer)) => self.begin(pointer, menu),
            ("pointermove", Some(pointer)) => {
                self.press.borrow_mut().take_if(|Press { at: (x, y), .. }| {
                    (pointer.client_x() - *x).abs().max((pointer.client_y() - *y).abs())
                        > TOLERANCE_PX
                });
            }
            _ => *self.press.borrow_mut() = None,
        }
    }

    fn begin(&self, event: &PointerEvent, menu: &Callback<MouseEvent>) {
        *self.release.borrow_mut() = None;
        // A second finger starts a pinch, which cancels the press.
        let is_candidate = event.is_primary() && event.pointer_type() != "mouse";
        *self.press.borrow_mut() = is_candidate.then(|| {
            let at = (event.client_x(), event.client_y());
            let (event, menu, release) = (event.clone(), menu.clone(), Rc::clone(&self.release));
            let open = move || {
                // Touch events go to the original target even if it has left the document.
                *release.borrow_mut() = event.target().map(|target| {
                    let options = EventListenerOptions::enable_prevent_default();
                    EventListener::once_with_options(&target, "touchend", options, |end| {
                        if end.cancelable() {
                            end.prevent_default();
                        }
                    })
                });
                menu.emit(event.into());
            };
            Press { at, _timer: Timeout::new(HOLD_MS, open) }
        });
    }
}

/// Calls `menu` with the `pointerdown` event when a finger or pen rests on `host`.
#[hook]
pub fn use_long_press(host: &NodeRef, menu: &Callback<MouseEvent>) {
    use_effect_with((host.clone(), menu.clone()), |(host, menu)| {
        let gesture = Rc::new(Gesture::default());
        let listeners = host.cast::<Element>().map(|host| {
            ["pointerdown", "pointermove", "pointerup", "pointercancel", "contextmenu"].map(
                |name| {
                    let (gesture, menu) = (Rc::clone(&gesture), menu.clone());
                    EventListener::new(&host, name, move |event| gesture.handle(event, &menu))
                },
            )
        });
        move || drop(listeners)
    });
}
