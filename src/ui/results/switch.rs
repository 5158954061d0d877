//! The header's switch between the diagram and the results.

use yew::prelude::*;

use crate::i18n::summary::SummaryText;
use crate::i18n::Locale;
use crate::state::setup::{use_setup, Request};
use crate::ui::focus;

const DIAGRAM_ICON: &str = "M2 2.8h12v4H2zM2 9.2h12v4H2zM6 2.8v4M10 9.2v4";
const RESULTS_ICON: &str = "M2.4 13.6h11.2M4.4 11V8M8 11V2.8M11.6 11V5.6";

/// The switch. Where the header is short of room, only the view that is not shown has a button.
#[component]
pub(crate) fn ViewSwitch() -> Html {
    let setup = use_setup();
    let text = SummaryText(use_context::<Locale>().unwrap_or_default());
    let button = |is_results: bool, name: &'static str, icon: &'static str| {
        let send = setup.send.clone();
        let onclick = move |_: MouseEvent| {
            send.emit(Request::ShowResults(is_results));
            focus::when_drawn(if is_results { "#results" } else { "#stage" });
        };
        html! {
            <button aria-pressed={(setup.shows_results == is_results).to_string()} aria-label={name} {onclick}>
                <svg class="icon" width="16" height="16" viewBox="0 0 16 16" aria-hidden="true" focusable="false"><path class="icon-line" d={icon} /></svg>
                <span>{ name }</span>
            </button>
        }
    };
    html! {
        <div class="segment view-switch" role="group" aria-label={text.views()}>
            { button(false, text.diagram(), DIAGRAM_ICON) }
            { button(true, text.results(), RESULTS_ICON) }
        </div>
    }
}
