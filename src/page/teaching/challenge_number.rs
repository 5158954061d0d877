//! The number that a track gives the challenge that is open in this tab.

use crate::base::storage;
use crate::base::storage::Area;
use crate::playground::Challenge;

/// The link parameter that follows `#challenge=6` with that number.
pub(crate) const PARAMETER: &str = "&no=";

/// Session storage key of the number and the challenge's title, by line.
const KEY: &str = "lockstep.challenge-number";

/// Records the number of a challenge that is being opened; `None` outside a track.
pub(crate) fn save(challenge: &Challenge, number: Option<usize>) {
    let value = number.map(|number| format!("{number}\n{}", challenge.title.en));
    storage::write_marker(Area::Tab, KEY, &value.unwrap_or_default());
}

pub(crate) fn load(challenge: &Challenge) -> Option<usize> {
    let saved = storage::read(Area::Tab, KEY)?;
    let (number, title) = saved.split_once('\n')?;
    number.parse().ok().filter(|_| title == challenge.title.en)
}
