//! The back button and the title.

use yew::prelude::*;

use super::HeaderText;
use crate::app::focus_view::context::Request;
use crate::app::frame::Frame;
use crate::app::setup::context::{Exit, Place};
use crate::i18n::Locale;
use crate::i18n::live::ChallengeText;
use crate::i18n::panel::PanelText;
use crate::lesson::catalogue::LessonPosition;
use crate::lesson::course_text::CourseText;
use crate::teaching::joined::JoinedTrack;
use crate::web::screens::course::CourseLink;
use crate::web::widgets::focus;
use crate::web::widgets::icon::{Icon, icon};

/// Returns the title of the open scenario, with its lesson number.
pub(crate) fn title(frame: &Frame, is_choice: bool) -> String {
    let number =
        LessonPosition::of_scenario(&frame.scenario).map(|place| place.number_text() + " ");
    number.unwrap_or_default() + &unnumbered_title(frame, is_choice)
}

/// `is_choice` is true if the exercise's switch has changed the lesson, which is no edit.
pub(super) fn unnumbered_title(frame: &Frame, is_choice: bool) -> String {
    let title = frame.scenario.title(frame.locale);
    match frame.changed().filter(|_| !is_choice) {
        Some(_) => PanelText(frame.locale).changed(title),
        None if title.is_empty() => PanelText(frame.locale).own_text().to_owned(),
        None => title.to_owned(),
    }
}

pub(super) fn heading(
    frame: &Frame,
    place: Option<&Place>,
    other: Option<&str>,
    is_choice: bool,
) -> Html {
    let core = LessonPosition::of_scenario(&frame.scenario).filter(LessonPosition::is_core);
    let mut short = None;
    let (number, name) = match (place, other, core) {
        (Some(place), ..) => (place.number.clone(), place.title.clone()),
        (_, Some(other), _) => (None, other.to_owned()),
        (.., Some(LessonPosition { nth, count, .. })) if !frame.presenting => {
            short = Some(HeaderText(frame.locale).numbered_lesson(&nth.to_string()));
            (
                Some(CourseText(frame.locale).lesson_of(nth, count)),
                unnumbered_title(frame, is_choice),
            )
        }
        _ => (None, title(frame, is_choice)),
    };

    html! {<>
        if let Some(number) = number { <span class="focus-number wide-only">{ number }{ " " }</span> }
        <span class={classes!("scenario-title", short.is_some().then_some("wide-only"))}>{ name }</span>
        if let Some(short) = short { <span class="narrow-only">{ short }</span> }
    </>}
}

pub(super) fn back_button(
    locale: Locale,
    place: Option<&Place>,
    has_track: bool,
    send: &Callback<Request>,
) -> Html {
    let exit = place.map(|place| &place.exit);
    let is_from_list = exit.map_or(has_track, |exit| *exit == Exit::Track);
    if let Some(joined) = is_from_list.then(JoinedTrack::of_tab).flatten() {
        return html! { <a class="back-button" href={joined.fragment}>{ icon(Icon::Left) }{ HeaderText(locale).list() }</a> };
    }

    let (name, request, target) = match exit {
        Some(Exit::Origin(name)) => (
            name.as_str(),
            Request::LeavePlayground,
            "[data-testid=what-if]:not([hidden]), [data-testid=open-challenge]",
        ),
        Some(Exit::Challenges | Exit::Track) => {
            (ChallengeText(locale).challenges(), Request::Course, ".course-later :is(a, button)")
        }
        _ => {
            return html! { <CourseLink class="back-button">{ icon(Icon::Left) }<span>{ HeaderText(locale).course() }</span></CourseLink> };
        }
    };

    let onclick = focus::after_sending(target, send, request);
    html! { <button class="back-button" {onclick} data-testid="leave-playground">{ icon(Icon::Left) }{ name }</button> }
}
