//! A Web Worker that runs one job in a second instance of this module; see `www/worker.js`.
//! Messages in both directions are lists of strings.

use gloo_events::EventListener;
use js_sys::{Array, Function, Object, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{HtmlLinkElement, MessageEvent, WorkerOptions, WorkerType};

/// The global in which `www/loader/chunk.js` keeps the compiled chunk of a split module.
const CHUNK: &str = "lockstepChunk";

/// A running worker. Dropping it ends the job and frees its memory.
pub struct Worker {
    worker: web_sys::Worker,
    _listeners: [EventListener; 2],
}

fn to_js(fields: &[String]) -> JsValue {
    fields.iter().map(|field| JsValue::from_str(field)).collect::<Array>().into()
}

fn from_js(value: &JsValue) -> Option<Vec<String>> {
    value.dyn_ref::<Array>()?.iter().map(|field| field.as_string()).collect()
}

impl Worker {
    /// Starts a job. `on` receives each message, or `None` if the worker fails. Returns `None` if
    /// the browser cannot start a worker.
    pub fn start(
        job: &[String],
        on: impl Fn(Option<Vec<String>>) + Clone + 'static,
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
            ("chunk", Reflect::get(&js_sys::global(), &CHUNK.into()).ok()?),
            ("job", to_js(job)),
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

/// Returns the job of the worker that this code runs in; `None` in the page.
pub fn own_job() -> Option<Vec<String>> {
    from_js(&Reflect::get(&js_sys::global(), &"lockstepJob".into()).ok()?)
}

/// Sends a message from the worker to the page.
pub fn post(fields: &[String]) {
    let global = js_sys::global();
    if let Ok(post) = Reflect::get(&global, &"postMessage".into()) {
        // A list of strings can always be sent.
        let _ = post.unchecked_into::<Function>().call1(&global, &to_js(fields));
    }
}
