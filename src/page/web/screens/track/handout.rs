//! The printable handout of a track.

use std::collections::BTreeMap;
use std::rc::Rc;

use gloo_events::EventListener;
use lockstep_sim::base::ids::Ms;
use wasm_bindgen::JsCast;
use yew::prelude::*;

use super::handout_item::{Section, illustrated};
use super::summary::{OrderSummaryText, summary};
use crate::app::teaching::context::Request;
use crate::i18n::Locale;
use crate::i18n::tracks::{HandoutText, ResultsText, TrackText};
use crate::teaching::course::Course;
use crate::web::context::use_teaching;
use crate::web::screens::presenter::drawing::{Drawing, Task, draw};
use crate::web::screens::presenter::{
    AddressButton, audience_address, lacks_address, readable, with_list,
};
use crate::web::widgets::focus;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub course: Rc<Course>,
    pub locale: Locale,
}

/// Drawings by the index of a track's item and their time.
type Diagrams = BTreeMap<(usize, Ms), Drawing>;

pub(super) struct Handout {
    pub course: Rc<Course>,
    /// `None` until they are drawn.
    pub diagrams: Option<Rc<Diagrams>>,
}

impl Handout {
    /// Whether a lesson before the item at `index` asks a question.
    pub(super) fn has_question_before(&self, index: usize) -> bool {
        let mut lessons = (0..index).filter_map(|index| self.course.scenario(index));
        lessons.any(|lesson| !lesson.program.asks.is_empty())
    }
}

#[hook]
fn use_diagrams(course: &Rc<Course>, locale: Locale) -> Option<Rc<Diagrams>> {
    let drawn = use_state(|| None);
    let set_drawn = drawn.setter();

    use_effect_with(Rc::clone(course), move |course| {
        let task = Task::default();
        let (course, watched) = (Rc::clone(course), Rc::downgrade(&task));
        yew::platform::spawn_local(async move {
            let mut diagrams = Diagrams::new();
            for (index, _) in course.track.lessons() {
                let Some(scenario) = course.scenario(index) else { continue };
                for slide in illustrated(&scenario.program) {
                    let Some(drawing) = draw(scenario, slide, locale, &watched).await else {
                        return;
                    };
                    diagrams.insert((index, slide.at_ms), drawing);
                }
            }
            set_drawn.set(Some(Rc::new(diagrams)));
        });
        move || drop(task)
    });
    (*drawn).clone()
}

/// The handout with its toolbar. It covers the page, and is all that gets printed.
#[component]
pub(crate) fn HandoutPage(Props { course, locale }: &Props) -> Html {
    let handout = &Handout { course: Rc::clone(course), diagrams: use_diagrams(course, *locale) };
    let (teaching, locale, track) = (use_teaching(), *locale, &handout.course.track);
    let text = HandoutText(locale);
    let (answers, with_notes) = (use_state(|| false), use_state(|| false));
    let with_summary = use_state(|| track.is_built_in());
    let address = audience_address();
    let list =
        address.clone().map(|address| readable(&with_list(address, track, locale)).to_owned());
    use_page(teaching.on(Request::CloseHandout), list.clone());
    let option = |label: &'static str, state: &UseStateHandle<bool>| {
        let own = state.clone();
        html! { <label><input type="checkbox" checked={**state} onchange={move |_| own.set(!*own)} />{ label }</label> }
    };
    let section = |(index, item)| {
        let (answers, with_notes, address) = (*answers, *with_notes, address.as_deref());
        Section { handout, index, item, locale, address, answers, with_notes }.render()
    };
    let start = |index| {
        let minutes = track.start_minutes(index);
        format!("{}:{:02}", minutes / 60, minutes % 60)
    };
    // The summary states the answers of the lessons' questions.
    let hides_answers = !*answers && handout.has_question_before(track.items.len());
    let is_drawn = handout.diagrams.is_some();
    html! {
        <div class="handout-page" role="dialog" aria-label={text.title()} tabindex="-1" aria-busy={(!is_drawn).to_string()}>
            <div class="handout-tools">
                { option(text.answers(), &answers) }
                { option(text.notes(), &with_notes) }
                <>if !hides_answers { { option(OrderSummaryText(locale).name(), &with_summary) } }</>
                <span class="muted" role="status">{ (!is_drawn).then(|| text.drawing()) }</span>
                if lacks_address() { <AddressButton {locale} /> }
                <button class="button primary" disabled={!is_drawn} onclick={print}>{ text.print() }</button>
                <button class="button" onclick={teaching.on(Request::CloseHandout)}>{ TrackText(locale).close() }</button>
            </div>
            <article class="handout">
                <h1>{ track.title(locale) }</h1>
                if let Some(list) = &list { <p class="handout-address">{ text.online(list) }</p> }
                <table>
                    <thead><tr><th>{ text.start() }</th><th>{ ResultsText(locale).lesson() }</th><th>{ text.minutes() }</th></tr></thead>
                    <tbody>
                        { for track.items.iter().enumerate().map(|(index, item)| html! {
                            <tr><td>{ start(index) }</td><td>{ track.item_title(index, locale) }</td><td>{ item.planned_minutes() }</td></tr>
                        }) }
                    </tbody>
                </table>
                { for track.items.iter().enumerate().filter_map(section) }
                <>if *with_summary && !hides_answers { { summary(locale, address.as_deref()) } }</>
            </article>
        </div>
    }
}

/// Marks the root element for the print style sheet and gives it the address for the footer, takes
/// the focus, and closes on Escape.
#[hook]
pub(super) fn use_page(close: Callback<()>, address: Option<String>) {
    use_effect_with(address, move |address| {
        let document = web_sys::window().and_then(|window| window.document());
        let root = document.as_ref().and_then(|document| document.document_element());
        if let Some(root) = &root {
            // Every character is escaped, so that the address stays one CSS string.
            let address = address.as_deref().unwrap_or_default();
            let escaped: String =
                address.chars().map(|c| format!("\\{:x} ", u32::from(c))).collect();
            // Setting a custom property cannot fail.
            let style = root.unchecked_ref::<web_sys::HtmlElement>().style();
            let _ = style.set_property("--handout-address", &format!("\"{escaped}\""));
        }
        let mark = move |is_open| {
            // Fails only for an invalid attribute name.
            let _ =
                root.as_ref().map(|root| root.toggle_attribute_with_force("data-handout", is_open));
        };
        mark(true);
        focus::when_drawn(".handout-page");
        let options = gloo_events::EventListenerOptions::enable_prevent_default();
        let escape = document.map(|document| {
            EventListener::new_with_options(&document, "keydown", options, move |event| {
                if event.unchecked_ref::<KeyboardEvent>().key() == "Escape" {
                    // Otherwise the key would also close the dialog that reopens.
                    event.prevent_default();
                    close.emit(());
                }
            })
        });
        move || {
            drop(escape);
            mark(false);
        }
    });
}

pub(super) fn print(_: MouseEvent) {
    // If printing is unavailable, the browser's own menu still prints this page.
    let _ = web_sys::window().map(|window| window.print());
}
