//! Links to lessons, with the learner's progress in each.

use std::rc::Rc;

use yew::prelude::*;

use super::links::follow;
use crate::i18n::Locale;
use crate::i18n::picker::PickerText;
use crate::lesson::catalogue::LessonPosition;
use crate::lesson::course_text::CourseText;
use crate::lesson::harm::{Results, Token};
use crate::lesson::progress::{Mark, Progress};
use crate::lesson::resume::ResumePoint;
use crate::lesson::solved::SolvedExercises;
use crate::web::widgets::icon::{Icon, sized};
use crate::web::widgets::token::{Face, Hue};

const TOKEN_SIZE: (f64, f64) = (62.0, 52.0);
const EVENT_PX: f64 = 12.0;

/// The learner's stored progress.
#[derive(PartialEq)]
pub(crate) struct Record {
    progress: Progress,
    pub solved: SolvedExercises,
    /// The target of Continue; `None` if the core course is complete.
    pub next: Option<ResumePoint>,
}

impl Record {
    pub(super) fn load() -> Self {
        let progress = Progress::load();
        Self { next: ResumePoint::suggested(&progress), progress, solved: SolvedExercises::load() }
    }
}

/// Context for rendering lessons.
#[derive(Clone, PartialEq)]
pub(crate) struct Lessons {
    pub locale: Locale,
    pub record: Rc<Record>,
    /// Opens a lesson at its start, by its id.
    pub open: Callback<&'static str>,
    /// Opens the target of Continue.
    pub resume: Callback<()>,
}

impl Lessons {
    pub(super) fn count_done(&self, places: &[LessonPosition]) -> usize {
        places.iter().filter(|place| self.record.progress.is_done(place.lesson.id)).count()
    }

    /// Renders a progress bar with one segment per lesson.
    pub(super) fn bar(&self, places: &[LessonPosition]) -> Html {
        let segment = |place: &LessonPosition| {
            html! { <i class={classes!(self.record.progress.is_done(place.lesson.id).then_some("is-done"))}></i> }
        };
        html! { <span class="course-bar" aria-hidden="true">{ for places.iter().map(segment) }</span> }
    }

    /// Renders a lesson of the core course as a card.
    pub(super) fn card(&self, place: &LessonPosition) -> Html {
        let subtitle = CourseText(self.locale).subtitle(place.lesson.id).unwrap_or_default();
        let title = place.lesson.title(self.locale);
        let results = Results::of(place.lesson.id).map_or(&[][..], |results| results.tokens);
        let tokens = results.iter().map(|token| result(token, self.locale));
        let tokens =
            html! { <span class="course-results" aria-hidden="true">{ for tokens }</span> };
        self.link(
            place,
            "course-card",
            place.number.to_string(),
            title.into(),
            subtitle.into(),
            tokens,
        )
    }

    /// Renders a lesson as a row of a list, with its title and its question.
    pub(super) fn row(&self, place: &LessonPosition) -> Html {
        let lesson = place.lesson;
        self.row_with(place, lesson.title(self.locale).into(), lesson.question(self.locale).into())
    }

    pub(super) fn row_with(&self, place: &LessonPosition, title: Html, note: Html) -> Html {
        let minutes = PickerText(self.locale).minutes(place.lesson.minutes);
        let minutes = html! { <span class="course-minutes">{ minutes }</span> };
        self.link(place, "course-row", place.number_text(), title, note, minutes)
    }

    fn link(
        &self,
        place: &LessonPosition,
        class: &'static str,
        number: String,
        title: Html,
        note: Html,
        extra: Html,
    ) -> Html {
        let (lesson, record) = (place.lesson, &self.record);
        let current = record.next.as_ref().filter(|next| next.place == *place);
        let mark = record.progress.of(lesson.id);
        let (open, resume, resumes) = (self.open.clone(), self.resume.clone(), current.is_some());
        let onclick = follow(move || if resumes { resume.emit(()) } else { open.emit(lesson.id) });
        let sign = |icon: Icon, px: u32, name: &'static str| {
            html! { <span role="img" aria-label={name} title={name}>{ sized(icon, px) }</span> }
        };
        let status = match (mark, current.filter(|current| current.step > 0)) {
            (Some(Mark::Done), _) => sign(Icon::Check, 18, PickerText(self.locale).done()),
            (_, Some(current)) => html! { <b>{ format!("{}/{}", current.step, lesson.steps) }</b> },
            (Some(Mark::Begun), _) => {
                let name = PickerText(self.locale).begun();
                html! { <span class="picker-mark is-begun" role="img" aria-label={name} title={name}></span> }
            }
            (None, None) => Html::default(),
        };
        let solved = record.solved.contains(lesson.id);
        let solved = solved.then(|| sign(Icon::Flag, 14, CourseText(self.locale).solved()));
        let class =
            classes!("course-lesson", class, (mark == Some(Mark::Done)).then_some("is-done"));
        html! {
            <li key={lesson.id}>
                <a {class} href={format!("#s={}", lesson.id)} {onclick} aria-current={resumes.then_some("step")} data-lesson={lesson.id}>
                    <span class="course-number">{ number }</span>
                    <span class="course-text"><b>{ title }</b>{ " " }<span>{ note }</span></span>
                    <span class="course-status">{ status }{ solved }</span>
                    { extra }
                </a>
            </li>
        }
    }
}

fn result(token: &Token, locale: Locale) -> Html {
    let event = Some((locale.pick(token.event.0, token.event.1), EVENT_PX));
    Face { event, ..Face::new(token.label, Hue(token.hue), token.state) }.standalone(TOKEN_SIZE)
}
