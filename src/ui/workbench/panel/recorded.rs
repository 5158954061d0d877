//! The line in the Lesson tab that names the recordings of real clusters that the lesson matches.

use yew::prelude::*;

use crate::state::frame::Frame;
use crate::state::lesson::recorded::summary;

/// Renders the line. It is hidden for an edited run, which no recording describes.
pub(super) fn recorded(frame: &Frame) -> Html {
    let id = frame.scenario.lesson_id().filter(|_| frame.changed().is_none());
    let text = id.and_then(|id| summary(id, frame.locale)).unwrap_or_default();
    let hidden = text.is_empty();
    html! { <p key="recorded" class="small muted" data-testid="recorded" {hidden}>{ text }</p> }
}
