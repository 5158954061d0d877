//! Manual actions: context menus, fault injection and the send form. They share one modal dialog,
//! and playback pauses while it is open.

mod delay_note;
mod form;
mod last_action;
mod long_press;
mod menu;
mod pointer;
mod selection;

use std::rc::Rc;

pub(crate) use last_action::LastActionNote;
use lockstep_analysis::explain::Run;
use lockstep_sim::base::ids::{GroupId, Ms};
use lockstep_sim::world::subject::Subject;
use lockstep_view::actions::ActionTarget;
use lockstep_view::compare::Side;
pub(crate) use long_press::use_long_press;
pub(crate) use pointer::{asked, by_key, on_thing, run_of};
pub(crate) use selection::TargetActions;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::RunMsg;
use crate::i18n::actions::ManualActionText;
use crate::i18n::sentence::Speaker;
use crate::run::actions::{ActionMenu, MenuKind};
use crate::run::data::RunData;
use crate::web::platform::viewport;
use crate::web::widgets::dialog::{on_cancel, use_dialog};
use crate::web::widgets::focus;
use crate::web::widgets::icon::{Icon, icon};

/// Properties of [`ActionsDialog`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct Props {
    /// Frame to render.
    pub frame: Rc<Frame>,
    /// Callback for application messages.
    pub on: Callback<Msg>,
    /// Callback for messages to the second run of a comparison.
    pub on_second: Callback<Msg>,
}

/// The actions dialog.
#[component]
pub(crate) fn ActionsDialog(props: &Props) -> Html {
    let Props { frame, on, on_second } = props;
    let dialog = use_dialog(frame.action_menu.is_some());
    use_focus_fallback(frame.action_menu.is_some());
    // The browser applies `autofocus` only when the dialog opens, not when a menu leads to the form.
    use_effect_with(
        frame.action_menu.is_some_and(|menu| matches!(menu.what, MenuKind::Send(_))),
        |is_form| {
            if *is_form {
                focus::first_seen(&[".hands [autofocus]"]);
            }
        },
    );
    let close = on.reform(|()| Msg::Run(RunMsg::ShowActions(None)));
    let oncancel = on_cancel(close.clone());
    // A click on the backdrop targets the dialog element itself.
    let beside = use_callback(on.clone(), |event: MouseEvent, on| {
        let target = event.target_dyn_into::<Element>();
        if target.is_some_and(|target| target.tag_name() == "DIALOG") {
            on.emit(Msg::Run(RunMsg::ShowActions(None)));
        }
    });
    let oncontextmenu = use_callback((), |event: MouseEvent, ()| event.prevent_default());
    let onkeydown = use_callback((), |event: KeyboardEvent, ()| navigate_menu(&event));
    let text = ManualActionText(frame.locale);
    let Some(action_menu) = frame.action_menu else {
        return html! { <dialog class="hands" ref={dialog} {oncancel} /> };
    };
    let (of, on) = match (action_menu.side, &frame.pair) {
        (Side::Second, Some(pair)) => (&pair.second, on_second),
        _ => (frame, on),
    };
    let title = title(of, &action_menu, text);
    let body = match action_menu.what {
        MenuKind::Send(about) => {
            html! { <form::SendForm key="send" frame={of.clone()} {about} on={on.clone()} /> }
        }
        _ => html! { <menu::Menu key="menu" frame={of.clone()} {action_menu} on={on.clone()} /> },
    };
    let (class, style) = place(&action_menu);
    html! {
        <dialog {class} {style} ref={dialog} aria-label={title.clone()} {oncancel} onclick={beside} {oncontextmenu} {onkeydown} data-testid="hands">
            <div class="hands-inner">
                <header key="head"><h2>{ title }</h2><button class="icon-button" aria-label={text.close()} onclick={close.reform(drop)}>{ icon(Icon::Cross) }</button></header>
                { body }
            </div>
        </dialog>
    }
}

/// Focuses the diagram when the dialog closes and the browser has no element to restore focus to.
#[hook]
fn use_focus_fallback(open: bool) {
    let was_open = use_mut_ref(|| false);
    use_effect_with(open, move |open| {
        if was_open.replace(*open) && !*open {
            focus::if_nowhere(&["#stage"]);
        }
    });
}

/// Returns the classes and style that position the dialog at the pointer, or centre it.
fn place(action_menu: &ActionMenu) -> (Classes, Option<String>) {
    let Some((x, y)) = action_menu.at else { return (classes!("hands"), None) };
    // In the lower half of the window, open upwards.
    let above = viewport::size().is_some_and(|(_, height)| f64::from(y) > height / 2.0);
    let class = classes!("hands", "is-at", above.then_some("is-above"));
    (class, Some(format!("--x:{x}px;--y:{y}px")))
}

fn title(frame: &Frame, action_menu: &ActionMenu, text: ManualActionText) -> String {
    match action_menu.what {
        MenuKind::Send(_) => text.send().to_owned(),
        MenuKind::All => text.act().to_owned(),
        MenuKind::To(on) => {
            let core = frame.core.read();
            let speaker = Speaker { world: core.session.world(), locale: frame.locale };
            text.title(&name(frame, &speaker, on))
        }
    }
}

/// Returns the display name of an action target.
fn name(frame: &Frame, speaker: &Speaker<'_>, on: ActionTarget) -> String {
    let names = &speaker.world.shared.names;
    let shown = |name| frame.scenario.shown_name(name, frame.locale).to_owned();
    match on {
        ActionTarget::Broker(id) => names.brokers.get(id.index()).cloned().unwrap_or_default(),
        ActionTarget::Proxy(id) => names.proxies.get(id.index()).cloned().unwrap_or_default(),
        ActionTarget::Group(id) => {
            names.groups.get(id.index()).map(|group| shown(&group.name)).unwrap_or_default()
        }
        ActionTarget::Subject(subject) if !subject.is_in(speaker.world) => String::new(),
        ActionTarget::Subject(subject) => match subject {
            Subject::Message(msg) => speaker.msg(msg),
            Subject::Queue(queue) | Subject::Lock(queue) => {
                frame.with_labels(&speaker.queue(queue))
            }
            Subject::Client(client) => shown(speaker.client(client)),
            Subject::Producer(producer) => shown(speaker.producer(producer)),
            Subject::MessageGroup(series) => names.series[series.index()].name.clone(),
            Subject::Level(level) => ManualActionText(speaker.locale).level(level),
        },
    }
}

/// Calls `look` with the run at the current playback time.
pub(crate) fn with_run<T>(frame: &Frame, look: impl FnOnce(&Run<'_>, &RunData, Ms) -> T) -> T {
    let core = frame.core.read();
    let now_ms = core.now_ms.get();
    let world = core.world_at(now_ms);
    let fact_index = core.fact_index();
    let run = Run { world: &world, ..Run::of(&core.session, &fact_index) };
    look(&run, &core, core.session.free_instant(now_ms))
}

/// Returns the consumer group shown on the diagram.
pub(crate) fn group(frame: &Frame) -> Option<GroupId> {
    frame.diagram.group.as_ref().map(|group| GroupId(group.index as u16))
}

/// Handles menu navigation with the arrow, Home and End keys.
fn navigate_menu(event: &KeyboardEvent) {
    let Some(target) = event.target_dyn_into::<Element>() else { return };
    if !matches!(target.get_attribute("role").as_deref(), Some("menuitem")) {
        return;
    }
    let Ok(Some(menu)) = target.closest("[role=menu]") else { return };
    let Ok(all) = menu.query_selector_all("[role=menuitem]") else { return };
    let items: Vec<HtmlElement> =
        (0..all.length()).filter_map(|i| all.item(i)?.dyn_into().ok()).collect();
    let place = items.iter().position(|item| **item == target).unwrap_or(0);
    let next = match event.key().as_str() {
        "ArrowDown" => (place + 1) % items.len(),
        "ArrowUp" => (place + items.len() - 1) % items.len(),
        "Home" => 0,
        "End" => items.len() - 1,
        _ => return,
    };
    event.prevent_default();
    focus::focus(&items[next]);
}
