//! The fields of one step: its question, its caption and its notes.

use yew::prelude::*;

use super::FormText;
use super::form::{Form, value};
use crate::diagram::layout::width;
use crate::i18n::clock;
use crate::teaching::draft::{Answer, Prose, Quiz, Step};
use crate::web::widgets::focus;

/// More answers do not fit on a slide.
const MAX_ANSWERS: usize = 4;

/// The total length of the lines that a slide has for a caption, in em.
const SLIDE_CAPTION_EM: f64 = 135.0;

impl Form {
    fn on_step<E: 'static>(
        &self,
        index: usize,
        change: impl Fn(&mut Step, E) + Clone + 'static,
    ) -> Callback<E> {
        self.on(move |state, event| {
            if let Some(step) = state.draft.steps.get_mut(index) {
                change(step, event);
                step.is_edited = true;
                state.selected = index;
            }
        })
    }

    fn on_quiz<E: 'static>(
        &self,
        index: usize,
        change: impl Fn(&mut Quiz, E) + Clone + 'static,
    ) -> Callback<E> {
        self.on_step(index, move |step, event| {
            if let Some(quiz) = &mut step.quiz {
                change(quiz, event);
            }
        })
    }
}

pub(super) fn step_fields(form: &Form, index: usize, is_selected: bool) -> Html {
    let locale = form.locale;
    let text = FormText(locale);
    let step = &form.state.draft.steps[index];

    let select = form.on(move |state, _| state.selected = index);
    let set_caption =
        form.on_step(index, move |step, event| step.caption.set(locale, value(&event)));
    let add_question = form.on_step(index, |step, _| {
        focus::when_drawn(".is-selected > .lesson-quiz input");
        step.quiz = Some(Quiz::new());
    });
    let add_note = form.on_step(index, |step, _| {
        focus::when_drawn(".is-selected > label > textarea");
        step.notes.push(Prose::default());
    });
    let at_ms = step.at_ms;
    let delete = form.on(move |state, _| {
        state.deleted.extend(state.draft.steps.extract_if(.., |step| step.at_ms == at_ms));
        focus::when_drawn(".lesson-fields .is-selected, .lesson-restore");
    });
    let note = |(nth, note): (usize, &Prose)| {
        let oninput =
            form.on_step(index, move |step, event| step.notes[nth].set(locale, value(&event)));
        html! { <label>{ text.note() }<textarea rows="2" value={note.get(locale).to_owned()} {oninput} /></label> }
    };

    html! {
        <li key={at_ms} class={classes!(is_selected.then_some("is-selected"))} aria-label={text.step(index + 1)} tabindex="-1" onfocusin={select}>
            <div class="lesson-step-head">
                <h3>{ text.step(index + 1) }{ " " }<span class="muted">{ clock(at_ms) }</span></h3>
                if step.quiz.is_none() { <button class="button quiet small" onclick={add_question}>{ text.add_question() }</button> }
                if step.notes.is_empty() { <button class="button quiet small" onclick={add_note}>{ text.add_note() }</button> }
                <button class="button quiet small" onclick={delete}>{ text.delete() }</button>
            </div>
            if let Some(quiz) = &step.quiz { { quiz_fields(form, index, quiz) } }
            <textarea rows="2" aria-label={text.caption()} value={step.caption.get(locale).to_owned()} oninput={set_caption} />
            if width(step.caption.get(locale), 1.0) > SLIDE_CAPTION_EM { <p class="teaching-error" role="status">{ text.long_caption() }</p> }
            <>{ for step.notes.iter().enumerate().map(note) }</>
            { form.error(Some(index)) }
        </li>
    }
}

fn quiz_fields(form: &Form, index: usize, quiz: &Quiz) -> Html {
    let locale = form.locale;
    let text = FormText(locale);

    let set_question =
        form.on_quiz(index, move |quiz, event| quiz.question.set(locale, value(&event)));
    let add_answer = form.on_quiz(index, |quiz, _| {
        focus::when_drawn(".is-selected .lesson-answer:last-child > input");
        quiz.answers.push(Answer::default());
    });
    let remove = form.on_step(index, |step, _| {
        focus::when_drawn(".lesson-fields .is-selected textarea");
        step.quiz = None;
    });
    let answer = |(nth, answer): (usize, &Answer)| {
        let oninput = form
            .on_quiz(index, move |quiz, event| quiz.answers[nth].text.set(locale, value(&event)));
        let onchange = form.on_quiz(index, move |quiz, _| {
            for (other, answer) in quiz.answers.iter_mut().enumerate() {
                answer.is_correct = other == nth;
            }
        });
        html! {
            <div class="lesson-answer">
                <input aria-label={text.answer(nth + 1)} placeholder={text.answer(nth + 1)} value={answer.text.get(locale).to_owned()} {oninput} />
                <label><input type="radio" name={format!("correct-{}", form.state.draft.steps[index].at_ms)} checked={answer.is_correct} {onchange} />{ text.correct() }</label>
            </div>
        }
    };

    html! {
        <div class="lesson-quiz">
            <label>{ text.question() }<input value={quiz.question.get(locale).to_owned()} oninput={set_question} /></label>
            <div>{ for quiz.answers.iter().enumerate().map(answer) }</div>
            <div>
                if quiz.answers.len() < MAX_ANSWERS { <button class="button quiet small" onclick={add_answer}>{ text.add_answer() }</button> }
                <button class="button quiet small" onclick={remove}>{ text.remove_question() }</button>
            </div>
        </div>
    }
}
