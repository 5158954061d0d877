//! Editor drafts: edits that have not been run yet. They are kept in `sessionStorage`, so they
//! survive reloading the page and switching scenarios.

use std::cell::Cell;

use web_sys::Storage;
use yew::prelude::*;

use crate::i18n::offline::OfflineText;
use crate::i18n::Locale;
use crate::platform::storage::{read_for_tab, tab_storage};
use crate::state::lesson::draft_keys::{self, key, Store, OPEN};

thread_local! {
    /// Whether the most recent draft could not be written.
    static UNSAVED: Cell<bool> = const { Cell::new(false) };
}

impl Store for Storage {
    fn read(&self, key: &str) -> Option<String> {
        self.get_item(key).ok()?
    }

    fn write(&mut self, key: &str, value: &str) -> bool {
        self.set_item(key, value).is_ok()
    }

    fn remove(&mut self, key: &str) {
        // This fails only if storage is disabled.
        let _ = self.remove_item(key);
    }
}

/// Moves the draft of a released version of lesson `id` to its current source.
pub fn migrate(id: &str, source: &str) {
    if let Some(mut storage) = tab_storage() {
        draft_keys::migrate(&mut storage, id, source);
    }
}

/// Saves the draft of the source `of`, or removes it if `draft` is `None`.
pub fn keep(of: &str, draft: Option<&str>) {
    let name = key(of);
    let written = tab_storage().map(|storage| match draft {
        Some(draft) => storage.set_item(&name, draft).and_then(|()| storage.set_item(OPEN, &name)),
        None => storage.remove_item(&name).and_then(|()| storage.remove_item(OPEN)),
    });
    UNSAVED.set(draft.is_some() && !matches!(written, Some(Ok(()))));
}

/// Renders a warning while the editor has a draft that could not be saved.
pub fn warning(has_draft: bool, locale: Locale) -> Html {
    let text = (has_draft && UNSAVED.get()).then(|| OfflineText(locale).draft_not_saved());
    html! {
        <div key="unsaved" hidden={text.is_none()} class="editor-hint small">
            { for text.map(|text| html! { <p role="alert" data-testid="draft-not-saved">{ text }</p> }) }
        </div>
    }
}

/// Returns the saved draft of the source `of`, if it differs from that source.
pub fn kept(of: &str) -> Option<String> {
    read_for_tab(&key(of)).filter(|draft| draft != of)
}

/// Whether this source was being edited before the page was reloaded. Clears the marker.
pub fn was_open(of: &str) -> bool {
    let Some(storage) = tab_storage() else { return false };
    let is_open = storage.get_item(OPEN).ok().flatten() == Some(key(of));
    if is_open {
        let _ = storage.remove_item(OPEN);
    }
    is_open
}

/// Clears the marker of the most recently edited draft.
pub fn close() {
    if let Some(storage) = tab_storage() {
        let _ = storage.remove_item(OPEN);
    }
}
