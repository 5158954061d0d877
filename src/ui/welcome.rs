//! The welcome banner: what Lockstep is, and three ways to go on.

use yew::prelude::*;

use crate::i18n::welcome::WelcomeText;
use crate::state::frame::Frame;
use crate::state::lesson::catalogue;
use crate::state::msg::Msg;

/// Renders the banner, or an empty placeholder outside the welcome scene.
pub fn welcome(frame: &Frame, on: &Callback<Msg>) -> Html {
    if !frame.is_welcome() {
        return html! { <section key="welcome" hidden=true></section> };
    }
    let text = WelcomeText(frame.locale);
    let first = catalogue::all().next().map(|first| Msg::OpenScenario(first.lesson.id.into()));
    let way = |name: &'static str, note: &'static str, is_primary: bool, messages: Vec<Msg>| {
        let on = on.clone();
        let onclick = move |_: MouseEvent| messages.iter().cloned().for_each(|msg| on.emit(msg));
        html! {
            <button class={classes!("button", "welcome-way", is_primary.then_some("primary"))} {onclick}>
                <b>{ name }</b>{ " " }<span>{ note }</span>
            </button>
        }
    };
    html! {
        <section key="welcome" class="welcome" aria-label={text.label()}>
            <h1>{ text.what() }</h1>
            <div class="welcome-ways">
                { way(text.learn(), text.learn_note(), true, first.iter().cloned().collect()) }
                { way(text.playground(), text.playground_note(), false, vec![Msg::New]) }
                { way(text.teach(), text.teach_note(), false, first.into_iter().chain([Msg::Present(true)]).collect()) }
            </div>
        </section>
    }
}
