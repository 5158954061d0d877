//! The control of a scene, on its node.

use std::rc::Rc;

use yew::prelude::*;

use crate::app::focus_view::context::Request;
use crate::app::frame::Frame;
use crate::diagram::geometry::Rect;
use crate::diagram::layout::{Metrics, Slot};
use crate::lesson::scenario::lang;
use crate::lesson::scenes::{Phase, SceneId, Welcome};
use crate::web::context::use_focus_view;
use crate::web::diagram::control_layer;
use crate::web::screens::lesson::replay_icon;
use crate::web::widgets::icon::{Icon, icon};

pub(crate) fn control(
    frame: &Rc<Frame>,
    welcome: Welcome,
    metrics: Metrics,
    slots: &[(Slot, Rect)],
) -> Html {
    let places = slots.iter().filter(|(slot, _)| *slot == Slot::Scene);
    let controls = places.map(|(_, rect)| {
        let control = html! { <Control frame={frame.clone()} {welcome} /> };
        (welcome.scene.index.to_string(), *rect, control)
    });
    control_layer(frame, metrics, controls)
}

#[derive(PartialEq, Properties)]
struct Props {
    frame: Rc<Frame>,
    welcome: Welcome,
}

#[component]
fn Control(Props { frame, welcome }: &Props) -> Html {
    let view = use_focus_view();
    let Some(control) = frame.scenario.presentation().control() else { return Html::default() };
    let scene = welcome.scene;
    let language = lang(frame.locale);

    let label =
        |is_switched| if is_switched { &control.after } else { &control.before }.get(language);
    let play = |is_switched| view.on(Request::PlayScene(SceneId { is_switched, ..scene }));

    let buttons = if scene.file().has_button {
        let undoes = !scene.is_switched && welcome.phase != Phase::Waiting;
        let sign = if undoes { replay_icon() } else { icon(Icon::Bolt) };
        html! {
            <button class={classes!((!undoes).then_some("is-primary"))} onclick={play(undoes)}>{ sign }{ label(undoes) }</button>
        }
    } else {
        let side = |is_switched: bool| {
            let is_chosen = is_switched == scene.is_switched;
            html! { <button aria-pressed={is_chosen.to_string()} onclick={play(is_switched)}>{ label(is_switched) }</button> }
        };
        html! { <>{ side(false) }{ side(true) }</> }
    };
    html! {
        <div class="playground-switch welcome-control" role="group" aria-label={control.name.get(language).to_owned()}>{ buttons }</div>
    }
}
