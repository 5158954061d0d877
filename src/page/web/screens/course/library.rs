//! The library on the course page: the symptoms and the chapters.

use yew::prelude::*;

use super::filter::Filter;
use super::lessons::Lessons;
use crate::lesson::catalogue::{LessonPosition, all};
use crate::lesson::course_text::CourseText;
use crate::lesson::symptom::Symptom;
use crate::web::widgets::focus;

/// Scrolls to the library and focuses its first symptom.
pub(super) fn focus_library() {
    scroll_to(".course-library");
    focus::first_seen(&[".course-symptoms > button"]);
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub lessons: Lessons,
    pub filter: Filter,
    pub onfilter: Callback<Filter>,
}

#[component]
pub(super) fn Library(Props { lessons, filter, onfilter }: &Props) -> Html {
    let (locale, text) = (lessons.locale, CourseText(lessons.locale));
    // The list that the user has just asked for may begin below the window.
    let is_chosen = use_mut_ref(|| false);
    use_effect({
        let is_chosen = is_chosen.clone();
        move || {
            if is_chosen.take() {
                scroll_to(".course-chapter[aria-expanded=true], .course-library.has-results");
            }
        }
    });
    let choose = onfilter.reform(move |chosen| {
        is_chosen.replace(true);
        chosen
    });
    let toggle = |own: Filter| {
        let is_on = *filter == own;
        let next = if is_on { Filter::None } else { own };
        (is_on, choose.reform(move |_: MouseEvent| next.clone()))
    };
    let found = match filter {
        Filter::Symptom(index) => Symptom::ALL.get(*index).map(|symptom| symptom.lessons()),
        _ => None,
    };
    let symptom = |(index, symptom): (usize, &Symptom)| {
        let (is_on, onclick) = toggle(Filter::Symptom(index));
        html! { <button aria-pressed={is_on.to_string()} {onclick}>{ symptom.name(locale) }</button> }
    };
    let library: Vec<LessonPosition> = all().collect();
    let chapters = library.chunk_by(|a, b| a.chapter_number == b.chapter_number);
    let chapter = |places: &[LessonPosition]| {
        chapter(lessons, places, toggle(Filter::Chapter(places[0].chapter_number)))
    };
    let status = found.as_ref().map(|found| text.lessons(found.len()));
    html! {
        <section class={classes!("course-library", found.is_some().then_some("has-results"))} aria-labelledby="library">
            <div class="course-heading">
                <h2 id="library">{ text.library(library.len()) }</h2>
                <p>{ text.library_note() }</p>
            </div>
            <div class="course-symptoms" role="group" aria-label={text.symptoms()}>
                { for Symptom::ALL.iter().enumerate().map(symptom) }
            </div>
            <p class="course-count" role="status">{ status }</p>
            if let Some(found) = &found {
                { list(lessons, found) }
            } else {
                <div class="course-chapters">{ for chapters.map(chapter) }</div>
            }
        </section>
    }
}

fn scroll_to(selector: &str) -> Option<()> {
    web_sys::window()?.document()?.query_selector(selector).ok()??.scroll_into_view();
    Some(())
}

/// Renders the button of a chapter and, if it is open, its lessons.
fn chapter(
    lessons: &Lessons,
    places: &[LessonPosition],
    (is_open, onclick): (bool, Callback<MouseEvent>),
) -> Html {
    let (text, first) = (CourseText(lessons.locale), places[0]);
    let count = match lessons.count_done(places) {
        0 => text.lessons(places.len()),
        done => text.done_of(done, places.len()),
    };
    html! {<>
        <button class="course-card course-chapter" aria-expanded={is_open.to_string()} {onclick}>
            <span><span>{ first.chapter_number }</span>{ " " }<b>{ first.section_name(lessons.locale) }</b></span>{ " " }
            <span><span>{ count }</span>{ lessons.bar(places) }</span>
        </button>
        if is_open { { list(lessons, places) } }
    </>}
}

fn list(lessons: &Lessons, places: &[LessonPosition]) -> Html {
    html! { <ol class="course-card course-list">{ for places.iter().map(|place| lessons.row(place)) }</ol> }
}
