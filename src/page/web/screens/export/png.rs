//! Rasterization of an SVG document by the browser.

use js_sys::Promise;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, CanvasRenderingContext2d, HtmlCanvasElement, HtmlImageElement};

/// Image pixels per CSS pixel, which keeps text sharp on slides.
const SCALE: u32 = 2;

/// Draws the document on a new canvas; `None` if the browser cannot draw it.
async fn draw(svg: &str, scale: u32) -> Option<CanvasRenderingContext2d> {
    let image = HtmlImageElement::new().ok()?;
    image.set_src(&format!(
        "data:image/svg+xml;charset=utf-8,{}",
        js_sys::encode_uri_component(svg)
    ));
    JsFuture::from(image.decode()).await.ok()?;
    let document = web_sys::window()?.document()?;
    let canvas: HtmlCanvasElement = document.create_element("canvas").ok()?.dyn_into().ok()?;
    canvas.set_width(image.natural_width() * scale);
    canvas.set_height(image.natural_height() * scale);
    let context: CanvasRenderingContext2d = canvas.get_context("2d").ok()??.dyn_into().ok()?;
    let (width, height) = (f64::from(canvas.width()), f64::from(canvas.height()));
    context
        .draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height)
        .ok()?;
    Some(context)
}

/// Returns the document's pixels as RGBA.
pub(super) async fn pixels(svg: &str) -> Option<Vec<u8>> {
    let context = draw(svg, 1).await?;
    let canvas = context.canvas()?;
    let image =
        context.get_image_data(0.0, 0.0, canvas.width().into(), canvas.height().into()).ok()?;

    // Safari limits the memory of canvases that are not yet collected.
    canvas.set_width(0);
    Some(image.data().0)
}

/// Returns the document as a PNG image.
pub(super) async fn rasterize(svg: &str) -> Option<Blob> {
    let canvas = draw(svg, SCALE).await?.canvas()?;
    let blob = Promise::new(&mut |resolve, reject| {
        if let Err(error) = canvas.to_blob(&resolve) {
            // A promise's resolver does not throw.
            let _ = reject.call1(&error, &error);
        }
    });
    JsFuture::from(blob).await.ok()?.dyn_into().ok()
}
