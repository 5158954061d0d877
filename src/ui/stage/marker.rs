//! The marker at the bottom of the stage: skipped idle time, the time that the stage shows while it
//! is behind the clock, or a button for a step's evidence in the closed panel.

use lockstep_sim::base::ids::Ms;
use yew::prelude::*;

use crate::i18n::timeline::TransportText;
use crate::i18n::{clock, left, left_seconds};
use crate::state::frame::Frame;
use crate::state::msg::Msg;
use crate::ui::icon::{icon, Icon};

/// The stage names its own time when it is at least this far behind the clock, in virtual ms.
const NOTABLE_LAG_MS: Ms = 200;

/// Renders the marker; it is empty when there is nothing to say.
pub fn marker(frame: &Frame, on: &Callback<Msg>) -> Html {
    let (run, text) = (frame.core.read(), TransportText(frame.locale));
    let skipped_ms = run.skipping_ms().filter(|_| frame.playing);
    let shown_ms = run.trail().travel().map(|travel| travel.wave.at_ms);
    let content = if let Some(ms) = skipped_ms {
        let time = if ms < 100_000 { left_seconds(ms) } else { left(ms) };
        html! { <div class="stage-marker skipping">{ icon(Icon::NextDue) }<span>{ text.skipping(&time) }</span></div> }
    } else if let Some(ms) = shown_ms.filter(|ms| frame.now_ms - ms >= NOTABLE_LAG_MS) {
        html! { <div class="stage-marker catching-up"><span>{ text.showing(&clock(ms)) }</span></div> }
    } else if frame.has_step_view() && !frame.panel_open && frame.has_drawer() {
        let onclick = on.reform(|_: MouseEvent| Msg::SetPanel(true));
        html! { <button class="stage-marker" {onclick}>{ text.show_evidence() }</button> }
    } else {
        Html::default()
    };
    html! { <div key="marker" class="stage-viewport-end">{ content }</div> }
}
