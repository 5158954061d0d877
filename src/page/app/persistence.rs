//! Lesson state in session storage: answers, revealed hints, the open panel tab and the selection.
//! It is restored after a reload or Back navigation. Each browser tab has its own copy.

use std::rc::Rc;

use lockstep_sim::base::hash::StableHasher;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::world::subject::Subject;

use super::App;
use super::address::{LinkedView, Location};
use super::effect::Effect;
use crate::app::msg::Tab;
use crate::base::preferences::{read_for_tab, take_for_tab, write_for_tab};
use crate::base::subject_name;
use crate::lesson::answers::Answers;
use crate::lesson::scenario::Scenario;

/// Prefix of the storage keys for lesson state.
const LESSON: &str = "lockstep.lesson.";

/// Storage key for the playback time at which the page was left.
const LEFT: &str = "lockstep.left";

/// The persisted state of a lesson.
#[derive(Clone, Debug, Default, PartialEq)]
struct SavedLesson {
    given: Rc<Answers>,
    tab: Tab,
    selection: Option<Subject>,
}

impl SavedLesson {
    fn load(scenario: &Scenario) -> Self {
        let text = read_for_tab(&name(scenario)).unwrap_or_default();
        let mut lines = text.lines();
        let mut line = || lines.next().unwrap_or_default();
        let given = Rc::new(Answers::parse(line()));
        Self {
            given,
            tab: Tab::of_word(line()).unwrap_or_default(),
            selection: subject_name::parse(line(), ' '),
        }
    }

    fn save(&self, scenario: &Scenario) {
        let selection =
            self.selection.map(|subject| subject_name::print(subject, ' ')).unwrap_or_default();
        let text = format!("{}\n{}\n{selection}", self.given.print(), self.tab.word());
        write_for_tab(&name(scenario), &text);
    }
}

/// The last saved state and the last playback position, used to detect changes.
#[derive(Default)]
pub(super) struct Persistence {
    of: usize,
    saved: SavedLesson,
    /// The run, its generation, the time and the view, while paused.
    place: Option<(u32, u32, Ms, LinkedView)>,
    /// The fragment at the time when that position was reached.
    fragment: String,
}

impl App {
    /// Saves changed lesson state and schedules a URL update when the paused position changes.
    pub(super) fn persist(&mut self) {
        if self.play.scenario().id.is_empty() {
            let text = self.play.text();
            self.play.bookmarks_mut().follow_source(text);
        }
        let (given, scenario) = (Rc::clone(self.play.answers()), self.play.scenario());
        let saved = SavedLesson { given, tab: self.state.tab, selection: self.run_view.selection };
        let of = Rc::as_ptr(scenario) as usize;
        // Skip the first call, which precedes restoring the state for the URL. After that, opening
        // a lesson from the start overwrites its saved state.
        if self.persistence.of != 0
            && (self.persistence.of != of || self.persistence.saved != saved)
        {
            saved.save(scenario);
        }
        (self.persistence.of, self.persistence.saved) = (of, saved);
        let generation = self.play.data().generation;
        let paused = !self.play.is_playing() && !self.play.is_seeking();
        let place =
            paused.then(|| (self.play.run_number(), generation, self.play.now(), self.view()));
        if self.persistence.place != place {
            self.effects.push(Effect::AwaitRest(paused));
            self.persistence.fragment.clone_from(&self.location.fragment);
            self.persistence.place = place;
        }
    }

    /// The address changes before the browser reports that, and a link that is about to open stays.
    pub(super) fn save_resting_position(&mut self) {
        if self.persistence.fragment == self.location.fragment {
            self.save_position();
        }
    }

    /// Saves the current time when the page is left during playback, since the URL does not have
    /// it.
    pub(super) fn leave(&self) {
        if self.play.is_playing() && !self.is_welcoming() {
            write_for_tab(LEFT, &format!("{}\n{}", self.play.now(), self.location.fragment));
        }
    }

    /// Restores the saved answers, panel tab and selection.
    pub(super) fn restore_lesson_state(&mut self) {
        let saved = SavedLesson::load(self.play.scenario());
        self.play.set_answers(Rc::clone(&saved.given));
        (self.state.tab, self.run_view.selection) = (saved.tab, saved.selection);
        (self.persistence.of, self.persistence.saved) =
            (Rc::as_ptr(self.play.scenario()) as usize, saved);
    }
}

/// Takes the time saved when this URL was left during playback. Returns it only once.
pub(super) fn left_at(location: &Location) -> Option<Ms> {
    let left = take_for_tab(LEFT)?;
    let (at_ms, address) = left.split_once('\n')?;
    (address == location.fragment).then(|| at_ms.parse().ok()).flatten()
}

/// Returns the storage key: by id for a lesson, by a hash of the source for a custom scenario.
fn name(scenario: &Scenario) -> String {
    match scenario.lesson_id() {
        Some(id) => format!("{LESSON}{id}"),
        None => format!("{LESSON}{:016x}", StableHasher::of(&scenario.text)),
    }
}
