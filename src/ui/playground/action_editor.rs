//! The popover that replaces, moves or removes the actions behind a mark of the timeline.

use std::rc::Rc;

use lockstep_i18n::sentence::Speaker;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::Command;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::prelude::*;

use super::action_label::with_labels;
use crate::state::frame::Frame;
use crate::state::playground::context::{use_playground, Request};
use crate::state::playground::{replacements, Control, ControlText, Mark, Revision};
use crate::ui::select::{Choice, Select};

/// The element's id.
pub(super) const EDITOR: &str = "action-editor";

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub frame: Rc<Frame>,
    pub actions: Vec<Mark>,
}

pub(super) fn describe(frame: &Frame, command: &Command) -> String {
    Speaker { world: frame.core.read().session.world(), locale: frame.locale }
        .command(&with_labels(frame, command))
}

#[component]
pub(super) fn ActionEditor(Props { frame, actions }: &Props) -> Html {
    let playground = use_playground().unwrap_or_default();
    let popover = use_node_ref();
    let report = &playground.report;

    let rows = actions.iter().filter(|action| report.marks.contains(action)).map(|action| {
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
    let share = actions.last().map_or(0, |last| last.at_ms * 1_000 / report.timeline_ms.max(1));

    html! { <div ref={popover} id={EDITOR} class="action-editor" popover="auto" style={format!("--at:{share}")}>{ rows }</div> }
}

fn row(frame: &Frame, action: &Mark, others: Vec<Command>, revise: &Callback<Revision>) -> Html {
    let text = ControlText(frame.locale);
    let name = describe(frame, &action.command);
    let seconds = |ms: Ms| (ms as f64 / 1_000.0).to_string();

    let mut choices = vec![Choice { text: text.replace_with().into(), chosen: true }];
    choices.extend(
        others.iter().map(|other| Choice { text: describe(frame, other).into(), chosen: false }),
    );
    // The first choice is the label, which is always selected.
    let onchoose = revise
        .reform(move |index: usize| Revision::Replace(others[index.saturating_sub(1)].clone()));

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
            if choices.len() > 1 { <Select class="framed" label={text.replace_with()} {choices} {onchoose} /> }
            <label><TimeField value={seconds(action.at_ms)} max={seconds(frame.until_ms)} name={text.new_time()} />{ " s" }</label>
            <button class="button">{ text.move_action() }</button>
            <button class="button" type="button" onclick={revise.reform(|_| Revision::Remove)}>{ text.remove_action() }</button>
        </form>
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
