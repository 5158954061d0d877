//! The content of the export dialog.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{Document, Element, HtmlElement};
use yew::prelude::*;

use super::capture::Capture;
use super::png::rasterize;
use super::svg::file_stem;
use crate::app::frame::Frame;
use crate::i18n::clock;
use crate::i18n::tracks::ExportText;
use crate::teaching::clip::title;
use crate::web::platform::paint::elements;
use crate::web::widgets::download::{save, save_blob};

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub frame: Rc<Frame>,
}

/// The buttons that save the diagram.
#[component]
pub(crate) fn ExportForm(Props { frame }: &Props) -> Html {
    let (text, has_failed) = (ExportText(frame.locale), use_state(|| false));
    let export = |as_png: bool| {
        let (frame, has_failed) = (Rc::clone(frame), has_failed.setter());
        move |_: MouseEvent| {
            let (frame, has_failed) = (Rc::clone(&frame), has_failed.clone());
            yew::platform::spawn_local(async move {
                has_failed.set(download(&frame, as_png).await.is_none());
            });
        }
    };
    html! {<>
        <p>{ text.about() }</p>
        <div class="teaching-actions">
            <button class="button primary" onclick={export(false)}>{ text.svg() }</button>
            <button class="button" onclick={export(true)}>{ text.png() }</button>
        </div>
        <p class="teaching-error" role="alert">{ has_failed.then(|| text.failed()) }</p>
    </>}
}

async fn download(frame: &Frame, as_png: bool) -> Option<()> {
    let svg = document(frame)?;
    let name =
        format!("{}-{}ms", file_stem(frame.scenario.title(frame.locale), "lockstep"), frame.now_ms);
    if as_png {
        return save_blob(&format!("{name}.png"), &rasterize(&svg).await?);
    }
    save(&format!("{name}.svg"), &svg);
    Some(())
}

/// Returns the SVG document of the diagram on the page. Compared runs are stacked.
fn document(frame: &Frame) -> Option<String> {
    let page = web_sys::window()?.document()?;
    let heading = |frame: &Frame| {
        let parts = [title(&frame.scenario, frame.locale), &clock(frame.now_ms)].join(" · ");
        parts.trim_start_matches(" · ").to_owned()
    };
    // The page's headings name the variant that the second run uses.
    let mut names = elements(&page, "#stage .pair-head h2").filter_map(|name| name.text_content());
    let diagrams = elements(&page, "#stage .stage").map(|diagram| (diagram, names.next()));
    let diagrams: Vec<_> = diagrams.filter(|(diagram, _)| diagram.client_width() > 0).collect();
    let (mut capture, mut sheet) = Capture::begin(&diagrams.first()?.0)?;
    sheet.paragraph(&heading(frame), 18.0, 650);
    for (diagram, name) in &diagrams {
        if let Some(name) = name {
            sheet.paragraph(name, 15.0, 650);
        }
        capture.diagram(diagram, &mut sheet);
    }
    for line in caption(&page) {
        sheet.paragraph(&line, 15.0, 400);
    }
    sheet.height += 12.0;
    Some(sheet.finish(&heading(frame), frame.locale.tag(), &capture.defs()))
}

/// Returns the text below the diagram.
fn caption(page: &Document) -> Vec<String> {
    for selector in
        [".motion-line.is-shown", ".caption-heading, .caption-text", ".playground-sentence"]
    {
        let lines: Vec<String> = elements(page, selector).map(text_without_button).collect();
        if !lines.is_empty() {
            return lines;
        }
    }
    Vec::new()
}

/// Returns the visible text of a line, without the button that it may end in.
fn text_without_button(line: Element) -> String {
    let button = line.query_selector("small > button").ok().flatten();
    let label = button.and_then(|button| button.text_content()).unwrap_or_default();
    let text = line.unchecked_into::<HtmlElement>().inner_text();
    text.trim_end().trim_end_matches(label.trim()).trim_end().to_owned()
}
