//! A lesson's controls on the diagram: the button of its next action, and the answers to its question.

use yew::prelude::*;

use crate::app::focus_view::context::Request;
use crate::app::frame::Frame;
use crate::i18n::Locale;
use crate::lesson::action::{Action, ActionText, Kind};
use crate::lesson::stops::Stop;
use crate::web::context::FocusView;
use crate::web::widgets::focus;
use crate::web::widgets::icon::{Icon, sized};

/// The primary button, which takes the focus from a control that is about to disappear.
const PRIMARY: &str = ".caption-next";

/// Renders a label behind the icon of its action.
pub(super) fn action_label(action: &Action, label: String) -> Html {
    let icon = match action.kind {
        Kind::Send(_) | Kind::SendSeveral(_) => Icon::Send,
        Kind::Start => Icon::Play,
        Kind::Stop => Icon::Pause,
        Kind::Crash | Kind::Hang | Kind::Fail(_) => Icon::Bolt,
        Kind::Reset | Kind::Resize(_) => Icon::Pencil,
    };
    html! { <>{ sized(icon, 16) }<span>{ label }</span></> }
}

pub(crate) fn action_button(frame: &Frame, view: &FocusView) -> Html {
    let Some(action) = &view.action else { return Html::default() };
    let onclick = view.send.reform(|_: MouseEvent| {
        focus::first_seen(&[PRIMARY]);
        Request::Next
    });

    let name = action.label(&frame.scenario, frame.locale);
    let label = action_label(action, action.short_label(&frame.scenario, frame.locale));
    html! {
        <button class="lesson-action" aria-label={name} data-testid="action" {onclick}><b>{ label }</b></button>
    }
}

/// The handlers of all elements that stand for one answer.
pub(super) struct Handlers {
    pub onclick: Callback<MouseEvent>,
    pub onpointerenter: Callback<PointerEvent>,
    pub onpointerleave: Callback<PointerEvent>,
}

impl Handlers {
    pub(super) fn of(view: &FocusView, ask: usize, choice: usize) -> Self {
        let onclick = view.send.reform(move |_: MouseEvent| {
            focus::first_seen(&[PRIMARY]);
            Request::Answer(ask, choice)
        });

        Self {
            onclick,
            onpointerenter: view.on(Request::PointAt(Some(choice))),
            onpointerleave: view.on(Request::PointAt(None)),
        }
    }
}

/// Renders the area of an entity that answers the question, or its label. Both are for the pointer;
/// the keyboard and screen readers have the choices in the caption.
pub(crate) fn candidate(view: &FocusView, choice: usize, label_in: Option<Locale>) -> Html {
    let Stop::Question(ask) = view.stop else { return Html::default() };
    let Handlers { onclick, onpointerenter, onpointerleave } = Handlers::of(view, ask, choice);
    let class = classes!(
        if label_in.is_some() { "lesson-pick" } else { "lesson-candidate" },
        (view.pointed_choice == Some(choice)).then_some("is-pointed")
    );

    html! {
        <span {class} aria-hidden="true" data-choice={(choice + 1).to_string()} {onclick} {onpointerenter} {onpointerleave}>
            { label_in.map(|locale| ActionText(locale).pick()) }
        </span>
    }
}
