//! Editor drafts: edits that have not been run yet. Session storage ties a draft to its source, so
//! that it survives a reload and switching scenarios. A copy among the recent scenarios outlives
//! the tab.

use crate::base::storage;
use crate::base::storage::Area;
use crate::lesson::draft_keys;
use crate::lesson::draft_keys::{DRAFT, OPEN, key};
use crate::playground::recent;
use crate::playground::recent::Status;

/// The cause of a change to the editor's text.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Change {
    Edit,
    /// A file or a recent scenario replaces the text.
    Open,
    Reset,
}

fn now_ms() -> u64 {
    js_sys::Date::now() as u64
}

/// Takes over the draft that a released version stored for lesson `id` or for `source`.
pub(crate) fn migrate(id: &str, source: &str) {
    draft_keys::migrate(id, source);
    if let Some(draft) = kept(source) {
        recent::include(&draft, now_ms());
    }
}

/// Saves the draft of the source `of`, or removes it if `draft` is `None`.
pub(crate) fn keep(of: &str, draft: Option<&str>) {
    let name = key(of);
    if let Some(draft) = draft {
        storage::write(&DRAFT, &name, draft);
        storage::write_marker(Area::Tab, OPEN, &name);
    } else {
        storage::remove(Area::Tab, &name);
        close();
    }
}

/// Records a change from one draft to another among the recent scenarios.
pub(crate) fn record(change: Change, old: Option<&str>, new: Option<&str>) {
    let status = match change {
        Change::Edit => return recent::edit(old, new, now_ms()),
        Change::Open => Status::Draft,
        Change::Reset => Status::Discarded,
    };
    if let Some(old) = old {
        recent::record(old, status, now_ms());
    }
    recent::edit(None, new, now_ms());
}

/// Returns the saved draft of the source `of`, if it differs from that source.
pub(crate) fn kept(of: &str) -> Option<String> {
    storage::read(Area::Tab, &key(of)).filter(|draft| draft != of)
}

/// Whether this source was being edited before the page was reloaded. Clears the marker.
pub(crate) fn was_open(of: &str) -> bool {
    let is_open = storage::read(Area::Tab, OPEN) == Some(key(of));
    if is_open {
        close();
    }
    is_open
}

/// Clears the marker of the most recently edited draft.
pub(crate) fn close() {
    storage::remove(Area::Tab, OPEN);
}
