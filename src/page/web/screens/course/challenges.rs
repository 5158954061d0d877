//! The list of the built-in challenges, on the course page and in the playground.

use std::rc::Rc;

use yew::prelude::*;

use super::links::follow;
use crate::app::teaching::context::Request;
use crate::i18n::Locale;
use crate::i18n::live::ChallengeText;
use crate::lesson::scenario::lang;
use crate::lesson::solved::SolvedExercises;
use crate::playground::Challenge;
use crate::web::context::use_teaching;
use crate::web::widgets::focus;
use crate::web::widgets::icon::{Icon, sized};
use crate::web::widgets::storage::use_stored;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub locale: Locale,
    /// Called before a challenge opens.
    #[prop_or_default]
    pub onopen: Callback<()>,
    /// Ends the heading's line.
    #[prop_or_default]
    pub children: Html,
}

#[component]
pub(crate) fn Challenges(Props { locale, onopen, children }: &Props) -> Html {
    let (send, text) = (use_teaching().send, ChallengeText(*locale));
    let all = use_memo((), |()| Challenge::all().map(Rc::new).collect::<Vec<_>>());
    let solved = use_stored("", SolvedExercises::load);
    let is_solved =
        |challenge: &Rc<Challenge>| challenge.result_id().is_some_and(|id| solved.contains(&id));
    let card = |challenge: &Rc<Challenge>| {
        let (send, onopen, opened) = (send.clone(), onopen.clone(), Rc::clone(challenge));
        let onclick = follow(move || {
            onopen.emit(());
            send.emit(Request::OpenChallenge(Rc::clone(&opened)));
            focus::when_drawn("#task");
        });
        let is_solved = is_solved(challenge);
        html! {
            <li>
                <a class={classes!("course-lesson", "course-card", is_solved.then_some("is-done"))} href={challenge.fragment()} {onclick}>
                    <span class="course-number">{ challenge.number }</span>
                    <span class="course-text"><b>{ challenge.title.get(lang(*locale)) }</b></span>
                    <span class="course-status">if is_solved { <span role="img" aria-label={text.solved()} title={text.solved()}>{ sized(Icon::Check, 18) }</span> }</span>
                </a>
            </li>
        }
    };
    html! {
        <section aria-labelledby="challenges">
            <div class="course-heading">
                <h2 id="challenges">{ text.challenges() }</h2>
                <p>{ text.note() }</p>
                <b>{ text.solved_of(all.iter().filter(|challenge| is_solved(challenge)).count(), all.len()) }</b>
                { children.clone() }
            </div>
            <ol class="course-challenges">{ for all.iter().map(card) }</ol>
        </section>
    }
}
