//! No rendering is left half done.
//!
//! Yew interrupts work that has taken 16 ms, goes on by a timer, and renders nothing until then. The
//! browser puts keys, clicks and frames before timers: on a slow machine a key would be judged by the
//! page as it was before the last one, and tokens be seen at their goals before they set out.

use std::future::Future;
use std::pin::pin;
use std::task::{Context, Waker};

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen_futures::spawn_local;
use web_sys::Window;

/// What people's acts begin with. Not `input`: a rendering at that moment would give a field its
/// text of before.
const BEGINNINGS: [&str; 4] = ["keydown", "beforeinput", "pointerdown", "click"];

/// Renders what waits to be rendered.
fn now() {
    // The first poll does the work; all that it would wait for is Yew's timer.
    let _ = pin!(yew::scheduler::flush()).poll(&mut Context::from_waker(Waker::noop()));
}

/// Renders what waits before the browser has its next turn.
pub fn soon() {
    spawn_local(async { now() });
}

/// Renders what waits before anybody hears of people's next act, for as long as the listeners live.
pub fn before_acts(window: &Window) -> impl Iterator<Item = EventListener> + '_ {
    let options = EventListenerOptions::run_in_capture_phase();
    let listen = move |name| EventListener::new_with_options(window, name, options, |_| now());
    BEGINNINGS.into_iter().map(listen)
}
