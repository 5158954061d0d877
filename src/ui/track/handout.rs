//! The printable handout of a track.

use gloo_events::EventListener;
use lockstep_scenario::{Program, Text};
use lockstep_sim::base::ids::Ms;
use wasm_bindgen::JsCast;
use yew::prelude::*;

use crate::i18n::presenter::PresenterText;
use crate::i18n::tracks::{HandoutText, ResultsText, TrackText};
use crate::i18n::{span, Locale};
use crate::state::lesson::scenario::{lang, Scenario};
use crate::state::teaching::context::{use_teaching, Handout, Request};
use crate::state::teaching::slides::{notes, slides, Slide, SlideKind};
use crate::state::teaching::track::Item;
use crate::ui::focus;
use crate::ui::panel::prose;

/// Returns the times of a lesson's diagrams: each question, and the last slide.
pub fn diagram_times(program: &Program) -> Vec<Ms> {
    let slides = slides(program, true);
    let questions = slides.iter().filter(|slide| matches!(slide.kind, SlideKind::Question(_)));
    let mut times: Vec<Ms> = questions.chain(slides.last()).map(|slide| slide.at_ms).collect();
    times.dedup();
    times
}

#[derive(PartialEq, Properties)]
pub struct Props {
    pub handout: Handout,
    pub locale: Locale,
}

/// The handout with its toolbar. It covers the page, and is all that gets printed.
#[component]
pub fn HandoutPage(Props { handout, locale }: &Props) -> Html {
    let (teaching, locale, track) = (use_teaching(), *locale, &handout.course.track);
    let text = HandoutText(locale);
    let (answers, with_notes) = (use_state(|| false), use_state(|| false));
    use_page(teaching.on(Request::CloseHandout));
    let option = |label: &'static str, state: &UseStateHandle<bool>| {
        let own = state.clone();
        html! { <label><input type="checkbox" checked={**state} onchange={move |_| own.set(!*own)} />{ label }</label> }
    };
    let print = |_: MouseEvent| {
        // If printing is unavailable, the browser's own menu still prints this page.
        let _ = web_sys::window().map(|window| window.print());
    };
    let lesson = |(index, item)| {
        let scenario = handout.course.scenario(index)?;
        let (answers, with_notes) = (*answers, *with_notes);
        Some(Lesson { handout, index, item, scenario, locale, answers, with_notes }.render())
    };
    let start = |index| {
        let minutes = track.start_minutes(index);
        format!("{}:{:02}", minutes / 60, minutes % 60)
    };
    let is_drawn = handout.diagrams.is_some();
    html! {
        <div class="handout-page" role="dialog" aria-label={text.title()} tabindex="-1" aria-busy={(!is_drawn).to_string()}>
            <div class="handout-tools">
                { option(text.answers(), &answers) }
                { option(text.notes(), &with_notes) }
                <span class="muted" role="status">{ (!is_drawn).then(|| text.drawing()) }</span>
                <button class="button primary" disabled={!is_drawn} onclick={print}>{ text.print() }</button>
                <button class="button" onclick={teaching.on(Request::CloseHandout)}>{ TrackText(locale).close() }</button>
            </div>
            <article class="handout">
                <h1>{ track.title(locale) }</h1>
                <table>
                    <thead><tr><th>{ text.start() }</th><th>{ ResultsText(locale).lesson() }</th><th>{ text.minutes() }</th></tr></thead>
                    <tbody>
                        { for track.items.iter().enumerate().map(|(index, item)| html! {
                            <tr><td>{ start(index) }</td><td>{ item.content.title(locale) }</td><td>{ item.planned_minutes() }</td></tr>
                        }) }
                    </tbody>
                </table>
                { for track.lessons().filter_map(lesson) }
            </article>
        </div>
    }
}

/// Marks the root element for the print style sheet, takes the focus, and closes on Escape.
#[hook]
fn use_page(close: Callback<()>) {
    use_effect_with((), move |()| {
        let document = web_sys::window().and_then(|window| window.document());
        let root = document.as_ref().and_then(|document| document.document_element());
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

/// One lesson of the handout.
struct Lesson<'a> {
    handout: &'a Handout,
    index: usize,
    item: &'a Item,
    scenario: &'a Scenario,
    locale: Locale,
    answers: bool,
    with_notes: bool,
}

impl Lesson<'_> {
    fn render(&self) -> Html {
        let (program, text) = (&self.scenario.program, HandoutText(self.locale));
        let slides = slides(program, true);
        // Steps after a question, the summary and the advice would give away its answer.
        let first_question = slides.iter().position(|s| matches!(s.kind, SlideKind::Question(_)));
        let hidden_from = first_question.filter(|_| !self.answers);
        let is_shown = |(index, slide): &(usize, &Slide)| {
            !matches!(slide.kind, SlideKind::Step(_))
                || hidden_from.is_none_or(|from| *index < from)
        };
        let (goals, run): (Vec<&Slide>, Vec<&Slide>) = slides
            .iter()
            .enumerate()
            .filter(is_shown)
            .map(|(_, slide)| slide)
            .partition(|slide| slide.kind == SlideKind::Goals);
        let end_ms = slides.last().map_or(0, |slide| slide.at_ms);
        let has_own_end = program.asks.iter().all(|ask| ask.at_ms != end_ms);
        let annotations = self.scenario.annotations();
        html! {
            <section key={self.index} class="handout-lesson">
                <h2>{ self.item.content.title(self.locale) }</h2>
                { self.paragraph("handout-lead", &program.framing.question) }
                { for run.into_iter().map(|slide| self.slide(*slide)) }
                if hidden_from.is_none() {
                    if has_own_end { { self.diagram(end_ms) } }
                    if !program.about.en.is_empty() {
                        <h3>{ text.takeaway() }</h3>
                        { self.paragraph("", &program.about) }
                    }
                    if !annotations.practice.is_empty() {
                        <h3>{ text.practice() }</h3>
                        { for annotations.practice.iter().map(|advice| self.paragraph("", advice)) }
                    }
                    if !annotations.code.is_empty() { <pre>{ &annotations.code }</pre> }
                }
                { for goals.into_iter().map(|slide| self.slide(*slide)) }
            </section>
        }
    }

    fn text(&self, text: &Text) -> Html {
        prose(text.get(lang(self.locale)))
    }

    fn paragraph(&self, class: &'static str, text: &Text) -> Html {
        html! { if !text.en.is_empty() { <p {class}>{ self.text(text) }</p> } }
    }

    fn slide(&self, slide: Slide) -> Html {
        let (program, text) = (&self.scenario.program, PresenterText(self.locale));
        let content = match slide.kind {
            SlideKind::Intro | SlideKind::Answer(_) | SlideKind::Outcome => return Html::default(),
            SlideKind::Step(index) => html! {
                <p class="handout-step"><b>{ index + 1 }</b><span>{ self.text(&program.beats[index].text) }</span></p>
            },
            SlideKind::Question(index) => html! {<>
                { self.diagram(slide.at_ms) }
                <div class="handout-question">
                    <h3>{ text.question() }</h3>
                    { self.paragraph("", &program.asks[index].question) }
                    <ul>
                        { for program.asks[index].choices.iter().map(|choice| {
                            let is_marked = self.answers && choice.right;
                            html! {
                                <li class={classes!(is_marked.then_some("is-correct"))}>
                                    { self.text(&choice.text) }
                                    if is_marked { <i>{ format!(" ({})", HandoutText(self.locale).correct()) }</i> }
                                </li>
                            }
                        }) }
                    </ul>
                </div>
            </>},
            SlideKind::Goals => html! {<>
                <h3>{ text.exercise() }</h3>
                <p>{ text.exercise_how() }</p>
                { for program.goals.iter().map(|goal| html! {<>
                    { self.paragraph("", &goal.text) }
                    if let Some(hint) = goal.hints.last().filter(|_| self.answers) {
                        <p><b>{ text.solution() }</b>{ " " }{ self.text(hint) }</p>
                    }
                </>}) }
            </>},
        };
        let notes =
            notes(slide.kind, program, Some(self.item)).into_iter().filter(|_| self.with_notes);
        html! {<>{ content }{ for notes.map(|note| self.paragraph("handout-note", note)) }</>}
    }

    fn diagram(&self, at_ms: Ms) -> Html {
        let svg = self.handout.diagrams.as_ref().and_then(|all| all.get(&(self.index, at_ms)));
        html! {
            <figure>
                // The export's writer has escaped all text in this markup.
                { svg.cloned().map(Html::from_html_unchecked) }
                <figcaption>{ HandoutText(self.locale).diagram_at(&span(at_ms)) }</figcaption>
            </figure>
        }
    }
}
