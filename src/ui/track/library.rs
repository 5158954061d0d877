//! The list of built-in and stored tracks, with the selected one beside it.

use std::rc::Rc;

use yew::prelude::*;

use super::details::Details;
use super::editor::Editor;
use super::file_button::FileButton;
use crate::i18n::teaching_files::FileText;
use crate::i18n::tracks::TrackText;
use crate::i18n::Locale;
use crate::state::teaching::context::use_teaching;
use crate::state::teaching::store;
use crate::state::teaching::track::{built_in, set_text, Track};
use crate::ui::focus;

#[derive(Clone, Copy, PartialEq)]
enum Origin {
    BuiltIn,
    /// A teacher's track, with its storage slot if it could be saved.
    Own(Option<u16>),
}

#[derive(Clone)]
struct State {
    tracks: Vec<(Origin, Rc<Track>)>,
    selected: usize,
    is_editing: bool,
    error: Option<String>,
    locale: Locale,
}

enum Action {
    Select(usize),
    /// Selects a track, and adds it unless an equal one is listed.
    Open(Track),
    /// Adds a track and edits it.
    Create(Track),
    Change(Track),
    Edit(bool),
    Delete,
    Fail(String),
}

impl State {
    fn load(locale: Locale) -> Self {
        let own = store::tracks().into_iter().map(|(slot, track)| (Origin::Own(Some(slot)), track));
        let tracks = built_in().map(|(_, track)| (Origin::BuiltIn, track)).chain(own);
        let tracks = tracks.map(|(origin, track)| (origin, Rc::new(track))).collect();
        Self { tracks, selected: 0, is_editing: false, error: None, locale }
    }

    fn apply(&mut self, action: Action) {
        self.error = None;
        match action {
            Action::Select(index) => (self.selected, self.is_editing) = (index, false),
            Action::Open(track) => {
                match self.tracks.iter().position(|(_, known)| **known == track) {
                    Some(index) => self.selected = index,
                    None => self.apply(Action::Create(track)),
                }
                self.is_editing = false;
            }
            Action::Create(track) => {
                (self.selected, self.is_editing) = (self.tracks.len(), true);
                self.tracks.push((Origin::Own(None), Rc::default()));
                self.apply(Action::Change(track));
            }
            Action::Change(track) => {
                let Some((Origin::Own(slot), known)) = self.tracks.get_mut(self.selected) else {
                    return;
                };
                match store::save_track(*slot, &track) {
                    None => self.error = Some(FileText(self.locale).not_saved().to_owned()),
                    saved => *slot = saved,
                }
                *known = Rc::new(track);
            }
            Action::Edit(is_editing) => self.is_editing = is_editing,
            Action::Delete => {
                if let (Origin::Own(Some(slot)), _) = self.tracks.remove(self.selected) {
                    store::delete_track(slot);
                }
                self.apply(Action::Select(0));
            }
            Action::Fail(error) => self.error = Some(error),
        }
    }
}

impl Reducible for State {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        let mut state = Self::clone(&self);
        state.apply(action);
        Rc::new(state)
    }
}

#[derive(PartialEq, Properties)]
pub struct Props {
    /// The track to select, or the error in a track link.
    pub linked: Option<Result<Track, String>>,
    /// The source of the open scenario.
    pub source: Rc<str>,
    pub locale: Locale,
}

#[component]
pub fn Library(props: &Props) -> Html {
    let (teaching, locale) = (use_teaching(), props.locale);
    let (state, text) = (use_reducer(|| State::load(locale)), TrackText(locale));
    let dispatcher = state.dispatcher();
    let act = Callback::from(move |action| dispatcher.dispatch(action));
    {
        let (act, current) = (act.clone(), teaching.course.clone());
        let listed = |track: &Track| state.tracks.iter().position(|(_, known)| **known == *track);
        let current = current.and_then(|(course, _)| listed(&course.track));
        use_effect_with(props.linked.clone(), move |linked| {
            act.emit(match linked.clone() {
                Some(Ok(track)) => Action::Open(track),
                Some(Err(error)) => Action::Fail(error),
                None => Action::Select(current.unwrap_or(0)),
            });
        });
    }
    let Some((origin, track)) = state.tracks.get(state.selected).cloned() else {
        return Html::default();
    };
    let list = |is_built_in: bool| {
        let tracks = state.tracks.iter().enumerate();
        let entries = tracks.filter(|(_, (origin, _))| (*origin == Origin::BuiltIn) == is_built_in);
        let entry = |(index, (_, track)): (usize, &(Origin, Rc<Track>))| {
            html! {
                <button key={index} class="track-entry" aria-current={(index == state.selected).then_some("true")} onclick={act.reform(move |_| Action::Select(index))}>
                    <b>{ track.title(locale) }</b>
                    <span class="small muted">{ text.length(track.lessons().count(), track.total_minutes()) }</span>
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
    let onedit = {
        let track = Rc::clone(&track);
        act.reform(move |()| {
            if origin != Origin::BuiltIn {
                focus::when_drawn(".track-name");
                return Action::Edit(true);
            }
            // The editor shows one language, so a translated name would survive renaming unseen.
            let mut copy = Track { title: Default::default(), ..(*track).clone() };
            set_text(&mut copy.title, &text.copy_of(track.title(locale)), locale);
            create(copy)
        })
    };
    let error = state
        .error
        .clone()
        .or(teaching.missing_lesson.as_ref().map(|title| text.not_loaded(title)));
    html! {<>
        <p class="teaching-error" role="alert">{ error }</p>
        <div class="track-library">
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
            <>
                if state.is_editing {
                    <Editor key={state.selected} {track} {locale} source={props.source.clone()} onchange={act.reform(Action::Change)}
                        onerror={act.reform(Action::Fail)} ondone={act.reform(|()| Action::Edit(false))} ondelete={act.reform(|()| Action::Delete)} />
                } else {
                    <Details key={state.selected} {track} {locale} is_built_in={origin == Origin::BuiltIn} {onedit} />
                }
            </>
        </div>
    </>}
}
