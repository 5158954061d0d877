//! Modal dialogs controlled by application state.

use web_sys::HtmlDialogElement;
use yew::prelude::*;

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

/// Returns the handler of a dialog's `cancel` event (Escape), which closes it and emits `close`.
/// The `close` event would be too late: the browser may handle further keys before it.
pub(crate) fn on_cancel(close: Callback<()>) -> Callback<Event> {
    Callback::from(move |event: Event| {
        // A file input in the dialog also fires `cancel`, when its chooser is dismissed.
        if let Some(dialog) = event.target_dyn_into::<HtmlDialogElement>() {
            dialog.close();
            close.emit(());
        }
    })
}
