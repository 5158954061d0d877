//! A track's lessons with the learner's progress, and the ways to use and share the track.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::results::summary_line;
use crate::i18n::picker::PickerText;
use crate::i18n::tracks::TrackText;
use crate::i18n::Locale;
use crate::platform::clipboard::copy_then;
use crate::state::lesson::solved::SolvedExercises;
use crate::state::teaching::context::{use_teaching, Purpose, Request};
use crate::state::teaching::results::Status;
use crate::state::teaching::store;
use crate::state::teaching::track::{link, Content, Item, Track};
use crate::ui::download::save;
use crate::ui::export::file_stem;
use crate::ui::focus;
use crate::ui::icon::{icon, sized, Icon};
use crate::ui::presenter::{lacks_address, web_address, AddressButton, WorkshopText};
use crate::ui::storage::use_stored;

/// Length from which a link may not survive being sent, in characters.
const LONG_LINK: usize = 4_000;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub track: Rc<Track>,
    pub is_built_in: bool,
    /// Whether its address opened it, as a participant's does. It then lists only what they can do.
    pub is_linked: bool,
    pub locale: Locale,
    pub onedit: Callback<()>,
}

/// Returns the link to a track: on the participants' copy if that is known, or else on this page.
fn address(track: &Track) -> Option<String> {
    let page = web_address().or_else(|| web_sys::window()?.location().href().ok())?;
    let value = js_sys::encode_uri_component(&link::value(track));
    Some(format!("{}#track={value}", page.split('#').next()?))
}

#[component]
pub fn Details(Props { track, is_built_in, is_linked, locale, onedit }: &Props) -> Html {
    let (teaching, locale) = (use_teaching(), *locale);
    let (text, picker) = (TrackText(locale), PickerText(locale));
    let (results, shared) = (use_stored("", store::results), use_state(|| None::<String>));
    let solved = use_stored("", SolvedExercises::load);
    {
        // Another tab may change the track, which outdates its link.
        let shared = shared.setter();
        use_effect_with((Rc::clone(track), web_address()), move |_| shared.set(None));
    }
    let load = |purpose| {
        let track = Rc::clone(track);
        teaching.send.reform(move |_: MouseEvent| Request::Load((*track).clone(), purpose))
    };
    let share = {
        let (track, shared) = (Rc::clone(track), shared.setter());
        move |_: MouseEvent| {
            // The link is also shown, because the clipboard may be unavailable.
            shared.set(address(&track).inspect(|address| copy_then(address, drop)));
            focus::when_drawn(".track-link input");
        }
    };
    let download = {
        let track = Rc::clone(track);
        move |_: MouseEvent| {
            save(&format!("{}.track", file_stem(track.title(locale), "lockstep")), &track.print());
        }
    };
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
    let is_empty = track.items.iter().all(|item| item.content == Content::Break);
    let status = match () {
        () if teaching.is_loading => text.loading().to_owned(),
        () if ids.is_empty() => text.empty().to_owned(),
        () => summary_line(results.summary(&ids), locale),
    };
    html! {
        <section class="track-details has-tools">
            <h3>{ track.title(locale) }</h3>
            <p class="small muted" role="status">{ status }</p>
            <ol class="track-items">{ for track.items.iter().enumerate().map(row) }</ol>
            <div class="track-tools">
                <div class="teaching-actions">
                    <button class={classes!("button", "track-present", (!is_linked).then_some("primary"))} disabled={is_empty} onclick={load(Purpose::Present(0))}>{ icon(Icon::Present) }{ text.present() }</button>
                    <button class="button" disabled={is_empty} onclick={load(Purpose::Handout)}>{ text.handout() }</button>
                    <button class="button" onclick={share}>{ text.share() }</button>
                    <button class="button" onclick={download}>{ text.save_file() }</button>
                    <button class="button" onclick={onedit.reform(|_| ())}>{ if *is_built_in { text.duplicate() } else { text.edit() } }</button>
                    if lacks_address(track) || web_address().is_none() { <AddressButton {locale} /> }
                    if current.is_some() {
                        <button class="button" onclick={teaching.on(Request::LeaveTrack)}>{ text.leave() }</button>
                    }
                </div>
                if let Some(address) = &*shared {
                    <label class="track-link small">
                        { text.link() }
                        <input readonly=true value={address.clone()} onfocus={|event: FocusEvent| event.target_unchecked_into::<HtmlInputElement>().select()} />
                    </label>
                    if web_address().is_none() { <p class="small muted">{ WorkshopText(locale).local_link() }</p> }
                    if address.len() > LONG_LINK { <p class="small muted">{ text.long_link() }</p> }
                }
            </div>
        </section>
    }
}
