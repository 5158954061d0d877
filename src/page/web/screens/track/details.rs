//! A track's items, and the ways to use and share the track.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::items::{Items, loading};
use super::participants::{HostedFile, ParticipantsText};
use crate::app::teaching::context::{Purpose, Request};
use crate::i18n::Locale;
use crate::i18n::tracks::TrackText;
use crate::teaching::track::{Content, Track, link};
use crate::web::context::use_teaching;
use crate::web::platform::clipboard::copy_then;
use crate::web::screens::export::file_stem;
use crate::web::screens::presenter::{
    AddressButton, WorkshopText, lacks_address, track_link, web_address,
};
use crate::web::widgets::download::save;
use crate::web::widgets::focus;
use crate::web::widgets::icon::{Icon, icon};

/// Length from which a link may not survive being sent, in characters.
const LONG_LINK: usize = 4_000;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub track: Rc<Track>,
    pub is_built_in: bool,
    /// Whether its address opened it.
    pub is_linked: bool,
    pub locale: Locale,
    pub onedit: Callback<()>,
}

/// A link that was copied, and its name.
type Shared = Option<(&'static str, String)>;

#[component]
pub(crate) fn Details(Props { track, is_built_in, is_linked, locale, onedit }: &Props) -> Html {
    let teaching = use_teaching();
    let locale = *locale;
    let text = TrackText(locale);
    let participants = ParticipantsText(locale);

    // Another tab may change the track, which outdates its link.
    let shared = use_state(Shared::default);
    let set_shared = shared.setter();
    use_effect_with((Rc::clone(track), web_address()), move |_| set_shared.set(None));

    let share = |name: &'static str, value: fn(&Track, Locale) -> String| {
        let track = Rc::clone(track);
        let shared = shared.setter();
        move |_: MouseEvent| {
            let page = web_address().or_else(|| web_sys::window()?.location().href().ok());
            let address = track_link(&page.unwrap_or_default(), &value(&track, locale));
            copy_then(&address, drop);

            // The link is also shown, because the clipboard may be unavailable.
            shared.set(Some((name, address)));
            focus::when_drawn(".track-link input");
        }
    };
    let share_list =
        share(participants.link(), |track, locale| track.delivery(locale).value().to_owned());
    let share_track = share(text.link(), |track, _| link::value(&track.without_notes()));
    let share_notes = share(participants.teachers_link(), |track, _| link::value(track));
    let download = {
        let track = Rc::clone(track);
        move |_: MouseEvent| {
            save(&format!("{}.track", file_stem(track.title(locale), "lockstep")), &track.print());
        }
    };

    let load = |purpose| loading(track, purpose, &teaching);
    let is_current = teaching.course.as_ref().is_some_and(|(course, _)| course.track == **track);
    let is_empty = track.items.iter().all(|item| item.content == Content::Break);
    let is_own = !is_built_in;
    html! {
        <section class="track-details has-tools">
            <Items track={track.clone()} is_linked={*is_linked} {locale} />
            <div class="track-tools">
                <div class="teaching-actions">
                    <button class={classes!("button", "track-present", (!is_linked).then_some("primary"))} disabled={is_empty} onclick={load(Purpose::Present(0))}>{ icon(Icon::Present) }{ text.present() }</button>
                    <button class="button" disabled={is_empty} onclick={load(Purpose::Handout)}>{ text.handout() }</button>
                    if is_own && track.has_tasks() { <button class="button" onclick={share_list}>{ participants.link() }</button> }
                    <button class="button" onclick={share_track}>{ text.share() }</button>
                    if track.has_notes() { <button class="button" onclick={share_notes}>{ participants.copy_teachers_link() }</button> }
                    <button class="button" onclick={download}>{ text.save_file() }</button>
                    <button class="button" onclick={onedit.reform(|_| ())}>{ if is_own { text.edit() } else { text.duplicate() } }</button>
                    if lacks_address() { <AddressButton {locale} /> }
                    if is_current {
                        <button class="button" onclick={teaching.on(Request::LeaveTrack)}>{ text.leave() }</button>
                    }
                </div>
                if let Some((name, address)) = &*shared {
                    <label class="track-link small">
                        { *name }
                        <input readonly=true value={address.clone()} onfocus={|event: FocusEvent| event.target_unchecked_into::<HtmlInputElement>().select()} />
                    </label>
                    if web_address().is_none() { <p class="small muted">{ WorkshopText(locale).local_link() }</p> }
                    if address.len() > LONG_LINK { <p class="small muted">{ text.long_link() }</p> }
                }
                if is_own {
                    if track.has_notes() { <p class="small muted">{ participants.includes_notes() }</p> }
                    <HostedFile track={track.clone()} {locale} />
                }
            </div>
        </section>
    }
}
