//! The header's controls for the whole system: the client switch and Add.

use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::i18n::live::LiveText;
use crate::i18n::Locale;
use crate::state::playground::context::{Playground, Request};
use crate::state::playground::{Addition, Clients, Control, ControlText};
use crate::ui::icon::{icon, Icon};

pub(super) fn client_switch(playground: &Playground, locale: Locale) -> Html {
    let text = ControlText(locale);
    let side = |clients: Clients| {
        let is_chosen = playground.report.board.clients == Some(clients);
        let onclick = (!is_chosen).then(|| playground.on(Request::Use(Control::Clients(clients))));
        html! { <button aria-pressed={is_chosen.to_string()} title={LiveText(locale).replays()} {onclick}>{ text.clients(clients) }</button> }
    };

    html! {
        <div class="live-switch live-clients" role="group" aria-label={text.client_switch()}>
            { side(Clients::Remoting) }
            { side(Clients::Grpc) }
        </div>
    }
}

pub(super) fn additions(playground: &Playground, locale: Locale) -> Html {
    let text = ControlText(locale);
    let button = |addition| {
        let onclick = playground.on(Request::Use(Control::Add(addition)));
        html! { <button class="button quiet" {onclick}>{ icon(Icon::Plus) }{ text.addition(addition) }</button> }
    };

    html! { <div class="live-additions" role="group" aria-label={text.add()}>{ for Addition::ALL.map(button) }</div> }
}

#[derive(PartialEq, Properties)]
pub(super) struct MenuProps {
    pub name: &'static str,
    /// The contents of its button.
    pub face: Html,
    pub children: Html,
}

/// The header's only popover. It closes when one of its buttons is pressed.
#[component]
pub(super) fn Menu(MenuProps { name, face, children }: &MenuProps) -> Html {
    let popover = use_node_ref();
    let onclick = {
        let popover = popover.clone();
        move |event: MouseEvent| {
            let target = event.target_dyn_into::<Element>();
            let button = target.and_then(|target| target.closest("button").ok()?);
            if let (Some(popover), Some(_)) = (popover.cast::<HtmlElement>(), button) {
                // Fails only for an element that is not a popover.
                let _ = popover.hide_popover();
            }
        }
    };

    html! {<>
        <button class="button live-menu-button" popovertarget="live-menu" aria-label={*name}>{ face.clone() }</button>
        <div ref={popover} id="live-menu" class="live-menu" popover="auto" {onclick}>{ children.clone() }</div>
    </>}
}
