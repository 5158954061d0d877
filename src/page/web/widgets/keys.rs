//! Global keyboard shortcuts, disabled while the user is typing, and their help dialog.

use std::rc::Rc;

use gloo_events::EventListener;
use lockstep_sim::world::subject::Subject;
use lockstep_view::actions::ActionTarget;
use lockstep_view::compare::Side;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement, KeyboardEvent};
use yew::prelude::*;

use crate::app::focus_view::context::Request;
use crate::app::frame::Frame;
use crate::app::msg::{CompareMsg, PanelMsg, PlaybackMsg, RunMsg, SettingMsg};
use crate::app::msg::{Msg, Tab};
use crate::lesson::scenes::{SCENES, Welcome};
use crate::player::StepSize;
use crate::web::context::use_setup;
use crate::web::context::use_teaching;
use crate::web::context::{FocusView, use_focus_view};
use crate::web::diagram::{CARD_BUTTON, select};
use crate::web::screens::actions::by_key;
use crate::web::screens::lesson::answering::answer_by_key;
use crate::web::screens::presenter::controls_text::PresenterText;
use crate::web::screens::presenter::slide_key;
use crate::web::widgets::dialog::{on_cancel, use_dialog};
use crate::web::widgets::focus;
use crate::web::widgets::glossary;
use crate::web::widgets::glossary::Reader;
use crate::web::widgets::icon::{Icon, icon};
use crate::web::widgets::keys_text::KeysText;
use crate::web::widgets::lazy::cancel_pending_dialog;

/// Properties of [`Keys`] and [`Legend`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct Props {
    /// Frame to render.
    pub frame: Rc<Frame>,
    /// Callback for application messages.
    pub on: Callback<Msg>,
}

/// Installs the global `keydown` listener. Mount it once.
#[component]
pub(crate) fn Keys(props: &Props) -> Html {
    let Props { frame, on } = props;
    let teaching = use_teaching();
    let current = (frame.clone(), teaching, use_focus_view(), use_setup().shows_results);
    let latest = use_mut_ref(|| current.clone());
    *latest.borrow_mut() = current;
    let on = on.clone();
    use_effect_with((), move |()| {
        let listener = web_sys::window().and_then(|w| w.document()).map(|document| {
            let options = gloo_events::EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&document, "keydown", options, move |event| {
                let event = event.unchecked_ref::<KeyboardEvent>();
                let (frame, teaching, view, shows_results) = latest.borrow().clone();
                let is_covered = teaching.dialog.is_some() || teaching.handout.is_some();
                if event.default_prevented() || is_covered {
                    return;
                }
                if let Some(cancel) = cancel_pending_dialog(&frame) {
                    // The other keys are meant for the dialog.
                    if event.key() == "Escape" {
                        on.emit(cancel);
                    }
                    return;
                }
                if let Some(request) = slide_key(event).filter(|_| turns_slides(event, &frame)) {
                    event.prevent_default();
                    return teaching.send.emit(request);
                }
                if is_typing(event) || (shows_results && scrolls(event)) {
                    return;
                }
                let plain = !(event.ctrl_key() || event.meta_key() || event.alt_key());
                let target = event.target().and_then(|t| t.dyn_into::<Element>().ok());
                if let Some(own) = target.as_ref().and_then(|t| t.closest("dialog").ok()?) {
                    // The actions dialog handles its own keys, except Escape.
                    if own.class_list().contains("hands") && event.key() != "Escape" {
                        return;
                    }
                }
                let asks_menu =
                    event.key() == "ContextMenu" || (event.key() == "F10" && event.shift_key());
                if asks_menu && frame.action_menu.is_none() {
                    if let Some(action_menu) = by_key(target.as_ref(), &frame) {
                        event.prevent_default();
                        on.emit(Msg::Run(RunMsg::ShowActions(Some(action_menu))));
                    }
                    return;
                }
                let asked = frame.asked.is_some() && !frame.help_open && plain;
                if asked && !is_popover_open() && answer_by_key(&event.key()) {
                    return event.prevent_default();
                }
                if let Some(welcome) = view.welcome {
                    if let Some(request) =
                        scene_key(event, welcome).filter(|_| plain && !has_dialog(&frame))
                    {
                        event.prevent_default();
                        return view.send.emit(request);
                    }
                    // The other shortcuts would leave a scene without its sentence.
                    if !matches!(event.key().as_str(), " " | "/" | "?" | "Escape") {
                        return;
                    }
                }
                if let Some(target) = card_key(event, &frame).filter(|_| plain) {
                    event.prevent_default();
                    focus::when_drawn(CARD_BUTTON);
                    let side = frame.focused().side;
                    let on = on.reform(move |msg| for_focused_run(&frame, msg));
                    return select(Some(target), side, &on, &view.send);
                }
                if plain && closes_card(event, &frame, &view) {
                    event.prevent_default();
                    return select(None, None, &on, &view.send);
                }
                if let Some(request) = request_key(event, &frame, &view) {
                    event.prevent_default();
                    return view.send.emit(request);
                }
                if let Some(msg) = message(event, &frame, !view.is_workbench) {
                    event.prevent_default();
                    on.emit(msg);
                }
            })
        });
        move || drop(listener)
    });
    html! { <span hidden=true></span> }
}

/// Whether a slide key changes the slide instead of scrolling or stepping. A clicker cannot move the
/// focus, so only the editor and open dialogs keep these keys. Form controls also keep the arrow keys.
fn turns_slides(event: &KeyboardEvent, frame: &Frame) -> bool {
    let target = event.target().and_then(|t| t.dyn_into::<Element>().ok());
    let owner = target.and_then(|t| t.closest("textarea, dialog[open], .picker").ok().flatten());
    frame.presenting && owner.is_none() && !(event.key().starts_with("Arrow") && is_typing(event))
}

/// Whether the focused form control should handle the key.
pub(crate) fn is_typing(event: &KeyboardEvent) -> bool {
    let Some(target) = event.target().and_then(|t| t.dyn_into::<Element>().ok()) else {
        return false;
    };
    let tag = target.tag_name();
    match tag.as_str() {
        "TEXTAREA" | "SELECT" => true,
        // Escape clears a search field; in an empty field it is a global shortcut.
        "INPUT" if event.key() == "Escape" => {
            !target.unchecked_ref::<HtmlInputElement>().value().is_empty()
        }
        "INPUT" => {
            // A slider uses only the arrow keys; in the playground and a lesson, also Home and End.
            let has_ends = target.closest(".playground, .caption").ok().flatten().is_some();
            target.get_attribute("type").as_deref() != Some("range")
                || event.key().starts_with("Arrow")
                || has_ends && matches!(event.key().as_str(), "Home" | "End")
        }
        _ => target.closest("[contenteditable]").ok().flatten().is_some(),
    }
}

/// Whether the browser would scroll on this key.
fn scrolls(event: &KeyboardEvent) -> bool {
    matches!(event.key().as_str(), " " | "Home" | "End" | "ArrowLeft" | "ArrowRight")
}

/// Whether the key is Enter, and does not confirm an IME composition.
pub(crate) fn is_enter(event: &KeyboardEvent) -> bool {
    // Safari marks a composition only by key code 229.
    event.key() == "Enter" && !event.is_composing() && event.key_code() != 229
}

/// Whether the key would activate a focused button or link.
fn presses(event: &KeyboardEvent) -> bool {
    let target = event.target().and_then(|t| t.dyn_into::<Element>().ok());
    let pressed = target.and_then(|t| t.closest("button, a, summary, [role=tab]").ok().flatten());
    // A clicked tab keeps the focus, but activating it again does nothing.
    let is_open_tab = |element: &Element| {
        let is = |name: &str, value: &str| element.get_attribute(name).as_deref() == Some(value);
        is("role", "tab") && is("aria-selected", "true")
    };
    pressed.is_some_and(|element| !is_open_tab(&element))
}

/// Whether a native popover is open.
pub(crate) fn is_popover_open() -> bool {
    let document = web_sys::window().and_then(|window| window.document());
    document.is_some_and(|d| matches!(d.query_selector(":popover-open"), Ok(Some(_))))
}

fn has_steps(frame: &Frame) -> bool {
    !frame.scenario.program.steps.is_empty()
}

/// Maps a key press to the scene before or after the open one.
fn scene_key(event: &KeyboardEvent, welcome: Welcome) -> Option<Request> {
    let steps = match event.key().as_str() {
        "ArrowRight" | "PageDown" => 1,
        "ArrowLeft" | "PageUp" => SCENES.len() - 1,
        _ => return None,
    };
    Some(Request::ShowScene(welcome.scene.index + steps))
}

fn has_dialog(frame: &Frame) -> bool {
    frame.picker_open || frame.help_open || frame.compare_open
}

/// Maps a key press to the object whose card it opens: a producer, or the object of a fault.
fn card_key(event: &KeyboardEvent, frame: &Rc<Frame>) -> Option<ActionTarget> {
    let frame = frame.focused();
    let subject = match (event.key().as_str(), frame.selection) {
        _ if has_dialog(&frame) => return None,
        ("s" | "S", Some(subject @ Subject::Producer(_))) | ("f" | "F", Some(subject)) => subject,
        ("s" | "S", _) => Subject::Producer(frame.diagram.producers.first()?.id),
        ("f" | "F", None) => {
            return Some(ActionTarget::Broker(frame.diagram.queues.first()?.queue.broker));
        }
        _ => return None,
    };
    Some(ActionTarget::Subject(subject))
}

/// Whether the key is Escape while a card is the topmost layer of the workbench. The diagram does the
/// same with it while it has the focus.
fn closes_card(event: &KeyboardEvent, frame: &Frame, view: &FocusView) -> bool {
    let is_covered = has_dialog(frame) || frame.action_menu.is_some() || is_popover_open();
    event.key() == "Escape" && view.is_workbench && view.card.is_some() && !is_covered
}

/// Maps a key press to Fix it, or to a move between the stops of a lesson. In the workbench, the
/// arrow keys step by event instead.
fn request_key(event: &KeyboardEvent, frame: &Frame, view: &FocusView) -> Option<Request> {
    if event.ctrl_key() || event.meta_key() || event.alt_key() || has_dialog(frame) {
        return None;
    }

    match event.key().as_str() {
        "Escape" if view.shows_code => {
            let is_covered =
                is_popover_open() || frame.action_menu.is_some() || frame.selection.is_some();
            (!is_covered).then_some(Request::ShowCode(false))
        }
        // Clickers send B to blank the screen, and it is an answer to some questions.
        "b" | "B"
            if view.is_playground
                || view.is_workbench && frame.pair.is_none() && !frame.presenting =>
        {
            Some(Request::FixIt(None))
        }
        _ if view.is_workbench || view.is_playground || event.shift_key() || !has_steps(frame) => {
            None
        }
        "ArrowRight" | "PageDown" | "]" => Some(Request::Next),
        "ArrowLeft" | "PageUp" | "[" => Some(Request::Back),
        _ => None,
    }
}

/// Maps a key press to an application message.
fn message(event: &KeyboardEvent, frame: &Rc<Frame>, is_focus_view: bool) -> Option<Msg> {
    if event.ctrl_key() || event.meta_key() {
        let undoes = event.key().eq_ignore_ascii_case("z") && !event.shift_key();
        return undoes.then(|| for_focused_run(frame, Msg::Run(RunMsg::Undo)));
    }
    let size = match (event.shift_key(), event.alt_key()) {
        (true, _) => StepSize::Decision,
        (_, true) => StepSize::LessonStep,
        _ => frame.step_size,
    };
    let key = event.key();
    match key.as_str() {
        "ArrowRight" => return Some(Msg::Playback(PlaybackMsg::StepForward(size))),
        "ArrowLeft" => return Some(Msg::Playback(PlaybackMsg::StepBack(size))),
        _ if event.alt_key() => return None,
        _ => {}
    }
    Some(match key.as_str() {
        " " if !presses(event) => Msg::Playback(PlaybackMsg::Toggle),
        "Home" => Msg::Run(RunMsg::SeekEvent(0)),
        "End" => Msg::Playback(PlaybackMsg::SeekTime(frame.until_ms)),
        "n" | "N" => Msg::Playback(PlaybackMsg::NextDue),
        "[" => Msg::Playback(PlaybackMsg::StepBack(StepSize::LessonStep)),
        "]" => Msg::Playback(PlaybackMsg::StepForward(StepSize::LessonStep)),
        "m" | "M" => Msg::Playback(PlaybackMsg::Bookmark),
        "," | "<" => Msg::Playback(PlaybackMsg::SeekBookmark(false)),
        "." | ">" => Msg::Playback(PlaybackMsg::SeekBookmark(true)),
        // A digit that was meant as an answer must not open the workbench.
        "1" | "2" | "3" | "4" | "5" | "6" if is_focus_view => return None,
        "1" => Msg::Panel(PanelMsg::OpenTab(Tab::Lesson)),
        "2" | "w" | "W" => Msg::Panel(PanelMsg::OpenTab(Tab::Why)),
        "3" => Msg::Panel(PanelMsg::OpenTab(Tab::Inspect)),
        "4" => Msg::Panel(PanelMsg::OpenTab(Tab::Log)),
        "5" => Msg::Panel(PanelMsg::OpenTab(Tab::Charts)),
        "6" => Msg::Panel(PanelMsg::OpenTab(Tab::Scenario)),
        "g" | "G" if frame.diagram.groups.len() > 1 => {
            let chosen = frame.diagram.group.as_ref().map_or(0, |group| group.index);
            Msg::Run(RunMsg::ChooseGroup((chosen + 1) % frame.diagram.groups.len()))
        }
        "l" | "L" => Msg::Setting(SettingMsg::ToggleLegend),
        "z" | "Z" => for_focused_run(frame, Msg::Run(RunMsg::Zoom(frame.focused().selection?))),
        "c" | "C" if frame.pair.is_some() => Msg::Compare(CompareMsg::End),
        "c" | "C" => Msg::Panel(PanelMsg::ToggleCompare),
        "p" | "P" => Msg::Panel(PanelMsg::Present(!frame.presenting)),
        "/" if !frame.picker_open => Msg::Panel(PanelMsg::TogglePicker),
        "?" => Msg::Panel(PanelMsg::ToggleHelp),
        "Escape" => escape(frame, is_focus_view)?,
        _ => return None,
    })
}

/// Returns the message for Escape, which dismisses only the topmost layer.
fn escape(frame: &Frame, is_focus_view: bool) -> Option<Msg> {
    Some(match () {
        // The browser closes native popovers and dialogs itself.
        () if is_popover_open() || frame.action_menu.is_some() => return None,
        () if frame.help_open => Msg::Panel(PanelMsg::ToggleHelp),
        () if frame.picker_open || frame.compare_open => return None,
        () if is_focus_view && frame.selection.is_some() => Msg::Run(RunMsg::Select(None)),
        () if !is_focus_view && frame.panel_open && frame.has_drawer() => {
            Msg::Panel(PanelMsg::SetPanel(false))
        }
        () if frame.presenting => Msg::Panel(PanelMsg::Present(false)),
        () if frame.zoom.is_some() => Msg::Panel(PanelMsg::Unzoom),
        () if frame.selection.is_some() || frame.violation.is_some() => {
            Msg::Run(RunMsg::Select(None))
        }
        () => return None,
    })
}

/// Addresses a message to the run that the panel shows.
fn for_focused_run(frame: &Rc<Frame>, msg: Msg) -> Msg {
    match frame.focused().side {
        Some(Side::Second) => msg.for_second_run(),
        _ => msg,
    }
}

/// Help dialog that lists the keyboard shortcuts and the glossary.
#[component]
pub(crate) fn Legend(props: &Props) -> Html {
    let Props { frame, on } = props;
    let texts = KeysText(frame.locale);
    let dialog = use_dialog(frame.help_open);
    let close = on.reform(|()| Msg::Panel(PanelMsg::ToggleHelp));
    let is_focus_view = !use_focus_view().is_workbench;
    let workbench_keys = ["Alt ←", "[", "M", ",", "+", "Z", "L", "F8", "Ctrl Enter"];
    let is_listed = |(keys, text): &(&[&str], &str)| {
        let needs_workbench = workbench_keys.contains(&keys[0]) || *text == texts.tabs();
        frame.help_open && !(is_focus_view && needs_workbench)
    };
    let rows: [(&[&str], &'static str); 30] = [
        (&["Space"], texts.play()),
        (
            &["←", "→"],
            if is_focus_view && has_steps(frame) { texts.lesson_step() } else { texts.step() },
        ),
        (&["Shift ←", "Shift →"], texts.decision()),
        (&["Alt ←", "Alt →"], texts.lesson_step()),
        (&["Home", "End"], texts.ends()),
        (&["N"], texts.next_due()),
        (&["[", "]"], texts.steps()),
        (&["M"], texts.bookmark()),
        (&[",", "."], texts.bookmarks()),
        (&["+", "−"], texts.zoom()),
        (&["1", "…", "6"], texts.tabs()),
        (&["1", "…", "a", "…"], texts.answer()),
        (&["W"], texts.why()),
        (&["G"], texts.group()),
        (&["S"], texts.send()),
        (&["F"], texts.fault()),
        (&["Menu", "Shift F10"], texts.menu()),
        (&["Ctrl Z"], texts.take_back()),
        (&["Ctrl Shift Z"], crate::i18n::setup::SetupText(frame.locale).redo_key()),
        (&["B"], texts.branch()),
        (&["Z"], texts.zoom_to()),
        (&["L"], texts.legend()),
        (&["C"], texts.compare()),
        (&["P"], texts.present()),
        (&["PgUp", "PgDn", "←", "→"], PresenterText(frame.locale).slides_key()),
        (&["/"], texts.search()),
        (&["F8"], texts.next_problem()),
        (&["Ctrl Enter"], texts.run_text()),
        (&["Esc"], texts.escape()),
        (&["?"], texts.this()),
    ];
    html! {
        <dialog class="legend-dialog" ref={dialog} aria-label={texts.title()} oncancel={on_cancel(close.clone())}>
            <header><h2>{ texts.title() }</h2><button class="icon-button" aria-label={texts.close()} onclick={close.reform(drop)}>{ icon(Icon::Cross) }</button></header>
            <dl>
                // Render the rows only while the dialog is open.
                { for rows.into_iter().filter(is_listed).map(|(keys, text)| html! {
                    <div key={text}>
                        <dt>{ for keys.iter().enumerate().map(|(i, key)| html! { <kbd key={i} class="keycap">{ *key }</kbd> }) }</dt>
                        <dd>{ text }</dd>
                    </div>
                }) }
            </dl>
            <p class="small muted">{ texts.note() }</p>
            { frame.help_open.then(|| glossary::list(&Reader { locale: frame.locale, lesson: None, on: on.clone() })) }
        </dialog>
    }
}

/// Returns a key handler that closes a card.
pub(crate) fn on_escape(close: Callback<()>) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            // The page would take it for a second Escape, and end a presentation.
            event.prevent_default();
            event.stop_propagation();
            close.emit(());
        }
    })
}
