//! Clipboard access.

use js_sys::Promise;
use wasm_bindgen_futures::{JsFuture, spawn_local};

/// Copies text to the clipboard and later calls `done` with whether that succeeded. Browsers allow
/// the write only during a click or key press.
pub(crate) fn copy_then(text: &str, done: impl FnOnce(bool) + 'static) {
    let written = write(text).map(JsFuture::from);
    spawn_local(async move {
        done(match written {
            Some(written) => written.await.is_ok(),
            None => false,
        });
    });
}

/// Starts the write. There is no Clipboard API on plain HTTP.
fn write(text: &str) -> Option<Promise> {
    let clipboard = web_sys::window()?.navigator().clipboard();
    (!clipboard.is_undefined()).then(|| clipboard.write_text(text))
}
