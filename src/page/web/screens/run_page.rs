//! The page of a run: a header, the diagram, and a text with a play bar. A lesson, the playground
//! or the first screen supplies them, and the workbench adds a timeline and a panel.

use std::rc::Rc;

use lockstep_sim::world::subject::Subject;
use yew::prelude::*;

use crate::app::frame::Frame;
use crate::app::msg::{Msg, Tab};
use crate::diagram::scene::PlaygroundCue;
use crate::lesson::stops::Stop;
use crate::web::context::use_playground;
use crate::web::context::use_setup;
use crate::web::context::{FocusView, use_focus_view};
use crate::web::diagram::Diagram;
use crate::web::screens::code::use_has_code;
use crate::web::screens::lesson;
use crate::web::screens::page_header::title;
use crate::web::screens::welcome;
use crate::web::widgets::keys::Keys;
use crate::web::widgets::lazy::{Part, lazy, playground_parts};
use crate::web::widgets::notice::notice;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    pub frame: Rc<Frame>,
    /// The throttled frame, for text.
    pub throttled: Rc<Frame>,
    pub on: Callback<Msg>,
    /// Addresses the second run of a comparison.
    pub on_second: Callback<Msg>,
}

/// The parts in which a lesson, the playground and the first screen differ.
pub(crate) struct Parts {
    pub class: Classes,
    /// The header, and any bar below it.
    pub top: Html,
    pub stop: Stop,
    pub heading: Option<Stop>,
    pub playground: Option<PlaygroundCue>,
    /// The elements over the diagram.
    pub overlay: Html,
    pub footer: Html,
}

/// Whether the footer describes the selection. The workbench has its panel for that.
fn has_selection_bar(frame: &Frame, view: &FocusView) -> bool {
    let is_alone = frame.pair.is_none() && !view.is_workbench && view.welcome.is_none();
    is_alone && matches!(frame.selection, Some(Subject::Message(_) | Subject::Queue(_)))
}

/// Renders the bar of a selected message or queue, which takes the place of a footer's text.
pub(crate) fn selection_bar(frame: &Rc<Frame>, view: &FocusView, on: &Callback<Msg>) -> Html {
    html! { if has_selection_bar(frame, view) { { lazy(Part::Selection, frame, on) } } }
}

#[component]
pub(crate) fn RunPage(props: &Props) -> Html {
    let Props { frame, throttled, on, on_second } = props;
    let view = use_focus_view();
    let shows_results = use_setup().shows_results && view.is_workbench;

    let of_playground = use_playground().and_then(|playground| playground_parts(props, playground));
    let key = if of_playground.is_some() { "playground" } else { "lesson" };
    let Parts { mut class, top, stop, heading, playground, overlay, footer } =
        match (of_playground, view.welcome) {
            (Some(Parts { class, footer, .. }), _) if throttled.pair.is_some() => {
                Parts { class, footer, ..lesson::parts(props, &view) }
            }
            (Some(parts), _) => parts,
            (None, Some(state)) => welcome::parts(props, state),
            (None, None) => lesson::parts(props, &view),
        };

    let has_selection_bar = has_selection_bar(throttled, &view);
    let shows_code = use_has_code(throttled) && view.shows_code;
    class.push(classes!(
        "focus-view",
        throttled.presenting.then_some("is-slide"),
        view.is_workbench.then_some("workbench"),
        throttled.panel_open.then_some("panel-open"),
        throttled.panel_full.then_some("panel-full"),
        throttled.pair.is_some().then_some("is-pair"),
        matches!(throttled.tab, Tab::Charts | Tab::Scenario).then_some("has-wide-tab"),
        shows_results.then_some("shows-results"),
        shows_code.then_some("with-code"),
    ));

    html! {
        <div {class}>
            <key={format!("{key}-top")}>{ top }</>
            <main key="stage" class="stage-region" id="stage" tabindex="-1" inert={shows_results}>
                <div key="picture" class="stage-body">
                    if throttled.pair.is_some() {
                        { lazy(Part::Comparison { throttled: throttled.clone(), on_second: on_second.clone() }, frame, on) }
                    } else {
                        <h1 key="title" class="visually-hidden" hidden={view.welcome.is_some()}>{ title(throttled, view.exercise.is_switched) }</h1>
                        <Diagram {key} frame={frame.clone()} throttled={throttled.clone()} {stop} {heading} {playground} {has_selection_bar} on={on.clone()} />
                    }
                </div>
                <div {key}>{ overlay }</div>
                { notice(throttled, on) }
                <div key="end">{ lazy(Part::RunEnd, throttled, on) }</div>
            </main>
            <key="code">if shows_code { { lazy(Part::Code, frame, on) } }</>
            <div key="workbench" class="workbench-parts">if view.is_workbench { { lazy(Part::Workbench(on_second), throttled, on) } }</div>
            <key={format!("{key}-footer")}>{ footer }</>
            <Keys key="keys" frame={frame.clone()} on={on.clone()} />
            <key="dialogs">{ lazy(Part::Dialogs(on_second), throttled, on) }</>
        </div>
    }
}
