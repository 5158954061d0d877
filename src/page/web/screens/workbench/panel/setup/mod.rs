//! The Scenario tab's switch between Setup and Source, with undo and redo, and the Setup form.

mod field;
mod form;
mod import;
mod pending;
mod reset;
mod section;
mod traffic;

use std::rc::Rc;

use lockstep_view::compare::Side;
use yew::prelude::*;

use crate::app::frame::Frame;
use crate::app::msg::{Msg, Tab};
use crate::app::msg::{PanelMsg, RunMsg};
use crate::app::setup::context::Request;
use crate::i18n::setup::SetupText;
use crate::web::context::use_setup;
pub(crate) use field::Field;
pub(super) use pending::{Input, use_input};

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub frame: Rc<Frame>,
    pub on: Callback<Msg>,
    pub input: UseStateHandle<Input>,
    /// Whether the editor has source that has not been run.
    pub has_draft: bool,
    /// The editor.
    #[prop_or_default]
    pub children: Html,
}

/// The Scenario tab.
#[component]
pub(super) fn ScenarioTab(props: &Props) -> Html {
    let Props { frame, on, input, has_draft, children } = props;
    let (text, setup) = (SetupText(frame.locale), use_setup());
    let request = |request: Request| setup.send.reform(move |_: MouseEvent| request.clone());
    let shows_setup = setup.shows_setup;
    // The second run of a comparison can undo only its manual actions.
    let (can_undo, can_redo) = match frame.side {
        Some(Side::Second) => (frame.written.is_some(), false),
        _ => (setup.can_undo || frame.written.is_some(), setup.can_redo),
    };
    let redo = if can_redo { request(Request::Redo) } else { Callback::noop() };
    html! {
        <div class={classes!("scenario-views", shows_setup.then_some("shows-setup"))}>
            <div class="scenario-bar">
                <div class="segment" role="group" aria-label={text.views()}>
                    <button aria-pressed={shows_setup.to_string()} onclick={request(Request::ShowSetup)} data-testid="show-setup">{ text.setup() }</button>
                    <button aria-pressed={(!shows_setup).to_string()} onclick={on.reform(|_| Msg::Panel(PanelMsg::OpenTab(Tab::Scenario)))} data-testid="show-source">{ text.source() }</button>
                </div>
                <button class="button small" aria-disabled={(!can_undo).to_string()} onclick={on.reform(|_| Msg::Run(RunMsg::Undo))} data-testid="undo">{ text.undo() }</button>
                <button class="button small" aria-disabled={(!can_redo).to_string()} onclick={redo} data-testid="redo">{ text.redo() }</button>
            </div>
            if shows_setup {
                <form::SetupForm frame={frame.clone()} on={on.clone()} input={input.clone()} has_draft={*has_draft} />
            } else {
                { children.clone() }
            }
        </div>
    }
}

/// Returns the callback for the tab bar, whose Scenario tab returns to the view that was last open.
#[hook]
pub(super) fn use_tab_callback(on: &Callback<Msg>) -> Callback<Msg> {
    let (setup, on) = (use_setup(), on.clone());
    Callback::from(move |msg| match msg {
        Msg::Panel(PanelMsg::OpenTab(Tab::Scenario)) if setup.shows_setup => {
            setup.send.emit(Request::ShowSetup)
        }
        msg => on.emit(msg),
    })
}

/// Sends a request for a new source to the run that the panel shows.
fn submit(frame: &Frame, on: &Callback<Msg>, send: &Callback<Request>, request: Request) {
    match (frame.side, request) {
        (
            Some(Side::Second),
            Request::Restart(text) | Request::Continue(text) | Request::Open(text),
        ) => on.emit(Msg::Run(RunMsg::RunText(text))),
        (_, request) => send.emit(request),
    }
}
