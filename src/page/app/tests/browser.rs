//! A browser tab without a browser: it performs the app's effects, and has a history.

use std::cell::Cell;
use std::collections::VecDeque;
use std::rc::Rc;

use lockstep_sim::base::hash::StableHasher;

use crate::app::App;
use crate::app::address::{Entry, Location};
use crate::app::effect::{Effect, Event, Input};
use crate::app::host::Host;
use crate::app::late::LATE;
use crate::app::msg::{Msg, PlaybackMsg};
use crate::app::screen::View;
use crate::app::{focus_view, playground, setup, teaching};
use crate::base::storage::{self, Area, in_memory};
use crate::fixtures::LESSONS;

const URL: &str = "https://example.org/lockstep/";
const FRAME_MS: f64 = 100.0;

thread_local! {
    static DATE_MS: Cell<f64> = const { Cell::new(1e12) };
}

pub(super) struct Tab {
    pub app: App,
    history: Vec<Location>,
    /// The index of the current entry.
    index: usize,
    is_resting: bool,
    real_ms: f64,
    /// The texts that the app has copied.
    pub clipboard: Vec<Rc<str>>,
}

/// The title and the hash of a source.
type Source = (String, u64);

/// The identity of a screen, as a user sees it.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Shown {
    Welcome,
    Course,
    Run { source: Source, at_ms: i64, is_playground: bool, is_compared: bool },
    Slide { number: usize, source: Option<Source> },
}

fn host(is_reload: bool) -> Host {
    Host {
        real_time: || 0.0,
        date: || DATE_MS.replace(DATE_MS.get() + 1.0),
        matches: |_| false,
        url: URL.into(),
        language: "en-US".into(),
        is_reload,
    }
}

fn clear(area: Area) {
    in_memory::keys(area).iter().for_each(|key| in_memory::remove(area, key));
}

impl Tab {
    /// Opens a link in a new tab, which has an empty session storage.
    pub(super) fn open(link: &str) -> Self {
        clear(Area::Tab);
        Self::load(
            Location { fragment: link.trim_start_matches(URL).to_owned(), state: None },
            false,
        )
    }

    fn load(location: Location, is_reload: bool) -> Self {
        let app = App::new(host(is_reload), location.clone());
        let history = vec![location];
        let mut tab =
            Self { app, history, index: 0, is_resting: false, real_ms: 0.0, clipboard: Vec::new() };
        tab.start();
        tab
    }

    fn start(&mut self) {
        self.perform();
        self.send(Input::Browser(Event::Loaded(Some(&LATE))));
    }

    pub(super) fn location(&self) -> &Location {
        &self.history[self.index]
    }

    pub(super) fn reload(&mut self) {
        self.send(Input::Browser(Event::Leaving));
        self.app = App::new(host(true), self.location().clone());
        self.is_resting = false;
        self.start();
    }

    /// Returns what a reload would show, and leaves the tab and the storage as they are.
    pub(super) fn shown_after_reload(&mut self) -> Shown {
        let areas = [Area::Tab, Area::Shared];
        let stored = areas.map(|area| storage::entries(area, ""));

        self.app.update(Input::Browser(Event::Leaving));
        let mut twin = Self::load(self.location().clone(), true);
        twin.rest();

        for (area, entries) in areas.into_iter().zip(stored) {
            clear(area);
            entries.iter().for_each(|(key, value)| assert!(in_memory::set(area, key, value)));
        }
        twin.shown()
    }

    /// Follows a link within the page.
    pub(super) fn click(&mut self, fragment: &str) {
        self.push(Location { fragment: fragment.to_owned(), state: None });
        self.app.set_location(self.location().clone());
        self.send(Input::Browser(Event::Navigated));
    }

    pub(super) fn back(&mut self) {
        self.go_to(self.index.saturating_sub(1));
    }

    pub(super) fn forward(&mut self) {
        self.go_to((self.index + 1).min(self.history.len() - 1));
    }

    fn go_to(&mut self, index: usize) {
        let has_changed = self.history[index].fragment != self.location().fragment;
        self.index = index;
        self.app.set_location(self.location().clone());
        self.app.update(Input::Browser(Event::Traversed));
        self.perform();
        if has_changed {
            self.send(Input::Browser(Event::Navigated));
        }
    }

    fn push(&mut self, location: Location) {
        self.history.truncate(self.index + 1);
        self.history.push(location);
        self.index += 1;
    }

    /// Sends a message, and lets its downloads arrive and two frames pass.
    pub(super) fn send(&mut self, input: impl Into<Input>) {
        self.app.update(input.into());
        self.perform();
        self.wait(2);
    }

    pub(super) fn wait(&mut self, frames: usize) {
        for _ in 0..frames {
            self.real_ms += FRAME_MS;
            self.app.tick(self.real_ms);
            self.perform();
        }
    }

    /// Pauses, and waits until the address has the time.
    pub(super) fn rest(&mut self) {
        self.send(Msg::Playback(PlaybackMsg::Pause));
        if std::mem::take(&mut self.is_resting) {
            self.send(Input::Browser(Event::Rested));
        }
    }

    fn perform(&mut self) {
        let mut inputs = VecDeque::new();
        loop {
            for effect in self.app.take_effects() {
                inputs.extend(self.perform_one(effect));
            }
            let Some(input) = inputs.pop_front() else { return };
            self.app.update(input);
        }
    }

    fn perform_one(&mut self, effect: Effect) -> Option<Input> {
        match effect {
            Effect::Send(input) => return Some(input),
            Effect::Fetch(path, download) => {
                let lesson = LESSONS.iter().find(|(id, _)| path == format!("lessons/{id}.scn"));
                let text = lesson.map(|(_, text)| Rc::from(text.as_bytes()));
                return Some(Input::Browser(Event::Fetched(download, text)));
            }
            Effect::Copy(text) => {
                self.clipboard.push(text);
                return Some(Input::Browser(Event::Copied(true)));
            }
            Effect::WriteHistory(Entry::New, location) => self.push(location),
            Effect::WriteHistory(Entry::Same, location) => self.history[self.index] = location,
            Effect::AwaitRest(waits) => self.is_resting = waits,
            Effect::RequestFrame
            | Effect::Apply(_)
            | Effect::Present(_)
            | Effect::Focus(_)
            | Effect::OpenFixes
            | Effect::ShowNotes(_) => {}
        }
        None
    }

    pub(super) fn shown(&self) -> Shown {
        let app = &self.app;
        let text = app.play.text();
        let source = (storage::title_of(&text).to_owned(), StableHasher::of(&text));
        if app.screen.is_presenting() && !app.play.is_playground() {
            // A text slide covers the run.
            let position = app.position();
            Shown::Slide {
                number: position.number(),
                source: position.interlude().is_none().then_some(source),
            }
        } else if app.shows_course() {
            Shown::Course
        } else if app.is_welcoming() {
            Shown::Welcome
        } else {
            Shown::Run {
                source,
                at_ms: app.play.now(),
                is_playground: app.play.is_playground(),
                is_compared: app.comparison.is_some(),
            }
        }
    }

    pub(super) fn lesson(&self) -> Option<&str> {
        self.app.play.scenario().lesson_id().filter(|_| !self.app.shows_course())
    }

    pub(super) fn view(&self) -> View {
        self.app.screen.view()
    }
}

pub(super) fn lesson_text(id: &str) -> &'static str {
    LESSONS.iter().find(|(known, _)| *known == id).unwrap().1
}

macro_rules! into_input {
    ($($variant:ident($message:ty)),*) => {$(
        impl From<$message> for Input {
            fn from(message: $message) -> Self {
                Self::$variant(message)
            }
        }
    )*};
}

into_input!(
    View(Msg),
    Focus(focus_view::context::Request),
    Playground(playground::context::Request),
    Setup(setup::context::Request),
    Teaching(teaching::context::Request)
);
