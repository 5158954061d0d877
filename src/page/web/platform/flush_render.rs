//! Synchronous flushing of pending Yew renders.
//!
//! Yew's scheduler yields after 16 ms, resumes from a timer, and renders nothing in between.
//! Browsers prioritize input and animation frames over timers, so on a slow machine a key press
//! would be handled by stale components, and tokens would appear at their targets before moving.

use std::future::Future;
use std::pin::pin;
use std::task::{Context, Waker};

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen_futures::spawn_local;
use web_sys::Window;

/// DOM events that start a user interaction. `input` is excluded, because rendering at that point
/// would reset a field to its previous text.
const INPUT_EVENTS: [&str; 4] = ["keydown", "beforeinput", "pointerdown", "click"];

/// Runs all pending renders.
pub(crate) fn now() {
    // The first poll does the work; the future would only go on to wait for Yew's timer.
    let _ = pin!(yew::scheduler::flush()).poll(&mut Context::from_waker(Waker::noop()));
}

/// Flushes pending renders in a microtask, before control returns to the browser.
pub(crate) fn soon() {
    spawn_local(async { now() });
}

/// Returns capture-phase listeners that flush pending renders before user input is handled.
pub(crate) fn before_acts(window: &Window) -> impl Iterator<Item = EventListener> + '_ {
    let options = EventListenerOptions::run_in_capture_phase();
    let listen = move |name| EventListener::new_with_options(window, name, options, |_| now());
    INPUT_EVENTS.into_iter().map(listen)
}
