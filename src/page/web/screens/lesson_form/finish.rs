//! Present, Share and Add to track, which end the form.

use std::rc::Rc;

use yew::prelude::*;

use super::FormText;
use crate::app::teaching::context::{LessonUse, Request};
use crate::i18n::Locale;
use crate::i18n::tracks::TrackText;
use crate::teaching::draft::{Draft, DraftError, stored_lesson};
use crate::teaching::store;
use crate::web::context::use_teaching;
use crate::web::widgets::focus;
use crate::web::widgets::icon::{Icon, icon};
use crate::web::widgets::shell_text::Shell;
use crate::web::widgets::storage::use_stored;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub draft: Draft,
    /// The lesson as it was opened, before any edit of its source.
    pub opened: Option<Rc<str>>,
    pub locale: Locale,
    pub onerror: Callback<DraftError>,
}

#[component]
pub(super) fn FinishButtons(Props { draft, opened, locale, onerror }: &Props) -> Html {
    let send = use_teaching().send;
    let stored = Rc::clone(&use_stored(store::TRACKS, || Rc::new(store::track_texts())));
    let tracks = use_memo(stored.clone(), |_| store::tracks());
    let lists_tracks = use_state(|| false);

    let is_copy = use_state(|| false);
    let earlier: Vec<Rc<str>> = draft.earlier().into_iter().chain(opened.clone()).collect();
    let replaced =
        use_memo((earlier.clone(), stored.clone()), |(earlier, _)| stored_lesson(earlier));
    let was_stored = *use_memo((), |()| replaced.is_some());
    let earlier = if *is_copy { Vec::new() } else { earlier };
    let toggle_copy = {
        let is_copy = is_copy.clone();
        move |_: Event| is_copy.set(!*is_copy)
    };

    let draft = draft.clone();
    let onerror = onerror.clone();
    let finish = Callback::from(move |purpose| match draft.to_source() {
        Ok(source) => {
            if purpose == LessonUse::Present {
                focus::when_drawn("#stage");
            }
            draft.finish();
            send.emit(Request::OpenLesson {
                source: source.into(),
                earlier: earlier.clone(),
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
            if let Some(replaced) = &*replaced {
                <label class="track-option"><input type="checkbox" checked={*is_copy} onchange={toggle_copy} />{ FormText(*locale).save_copy(&replaced.title(*locale)) }</label>
            } else if was_stored {
                <p class="small" role="alert">{ FormText(*locale).changed_elsewhere() }</p>
            }
            <p class="small muted">{ FormText(*locale).saving() }</p>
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
