//! The page of the focus view.

use std::rc::Rc;

use yew::prelude::*;

use super::caption::Caption;
use super::diagram::Diagram;
use super::header::Header;
use crate::i18n::panel::PanelText;
use crate::state::focus_view::use_focus_view;
use crate::state::frame::Frame;
use crate::state::lesson::stops::Stop;
use crate::state::msg::Msg;
use crate::ui::actions::{ActionsDialog, LastActionNote};
use crate::ui::comparison::CompareMenu;
use crate::ui::keys::{Keys, Legend};
use crate::ui::notice::notice;
use crate::ui::panel::practice;
use crate::ui::presenter::PresenterStage;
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
    let heading = view.next_stop().filter(|next| view.is_moving && !next.is_closing());
    let advice = calm.scenario.annotations();
    let has_advice =
        view.stop == Stop::Takeaway && !(advice.practice.is_empty() && advice.code.is_empty());
    let class = classes!(
        "focus-view",
        calm.is_welcome().then_some("with-welcome"),
        calm.presenting.then_some("is-slide")
    );
    html! {
        <div {class}>
            <Header key="header" frame={calm.clone()} on={on.clone()} />
            { welcome(calm, on) }
            <main key="stage" class="stage-region" id="stage" tabindex="-1">
                <Diagram key="diagram" frame={frame.clone()} calm={calm.clone()} stop={view.stop} {heading} on={on.clone()} />
                <key="advice">if has_advice { <div class="advice" tabindex="0">{ practice(calm, PanelText(calm.locale), true) }</div> }</>
                { notice(calm, on) }
                <LastActionNote key="done" frame={calm.clone()} on={on.clone()} on_second={on.clone()} />
                <key="presenter">if calm.presenting { <PresenterStage frame={frame.clone()} /> }</>
            </main>
            <Caption key="caption" frame={calm.clone()} on={on.clone()} />
            <Keys key="keys" frame={frame.clone()} on={on.clone()} />
            <Legend key="legend" frame={calm.clone()} on={on.clone()} />
            <ActionsDialog key="actions" frame={calm.clone()} on={on.clone()} on_second={on.clone()} />
            <CompareMenu key="compare" frame={calm.clone()} on={on.clone()} />
        </div>
    }
}
