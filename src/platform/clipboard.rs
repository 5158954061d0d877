//! Clipboard access.

/// Copies text to the clipboard. Returns false if the Clipboard API is unavailable.
pub fn copy(text: &str) -> bool {
    let clipboard = web_sys::window().map(|window| window.navigator().clipboard());
    let Some(clipboard) = clipboard.filter(|clipboard| !clipboard.is_undefined()) else {
        return false;
    };
    // The promise is not awaited; if it is rejected, there is simply nothing to paste.
    let _ = clipboard.write_text(text);
    true
}
