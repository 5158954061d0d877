//! The notes window: the lesson's slides, the speaker notes, the answer and the next slide.

use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
use lockstep_scenario::{Program, Text};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::card::Content;
use super::countdown::Countdown;
use super::labels::{following, interlude_name, lesson_title, slide_name, switched};
use super::preview::{Preview, caption};
use super::slide_key;
use super::text::WorkshopText;
use super::timer::Timer;
use crate::app::teaching::context::Request;
use crate::i18n::Locale;
use crate::i18n::tracks::HandoutText;
use crate::lesson::scenario::lang;
use crate::lesson::slides::SlideKind;
use crate::teaching::position::{Interlude, Position};
use crate::web::context::use_teaching;
use crate::web::screens::presenter::controls_text::PresenterText;
use crate::web::screens::workbench::panel::prose;
use crate::web::widgets::icon::{Icon, icon};

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    /// The element in the other window that this component is rendered into.
    pub host: Element,
    pub locale: Locale,
    pub is_dark: bool,
}

#[component]
pub(crate) fn Notes(props: &Props) -> Html {
    let (teaching, locale) = (use_teaching(), props.locale);
    let text = PresenterText(locale);
    use_input(&props.host, &teaching.send);
    use_effect_with((props.host.clone(), locale, props.is_dark), |(host, locale, is_dark)| {
        let Some(document) = host.owner_document() else { return };
        document.set_title(&format!("{} · Lockstep", PresenterText(*locale).notes()));
        if let Some(root) = document.document_element() {
            // These fail only for an invalid attribute name.
            let _ = root.set_attribute("lang", locale.tag());
            let _ = root.set_attribute("data-theme", if *is_dark { "dark" } else { "light" });
        }
    });
    let Some(position) = teaching.position.as_deref() else { return Html::default() };
    let interlude = position.interlude();
    let title =
        interlude.map_or_else(|| lesson_title(position, locale), |i| interlude_name(i, locale));
    let track = position.course.as_ref().map(|(course, _)| course.track.title(locale).to_owned());
    let program = &position.scenario.program;
    let slides = position.slides.iter().enumerate().filter(|_| interlude.is_none());
    html! {
        <div class="notes" data-slide={position.name()}>
            <header>
                <p class="muted">{ track }</p>
                <h1>{ title.clone() }</h1>
                <Countdown {locale} />
            </header>
            <nav aria-label={text.slides()}>
                { for slides.map(|(index, slide)| html! {
                    <button key={index} data-action={index.to_string()} aria-current={(index == position.slide).then_some("step")}>
                        { list_entry(slide.kind, program, locale) }
                    </button>
                }) }
            </nav>
            <Timer {locale} />
            // Keyed, so that each slide starts scrolled to the top.
            <>
                <main key={title + &position.name()} tabindex="0">{ current(position, locale) }</main>
            </>
            { upcoming(position, locale) }
            <footer>
                <button class="button" data-action="previous">{ icon(Icon::Left) }{ text.previous() }</button>
                <button class="button primary" data-action="next">{ text.next() }{ icon(Icon::Right) }</button>
                <span class="muted">{ for ["←", "→", "PgUp", "PgDn"].map(|key| html! { <kbd class="keycap">{ key }</kbd> }) }</span>
            </footer>
        </div>
    }
}

/// Handles the other window's keys and clicks. Its objects fail `instanceof` checks against this
/// window's classes, so casts are unchecked and Yew's listeners are not used.
#[hook]
fn use_input(host: &Element, send: &Callback<Request>) {
    use_effect_with((host.clone(), send.clone()), |(host, send)| {
        let (on_key, on_click) = (send.clone(), send.clone());
        let options = EventListenerOptions::enable_prevent_default();
        let keys = host.owner_document().map(|document| {
            EventListener::new_with_options(&document, "keydown", options, move |event| {
                if let Some(request) = slide_key(event.unchecked_ref()) {
                    event.prevent_default();
                    on_key.emit(request);
                }
            })
        });
        let clicks = EventListener::new(host, "click", move |event| {
            if let Some(request) = clicked(event) {
                on_click.emit(request);
            }
        });
        move || drop((keys, clicks))
    });
}

fn clicked(event: &Event) -> Option<Request> {
    let button = event.target()?.unchecked_ref::<Element>().closest("[data-action]").ok()??;
    Some(match button.get_attribute("data-action")?.as_str() {
        "next" => Request::Next,
        "previous" => Request::Previous,
        "toggle-timer" => Request::ToggleTimer,
        "reset-timer" => Request::ResetTimer,
        index => Request::GoTo(index.parse().ok()?),
    })
}

fn list_entry(kind: SlideKind, program: &Program, locale: Locale) -> Html {
    let (number, name) = match kind {
        SlideKind::Step(index) => {
            (Some(index + 1), program.steps[index].heading(lang(locale)).to_owned())
        }
        kind => (None, slide_name(kind, locale)),
    };
    html! {<><span class="muted">{ number }</span><span>{ prose(&name) }</span></>}
}

fn section(part: &'static str, label: &str, texts: &[&str]) -> Html {
    let texts: Vec<_> = texts.iter().filter(|text| !text.is_empty()).collect();
    html! {
        if !texts.is_empty() {
            <section data-part={part}>
                <h2>{ label }</h2>
                { for texts.iter().map(|text| html! { <p>{ prose(text) }</p> }) }
            </section>
        }
    }
}

fn localized<'a>(texts: impl IntoIterator<Item = &'a Text>, locale: Locale) -> Vec<&'a str> {
    texts.into_iter().map(|text| text.get(lang(locale))).collect()
}

fn current(position: &Position, locale: Locale) -> Html {
    let (text, scenario) = (PresenterText(locale), &position.scenario);
    let (notes, program) = (localized(position.notes(), locale), &scenario.program);
    let card = Content::of(position, locale);
    let screen = card.as_ref().map_or_else(
        || localized(caption(position), locale),
        |card| card.lines.iter().chain(&card.address).map(String::as_str).collect(),
    );
    let solution = || localized(program.goals.iter().filter_map(|goal| goal.hints.last()), locale);
    let extra = match (position.interlude(), position.kind()) {
        (Some(Interlude::Challenge(challenge, _)), _) => html! {<>
            { section("answer", text.solution(), &localized(challenge.hints.last(), locale)) }
            { section("practice", text.takeaway(), &localized([&challenge.takeaway], locale)) }
        </>},
        (Some(_), _) => Html::default(),
        (None, SlideKind::Question(index) | SlideKind::Answer(index)) => {
            let correct = program.asks[index].choices.iter().filter(|choice| choice.right);
            section("answer", text.answer(), &localized(correct.map(|choice| &choice.text), locale))
        }
        (None, SlideKind::Goals | SlideKind::Fix) => match scenario.presentation().control() {
            Some(control) => section("answer", text.solution(), &[&switched(control, locale)]),
            None => section("answer", text.solution(), &solution()),
        },
        (None, SlideKind::Takeaway) => {
            let practice = localized(&scenario.annotations().practice, locale);
            section("practice", HandoutText(locale).practice(), &practice)
        }
        (None, _) => Html::default(),
    };
    html! {<>
        if position.awaits_fix { { section("pause", text.exercise(), &[WorkshopText(locale).ask_for_fix()]) } }
        { match notes.is_empty() {
            true => section("no-notes", text.notes(), &[text.no_notes()]),
            false => section("notes", text.notes(), &notes),
        } }
        { section("screen", text.on_screen(), &screen) }
        { extra }
    </>}
}

fn upcoming(position: &Position, locale: Locale) -> Html {
    let (text, next) = (PresenterText(locale), position.upcoming().map(Rc::new));
    let name = match &next {
        Some(next) if next.awaits_fix => Some(text.exercise().to_owned()),
        Some(next) if next.slide > 0 => Some(slide_name(next.kind(), locale)),
        _ => following(position, locale),
    };
    html! {
        <aside data-part="next">
            <h2>{ name.map_or_else(|| text.last_slide().to_owned(), |name| text.then(&name)) }</h2>
            if let Some(position) = next { <Preview {position} {locale} /> }
        </aside>
    }
}
