//! A button that deletes on its second press.

use yew::prelude::*;

use crate::i18n::Locale;
use crate::i18n::tracks::TrackText;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub label: &'static str,
    pub locale: Locale,
    pub ondelete: Callback<()>,
}

#[component]
pub(crate) fn DeleteButton(Props { label, locale, ondelete }: &Props) -> Html {
    let confirms = use_state_eq(|| false);
    let onclick = {
        let (confirms, ondelete) = (confirms.clone(), ondelete.clone());
        move |_: MouseEvent| {
            if *confirms {
                ondelete.emit(());
            }
            confirms.set(!*confirms);
        }
    };
    let onblur = {
        let confirms = confirms.setter();
        move |_: FocusEvent| confirms.set(false)
    };
    html! {
        <button class="button quiet" {onclick} {onblur}>{ if *confirms { TrackText(*locale).confirm_delete() } else { label } }</button>
    }
}
