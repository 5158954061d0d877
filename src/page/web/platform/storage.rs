//! Local storage, and the session storage of this browser tab. Writes here may fail silently, which
//! suits settings; what a user enters goes through `state::storage`.

use web_sys::{Storage, window};

use super::embed::is_embedded;

/// Returns the local storage, unless it is blocked.
pub(crate) fn shared_storage() -> Option<Storage> {
    window().filter(|_| !is_embedded())?.local_storage().ok()?
}

/// Reads a value; `None` if it is missing or storage is unavailable.
pub(crate) fn read(key: &str) -> Option<String> {
    shared_storage()?.get_item(key).ok()?
}

/// Stores a value.
pub(crate) fn write(key: &str, value: &str) {
    // If storage is full or blocked, the value is simply not persisted.
    if let Some(storage) = shared_storage() {
        let _ = storage.set_item(key, value);
    }
}

/// Returns the session storage of this browser tab, unless it is blocked.
pub(crate) fn tab_storage() -> Option<Storage> {
    window().filter(|_| !is_embedded())?.session_storage().ok()?
}

/// Returns a value stored for this browser tab.
pub(crate) fn read_for_tab(key: &str) -> Option<String> {
    tab_storage()?.get_item(key).ok()?
}

/// Stores a value for this browser tab. A full or blocked storage only loses the value.
pub(crate) fn write_for_tab(key: &str, value: &str) {
    if let Some(storage) = tab_storage() {
        let _ = storage.set_item(key, value);
    }
}
