//! A teacher's tracks and a learner's results in local storage, each in its file format. A value
//! that this version cannot read is never overwritten.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use super::format::FormatError;
use super::results::{Results, Status};
use super::track::Track;
use crate::state::lesson::progress::{Mark, Progress};
use crate::state::storage::Area::Shared;
use crate::state::storage::{self, File, Kind};

/// Prefix of the tracks' keys, which continue with a slot number.
pub(crate) const TRACKS: &str = "lockstep.track.";
/// Number of track slots that have been used.
const TRACK_COUNT: &str = "lockstep.tracks";
/// Key of the results. While its value is unreadable, they are stored with `+` appended.
const RESULTS: &str = "lockstep.results";

const TRACK: Kind =
    Kind { area: Shared, merge: |_, _| None, export: |_, text| File::titled(text, "track") };

const RESULT: Kind = Kind {
    area: Shared,
    merge: |ours, theirs| {
        let mut results = Results::parse(ours).ok()?;
        results.merge(&Results::parse(theirs).ok()?);
        Some(results.print())
    },
    export: |_, _| progress_file(results().print()),
};

/// Returns the keys and texts of the stored tracks, oldest first.
pub(crate) fn track_texts() -> Vec<(String, String)> {
    let mut texts = texts(TRACKS);
    // A release marks a deleted track with an empty text.
    texts.retain(|(_, text)| !text.is_empty());
    texts.sort_by_key(|(key, _)| (key.trim_end_matches('+').len(), key.clone()));
    texts
}

fn texts(prefix: &str) -> Vec<(String, String)> {
    let with_text = |key: String| storage::read(Shared, &key).map(|text| (key, text));
    storage::keys(Shared, prefix).into_iter().filter_map(with_text).collect()
}

/// Returns the readable tracks with their keys.
pub(crate) fn tracks() -> Vec<(String, Track)> {
    let parse = |(key, text): (String, String)| Some((key, Track::parse(&text).ok()?));
    track_texts().into_iter().filter_map(parse).collect()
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

/// Deletes a track or unreadable results, unless another tab has changed their `text`.
pub(crate) fn delete(key: &str, text: &str) {
    if storage::read(Shared, key).as_deref() == Some(text) {
        storage::remove(Shared, key);
    }
}

/// Returns the results, including the lessons' completion marks.
pub(crate) fn results() -> Results {
    let mut results = stored_results();
    for (id, mark) in Progress::load().iter() {
        results.reach(id, if mark == Mark::Done { Status::Completed } else { Status::Started });
    }
    results
}

fn stored_results() -> Results {
    let mut all = Results::default();
    for (_, text) in texts(RESULTS) {
        all.merge(&Results::parse(&text).unwrap_or_default());
    }
    all
}

/// Returns the key, text and error of each value with results that does not parse.
pub(crate) fn unreadable_results() -> Vec<(String, String, FormatError)> {
    let with_error =
        |(key, text): (String, String)| Results::parse(&text).err().map(|error| (key, text, error));
    texts(RESULTS).into_iter().filter_map(with_error).collect()
}

/// Returns the download of a progress file.
pub(crate) fn progress_file(text: String) -> File {
    File { title: "lockstep-progress".to_owned(), extension: "txt", text }
}

/// Changes the results. Returns whether browser storage accepted the change.
pub(crate) fn update_results(change: impl FnOnce(&mut Results)) -> bool {
    let mut results = stored_results();
    change(&mut results);
    let mut key = RESULTS.to_owned();
    while storage::read(Shared, &key).is_some_and(|text| Results::parse(&text).is_err()) {
        key.push('+');
    }
    storage::write(&RESULT, &key, &results.print())
}

/// Merges imported results into the others. Returns whether browser storage accepted them.
pub(crate) fn import_results(imported: &Results) -> bool {
    let is_saved = update_results(|results| results.merge(imported));
    for (id, result) in imported.iter() {
        let is_done = result.status == Status::Completed;
        Progress::remember(id, if is_done { Mark::Done } else { Mark::Begun });
    }
    is_saved
}
