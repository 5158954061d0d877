//! Access to Web Storage, and notification of changes.

use std::cell::{Cell, OnceCell, RefCell};
use std::rc::{Rc, Weak};

use gloo_events::EventListener;
use js_sys::Reflect;
use web_sys::Storage;
use yew::Callback;

use super::embed::is_embedded;
use crate::base::storage::{self, Area, Backend};

pub(crate) static BACKEND: Backend = Backend { get, set, remove, keys, notify, persist };

/// Returns `None` if storage is blocked, and in an embedded player.
fn storage(area: Area) -> Option<Storage> {
    let window = web_sys::window().filter(|_| !is_embedded())?;
    match area {
        Area::Shared => window.local_storage().ok()?,
        Area::Tab => window.session_storage().ok()?,
    }
}

fn get(area: Area, key: &str) -> Option<String> {
    storage(area)?.get_item(key).ok()?
}

/// Returns false if storage is full or blocked. An embedded player discards the value by design.
fn set(area: Area, key: &str, value: &str) -> bool {
    is_embedded() || storage(area).is_some_and(|storage| storage.set_item(key, value).is_ok())
}

fn remove(area: Area, key: &str) {
    if let Some(storage) = storage(area) {
        // This fails only if storage is blocked.
        let _ = storage.remove_item(key);
    }
}

fn keys(area: Area) -> Vec<String> {
    let Some(storage) = storage(area) else { return Vec::new() };
    (0..storage.length().unwrap_or(0)).filter_map(|index| storage.key(index).ok()?).collect()
}

/// Asks once for each page load. Only a secure context has a storage manager.
fn persist() {
    let Some(window) = web_sys::window().filter(|window| window.is_secure_context()) else {
        return;
    };
    let manager = window.navigator().storage();
    if !is_embedded() && !manager.is_undefined() && !HAS_ASKED.replace(true) {
        // A refusal leaves the storage as it is.
        let _ = manager.persist();
    }
}

/// A subscription to changes, which ends when it is dropped.
pub(crate) struct Watcher {
    prefix: &'static str,
    onchange: Callback<()>,
}

thread_local! {
    static HAS_ASKED: Cell<bool> = const { Cell::new(false) };
    static WATCHERS: RefCell<Vec<Weak<Watcher>>> = const { RefCell::new(Vec::new()) };
    static OTHER_TABS: OnceCell<Option<EventListener>> = const { OnceCell::new() };
}

/// Calls `onchange` after any tab has changed a key that starts with `prefix`.
pub(crate) fn watch(prefix: &'static str, onchange: Callback<()>) -> Rc<Watcher> {
    OTHER_TABS.with(|listener| {
        listener.get_or_init(listen_to_other_tabs);
    });
    let watcher = Rc::new(Watcher { prefix, onchange });
    WATCHERS.with_borrow_mut(|all| {
        all.retain(|watcher| watcher.strong_count() > 0);
        all.push(Rc::downgrade(&watcher));
    });
    watcher
}

fn listen_to_other_tabs() -> Option<EventListener> {
    Some(EventListener::new(&web_sys::window()?.into(), "storage", |event| {
        storage::retry();
        // The key is null if storage was cleared.
        let key = Reflect::get(event, &"key".into()).ok().and_then(|key| key.as_string());
        notify(&key.unwrap_or_default());
    }))
}

/// Notifies the watchers of `key`, or all of them if it is empty. They run in a microtask, because
/// the caller may be in the middle of an update.
fn notify(key: &str) {
    let key = key.to_owned();
    wasm_bindgen_futures::spawn_local(async move {
        for watcher in WATCHERS.with_borrow(Vec::clone).iter().filter_map(Weak::upgrade) {
            if key.is_empty() || key.starts_with(watcher.prefix) {
                watcher.onchange.emit(());
            }
        }
    });
}
