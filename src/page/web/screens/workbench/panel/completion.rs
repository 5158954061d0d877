//! Code completion in the editor: a list of keywords and names below the caret.

use std::rc::Rc;

use lockstep_scenario::{Completion, completions};
use wasm_bindgen::JsCast;
use web_sys::{HtmlDocument, HtmlTextAreaElement};
use yew::prelude::*;

use crate::i18n::Locale;
use crate::i18n::reference::translate;
use crate::playground::job::text::ToolsText;
use crate::web::widgets::prose::prose;

/// Element id of the list.
pub(super) const LIST: &str = "completions";
/// Number of suggestions that are visible at once.
const VISIBLE: usize = 6;

/// The open list.
#[derive(Clone, Debug, PartialEq)]
struct Open {
    items: Rc<[Completion]>,
    /// The source that the list was computed for.
    text: Rc<str>,
    selected: usize,
    /// Whether the user asked for the list or moved in it. Otherwise Enter starts a new line.
    is_deliberate: bool,
}

/// Completion state of one text field.
#[derive(Clone, PartialEq)]
pub(super) struct Completer {
    field: NodeRef,
    open: UseStateHandle<Option<Open>>,
}

#[hook]
pub(super) fn use_completer(field: &NodeRef) -> Completer {
    Completer { field: field.clone(), open: use_state_eq(|| None) }
}

/// Returns the line and column, both from 1, of a position in UTF-16 units.
fn position(text: &str, units: u32) -> (u32, u32) {
    let (mut left, mut place) = (units as usize, (1, 1));
    for c in text.chars() {
        let Some(rest) = left.checked_sub(c.len_utf16()) else { break };
        left = rest;
        place = if c == '\n' { (place.0 + 1, 1) } else { (place.0, place.1 + 1) };
    }
    place
}

impl Completer {
    /// Opens the list for the word at the caret. Unless it was asked for, it opens only for a
    /// word that has been started and is not yet a keyword or a name.
    fn suggest(&self, is_deliberate: bool) {
        let open = self.field.cast::<HtmlTextAreaElement>().and_then(|field| {
            let text = field.value();
            let (line, column) = position(&text, field.selection_start().ok()??);
            let items = completions(&text, line, column);
            let typed = items.first()?.replaces;
            let typed = text.get(typed.start..typed.end)?;
            let is_complete = typed.is_empty() || items.iter().any(|item| item.text == typed);
            (is_deliberate || !is_complete).then(|| Open {
                items: items.into(),
                text: text.into(),
                selected: 0,
                is_deliberate,
            })
        });
        self.open.set(open);
    }

    pub(crate) fn close(&self) {
        self.open.set(None);
    }

    /// Updates the list after an edit.
    pub(crate) fn on_input(&self, event: &InputEvent) {
        let is_keystroke = event.data().is_some_and(|data| data.chars().count() == 1);
        let is_deletion = self.open.is_some() && event.input_type() == "deleteContentBackward";
        match (is_keystroke || is_deletion) && !event.is_composing() {
            true => self.suggest(false),
            false => self.close(),
        }
    }

    /// Handles the keys of the list. Returns true if the key was one of them.
    pub(crate) fn on_key(&self, event: &KeyboardEvent) -> bool {
        let plain = !(event.ctrl_key() || event.meta_key() || event.shift_key());
        match (event.key().as_str(), &*self.open) {
            // Safari marks the Enter that ends IME composition only by its key code.
            _ if event.is_composing() || event.key_code() == 229 => return false,
            (" ", _) if event.ctrl_key() => self.suggest(true),
            (key @ ("ArrowDown" | "ArrowUp"), Some(open)) if plain => {
                let count = open.items.len();
                let selected =
                    (open.selected + if key == "ArrowUp" { count - 1 } else { 1 }) % count;
                self.open.set(Some(Open { selected, is_deliberate: true, ..open.clone() }));
            }
            ("Tab", Some(open)) if plain => self.accept(open, open.selected),
            ("Enter", Some(open)) if plain && open.is_deliberate => {
                self.accept(open, open.selected)
            }
            ("Escape", Some(_)) => self.close(),
            ("ArrowLeft" | "ArrowRight" | "Home" | "End" | "PageUp" | "PageDown" | "Enter", _) => {
                self.close();
                return false;
            }
            _ => return false,
        }
        event.prevent_default();
        event.stop_propagation();
        true
    }

    fn accept(&self, open: &Open, index: usize) {
        let field = self.field.cast::<HtmlTextAreaElement>();
        let field = field.filter(|field| field.value() == *open.text);
        let document = web_sys::window().and_then(|window| window.document());
        if let Some(((field, document), item)) = field.zip(document).zip(open.items.get(index)) {
            let units = |byte: usize| open.text[..byte].encode_utf16().count() as u32;
            let has_space = open.text[item.replaces.end..].starts_with(' ');
            let text = item.text.clone() + if has_space { "" } else { " " };
            // Unlike assigning the value, this keeps the field's undo history. The calls fail only
            // if the element has been removed.
            let _ = field.set_selection_range(units(item.replaces.start), units(item.replaces.end));
            let document: HtmlDocument = document.unchecked_into();
            let _ = document.exec_command_with_show_ui_and_value("insertText", false, &text);
        }
        self.close();
    }

    /// Returns the element id of the selected suggestion, while the list is open.
    pub(crate) fn active(&self) -> Option<String> {
        self.open.as_ref().map(|open| format!("{LIST}-{}", open.selected))
    }

    /// Renders the list below the word that it completes.
    pub(crate) fn render(&self, locale: Locale) -> Html {
        let Some(open) = &*self.open else { return Html::default() };
        let (texts, selected) = (ToolsText(locale), &open.items[open.selected]);
        let before = &open.text[..selected.replaces.start];
        let before = before.rsplit('\n').next().unwrap_or_default().to_owned();
        let first = (open.selected + 1).saturating_sub(VISIBLE);
        let option = |(index, item): (usize, &Completion)| {
            let (completer, list) = (self.clone(), open.clone());
            let onmousedown = Callback::from(move |event: MouseEvent| {
                // Keep the focus in the field.
                event.prevent_default();
                completer.accept(&list, index);
            });
            html! {
                <li key={index} id={format!("{LIST}-{index}")} role="option" aria-selected={(index == open.selected).to_string()}
                    aria-posinset={(index + 1).to_string()} aria-setsize={open.items.len().to_string()} {onmousedown}>{ item.text.clone() }</li>
            }
        };
        html! {
            <div class="completion" style={format!("--row:{}", selected.replaces.line)}>
                // An invisible copy of the line's start puts the list below the word.
                <span class="completion-offset" aria-hidden="true">{ before }</span>
                <div class="completion-box">
                    <ul id={LIST} role="listbox" aria-label={texts.completions()}>
                        { for open.items.iter().enumerate().skip(first).take(VISIBLE).map(option) }
                    </ul>
                    if let Some(meaning) = selected.meaning {
                        <p class="small">{ prose(translate(locale, meaning)) }</p>
                    }
                    <p class="small muted">{ format!("{}/{} · {}", open.selected + 1, open.items.len(), texts.completion_keys()) }</p>
                </div>
            </div>
        }
    }
}
