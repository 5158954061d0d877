//! What this tab of the browser keeps of a lesson, so that loading the page again, or coming back to the
//! lesson by the browser's way back, finds it as it was left: what was answered and opened in it, the
//! open tab of the panel, and what was selected. Another tab of the browser begins anew.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use lockstep_sim::base::hash::StableHasher;
use lockstep_sim::base::ids::{
    BrokerId, ClientId, MessageGroupId, MessageQueue, Ms, MsgId, ProducerId, TopicId,
};
use lockstep_sim::world::subject::Subject;
use web_sys::Storage;

use super::link::{Entry, Link};
use super::App;
use crate::state::lesson::answers::Answers;
use crate::state::lesson::scenario::Scenario;
use crate::state::msg::{Msg, Tab};

/// Beginning of the names under which it lies.
const LESSON: &str = "lockstep.lesson.";

/// Where the run stood when the page was left.
const LEFT: &str = "lockstep.left";

/// How long people stand at an instant before the address follows. Browsers refuse to have it written
/// more than some three times a second.
const STANDS_MS: u32 = 400;

/// What is kept of a lesson.
#[derive(Clone, Debug, Default, PartialEq)]
struct Kept {
    given: Rc<Answers>,
    tab: Tab,
    selection: Option<Subject>,
}

impl Kept {
    fn load(scenario: &Scenario) -> Self {
        let text = storage().and_then(|storage| storage.get_item(&name(scenario)).ok()?);
        let text = text.unwrap_or_default();
        let mut lines = text.lines();
        let mut line = || lines.next().unwrap_or_default();
        let given = Rc::new(Answers::parse(line()));
        Self { given, tab: Tab::of_word(line()).unwrap_or_default(), selection: subject(line()) }
    }

    fn save(&self, scenario: &Scenario) {
        let selection = self.selection.map(word).unwrap_or_default();
        let text = format!("{}\n{}\n{selection}", self.given.print(), self.tab.word());
        keep(&name(scenario), &text);
    }
}

/// What was kept last, and where the clock stood when the address was looked at last.
#[derive(Default)]
pub(super) struct Keeps {
    of: usize,
    kept: Kept,
    place: Option<(u32, u32, Ms)>,
    follows: Option<Timeout>,
}

impl App {
    /// Keeps what people gave and chose, and lets the address follow where they stand.
    pub(super) fn keep(&mut self) {
        let (given, scenario) = (Rc::clone(&self.play.given), &self.play.scenario);
        let kept = Kept { given, tab: self.state.tab, selection: self.state.selection };
        let of = Rc::as_ptr(scenario) as usize;
        // Before anything else, what the address asks for is taken up; a lesson that is begun anew has
        // nothing of what was kept of it.
        if self.keeps.of != 0 && (self.keeps.of != of || self.keeps.kept != kept) {
            kept.save(scenario);
        }
        (self.keeps.of, self.keeps.kept) = (of, kept);
        let generation = self.play.core.read().generation;
        let stands = !self.play.clock.playing();
        let place = stands.then(|| (self.play.run, generation, self.play.now()));
        if self.keeps.place != place {
            self.keeps.place = place;
            let (on, address) = (self.on.clone(), Link::written());
            // The browser changes the address first and tells of it later: another one is about to be opened.
            let stood = move || {
                if Link::written() == address {
                    on.emit(Msg::Stood);
                }
            };
            self.keeps.follows = place.map(|_| Timeout::new(STANDS_MS, stood));
        }
    }

    /// Writes where people stand into the page's address, so that loading the page again finds it.
    /// Whatever else the address names stays: it is about to be opened, or could not be.
    pub(super) fn keep_place(&self) {
        let link = self.link(Some(self.play.now()));
        let of_page = Link::of_page().filter(|page| page.is_nothing() || page.is_beside(&link));
        if of_page.is_some() && self.state.offered.is_none() {
            link.keep(Entry::Same);
        }
    }

    /// The page is left: where a run plays, the address does not say at which instant.
    pub(super) fn leave(&self) {
        if self.play.clock.playing() {
            keep(LEFT, &format!("{}\n{}", self.play.now(), Link::written()));
        }
    }

    /// Takes up what was given and chosen when people were here last.
    pub(super) fn take_up(&mut self) {
        let kept = Kept::load(&self.play.scenario);
        self.play.given = Rc::clone(&kept.given);
        (self.state.tab, self.state.selection) = (kept.tab, kept.selection);
        (self.keeps.of, self.keeps.kept) = (Rc::as_ptr(&self.play.scenario) as usize, kept);
    }
}

/// The instant at which the page of this address was left while it played; told once.
pub(super) fn left_at() -> Option<Ms> {
    let storage = storage()?;
    let left = storage.get_item(LEFT).ok()??;
    // Kept by a browser that takes nothing away, it would be told again.
    let _ = storage.remove_item(LEFT);
    let (at_ms, address) = left.split_once('\n')?;
    (address == Link::written()).then(|| at_ms.parse().ok()).flatten()
}

/// Lessons by their ids, other texts by what they say.
fn name(scenario: &Scenario) -> String {
    match scenario.lesson_id() {
        Some(id) => format!("{LESSON}{id}"),
        None => format!("{LESSON}{:016x}", StableHasher::of(&scenario.text)),
    }
}

/// A thing in one word: its kind and its numbers, which are the same whenever the run is played.
fn word(subject: Subject) -> String {
    let queue = |kind, of: MessageQueue| format!("{kind} {} {} {}", of.topic.0, of.broker.0, of.id);
    match subject {
        Subject::Message(MsgId(id)) => format!("m {id}"),
        Subject::Queue(of) => queue('q', of),
        Subject::Lock(of) => queue('l', of),
        Subject::Client(ClientId(id)) => format!("c {id}"),
        Subject::Producer(ProducerId(id)) => format!("p {id}"),
        Subject::MessageGroup(MessageGroupId(id)) => format!("g {id}"),
        Subject::Level(level) => format!("d {level}"),
    }
}

/// The thing of a word; a run that has none of it selects nothing.
fn subject(word: &str) -> Option<Subject> {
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
        "g" => Subject::MessageGroup(MessageGroupId(short()?)),
        "d" => Subject::Level(id.try_into().ok()?),
        _ => return None,
    })
}

fn keep(name: &str, text: &str) {
    // A full or forbidden storage costs only what a page that is loaded again would know.
    if let Some(storage) = storage() {
        let _ = storage.set_item(name, text);
    }
}

fn storage() -> Option<Storage> {
    web_sys::window()?.session_storage().ok()?
}
