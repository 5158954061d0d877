//! The layer over the diagram in presentation mode.

use std::rc::Rc;

use yew::prelude::*;

use super::card::{Card, Content};
use crate::app::frame::Frame;
use crate::lesson::slides::SlideKind;
use crate::web::context::use_teaching;
use crate::web::screens::presenter::controls_text::PresenterText;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub frame: Rc<Frame>,
}

/// Covers the diagram with a slide of text.
#[component]
pub(crate) fn PresenterScreen(Props { frame }: &Props) -> Html {
    let teaching = use_teaching();
    // A lesson's title gives way as soon as its run plays.
    let is_at_start = frame.now_ms == 0 && !frame.playing && frame.pair.is_none();
    let position = teaching.position.as_ref().filter(|position| {
        is_at_start || position.kind() != SlideKind::Intro || position.interlude().is_some()
    });
    let card = position.and_then(|position| Content::of(position, frame.locale));
    html! {<>
        <div key="card" role="status">
            if let Some(card) = card { <Card ..card /> }
        </div>
        <div key="blocked" class="notice-region" role="alert">
            if teaching.is_popup_blocked {
                <div class="notice"><p>{ PresenterText(frame.locale).popup_blocked() }</p></div>
            }
        </div>
    </>}
}
