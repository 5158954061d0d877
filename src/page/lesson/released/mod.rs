//! Hashes and titles of the lessons of earlier releases. Browser storage keys a draft by the hash of
//! the source that was edited, so a lesson whose source has changed needs them to find its draft.

#[cfg(test)]
mod position_tests;
#[cfg(test)]
mod text_order_tests;

use lockstep_sim::base::hash::StableHasher;

/// One line per released source: the lesson id and the hash. Lines are only ever appended.
const RELEASED: &str = include_str!("hashes.txt");
/// One line per released title: the lesson id and the title. Lines are only ever appended.
const TITLES: &str = include_str!("titles.txt");

/// Returns the hashes of a lesson's released sources, newest first.
pub(crate) fn hashes(id: &str) -> impl Iterator<Item = u64> + '_ {
    let lines = RELEASED.lines().rev().filter_map(|line| line.split_once(' '));
    lines
        .filter(move |(lesson, _)| *lesson == id)
        .filter_map(|(_, hash)| u64::from_str_radix(hash, 16).ok())
}

/// Whether `text` is a released source of the lesson.
pub(crate) fn is_released(id: &str, text: &str) -> bool {
    let hash = StableHasher::of(&text);
    hashes(id).any(|released| released == hash)
}

/// Returns the lesson that had this English title in a release. A stored edit of a lesson finds
/// it by the title.
pub(crate) fn titled(title: &str) -> Option<&'static str> {
    let mut lines = TITLES.lines().filter_map(|line| line.split_once(' '));
    lines.find(|(_, released)| *released == title).map(|(id, _)| id)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_released_lesson_has_a_hash() {
        for line in include_str!("../../../../tests/data/compat/lessons.txt").lines() {
            let id = line.split('|').next().unwrap_or_default();
            assert!(hashes(id).next().is_some(), "{id}");
        }
        assert_eq!(hashes("05-1-poison").count(), 0);
    }
}
