//! A substitute for Web Storage. Each test has its own, since it has its own thread.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;

use super::{Area, Backend};

pub(super) static BACKEND: Backend =
    Backend { get, set, remove, keys, notify: |_| (), persist: || () };

thread_local! {
    static ITEMS: RefCell<BTreeMap<(Area, String), String>> = RefCell::default();
    static IS_FULL: Cell<bool> = const { Cell::new(false) };
}

pub(crate) fn get(area: Area, key: &str) -> Option<String> {
    ITEMS.with_borrow(|items| items.get(&(area, key.to_owned())).cloned())
}

pub(crate) fn set(area: Area, key: &str, value: &str) -> bool {
    if !IS_FULL.get() {
        ITEMS.with_borrow_mut(|items| items.insert((area, key.to_owned()), value.to_owned()));
    }
    !IS_FULL.get()
}

pub(crate) fn remove(area: Area, key: &str) {
    ITEMS.with_borrow_mut(|items| items.remove(&(area, key.to_owned())));
}

pub(crate) fn keys(area: Area) -> Vec<String> {
    ITEMS.with_borrow(|items| {
        items.keys().filter(|(of, _)| *of == area).map(|(_, key)| key.clone()).collect()
    })
}

/// Sets whether every write is rejected.
#[cfg(test)]
pub(crate) fn set_full(is_full: bool) {
    IS_FULL.set(is_full);
}

/// Runs `action` in a tab that has nothing in memory and whose writes succeed.
#[cfg(test)]
pub(crate) fn in_other_tab<T>(action: impl FnOnce() -> T) -> T {
    let (unsaved, was_full) = (super::UNSAVED.take(), IS_FULL.replace(false));
    let result = action();
    super::UNSAVED.set(unsaved);
    IS_FULL.set(was_full);
    result
}
