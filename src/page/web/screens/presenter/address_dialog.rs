//! The dialog that asks the presenter of a local copy for an address that participants can reach.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::address::{SINGLE_FILE, choose, last_entered, parse_entered};
use super::text::WorkshopText;
use crate::app::teaching::context::Request;
use crate::i18n::Locale;
use crate::web::context::use_teaching;
use crate::web::screens::workbench::panel::prose;
use crate::web::widgets::dialog::{on_cancel, use_dialog};
use crate::web::widgets::focus;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub locale: Locale,
}

#[component]
pub(crate) fn AddressDialog(Props { locale }: &Props) -> Html {
    let teaching = use_teaching();
    let text = WorkshopText(*locale);
    let dialog = use_dialog(true);
    let entered = use_state(last_entered);
    let error = use_state(|| None);

    let opener = if teaching.dialog.is_some() || teaching.handout.is_some() {
        ".address-button"
    } else {
        "#stage"
    };
    let close = focus::after_sending(opener, &teaching.send, Request::AskAddress(false));
    let answer = |address: &'static str| close.reform(move |_: MouseEvent| choose(address));

    let oninput = {
        let entered = entered.setter();
        move |event: InputEvent| {
            entered.set(event.target_unchecked_into::<HtmlInputElement>().value());
        }
    };
    let onsubmit = {
        let entered = entered.clone();
        let error = error.setter();
        let close = close.clone();
        move |event: SubmitEvent| {
            event.prevent_default();
            match parse_entered(&entered) {
                Ok(address) => {
                    choose(&address);
                    close.emit(());
                }
                Err(reason) => error.set(Some(reason)),
            }
        }
    };
    // The keys of the slides and the handout do not apply in the dialog.
    let onkeydown = |event: KeyboardEvent| event.stop_propagation();

    html! {
        <dialog class="teaching-dialog address-dialog" ref={dialog} aria-label={text.address()} oncancel={on_cancel(close.clone())} {onkeydown}>
            <header><h2>{ text.address() }</h2></header>
            <p>{ text.why_address() }</p>
            <form {onsubmit}>
                <input value={(*entered).clone()} {oninput} inputmode="url" autocapitalize="off" spellcheck="false"
                    placeholder="https://lockstep.example.com" aria-label={text.address()} aria-invalid={error.is_some().to_string()} />
                <button class="button primary">{ text.use_address() }</button>
            </form>
            <p class="teaching-error" role="alert">{ error.map(|error| text.address_error(error)) }</p>
            <p>{ prose(text.build_first()) }</p>
            <dl>
                { for text.address_options().map(|(name, how)| html! { <><dt>{ name }</dt><dd>{ prose(how) }</dd></> }) }
            </dl>
            <div class="teaching-actions">
                <button class="button" onclick={answer(SINGLE_FILE)}>{ text.hand_out_file() }</button>
                <button class="button" onclick={answer("")}>{ text.no_address() }</button>
            </div>
        </dialog>
    }
}

/// The button that opens the dialog.
#[component]
pub(crate) fn AddressButton(Props { locale }: &Props) -> Html {
    let onclick = use_teaching().on(Request::AskAddress(true));
    html! { <button class="button address-button" aria-haspopup="dialog" {onclick}>{ WorkshopText(*locale).address() }</button> }
}
