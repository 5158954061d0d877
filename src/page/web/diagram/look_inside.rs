//! The buttons that open and close a node, and its text alternative.

use lockstep_sim::base::ids::Party;
use lockstep_sim::world::subject::Subject;
use lockstep_view::actions::ActionTarget;
use yew::prelude::*;

use crate::app::focus_view::context::Request;
use crate::diagram::layout::{Anchor, Area as _, Picture, Shape};
use crate::diagram::scene::inside::InsideText;
use crate::i18n::Locale;
use crate::i18n::focus_view::{FocusText, SceneText};
use crate::web::context::use_focus_view;
use crate::web::widgets::focus;
use crate::web::widgets::icon::{Icon, icon};

#[derive(PartialEq, Properties)]
pub(crate) struct OpenProps {
    pub target: ActionTarget,
    pub locale: Locale,
    /// The node's name, where several buttons need to be told apart.
    #[prop_or_default]
    pub name: Option<String>,
    /// Closes the card that has the button.
    #[prop_or_default]
    pub close: Callback<()>,
}

/// The button that opens a producer, a broker or a consumer. Other targets have none.
#[component]
pub(crate) fn OpenButton(OpenProps { target, locale, name, close }: &OpenProps) -> Html {
    let view = use_focus_view();
    let node = match *target {
        ActionTarget::Subject(Subject::Producer(id)) => Party::Producer(id),
        ActionTarget::Subject(Subject::Client(id)) => Party::Client(id),
        ActionTarget::Subject(Subject::Queue(queue)) => Party::Broker(queue.broker),
        ActionTarget::Broker(id) => Party::Broker(id),
        _ => return Html::default(),
    };

    let close = close.clone();
    let onclick = view.send.reform(move |_: MouseEvent| {
        close.emit(());
        focus::when_drawn(".inside-close");
        Request::LookInside(Some(node))
    });
    let label = InsideText(*locale).look_inside();
    let full = name.as_ref().map_or(label.to_owned(), |name| SceneText(*locale).about(label, name));
    html! { <button class="button inside-open" aria-label={full.clone()} title={full} {onclick}>{ icon(Icon::Search) }<span>{ label }</span></button> }
}

#[derive(PartialEq, Properties)]
pub(super) struct CloseProps {
    pub style: String,
    pub has_label: bool,
    pub locale: Locale,
}

#[component]
pub(super) fn CloseButton(CloseProps { style, has_label, locale }: &CloseProps) -> Html {
    let label = FocusText(*locale).close();
    let onclick = use_focus_view().send.reform(|_: MouseEvent| {
        focus::first_seen(&[".diagram-scroll"]);
        Request::LookInside(None)
    });
    html! {
        <button class="button inside-close" style={style.clone()} aria-label={label} {onclick}>
            { icon(Icon::Cross) }if *has_label { { label } }
        </button>
    }
}

/// Returns the texts and the tokens of the open node and of the queues, in the order of the layout.
pub(super) fn in_words(picture: &Picture) -> String {
    let is_part = |anchor: &Anchor| matches!(anchor, Anchor::Open | Anchor::Zone(_));
    let panels: Vec<_> = picture.anchors().filter(|(anchor, _)| is_part(anchor)).collect();

    let mut words: Vec<&str> = Vec::new();
    for item in &picture.items {
        match &item.shape {
            _ if panels.iter().all(|(_, panel)| panel.overlap(&item.rect) == 0.0) => {}
            Shape::Text(_, _, own) => words.push(&own.text),
            Shape::Token(chip) => words.push(&chip.name.label),
            _ => {}
        }
    }
    words.join("; ")
}
