//! The page of the focus view.

use std::rc::Rc;

use yew::prelude::*;

use super::caption::Caption;
use super::header::Header;
use crate::state::focus_view::use_focus_view;
use crate::state::frame::Frame;
use crate::state::lesson::stops::Stop;
use crate::state::msg::Msg;
use crate::ui::diagram::Diagram;
use crate::ui::keys::Keys;
use crate::ui::lazy::{lazy, Part};
use crate::ui::notice::notice;
use crate::ui::page_header::title;
use crate::ui::welcome::welcome;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub frame: Rc<Frame>,
    /// The throttled frame, for text.
    pub calm: Rc<Frame>,
    pub on: Callback<Msg>,
}

#[component]
pub(crate) fn FocusPage(Props { frame, calm, on }: &Props) -> Html {
    let view = use_focus_view();
    let heading = view.heading();
    let has_chart = view.is_chart_open(&calm.scenario) == Some(true);

    let class = classes!(
        "focus-view",
        has_chart.then_some("with-chart"),
        calm.is_welcome().then_some("with-welcome"),
        calm.presenting.then_some("is-slide")
    );
    html! {
        <div {class}>
            <Header key="header" frame={calm.clone()} on={on.clone()} />
            { welcome(calm, on) }
            <main key="stage" class="stage-region" id="stage" tabindex="-1">
                <h1 key="title" class="visually-hidden" hidden={calm.is_welcome()}>{ title(calm) }</h1>
                <Diagram key="diagram" frame={frame.clone()} calm={calm.clone()} stop={view.stop} {heading} on={on.clone()} />
                <key="advice">if view.stop == Stop::Takeaway { { lazy(Part::Takeaway, calm, on) } }</>
                { notice(calm, on) }
                <key="done">{ lazy(Part::LastAction, calm, on) }</>
                <key="presenter">if calm.presenting { { lazy(Part::Presenter, frame, on) } }</>
            </main>
            <Caption key="caption" frame={calm.clone()} line={lazy(Part::MotionLine, frame, on)} on={on.clone()} />
            <Keys key="keys" frame={frame.clone()} on={on.clone()} />
            <key="dialogs">{ lazy(Part::Dialogs, calm, on) }</>
        </div>
    }
}
