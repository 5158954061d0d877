//! "Add a step here": the button and the form that turn a playground run into a lesson.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::i18n::tracks::AddStepText;
use crate::i18n::{clock, Locale};
use crate::state::frame::Frame;
use crate::state::teaching::add_step::{add_step, needs_title, NewStep, StepError};
use crate::state::teaching::context::{use_teaching, Dialog, Request};
use crate::ui::focus;
use crate::ui::icon::{icon, Icon};

#[derive(PartialEq, Properties)]
pub(crate) struct ButtonProps {
    pub locale: Locale,
}

#[component]
pub(crate) fn AddStepButton(ButtonProps { locale }: &ButtonProps) -> Html {
    let onclick = use_teaching().send.reform(|_: MouseEvent| {
        focus::when_drawn(".add-step-form textarea");
        Request::Show(Some(Dialog::AddStep))
    });
    html! { <button class="button add-step" aria-haspopup="dialog" {onclick}>{ icon(Icon::Plus) }{ AddStepText(*locale).title() }</button> }
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub frame: Rc<Frame>,
}

#[component]
pub(super) fn AddStepForm(Props { frame }: &Props) -> Html {
    let (send, text, program) =
        (use_teaching().send, AddStepText(frame.locale), &frame.scenario.program);
    let (caption, note, title) = (use_node_ref(), use_node_ref(), use_node_ref());
    let is_occupied = program.beats.iter().any(|beat| beat.at_ms == frame.now_ms);
    let error = use_state(|| is_occupied.then_some(StepError::Occupied));
    let has_title_field = *use_memo((), |()| needs_title(program));
    let onsubmit = {
        let (frame, error) = (Rc::clone(frame), error.setter());
        let fields = [&caption, &note, &title].map(NodeRef::clone);
        move |event: SubmitEvent| {
            event.prevent_default();
            // A `textarea` has the same `value` property.
            let value =
                |field: &NodeRef| field.cast::<HtmlInputElement>().map(|field| field.value());
            let [caption, note, title] = fields.each_ref().map(|f| value(f).unwrap_or_default());
            match add_step(frame.text(), frame.now_ms, &NewStep { caption, note, title }) {
                Ok((source, at_ms)) => {
                    focus::when_drawn(".add-step");
                    send.emit(Request::AddStep(source.into(), at_ms));
                }
                Err(reason) => error.set(Some(reason)),
            }
        }
    };
    let error = error.map(|error| match error {
        StepError::NoCaption => text.no_caption(),
        StepError::Occupied => text.occupied(),
        StepError::TitleTaken => text.title_taken(),
        StepError::Comment => text.comment(),
        StepError::TooLong => text.too_long(),
    });
    html! {
        <form class="add-step-form" {onsubmit}>
            <p>{ text.about(&clock(frame.now_ms)) }</p>
            <label class="small">{ text.caption() }<textarea ref={caption} rows="3" /></label>
            <label class="small">{ text.note() }<textarea ref={note} rows="2" /></label>
            if has_title_field { <label class="small">{ text.lesson_title() }<input ref={title} /></label> }
            <div class="teaching-actions"><button class="button primary">{ text.add() }</button></div>
            <p class="teaching-error" role="alert">{ error }</p>
        </form>
    }
}
