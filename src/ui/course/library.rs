//! The library on the course page: the search, the symptoms and the chapters.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use super::lessons::Lessons;
use crate::i18n::course::CourseText;
use crate::i18n::picker::PickerText;
use crate::platform::storage::{read_for_tab, write_for_tab};
use crate::state::lesson::catalogue::{all, LessonPosition};
use crate::state::lesson::search::find_listed;
use crate::state::lesson::symptom::Symptom;
use crate::ui::focus;
use crate::ui::icon::{sized, Icon};
use crate::ui::keys::is_enter;

/// Session storage key of the filter, which Back from a lesson restores.
const FILTER: &str = "lockstep.library";

/// The choice of the lessons to list.
#[derive(Clone, Default, PartialEq)]
enum Filter {
    #[default]
    None,
    /// A chapter, by its number.
    Chapter(usize),
    /// An index into [`Symptom::ALL`].
    Symptom(usize),
    Words(String),
}

impl Filter {
    fn load() -> Option<Self> {
        match read_for_tab(FILTER)?.split_once(' ')? {
            ("chapter", number) => number.parse().ok().map(Self::Chapter),
            ("symptom", index) => index.parse().ok().map(Self::Symptom),
            ("words", words) => Some(Self::Words(words.to_owned())),
            _ => None,
        }
    }

    fn save(&self) {
        let text = match self {
            Self::None => String::new(),
            Self::Chapter(number) => format!("chapter {number}"),
            Self::Symptom(index) => format!("symptom {index}"),
            Self::Words(words) => format!("words {words}"),
        };
        write_for_tab(FILTER, &text);
    }
}

/// Scrolls the library to the top of the page and selects the text of its search field.
pub(super) fn focus_search() {
    if let Some(input) =
        scroll_to_library().and_then(|library| library.query_selector("input").ok()?)
    {
        focus::focus(&input);
        input.unchecked_ref::<HtmlInputElement>().select();
    }
}

fn scroll_to_library() -> Option<Element> {
    let library = web_sys::window()?.document()?.query_selector(".course-library").ok()??;
    library.scroll_into_view();
    Some(library)
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub lessons: Lessons,
}

#[component]
pub(super) fn Library(Props { lessons }: &Props) -> Html {
    let (locale, text) = (lessons.locale, CourseText(lessons.locale));
    let filter = use_state(|| Filter::load().unwrap_or_default());
    // The list that the user has just asked for may begin below the window.
    let is_chosen = use_mut_ref(|| false);
    use_effect({
        let is_chosen = is_chosen.clone();
        move || {
            if is_chosen.take() {
                reveal_list();
            }
        }
    });
    let choose = {
        let filter = filter.setter();
        Callback::from(move |chosen: Filter| {
            chosen.save();
            is_chosen.replace(true);
            filter.set(chosen);
        })
    };
    let toggle = |own: Filter| {
        let is_on = *filter == own;
        let next = if is_on { Filter::None } else { own };
        (is_on, choose.reform(move |_: MouseEvent| next.clone()))
    };
    let (words, found) = match &*filter {
        Filter::Words(words) => {
            (words.clone(), (!words.trim().is_empty()).then(|| find_listed(locale, words)))
        }
        Filter::Symptom(index) => (String::new(), Symptom::ALL.get(*index).map(|s| s.lessons())),
        Filter::None | Filter::Chapter(_) => (String::new(), None),
    };
    let oninput = choose.reform(|event: InputEvent| {
        Filter::Words(event.target_unchecked_into::<HtmlInputElement>().value())
    });
    let best = found.iter().flatten().next().map(|place| place.lesson.id);
    let open = lessons.open.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if let Some(id) = best.filter(|_| is_enter(&event)) {
            event.prevent_default();
            open.emit(id);
        }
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
    let status = found.as_ref().map(|found| match found.len() {
        0 => text.nothing_found().to_owned(),
        count => text.lessons(count),
    });
    html! {
        <section class={classes!("course-library", found.is_some().then_some("has-results"))} aria-labelledby="library">
            <div class="course-heading">
                <h2 id="library">{ text.library(library.len()) }</h2>
                <p>{ text.library_note() }</p>
            </div>
            <div class="course-find" role="search">
                <label class="search-field">
                    { sized(Icon::Search, 20) }
                    <span class="visually-hidden">{ PickerText(locale).find() }</span>
                    <input type="search" placeholder={text.search()} value={words} {oninput} {onkeydown} />
                </label>
                <div class="course-symptoms" role="group" aria-label={text.symptoms()}>
                    { for Symptom::ALL.iter().enumerate().map(symptom) }
                </div>
            </div>
            <p class="course-found" role="status">{ status }</p>
            if let Some(found) = &found {
                if !found.is_empty() { { list(lessons, found) } }
            } else {
                <div class="course-chapters">{ for chapters.map(chapter) }</div>
            }
        </section>
    }
}

/// Scrolls to the open chapter, or else to the search results.
fn reveal_list() -> Option<()> {
    let document = web_sys::window()?.document()?;
    let selector = ".course-chapter[aria-expanded=true], .course-library.has-results";
    document.query_selector(selector).ok()??.scroll_into_view();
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
