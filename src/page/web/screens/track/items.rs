//! A track's title and items, with the learner's progress.

use crate::lesson::result_store;
use std::rc::Rc;

use yew::prelude::*;

use super::results::summary_line;
use crate::app::teaching::context::{Purpose, Request};
use crate::i18n::Locale;
use crate::i18n::picker::PickerText;
use crate::i18n::tracks::TrackText;
use crate::lesson::results::Status;
use crate::lesson::solved::SolvedExercises;
use crate::teaching::track::{Item, Track};
use crate::web::context::{Teaching, use_teaching};
use crate::web::widgets::icon::{Icon, sized};
use crate::web::widgets::storage::use_stored;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub track: Rc<Track>,
    /// Whether its address opened it, as a participant's does. It then lists only what they can do.
    pub is_linked: bool,
    pub locale: Locale,
}

pub(super) fn loading(
    track: &Rc<Track>,
    purpose: Purpose,
    teaching: &Teaching,
) -> Callback<MouseEvent> {
    let track = Rc::clone(track);
    teaching.send.reform(move |_| Request::Load((*track).clone(), purpose))
}

#[component]
pub(super) fn Items(Props { track, is_linked, locale }: &Props) -> Html {
    let teaching = use_teaching();
    let locale = *locale;
    let text = TrackText(locale);
    let picker = PickerText(locale);
    let results = use_stored("", result_store::results);
    let solved = use_stored("", SolvedExercises::load);

    let load = |purpose| loading(track, purpose, &teaching);
    let current = teaching.course.as_ref().filter(|(course, _)| course.track == **track);
    let row = |(index, item): (usize, &Item)| {
        let minutes = html! { <span class="small muted picker-time">{ picker.minutes(item.planned_minutes() as usize) }</span> };
        let title = html! { <span class="picker-text">{ track.item_title(index, locale) }</span> };
        if let Some(challenge) = item.challenge() {
            let is_solved = challenge.result_id().is_some_and(|id| solved.contains(&id));
            return html! {
                <li>
                    <button class="picker-item" onclick={teaching.on(Request::OpenTrackChallenge(Rc::clone(challenge), track.challenge_number(index)))}>
                        <span class={classes!("picker-mark", is_solved.then_some("is-done"))} aria-hidden="true">{ sized(Icon::Check, 10) }</span>
                        { title }<span class="visually-hidden">{ is_solved.then(|| picker.done()) }</span>{ minutes }
                    </button>
                </li>
            };
        }
        let Some(id) = item.content.result_id() else {
            if *is_linked {
                return Html::default();
            }
            return html! {
                <li><button class="picker-item track-break" title={text.present_from_here()} onclick={load(Purpose::Present(index))}>{ title }{ minutes }</button></li>
            };
        };
        let (mark, status) = match results.of(&id).map(|result| result.status) {
            Some(Status::Completed) => ("is-done", picker.done()),
            Some(Status::Started) => ("is-begun", picker.begun()),
            None => ("", ""),
        };
        let is_current = current.is_some_and(|(_, current)| *current == index);
        html! {
            <li>
                <button class="picker-item" aria-current={is_current.then_some("true")} onclick={load(Purpose::Study(index))}>
                    <span class={classes!("picker-mark", mark)} aria-hidden="true">{ sized(Icon::Check, 10) }</span>
                    { title }<span class="visually-hidden">{ status }</span>{ minutes }
                </button>
            </li>
        }
    };
    let ids: Vec<String> = track.items.iter().filter_map(|item| item.content.result_id()).collect();

    let status = match () {
        () if teaching.is_loading => text.loading().to_owned(),
        () if ids.is_empty() => text.empty().to_owned(),
        () => summary_line(results.summary(&ids), locale),
    };
    html! {<>
        if !is_linked || !track.title.en.is_empty() { <h3>{ track.title(locale) }</h3> }
        <p class="small muted" role="status">{ status }</p>
        <ol class="track-items">{ for track.items.iter().enumerate().map(row) }</ol>
    </>}
}
