//! The warning that lasts while browser storage rejects a user's data.

use gloo_events::{EventListener, EventListenerOptions};
use yew::prelude::*;

use super::{download, file_name, use_stored};
use crate::base::storage::{File, retry, unsaved_files};
use crate::i18n::Locale;
use crate::web::widgets::icon::{Icon, sized};
use crate::web::widgets::storage::text::StorageText;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub locale: Locale,
    #[prop_or_default]
    pub is_hidden: bool,
}

/// The warning in a modal dialog, which makes that of the page inert.
#[component]
pub(crate) fn StorageWarning(props: &Props) -> Html {
    warning(&use_stored("", unsaved_files), props)
}

/// The warning below the page. It also asks before the page is left.
#[component]
pub(crate) fn PageWarning(props: &Props) -> Html {
    let files = use_stored("", unsaved_files);
    use_effect_with((!files.is_empty(), props.is_hidden), |&(is_unsaved, is_hidden)| {
        let window = web_sys::window();
        if let Some(root) = window.as_ref().and_then(|w| w.document()?.document_element()) {
            // Fails only for an invalid attribute name.
            let _ = root.toggle_attribute_with_force("data-unsaved", is_unsaved && !is_hidden);
        }
        // A permanent listener would keep the page out of Firefox's back/forward cache.
        let listener = window.filter(|_| is_unsaved).map(|window| {
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&window, "beforeunload", options, |event| {
                retry();
                if !unsaved_files().is_empty() {
                    event.prevent_default();
                    // Chrome before 119 asks only if `returnValue` is set.
                    let _ = js_sys::Reflect::set(event, &"returnValue".into(), &true.into());
                }
            })
        });
        move || drop(listener)
    });
    warning(&files, props)
}

fn warning(files: &[File], &Props { locale, is_hidden }: &Props) -> Html {
    if files.is_empty() || is_hidden {
        return Html::default();
    }
    html! {
        <section class="storage-warning" aria-label={StorageText(locale).unsaved_changes()}>
            <p role="alert">{ sized(Icon::Warn, 16) }{ StorageText(locale).not_saved() }</p>
            { for files.iter().map(|file| html! {
                <button class="button small" onclick={download(file)}>{ file_name(file) }</button>
            }) }
        </section>
    }
}
