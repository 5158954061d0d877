//! Editor drafts: edits that have not been run yet. They are kept in `sessionStorage`, so they
//! survive reloading the page and switching scenarios.

use lockstep_sim::base::hash::StableHasher;
use web_sys::Storage;

/// Prefix of the storage keys of drafts.
const DRAFT: &str = "lockstep.draft.";

/// Storage key that holds the key of the most recently edited draft.
const OPEN: &str = "lockstep.draft";

/// Saves the draft of the source `of`, or removes it if `draft` is `None`.
pub fn keep(of: &str, draft: Option<&str>) {
    let Some(storage) = storage() else { return };
    let name = name(of);
    // If storage is full or disabled, the draft is only lost on reload.
    let _ = match draft {
        Some(draft) => storage.set_item(&name, draft).and_then(|()| storage.set_item(OPEN, &name)),
        None => storage.remove_item(&name).and_then(|()| storage.remove_item(OPEN)),
    };
}

/// Returns the saved draft of the source `of`, if it differs from that source.
pub fn kept(of: &str) -> Option<String> {
    storage()?.get_item(&name(of)).ok()?.filter(|draft| draft != of)
}

/// Whether this source was being edited before the page was reloaded. Clears the marker.
pub fn was_open(of: &str) -> bool {
    let Some(storage) = storage() else { return false };
    let is_open = storage.get_item(OPEN).ok().flatten() == Some(name(of));
    if is_open {
        let _ = storage.remove_item(OPEN);
    }
    is_open
}

/// Clears the marker of the most recently edited draft.
pub fn close() {
    if let Some(storage) = storage() {
        let _ = storage.remove_item(OPEN);
    }
}

fn name(of: &str) -> String {
    format!("{DRAFT}{:016x}", StableHasher::of(&of))
}

fn storage() -> Option<Storage> {
    web_sys::window()?.session_storage().ok()?
}
