//! A lesson's parts of the page: its header, its caption and its takeaway.

pub(crate) mod answering;
mod background;
mod before_after;
mod caption;
mod exercise;
mod header;
mod invitations;
mod navigation;
mod notes;
mod slider;
mod takeaway;
mod timeline;
mod wait_bars;

pub(crate) use caption::Caption;
pub(crate) use exercise::Exercise;
pub(crate) use header::Header;
pub(crate) use invitations::{action_button, candidate};
pub(crate) use navigation::replay_icon;
pub(crate) use notes::Notes;
pub(crate) use takeaway::Takeaway;
pub(crate) use timeline::Timeline;
use yew::prelude::*;

use crate::app::frame::Frame;
use crate::lesson::question::told_by;
use crate::lesson::stops::Stop;
use crate::web::context::FocusView;
use crate::web::screens::run_page::{Parts, Props};
use crate::web::widgets::lazy::{Part, lazy};

pub(crate) fn parts(Props { frame, throttled, on, on_second }: &Props, view: &FocusView) -> Parts {
    let is_alone = throttled.pair.is_none();
    let has_chart = is_alone && view.is_chart_open(&throttled.scenario) == Some(true);

    let top = html! { <Header frame={throttled.clone()} on={on.clone()} /> };
    let overlay = html! {<>
        <key="done">{ lazy(Part::LastAction(on_second), throttled, on) }</>
        <key="presenter">if throttled.presenting { { lazy(Part::Presenter, frame, on) } }</>
    </>};

    Parts {
        class: classes!(has_chart.then_some("with-chart")),
        top,
        stop: drawn_stop(throttled, view.stop),
        heading: view.heading(),
        playground: None,
        overlay,
        footer: html! { <Caption frame={throttled.clone()} line={lazy(Part::MotionLine, frame, on)} on={on.clone()} /> },
    }
}

/// An answer slide keeps its question, below the picture of the step that answers it.
fn drawn_stop(frame: &Frame, stop: Stop) -> Stop {
    let program = &frame.scenario.program;
    let Stop::Question(ask) = stop else { return stop };
    let is_answered = frame.presenting && frame.answers.answer(ask).is_some();

    let step = told_by(program, ask).map(Stop::Step);
    step.filter(|step| is_answered && step.describes(program, frame.now_ms)).unwrap_or(stop)
}
