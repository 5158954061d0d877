//! The layer over the stage in presentation mode.

use std::rc::Rc;

use yew::prelude::*;

use super::fit::use_fit;
use super::labels::{following, interlude_name, lesson_title};
use crate::i18n::presenter::PresenterText;
use crate::state::frame::Frame;
use crate::state::lesson::scenario::lang;
use crate::state::teaching::context::{use_teaching, Position};
use crate::state::teaching::slides::SlideKind;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub frame: Rc<Frame>,
}

/// Shows the title slide of a lesson, a break or the end of the track, and fits the stage.
#[component]
pub fn PresenterStage(Props { frame }: &Props) -> Html {
    use_fit(frame);
    let teaching = use_teaching();
    let card = teaching.position.as_ref().and_then(|position| card(position, frame));
    html! {<>
        <div key="card" role="status">
            if let Some((heading, detail)) = card {
                <div class="present-card"><h1>{ heading }</h1><p>{ detail }</p></div>
            }
        </div>
        <div key="blocked" class="notice-region" role="alert">
            if teaching.is_popup_blocked {
                <div class="notice"><p>{ PresenterText(frame.locale).popup_blocked() }</p></div>
            }
        </div>
    </>}
}

/// Returns the heading and the text of the screen that covers the stage.
fn card(position: &Position, frame: &Frame) -> Option<(String, String)> {
    let locale = frame.locale;
    if let Some(interlude) = position.interlude() {
        let next = following(position, locale).map(|next| PresenterText(locale).then(&next));
        return Some((interlude_name(interlude, locale), next.unwrap_or_default()));
    }
    let question = position.scenario.program.framing.question.get(lang(locale));
    let is_at_start = position.kind() == SlideKind::Intro && frame.now_ms == 0 && !frame.playing;
    (is_at_start && !question.is_empty() && frame.pair.is_none())
        .then(|| (lesson_title(position, locale), question.replace('`', "")))
}
