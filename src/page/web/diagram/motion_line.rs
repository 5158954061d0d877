//! The line that takes the place of the caption during a passage.

use yew::prelude::*;

use crate::app::frame::Frame;
use crate::diagram::motion::{MotionText, Narrator};
use crate::web::widgets::prose::with_code;

/// Renders a live region, which is empty at rest.
pub(crate) fn motion_line(frame: &Frame) -> Html {
    let line = motion_text(frame);
    let class = classes!("motion-line", line.is_some().then_some("is-shown"));
    html! { <p {class} aria-live="polite" aria-atomic="true">{ line.map(|line| with_code(frame, &line, false)) }</p> }
}

pub(crate) fn motion_text(frame: &Frame) -> Option<String> {
    let run = frame.core.read();
    let playhead = run.playhead()?;

    // The controls of an exercise stay in reach.
    let (destination, _) = playhead.passage.to;
    if destination.is_closing() {
        return None;
    }

    let text = MotionText(frame.locale);
    let narrator = Narrator { scenario: &frame.scenario, world: run.session.world(), text };
    Some(narrator.line(playhead).unwrap_or_default())
}
