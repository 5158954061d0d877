//! A button that reads a text file.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::i18n::{Locale, input};
use crate::lesson::file_text::FileText;
use crate::web::screens::workbench::panel::files::{Opened, read_text};
use crate::web::screens::workbench::panel::prose;

/// File size limit. A track can hold many scenarios.
const MAX_BYTES: u32 = 2_000_000;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub label: &'static str,
    pub locale: Locale,
    /// Uses the file's text, or returns why it cannot.
    pub ontext: Callback<String, Result<(), String>>,
    pub onerror: Callback<String>,
}

#[component]
pub(crate) fn FileButton(props: &Props) -> Html {
    let (chooser, locale) = (use_node_ref(), props.locale);
    let onclick = {
        let chooser = chooser.clone();
        move |_: MouseEvent| {
            chooser.cast::<HtmlInputElement>().iter().for_each(|input| input.click())
        }
    };
    let (ontext, onerror) = (props.ontext.clone(), props.onerror.clone());
    let notice = use_state_eq(|| None);
    let set_notice = notice.setter();
    let onchange = move |event: Event| {
        let chooser: HtmlInputElement = event.target_unchecked_into();
        let name = chooser.files().and_then(|files| files.item(0)).map(|file| file.name());
        let (name, text, ontext) = (name.unwrap_or_default(), FileText(locale), ontext.clone());
        let fail = onerror.reform(move |what: String| text.in_file(&name, &what));
        let too_large = fail.reform(move |()| text.too_large(MAX_BYTES / 1_000));
        let set_notice = set_notice.clone();
        set_notice.set(None);
        let done = Callback::from(move |opened: Opened| {
            let opened = opened.map_err(|error| input::error(locale, error));
            match opened.and_then(|(text, notice)| ontext.emit(text).map(|()| notice)) {
                Ok(notice) => set_notice.set(notice),
                Err(what) => fail.emit(what),
            }
        });
        // The browser reports a file that it cannot read.
        let _ = read_text(&chooser, MAX_BYTES, done, &too_large);
    };
    html! {<>
        <button class="button" {onclick}>{ props.label }</button>
        <input type="file" hidden=true ref={chooser} {onchange} />
        if let Some(notice) = &*notice {
            <p class="small" role="alert" data-testid="file-notice">{ prose(&input::warning(locale, notice)) }</p>
        }
    </>}
}
