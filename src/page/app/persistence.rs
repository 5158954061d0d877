//! Lesson state in session storage: answers, revealed hints, the open panel tab and the selection.
//! It is restored after a reload or Back navigation. Each browser tab has its own copy.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use lockstep_sim::base::hash::StableHasher;
use lockstep_sim::base::ids::{
    BrokerId, ClientId, MessageQueue, Ms, MsgId, ProducerId, SeriesId, TopicId,
};
use lockstep_sim::world::subject::Subject;
use yew::Callback;

use super::Root;
use super::link::{Entry, Link};
use crate::app::msg::{Msg, Tab};
use crate::base::storage::{Watcher, watch};
use crate::lesson::answers::Answers;
use crate::lesson::scenario::Scenario;
use crate::player::bookmarks;
use crate::web::platform::storage::{read_for_tab, tab_storage, write_for_tab};

/// Prefix of the storage keys for lesson state.
const LESSON: &str = "lockstep.lesson.";

/// Storage key for the playback time at which the page was left.
const LEFT: &str = "lockstep.left";

/// Debounce delay before the URL follows the paused time. Browsers limit history updates to about
/// three per second.
const URL_DEBOUNCE_MS: u32 = 400;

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
        Self { given, tab: Tab::of_word(line()).unwrap_or_default(), selection: subject(line()) }
    }

    fn save(&self, scenario: &Scenario) {
        let selection = self.selection.map(word).unwrap_or_default();
        let text = format!("{}\n{}\n{selection}", self.given.print(), self.tab.word());
        write_for_tab(&name(scenario), &text);
    }
}

/// The last saved state and the last playback position, used to detect changes.
pub(super) struct Persistence {
    of: usize,
    saved: SavedLesson,
    /// The run, its generation, the time and the parameters of the open node, while paused.
    place: Option<(u32, u32, Ms, String)>,
    follows: Option<Timeout>,
    _bookmarks: Rc<Watcher>,
}

impl Persistence {
    /// `onbookmarks` is called when a tab has changed stored bookmarks.
    pub(crate) fn new(onbookmarks: Callback<()>) -> Self {
        Self {
            of: 0,
            saved: SavedLesson::default(),
            place: None,
            follows: None,
            _bookmarks: watch(bookmarks::PREFIX, onbookmarks),
        }
    }
}

impl Root {
    /// Saves changed lesson state and schedules a URL update when the paused position changes.
    pub(super) fn persist(&mut self) {
        if self.play.scenario().id.is_empty() {
            let text = self.play.text();
            self.play.bookmarks_mut().follow_source(text);
        }
        let (given, scenario) = (Rc::clone(self.play.answers()), self.play.scenario());
        let saved = SavedLesson { given, tab: self.state.tab, selection: self.state.selection };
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
        let place = paused
            .then(|| (self.play.run_number(), generation, self.play.now(), self.view_parameters()));
        if self.persistence.place != place {
            let (on, address) = (self.on.clone(), Link::written());
            // The URL changes before `hashchange` fires; do not overwrite a link that is about to
            // open.
            let save_position = move || {
                if Link::written() == address {
                    on.emit(Msg::Stood);
                }
            };
            self.persistence.follows = paused.then(|| Timeout::new(URL_DEBOUNCE_MS, save_position));
            self.persistence.place = place;
        }
    }

    /// Writes the current time to the URL, so that a reload restores it. A URL that names another
    /// scenario is left alone: it is about to open, or failed to open.
    pub(super) fn save_position(&self) {
        let link = self.link(Some(self.play.now()));
        let of_page = Link::of_page().filter(|page| page.is_nothing() || page.is_beside(&link));
        let is_shown = !self.course.is_open && self.state.offered.is_none();
        if of_page.is_some() && !self.is_welcoming() && is_shown {
            link.keep_for(Entry::Same, self.play.is_playground(), &self.view_parameters());
        }
    }

    /// Saves the current time when the page is left during playback, since the URL does not have
    /// it.
    pub(super) fn leave(&self) {
        if self.play.is_playing() && !self.is_welcoming() {
            write_for_tab(LEFT, &format!("{}\n{}", self.play.now(), Link::written()));
        }
    }

    /// Restores the saved answers, panel tab and selection.
    pub(super) fn restore_lesson_state(&mut self) {
        let saved = SavedLesson::load(self.play.scenario());
        self.play.set_answers(Rc::clone(&saved.given));
        (self.state.tab, self.state.selection) = (saved.tab, saved.selection);
        (self.persistence.of, self.persistence.saved) =
            (Rc::as_ptr(self.play.scenario()) as usize, saved);
    }
}

/// Takes the time saved when this URL was left during playback. Returns it only once.
pub(super) fn left_at() -> Option<Ms> {
    let storage = tab_storage()?;
    let left = storage.get_item(LEFT).ok()??;
    // If the removal fails, the same time is merely restored again.
    let _ = storage.remove_item(LEFT);
    let (at_ms, address) = left.split_once('\n')?;
    (address == Link::written()).then(|| at_ms.parse().ok()).flatten()
}

/// Returns the storage key: by id for a lesson, by a hash of the source for a custom scenario.
fn name(scenario: &Scenario) -> String {
    match scenario.lesson_id() {
        Some(id) => format!("{LESSON}{id}"),
        None => format!("{LESSON}{:016x}", StableHasher::of(&scenario.text)),
    }
}

/// Serializes a subject as its kind and ids, which are the same in every replay.
pub(super) fn word(subject: Subject) -> String {
    let queue = |kind, of: MessageQueue| format!("{kind} {} {} {}", of.topic.0, of.broker.0, of.id);
    match subject {
        Subject::Message(MsgId(id)) => format!("m {id}"),
        Subject::Queue(of) => queue('q', of),
        Subject::Lock(of) => queue('l', of),
        Subject::Client(ClientId(id)) => format!("c {id}"),
        Subject::Producer(ProducerId(id)) => format!("p {id}"),
        Subject::MessageGroup(SeriesId(id)) => format!("g {id}"),
        Subject::Level(level) => format!("d {level}"),
    }
}

/// Parses a serialized subject. One that does not exist in the run selects nothing.
pub(super) fn subject(word: &str) -> Option<Subject> {
    let mut parts = word.split(' ');
    let kind = parts.next()?;
    let mut number = || parts.next()?.parse::<u32>().ok();
    let id = number()?;
    let short = || u16::try_from(id).ok();
    let mut queue = || {
        let (topic, broker) = (TopicId(short()?), BrokerId(number()?.try_into().ok()?));
        Some(MessageQueue { topic, broker, id: number()?.try_into().ok()? })
    };
    Some(match kind {
        "m" => Subject::Message(MsgId(id)),
        "q" => Subject::Queue(queue()?),
        "l" => Subject::Lock(queue()?),
        "c" => Subject::Client(ClientId(short()?)),
        "p" => Subject::Producer(ProducerId(short()?)),
        "g" => Subject::MessageGroup(SeriesId(short()?)),
        "d" => Subject::Level(id.try_into().ok()?),
        _ => return None,
    })
}
