//! Picker popover: a searchable list of chapters and lessons with keyboard navigation.

use std::rc::Rc;

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement, Node};
use yew::prelude::*;

use crate::app::frame::Frame;
use crate::app::msg::{Msg, Tab};
use crate::app::msg::{OpenMsg, PanelMsg};
use crate::i18n::Locale;
use crate::i18n::picker::PickerText;
use crate::lesson::catalogue::{LessonPosition, listed};
use crate::lesson::course_text::CourseText;
use crate::lesson::progress::{Mark, Progress};
use crate::teaching::search::{MAX_QUERY_CHARS, find_lessons};
use crate::web::screens::course::CourseLink;
use crate::web::screens::track::PickerLinks;
use crate::web::widgets::focus;
use crate::web::widgets::icon::{Icon, icon, sized};
use crate::web::widgets::keys::is_enter;

/// Properties of [`Picker`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct Props {
    /// Frame to render.
    pub frame: Rc<Frame>,
    /// Callback for application messages.
    pub on: Callback<Msg>,
}

/// The scenario picker. Its list is rendered only while it is open.
#[component]
pub(crate) fn Picker(props: &Props) -> Html {
    let Props { frame, on } = props;
    let root = use_node_ref();
    use_dismiss(&root, frame.picker_open, on);
    html! {
        <div class="picker-holder" ref={root}>
            { frame.picker_open.then(|| html! {
                <List locale={frame.locale} playing={frame.scenario.lesson_id().map(Rc::<str>::from).unwrap_or_default()} on={on.clone()} />
            }) }
        </div>
    }
}

/// Closes the picker on a click outside, or on Escape, which also restores the focus.
#[hook]
fn use_dismiss(root: &NodeRef, open: bool, on: &Callback<Msg>) {
    let (root, on) = (root.clone(), on.clone());
    use_effect_with(open, move |open| {
        let listeners = (*open).then(|| {
            let Some(document) = web_sys::window().and_then(|w| w.document()) else {
                return Vec::new();
            };
            let close = on.clone();
            // The parent includes the toggle button, which closes the picker itself.
            let outside = EventListener::new(&document, "pointerdown", move |event| {
                let target = event.target().and_then(|t| t.dyn_into::<Node>().ok());
                let area = root.cast::<Element>().and_then(|e| e.parent_element());
                if area.is_some_and(|area| !area.contains(target.as_ref())) {
                    close.emit(Msg::Panel(PanelMsg::TogglePicker));
                }
            });
            let escape = EventListener::new(&document, "keydown", move |event| {
                let event = event.unchecked_ref::<web_sys::KeyboardEvent>();
                if event.key() == "Escape" {
                    on.emit(Msg::Panel(PanelMsg::TogglePicker));
                    focus::first_seen(&[".scenario-button", ".more-button"]);
                }
            });
            vec![outside, escape]
        });
        move || drop(listeners)
    });
}

#[derive(Clone, PartialEq, Properties)]
struct ListProps {
    locale: Locale,
    playing: Rc<str>,
    on: Callback<Msg>,
}

#[component]
fn List(props: &ListProps) -> Html {
    let ListProps { locale, playing, on } = props.clone();
    let texts = PickerText(locale);
    let words = use_state(String::new);
    let input = use_node_ref();
    let list = use_node_ref();
    {
        let input = input.clone();
        use_effect_with((), move |()| {
            if let Some(input) = input.cast::<Element>() {
                focus::focus(&input);
            }
        });
    }
    let oninput = {
        let words = words.clone();
        Callback::from(move |event: InputEvent| {
            words.set(event.target_unchecked_into::<HtmlInputElement>().value());
        })
    };
    let shown = find_lessons(&words, locale);
    // Enter opens the best match, but only if there is a query.
    let best = shown.first().filter(|_| !words.trim().is_empty()).map(|place| place.lesson.id);
    let onenter = {
        let on = on.clone();
        Callback::from(move |event: KeyboardEvent| {
            if let Some(id) = best.filter(|_| is_enter(&event)) {
                event.prevent_default();
                focus::panel();
                on.emit(Msg::Open(OpenMsg::Lesson(id.into())));
            }
        })
    };
    let onkeydown = {
        let list = list.clone();
        Callback::from(move |event: KeyboardEvent| {
            let by = match event.key().as_str() {
                "ArrowDown" => 1,
                "ArrowUp" => -1,
                _ => return,
            };
            event.prevent_default();
            move_focus(&list, by);
        })
    };
    let progress = use_memo((), |()| Progress::load());
    let lessons: Vec<LessonPosition> = listed().collect();
    let done = |chapter: Option<usize>| {
        let of = lessons.iter().filter(|p| chapter.is_none_or(|number| p.chapter_number == number));
        let done = of.clone().filter(|p| progress.is_done(p.lesson.id)).count();
        (done, of.count())
    };
    let (all_done, all_count) = done(None);
    let edit = {
        let on = on.clone();
        Callback::from(move |_: MouseEvent| {
            focus::panel();
            on.emit(Msg::Panel(PanelMsg::TogglePicker));
            on.emit(Msg::Panel(PanelMsg::OpenTab(Tab::Scenario)));
        })
    };
    let new = {
        let on = on.clone();
        Callback::from(move |_: MouseEvent| {
            focus::panel();
            on.emit(Msg::Open(OpenMsg::New));
        })
    };
    html! {
        <div class="picker" role="dialog" aria-label={texts.title()} {onkeydown}>
            <label key="find" class="search-field">
                { sized(Icon::Search, 14) }
                <span class="visually-hidden">{ texts.find() }</span>
                <input ref={input} type="search" maxlength={MAX_QUERY_CHARS.to_string()} placeholder={texts.find()} {oninput} onkeydown={onenter} />
            </label>
            <div key="list" class="picker-list" ref={list}>
                { for shown.iter().enumerate().map(|(index, place)| {
                    let first = index == 0 || shown[index - 1].chapter_number != place.chapter_number;
                    html! {
                        <div key={place.lesson.id}>
                            <h3 class="picker-chapter" hidden={!first}>
                                <span>{ (!place.is_core()).then(|| format!("{} ", place.chapter_number)) }{ place.section_name(locale) }</span>
                                <span class="picker-done">{ if first { let (done, count) = done(Some(place.chapter_number)); texts.done_of(done, count) } else { String::new() } }</span>
                            </h3>
                            { item(place, best == Some(place.lesson.id), locale, *playing == *place.lesson.id, progress.of(place.lesson.id), &on) }
                        </div>
                    }
                }) }
                <p key="nothing" class="muted picker-nothing" hidden={!shown.is_empty()}>{ texts.nothing() }</p>
            </div>
            <p key="progress" class="small muted picker-progress">
                { texts.lessons_done(all_done, all_count) }{ " · " }<CourseLink class="link">{ CourseText(locale).page() }</CourseLink>
            </p>
            <div key="own" class="picker-own">
                <button key="new" class="picker-item picker-new" onclick={new}>
                    { icon(Icon::Plus) }
                    <span class="picker-text"><b>{ texts.make_new() }</b><span class="small muted">{ texts.new_hint() }</span></span>
                </button>
                <button key="edit" class="picker-item picker-edit" onclick={edit}>
                    { icon(Icon::Pencil) }
                    <span class="picker-text"><b>{ texts.edit() }</b><span class="small muted">{ texts.edit_hint() }</span></span>
                </button>
            </div>
            <PickerLinks key="teaching" {locale} />
        </div>
    }
}

/// Moves the focus through the list, or from the search field to the first or last entry.
fn move_focus(list: &NodeRef, by: i32) {
    let Some(list) = list.cast::<Element>() else { return };
    let Ok(items) = list.query_selector_all("button") else { return };
    let active = web_sys::window().and_then(|w| w.document()?.active_element());
    let count = items.length() as i32;
    let at = (0..count)
        .find(|i| items.item(*i as u32).and_then(|n| n.dyn_into::<Element>().ok()) == active);
    let to = match at {
        Some(at) => (at + by).clamp(0, count - 1),
        None if by > 0 => 0,
        None => count - 1,
    };
    if let Some(item) = items.item(to as u32).and_then(|n| n.dyn_into::<Element>().ok()) {
        focus::focus(&item);
    }
}

/// Renders a lesson entry.
fn item(
    place: &LessonPosition,
    enters: bool,
    locale: Locale,
    playing: bool,
    mark: Option<Mark>,
    on: &Callback<Msg>,
) -> Html {
    let on = on.clone();
    let texts = PickerText(locale);
    let lesson = place.lesson;
    let onclick = Callback::from(move |_: MouseEvent| {
        // The picker closes, so move the focus to the lesson in the panel.
        focus::panel();
        on.emit(Msg::Open(OpenMsg::Lesson(lesson.id.into())));
    });
    let (state, status_text) = match mark {
        None => ("", ""),
        Some(Mark::Begun) => ("is-begun", texts.begun()),
        Some(Mark::Done) => ("is-done", texts.done()),
    };
    html! {
        <button class={classes!("picker-item", enters.then_some("is-first"))} {onclick} aria-current={playing.then_some("true")} data-lesson={lesson.id}>
            <span class={classes!("picker-mark", state)} aria-hidden="true">{ sized(Icon::Check, 10) }</span>
            <span class="picker-number">{ place.number_text() }</span>
            <span class="picker-text">
                <b>{ lesson.title(locale) }</b>
                <span class="small muted">{ lesson.question(locale) }</span>
                <span class="visually-hidden">{ status_text }</span>
            </span>
            <kbd class="keycap" hidden={!enters} aria-hidden="true">{ "Enter" }</kbd>
            <span class="small muted picker-time">{ if playing { texts.playing().to_owned() } else { texts.minutes(lesson.minutes) } }</span>
        </button>
    }
}
