//! The welcome banner: what Lockstep is, and three ways to go on.

use yew::prelude::*;

use crate::i18n::welcome::WelcomeText;
use crate::state::focus_view::{use_focus_view, Request};
use crate::state::frame::Frame;
use crate::state::lesson::catalogue::FIRST_CORE_LESSON;
use crate::state::msg::Msg;
use crate::ui::course::TeachButton;

/// Renders the banner, or an empty placeholder outside the welcome scene.
pub fn welcome(frame: &Frame, on: &Callback<Msg>) -> Html {
    if !frame.is_welcome() {
        return html! { <section key="welcome" hidden=true></section> };
    }
    let text = WelcomeText(frame.locale);
    let learn = on.reform(|_: MouseEvent| Msg::OpenScenario(FIRST_CORE_LESSON.into()));
    let label = |name: &'static str, note: &'static str| {
        html! { <><b>{ name }</b>{ " " }<span>{ note }</span></> }
    };
    html! {
        <section key="welcome" class="welcome" aria-label={text.label()}>
            <h1>{ text.what() }</h1>
            <div class="welcome-ways">
                <button class="button welcome-way primary" onclick={learn}>{ label(text.learn(), text.learn_note()) }</button>
                <PlaygroundButton>{ label(text.playground(), text.playground_note()) }</PlaygroundButton>
                <TeachButton class="button welcome-way">{ label(text.teach(), text.teach_note()) }</TeachButton>
            </div>
        </section>
    }
}

#[component]
fn PlaygroundButton(props: &html::ChildrenProps) -> Html {
    let onclick = use_focus_view().on(Request::OpenPlayground);
    html! { <button class="button welcome-way" {onclick}>{ props.children.clone() }</button> }
}
