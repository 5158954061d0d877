//! Tells the user's own attempts at a challenge from those with other changes: a counterexample, a
//! fix, the editor or someone else's link.

use std::collections::BTreeMap;
use std::rc::Rc;

use lockstep_scenario::load;

use super::Challenge;

/// Which versions of a challenge's source have only the user's own, permitted changes.
pub(crate) struct Authorship {
    /// `None` outside a challenge, where nothing is recorded.
    original: Option<Rc<str>>,
    is_own: BTreeMap<Rc<str>, bool>,
}

impl Authorship {
    pub(crate) fn new(script: &str) -> Self {
        let original = Challenge::read(script).map(|challenge| challenge.source);
        Self { original, is_own: BTreeMap::new() }
    }

    /// Whether a version counts. One that was not made here does only if its run is the original's.
    pub(crate) fn is_own(&mut self, text: &Rc<str>) -> bool {
        let Some(original) = &self.original else { return true };

        let run = |text| load(text).ok().map(|program| (program.journal(), program.model));
        *self.is_own.entry(Rc::clone(text)).or_insert_with(|| run(original) == run(text))
    }

    /// Records a permitted change from one version to another.
    pub(crate) fn change(&mut self, before: &Rc<str>, after: Rc<str>) {
        if self.is_own(before) {
            self.accept(after);
        }
    }

    /// Records a version that is known to be the user's own.
    pub(crate) fn accept(&mut self, text: Rc<str>) {
        if self.original.is_some() {
            self.is_own.insert(text, true);
        }
    }

    /// Whether a version is known not to count, or has never been shown.
    pub(crate) fn is_unproven(&self, text: &str) -> bool {
        self.original.is_some() && self.is_own.get(text) != Some(&true)
    }
}
