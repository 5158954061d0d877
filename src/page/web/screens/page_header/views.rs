//! The switch between the views of a run. It keeps the run, its time and the selection.

use yew::prelude::*;

use super::{HeaderText, Menu};
use crate::app::focus_view::context::Request;
use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::{CompareMsg, PanelMsg};
use crate::app::screen::View;
use crate::app::setup::context as setup;
use crate::i18n::Locale;
use crate::i18n::compare::CompareText;
use crate::i18n::focus_view::FocusText;
use crate::i18n::summary::SummaryText;
use crate::web::context::Setup;
use crate::web::context::{FocusView, use_focus_view};
use crate::web::widgets::focus;
use crate::web::widgets::icon::{Icon, icon};

/// A wide window shows the menu's buttons in the header itself.
pub(super) fn switch(locale: Locale, view: &FocusView, setup: &Setup) -> Html {
    let text = SummaryText(locale);
    let show = |screen| focus::after_sending("#stage", &view.send, Request::Show(screen));
    let show_results =
        focus::after_sending("#results", &setup.send, setup::Request::ShowResults(true));
    let views = [
        (text.diagram(), !view.is_workbench, show(View::Diagram)),
        (text.results(), view.is_workbench && setup.shows_results, show_results),
        (
            HeaderText(locale).workbench(),
            view.is_workbench && !setup.shows_results,
            show(View::Workbench),
        ),
    ];

    let shown = views.iter().find(|(_, is_shown, _)| *is_shown).map(|(name, ..)| *name);
    let buttons = views.map(|(name, is_shown, onclick)| {
        html! { <button class="menu-item" aria-pressed={is_shown.to_string()} {onclick}>{ name }</button> }
    });

    html! {
        <Menu id="view-menu" name={text.views()} class="view-button" choice={shown} face={html! { <>{ shown }{ icon(Icon::Chevron) }</> }}>
            { for buttons }
        </Menu>
    }
}

/// Renders the button that starts or ends a comparison.
pub(super) fn compare_button(frame: &Frame, on: &Callback<Msg>) -> Html {
    let text = CompareText(frame.locale);
    let is_pair = frame.pair.is_some();
    let (name, sign, msg) = if is_pair {
        (text.close(), Icon::Cross, Msg::Compare(CompareMsg::End))
    } else {
        (text.open(), Icon::Pair, Msg::Panel(PanelMsg::ToggleCompare))
    };

    html! {
        <button class="button compare-button" onclick={on.reform(move |_| msg.clone())} aria-haspopup={(!is_pair).then_some("dialog")} aria-label={name}>
            { icon(sign) }<span class="wide-only">{ name }</span>
        </button>
    }
}

/// A slide's button that opens the other screen at the same instant.
#[component]
pub(crate) fn ScreenButton() -> Html {
    let (view, text) = (use_focus_view(), FocusText(use_context::<Locale>().unwrap_or_default()));
    let (screen, name, lines) = match view.is_workbench {
        false => (View::Workbench, text.open_workbench(), "M2.2 3h11.6v10H2.2zM10 3v10M2.2 10H10"),
        true => (View::Diagram, text.open_focus_view(), "M2.2 3h11.6v10H2.2zM5.4 10h5.2"),
    };
    let onclick = focus::after_sending("[data-testid=screen]", &view.send, Request::Show(screen));
    html! {
        <button class="icon-button" {onclick} aria-label={name} title={name} data-testid="screen">
            <svg class="icon" width="16" height="16" viewBox="0 0 16 16" aria-hidden="true" focusable="false">
                <path class="icon-line" d={lines} />
            </svg>
        </button>
    }
}
