//! Hooks for modal dialogs controlled by application state.

use web_sys::HtmlDialogElement;
use yew::prelude::*;

use crate::app::msg::Msg;

/// Returns a ref for a `dialog` element and keeps the dialog open or closed according to `open`.
#[hook]
pub fn use_dialog(open: bool) -> NodeRef {
    let dialog = use_node_ref();
    let of = dialog.clone();
    use_effect_with(open, move |open| {
        let Some(dialog) = of.cast::<HtmlDialogElement>() else { return };
        match (*open, dialog.open()) {
            (true, false) => {
                // This fails only if the dialog is already open.
                let _ = dialog.show_modal();
            }
            (false, true) => dialog.close(),
            _ => {}
        }
    });
    dialog
}

/// Returns a `cancel` (Escape) handler that emits `toggle` instead of letting the browser close the
/// dialog, so that the DOM and the application state stay in sync.
#[hook]
pub fn use_cancel(on: &Callback<Msg>, toggle: Msg) -> Callback<Event> {
    use_callback((on.clone(), toggle), |event: Event, (on, toggle)| {
        event.prevent_default();
        on.emit(toggle.clone());
    })
}
