//! Prediction questions, for programs that place them themselves.

use lockstep_scenario::{Ask, Lang};
use lockstep_sim::runtime::names::Names;
use lockstep_sim::world::subject::Subject;
use yew::prelude::*;

use super::components::view_of;
use crate::state::frame::Frame;
use crate::state::msg::{Msg, Tab};
pub use crate::ui::lesson::answering::answer_by_key;
use crate::ui::{labels, lesson};

/// Renders the scenario's question at `index`.
pub fn ask_card(frame: &Frame, index: usize, on: &Callback<Msg>) -> Html {
    let Some(ask) = frame.scenario.program.asks.get(index) else { return Html::default() };
    html! { <section class="question">{ lesson::ask(frame, &view_of(frame, on), index, ask) }</section> }
}

/// Kind of selectable entity that an answer can name.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Message,
    Queue,
    Consumer,
}

/// Returns the entity named by an answer's first word, unless the answer names another one too.
fn named_entity<'a>(names: &Names, answer: &'a str) -> Option<(Kind, &'a str)> {
    let kind = |(word, is_label): (&str, bool)| {
        let queue = || word.strip_prefix('q').is_some_and(|id| id.parse::<u16>().is_ok());
        match () {
            () if is_label && labels::hue(names, word).is_some() => Some(Kind::Message),
            () if queue() => Some(Kind::Queue),
            () if names.client(word).is_some() => Some(Kind::Consumer),
            () => None,
        }
    };
    let mut pieces = labels::pieces(answer);
    let first = pieces.next()?;
    let alone = pieces.all(|piece| kind(piece).is_none());
    kind(first).filter(|_| alone).map(|kind| (kind, first.0))
}

/// Returns the kind of entity that all answers name, or `None` if any answer is something else (a
/// message sequence, `nothing`, an action). The English text decides for both languages.
fn asked_kind(frame: &Frame, ask: &Ask) -> Option<Kind> {
    let core = frame.core.read();
    let names = &core.session.world().shared.names;
    let mut kinds =
        ask.choices.iter().map(|c| named_entity(names, c.text.get(Lang::En)).map(|t| t.0));
    let first = kinds.next()??;
    kinds.all(|kind| kind == Some(first)).then_some(first)
}

/// Answers the current question with the entity selected on the stage, if the question asks for an
/// entity and exactly one answer names it.
pub fn answer_by_selection(frame: &Frame, selection: Option<Subject>, on: &Callback<Msg>) {
    let (Some(subject), Some(index)) = (selection, frame.asked) else { return };
    let Some(ask) = frame.scenario.program.asks.get(index) else { return };
    if asked_kind(frame, ask).is_none() {
        return;
    }
    let names = |text: &str| labels::subject(frame, text) == Some(subject);
    let mut fitting = ask.choices.iter().enumerate().filter(|(_, c)| names(c.text.get(Lang::En)));
    if let (Some((option, _)), None) = (fitting.next(), fitting.next()) {
        on.emit(Msg::Answer(index, option));
        on.emit(Msg::OpenTab(Tab::Lesson));
    }
}
