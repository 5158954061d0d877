//! Drag handle of the panel when it is shown as a bottom sheet on phones.

use yew::prelude::*;

use crate::app::msg::Msg;
use crate::app::msg::PanelMsg;
use crate::i18n::Locale;
use crate::web::widgets::shell_text::Shell;

/// Properties of [`SheetHandle`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct Props {
    /// Whether the sheet is expanded.
    pub open: bool,
    /// UI language.
    pub locale: Locale,
    /// Callback for application messages.
    pub on: Callback<Msg>,
}

/// Minimum swipe distance that closes the sheet, in CSS pixels.
const SWIPE_PX: i32 = 24;

/// The sheet's handle. Tapping or dragging up moves to the next height; dragging down closes it.
#[component]
pub(crate) fn SheetHandle(props: &Props) -> Html {
    let Props { open, locale, on } = props;
    let text = Shell(*locale);
    let from = use_mut_ref(|| None::<i32>);
    let begin = {
        let from = from.clone();
        use_callback((), move |event: PointerEvent, ()| *from.borrow_mut() = Some(event.client_y()))
    };
    let end = use_callback(on.clone(), move |event: PointerEvent, on| {
        let Some(start) = from.borrow_mut().take() else { return };
        let moved = event.client_y() - start;
        if moved > SWIPE_PX {
            on.emit(Msg::Panel(PanelMsg::SetPanel(false)));
        } else {
            on.emit(Msg::Panel(PanelMsg::CycleSheet));
        }
    });
    let press = use_callback(on.clone(), |event: MouseEvent, on| {
        // Keyboard activation fires a click without pointer events.
        if event.detail() == 0 {
            on.emit(Msg::Panel(PanelMsg::CycleSheet));
        }
    });
    let name = if *open { text.close_panel() } else { text.open_panel() };
    html! {
        <button class="sheet-handle" aria-label={name} aria-expanded={open.to_string()}
            onpointerdown={begin} onpointerup={end} onclick={press}></button>
    }
}
