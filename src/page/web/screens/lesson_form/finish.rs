//! Present, Share and Add to track, which end the form.

use std::rc::Rc;

use yew::prelude::*;

use super::FormText;
use crate::app::teaching::context::{LessonUse, Request};
use crate::i18n::Locale;
use crate::i18n::tracks::TrackText;
use crate::teaching::draft::{Draft, DraftError};
use crate::teaching::store;
use crate::web::context::use_teaching;
use crate::web::widgets::focus;
use crate::web::widgets::icon::{Icon, icon};
use crate::web::widgets::shell_text::Shell;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub draft: Draft,
    pub locale: Locale,
    pub onerror: Callback<DraftError>,
}

#[component]
pub(super) fn FinishButtons(Props { draft, locale, onerror }: &Props) -> Html {
    let send = use_teaching().send;
    let tracks = use_memo((), |()| store::tracks());
    let lists_tracks = use_state(|| false);

    let has_notes = draft.steps.iter().any(|step| !step.notes.is_empty());
    let draft = draft.clone();
    let onerror = onerror.clone();
    let finish = Callback::from(move |purpose| match draft.to_source() {
        Ok(source) => {
            if purpose == LessonUse::Present {
                focus::when_drawn("#stage");
            }
            send.emit(Request::OpenLesson {
                source: Rc::from(source),
                earlier: Rc::from(draft.finish()),
                purpose,
            });
        }
        Err(error) => onerror.emit(error),
    });
    let on = |purpose: LessonUse| finish.reform(move |_: MouseEvent| purpose.clone());

    let add_to_track = if tracks.is_empty() {
        on(LessonUse::AddToTrack(None))
    } else {
        let lists_tracks = lists_tracks.clone();
        Callback::from(move |_| lists_tracks.set(!*lists_tracks))
    };
    let is_expanded = (!tracks.is_empty()).then(|| lists_tracks.to_string());

    html! {
        <div class="teaching-actions">
            <button class="button primary" onclick={on(LessonUse::Present)}>{ icon(Icon::Present) }{ Shell(*locale).present() }</button>
            <button class="button" onclick={on(LessonUse::Share)}>{ icon(Icon::Share) }{ Shell(*locale).share() }</button>
            <button class="button" aria-expanded={is_expanded} onclick={add_to_track}>{ FormText(*locale).add_to_track() }</button>
            <p class="small muted">{ FormText(*locale).saving() }</p>
            if has_notes { <p class="small muted">{ FormText(*locale).shares_notes() }</p> }
            if *lists_tracks {
                <div class="lesson-tracks">
                    { for tracks.iter().map(|(key, track)| html! {
                        <button class="button" onclick={on(LessonUse::AddToTrack(Some(key.clone())))}>{ track.title(*locale) }</button>
                    }) }
                    <button class="button" onclick={on(LessonUse::AddToTrack(None))}>{ icon(Icon::Plus) }{ TrackText(*locale).create() }</button>
                </div>
            }
        </div>
    }
}
