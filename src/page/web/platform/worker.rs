//! A Web Worker that runs one job in a second instance of this module; see `www/worker.js`.
//! Messages in both directions are JSON text.

use gloo_events::EventListener;
use js_sys::{Function, Object, Reflect};
use serde::Serialize;
use serde::de::DeserializeOwned;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{HtmlLinkElement, MessageEvent, WorkerOptions, WorkerType};

/// The global in which `www/loader/chunk.js` keeps the compiled chunks of a split module.
const CHUNKS: &str = "lockstepChunks";

/// A running worker. Dropping it ends the job and frees its memory.
pub(crate) struct Worker {
    worker: web_sys::Worker,
    _listeners: [EventListener; 2],
}

fn to_js(message: &impl Serialize) -> Option<JsValue> {
    Some(serde_json::to_string(message).ok()?.into())
}

fn from_js<T: DeserializeOwned>(value: &JsValue) -> Option<T> {
    serde_json::from_str(&value.as_string()?).ok()
}

impl Worker {
    /// Starts a job. `on` receives each message, or `None` if the worker fails. Returns `None` if
    /// the browser cannot start a worker.
    pub(crate) fn start<T: DeserializeOwned>(
        job: &impl Serialize,
        on: impl Fn(Option<T>) + Clone + 'static,
    ) -> Option<Self> {
        let document = web_sys::window()?.document()?;
        let script = document.query_selector("link[rel=modulepreload]").ok()??;
        let script = script.dyn_into::<HtmlLinkElement>().ok()?.href();
        let options = WorkerOptions::new();
        options.set_type(WorkerType::Module);
        let worker = web_sys::Worker::new_with_options("worker.js", &options).ok()?;
        let start = Object::new();
        let fields = [
            ("script", script.into()),
            ("module", wasm_bindgen::module()),
            ("chunks", Reflect::get(&js_sys::global(), &CHUNKS.into()).ok()?),
            ("job", to_js(job)?),
        ];
        for (name, value) in fields {
            Reflect::set(&start, &name.into(), &value).ok()?;
        }
        let on_error = on.clone();
        let listeners = [
            EventListener::new(&worker, "message", move |event| {
                on(event.dyn_ref::<MessageEvent>().and_then(|event| from_js(&event.data())));
            }),
            EventListener::new(&worker, "error", move |_| on_error(None)),
        ];
        let started = Self { worker, _listeners: listeners };
        started.worker.post_message(&start).ok().map(|()| started)
    }
}

impl Drop for Worker {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

/// The job of a worker, not yet decoded, so that the code that decodes it can be in the chunk.
pub(crate) struct EncodedJob(JsValue);

impl EncodedJob {
    /// Returns the job of the worker that this code runs in; `None` in the page.
    pub(crate) fn own() -> Option<Self> {
        let job = Reflect::get(&js_sys::global(), &"lockstepJob".into()).ok()?;
        job.is_string().then_some(Self(job))
    }

    /// Returns `None` if the page has sent another type.
    pub(crate) fn decode<T: DeserializeOwned>(&self) -> Option<T> {
        from_js(&self.0)
    }
}

/// Sends a message from the worker to the page.
pub(crate) fn post(message: &impl Serialize) {
    to_js(message).map_or_else(post_failure, |json| post_value(&json));
}

/// Tells the page that the job has failed.
pub(crate) fn post_failure() {
    post_value(&JsValue::NULL);
}

fn post_value(value: &JsValue) {
    let global = js_sys::global();
    if let Ok(post) = Reflect::get(&global, &"postMessage".into()) {
        // A string or null can always be sent.
        let _ = post.unchecked_into::<Function>().call1(&global, value);
    }
}
