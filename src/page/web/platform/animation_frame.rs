//! `requestAnimationFrame` wrappers: at most one pending request, and none while idle.

use std::cell::Cell;
use std::rc::Rc;

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;

/// Runs `call` in the next animation frame. Rendering from a timer instead would cost an extra
/// layout between two frames.
pub(crate) fn in_frame(call: impl FnOnce() + 'static) {
    let call = Closure::once_into_js(move |_real_ms: f64| call());
    // A window that refuses animation frames displays nothing, so the error is ignored.
    let _asked = web_sys::window()
        .and_then(|window| window.request_animation_frame(call.unchecked_ref()).ok());
}

/// On-demand source of animation frames. Clones share one pending request.
#[derive(Clone)]
pub(crate) struct Frames {
    closure: Rc<Closure<dyn FnMut(f64)>>,
    waiting: Rc<Cell<bool>>,
}

impl Frames {
    /// Creates a source that calls `tick` with each frame's real time in ms.
    pub(crate) fn new(mut tick: impl FnMut(f64) + 'static) -> Self {
        let waiting = Rc::new(Cell::new(false));
        let over = Rc::clone(&waiting);
        let closure = Closure::new(move |real_ms: f64| {
            over.set(false);
            tick(real_ms);
        });
        Self { closure: Rc::new(closure), waiting }
    }

    /// Requests one frame unless a request is already pending.
    pub(crate) fn request(&self) {
        if self.waiting.replace(true) {
            return;
        }
        let asked = web_sys::window().and_then(|window| {
            window.request_animation_frame((*self.closure).as_ref().unchecked_ref()).ok()
        });
        self.waiting.set(asked.is_some());
    }
}
