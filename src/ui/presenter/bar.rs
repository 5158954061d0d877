//! The title bar of presentation mode, which replaces the header.

use std::rc::Rc;

use yew::prelude::*;

use super::labels::{following, lesson_count, track_heading};
use crate::i18n::presenter::PresenterText;
use crate::state::frame::Frame;
use crate::state::msg::Msg;
use crate::state::teaching::context::{use_teaching, Request};
use crate::ui::focus;
use crate::ui::icon::{icon, Icon};
use crate::ui::page_header::ScreenButton;
use crate::ui::picker::Picker;
use crate::ui::workbench::verdicts::Verdicts;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub frame: Rc<Frame>,
    pub on: Callback<Msg>,
    /// The title of the open scenario.
    pub title: AttrValue,
}

/// The title, the verdicts and the slide controls.
#[component]
pub fn PresenterBar(Props { frame, on, title }: &Props) -> Html {
    let (teaching, locale) = (use_teaching(), frame.locale);
    let text = PresenterText(locale);
    let position = teaching.position.as_deref();
    let between = position.filter(|position| position.interlude().is_some());
    let heading = position.and_then(|position| track_heading(position, locale));
    let title = heading.unwrap_or_else(|| title.to_string());
    let is_last = position.is_some_and(|position| {
        let ends = between.is_some() || position.slide + 1 == position.slides.len();
        ends && following(position, locale).is_none()
    });
    let open_notes = teaching.send.reform(|_: MouseEvent| {
        // Space must keep playing and pausing instead of pressing this button again.
        focus::first_seen(&["#stage"]);
        Request::OpenNotes
    });
    html! {
        <header class="present-bar">
            <div class="scenario-picker" key="picker">
                <button class="scenario-button" onclick={on.reform(|_| Msg::TogglePicker)} aria-expanded={frame.picker_open.to_string()} aria-haspopup="dialog">
                    <span class="scenario-title">{ title }</span>
                </button>
                <Picker frame={frame.clone()} on={on.clone()} />
            </div>
            <key="verdicts">if frame.pair.is_none() && between.is_none() { <Verdicts frame={frame.clone()} on={on.clone()} /> }</>
            <div class="present-actions" key="actions">
                <span class="lesson-count small muted">{ position.and_then(|position| lesson_count(position, locale)) }</span>
                <super::SlidePicker {locale} />
                <ScreenButton />
                <button class="icon-button" onclick={open_notes} aria-label={text.notes()} title={text.open_notes()}>{ icon(Icon::External) }</button>
                <button class="icon-button" onclick={teaching.on(Request::Previous)} aria-label={text.previous()} title={text.previous()}>{ icon(Icon::Left) }</button>
                <button class="icon-button" onclick={teaching.on(Request::Next)} aria-label={text.next()} title={text.next()} aria-disabled={is_last.to_string()}>{ icon(Icon::Right) }</button>
            </div>
        </header>
    }
}
