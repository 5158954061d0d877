//! In-browser benchmarks that `cargo xtask bench` opens instead of the application. `?bench=1`
//! measures the core. `?floor=300` animates that many bare SVG groups, as a baseline for drawing
//! cost.

use std::rc::Rc;

use wasm_bindgen::JsValue;
use web_sys::{Document, Element};

use crate::web::platform::animation_frame::Frames;
use crate::web::root::chunk::run_benchmarks;

/// Name of the `window` property that receives the report.
const REPORT: &str = "__lockstepBench";

/// The SVG namespace.
const SVG: &str = "http://www.w3.org/2000/svg";

/// The benchmark requested in the query string.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Asked {
    /// The core benchmarks.
    Core,
    /// The drawing baseline, with this many SVG groups.
    Floor(u32),
}

/// Returns the benchmark that the URL requests, if any.
pub(crate) fn asked() -> Option<Asked> {
    let search = web_sys::window()?.location().search().ok()?;
    search.trim_start_matches('?').split('&').find_map(|part| match part.split_once('=')? {
        ("bench", "1") => Some(Asked::Core),
        ("floor", count) => count.parse().ok().map(Asked::Floor),
        _ => None,
    })
}

/// Runs a benchmark.
pub(crate) fn run(asked: Asked) {
    match asked {
        Asked::Core => wasm_bindgen_futures::spawn_local(core()),
        // Without a document there is nothing to move.
        Asked::Floor(count) => drop(floor(count)),
    }
}

/// Runs the core benchmarks and stores the report on `window`.
async fn core() {
    let Some(window) = web_sys::window() else { return };
    let Some(performance) = window.performance() else { return };
    let Some(report) = run_benchmarks(&|| performance.now()).await else { return };
    // The property is the only output channel, so a failure cannot be reported.
    let _set = js_sys::Reflect::set(&window, &JsValue::from_str(REPORT), &report.into());
}

/// Animates token-like groups (a rectangle and a label) with one attribute write each per frame.
fn floor(count: u32) -> Option<()> {
    let document = web_sys::window()?.document()?;
    let body = document.body()?;
    body.set_inner_html("");
    let diagram = element(&document, &body, "svg", &[("width", "100%"), ("height", "1000")])?;
    let groups = (0..count)
        .map(|_| {
            let group = element(&document, &diagram, "g", &[])?;
            element(&document, &group, "rect", &[("width", "36"), ("height", "30"), ("rx", "6")])?;
            let text = element(&document, &group, "text", &[("x", "8"), ("y", "20")])?;
            text.set_text_content(Some("A1"));
            Some(group)
        })
        .collect::<Option<Vec<Element>>>()?;
    let frames: Rc<std::cell::OnceCell<Frames>> = Rc::default();
    let next = Rc::clone(&frames);
    let first = frames.get_or_init(move || {
        Frames::new(move |real_ms| {
            for (index, group) in groups.iter().enumerate() {
                let place = index as f64;
                let x = (place * 37.0 + real_ms * 0.1) % 1_200.0;
                let y = (place * 53.0) % 900.0;
                // Fails only for an invalid attribute name.
                let _ = group.set_attribute("transform", &format!("translate({x:.1} {y})"));
            }
            if let Some(frames) = next.get() {
                frames.request();
            }
        })
    });
    first.request();
    Some(())
}

fn element(
    document: &Document,
    parent: &Element,
    name: &str,
    attributes: &[(&str, &str)],
) -> Option<Element> {
    let made = document.create_element_ns(Some(SVG), name).ok()?;
    for (name, value) in attributes {
        made.set_attribute(name, value).ok()?;
    }
    parent.append_child(&made).ok()?;
    Some(made)
}
