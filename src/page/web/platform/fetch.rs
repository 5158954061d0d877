//! Downloads from the page's folder.

use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;

/// Downloads a file by its path relative to the page.
pub(crate) async fn fetch_text(path: &str) -> Option<String> {
    let response = JsFuture::from(web_sys::window()?.fetch_with_str(path)).await.ok()?;
    let response: web_sys::Response = response.dyn_into().ok()?;
    if !response.ok() {
        return None;
    }
    JsFuture::from(response.text().ok()?).await.ok()?.as_string()
}
