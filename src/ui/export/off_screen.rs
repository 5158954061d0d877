//! Drawing of a frame that is not on the page, by rendering a stage outside the viewport.

use std::rc::Rc;
use std::time::Duration;

use lockstep_view::stage::StageView;
use yew::prelude::*;

use super::capture::Capture;
use crate::i18n::Locale;
use crate::platform::paint::paint_still;
use crate::state::frame::Frame;
use crate::ui::stage::Stage;

/// Returns the stage size for a diagram on paper: wide enough for the producers, and as low as the
/// view allows, so that it has no empty dead-letter tray or delay levels.
pub fn paper_size(view: Option<&StageView>) -> (u32, u32) {
    let lanes = view.map_or(0, |view| view.lanes.len() as u32);
    let uses_levels = view.is_some_and(|view| view.shelf.levels.iter().any(|l| l.count > 0));
    (960, 42 + (80 * lanes).clamp(160, 320) + if uses_levels { 240 } else { 0 })
}

/// Lets the browser handle input and Yew finish its renders.
pub async fn next_task() {
    yew::platform::time::sleep(Duration::ZERO).await;
    yew::scheduler::flush().await;
}

#[derive(PartialEq, Properties)]
struct Props {
    frame: Rc<Frame>,
}

#[component]
fn OffScreen(Props { frame }: &Props) -> Html {
    html! {
        <ContextProvider<Locale> context={frame.locale}>
            <Stage frame={frame.clone()} calm={frame.clone()} on={Callback::noop()} />
        </ContextProvider<Locale>>
    }
}

/// Returns the SVG document of a frame's diagram. Its ids begin with `prefix`.
pub async fn draw_off_screen(frame: Rc<Frame>, prefix: &str) -> Option<String> {
    let document = web_sys::window()?.document()?;
    let host: web_sys::HtmlElement =
        wasm_bindgen::JsCast::dyn_into(document.create_element("div").ok()?).ok()?;
    host.set_class_name("off-screen");
    host.set_attribute("inert", "").ok()?;
    host.style().set_property("width", &format!("{}px", frame.size.0)).ok()?;
    document.body()?.append_child(&host).ok()?;
    let props = Props { frame: Rc::clone(&frame) };
    let app = yew::Renderer::<OffScreen>::with_root_and_props(host.clone().into(), props).render();
    next_task().await;
    paint_still(&host, frame.now_ms);
    let svg = Capture::begin(&host, prefix, "--surface").map(|(mut capture, mut sheet)| {
        capture.stage(&host, &mut sheet);
        sheet.finish(frame.scenario.title(frame.locale), frame.locale.tag(), &capture.defs())
    });
    app.destroy();
    host.remove();
    svg
}
