//! Hooks and controls for stored data.

mod delete_button;
pub(crate) mod text;
mod warning;

use yew::prelude::*;

use super::download::save;
use crate::app::frame::Frame;
use crate::base::storage::File;
use crate::lesson::solved::SolvedExercises;
use crate::web::platform::storage::watch;
use crate::web::screens::export::file_stem;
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

/// Records that the learner has solved the lesson's exercise. A presenter's solution does not count.
#[hook]
pub(crate) fn use_record_solved(frame: &Frame, is_reached: bool) {
    let counts = is_reached && !frame.presenting && !frame.scenario.program.goals.is_empty();
    let id = frame.scenario.lesson_id().filter(|_| counts).map(str::to_owned);
    use_effect_with(id, |id| id.iter().for_each(|id| SolvedExercises::remember(id)));
}

fn file_name(file: &File) -> String {
    format!("{}.{}", file_stem(&file.title, "lockstep"), file.extension)
}

/// Returns a click handler that downloads a file.
pub(crate) fn download(file: &File) -> Callback<MouseEvent> {
    let (name, text) = (file_name(file), file.text.clone());
    Callback::from(move |_| {
        save(&name, &text);
    })
}
