//! Copying text, with a selected field as the fallback when the clipboard is unavailable.

use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::i18n::Locale;
use crate::web::platform::clipboard::copy_then;
use crate::web::screens::embed::text::EmbedText;
use crate::web::widgets::focus;

#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct ButtonProps {
    /// The text to copy. The button is disabled if it is empty.
    pub text: AttrValue,
    /// Accessible name of the fallback field.
    pub name: &'static str,
    pub label: &'static str,
    /// The label after a successful copy.
    pub done: &'static str,
    pub hint: &'static str,
}

/// A button that copies text and reports the result.
#[component]
pub(crate) fn CopyButton(props: &ButtonProps) -> Html {
    let ButtonProps { text, name, label, done, hint } = props;
    let last = use_state(|| None::<(AttrValue, bool)>);
    let is_copied = last.as_ref().filter(|(of, _)| of == text).map(|(_, is_copied)| *is_copied);
    let onclick = {
        let text = text.clone();
        move |_: MouseEvent| {
            let (last, copied) = (last.clone(), text.clone());
            last.set(None);
            copy_then(&text, move |is_copied| last.set(Some((copied, is_copied))));
        }
    };
    html! {<>
        <button class="button small" title={*hint} disabled={text.is_empty()} {onclick}>
            <span aria-live="polite">{ if is_copied == Some(true) { *done } else { *label } }</span>
        </button>
        if is_copied == Some(false) {
            <ManualCopy text={text.clone()} name={*name} />
        }
    </>}
}

#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct ManualProps {
    pub text: AttrValue,
    /// Accessible name of the field.
    pub name: &'static str,
}

/// Reports that copying failed and shows the text in a focused, selected field.
#[component]
pub(crate) fn ManualCopy(props: &ManualProps) -> Html {
    let texts = EmbedText(use_context::<Locale>().unwrap_or_default());
    let field = use_node_ref();
    use_effect_with(field.clone(), |field| {
        if let Some(field) = field.cast::<HtmlTextAreaElement>() {
            focus::focus(&field);
        }
    });
    let select = |event: FocusEvent| event.target_unchecked_into::<HtmlTextAreaElement>().select();
    html! {
        <div class="manual-copy">
            <p class="small" role="alert">{ texts.copy_failed() }</p>
            <textarea ref={field} rows="3" readonly=true spellcheck="false" aria-label={props.name} value={props.text.clone()} onfocus={select} />
        </div>
    }
}
