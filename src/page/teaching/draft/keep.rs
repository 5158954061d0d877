//! Stores a finished lesson in the user's tracks.

use std::rc::Rc;

use lockstep_scenario::{Text, load};

use crate::lesson::result_store;
use crate::teaching::store;
use crate::teaching::track::{Content, Item, Track};

/// The title of the track for lessons that are in no other.
fn default_title() -> Text {
    Text { en: "My lessons".to_owned(), zh: Some("我的课程".to_owned()) }
}

/// Returns the stored lesson that has one of these sources.
pub(crate) fn stored_lesson(sources: &[Rc<str>]) -> Option<Content> {
    let items: Vec<Item> = store::tracks().into_iter().flat_map(|(_, track)| track.items).collect();
    let mut wanted = sources.iter().filter_map(|source| Content::own(source).ok());
    wanted.find_map(|own| {
        let item = items.iter().find(|item| item.content.own_source() == own.own_source())?;
        Some(item.content.clone())
    })
}

pub(crate) struct FinishedLesson {
    title: Text,
    content: Content,
    /// The stored version that was edited. One that another tab has changed since is no longer found,
    /// so both are kept.
    replaced: Option<Content>,
}

impl FinishedLesson {
    /// `earlier` has the sources of which it is a new version, newest first.
    pub(crate) fn new(source: &Rc<str>, earlier: &[Rc<str>]) -> Option<Self> {
        let versions = [earlier, std::slice::from_ref(source)].concat();
        let replaced = stored_lesson(&versions);
        let content = Content::own(source).ok()?;
        let content = replaced.as_ref().map_or(content.clone(), |old| content.in_place_of(old));
        Some(Self { title: load(source).ok()?.title, content, replaced })
    }

    /// Updates the tracks that have the lesson, or else adds it to the default track.
    pub(crate) fn keep(&self) {
        if self.replaced.is_some() {
            return self.update_tracks();
        }
        match store::tracks().into_iter().find(|(_, track)| track.title == default_title()) {
            Some((key, _)) => drop(self.add_to(&key)),
            None => drop(self.new_track(default_title())),
        }
    }

    /// Adds the lesson to the track at `key`, or to a new one with its title. Returns that track.
    pub(crate) fn add_to_track(&self, key: Option<&str>) -> Track {
        self.update_tracks();
        key.and_then(|key| self.add_to(key)).unwrap_or_else(|| self.new_track(self.title.clone()))
    }

    fn update_tracks(&self) {
        let Some(replaced) = &self.replaced else { return };
        if let Some((old, new)) = replaced.result_id().zip(self.content.result_id()) {
            result_store::copy_results(&old, &new);
        }

        let is_version = |item: &&mut Item| item.content.own_source() == replaced.own_source();
        for (key, _) in store::track_texts() {
            store::update_track(&key, |track| {
                for item in track.items.iter_mut().filter(is_version) {
                    item.replace_lesson(self.content.clone());
                }
            });
        }
    }

    fn add_to(&self, key: &str) -> Option<Track> {
        store::update_track(key, |track| {
            if track.items.iter().all(|item| item.content != self.content) {
                track.add_own(Item::new(self.content.clone()));
            }
        })
    }

    fn new_track(&self, title: Text) -> Track {
        let track =
            Track { title, items: vec![Item::new(self.content.clone())], ..Track::default() };
        store::add_track(&track.print());
        track
    }
}
