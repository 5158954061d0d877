//! A teacher's tracks in local storage, in their file format. A value
//! that this version cannot read is never overwritten.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use super::track::Track;
use crate::base::storage;
use crate::base::storage::Area::Shared;
use crate::base::storage::{File, Kind};

/// Prefix of the tracks' keys, which continue with a slot number.
pub(crate) const TRACKS: &str = "lockstep.track.";
/// Number of track slots that have been used.
const TRACK_COUNT: &str = "lockstep.tracks";

const TRACK: Kind =
    Kind { area: Shared, merge: |_, _| None, export: |_, text| File::titled(text, "track") };

/// Returns the keys and texts of the stored tracks, oldest first.
pub(crate) fn track_texts() -> Vec<(String, String)> {
    let mut texts = storage::entries(Shared, TRACKS);
    // A release marks a deleted track with an empty text.
    texts.retain(|(_, text)| !text.is_empty());
    texts.sort_by_key(|(key, _)| (key.trim_end_matches('+').len(), key.clone()));
    texts
}

/// Returns the readable tracks with their keys.
pub(crate) fn tracks() -> Vec<(String, Track)> {
    let parse = |(key, text): (String, String)| Some((key, Track::parse(&text).ok()?));
    track_texts().into_iter().filter_map(parse).collect()
}

pub(crate) fn track(key: &str) -> Option<Track> {
    Track::parse(&storage::read(Shared, key)?).ok()
}

pub(crate) fn key_of(track: &Track) -> Option<String> {
    tracks().into_iter().find(|(_, stored)| stored == track).map(|(key, _)| key)
}

/// Returns the user's own version of a track from a link, which has no notes or comments.
pub(crate) fn with_notes(public: Track) -> Track {
    let namesakes =
        || tracks().into_iter().map(|(_, own)| own).filter(|own| own.title == public.title);
    let own = namesakes()
        .find(|own| *own == public)
        .or_else(|| namesakes().find(|own| own.without_notes() == public));
    own.unwrap_or(public)
}

/// Changes a stored track, and returns it.
pub(crate) fn update_track(key: &str, change: impl FnOnce(&mut Track)) -> Option<Track> {
    let text = storage::read(Shared, key)?;
    let old = Track::parse(&text).ok()?;
    let mut new = old.clone();
    change(&mut new);
    if new != old {
        change_track(key, &text, &new.print());
    }
    Some(new)
}

/// Stores a new track and returns its key.
pub(crate) fn add_track(text: &str) -> String {
    let slot: u32 =
        storage::read(Shared, TRACK_COUNT).and_then(|count| count.parse().ok()).unwrap_or(0);
    let key = storage::free_key(Shared, &format!("{TRACKS}{slot}"));
    storage::write_marker(Shared, TRACK_COUNT, &slot.saturating_add(1).to_string());
    storage::write(&TRACK, &key, text);
    key
}

/// Replaces the text `base` of a track. If another tab has changed it, both versions are kept.
pub(crate) fn change_track(key: &str, base: &str, text: &str) {
    storage::replace(&TRACK, key, base, text);
}
