//! The card at the top of the course page: the lesson to continue, or the end of the course.

use std::rc::Rc;

use yew::prelude::*;

use super::lessons::Lessons;
use super::library::focus_library;
use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::i18n::Locale;
use crate::i18n::focus_view::FocusText;
use crate::lesson::catalogue::core_course;
use crate::lesson::course_text::CourseText;
use crate::lesson::resume::ResumePoint;
use crate::lesson::stops::Stop;
use crate::web::context::use_focus_view;
use crate::web::diagram::Diagram;
use crate::web::screens::workbench::panel::prose;
use crate::web::widgets::icon::{Icon, sized};
use crate::web::widgets::shell_text::Shell;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    /// The run behind the course page.
    pub frame: Rc<Frame>,
    pub lessons: Lessons,
    pub on: Callback<Msg>,
}

#[component]
pub(super) fn ContinueCard(Props { frame, lessons, on }: &Props) -> Html {
    let (locale, stop) = (lessons.locale, use_focus_view().stop);
    let Some(point) = &lessons.record.next else { return completion(lessons) };
    let (text, place, lesson) = (CourseText(locale), point.place, point.place.lesson);
    let number = match place.is_core() {
        true => text.lesson_of(place.nth, place.count),
        false => text.lesson(&place.number_text()),
    };
    let (minutes, label) = match point.stop {
        Stop::Intro => (text.minutes(lesson.minutes), FocusText(locale).start()),
        _ => (text.minutes_left(point.minutes_left()), text.resume()),
    };
    html! {
        <section class="course-card course-continue" aria-labelledby="course-title">
            <div class="course-next">
                <p>{ format!("{number} · {minutes}") }</p>
                <h1 id="course-title">{ lesson.title(locale) }</h1>
                <p class="course-question">{ prose(lesson.question(locale)) }</p>
                <div class="course-actions">
                    <button class="button primary" onclick={lessons.resume.reform(|_| ())} data-testid="continue">{ label }{ sized(Icon::Right, 20) }</button>
                    { position(point, locale) }
                </div>
            </div>
            <div class="course-preview" inert=true>
                if *frame.scenario.id == *lesson.id {
                    <Diagram frame={frame.clone()} throttled={frame.clone()} {stop} on={on.clone()} />
                }
            </div>
        </section>
    }
}

/// Renders a dot for each step, and the name of the stop.
fn position(point: &ResumePoint, locale: Locale) -> Html {
    let steps = point.place.lesson.steps;
    let name = match point.stop {
        Stop::Intro => return Html::default(),
        Stop::Exercise => FocusText(locale).exercise().to_owned(),
        Stop::Question(_) => FocusText(locale).question().to_owned(),
        _ => Shell(locale).step_of(point.step, steps),
    };
    let dot = |step: usize| {
        let is_current = point.stop == Stop::Step(step);
        let state = if is_current { "is-current" } else { "is-seen" };
        html! { <i class={classes!((step < point.step).then_some(state))}></i> }
    };
    html! {<>
        <span class="course-dots" aria-hidden="true">{ for (0..steps).map(dot) }</span>
        <span class="course-step">{ name }</span>
    </>}
}

fn completion(lessons: &Lessons) -> Html {
    let text = CourseText(lessons.locale);
    let solved = core_course().filter(|place| lessons.record.solved.contains(place.lesson.id));
    html! {
        <section class="course-card course-continue" aria-labelledby="course-title">
            <div class="course-next">
                <p>{ text.solved_of(solved.count(), core_course().count()) }</p>
                <h1 id="course-title">{ text.complete() }</h1>
                <p class="course-question">{ text.complete_note() }</p>
                <div class="course-actions">
                    <button class="button primary" onclick={|_| focus_library()}>{ text.to_library() }{ sized(Icon::Right, 20) }</button>
                </div>
            </div>
        </section>
    }
}
