//! The list of built-in and stored tracks, with the selected one beside it.

use std::collections::BTreeMap;
use std::rc::Rc;

use yew::prelude::*;

use super::details::Details;
use super::editor::{Editor, Removed};
use super::file_button::FileButton;
use super::unreadable::Unreadable;
use crate::base::storage::{File, title_of};
use crate::i18n::Locale;
use crate::i18n::tracks::TrackText;
use crate::teaching::store;
use crate::teaching::track::{Track, set_text};
use crate::teaching::track_list::{Action, Entry, Message, TrackList};
use crate::web::context::use_teaching;
use crate::web::widgets::focus;
use crate::web::widgets::storage::text::StorageText;
use crate::web::widgets::storage::use_storage_change;

impl Reducible for TrackList {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        let mut state = Self::clone(&self);
        state.apply(action);
        Rc::new(state)
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    /// The track to select, or the error in a track link.
    pub selected: Option<Result<Track, String>>,
    /// Whether an address has opened that track.
    pub is_linked: bool,
    /// The source of the open scenario.
    pub source: Rc<str>,
    pub locale: Locale,
}

#[component]
pub(crate) fn Library(props: &Props) -> Html {
    let (teaching, locale) = (use_teaching(), props.locale);
    let (state, text) = (use_reducer(TrackList::load), TrackText(locale));
    // By the key of their track.
    let removed = use_state(BTreeMap::<String, Removed>::new);
    let dispatcher = state.dispatcher();
    let act = Callback::from(move |action| dispatcher.dispatch(action));
    use_storage_change(store::TRACKS, act.reform(|()| Action::Reload));
    {
        let (act, current) = (act.clone(), teaching.course.clone());
        let current = current.and_then(|(course, _)| state.position(&course.track));
        use_effect_with(props.selected.clone(), move |linked| {
            act.emit(match linked.clone() {
                Some(Ok(track)) => Action::Open(track),
                Some(Err(error)) => Action::Fail(error),
                None => Action::Select(current.unwrap_or(0)),
            });
        });
    }
    let Some(selected) = state.entries.get(state.selected) else { return Html::default() };
    let list = |is_built_in: bool| {
        let entries = state.entries.iter().enumerate();
        let entries = entries.filter(|(index, entry)| {
            entry.key.is_none() == is_built_in && (entry.is_listed || *index == state.selected)
        });
        let entry = |(index, entry): (usize, &Entry)| {
            let summary = match &entry.track {
                Ok(track) => text.length(track.lessons().count(), track.total_minutes()),
                Err(_) => StorageText(locale).unreadable().to_owned(),
            };
            html! {
                <button key={index} class="track-entry" aria-current={(index == state.selected).then_some("true")} onclick={act.reform(move |_| Action::Select(index))}>
                    <b>{ title(entry, locale) }</b>
                    <span class="small muted">{ summary }</span>
                </button>
            }
        };
        entries.map(entry).collect::<Html>()
    };
    let open = {
        let act = act.clone();
        move |file: String| {
            act.emit(Action::Open(Track::parse(&file).map_err(|error| error.message(locale))?));
            Ok(())
        }
    };
    let create = |track: Track| {
        focus::when_drawn(".track-name");
        Action::Create(track)
    };
    let is_built_in = selected.key.is_none();
    let linked =
        props.selected.as_ref().filter(|_| props.is_linked).and_then(|linked| linked.as_ref().ok());
    let is_linked =
        !state.is_editing && selected.track.as_deref().is_ok_and(|own| linked == Some(own));
    let onedit = |track: &Rc<Track>| {
        let track = Rc::clone(track);
        act.reform(move |()| {
            if !is_built_in {
                focus::when_drawn(".track-name");
                return Action::Edit(true);
            }
            // The editor shows one language, so a translated name would survive renaming unseen.
            let mut copy = Track { title: Default::default(), ..(*track).clone() };
            set_text(&mut copy.title, &text.copy_of(track.title(locale)), locale);
            create(copy)
        })
    };
    let error = match &state.message {
        Some(Message::Error(error)) => Some(error.clone()),
        Some(Message::Copied) => Some(StorageText(locale).track_copied().to_owned()),
        None => teaching.missing_lesson.as_ref().map(|title| text.not_loaded(title)),
    };
    // An index would change when another tab deletes a track, and the editor would lose the focus.
    let key = selected.key.clone().unwrap_or_else(|| state.selected.to_string());
    let key = key.trim_end_matches('+');
    let ondelete = act.reform(|()| Action::Delete);
    let onremoved = {
        let (removed, key) = (removed.clone(), key.to_owned());
        move |items| {
            removed
                .set(BTreeMap::clone(&removed).into_iter().chain([(key.clone(), items)]).collect())
        }
    };
    let content = match &selected.track {
        Ok(track) if state.is_editing => html! {
            <Editor {key} removed={removed.get(key).cloned().unwrap_or_default()} {onremoved} track={track.clone()} {locale} source={props.source.clone()} onchange={act.reform(Action::Change)}
                onerror={act.reform(Action::Fail)} ondone={act.reform(|()| Action::Edit(false))} {ondelete} />
        },
        Ok(track) => {
            html! { <Details {key} track={track.clone()} {locale} {is_built_in} {is_linked} onedit={onedit(track)} /> }
        }
        Err(error) => html! {
            <section {key} class="track-details">
                <h3>{ title(selected, locale) }</h3>
                <Unreadable explanation={StorageText(locale).unreadable_track(&error.message(locale))} file={File::titled(&selected.text, "track")} {locale} {ondelete} />
            </section>
        },
    };
    html! {<>
        <p class="teaching-error" role="alert">{ error }</p>
        <div class={classes!("track-library", is_linked.then_some("is-linked"))}>
            <nav aria-label={text.tracks()}>
                <h3 class="section-label">{ text.built_in() }</h3>
                { list(true) }
                <h3 class="section-label">{ text.own() }</h3>
                { list(false) }
                <div class="teaching-actions">
                    <button class="button" onclick={act.reform(move |_| create(Track::default()))}>{ text.create() }</button>
                    <FileButton label={text.open_file()} {locale} ontext={open} onerror={act.reform(Action::Fail)} />
                </div>
            </nav>
            <>{ content }</>
        </div>
    </>}
}

fn title(entry: &Entry, locale: Locale) -> &str {
    match (&entry.track, title_of(&entry.text)) {
        (Ok(track), _) => track.title(locale),
        (Err(_), "") => TrackText(locale).untitled(),
        (Err(_), title) => title,
    }
}
