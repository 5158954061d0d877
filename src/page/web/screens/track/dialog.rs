//! The dialog that holds the tracks, the results, the export or the lesson form, and its buttons.

use std::rc::Rc;

use yew::prelude::*;

use super::library::Library;
use super::participants::List;
use super::results::ResultsView;
use super::summary::{OrderSummaryText, SummaryPage};
use crate::app::frame::Frame;
use crate::app::teaching::context::{Dialog, Purpose, Request};
use crate::i18n::Locale;
use crate::i18n::tracks::{ExportText, ResultsText, TrackText};
use crate::web::context::{Teaching, use_teaching};
use crate::web::screens::export::{ClipForm, ClipText, ExportForm};
use crate::web::screens::lesson_form::{FormText, LessonForm};
use crate::web::screens::page_header::HeaderText;
use crate::web::screens::presenter::controls_text::PresenterText;
use crate::web::widgets::dialog::{on_cancel, use_dialog};
use crate::web::widgets::focus;
use crate::web::widgets::icon::{Icon, icon};
use crate::web::widgets::storage::StorageWarning;

fn title(dialog: &Dialog, locale: Locale) -> &'static str {
    match dialog {
        Dialog::Tracks(_) | Dialog::Track(_) => TrackText(locale).tracks(),
        Dialog::List(_) => HeaderText(locale).list(),
        Dialog::Results => ResultsText(locale).title(),
        Dialog::Export => ExportText(locale).title(),
        Dialog::Clip => ClipText(locale).title(),
        Dialog::Summary => OrderSummaryText(locale).name(),
        Dialog::MakeLesson => FormText(locale).make(),
        Dialog::EditLesson => FormText(locale).edit(),
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub dialog: Dialog,
    pub frame: Rc<Frame>,
}

#[component]
pub(crate) fn TeachingDialog(Props { dialog, frame }: &Props) -> Html {
    let (send, locale, element) = (use_teaching().send, frame.locale, use_dialog(true));
    let content = match dialog {
        Dialog::Summary => return html! { <SummaryPage {locale} /> },
        Dialog::Tracks(linked) => {
            html! { <Library selected={linked.clone()} is_linked=true source={frame.text().clone()} {locale} /> }
        }
        Dialog::Track(track) => {
            html! { <Library selected={Some(Ok(track.clone()))} is_linked=false source={frame.text().clone()} {locale} /> }
        }
        Dialog::List(track) => html! { <List track={track.clone()} {locale} /> },
        Dialog::Results => html! { <ResultsView {locale} /> },
        Dialog::Clip => html! { <ClipForm frame={frame.clone()} /> },
        Dialog::Export => html! { <ExportForm frame={frame.clone()} /> },
        Dialog::MakeLesson | Dialog::EditLesson => {
            html! { <LessonForm frame={frame.clone()} proposes_steps={*dialog == Dialog::MakeLesson} /> }
        }
    };

    let is_lesson_form = matches!(dialog, Dialog::MakeLesson | Dialog::EditLesson);
    let opener = if is_lesson_form {
        ".lesson-button, .share-button"
    } else {
        ".scenario-button, .share-button"
    };
    let close = focus::after_sending(opener, &send, Request::Show(None));
    let class = classes!(
        "teaching-dialog",
        matches!(dialog, Dialog::Tracks(_) | Dialog::Track(_)).then_some("is-wide"),
        is_lesson_form.then_some("is-wide has-lesson-form")
    );
    html! {
        <dialog {class} ref={element} aria-label={title(dialog, locale)} oncancel={on_cancel(close.clone())}>
            <header>
                <h2>{ title(dialog, locale) }</h2>
                <button class="icon-button" aria-label={TrackText(locale).close()} onclick={close.reform(|_| ())}>{ icon(Icon::Cross) }</button>
            </header>
            { content }
            <StorageWarning {locale} />
        </dialog>
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct LinksProps {
    pub locale: Locale,
}

/// The picker's buttons for the dialogs, and for the next lesson of the current track.
#[component]
pub(crate) fn PickerLinks(LinksProps { locale }: &LinksProps) -> Html {
    let (teaching, locale) = (use_teaching(), *locale);
    let next = teaching.course.as_ref().and_then(|(course, current)| {
        let (index, item) = course.track.lessons().find(|(index, _)| index > current)?;
        let open = Request::Loaded(Ok(Rc::clone(course)), Purpose::Study(index));
        let label = PresenterText(locale).then(&item.content.title(locale));
        Some(html! { <button class="button small picker-next" onclick={teaching.on(open)}>{ label }</button> })
    });
    html! {
        <div class="picker-links">
            { for [Dialog::Tracks(None), Dialog::Results, Dialog::Export, Dialog::Clip].map(|dialog| dialog_button(dialog, &teaching, locale)) }
            { next }
        </div>
    }
}

pub(crate) fn dialog_button(dialog: Dialog, teaching: &Teaching, locale: Locale) -> Html {
    let title = title(&dialog, locale);
    html! { <button class="button small" aria-haspopup="dialog" onclick={teaching.on(Request::Show(Some(dialog)))}>{ title }</button> }
}
