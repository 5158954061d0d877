//! The current entry of the browser's history.

use wasm_bindgen::JsValue;

use crate::app::address::{Entry, Location};

/// Returns the URL's fragment, with its `#`.
pub(crate) fn fragment() -> String {
    web_sys::window().and_then(|window| window.location().hash().ok()).unwrap_or_default()
}

pub(crate) fn read() -> Location {
    let state = web_sys::window().and_then(|window| window.history().ok()?.state().ok());
    Location { fragment: fragment(), state: state.and_then(|state| state.as_string()) }
}

pub(crate) fn write(entry: Entry, Location { fragment, state }: &Location) {
    let Some(history) = web_sys::window().and_then(|window| window.history().ok()) else { return };
    let state = state.as_deref().map_or(JsValue::NULL, JsValue::from_str);

    // This fails only in documents without a URL of their own, where nothing is lost.
    let _ = match entry {
        Entry::New => history.push_state_with_url(&state, "", Some(fragment)),
        Entry::Same => history.replace_state_with_url(&state, "", Some(fragment)),
    };
}
