//! The diagram's selection, and the handlers of the pointer and the keyboard that change it.

use std::rc::Rc;

use lockstep_view::actions::ActionTarget;
use yew::prelude::*;

use super::clicks::{WorkbenchHandlers, is_enter_on_diagram, select, select_by_arrow, use_clicks};
use super::component::Props;
use super::content::Content;
use crate::app::focus_view::context::Request;
use crate::app::msg::PanelMsg;
use crate::app::msg::{Msg, Tab};
use crate::web::context::FocusView;
use crate::web::screens::actions;
use crate::web::widgets::focus;
use crate::web::widgets::keys::on_escape;

#[derive(Clone, Copy)]
pub(super) struct Selection {
    pub target: Option<ActionTarget>,
    pub has_card: bool,
    /// Whether a click in this diagram has opened a card.
    is_clicked: bool,
}

impl Selection {
    pub(super) fn of(props: &Props, view: &FocusView) -> Self {
        let side = props.frame.side;
        let entity = props.throttled.selection.map(ActionTarget::Subject);
        let clicked = view.card.filter(|(_, own)| *own == side).map(|(target, _)| target);
        let target =
            entity.or(clicked.filter(|target| !matches!(target, ActionTarget::Subject(_))));

        // The workbench also selects from its timeline and its panel, where a card would be in the way.
        let has_card =
            target.is_some() && (target == clicked || !view.is_workbench && side.is_none());
        Self { target, has_card, is_clicked: clicked.is_some() }
    }
}

pub(super) struct Handlers {
    pub select: Callback<Option<ActionTarget>>,
    pub click: Callback<MouseEvent>,
    pub menu: Callback<MouseEvent>,
    pub arrow: Callback<KeyboardEvent>,
    pub escape: Option<Callback<KeyboardEvent>>,
    pub workbench: WorkbenchHandlers,
}

#[hook]
pub(super) fn use_handlers(
    props: &Props,
    view: &FocusView,
    content: &Content,
    host: &NodeRef,
) -> Handlers {
    let Props { frame, on, .. } = props;
    let is_workbench = view.is_workbench;

    let opens_why = is_workbench && frame.shows_panel() && frame.tab != Tab::Inspect;
    let inputs = (on.clone(), view.send.clone(), frame.side, opens_why);
    let select =
        use_callback(inputs, |target: Option<ActionTarget>, (on, send, side, opens_why)| {
            select(target, *side, on, send);
            if *opens_why && matches!(target, Some(ActionTarget::Subject(_))) {
                on.emit(Msg::Panel(PanelMsg::OpenTab(Tab::Why)));
            }
        });
    let workbench = use_memo(is_workbench.then(|| on.clone()), |on| {
        on.as_ref().map(WorkbenchHandlers::new).unwrap_or_default()
    });
    let click = use_clicks(select.clone());

    let inputs = (on.clone(), frame.clone(), Rc::clone(&content.drawing), is_workbench);
    let arrow =
        use_callback(inputs, move |event: KeyboardEvent, (on, frame, drawing, is_workbench)| {
            if *is_workbench && frame.selection.is_some() && is_enter_on_diagram(&event) {
                event.prevent_default();
                return on.emit(Msg::Panel(PanelMsg::OpenTab(Tab::Why)));
            }

            // Without a selection, left and right move through the run.
            if frame.selection.is_some() || matches!(&*event.key(), "ArrowUp" | "ArrowDown") {
                select_by_arrow(&event, frame, &drawing.scene, on);
            }
        });

    let menu = use_callback(on.clone(), |event: MouseEvent, on| actions::asked(&event, on));
    actions::use_long_press(host, &menu);

    let escape = escape(props, view, content, &select);
    Handlers { select, click, menu, arrow, escape, workbench: (*workbench).clone() }
}

/// Returns the handler with which Escape ends the selection, or else closes an open node.
fn escape(
    props: &Props,
    view: &FocusView,
    content: &Content,
    select: &Callback<Option<ActionTarget>>,
) -> Option<Callback<KeyboardEvent>> {
    let selection = Selection::of(props, view);
    let is_inside = content.drawing.scene.inside.is_some();

    let action = if selection.has_card && (selection.is_clicked || is_inside) {
        select.reform(|()| None)
    } else if is_inside && selection.target.is_none() && !props.frame.presenting {
        view.send.reform(|()| Request::LookInside(None))
    } else {
        return None;
    };
    Some(on_escape(action.reform(|()| focus::first_seen(&[".diagram-scroll"]))))
}
