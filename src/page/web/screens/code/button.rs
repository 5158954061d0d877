//! The button that opens and closes the Code pane.

use std::rc::Rc;

use yew::prelude::*;

use super::text::CodeText;
use crate::app::focus_view::context::Request;
use crate::app::frame::Frame;
use crate::web::context::use_focus_view;
use crate::web::context::use_teaching;
use crate::web::widgets::icon::{Icon, icon};

pub(crate) const BUTTON: &str = ".code-button";

/// Whether the frame shows one run that has started.
#[hook]
pub(crate) fn use_has_code(frame: &Frame) -> bool {
    let is_interlude = use_teaching()
        .state
        .position
        .is_some_and(|at| frame.presenting && at.interlude().is_some());
    let is_welcome = use_focus_view().welcome.is_some();
    frame.event > 0 && !is_interlude && frame.pair.is_none() && !is_welcome
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub class: &'static str,
    pub frame: Rc<Frame>,
}

#[component]
pub(crate) fn CodeButton(Props { class, frame }: &Props) -> Html {
    let view = use_focus_view();
    let has_code = use_has_code(frame);
    let text = CodeText(frame.locale);
    let onclick = view.on(Request::ShowCode(!view.shows_code));

    html! {
        <button class={classes!(*class, "code-button")} hidden={!has_code} title={text.hint()} aria-label={text.code()} aria-pressed={view.shows_code.to_string()} {onclick}>
            { icon(Icon::Code) }<span>{ text.code() }</span>
        </button>
    }
}
