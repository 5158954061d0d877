//! "Make a lesson": the form that turns a run into a lesson, and edits such a lesson.

mod finish;
mod form;
mod preview;
mod step;
mod text;

use yew::prelude::*;

use crate::app::teaching::context::{Dialog, Request};
use crate::i18n::Locale;
use crate::web::context::use_teaching;
use crate::web::widgets::focus;
use crate::web::widgets::icon::{Icon, icon};
pub(crate) use form::LessonForm;
pub(crate) use text::FormText;

#[derive(PartialEq, Properties)]
pub(crate) struct ButtonProps {
    pub locale: Locale,
    /// Whether it edits the open lesson, without proposing steps.
    #[prop_or_default]
    pub edits: bool,
    #[prop_or_default]
    pub class: Classes,
}

#[component]
pub(crate) fn LessonButton(ButtonProps { locale, edits, class }: &ButtonProps) -> Html {
    let text = FormText(*locale);
    let (dialog, name) =
        if *edits { (Dialog::EditLesson, text.edit()) } else { (Dialog::MakeLesson, text.make()) };
    let onclick = focus::after_sending(
        ".lesson-form input",
        &use_teaching().send,
        Request::Show(Some(dialog.clone())),
    );

    html! {
        <button class={classes!("button", "lesson-button", class.clone())} aria-haspopup="dialog" aria-label={name} title={name} {onclick}>
            { icon(Icon::Pencil) }<span>{ name }</span>
        </button>
    }
}
