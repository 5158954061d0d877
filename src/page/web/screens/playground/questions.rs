//! "What if…?": the list of ready questions, and the bar that names the one being played.

use yew::prelude::*;

use crate::app::frame::Frame;
use crate::app::playground::context::Request;
use crate::i18n::Locale;
use crate::i18n::focus_view::FocusText;
use crate::lesson::scenario::lang;
use crate::playground::{ControlText, Question, is_shop};
use crate::web::context::use_playground;
use crate::web::screens::course::Challenges;
use crate::web::widgets::dialog::{on_cancel, use_dialog};
use crate::web::widgets::icon::{Icon, icon};

#[component]
pub(super) fn QuestionsButton() -> Html {
    let locale = use_context::<Locale>().unwrap_or_default();
    let text = ControlText(locale);
    let close = FocusText(locale).close();

    let playground = use_playground().unwrap_or_default();
    let is_open = use_state_eq(|| false);
    let dialog = use_dialog(*is_open);
    let set_open = {
        let is_open = is_open.setter();
        Callback::from(move |to| is_open.set(to))
    };
    let ask = {
        let set_open = set_open.clone();
        playground.send.reform(move |question| {
            set_open.emit(false);
            Request::Ask(question)
        })
    };

    let open = {
        let set_open = set_open.clone();
        playground.send.reform(move |_| {
            set_open.emit(true);
            Request::ListQuestions
        })
    };

    let subjects = Question::all().chunk_by(|one, other| one.subject() == other.subject());
    let subject = |questions: &[Question]| {
        html! {
            <section>
                <h3>{ text.subject(questions[0].subject()) }</h3>
                <ul>{ for questions.iter().map(|question| entry(*question, playground.shop_questions.contains(question), locale, &ask)) }</ul>
            </section>
        }
    };

    // The page's shortcuts do not apply in the dialog.
    let onkeydown = |event: KeyboardEvent| event.stop_propagation();
    html! {<>
        <button class="button what-if" aria-haspopup="dialog" onclick={open}>{ icon(Icon::Branch) }{ text.what_if() }</button>
        <dialog class="legend-dialog playground-questions" ref={dialog} aria-label={text.what_if()} oncancel={on_cancel(set_open.reform(|()| false))} {onkeydown}>
            if *is_open {
                <div class="playground-questions-title">
                    <h2>{ text.what_if() }</h2>
                    <button class="icon-button" aria-label={close} title={close} onclick={set_open.reform(|_| false)}>{ icon(Icon::Cross) }</button>
                </div>
                <p>{ text.questions_hint() }</p>
                <div class="playground-subjects">{ for subjects.map(subject) }</div>
                <div class="playground-challenges"><Challenges {locale} onopen={set_open.reform(|()| false)} /></div>
            }
        </dialog>
    </>}
}

fn entry(question: Question, opens_shop: bool, locale: Locale, ask: &Callback<Question>) -> Html {
    // Following the link would start a new visit, without the present run to undo to.
    let ask = ask.clone();
    let onclick = move |event: MouseEvent| {
        if !(event.ctrl_key() || event.meta_key() || event.shift_key()) {
            event.prevent_default();
            ask.emit(question);
        }
    };

    html! {
        <li>
            <a href={question.fragment()} {onclick}>
                <span>{ question.title(locale) }</span>
                <>if opens_shop { <small>{ ControlText(locale).opens_shop() }</small> }</>
                if let Some(clients) = question.clients() { <small>{ clients }</small> }
                { icon(Icon::Right) }
            </a>
        </li>
    }
}

pub(super) fn question_bar(frame: &Frame) -> Option<Html> {
    let question = frame.scenario.program.framing.question.get(lang(frame.locale));
    let source = &frame.scenario.text;
    if question.is_empty() || !is_shop(source) && Question::of_source(source).is_none() {
        return None;
    }

    Some(html! {
        <section class="playground-question" aria-label={ControlText(frame.locale).what_if()} data-testid="question">
            { icon(Icon::Branch) }<p>{ question }</p>
        </section>
    })
}
