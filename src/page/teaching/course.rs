//! A track with its lessons loaded, so that presenting it needs no further download.

use std::rc::Rc;

use lockstep_scenario::solution;

use super::track::{Item, Track};
use crate::lesson::scenario::Scenario;
use crate::lesson::slides::Ending;

#[derive(Debug, PartialEq)]
pub(crate) struct Course {
    pub track: Track,
    /// The scenario of each item that is a lesson.
    scenarios: Vec<Option<Rc<Scenario>>>,
    /// The solved scenario of each lesson whose ending has the fix.
    fixes: Vec<Option<Rc<Scenario>>>,
}

impl Course {
    pub(crate) fn new(track: Track, scenarios: Vec<Option<Rc<Scenario>>>) -> Self {
        let fix = |(item, lesson): (&Item, &Option<Rc<Scenario>>)| {
            let source = solution(&lesson.as_ref().filter(|_| item.ending.fix)?.text)?;
            Scenario::read("", &source).ok().map(Rc::new)
        };
        let fixes = track.items.iter().zip(&scenarios).map(fix).collect();
        Self { track, scenarios, fixes }
    }

    /// Returns the scenario of a lesson's fix slide.
    pub(crate) fn fix(&self, index: usize) -> Option<&Rc<Scenario>> {
        self.fixes.get(index)?.as_ref()
    }

    /// Whether `open` is the scenario of a lesson's fix slide.
    pub(crate) fn is_fix(&self, index: usize, open: &Scenario) -> bool {
        self.fix(index).is_some_and(|fix| fix.text == open.text)
    }

    /// Returns the ending of a lesson, without a fix that its hints do not describe.
    pub(crate) fn ending(&self, index: usize) -> Ending {
        let ending = self.track.items.get(index).map_or(Ending::USUAL, |item| item.ending);
        Ending { fix: self.fix(index).is_some(), ..ending }
    }

    pub(crate) fn scenario(&self, index: usize) -> Option<&Rc<Scenario>> {
        self.scenarios.get(index)?.as_ref()
    }

    /// Returns the item at `index` if it is the open scenario.
    pub(crate) fn item_of(&self, index: usize, open: &Scenario) -> Option<&Item> {
        self.track.items.get(index).filter(|item| item.content.is(open) || self.is_fix(index, open))
    }

    /// Returns the index of the item that is the open scenario, preferring `current`.
    pub(crate) fn find(&self, current: usize, open: &Scenario) -> Option<usize> {
        let mut indices = std::iter::once(current).chain(0..self.track.items.len());
        indices.find(|index| self.item_of(*index, open).is_some())
    }
}
