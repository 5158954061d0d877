//! The tools that a lesson or a slide puts in the header.

use std::rc::Rc;

use yew::prelude::*;

use crate::app::focus_view::context::Request;
use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::PanelMsg;
use crate::app::teaching::context as teaching;
use crate::i18n::live::LiveText;
use crate::web::context::use_focus_view;
use crate::web::context::use_teaching;
use crate::web::screens::lesson_form::LessonButton;
use crate::web::screens::page_header::{PageHeader, ScreenButton};
use crate::web::screens::presenter::controls_text::PresenterText;
use crate::web::screens::presenter::track_heading;
use crate::web::widgets::focus;
use crate::web::widgets::icon::{Icon, icon};
use crate::web::widgets::lazy::{Part, lazy};
use crate::web::widgets::shell_text::Shell;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub frame: Rc<Frame>,
    pub on: Callback<Msg>,
}

#[component]
pub(crate) fn Header(Props { frame, on }: &Props) -> Html {
    let (teaching, locale) = (use_teaching(), frame.locale);
    let position = teaching.position.as_deref().filter(|_| frame.presenting);
    let heading = position.and_then(|position| track_heading(position, locale));
    // Space must keep playing and pausing instead of pressing one of these buttons again.
    let open_notes = teaching.send.reform(|_: MouseEvent| {
        focus::first_seen(&["#stage"]);
        teaching::Request::OpenNotes
    });
    let leave = on.reform(|_: MouseEvent| {
        focus::first_seen(&["#stage"]);
        Msg::Panel(PanelMsg::Present(false))
    });
    let what_if = focus::after_sending(
        "[data-testid=leave-playground]",
        &use_focus_view().send,
        Request::WhatIf,
    );
    let playground_text = LiveText(locale);
    // Before the first step, a lesson's consumers may not have started.
    let is_interlude = position.is_some_and(|at| at.interlude().is_some());
    let has_run = frame.now_ms > 0 && !is_interlude && frame.pair.is_none();
    let has_steps = !frame.scenario.program.steps.is_empty();
    let is_own_lesson = has_steps && frame.scenario.lesson_id().is_none() && frame.pair.is_none();
    let (text, leave_text) = (PresenterText(locale), Shell(locale).leave_present());
    html! {
        <PageHeader class="focus-header" frame={frame.clone()} on={on.clone()} {heading}>
            <button class="button what-if" hidden={!has_run} title={playground_text.what_if_hint()} onclick={what_if} data-testid="what-if">{ icon(Icon::Branch) }{ playground_text.what_if() }</button>
            if frame.presenting {
                { lazy(Part::SlidePicker, frame, on) }
                <ScreenButton />
                <button class="icon-button" onclick={open_notes} aria-label={text.notes()} title={text.open_notes()}>{ icon(Icon::External) }</button>
                <button class="icon-button" onclick={leave} aria-label={leave_text} title={leave_text} data-testid="leave-present">{ icon(Icon::Cross) }</button>
            } else if is_own_lesson {
                <LessonButton {locale} edits=true />
            }
        </PageHeader>
    }
}
