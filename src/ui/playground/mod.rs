//! The playground's page: the focus view's diagram with controls, one sentence and a timeline.

mod action_editor;
mod action_label;
mod card;
mod controls;
mod fixes;
mod footer;
mod header;
mod notice;
mod questions;
mod sending;
mod task;
mod timeline;

use std::rc::Rc;

use yew::prelude::*;

use super::diagram::Diagram;
use crate::diagram::layout::is_vertical;
use crate::diagram::scene::PlaygroundCue;
use crate::state::frame::Frame;
use crate::state::lesson::stops::Stop;
use crate::state::msg::Msg;
use crate::state::playground::context::{use_playground, Task};
use crate::state::playground::Report;
use crate::ui::keys::Keys;
use crate::ui::lazy::{lazy, Part};
use crate::ui::notice::notice;
use crate::ui::page_header::title;
pub(crate) use card::CardActions;
pub(crate) use controls::{Controls, Props as ControlsProps};

const STYLE: &str = concat!(
    include_str!("../../../www/styles/live-controls.css"),
    include_str!("../../../www/styles/fixes.css")
);

#[derive(PartialEq, Properties)]
pub(crate) struct PageProps {
    pub frame: Rc<Frame>,
    /// The throttled frame, for text.
    pub calm: Rc<Frame>,
    pub on: Callback<Msg>,
}

#[derive(PartialEq, Properties)]
struct Props {
    frame: Rc<Frame>,
    on: Callback<Msg>,
}

#[component]
pub(crate) fn PlaygroundPage(PageProps { frame, calm, on }: &PageProps) -> Html {
    let playground = use_playground().unwrap_or_default();
    let cue = PlaygroundCue {
        lesson_stop: playground.lesson_stop,
        ..PlaygroundCue::of(&playground.report)
    };
    let task = playground.task.map(|task| match task {
        // The key gives each challenge its own hints.
        Task::Challenge(challenge) => html! {
            <task::ChallengeBar key={challenge.title.en.clone()} challenge={Rc::clone(&challenge)} frame={calm.clone()} on={on.clone()} />
        },
        Task::Experiment(twist) => html! { <task::ExperimentBar {twist} frame={calm.clone()} on={on.clone()} /> },
    });
    let is_phone = is_phone(frame);
    let class = classes!("focus-view", "live", calm.presenting.then_some("is-slide"));
    html! {
        <div {class}>
            <style key="style">{ STYLE }</style>
            <header::Header key="header" frame={calm.clone()} on={on.clone()} />
            <key="task">{ for task.or_else(|| questions::question_bar(calm)) }</>
            <main key="stage" class="stage-region" id="stage" tabindex="-1">
                <h1 key="title" class="visually-hidden">{ title(calm) }</h1>
                <card::NodeButtons key="nodes" frame={calm.clone()} on={on.clone()} />
                <Diagram key="diagram" frame={frame.clone()} calm={calm.clone()} stop={Stop::Outcome} playground={cue} on={on.clone()} />
                { notice(calm, on) }
                <notice::PlaygroundNotice key="live-notice" frame={calm.clone()} on={on.clone()} />
            </main>
            <footer::Footer key="footer" frame={calm.clone()} has_sending={is_phone} on={on.clone()} />
            <Keys key="keys" frame={frame.clone()} on={on.clone()} />
            <key="dialogs">{ lazy(Part::Dialogs, calm, on) }</>
        </div>
    }
}

impl PlaygroundPage {
    /// Whether two reports differ only in the text and the controls around the diagram.
    pub(crate) fn has_same_diagram(first: &Report, second: &Report) -> bool {
        PlaygroundCue::of(first) == PlaygroundCue::of(second)
    }
}

fn is_phone(frame: &Frame) -> bool {
    is_vertical((frame.size.0.into(), frame.size.1.into()))
}
