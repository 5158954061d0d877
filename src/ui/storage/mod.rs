//! Hooks and controls for stored data.

mod delete_button;
mod warning;

use yew::prelude::*;

use super::export::file_stem;
use super::panel::files::save;
use crate::state::storage::{watch, File};
pub(crate) use delete_button::DeleteButton;
pub(crate) use warning::{PageWarning, StorageWarning};

/// Calls the first render's `onchange` after any tab has changed a key that starts with `prefix`.
#[hook]
pub(crate) fn use_storage_change(prefix: &'static str, onchange: Callback<()>) {
    use_memo((), |()| watch(prefix, onchange));
}

/// Returns the result of `load`, which runs again after a key that starts with `prefix` changes.
#[hook]
pub(crate) fn use_stored<T>(prefix: &'static str, load: fn() -> T) -> UseStateHandle<T>
where
    T: PartialEq + 'static,
{
    let value = use_state_eq(load);
    let setter = value.setter();
    use_storage_change(prefix, Callback::from(move |()| setter.set(load())));
    value
}

fn file_name(file: &File) -> String {
    format!("{}.{}", file_stem(&file.title, "lockstep"), file.extension)
}

/// Returns a click handler that downloads a file.
pub(crate) fn download(file: &File) -> Callback<MouseEvent> {
    let (name, text) = (file_name(file), file.text.clone());
    Callback::from(move |_| {
        // The browser reports a blocked download itself.
        let _ = save(&name, &text);
    })
}
