//! The tools that the workbench and Results put in the header.

use std::rc::Rc;

use yew::prelude::*;

use super::verdicts::Verdicts;
use crate::i18n::actions::DeedText;
use crate::i18n::compare::CompareText;
use crate::i18n::shell::Shell;
use crate::state::actions::{ActionMenu, MenuKind};
use crate::state::frame::Frame;
use crate::state::msg::Msg;
use crate::state::setup::use_setup;
use crate::ui::focus;
use crate::ui::icon::{icon, Icon};
use crate::ui::page_header::{title, PageHeader};
use crate::ui::presenter::PresenterBar;

/// Properties of [`Header`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct Props {
    /// Frame to render.
    pub frame: Rc<Frame>,
    /// Callback for application messages.
    pub on: Callback<Msg>,
}

/// The header.
#[component]
pub fn Header(props: &Props) -> Html {
    let Props { frame, on } = props;
    let text = Shell(frame.locale);
    let panel = use_callback((on.clone(), frame.panel_open), |_: MouseEvent, (on, open)| {
        on.emit(Msg::SetPanel(!open))
    });
    let action_text = DeedText(frame.locale);
    let act = use_callback(on.clone(), |_: MouseEvent, on| {
        on.emit(Msg::Hands(Some(ActionMenu::of(MenuKind::All))));
    });
    let pair = frame.pair.is_some();
    let compare = use_callback((on.clone(), pair), |_: MouseEvent, (on, pair)| {
        on.emit(if *pair { Msg::EndCompare } else { Msg::ToggleCompare });
    });
    let compare_text = CompareText(frame.locale);
    let compare_name = if pair { compare_text.close() } else { compare_text.open() };
    let setup = use_setup();
    if frame.presenting {
        return html! { <PresenterBar frame={frame.clone()} on={on.clone()} title={title(frame)} /> };
    }
    html! {
        <PageHeader class="header" frame={frame.clone()} on={on.clone()}>
            <>if !pair && !setup.shows_results { <Verdicts frame={frame.clone()} on={on.clone()} /> }</>
            <button class="button compare-button" onclick={compare} aria-haspopup={(!pair).then_some("dialog")} aria-label={compare_name}>
                { icon(if pair { Icon::Cross } else { Icon::Pair }) }<span class="wide-only">{ compare_name }</span>
            </button>
            <button class="icon-button act-button" onclick={act} aria-label={action_text.act()} title={action_text.act()} aria-haspopup="dialog">{ icon(Icon::Bolt) }</button>
            <button class="icon-button panel-button" onclick={panel} aria-expanded={frame.panel_open.to_string()} aria-label={text.open_panel()}>{ icon(Icon::Menu) }</button>
        </PageHeader>
    }
}

/// Renders the exit button of presentation mode, which has no header.
pub fn leave_present(frame: &Frame, on: &Callback<Msg>) -> Html {
    if !frame.presenting {
        return Html::default();
    }
    let text = Shell(frame.locale);
    let leave = on.reform(|_: MouseEvent| {
        focus::first_seen(&["#stage"]);
        Msg::Present(false)
    });
    html! {
        <button key="leave" class="button quiet present-leave" onclick={leave} aria-label={text.leave_present()} title={text.leave_present()} data-testid="leave-present">
            <kbd class="keycap">{ "Esc" }</kbd>{ icon(Icon::Cross) }
        </button>
    }
}
