//! Turns drawings and their captions into a GIF file.

use js_sys::{Array, Uint8Array};
use web_sys::{Blob, BlobPropertyBag, Element};
use yew::Renderer;

use super::capture::Capture;
use super::file_stem;
use super::gif::Gif;
use super::png::pixels;
use crate::i18n::{Locale, clock};
use crate::teaching::clip::Caption;
use crate::web::platform::flush_render;
use crate::web::screens::presenter::drawing::Drawing;
use crate::web::screens::presenter::{Still, StillProps};
use crate::web::widgets::download::save_blob;

/// The size of a clip, and the top of its caption. `.clip-stage` has the size of the diagram.
const WIDTH: u16 = 1_280;
const HEIGHT: u16 = 720;
const CAPTION_TOP: f64 = 524.0;
const MAX_TITLE_CHARS: usize = 60;

pub(crate) struct ClipWriter {
    gif: Gif,
    /// An element outside the window, in which the page's styles apply to a drawing.
    container: Container,
    title: String,
    locale: Locale,
}

struct Container(Element);

impl Drop for Container {
    fn drop(&mut self) {
        self.0.remove();
    }
}

impl ClipWriter {
    pub(crate) fn new(title: &str, locale: Locale) -> Option<Self> {
        let document = web_sys::window()?.document()?;
        let container = Container(document.create_element("div").ok()?);
        container.0.set_class_name("clip-stage");
        container.0.set_inner_html(r#"<div class="stage-canvas" inert></div>"#);
        document.body()?.append_child(&container.0).ok()?;

        let title = title.chars().take(MAX_TITLE_CHARS).collect();
        Some(Self { gif: Gif::new(WIDTH, HEIGHT).ok()?, container, title, locale })
    }

    pub(crate) async fn add(
        &mut self,
        drawing: Drawing,
        caption: &Caption,
        duration_ms: u32,
    ) -> Option<()> {
        let heading = format!("{} · {}", self.title, clock(drawing.at_ms));
        let rendered = Renderer::<Still>::with_root_and_props(
            self.container.0.first_element_child()?,
            StillProps { drawing },
        )
        .render();
        flush_render::now();

        let svg = self.document(heading.trim_start_matches(" · "), caption);
        rendered.destroy();
        flush_render::now();

        self.gif.add(&pixels(&svg?).await?, duration_ms).ok()
    }

    fn document(&self, heading: &str, caption: &Caption) -> Option<String> {
        let (mut capture, mut sheet) = Capture::begin(&self.container.0)?;
        sheet.paragraph(heading, 18.0, 500);
        capture.diagram(&self.container.0, &mut sheet);

        sheet.height = CAPTION_TOP;
        sheet.paragraph(&caption.heading, 26.0, 650);
        sheet.paragraph(&caption.text, 22.0, 400);

        sheet.width = WIDTH.into();
        sheet.height = HEIGHT.into();
        Some(sheet.finish(heading, self.locale.tag(), &capture.defs()))
    }

    pub(crate) fn save(self) -> Option<()> {
        let bytes = Uint8Array::from(&self.gif.finish().ok()?[..]);
        let options = BlobPropertyBag::new();
        options.set_type("image/gif");

        let blob =
            Blob::new_with_u8_array_sequence_and_options(&Array::of1(&bytes), &options).ok()?;
        save_blob(&format!("{}.gif", file_stem(&self.title, "lockstep")), &blob)
    }
}
