//! Settings and positions in browser storage. A full or blocked storage loses them silently; what a
//! user enters goes through [`super::storage`].

use super::storage::{self, Area};

pub(crate) fn read(key: &str) -> Option<String> {
    storage::read(Area::Shared, key)
}

pub(crate) fn write(key: &str, value: &str) {
    storage::write_marker(Area::Shared, key, value);
}

pub(crate) fn read_for_tab(key: &str) -> Option<String> {
    storage::read(Area::Tab, key)
}

pub(crate) fn write_for_tab(key: &str, value: &str) {
    storage::write_marker(Area::Tab, key, value);
}

/// Removes and returns a value of this tab.
pub(crate) fn take_for_tab(key: &str) -> Option<String> {
    let value = read_for_tab(key)?;
    storage::remove(Area::Tab, key);
    Some(value)
}
