//! The switch between the views of a run. It keeps the run, its time and the selection.

use yew::prelude::*;

use super::{HeaderText, Menu};
use crate::i18n::focus_view::FocusText;
use crate::i18n::summary::SummaryText;
use crate::i18n::Locale;
use crate::state::focus_view::FocusView;
use crate::state::focus_view::{use_focus_view, Request, Screen};
use crate::state::setup::Setup;
use crate::state::setup::{self};
use crate::ui::focus;
use crate::ui::icon::{icon, Icon};

/// A wide window shows the menu's buttons in the header itself.
pub(super) fn switch(locale: Locale, view: &FocusView, setup: &Setup) -> Html {
    let text = SummaryText(locale);
    let names = [text.diagram(), text.results(), HeaderText(locale).workbench()];
    let [diagram, results, workbench] = names;
    let shown = if view.is_shown {
        diagram
    } else if setup.shows_results {
        results
    } else {
        workbench
    };

    let handlers = [
        view.on(Request::Show(Screen::Focus)),
        setup.send.reform(|()| setup::Request::ShowResults(true)),
        view.on(Request::Show(Screen::Workbench)),
    ];
    let buttons = names.into_iter().zip(handlers).map(|(name, show)| {
        let onclick = show.reform(move |_: MouseEvent| focus::when_drawn(if name == results { "#results" } else { "#stage" }));
        html! { <button class="menu-item" aria-pressed={(name == shown).to_string()} {onclick}>{ name }</button> }
    });

    html! {
        <Menu id="view-menu" name={text.views()} class="view-button" face={html! { <>{ shown }{ icon(Icon::Chevron) }</> }}>
            { for buttons }
        </Menu>
    }
}

/// A slide's button that opens the other screen at the same instant.
#[component]
pub(crate) fn ScreenButton() -> Html {
    let (view, text) = (use_focus_view(), FocusText(use_context::<Locale>().unwrap_or_default()));
    let (screen, name, lines) = match view.is_shown {
        true => (Screen::Workbench, text.open_workbench(), "M2.2 3h11.6v10H2.2zM10 3v10M2.2 10H10"),
        false => (Screen::Focus, text.open_focus_view(), "M2.2 3h11.6v10H2.2zM5.4 10h5.2"),
    };
    let onclick = view.send.reform(move |_: MouseEvent| {
        focus::when_drawn("[data-testid=screen]");
        Request::Show(screen)
    });
    html! {
        <button class="icon-button" {onclick} aria-label={name} title={name} data-testid="screen">
            <svg class="icon" width="16" height="16" viewBox="0 0 16 16" aria-hidden="true" focusable="false">
                <path class="icon-line" d={lines} />
            </svg>
        </button>
    }
}
