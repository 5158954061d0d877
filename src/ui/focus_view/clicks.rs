//! Clicks on a picture that may be redrawn while the mouse button is down.

use lockstep_view::actions::ActionTarget;
use web_sys::Element;
use yew::prelude::*;

use crate::ui::actions::on_thing;

#[derive(Default)]
enum Press {
    #[default]
    None,
    Down(Element, ActionTarget),
    /// Its target is selected, so a click event that follows is ignored.
    Handled,
}

/// Returns the handler for `mousedown`, `mouseup` and `click`. It selects what was pressed, even if
/// that element has since been removed, for which the browser fires no click.
#[hook]
pub(super) fn use_clicks(select: Callback<Option<ActionTarget>>) -> Callback<MouseEvent> {
    let press = use_mut_ref(Press::default);

    Callback::from(move |event: MouseEvent| {
        let element = event.target_dyn_into::<Element>().filter(|_| event.button() == 0);
        let Some(element) = element else { return };

        let next = match (&*event.type_(), press.take()) {
            ("mousedown", _) => match on_thing(&element) {
                Some(target) => Press::Down(element, target),
                None => Press::None,
            },
            ("mouseup", Press::Down(pressed, target))
                if !pressed.is_connected() || on_thing(&pressed) != Some(target) =>
            {
                select.emit(Some(target));
                Press::Handled
            }
            ("mouseup", _) | (_, Press::Handled) => Press::None,
            (_, unchanged) => {
                select.emit(on_thing(&element));
                unchanged
            }
        };
        press.replace(next);
    })
}
