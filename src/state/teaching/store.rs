//! A teacher's tracks and a learner's results in local storage, each in its file format. A value
//! that this version cannot read is never overwritten.

use super::results::{Results, Status};
use super::track::Track;
use crate::platform::storage::{read, write};
use crate::state::lesson::progress::{Mark, Progress};

/// Number of track slots that have been used.
const TRACK_COUNT: &str = "lockstep.tracks";
const RESULTS: &str = "lockstep.results";

fn track_key(slot: u16) -> String {
    format!("lockstep.track.{slot}")
}

/// Stores a value and returns whether the storage accepted it.
fn write_checked(key: &str, value: &str) -> bool {
    write(key, value);
    read(key).as_deref() == Some(value)
}

fn slot_count() -> u16 {
    read(TRACK_COUNT).and_then(|count| count.parse().ok()).unwrap_or(0)
}

/// Returns the stored tracks with their slots.
pub fn tracks() -> Vec<(u16, Track)> {
    let track = |slot| Some((slot, Track::parse(&read(&track_key(slot))?).ok()?));
    (0..slot_count()).filter_map(track).collect()
}

/// Stores a track in `slot`, or in a new one. Returns the slot, or `None` if storage is full or
/// blocked.
pub fn save_track(slot: Option<u16>, track: &Track) -> Option<u16> {
    let count = slot_count();
    let slot = slot.unwrap_or(count);
    let count = count.max(slot.checked_add(1)?);
    let is_saved = write_checked(&track_key(slot), &track.print())
        && write_checked(TRACK_COUNT, &count.to_string());
    is_saved.then_some(slot)
}

pub fn delete_track(slot: u16) {
    write(&track_key(slot), "");
}

/// Returns the results, including the lessons' completion marks.
pub fn results() -> Results {
    let mut results = stored_results().unwrap_or_default();
    for (id, mark) in Progress::load().iter() {
        results.reach(id, if mark == Mark::Done { Status::Completed } else { Status::Started });
    }
    results
}

fn stored_results() -> Option<Results> {
    read(RESULTS).map_or(Some(Results::default()), |text| Results::parse(&text).ok())
}

/// Changes the stored results. Returns whether the change was saved.
pub fn update_results(change: impl FnOnce(&mut Results)) -> bool {
    let Some(mut results) = stored_results() else { return false };
    change(&mut results);
    write_checked(RESULTS, &results.print())
}

/// Merges imported results into the stored ones. Returns whether they were saved.
pub fn import_results(imported: &Results) -> bool {
    let is_saved = update_results(|results| results.merge(imported));
    for (id, result) in imported.iter().filter(|_| is_saved) {
        let is_done = result.status == Status::Completed;
        Progress::remember(id, if is_done { Mark::Done } else { Mark::Begun });
    }
    is_saved
}
