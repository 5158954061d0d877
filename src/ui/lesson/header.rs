//! The header of the focus view, and the button that switches between the two screens.

use std::rc::Rc;

use yew::prelude::*;

use crate::i18n::course::CourseText;
use crate::i18n::focus_view::FocusText;
use crate::i18n::live::LiveText;
use crate::i18n::presenter::PresenterText;
use crate::i18n::shell::Shell;
use crate::i18n::Locale;
use crate::state::focus_view::{use_focus_view, Request, Screen};
use crate::state::frame::Frame;
use crate::state::lesson::catalogue::LessonPosition;
use crate::state::msg::Msg;
use crate::state::teaching::context::{self as teaching, use_teaching};
use crate::ui::course::CourseLink;
use crate::ui::focus;
use crate::ui::icon::{icon, logo, Icon};
use crate::ui::lazy::{lazy, Part};
use crate::ui::lesson_form::LessonButton;
use crate::ui::presenter::{lesson_count, track_heading};
use crate::ui::workbench::header::{
    preferences, present_button, scenario_picker, title, unnumbered_title,
};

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
        Msg::Present(false)
    });
    let what_if = use_focus_view().send.reform(|_: MouseEvent| {
        focus::when_drawn("[data-testid=leave-playground]");
        Request::WhatIf
    });
    let share = Shell(locale).share();
    let playground_text = LiveText(locale);
    // Before the first step, a lesson's consumers may not have started.
    let is_interlude = position.is_some_and(|at| at.interlude().is_some());
    let has_run = frame.now_ms > 0 && !frame.is_welcome() && !is_interlude;
    let has_steps = !frame.scenario.program.beats.is_empty();
    let is_own_lesson = has_steps && frame.scenario.lesson_id().is_none() && !frame.is_welcome();
    let (text, leave_text) = (PresenterText(locale), Shell(locale).leave_present());
    html! {
        <header class={classes!("focus-header", (!frame.is_welcome()).then_some("lesson-header"))}>
            <span class="brand">{ logo() }<span class="brand-name">{ "Lockstep" }</span></span>
            <span class="header-rule"></span>
            if frame.presenting { { scenario_picker(frame, on, heading.as_deref()) } } else { { course_link(frame) } }
            <div class="header-actions">
                <button class="button what-if" hidden={!has_run} title={playground_text.what_if_hint()} onclick={what_if} data-testid="what-if">{ icon(Icon::Branch) }{ playground_text.what_if() }</button>
                if frame.presenting {
                    <span class="muted">{ position.and_then(|position| lesson_count(position, locale)) }</span>
                    { lazy(Part::SlidePicker, frame, on) }
                    <ScreenButton is_compact=true />
                    <button class="icon-button" onclick={open_notes} aria-label={text.notes()} title={text.open_notes()}>{ icon(Icon::External) }</button>
                    <button class="icon-button" onclick={leave} aria-label={leave_text} title={leave_text} data-testid="leave-present">{ icon(Icon::Cross) }</button>
                } else {
                    if is_own_lesson { <LessonButton {locale} edits=true /> }
                    <ScreenButton />
                    if !frame.is_welcome() {
                        <button class="icon-button" aria-label={share} title={share} onclick={on.reform(|_| Msg::Share)}>{ icon(Icon::Share) }</button>
                    }
                    { preferences(frame, on) }
                    { present_button(frame, on) }
                }
            </div>
        </header>
    }
}

/// Renders the scenario's title as the link to the course page.
fn course_link(frame: &Frame) -> Html {
    let core = LessonPosition::of_scenario(&frame.scenario).filter(LessonPosition::is_core);
    let number = core.map(|LessonPosition { nth, count, .. }| {
        html! {<>
            <span class="focus-number">{ CourseText(frame.locale).lesson_of(nth, count) }{ " " }</span>
            <span class="focus-number is-short">{ format!("{nth}/{count} ") }</span>
        </>}
    });
    let title = match core {
        _ if frame.is_welcome() => FocusText(frame.locale).all_lessons().to_owned(),
        Some(_) => unnumbered_title(frame),
        None => title(frame),
    };
    html! {
        <CourseLink class="scenario-button">
            if !frame.is_welcome() { { icon(Icon::Left) } }
            { number }<span class="scenario-title">{ title }</span>
        </CourseLink>
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct ButtonProps {
    /// Whether it shows only its icon.
    #[prop_or_default]
    pub is_compact: bool,
}

/// The button that opens the other screen at the same instant.
#[component]
pub(crate) fn ScreenButton(props: &ButtonProps) -> Html {
    let (view, text) = (use_focus_view(), FocusText(use_context::<Locale>().unwrap_or_default()));
    let (screen, name, lines) = match view.is_shown {
        true => (Screen::Workbench, text.open_workbench(), "M2.2 3h11.6v10H2.2zM10 3v10M2.2 10H10"),
        false => (Screen::Focus, text.open_focus_view(), "M2.2 3h11.6v10H2.2zM5.4 10h5.2"),
    };
    let onclick = view.send.reform(move |_: MouseEvent| {
        focus::when_drawn("[data-testid=screen]");
        Request::Show(screen)
    });
    let class = if props.is_compact { "icon-button screen-button" } else { "button screen-button" };
    html! {
        <button {class} {onclick} aria-label={name} title={name} data-testid="screen">
            <svg class="icon" width="16" height="16" viewBox="0 0 16 16" aria-hidden="true" focusable="false">
                <path class="icon-line" d={lines} />
            </svg>
            if !props.is_compact { <span>{ name }</span> }
        </button>
    }
}
