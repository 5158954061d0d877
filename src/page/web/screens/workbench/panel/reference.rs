//! The scenario language reference: a button and its searchable dialog.

use lockstep_scenario::{
    CLIENT_EVENTS, EventRow, Form, GRAMMAR, MESSAGE_EVENTS, PARTY_EVENTS, PRESENTATION_SYNTAX,
    QUEUE_EVENTS,
};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::i18n::Locale;
use crate::i18n::reference::translate;
use crate::playground::job::text::ToolsText;
use crate::web::widgets::dialog::{on_cancel, use_dialog};
use crate::web::widgets::icon::{Icon, icon};
use crate::web::widgets::prose::prose;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub locale: Locale,
}

/// One statement, option or event.
struct Entry {
    syntax: String,
    meaning: &'static str,
    default: &'static str,
    example: &'static str,
}

#[component]
pub(super) fn Reference(props: &Props) -> Html {
    let texts = ToolsText(props.locale);
    let (open, query) = (use_state(|| false), use_state(String::new));
    let dialog = use_dialog(*open);
    let set = |to: bool| {
        let open = open.clone();
        Callback::from(move |()| open.set(to))
    };
    let oninput = {
        let query = query.clone();
        move |event: InputEvent| {
            query.set(event.target_unchecked_into::<HtmlInputElement>().value())
        }
    };
    // The page's shortcuts do not apply in the dialog.
    let onkeydown = |event: KeyboardEvent| event.stop_propagation();
    html! {<>
        <button class="button small" onclick={set(true).reform(drop)} title={texts.reference_hint()} aria-haspopup="dialog" data-testid="reference">{ texts.reference() }</button>
        <dialog class="legend-dialog reference" ref={dialog} aria-label={texts.reference_title()} oncancel={on_cancel(set(false))} {onkeydown}>
            if *open {
                <header>
                    <h2>{ texts.reference_title() }</h2>
                    <input type="search" value={(*query).clone()} placeholder={texts.filter()} aria-label={texts.filter()} {oninput} />
                    <button class="icon-button" aria-label={texts.close()} onclick={set(false).reform(drop)}>{ icon(Icon::Cross) }</button>
                </header>
                <div class="reference-body" tabindex="0" role="region" aria-label={texts.reference()}>
                    <p class="small muted">{ prose(texts.notation()) }</p>
                    { sections(props.locale, &query.to_lowercase()) }
                </div>
            }
        </dialog>
    </>}
}

fn sections(locale: Locale, query: &str) -> Html {
    fn events<T>(rows: &'static [EventRow<T>]) -> impl Iterator<Item = Entry> {
        rows.iter().map(|row| Entry {
            syntax: row.word.into(),
            meaning: row.meaning,
            default: "",
            example: "",
        })
    }
    let texts = ToolsText(locale);
    let form = |form: &Form| Entry {
        syntax: form.syntax(),
        meaning: form.meaning,
        default: form.default,
        example: form.example,
    };
    let mut all: Vec<(&str, &str, Vec<Entry>)> = GRAMMAR
        .iter()
        .chain([&PRESENTATION_SYNTAX])
        .map(|s| {
            (
                translate(locale, s.title),
                translate(locale, s.intro),
                s.forms.iter().map(form).collect(),
            )
        })
        .collect();
    let words = events(MESSAGE_EVENTS).chain(events(QUEUE_EVENTS)).chain(events(CLIENT_EVENTS));
    all.push((texts.events(), "", words.chain(events(PARTY_EVENTS)).collect()));
    for (title, _, entries) in &mut all {
        entries.retain(|entry| {
            let text = [
                title,
                &*entry.syntax,
                entry.meaning,
                translate(locale, entry.meaning),
                entry.example,
            ];
            let text = text.join(" ").to_lowercase();
            query.split_whitespace().all(|word| text.contains(word))
        });
    }
    all.retain(|(.., entries)| !entries.is_empty());
    let entry = |entry: &Entry| {
        html! {
            <li>
                <code>{ entry.syntax.clone() }</code>
                <p>{ prose(translate(locale, entry.meaning)) }</p>
                <p class="small muted" hidden={entry.default.is_empty()}>{ texts.default() }{ prose(translate(locale, entry.default)) }</p>
                <p class="small muted" hidden={entry.example.is_empty()}>{ texts.example() }<code>{ entry.example }</code></p>
            </li>
        }
    };
    html! {<>
        <p role="status">{ all.is_empty().then(|| texts.nothing()) }</p>
        { for all.iter().map(|(title, intro, entries)| html! {
            <section>
                <h3>{ *title }</h3>
                <p class="small muted" hidden={intro.is_empty()}>{ prose(intro) }</p>
                <ul>{ for entries.iter().map(entry) }</ul>
            </section>
        }) }
    </>}
}
