//! Stores a finished lesson in the user's tracks.

use lockstep_scenario::{Text, load};

use crate::base::storage::title_of;
use crate::teaching::store;
use crate::teaching::track::{Content, Item, Track};

/// The title of the track for lessons that are in no other.
fn default_title() -> Text {
    Text { en: "My lessons".to_owned(), zh: Some("我的课程".to_owned()) }
}

pub(crate) struct FinishedLesson {
    title: Text,
    content: Content,
    /// The version that was edited. Under another title, a lesson is a new one.
    earlier: Option<Content>,
}

impl FinishedLesson {
    pub(crate) fn new(source: &str, edited: &str) -> Option<Self> {
        Some(Self {
            title: load(source).ok()?.title,
            content: Content::own(source).ok()?,
            earlier: Content::own(edited).ok().filter(|_| title_of(edited) == title_of(source)),
        })
    }

    /// Updates the tracks that have the lesson, or else adds it to the default track.
    pub(crate) fn keep(&self) {
        if self.update_tracks() {
            return;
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

    /// Returns whether any track has the lesson.
    fn update_tracks(&self) -> bool {
        let mut tracks = store::tracks();
        tracks.retain(|(_, track)| track.items.iter().any(|item| self.is_version(item)));
        for (key, _) in &tracks {
            self.add_to(key);
        }
        !tracks.is_empty()
    }

    fn is_version(&self, item: &Item) -> bool {
        item.content == self.content || Some(&item.content) == self.earlier.as_ref()
    }

    fn add_to(&self, key: &str) -> Option<Track> {
        let (_, text) = store::track_texts().into_iter().find(|(stored, _)| stored == key)?;
        let mut track = Track::parse(&text).ok()?;
        if track.items.iter().any(|item| item.content == self.content) {
            return Some(track);
        }

        // A track's notes refer to steps by number, so a version that has some is not replaced.
        match track.items.iter_mut().find(|item| self.is_version(item) && item.notes.is_empty()) {
            Some(item) => item.content = self.content.clone(),
            None => track.add_own(Item::new(self.content.clone())),
        }
        store::change_track(key, &text, &track.print());
        Some(track)
    }

    fn new_track(&self, title: Text) -> Track {
        let track =
            Track { title, items: vec![Item::new(self.content.clone())], ..Track::default() };
        store::add_track(&track.print());
        track
    }
}
