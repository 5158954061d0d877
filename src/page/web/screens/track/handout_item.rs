//! A lesson, a challenge or a text slide in the handout.

use lockstep_scenario::{Program, Text};
use yew::prelude::*;

use crate::base::comments;
use crate::i18n::tracks::HandoutText;
use crate::i18n::{Locale, span};
use crate::lesson::choices::{reason, shown_choices};
use crate::lesson::scenario::{Scenario, lang};
use crate::lesson::slides::{Ending, Slide, SlideKind, slides, slides_with};
use crate::playground::Challenge;
use crate::teaching::notes::notes;
use crate::teaching::track::{Content, Item, NoteTarget, TextSlide};
use crate::web::screens::presenter::controls_text::PresenterText;
use crate::web::screens::presenter::{Still, challenge_address, readable, slide_address, switched};
use crate::web::screens::track::handout::Handout;
use crate::web::screens::workbench::panel::prose;

/// Returns the slides that are printed with their diagram: each question, and the last step.
pub(crate) fn illustrated(program: &Program) -> Vec<Slide> {
    let slides = slides(program, true);
    let questions = slides.iter().filter(|slide| matches!(slide.kind, SlideKind::Question(_)));
    let last = slides.iter().rfind(|slide| !slide.kind.is_closing());
    let mut all: Vec<Slide> = questions.chain(last).copied().collect();
    all.dedup_by_key(|slide| slide.at_ms);
    all
}

pub(super) struct Section<'a> {
    pub handout: &'a Handout,
    pub index: usize,
    pub item: &'a Item,
    pub locale: Locale,
    /// The address at which the participants open Lockstep.
    pub address: Option<&'a str>,
    pub answers: bool,
    pub with_notes: bool,
}

impl Section<'_> {
    /// Renders the item, unless it is a break.
    pub(super) fn render(&self) -> Option<Html> {
        let (class, content) = match &self.item.content {
            Content::Slide(slide) => ("handout-slide", self.text_slide(slide)),
            Content::Challenge(challenge) => ("handout-slide", self.challenge(challenge)),
            _ => ("handout-lesson", self.lesson(self.handout.course.scenario(self.index)?)),
        };
        Some(html! { <section key={self.index} {class}>{ content }</section> })
    }

    fn text_slide(&self, slide: &TextSlide) -> Html {
        // A slide after a question may sum up its answer.
        let is_hidden = !self.answers && self.handout.has_question_before(self.index);
        let lines = slide.lines.iter().filter(|_| !is_hidden || slide.address.is_some());
        html! {<>
            if !slide.heading.en.is_empty() { <h2>{ self.text(&slide.heading) }</h2> }
            { for lines.map(|line| self.paragraph("", line)) }
            if let Some(address) = slide_address(slide, &self.handout.course.track, self.locale) { <p class="handout-address">{ readable(&address) }</p> }
            { self.notes(self.item.notes_for(NoteTarget::Slide).collect()) }
        </>}
    }

    fn challenge(&self, challenge: &Challenge) -> Html {
        let track = &self.handout.course.track;
        let text = PresenterText(self.locale);
        let answer = |heading: &str, answer: Option<&Text>| {
            let answer = answer.filter(|answer| self.answers && !answer.en.is_empty())?;
            Some(html! { <><h3>{ heading }</h3>{ self.paragraph("", answer) }</> })
        };
        html! {<>
            <h2>{ track.item_title(self.index, self.locale) }</h2>
            { self.paragraph("", &challenge.goal) }
            if let Some(address) = challenge_address(track, self.index, self.locale) { <p class="handout-address">{ readable(&address) }</p> }
            { answer(text.solution(), challenge.hints.last()) }
            { answer(text.takeaway(), Some(&challenge.takeaway)) }
            { self.notes(self.item.notes_for(NoteTarget::Slide).collect()) }
        </>}
    }

    fn lesson(&self, scenario: &Scenario) -> Html {
        let program = &scenario.program;
        // Steps and diagrams after a question, the fix and the takeaway would give away its answer.
        let is_revealed = self.answers || program.asks.is_empty();
        let ending = self.handout.course.ending(self.index);
        let ending = Ending { fix: ending.fix && self.answers, takeaway: is_revealed, ..ending };
        let all = slides_with(program, true, ending);
        let is_question = |slide: &Slide| matches!(slide.kind, SlideKind::Question(_));
        let hidden_from = all.iter().position(is_question).filter(|_| !is_revealed);
        let illustrated = illustrated(program);
        // Each part ends with a diagram or a question, and is not split between pages.
        let mut parts = vec![vec![html! {<>
            <h2>{ self.item.content.title(self.locale) }</h2>
            { self.paragraph("handout-lead", &program.framing.question) }
        </>}]];
        for (index, slide) in all.iter().enumerate() {
            let is_run = matches!(slide.kind, SlideKind::Step(_) | SlideKind::Outcome);
            let is_hidden = hidden_from.is_some_and(|from| index > from);
            if is_run && is_hidden {
                continue;
            }
            let is_drawn = illustrated.contains(slide) && !is_hidden;
            let diagram = is_drawn.then(|| self.diagram(*slide));
            let (ends_part, content) =
                (is_drawn || is_question(slide), self.slide(scenario, slide.kind));
            if let Some(part) = parts.last_mut() {
                part.push(match is_question(slide) {
                    true => html! { <>{ diagram }{ content }</> },
                    false => html! { <>{ content }{ diagram }</> },
                });
            }
            parts.extend(ends_part.then(Vec::new));
        }
        parts
            .into_iter()
            .map(|part| html! { <div class="handout-part">{ for part }</div> })
            .collect()
    }

    fn text(&self, text: &Text) -> Html {
        prose(text.get(lang(self.locale)))
    }

    fn paragraph(&self, class: &'static str, text: &Text) -> Html {
        html! { if !text.en.is_empty() { <p {class}>{ self.text(text) }</p> } }
    }

    fn notes(&self, notes: Vec<&Text>) -> Html {
        let shown = notes.into_iter().filter(|_| self.with_notes);
        shown.map(|note| self.paragraph("handout-note", note)).collect()
    }

    fn slide(&self, scenario: &Scenario, kind: SlideKind) -> Html {
        let (program, text) = (&scenario.program, PresenterText(self.locale));
        let content = match kind {
            SlideKind::Answer(_) => return Html::default(),
            SlideKind::Intro | SlideKind::Outcome => Html::default(),
            SlideKind::Step(index) => html! {
                <p class="handout-step"><b>{ index + 1 }</b><span>{ self.text(&program.steps[index].text) }</span></p>
            },
            SlideKind::Question(index) => html! {
                <div class="handout-question">
                    <h3>{ text.question() }</h3>
                    { self.paragraph("", &program.asks[index].question) }
                    <ul>
                        { for shown_choices(scenario, index).into_iter().map(|(answer, choice)| {
                            let is_marked = self.answers && choice.right;
                            html! {
                                <li class={classes!(is_marked.then_some("is-correct"))}>
                                    { self.text(&choice.text) }
                                    if is_marked { <i>{ format!(" ({})", HandoutText(self.locale).correct()) }</i> }
                                    if self.answers { <i>{ reason(scenario, index, answer, self.locale).map(|reason| format!(" — {reason}")) }</i> }
                                </li>
                            }
                        }) }
                    </ul>
                </div>
            },
            SlideKind::Goals => html! {<>
                <h3>{ text.exercise() }</h3>
                { for program.goals.iter().map(|goal| self.paragraph("", &goal.text)) }
                <p class="handout-address">{ self.exercise_how(scenario) }</p>
                if self.answers && self.handout.course.fix(self.index).is_none() { { self.solution(scenario) } }
            </>},
            SlideKind::Fix => self.solution(scenario),
            SlideKind::Takeaway => self.takeaway(scenario),
        };
        html! {<>{ content }{ self.notes(notes(kind, program, Some(self.item))) }</>}
    }

    /// Tells where to do the exercise. Only a built-in lesson has a link that can be typed.
    fn exercise_how(&self, scenario: &Scenario) -> String {
        let page = self.address.filter(|address| !address.contains('#') && !scenario.id.is_empty());
        match page {
            Some(page) => HandoutText(self.locale).try_at(&format!("{page}#s={}", scenario.id)),
            None => PresenterText(self.locale).exercise_how().to_owned(),
        }
    }

    fn solution(&self, scenario: &Scenario) -> Html {
        let presentation = scenario.presentation();
        let hints = scenario.program.goals.iter().filter_map(|goal| goal.hints.last());
        let edit: Vec<Html> = match presentation.control() {
            Some(control) => vec![html! { <p>{ prose(&switched(control, self.locale)) }</p> }],
            None => hints.map(|hint| self.paragraph("", hint)).collect(),
        };
        html! {
            if !edit.is_empty() {
                <h3>{ PresenterText(self.locale).solution() }</h3>
                { for edit }
                { presentation.solved().map(|solved| self.paragraph("", solved)) }
            }
        }
    }

    fn takeaway(&self, scenario: &Scenario) -> Html {
        let (text, annotations) = (HandoutText(self.locale), scenario.annotations());
        html! {<>
            if !scenario.program.about.en.is_empty() {
                <h3>{ text.takeaway() }</h3>
                { self.paragraph("", &scenario.program.about) }
            }
            if !annotations.practice.is_empty() {
                <h3>{ text.practice() }</h3>
                { for annotations.practice.iter().map(|advice| self.paragraph("", advice)) }
            }
            if !annotations.code.is_empty() { <pre>{ comments::translate(&annotations.code, self.locale) }</pre> }
        </>}
    }

    fn diagram(&self, slide: Slide) -> Html {
        let key = (self.index, slide.at_ms);
        let drawing = self.handout.diagrams.as_ref().and_then(|all| all.get(&key)).cloned();
        html! {
            <figure key={slide.at_ms}>
                if let Some(drawing) = drawing { <Still {drawing} /> }
                <figcaption>{ HandoutText(self.locale).diagram_at(&span(slide.at_ms)) }</figcaption>
            </figure>
        }
    }
}
