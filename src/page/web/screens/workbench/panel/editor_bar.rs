//! Editor toolbar: run, format, open, save and recent scenarios.

use super::drafts::Change;
use super::recent::Recent;
use super::reference::Reference;
use crate::app::msg::{OpenMsg, PanelMsg};
use crate::i18n::input;
use crate::web::widgets::prose::prose;
use lockstep_scenario::{InputError, Warning};
use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::files;
use crate::app::msg::{Msg, Notice};
use crate::i18n::panel::{EditorText, one_problem};
use crate::lesson::scenario::is_told;
use crate::web::widgets::download::save;
use crate::web::widgets::icon::{Icon, icon, sized};
use crate::web::widgets::storage::text::StorageText;

/// Editor state shown by the toolbar.
pub(crate) struct Edited<'a> {
    /// File name without extension; empty for a custom scenario.
    pub id: &'a str,
    /// Source in the editor.
    pub text: &'a Rc<str>,
    /// Source of the running scenario.
    pub running: &'a Rc<str>,
    /// Number of diagnostics.
    pub problems: usize,
    /// Whether the source has no known errors.
    pub readable: bool,
    /// Whether the source differs from the running one.
    pub changed: bool,
    /// Whether there is a previous version to restore.
    pub before: bool,
    /// Whether the last change replaced a draft as a whole.
    pub is_replaced: bool,
    /// Name of the file that was chosen last, with its notice or the reason for rejecting it.
    pub chosen: &'a UseStateHandle<Option<(String, Result<Warning, InputError>)>>,
}

/// Renders the toolbar.
pub(crate) fn bar(
    edited: &Edited<'_>,
    texts: EditorText,
    picker: &NodeRef,
    set: &Callback<(Change, String)>,
    run: &Callback<()>,
    on: &Callback<Msg>,
) -> Html {
    let Edited { id, text, running, problems, readable, changed, before, is_replaced, chosen } =
        *edited;
    let file = format!("{}.scn", if id.is_empty() { "scenario" } else { id });
    let (run, on) = (run.clone(), on.clone());
    let onrun = Callback::from(move |_: MouseEvent| run.emit(()));
    let onopen = {
        let picker = picker.clone();
        Callback::from(move |_: MouseEvent| {
            if let Some(input) = picker.cast::<HtmlInputElement>() {
                input.click();
            }
        })
    };
    let onfile = {
        let (set, chosen) = (set.clone(), chosen.clone());
        let too_large =
            on.reform(|()| Msg::Panel(PanelMsg::Notice(Notice::FileTooLarge(files::MAX_BYTES))));
        Callback::from(move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            let name = input.files().and_then(|files| files.item(0)).map(|file| file.name());
            let (set, chosen) = (set.clone(), chosen.clone());
            let done = Callback::from(move |opened: files::Opened| {
                let message = opened.map(|(text, notice)| {
                    set.emit((Change::Open, text));
                    notice
                });
                chosen.set(message.transpose().map(|m| (name.clone().unwrap_or_default(), m)));
            });
            // An unreadable file leaves the editor unchanged; the browser reports the error.
            let _ = files::read(&input, done, &too_large);
        })
    };
    let onsave = {
        let (file, text) = (file.clone(), text.clone());
        Callback::from(move |_: MouseEvent| {
            save(&file, &text);
        })
    };
    let onreset = {
        let (set, running) = (set.clone(), running.clone());
        Callback::from(move |_: MouseEvent| set.emit((Change::Reset, running.to_string())))
    };
    let onformat = {
        let (set, text) = (set.clone(), text.clone());
        Callback::from(move |_: MouseEvent| {
            set.emit((Change::Edit, lockstep_scenario::format(&text)))
        })
    };
    let onnew = on.reform(|_: MouseEvent| Msg::Open(OpenMsg::New));
    let onbefore =
        Callback::from(move |_: MouseEvent| on.emit(Msg::Open(OpenMsg::RestorePrevious)));
    let problem_text =
        if problems == 1 { one_problem(texts.0).to_owned() } else { texts.problems(problems) };
    let status = match (problems, changed) {
        (1.., _) if running.is_empty() => "",
        (1.., _) => texts.last_good(),
        (_, true) => texts.changed(),
        (_, false) => texts.same(),
    };
    let file_message = chosen.as_ref().map(|(name, message)| {
        let (id, message) = match message {
            Ok(notice) => ("file-notice", input::warning(texts.0, notice)),
            Err(error) => ("rejected-file", input::error(texts.0, *error)),
        };
        html! { <p class="small" data-testid={id}>{ sized(Icon::Warn, 14) }{ " " }<b>{ name.clone() }</b>{ " " }{ prose(&message) }</p> }
    });
    html! {<>
            <div key="name" class="editor-name">
                <b>{ file }</b>
                <span class="chip waiting" hidden={problems == 0}>{ sized(Icon::Warn, 14) }{ problem_text }</span>
            </div>
            <div key="actions" class="editor-actions">
                <button class="button primary small" onclick={onrun} disabled={!readable} title={texts.run_hint()} data-testid="run">{ icon(Icon::Play) }{ texts.run() }</button>
                <button class="button small" onclick={onbefore} hidden={!before} title={texts.before_hint()} data-testid="before">{ texts.before() }</button>
                <button class="button small" onclick={onreset} hidden={!changed} title={texts.reset_hint()}>{ texts.reset() }</button>
                <button class="button small" onclick={onformat} disabled={!readable}>{ texts.format() }</button>
                <button class="button small" onclick={onnew} title={texts.new_hint()} data-testid="new">{ texts.make_new() }</button>
                <button class="button small" onclick={onopen} title={texts.open_hint()}>{ texts.open() }</button>
                <button class="button small" onclick={onsave} title={texts.save_hint()}>{ texts.save() }</button>
                <Recent current={text.clone()} locale={texts.0} onopen={set.reform(|text| (Change::Open, text))} />
                <Reference locale={texts.0} />
                <input ref={picker} type="file" accept=".scn,text/plain" hidden=true onchange={onfile} aria-hidden="true" tabindex="-1" />
            </div>
            <p key="status" class="small muted" role="status">{ status }if is_replaced { { StorageText(texts.0).draft_in_recent() } }</p>
            <div key="chosen" role="alert">{ file_message }</div>
            // Most of a lesson's source is prose that does not affect the run.
            <p key="told" class="small muted editor-note" hidden={!text.lines().any(is_told)}>{ texts.told_lines() }</p>
    </>}
}
