//! The storage layer for everything that a user enters: drafts, recent scenarios, tracks, results
//! and bookmarks.
//!
//! A value that browser storage rejects stays in memory, where reads find it, and is written again
//! after every later change. A value that another tab has changed is merged, or both are kept.

pub(crate) mod in_memory;
#[cfg(test)]
mod tests;

use std::cell::{Cell, RefCell};

/// Where values are stored.
pub(crate) struct Backend {
    pub get: fn(Area, &str) -> Option<String>,
    /// Returns false if it rejects the value.
    pub set: fn(Area, &str, &str) -> bool,
    pub remove: fn(Area, &str),
    pub keys: fn(Area) -> Vec<String>,
    /// Announces the change of a key to the components of this tab.
    pub notify: fn(&str),
    /// Asks the browser not to evict the storage, which now has something that the user made.
    pub persist: fn(),
}

/// Replaces the memory that stores values until the page has started.
pub(crate) fn install(backend: &'static Backend) {
    BACKEND.set(backend);
}

fn backend() -> &'static Backend {
    BACKEND.get()
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Area {
    /// `localStorage`, which all tabs share.
    Shared,
    /// `sessionStorage`.
    Tab,
}

/// How one type of value is stored.
pub(crate) struct Kind {
    pub area: Area,
    /// Combines this tab's value with another tab's. With `None`, this tab's value moves to a
    /// [`free_key`].
    pub merge: fn(ours: &str, theirs: &str) -> Option<String>,
    /// Returns the download that is offered for an unsaved value.
    pub export: fn(key: &str, value: &str) -> File,
}

/// A text file to download.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct File {
    /// The text that the file's name is derived from.
    pub title: String,
    pub extension: &'static str,
    pub text: String,
}

impl File {
    /// Creates a file that is named after the `title` statement of a scenario or track.
    pub(crate) fn titled(text: &str, extension: &'static str) -> Self {
        Self { title: title_of(text).to_owned(), extension, text: text.to_owned() }
    }
}

/// Returns the text of the first `title` statement. The rest of the source need not be valid.
pub(crate) fn title_of(source: &str) -> &str {
    source.lines().find_map(|line| line.strip_prefix("title ")).unwrap_or_default().trim()
}

/// A value that is only in memory.
struct Unsaved {
    kind: &'static Kind,
    key: String,
    /// The stored value that this one replaces.
    base: Option<String>,
    value: String,
    /// Whether losing it deserves a warning.
    warns: bool,
}

thread_local! {
    static BACKEND: Cell<&'static Backend> = const { Cell::new(&in_memory::BACKEND) };
    static UNSAVED: RefCell<Vec<Unsaved>> = const { RefCell::new(Vec::new()) };
}

impl Unsaved {
    fn is(&self, area: Area, key: &str) -> bool {
        self.kind.area == area && self.key == key
    }

    /// Writes the value without overwriting another tab's change, or keeps it in memory.
    fn save(mut self) {
        let area = self.kind.area;
        let stored = (backend().get)(area, &self.key);
        let theirs = stored.as_ref().filter(|theirs| stored != self.base && **theirs != self.value);
        match theirs.map(|theirs| (self.kind.merge)(&self.value, theirs)) {
            None => self.base = stored,
            Some(Some(merged)) => (self.base, self.value) = (stored, merged),
            Some(None) => (self.base, self.key) = (None, free_key(area, &self.key)),
        }
        (backend().notify)(&self.key);
        if !(backend().set)(area, &self.key, &self.value) {
            UNSAVED.with_borrow_mut(|all| all.push(self));
        }
    }
}

fn with_unsaved<T>(area: Area, key: &str, get: impl FnOnce(&Unsaved) -> T) -> Option<T> {
    UNSAVED.with_borrow(|all| all.iter().find(|unsaved| unsaved.is(area, key)).map(get))
}

fn take_unsaved(area: Area, key: &str) -> Option<Unsaved> {
    UNSAVED.with_borrow_mut(|all| {
        let index = all.iter().position(|unsaved| unsaved.is(area, key))?;
        Some(all.remove(index))
    })
}

pub(crate) fn read(area: Area, key: &str) -> Option<String> {
    with_unsaved(area, key, |unsaved| unsaved.value.clone()).or_else(|| (backend().get)(area, key))
}

/// Returns the keys that start with `prefix`, in no particular order.
pub(crate) fn keys(area: Area, prefix: &str) -> Vec<String> {
    let mut keys = (backend().keys)(area);
    UNSAVED.with_borrow(|all| {
        for unsaved in all {
            if unsaved.kind.area == area && !keys.contains(&unsaved.key) {
                keys.push(unsaved.key.clone());
            }
        }
    });
    keys.retain(|key| key.starts_with(prefix));
    keys
}

/// Returns the keys that start with `prefix` with their values, in no particular order.
pub(crate) fn entries(area: Area, prefix: &str) -> Vec<(String, String)> {
    let with_value = |key: String| read(area, &key).map(|value| (key, value));
    keys(area, prefix).into_iter().filter_map(with_value).collect()
}

/// Appends `+` to `key` until it is unused.
pub(crate) fn free_key(area: Area, key: &str) -> String {
    let mut key = key.to_owned();
    while read(area, &key).is_some() {
        key.push('+');
    }
    key
}

/// Stores a value that is based on the current one. Returns whether browser storage accepted it.
pub(crate) fn write(kind: &'static Kind, key: &str, value: &str) -> bool {
    put(kind, key, (backend().get)(kind.area, key), value, true)
}

/// Like [`write`], for a value that needs no warning if it is not saved.
pub(crate) fn write_quietly(kind: &'static Kind, key: &str, value: &str) -> bool {
    put(kind, key, (backend().get)(kind.area, key), value, false)
}

/// Like [`write`], for a value that is based on `base`, which was read earlier.
pub(crate) fn replace(kind: &'static Kind, key: &str, base: &str, value: &str) {
    put(kind, key, Some(base.to_owned()), value, true);
}

fn put(kind: &'static Kind, key: &str, base: Option<String>, value: &str, warns: bool) -> bool {
    if warns && kind.area == Area::Shared {
        (backend().persist)();
    }

    let base = take_unsaved(kind.area, key).map_or(base, |earlier| earlier.base);
    Unsaved { kind, key: key.to_owned(), base, value: value.to_owned(), warns }.save();
    retry();
    is_saved(kind.area, key)
}

/// Stores bookkeeping that holds no user data, if there is room for it.
pub(crate) fn write_marker(area: Area, key: &str, value: &str) {
    (backend().set)(area, key, value);
}

/// Removes a value. If it was unsaved, a value that another tab has stored since then remains.
pub(crate) fn remove(area: Area, key: &str) {
    if take_unsaved(area, key).is_none_or(|unsaved| unsaved.base == (backend().get)(area, key)) {
        (backend().remove)(area, key);
    }
    (backend().notify)(key);
    retry();
}

/// Removes a value, unless another tab has changed it from `value`.
pub(crate) fn remove_if_unchanged(area: Area, key: &str, value: &str) {
    if read(area, key).as_deref() == Some(value) {
        remove(area, key);
    }
}

/// Tries again to write the unsaved values.
pub(crate) fn retry() {
    // One at a time, so that `free_key` sees the others.
    for _ in 0..UNSAVED.with_borrow(Vec::len) {
        UNSAVED.with_borrow_mut(|all| all.remove(0)).save();
    }
}

pub(crate) fn is_saved(area: Area, key: &str) -> bool {
    with_unsaved(area, key, |_| ()).is_none()
}

/// Whether the value is unsaved and causes a warning.
pub(crate) fn warns_about(area: Area, key: &str) -> bool {
    with_unsaved(area, key, |unsaved| unsaved.warns) == Some(true)
}

/// Returns the downloads of everything that closing the tab would lose.
pub(crate) fn unsaved_files() -> Vec<File> {
    let mut files = Vec::new();
    UNSAVED.with_borrow(|all| {
        for unsaved in all.iter().filter(|unsaved| unsaved.warns) {
            let file = (unsaved.kind.export)(&unsaved.key, &unsaved.value);
            if !files.contains(&file) {
                files.push(file);
            }
        }
    });
    files
}
