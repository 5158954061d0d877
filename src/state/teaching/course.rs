//! A track with its lessons loaded, so that presenting it needs no further download.

use std::rc::Rc;

use super::track::{Item, Track};
use crate::state::lesson::scenario::Scenario;

#[derive(Debug, PartialEq)]
pub struct Course {
    pub track: Track,
    /// The scenario of each item; `None` for a break.
    pub scenarios: Vec<Option<Rc<Scenario>>>,
}

impl Course {
    pub fn scenario(&self, index: usize) -> Option<&Rc<Scenario>> {
        self.scenarios.get(index)?.as_ref()
    }

    /// Returns the item at `index` if it is the open scenario.
    pub fn item_of(&self, index: usize, open: &Scenario) -> Option<&Item> {
        self.track.items.get(index).filter(|item| item.content.is(open))
    }

    /// Returns the index of the item that is the open scenario, preferring `current`.
    pub fn find(&self, current: usize, open: &Scenario) -> Option<usize> {
        let mut indices = std::iter::once(current).chain(0..self.track.items.len());
        indices.find(|index| self.item_of(*index, open).is_some())
    }
}
