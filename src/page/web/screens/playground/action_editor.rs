//! The popover that replaces, moves or removes the actions behind a mark of the timeline.

use std::rc::Rc;

use lockstep_i18n::sentence::Speaker;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::Command;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::prelude::*;

use super::action_label::with_labels;
use crate::app::frame::Frame;
use crate::app::playground::context::Request;
use crate::i18n::Locale;
use crate::i18n::live::ConsequenceText;
use crate::playground::{Control, ControlText, Mark, Revision, action_name, replacements};
use crate::web::context::use_playground;
use crate::web::widgets::select::{Choice, Select};

/// The element's id.
pub(super) const EDITOR: &str = "action-editor";

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub frame: Rc<Frame>,
    pub actions: Vec<Mark>,
}

pub(super) fn describe(frame: &Frame, command: &Command) -> String {
    let run = frame.core.read();
    let speaker = Speaker { world: run.session.world(), locale: frame.locale };
    action_name(&speaker, &with_labels(frame, command))
}

#[component]
pub(super) fn ActionEditor(Props { frame, actions }: &Props) -> Html {
    let playground = use_playground().unwrap_or_default();
    let popover = use_node_ref();
    let report = &playground.report;

    let is_edited = |mark: &&Mark| {
        actions.iter().any(|action| action.at_ms == mark.at_ms && action.command == mark.command)
    };
    let rows = report.marks.iter().filter(is_edited).map(|action| {
        let popover = popover.clone();
        let send = playground.send.clone();
        let edited = Box::new(action.clone());
        let revise = Callback::from(move |revision| {
            if let Some(popover) = popover.cast::<HtmlElement>() {
                // Fails only for an element that is not a popover.
                let _ = popover.hide_popover();
            }
            if revision != Revision::Move(edited.at_ms) {
                send.emit(Request::Use(Control::Revise(edited.clone(), revision)));
            }
        });

        // A challenge may not allow the other kinds of action.
        let others =
            if report.board.allowed.is_all() { replacements(&action.command) } else { Vec::new() };
        row(frame, action, others, &revise)
    });
    let rows: Html = rows.collect();
    let share = actions.last().map_or(0, |last| playground.axis.permille(last.at_ms));

    html! { <div ref={popover} id={EDITOR} class="action-editor" popover="auto" style={format!("--at:{share}")}>{ rows }</div> }
}

fn row(frame: &Frame, action: &Mark, others: Vec<Command>, revise: &Callback<Revision>) -> Html {
    let text = ControlText(frame.locale);
    let name = describe(frame, &action.command);
    let seconds = |ms: Ms| (ms as f64 / 1_000.0).to_string();

    let names: Vec<String> = others.iter().map(|other| describe(frame, other)).collect();
    let onreplace = revise.reform(move |index: usize| Revision::Replace(others[index].clone()));

    let at_ms = action.at_ms;
    let onsubmit = revise.reform(move |event: SubmitEvent| {
        event.prevent_default();
        let field = event.target_unchecked_into::<Element>().query_selector("input").ok().flatten();
        let seconds =
            field.map(|field| field.unchecked_into::<HtmlInputElement>().value_as_number());
        Revision::Move(seconds.map_or(at_ms, |seconds| (seconds * 1_000.0).round() as Ms))
    });

    html! {
        <form aria-label={name.clone()} {onsubmit}>
            <b>{ name }</b>
            if let Some(reason) = &action.rejection { <p>{ ConsequenceText(frame.locale).refused(reason) }</p> }
            if !names.is_empty() { <Replacement {names} locale={frame.locale} {onreplace} /> }
            <label><TimeField value={seconds(action.at_ms)} max={seconds(frame.until_ms)} name={text.new_time()} />{ " s" }</label>
            <button class="button">{ text.move_action() }</button>
            <button class="button" type="button" onclick={revise.reform(|_| Revision::Remove)}>{ text.remove_action() }</button>
        </form>
    }
}

#[derive(PartialEq, Properties)]
struct ReplacementProps {
    names: Vec<String>,
    locale: Locale,
    /// Called with an index into `names`.
    onreplace: Callback<usize>,
}

/// A choice needs a confirmation, because an arrow key changes a closed `select` at once.
#[component]
fn Replacement(ReplacementProps { names, locale, onreplace }: &ReplacementProps) -> Html {
    let text = ControlText(*locale);
    let selected = use_state_eq(|| None::<usize>);
    let select = selected.setter();
    use_effect_with(names.clone(), move |_| select.set(None));

    let mut choices = vec![Choice { text: text.replace_with().into(), chosen: selected.is_none() }];
    for (index, name) in names.iter().enumerate() {
        choices.push(Choice { text: name.clone().into(), chosen: *selected == Some(index) });
    }
    let select = selected.setter();
    let onchoose = move |index: usize| select.set(index.checked_sub(1));

    let onclick = selected.map(|index| onreplace.reform(move |_: MouseEvent| index));
    let onreplace = onreplace.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if let Some(index) = selected.filter(|_| event.key() == "Enter") {
            event.prevent_default();
            onreplace.emit(index);
        }
    };
    let disabled = onclick.is_none();

    html! {
        <div class="action-replacement" {onkeydown}>
            <Select class="framed" label={text.replace_with()} {choices} {onchoose} />
            <button class="button" type="button" {disabled} {onclick}>{ text.replace_action() }</button>
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct TimeProps {
    value: AttrValue,
    max: AttrValue,
    name: &'static str,
}

/// A component of its own, so that a new frame does not reset what is being typed.
#[component]
fn TimeField(TimeProps { value, max, name }: &TimeProps) -> Html {
    html! { <input type="number" required=true min="0.1" step="0.001" {max} {value} aria-label={*name} /> }
}
