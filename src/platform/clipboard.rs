//! The clipboard.

/// Puts a text on the clipboard; false when the browser has none.
pub fn copy(text: &str) -> bool {
    let clipboard = web_sys::window().map(|window| window.navigator().clipboard());
    let Some(clipboard) = clipboard.filter(|clipboard| !clipboard.is_undefined()) else {
        return false;
    };
    // A refusal shows by itself: nothing can be pasted.
    let _ = clipboard.write_text(text);
    true
}
