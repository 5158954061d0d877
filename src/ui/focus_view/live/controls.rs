//! The controls that lie on the diagram, at the places that its layout has left for them.

use std::rc::Rc;

use lockstep_scenario::{SetupItem, SetupKey};
use lockstep_sim::base::ids::ClientId;
use lockstep_sim::base::listener::ListenerKind;
use yew::prelude::*;

use super::super::layout::{Metrics, Slot};
use super::sending::{order_button, Sending};
use crate::i18n::focus_view::SceneText;
use crate::i18n::live::LiveText;
use crate::i18n::setup::SetupText;
use crate::i18n::stage::StageText;
use crate::state::frame::Frame;
use crate::state::live::context::{use_live, Live, Request};
use crate::state::live::{Control, MAX_CONSUMERS, MAX_QUEUES};
use crate::ui::icon::{icon, Icon};
use crate::ui::stage::layout::Rect;
use crate::ui::stage::svg::num;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub frame: Rc<Frame>,
    pub slots: Vec<(Slot, Rect)>,
    pub metrics: Metrics,
}

#[component]
pub(crate) fn Controls(Props { frame, slots, metrics }: &Props) -> Html {
    let live = use_live().unwrap_or_default();
    let scale = f64::from(frame.size.0) / metrics.width;
    let style = format!(
        "font-size:{}px;--control:{}px;scale:{scale}",
        num(metrics.px),
        num(metrics.control())
    );
    let placed = |(slot, rect): &(Slot, Rect)| {
        let [x, y, w, h] = [rect.x, rect.y, rect.w, rect.h].map(num);
        let (key, control) = control(frame, &live, slot);
        html! { <div {key} style={format!("left:{x}px;top:{y}px;width:{w}px;height:{h}px")}>{ control }</div> }
    };
    // The diagram would move its selection with the arrow keys.
    let onkeydown = |event: KeyboardEvent| {
        if event.key().starts_with("Arrow") {
            event.stop_propagation();
        }
    };
    html! { <div class="live-controls" {style} {onkeydown}>{ for slots.iter().map(placed) }</div> }
}

/// Returns a control and its key, which keeps the focus on it when its function changes.
fn control(frame: &Rc<Frame>, live: &Live, slot: &Slot) -> (String, Html) {
    let (board, text) = (&live.report.board, LiveText(frame.locale));
    match slot {
        Slot::Order(series) => {
            let order = board.orders.iter().find(|order| order.next.series == *series);
            (
                format!("order {series}"),
                order.map(|order| order_button(frame, live, order)).unwrap_or_default(),
            )
        }
        Slot::Sending => ("sending".into(), html! { <Sending frame={frame.clone()} /> }),
        Slot::Queues => {
            let steps = |count: u16| Stepper {
                name: SceneText(frame.locale).queues(),
                value: count.into(),
                fewer: (text.fewer_queues(), (count > 1).then(|| Control::Queues(count - 1))),
                more: (
                    text.more_queues(),
                    (count < MAX_QUEUES).then(|| Control::Queues(count + 1)),
                ),
            };
            ("queues".into(), board.queues.map(|count| steps(count).view(live)).unwrap_or_default())
        }
        Slot::Consumers => {
            let count = board.consumers;
            let stepper = Stepper {
                name: StageText(frame.locale).consumers(),
                value: count,
                fewer: (text.fewer_consumers(), (count > 0).then_some(Control::RemoveConsumer)),
                more: (
                    text.more_consumers(),
                    (count < MAX_CONSUMERS).then_some(Control::AddConsumer),
                ),
            };
            ("consumers".into(), stepper.view(live))
        }
        Slot::Listener => ("listener".into(), listener_switch(frame, live)),
        Slot::Crash(id) => consumer_button(frame, live, *id, Control::Crash(*id)),
        Slot::Restart(id) => consumer_button(frame, live, *id, Control::Restart(*id)),
    }
}

/// A number with two buttons. Each has a label, and a control unless the number is at its limit.
struct Stepper {
    name: &'static str,
    value: usize,
    fewer: (&'static str, Option<Control>),
    more: (&'static str, Option<Control>),
}

impl Stepper {
    fn view(self, live: &Live) -> Html {
        let button = |sign: Icon, label: &'static str, control: Option<Control>| {
            let is_disabled = control.is_none().to_string();
            let onclick = control.map(|control| live.on(Request::Use(control)));
            html! { <button aria-label={label} title={label} aria-disabled={is_disabled} {onclick}>{ icon(sign) }</button> }
        };
        html! {
            <div class="live-stepper" role="group" aria-label={self.name}>
                { button(Icon::Minus, self.fewer.0, self.fewer.1) }
                <b>{ self.value }</b>
                { button(Icon::Plus, self.more.0, self.more.1) }
            </div>
        }
    }
}

fn listener_switch(frame: &Frame, live: &Live) -> Html {
    let (text, Some(group)) = (LiveText(frame.locale), &frame.stage.group) else {
        return Html::default();
    };
    let side = |kind: ListenerKind, value: &str, label: &'static str| {
        let is_chosen = live.report.board.listener == Some(kind);
        let control = Control::Set(
            SetupItem::Group(group.name.to_string()),
            SetupKey::Listener,
            value.to_owned(),
        );
        let onclick = (!is_chosen).then(|| live.on(Request::Use(control)));
        html! { <button aria-pressed={is_chosen.to_string()} title={text.replays()} {onclick}>{ label }</button> }
    };
    html! {
        <div class="live-switch" role="group" aria-label={SetupText(frame.locale).label(SetupKey::Listener).0}>
            { side(ListenerKind::Orderly, "orderly", text.orderly()) }
            { side(ListenerKind::Concurrent, "concurrent", text.concurrent()) }
        </div>
    }
}

fn consumer_button(frame: &Frame, live: &Live, id: ClientId, control: Control) -> (String, Html) {
    let text = LiveText(frame.locale);
    let (sign, label) = match control {
        Control::Crash(_) => (Icon::Bolt, text.crash()),
        _ => (Icon::Play, text.restart()),
    };
    let name = frame.core.read().session.world().shared.names.clients.get(id.index()).cloned();
    let name = name.unwrap_or_default();
    let button = html! {
        <button class="button" aria-label={format!("{label} {name}")} onclick={live.on(Request::Use(control))}>{ icon(sign) }{ label }</button>
    };
    (format!("consumer {name}"), button)
}
