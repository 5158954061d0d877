//! The state of the tracks dialog: the built-in and stored tracks, and the selected one.

use std::rc::Rc;

use super::store;
use super::track::{Track, UNLISTED, built_in};
use crate::base::storage;
use crate::lesson::format::FormatError;

#[derive(Clone, Debug)]
pub(crate) struct Entry {
    /// Storage key; `None` for a built-in track.
    pub key: Option<String>,
    /// The stored text.
    pub text: Rc<str>,
    pub track: Result<Rc<Track>, FormatError>,
    /// Whether the list shows it while another track is selected.
    pub is_listed: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Message {
    Error(String),
    /// Another tab changed the selected track too, so this tab's version became a separate track.
    Copied,
}

#[derive(Clone, Debug)]
pub(crate) struct TrackList {
    pub entries: Vec<Entry>,
    pub selected: usize,
    pub is_editing: bool,
    pub message: Option<Message>,
}

pub(crate) enum Action {
    Select(usize),
    /// Selects a track, and adds it unless it is listed. One that lacks only its notes gets them.
    Open(Track),
    /// Adds a track and edits it.
    Create(Track),
    Change(Track),
    Edit(bool),
    Delete,
    Fail(String),
    /// Follows a change of the stored tracks.
    Reload,
}

impl TrackList {
    pub(crate) fn load() -> Self {
        let entry = |(id, track)| Entry {
            key: None,
            text: "".into(),
            track: Ok(Rc::new(track)),
            is_listed: !UNLISTED.contains(&id),
        };
        let entries = built_in().map(entry).collect();
        let mut list = Self { entries, selected: 0, is_editing: false, message: None };
        list.reload();
        list
    }

    /// Returns the index of a track that equals `track`.
    pub(crate) fn position(&self, track: &Track) -> Option<usize> {
        self.entries.iter().position(|entry| entry.track.as_deref() == Ok(track))
    }

    pub(crate) fn apply(&mut self, action: Action) {
        self.message.take_if(|message| match action {
            Action::Reload => false,
            // The next keystroke must not remove this message before it has been read.
            Action::Change(_) => *message != Message::Copied,
            _ => true,
        });
        match action {
            Action::Select(index) => (self.selected, self.is_editing) = (index, false),
            Action::Open(track) => {
                let public = self
                    .position(&track.without_notes())
                    .filter(|index| self.entries[*index].key.is_some());
                match (self.position(&track), public) {
                    (Some(index), _) => self.selected = index,
                    (None, Some(index)) => {
                        self.selected = index;
                        self.apply(Action::Change(track));
                    }
                    (None, None) => self.apply(Action::Create(track)),
                }
                self.is_editing = false;
            }
            Action::Create(track) => {
                let text: Rc<str> = track.print().into();
                let key = Some(store::add_track(&text));
                (self.selected, self.is_editing) = (self.entries.len(), true);
                self.entries.push(Entry { key, text, track: Ok(Rc::new(track)), is_listed: true });
            }
            Action::Change(track) => {
                if let Some(Entry { key: Some(key), text, track: known, .. }) =
                    self.entries.get_mut(self.selected)
                {
                    let base = std::mem::replace(text, track.print().into());
                    store::change_track(key, &base, text);
                    *known = Ok(Rc::new(track));
                }
            }
            Action::Edit(is_editing) => self.is_editing = is_editing,
            Action::Delete => {
                if let Some(Entry { key: Some(key), text, .. }) = self.entries.get(self.selected) {
                    storage::remove_if_unchanged(storage::Area::Shared, key, text);
                }
                self.is_editing = false;
            }
            Action::Fail(error) => self.message = Some(Message::Error(error)),
            Action::Reload => {}
        }
        self.reload();
    }

    /// Reads the stored tracks, parsing only those that have changed. The selection follows its
    /// track.
    fn reload(&mut self) {
        let old = std::mem::take(&mut self.entries);
        self.entries.extend(old.iter().filter(|entry| entry.key.is_none()).cloned());
        for (key, text) in store::track_texts() {
            let known = old.iter().find(|entry| *entry.text == text);
            let track = known.map_or_else(|| Track::parse(&text).map(Rc::new), |e| e.track.clone());
            self.entries.push(Entry { key: Some(key), text: text.into(), track, is_listed: true });
        }
        let Some(selected) = old.get(self.selected).filter(|entry| entry.key.is_some()) else {
            return;
        };
        let same_key = self.entries.iter().position(|entry| entry.key == selected.key);
        let was_moved_to = |entry: &Entry| {
            entry.text == selected.text && old.iter().all(|known| known.key != entry.key)
        };
        let is_changed = same_key.is_some_and(|index| self.entries[index].text != selected.text);
        let copy = self.entries.iter().position(was_moved_to).filter(|_| is_changed);
        if copy.is_some() {
            self.message = Some(Message::Copied);
        }
        match copy.or(same_key) {
            Some(index) => self.selected = index,
            None => (self.selected, self.is_editing) = (0, false),
        }
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    #![allow(clippy::unwrap_used, reason = "a test may fail by panic")]

    use super::*;
    use crate::base::storage::in_memory::set_full;

    fn track(title: &str) -> Track {
        Track::parse(&format!("track 1\ntitle {title}\n")).unwrap()
    }

    fn selected(list: &TrackList) -> &Track {
        list.entries[list.selected].track.as_ref().unwrap()
    }

    /// Returns the lists of two tabs, which both edit the second of two tracks.
    fn two_tabs() -> (TrackList, TrackList) {
        let mut list = TrackList::load();
        list.apply(Action::Create(track("First")));
        list.apply(Action::Create(track("Second")));
        (list.clone(), list)
    }

    #[test]
    fn the_selection_follows_its_track_when_another_tab_changes_the_list() {
        let (mut ours, mut theirs) = two_tabs();
        theirs.apply(Action::Change(track("Renamed")));
        theirs.apply(Action::Select(theirs.selected - 1));
        theirs.apply(Action::Delete);
        ours.apply(Action::Reload);
        assert_eq!((selected(&ours), ours.is_editing), (&track("Renamed"), true));
        assert_eq!((ours.position(&track("First")), ours.message), (None, None));
    }

    #[test]
    fn a_conflicting_change_continues_in_a_copy() {
        let (mut ours, mut theirs) = two_tabs();
        theirs.apply(Action::Change(track("Theirs")));
        ours.apply(Action::Change(track("Our")));
        ours.apply(Action::Change(track("Ours")));
        assert_eq!((selected(&ours), &ours.message), (&track("Ours"), &Some(Message::Copied)));
        let stored: Vec<Track> = store::tracks().into_iter().map(|(_, track)| track).collect();
        assert_eq!(stored, ["First", "Theirs", "Ours"].map(track));
    }

    #[test]
    fn a_change_restores_a_track_that_another_tab_has_deleted_unnoticed() {
        let (mut ours, mut theirs) = two_tabs();
        theirs.apply(Action::Delete);
        ours.apply(Action::Change(track("Ours")));
        assert!(TrackList::load().position(&track("Ours")).is_some());
    }

    #[test]
    fn a_teachers_copy_completes_the_track_without_notes() {
        let whole = Track::parse("track 2\nslide Hello\nnote Smile.\n").unwrap();
        let mut list = TrackList::load();
        list.apply(Action::Open(whole.without_notes()));
        list.apply(Action::Open(whole.clone()));
        assert_eq!(Vec::from_iter(store::tracks().into_iter().map(|(_, track)| track)), [whole]);
    }

    #[test]
    fn an_unsaved_track_outlives_the_dialog() {
        set_full(true);
        TrackList::load().apply(Action::Create(track("Mine")));
        assert!(TrackList::load().position(&track("Mine")).is_some());
    }
}
