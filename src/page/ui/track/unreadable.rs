//! Stored tracks and results that this version cannot parse.

use yew::prelude::*;

use crate::i18n::Locale;
use crate::i18n::tracks::TrackText;
use crate::state::storage::File;
use crate::state::teaching::store;
use crate::ui::storage::text::StorageText;
use crate::ui::storage::{DeleteButton, download, use_stored};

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
    let values = use_stored("", store::unreadable_results);
    let render = values.iter().cloned().map(|(key, text, error)| {
        let explanation = StorageText(locale).unreadable_results(&error.message(locale));
        let file = store::progress_file(text.clone());
        html! { <Unreadable {explanation} {file} {locale} ondelete={move |()| store::delete(&key, &text)} /> }
    });
    render.collect()
}
