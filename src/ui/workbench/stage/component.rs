//! The [`Stage`] component, which connects the diagram with the rest of the workbench.

use std::rc::Rc;

use lockstep_sim::base::ids::MessageQueue;
use lockstep_sim::world::subject::Subject;
use lockstep_view::actions::ActionTarget;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::lag_map::LagMap;
use super::legend::{self, Legend};
use super::narration::Narration;
use super::overview::use_overview;
use super::PHONE_WIDTH;
use crate::i18n::stage::StageText;
use crate::state::focus_view::use_focus_view;
use crate::state::frame::Frame;
use crate::state::lesson::stops::Stop;
use crate::state::msg::{Msg, Tab};
use crate::ui::actions::on_thing;
use crate::ui::diagram::{marker, Diagram, Workbench};
use crate::ui::highlight::rules;
use crate::ui::lazy;
use crate::ui::workbench::focused_queue::use_concern;

/// Properties of [`Stage`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct Props {
    /// The frame to render.
    pub frame: Rc<Frame>,
    /// The throttled frame for text content; may lag behind `frame` during playback.
    pub calm: Rc<Frame>,
    /// Callback for messages to the app.
    pub on: Callback<Msg>,
}

/// The stage: the diagram with all its details, the legend and the narration.
#[component]
pub fn Stage(Props { frame, calm, on }: &Props) -> Html {
    // A program may mount the stage without the app.
    lazy::install();

    let is_alone = frame.side.is_none();
    let view = use_focus_view();
    let stop = if is_alone { view.stop } else { Stop::Outcome };
    let overview = use_overview(frame, on);

    let is_phone = f64::from(frame.size.0) < PHONE_WIDTH;
    let legend = html! { <Legend ..legend::Props::of(frame) /> };
    let queue = use_relevant_queue(frame);
    let workbench = Workbench {
        queue,
        onscroll: use_callback((), |event: Event, ()| scroll_both(&event)),
        footer: is_phone.then(|| legend.clone()),
    };

    let onpointerover =
        use_callback(on.clone(), |event: PointerEvent, on| on.emit(Msg::Hover(subject_at(&event))));
    let onpointerleave = use_callback(on.clone(), |_: PointerEvent, on| on.emit(Msg::Hover(None)));
    let ondblclick = use_callback(on.clone(), |event: MouseEvent, on| {
        if let Some(subject) = subject_at(&event) {
            on.emit(Msg::Zoom(subject));
        }
    });
    let onkeydown =
        use_callback((on.clone(), frame.selection), |event: KeyboardEvent, (on, selection)| {
            if selection.is_some() && is_enter_on_diagram(&event) {
                event.prevent_default();
                on.emit(Msg::OpenTab(Tab::Why));
            }
        });

    let group = frame.stage.group.as_ref().filter(|_| !frame.stage.other_groups.is_empty());
    let announcement = group.map(|group| StageText(frame.locale).of_group(&group.name));
    let class = classes!(
        "stage",
        is_phone.then_some("is-phone"),
        frame.core.read().trail().travel().is_some().then_some("is-travelling"),
    );
    html! {
        <div {class}>
            { overview.unwrap_or_else(|| html! { <div key="no-overview" hidden=true /> }) }
            <div key="body" class="stage-body" {onpointerover} {onpointerleave} {ondblclick} {onkeydown}>
                <LagMap frame={calm.clone()} {queue} on={on.clone()} />
                <Diagram frame={frame.clone()} calm={calm.clone()} {stop} {workbench} on={on.clone()} />
            </div>
            { marker(frame, on) }
            <span key="group" class="visually-hidden" role="status">{ announcement }</span>
            <key="legend">if !is_phone { { legend } }</>
            // A comparison has one narration below both stages.
            <key="narration">if is_alone { <Narration frame={calm.clone()} on={on.clone()} /> }</>
            <style key="light">{ rules(&frame.lit, frame.side) }</style>
        </div>
    }
}

/// Returns the queue to keep in view. In a comparison, it is the first that diverges.
#[hook]
fn use_relevant_queue(frame: &Rc<Frame>) -> Option<MessageQueue> {
    let relevant = use_state_eq(|| None);
    let setter = relevant.setter();
    use_concern(frame, move |queue| setter.set(Some(queue)));

    if frame.side.is_none() {
        return *relevant;
    }
    frame.stage.lanes.iter().map(|lane| lane.queue).find(|queue| frame.parting.contains(queue))
}

fn is_enter_on_diagram(event: &KeyboardEvent) -> bool {
    let has_modifier = event.alt_key() || event.ctrl_key() || event.meta_key() || event.shift_key();
    let target = event.target_dyn_into::<Element>();
    let is_diagram = target.is_some_and(|target| target.class_list().contains("diagram-scroll"));
    event.key() == "Enter" && is_diagram && !has_modifier
}

pub(super) fn subject_at(event: &Event) -> Option<Subject> {
    match on_thing(&event.target_dyn_into()?)? {
        ActionTarget::Subject(subject) => Some(subject),
        _ => None,
    }
}

/// Synchronizes the scroll positions of the two stages in a comparison.
fn scroll_both(event: &Event) {
    let Some(host) = event.target_dyn_into::<Element>() else { return };
    let Ok(Some(pair)) = host.closest(".pair") else { return };
    let Ok(hosts) = pair.query_selector_all(".diagram-scroll") else { return };
    let hosts =
        (0..hosts.length()).filter_map(|index| hosts.item(index)?.dyn_into::<Element>().ok());
    // A stage that is scrolled to its end must not pull the other one back.
    let top = host.scroll_top();
    let at_end = top + host.client_height() >= host.scroll_height();
    let follows = |other: &Element| match other.scroll_top() {
        is if is > top => !at_end,
        is => is < top,
    };
    for other in hosts.filter(|other| *other != host && follows(other)) {
        other.set_scroll_top(top);
    }
}
