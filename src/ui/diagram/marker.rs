//! The marker at the bottom of the stage: skipped idle time, or a button for a step's evidence in
//! the closed panel.

use yew::prelude::*;

use crate::i18n::timeline::TransportText;
use crate::i18n::{left, left_seconds};
use crate::state::frame::Frame;
use crate::state::msg::Msg;
use crate::ui::icon::{icon, Icon};

/// Renders the button, unless idle time is being skipped.
pub fn marker(frame: &Frame, on: &Callback<Msg>) -> Html {
    let text = TransportText(frame.locale);
    let is_hidden = frame.has_step_view() && !frame.panel_open && frame.has_drawer();
    let content = if is_hidden && skipping(frame).is_none() {
        let onclick = on.reform(|_: MouseEvent| Msg::SetPanel(true));
        html! { <button class="stage-marker" {onclick}>{ text.show_evidence() }</button> }
    } else {
        Html::default()
    };
    html! { <div key="marker" class="stage-viewport-end">{ content }</div> }
}

/// Renders the length of the idle time that guided pacing is skipping, if any.
pub(crate) fn skipping(frame: &Frame) -> Option<Html> {
    let ms = frame.core.read().skipping_ms().filter(|_| frame.playing)?;
    let time = if ms < 100_000 { left_seconds(ms) } else { left(ms) };
    let words = TransportText(frame.locale).skipping(&time);
    Some(
        html! { <div class="stage-marker skipping">{ icon(Icon::NextDue) }<span>{ words }</span></div> },
    )
}
