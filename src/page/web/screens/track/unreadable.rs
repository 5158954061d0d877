//! Stored tracks and results that this version cannot parse.

use crate::base::storage;
use crate::lesson::result_store;
use yew::prelude::*;

use crate::base::storage::File;
use crate::i18n::Locale;
use crate::i18n::tracks::TrackText;
use crate::web::widgets::storage::text::StorageText;
use crate::web::widgets::storage::{DeleteButton, download, use_stored};

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    /// The error and its remedy.
    pub explanation: String,
    pub file: File,
    pub locale: Locale,
    pub ondelete: Callback<()>,
}

#[component]
pub(crate) fn Unreadable(Props { explanation, file, locale, ondelete }: &Props) -> Html {
    html! {
        <div class="unreadable">
            <p>{ explanation }</p>
            <div class="teaching-actions">
                <button class="button" onclick={download(file)}>{ TrackText(*locale).save_file() }</button>
                <DeleteButton label={StorageText(*locale).delete()} locale={*locale} ondelete={ondelete.clone()} />
            </div>
        </div>
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct ResultsProps {
    pub locale: Locale,
}

#[component]
pub(crate) fn UnreadableResults(&ResultsProps { locale }: &ResultsProps) -> Html {
    let values = use_stored("", result_store::unreadable_results);
    let render = values.iter().cloned().map(|(key, text, error)| {
        let explanation = StorageText(locale).unreadable_results(&error.message(locale));
        let file = result_store::progress_file(text.clone());
        html! { <Unreadable {explanation} {file} {locale} ondelete={move |()| storage::remove_if_unchanged(storage::Area::Shared, &key, &text)} /> }
    });
    render.collect()
}
