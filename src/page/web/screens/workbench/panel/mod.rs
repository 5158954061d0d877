//! Side panel with the Why, Log, Charts and Scenario tabs.
//!
//! Only the active tab is mounted, so state that must outlive it (the editor draft and the log
//! filter) is kept here.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::app::frame::Frame;
use crate::app::msg::PanelMsg;
use crate::app::msg::{Msg, Tab};
use crate::base::document::DocumentId;
use crate::base::merge::merge;
use crate::i18n::compare::CompareText;
use crate::i18n::panel::PanelText;
use crate::web::context::use_setup;
use crate::web::screens::workbench::comparison::sign;

mod cause_chain;
mod charts;
mod completion;
mod diagnostics;
mod drafts;
mod editor;
mod editor_bar;
mod expectations;
mod fields;
pub(crate) mod files;
mod goal;
mod inspect;
mod inspect_fields;
mod inspect_pop;
mod lag_map;
mod legend;
mod lifecycle;
mod log;
mod lookup;
pub(crate) mod lookup_text;
mod recent;
mod reference;
mod sequence;
mod setup;
mod source_check;
mod step_view;
mod subject;
mod syntax_highlight;
mod throttle;
mod views;
pub(crate) mod views_text;
mod violation;
mod warnings;
mod why;

pub(crate) use crate::web::widgets::prose::{breakable, prose};
pub(crate) use editor::Draft;
pub(crate) use log::Filter;
pub(crate) use {
    expectations::{GoalState, goal_states},
    setup::Field,
    why::summary,
};

/// Properties of [`Panel`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct Props {
    /// Frame to render.
    pub frame: Rc<Frame>,
    /// Callback for application messages.
    pub on: Callback<Msg>,
}

/// Tabs in display order.
const TABS: [Tab; 4] = [Tab::Why, Tab::Log, Tab::Charts, Tab::Scenario];

/// Maps a sub-view to the tab whose button represents it.
fn button(tab: Tab) -> Tab {
    match tab {
        Tab::Lesson | Tab::Inspect => Tab::Why,
        tab => tab,
    }
}

fn name(tab: Tab, texts: PanelText) -> &'static str {
    match tab {
        Tab::Lesson | Tab::Why | Tab::Inspect => texts.why(),
        Tab::Log => texts.log(),
        Tab::Charts => texts.charts(),
        Tab::Scenario => texts.scenario(),
    }
}

/// The side panel.
#[component]
pub(crate) fn Panel(props: &Props) -> Html {
    let Props { frame, on } = props;
    let texts = PanelText(frame.locale);
    let tab = if frame.tab == Tab::Lesson { Tab::Why } else { frame.tab };
    // Fields unfold within the same content.
    let content = if tab == Tab::Inspect { Tab::Why } else { tab };
    let draft = use_state(|| None::<Draft>);
    let view = step_view::use_step_view(frame);
    // A view that a step opens starts narrow, so that the diagram keeps its size.
    let (own_wide, step_wide) = (use_state(|| true), use_state(|| false));
    let wide = if view.is_some() { step_wide } else { own_wide };
    let is_step_view = view.is_some();
    let filter = step_view::use_log_filter(view);
    let range = use_state(charts::Range::default);
    let (list, body) = (use_node_ref(), use_node_ref());
    use_draft(frame, on, &draft);
    let (input, on_tab) = (setup::use_input(frame), setup::use_tab_callback(on));
    {
        // Scroll to the top when the content changes.
        let body = body.clone();
        let selected = frame.selection.filter(|_| content == Tab::Why);
        let broken = frame.violation.as_ref().map(|violation| Rc::as_ptr(violation) as usize);
        use_effect_with((content, selected, broken), move |_| {
            if let Some(body) = body.cast::<HtmlElement>() {
                body.set_scroll_top(0);
            }
        });
    }
    // A step that opens the log refers to its lines.
    let shows_requests = use_setup().shows_requests && !is_step_view;
    use_panel_width(tab, *wide && tab == Tab::Charts, shows_requests);
    let side = frame.side.filter(|_| matches!(tab, Tab::Log | Tab::Charts));
    let run = side.map(|side| html! { <>{ sign(side) }{ " " }{ CompareText(frame.locale).shown_run(side.index() + 1) }</> });
    html! {
        <div class="panel" data-tab={tab.word()}>
            { tabs(tab, texts, &list, &on_tab) }
            <div key="body" ref={body} class="panel-body" id="panel-body" role="tabpanel" aria-labelledby={format!("tab-{}", button(tab).word())} tabindex="-1">
                <p key="run" class="small muted" hidden={run.is_none()}>{ run }</p>
                <div key="views" class="views-bar" hidden={tab != Tab::Charts}>{ views::bar(frame.locale, &wide, &range) }</div>
                <div key={content.word()} class={classes!("panel-tab", content.word())}>
                    { match tab {
                        Tab::Lesson | Tab::Why | Tab::Inspect => html! { <why::WhyTab frame={frame.clone()} on={on.clone()} /> },
                        Tab::Log => html! {<>
                            <sequence::LogSwitch locale={frame.locale} {shows_requests} />
                            if shows_requests { <sequence::Requests frame={frame.clone()} on={on.clone()} /> } else { <log::LogTab frame={frame.clone()} on={on.clone()} {filter} /> }
                        </>},
                        Tab::Charts => html! {<>
                            <lag_map::LagMap frame={frame.clone()} on={on.clone()} />
                            <charts::ChartsTab frame={frame.clone()} on={on.clone()} range={*range} />
                        </>},
                        Tab::Scenario => html! { <setup::ScenarioTab frame={frame.clone()} on={on.clone()} {input} has_draft={draft.is_some()}><editor::Editor scenario={frame.scenario.clone()} running={frame.text().clone()} offered={frame.offered.clone()} hint={goal::last_hint(frame).map(AttrValue::from)} before={frame.previous_text.is_some()} locale={frame.locale} core={frame.core.clone()} on={on.clone()} draft={draft.clone()} /></setup::ScenarioTab> },
                    } }
                </div>
            </div>
        </div>
    }
}

/// Restores the saved draft when a scenario opens.
#[hook]
fn use_draft(frame: &Rc<Frame>, on: &Callback<Msg>, draft: &UseStateHandle<Option<Draft>>) {
    let opened = use_mut_ref(|| None::<(usize, DocumentId, Rc<str>)>);
    let keeps_draft = use_setup().keeps_input;
    {
        let (draft, on) = (draft.clone(), on.clone());
        let lesson = Rc::clone(&frame.scenario);
        let document = frame.document.id;
        let run = (Rc::as_ptr(&frame.scenario) as usize, frame.text().clone());
        use_effect_with(run, move |(scenario, running)| {
            let last = opened.replace(Some((*scenario, document, Rc::clone(running))));
            if last.as_ref().is_some_and(|(last, ..)| last == scenario) || keeps_draft {
                // An action or the form has changed the running source, and the draft must not undo that.
                let Some(Draft { text: old }) = &*draft else { return };
                let original = last.filter(|(_, last, _)| *last == document).map(|(.., text)| text);
                let merged = original.map(|original| merge(&original, running, old).into());
                let text: Rc<str> = merged.unwrap_or_else(|| Rc::clone(old));

                let new = Some(&*text).filter(|text| **text != **running);
                drafts::keep(running, new);
                drafts::record(drafts::Change::Edit, Some(old), new);
                return draft.set(new.map(|text| Draft { text: text.into() }));
            }
            drafts::migrate(&lesson.id, &lesson.text);
            draft.set(drafts::kept(running).map(|text| Draft { text: text.into() }));
            if drafts::was_open(running) {
                on.emit(Msg::Panel(PanelMsg::OpenTab(Tab::Scenario)));
            } else if last.is_some() {
                drafts::close();
            }
        });
    }
    // Invalid source from a link opens as a draft.
    let draft = draft.clone();
    use_effect_with(frame.offered.clone(), move |offered| {
        if let Some(text) = offered.clone() {
            let text = drafts::kept(&text).map_or(text, Rc::from);
            draft.set(Some(Draft { text }));
        }
    });
}

/// Sets `data-panel` on the root element so that CSS can widen the panel for some tabs. A `:has`
/// rule would be re-evaluated on every DOM change.
#[hook]
fn use_panel_width(tab: Tab, wide: bool, shows_requests: bool) {
    let last = use_mut_ref(|| "");
    let room = match tab {
        Tab::Scenario => "scenario",
        Tab::Log if shows_requests => "scenario",
        // A click in the diagram opens these tabs, and must not move it under the pointer.
        Tab::Why | Tab::Inspect if *last.borrow() == "scenario" => "scenario",
        _ if wide => "wide",
        _ => "",
    };
    last.replace(room);
    use_effect_with(room, |room| {
        if let Some(root) = web_sys::window().and_then(|w| w.document()?.document_element()) {
            // This fails only for an invalid attribute name.
            let _ = root.set_attribute("data-panel", room);
        }
    });
}

/// Renders the tab bar: a single tab stop, navigated with the arrow keys.
fn tabs(tab: Tab, texts: PanelText, list: &NodeRef, on: &Callback<Msg>) -> Html {
    let onkeydown = {
        let (on, list) = (on.clone(), list.clone());
        Callback::from(move |event: KeyboardEvent| {
            let at = TABS.iter().position(|t| *t == button(tab)).unwrap_or(0);
            let to = match event.key().as_str() {
                "ArrowRight" => (at + 1) % TABS.len(),
                "ArrowLeft" => (at + TABS.len() - 1) % TABS.len(),
                "Home" => 0,
                "End" => TABS.len() - 1,
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            on.emit(Msg::Panel(PanelMsg::OpenTab(TABS[to])));
            let button = list
                .cast::<HtmlElement>()
                .and_then(|list| list.children().item(to as u32))
                .and_then(|button| button.dyn_into::<HtmlElement>().ok());
            if let Some(button) = button {
                // This fails only if the element has been removed.
                let _ = button.focus();
            }
        })
    };
    html! {
        <div key="tabs" class="tabs" role="tablist" aria-label={texts.tabs()} ref={list} {onkeydown}>
            { for TABS.into_iter().map(|each| {
                let on = on.clone();
                html! {
                    <button key={each.word()} id={format!("tab-{}", each.word())} role="tab" aria-selected={(each == button(tab)).to_string()}
                        aria-controls="panel-body" tabindex={if each == button(tab) { "0" } else { "-1" }}
                        onclick={Callback::from(move |_: MouseEvent| on.emit(Msg::Panel(PanelMsg::OpenTab(each))))}>
                        { name(each, texts) }
                    </button>
                }
            }) }
        </div>
    }
}
