//! The last stop of a lesson.

use yew::prelude::*;

use crate::i18n::panel::PanelText;
use crate::state::frame::Frame;
use crate::state::lesson::scenario::lang;
use crate::ui::panel::{practice, prose};

/// Renders the lesson's conclusion and its advice, which cover the diagram.
pub(crate) fn takeaway(frame: &Frame) -> Html {
    let text = PanelText(frame.locale);
    html! {
        <div class="advice" tabindex="0">
            <section key="takeaway" class="lesson-part">
                <h2 class="section-label">{ text.in_short() }</h2>
                <p class="read">{ prose(frame.scenario.program.about.get(lang(frame.locale))) }</p>
            </section>
            { practice(frame, text, true) }
        </div>
    }
}
