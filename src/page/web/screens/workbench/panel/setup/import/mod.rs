//! The dialog that reviews pasted text, files and folders, and makes a scenario of them. The input
//! may hold secrets, so it is kept only in memory.

mod chosen;
mod report;
mod text;

use std::rc::Rc;

use chosen::{Item, Progress};
use lockstep_import::{Question, Source, UnknownTopic, import_sources};
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use super::field::Field;
use crate::i18n::Locale;
use crate::i18n::import::ImportText;
use crate::playground::job::text::ToolsText;
use crate::web::screens::workbench::panel::prose;
use crate::web::widgets::dialog::{on_cancel, use_dialog};
use crate::web::widgets::icon::{Icon, icon, sized};

/// The user's input.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct ImportInput {
    pasted: Rc<str>,
    items: Vec<Rc<Item>>,
    answers: Vec<(String, String)>,
}

/// Applies an edit to the input.
type Change = Rc<dyn Fn(&dyn Fn(&mut ImportInput))>;

impl ImportInput {
    fn sources(&self, locale: Locale) -> Vec<Source> {
        let is_pasted = !self.pasted.trim().is_empty();
        let pasted = is_pasted.then(|| Source::new(ImportText(locale).pasted(), &self.pasted));
        let chosen = self.items.iter().flat_map(|item| item.sources.iter().flatten().cloned());
        pasted.into_iter().chain(chosen).collect()
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub locale: Locale,
    pub given: ImportInput,
    pub onchange: Callback<ImportInput>,
    pub onopen: Callback<String>,
}

/// The button and its dialog.
#[component]
pub(super) fn ImportDialog(Props { locale, given, onchange, onopen }: &Props) -> Html {
    let (locale, text) = (*locale, ImportText(*locale));
    let (is_open, searched) = (use_state_eq(|| false), use_state_eq(|| None::<usize>));
    let (file_picker, folder_picker) = (use_node_ref(), use_node_ref());
    let dialog = use_dialog(*is_open);
    let imported = use_memo((given.clone(), locale), |(given, locale)| {
        let sources = given.sources(*locale);
        (import_sources(&sources, &given.answers, *locale), sources)
    });
    let (result, sources) = &*imported;
    // Several files finish loading between two renders.
    let latest = use_mut_ref(ImportInput::default);
    latest.replace(given.clone());
    let change: Change = {
        let onchange = onchange.clone();
        Rc::new(move |edit| {
            edit(&mut latest.borrow_mut());
            let changed = latest.borrow().clone();
            onchange.emit(changed);
        })
    };
    let set_open = {
        let is_open = is_open.setter();
        Callback::from(move |to| is_open.set(to))
    };
    let progress = {
        let (change, searched) = (Rc::clone(&change), searched.setter());
        let onitem = Callback::from(move |item: Rc<Item>| {
            change(&|given| {
                // Files from different folders can have one name.
                given.items.retain(|old| {
                    old.name != item.name || old.sources.is_ok() && old.sources != item.sources
                });
                given.items.push(Rc::clone(&item));
            });
        });
        Progress { locale, onitem, onsearch: Callback::from(move |count| searched.set(count)) }
    };
    let ondrop = {
        let progress = progress.clone();
        move |event: DragEvent| {
            // Dropped text goes to the text area.
            if event.data_transfer().is_some_and(|data| progress.add_dropped(&data)) {
                event.prevent_default();
            }
        }
    };
    let onfiles = Callback::from(move |event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        input.files().into_iter().for_each(|files| progress.add_picked(&files));
        input.set_value("");
    });
    let oninput = {
        let change = Rc::clone(&change);
        move |event: InputEvent| {
            let pasted: Rc<str> =
                event.target_unchecked_into::<HtmlTextAreaElement>().value().into();
            change(&|given| given.pasted = Rc::clone(&pasted));
        }
    };
    let choose = |picker: &NodeRef| {
        let picker = picker.clone();
        move |_: MouseEvent| {
            picker.cast::<HtmlInputElement>().into_iter().for_each(|input| input.click())
        }
    };
    let item = |(index, item): (usize, &Rc<Item>)| {
        let name = match given.items[..index].iter().filter(|other| other.name == item.name).count()
        {
            0 => item.name.clone(),
            namesakes => format!("{} ({})", item.name, namesakes + 1),
        };
        let (change, removed) = (Rc::clone(&change), Rc::clone(item));
        let onclick =
            move |_: MouseEvent| change(&|given| given.items.retain(|item| *item != removed));
        let count = item.sources.as_ref().ok().filter(|_| item.is_folder).map(Vec::len);
        let label = count.map_or(name.clone(), |count| text.folder(&name, count));
        html! {
            <li key={format!("item {name}")}>
                <button class="button small" aria-label={text.remove(&name)} {onclick}><span>{ label }</span>{ sized(Icon::Cross, 14) }</button>
                if let Err(error) = &item.sources { <p class="setup-error" role="alert">{ prose(error) }</p> }
            </li>
        }
    };
    let onanswer = |id: &str| {
        let change = Rc::clone(&change);
        let id = id.to_owned();
        Callback::from(move |answer: String| {
            change(&|given| {
                given.answers.retain(|(other, _)| *other != id);
                given.answers.push((id.clone(), answer.clone()));
            });
        })
    };
    let topic = |topic: &UnknownTopic| {
        let id = &topic.placeholder;
        let answer = given.answers.iter().find(|(of, _)| of == id);
        let value = answer.map(|(_, name)| name.clone()).unwrap_or_default();
        let error = (topic.name.is_none() && !value.is_empty()).then(|| text.invalid_name(&value));
        let note = topic.line.map(|line| text.position(sources[topic.input].name(), line));
        html! {
            <Field key={id.clone()} id={format!("import-{id}")} label={text::topic_name(locale, id)} {value} {note} {error} onchange={onanswer(id)} />
        }
    };
    let question = |(index, question): (usize, &Question)| {
        let onchange = onanswer(&question.id);
        let label = |choice: &str| match choice {
            "yes" => text.yes().to_owned(),
            "no" => text.no().to_owned(),
            name => name.to_owned(),
        };
        let choices: Vec<_> =
            question.choices.iter().map(|choice| (choice.clone(), label(choice))).collect();
        html! {
            <Field key={question.id.clone()} id={format!("import-question-{index}")} label={question.text.replace('`', "")} value={question.answer.clone()}
                {choices} note={(!question.is_answered).then(|| text.unanswered().to_owned())} {onchange} />
        }
    };
    let onrun = result.scenario.clone().map(|scenario| {
        let (set_open, onopen) = (set_open.clone(), onopen.clone());
        Callback::from(move |_: MouseEvent| {
            set_open.emit(false);
            onopen.emit(scenario.clone());
        })
    });
    // The page's shortcuts do not apply in the dialog.
    let onkeydown = |event: KeyboardEvent| event.stop_propagation();
    html! {<>
        <button class="button small" onclick={set_open.reform(|_| true)} aria-haspopup="dialog" data-testid="import">{ text.open() }</button>
        <dialog class="legend-dialog import" ref={dialog} aria-label={text.heading()} oncancel={on_cancel(set_open.reform(|()| false))} {onkeydown}
            {ondrop} ondragover={|event: DragEvent| event.prevent_default()}>
            if *is_open {
                <header>
                    <h2>{ text.heading() }</h2>
                    <button class="icon-button" aria-label={ToolsText(locale).close()} onclick={set_open.reform(|_| false)}>{ icon(Icon::Cross) }</button>
                </header>
                <div class="import-body">
                    <p class="small muted">{ text.intro() }</p>
                    <textarea rows={if result.scenario.is_some() { "3" } else { "7" }} wrap="off" autofocus=true spellcheck="false" autocomplete="off" aria-label={text.pasted()} value={given.pasted.to_string()} {oninput} />
                    <ul class="setup-buttons">
                        <li key="folder"><button class="button small" onclick={choose(&folder_picker)}>{ sized(Icon::Plus, 14) }{ text.add_folder() }</button></li>
                        <li key="files"><button class="button small" onclick={choose(&file_picker)}>{ sized(Icon::Plus, 14) }{ text.add_files() }</button></li>
                        { for given.items.iter().enumerate().map(item) }
                    </ul>
                    <input ref={file_picker} type="file" multiple=true hidden=true onchange={onfiles.clone()} data-testid="import-files" />
                    <input ref={folder_picker} type="file" webkitdirectory=true hidden=true onchange={onfiles} data-testid="import-folder" />
                    <p class="small muted" role="status">{ searched.map(|count| text.searched(count)) }</p>
                    { report::review(result, sources, locale) }
                    <section hidden={result.questions.is_empty()}>
                        <h3>{ text.questions() }</h3>
                        <div>{ for result.unknown_topics.iter().map(topic) }</div>
                        <div>{ for result.questions.iter().enumerate().map(question) }</div>
                    </section>
                    { report::values(result, sources, locale) }
                </div>
                <footer><button class="button primary" aria-disabled={onrun.is_none().to_string()} onclick={onrun}>{ text.run() }</button></footer>
            }
        </dialog>
    </>}
}
