//! The card that opens after Share: the result of copying the link, the title and the embed code.

use std::rc::Rc;

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement, Node};
use yew::prelude::*;

use crate::app::setup::context::Request;
use crate::app::share::Shared;
use crate::i18n::Locale;
use crate::web::context::use_setup;
use crate::web::screens::embed::text::EmbedText;
use crate::web::screens::presenter::{WorkshopText, is_local};
use crate::web::screens::track::participants::ParticipantsText;
use crate::web::widgets::copy::{CopyButton, ManualCopy};
use crate::web::widgets::focus;
use crate::web::widgets::icon::{Icon, icon};
use crate::web::widgets::shell_text::Shell;

#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct Props {
    pub shared: Rc<Shared>,
    pub locale: Locale,
}

/// A popover that opens when it is mounted. Escape or a click or the focus elsewhere closes it.
#[component]
pub(crate) fn ShareCard(props: &Props) -> Html {
    let (shared, texts) = (&props.shared, EmbedText(props.locale));
    let notes = ParticipantsText(props.locale);
    let card = use_node_ref();
    let result = Rc::clone(shared);
    use_effect_with(card.clone(), move |card| {
        let is_new = !result.was_shown.replace(true);
        let listener = card.cast::<HtmlElement>().filter(|_| is_new).map(open);
        move || drop(listener)
    });
    let send = use_setup().send;
    let typed = use_state_eq(|| AttrValue::from(shared.title.clone().unwrap_or_default()));
    let oninput = {
        let typed = typed.setter();
        move |event: InputEvent| {
            typed.set(event.target_unchecked_into::<HtmlInputElement>().value().into())
        }
    };
    let is_changed = !typed.trim().is_empty() && Some(&**typed) != shared.title.as_deref();
    let onsubmit = {
        let title = typed.to_string();
        send.reform(move |event: SubmitEvent| {
            event.prevent_default();
            Request::Retitle(title.clone())
        })
    };
    html! {
        <div ref={card} id="share-card" class="share-card" popover="auto" role="dialog" tabindex="-1" aria-label={texts.share_title()}>
            <header>
                <h2>
                    if shared.is_copied {
                        { icon(Icon::Check) }{ Shell(props.locale).link_copied() }
                    } else {
                        { icon(Icon::Warn) }{ texts.share_title() }
                    }
                </h2>
                <button class="icon-button" popovertarget="share-card" aria-label={texts.close()}>{ icon(Icon::Cross) }</button>
            </header>
            if !shared.is_copied {
                <ManualCopy text={shared.link.clone()} name={texts.link()} />
            }
            if shared.title.is_some() {
                <form class="share-title setup-control" {onsubmit}>
                    <label for="share-title">{ texts.title() }</label>
                    <input id="share-title" value={(*typed).clone()} {oninput} maxlength="120" autocomplete="off" placeholder={texts.title_hint()} />
                    <button class="button small primary" hidden={!is_changed}>{ texts.copy_with_title() }</button>
                </form>
            }
            if shared.link.starts_with("file:") {
                <p>{ texts.local_file() }</p>
            } else if is_local(&shared.link) {
                <p>{ WorkshopText(props.locale).loopback_link() }</p>
            }
            <CopyButton text={shared.embed_code.clone()} name={texts.embed_code()} label={texts.copy_embed_code()}
                done={texts.embed_code_copied()} hint={texts.embed_hint()} />
            if let Some(link) = shared.teachers_link.clone() {
                <CopyButton text={link} name={notes.teachers_link()} label={notes.copy_teachers_link()}
                    done={notes.teachers_link_copied()} hint={notes.teachers_link_hint()} />
            }
        </div>
    }
}

/// Shows the card and focuses it. Returns the listener that closes it when the focus moves on.
fn open(card: HtmlElement) -> EventListener {
    // Showing and hiding fail only for an element that is not a popover.
    let _ = card.show_popover();
    let field = card.query_selector("textarea").ok().flatten();
    focus::focus(&field.unwrap_or_else(|| card.clone().into()));
    EventListener::new(&card.clone(), "focusout", move |event| {
        let next = event.unchecked_ref::<FocusEvent>().related_target();
        if next.is_some_and(|next| !card.contains(next.dyn_ref::<Node>())) {
            let _ = card.hide_popover();
        }
    })
}
