//! The controls that lead to the course page and to the tracks.

use yew::prelude::*;

use crate::app::focus_view::context::Request;
use crate::app::teaching::context as teaching;
use crate::app::teaching::context::Dialog;
use crate::i18n::Locale;
use crate::lesson::course_text::CourseText;
use crate::web::context::use_focus_view;
use crate::web::context::use_teaching;

/// Returns the click handler of a link that the app follows itself. A click with a modifier key is
/// left to the browser, which opens another tab or window.
pub(crate) fn follow(open: impl Fn() + 'static) -> Callback<MouseEvent> {
    Callback::from(move |event: MouseEvent| {
        if !(event.ctrl_key() || event.meta_key() || event.shift_key() || event.alt_key()) {
            event.prevent_default();
            open();
        }
    })
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub class: Classes,
    pub children: Html,
}

#[component]
pub(crate) fn CourseLink(Props { class, children }: &Props) -> Html {
    let (send, locale) = (use_focus_view().send, use_context::<Locale>().unwrap_or_default());
    html! {
        <a class={class.clone()} href="#course" title={CourseText(locale).page()} onclick={follow(move || send.emit(Request::Course))}>
            { children.clone() }
        </a>
    }
}

#[component]
pub(crate) fn TeachButton(Props { class, children }: &Props) -> Html {
    let onclick = use_teaching().on(teaching::Request::Show(Some(Dialog::Tracks(None))));
    html! { <button class={class.clone()} aria-haspopup="dialog" {onclick}>{ children.clone() }</button> }
}
