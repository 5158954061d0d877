//! The list of recent scenarios: a button and its dialog.

use std::rc::Rc;

use js_sys::Date;
use wasm_bindgen::JsValue;
use yew::prelude::*;

use crate::base::storage;
use crate::base::storage::{Area, title_of};
use crate::i18n::Locale;
use crate::playground::job::text::ToolsText;
use crate::playground::recent;
use crate::playground::recent::{Entry, Status};
use crate::web::widgets::dialog::{on_cancel, use_dialog};
use crate::web::widgets::focus;
use crate::web::widgets::icon::{Icon, icon};
use crate::web::widgets::storage::text::StorageText;
use crate::web::widgets::storage::{DeleteButton, use_storage_change};

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    /// The text that is open, which is not listed.
    pub current: Rc<str>,
    pub locale: Locale,
    pub onopen: Callback<String>,
}

/// Shows nothing until there is a text to return to.
#[component]
pub(super) fn Recent(Props { current, locale, onopen }: &Props) -> Html {
    let (locale, text) = (*locale, StorageText(*locale));
    let (is_open, refresh) = (use_state_eq(|| false), use_force_update());
    use_storage_change(recent::PREFIX, Callback::from(move |()| refresh.force_update()));
    let dialog = use_dialog(*is_open);
    let set_open = {
        let is_open = is_open.setter();
        Callback::from(move |to| is_open.set(to))
    };
    let row = |(key, entry): (String, Entry)| {
        let title = Some(title_of(&entry.text)).filter(|title| !title.is_empty());
        let onclick = {
            let (set_open, onopen, source) = (set_open.clone(), onopen.clone(), entry.text.clone());
            move |_: MouseEvent| {
                set_open.emit(false);
                onopen.emit(source.clone());
                focus::when_drawn(".editor-text textarea");
            }
        };
        html! {
            <li key={key.clone()}>
                <button class="picker-item" {onclick}>
                    <span class="picker-text">
                        <b>{ title.unwrap_or(text.untitled()) }</b>
                        <span class="small muted">{ summary(&entry, locale) }</span>
                    </span>
                </button>
                <DeleteButton label={text.delete()} {locale} ondelete={move |()| storage::remove(Area::Shared, &key)} />
            </li>
        }
    };
    // The page's shortcuts do not apply in the dialog.
    let onkeydown = |event: KeyboardEvent| event.stop_propagation();
    let is_needed = *is_open || recent::has_other_than(current);
    html! {<>
        <button class="button small" hidden={!is_needed} onclick={set_open.reform(|_| true)} title={text.recent_hint()} aria-haspopup="dialog">{ text.recent() }</button>
        <dialog class="legend-dialog recent" ref={dialog} aria-label={text.recent_title()} oncancel={on_cancel(set_open.reform(|()| false))} {onkeydown}>
            if *is_open {
                <header>
                    <h2>{ text.recent_title() }</h2>
                    <button class="icon-button" aria-label={ToolsText(locale).close()} onclick={set_open.reform(|_| false)}>{ icon(Icon::Cross) }</button>
                </header>
                <ul>{ for recent::entries().into_iter().filter(|(_, entry)| entry.text != **current).map(row) }</ul>
                <p class="small muted">{ text.recent_note() }</p>
            }
        </dialog>
    </>}
}

fn summary(entry: &Entry, locale: Locale) -> String {
    let text = StorageText(locale);
    let status = match entry.status {
        Status::Draft => text.draft(),
        Status::Run => text.run(),
        Status::Discarded => text.discarded(),
    };
    let time = Date::new(&(entry.at_ms as f64).into());
    let time = String::from(time.to_locale_string(locale.tag(), &JsValue::UNDEFINED));
    format!("{status} · {} · {time}", text.lines(entry.text.lines().count()))
}
