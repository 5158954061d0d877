//! Selection with the mouse and the arrow keys.

use lockstep_sim::world::subject::Subject;
use lockstep_view::actions::ActionTarget;
use lockstep_view::compare::Side;
use web_sys::Element;
use yew::prelude::*;

use crate::app::focus_view::context::Request;
use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::RunMsg;
use crate::diagram::keyboard::{Arrow, moved};
use crate::diagram::scene::Scene;
use crate::web::screens::actions::on_thing;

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

/// Selects an object and opens its card, or clears the selection.
pub(crate) fn select(
    target: Option<ActionTarget>,
    side: Option<Side>,
    on: &Callback<Msg>,
    send: &Callback<Request>,
) {
    let subject = match target {
        Some(ActionTarget::Subject(subject)) => Some(subject),
        _ => None,
    };
    on.emit(Msg::Run(RunMsg::Select(subject)));
    send.emit(Request::ShowCard(target.map(|target| (target, side))));
}

/// Moves the selection if the event is an arrow key without a modifier.
pub(super) fn select_by_arrow(
    event: &KeyboardEvent,
    frame: &Frame,
    scene: &Scene,
    on: &Callback<Msg>,
) {
    let is_plain = !(event.alt_key() || event.ctrl_key() || event.meta_key() || event.shift_key());
    let turns_slide = frame.presenting && matches!(&*event.key(), "ArrowLeft" | "ArrowRight");
    if let Some(arrow) = Arrow::of_key(&event.key()).filter(|_| is_plain && !turns_slide) {
        // Keep the global arrow-key shortcuts from stepping through the run.
        event.prevent_default();
        if let Some(subject) = moved(&scene.diagram, frame.selection, arrow) {
            on.emit(Msg::Run(RunMsg::Select(Some(subject))));
        }
    }
}

pub(crate) fn subject_at(event: &Event) -> Option<Subject> {
    match on_thing(&event.target_dyn_into()?)? {
        ActionTarget::Subject(subject) => Some(subject),
        _ => None,
    }
}

/// The handlers that connect the diagram with the timeline and the panel.
#[derive(Clone, Default)]
pub(super) struct WorkbenchHandlers {
    pub onpointerover: Option<Callback<PointerEvent>>,
    pub onpointerleave: Option<Callback<PointerEvent>>,
    pub ondblclick: Option<Callback<MouseEvent>>,
}

impl WorkbenchHandlers {
    pub(super) fn new(on: &Callback<Msg>) -> Self {
        let send = on.clone();
        let zoom = Callback::from(move |event: MouseEvent| {
            if let Some(subject) = subject_at(&event) {
                send.emit(Msg::Run(RunMsg::Zoom(subject)));
            }
        });

        Self {
            onpointerover: Some(
                on.reform(|event: PointerEvent| Msg::Run(RunMsg::Hover(subject_at(&event)))),
            ),
            onpointerleave: Some(on.reform(|_| Msg::Run(RunMsg::Hover(None)))),
            ondblclick: Some(zoom),
        }
    }
}

pub(super) fn is_enter_on_diagram(event: &KeyboardEvent) -> bool {
    let has_modifier = event.alt_key() || event.ctrl_key() || event.meta_key() || event.shift_key();
    let target = event.target_dyn_into::<Element>();
    let is_diagram = target.is_some_and(|target| target.class_list().contains("diagram-scroll"));
    event.key() == "Enter" && is_diagram && !has_modifier
}
