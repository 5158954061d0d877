//! The marker that guided pacing shows while it fast-forwards idle time.

use yew::prelude::*;

use crate::i18n::timeline::TransportText;
use crate::i18n::{left, left_seconds};
use crate::state::frame::Frame;
use crate::ui::icon::{icon, Icon};

/// Renders "skipping 54 s", or a hidden placeholder while no time is skipped.
pub fn skipping(frame: &Frame) -> Html {
    let skipped_ms = frame.core.read().skipping_ms().filter(|_| frame.playing);
    let time = skipped_ms.map(|ms| if ms < 100_000 { left_seconds(ms) } else { left(ms) });
    let text = time.map(|time| TransportText(frame.locale).skipping(&time));
    html! {
        <div key="skipping" class="skipping" hidden={text.is_none()} data-testid="skipping">
            { icon(Icon::NextDue) }<span>{ text }</span>
        </div>
    }
}
