//! Opening the live playground, and returning from it to a lesson or slide.

use std::rc::Rc;

use lockstep_view::compare::Side;

use super::LiveState;
use crate::app::link::Entry;
use crate::app::Root;
use crate::state::focus_view::Screen;
use crate::state::history::Version;
use crate::state::lesson::answers::Answers;
use crate::state::lesson::resume::ResumePoint;
use crate::state::lesson::stops::Stop;
use crate::state::live::{STARTER, STARTER_READY_MS};
use crate::state::msg::{Msg, Start};
use crate::state::storage::title_of;
use crate::state::teaching::slides::Slide;

/// The position in a lesson from which the playground was opened.
pub(super) struct Origin {
    given: Rc<Answers>,
    stop: Stop,
    slide: Option<Slide>,
}

impl Root {
    /// Opens the playground with its own scenario. `entry` is the history entry for its link.
    pub(in crate::app) fn open_starter(&mut self, entry: Entry) {
        self.save_position();
        let start = Version { text: STARTER.into(), at_ms: Some(STARTER_READY_MS) };
        if self.run("", STARTER, Some(Start::Instant(STARTER_READY_MS))) {
            self.playground.forget_history();
            self.state.shows_results = false;
            self.set_screen(Screen::Focus);
            self.play.set_live(true);
            self.live = Some(Box::new(LiveState::new(STARTER, start, None, &self.chunk.send)));
            self.update_url(entry, Some(STARTER_READY_MS));
        }
    }

    /// Continues the open run in the playground, unless that is open.
    pub(in crate::app) fn start_live(&mut self) {
        let (text, scenario) = (self.play.text(), Rc::clone(&self.play.scenario));
        // The workbench may have replaced the scenario.
        self.live.take_if(|live| title_of(&live.start.text) != title_of(&text));
        if self.live.is_none() {
            let is_linked = self.play.is_live();
            let has_steps = !scenario.program.beats.is_empty() && !self.is_welcoming();
            let origin = (has_steps && !is_linked || self.state.presenting).then(|| self.origin());
            // A link has the user's actions among its lines, so they are what its script lacks.
            let script = match scenario.lesson_text().filter(|_| scenario.changed.is_some()) {
                _ if title_of(&text) == title_of(STARTER) => STARTER.into(),
                Some(lesson) if is_linked => lesson,
                _ => Rc::clone(&text),
            };
            let at_ms = if *script == *STARTER { STARTER_READY_MS } else { self.play.now() };
            let start = Version { text: Rc::clone(&script), at_ms: Some(at_ms) };
            self.playground.forget_history();
            self.live = Some(Box::new(LiveState::new(&script, start, origin, &self.chunk.send)));
        }
        if !self.play.is_live() {
            self.save_position();
            self.play.clock.set_playing(false);
            self.play.set_live(true);
            self.state.selection = None;
            self.update_url(Entry::New, Some(self.play.now()));
        }
    }

    fn origin(&self) -> Origin {
        let slide = self.state.presenting.then(|| self.position()).map(|at| at.slides[at.slide]);
        Origin { given: Rc::clone(&self.play.given), stop: self.current_stop(), slide }
    }

    /// Returns to the step or slide from which the playground was opened.
    pub(in crate::app) fn leave_live(&mut self) {
        self.save_position();
        let Some(live) = self.live.take() else { return };
        self.play.set_live(false);
        self.playground.forget_history();
        let Some(origin) = live.origin else { return self.resume_lesson() };
        let Version { text, at_ms } = live.start;
        self.run("", &text, at_ms.map(Start::Instant));
        self.play.core_of(Side::First).write().end_animation();
        self.play.given = origin.given;
        self.visit(origin.stop);
        self.teaching.visited = origin.slide.map(|slide| (self.play.run, slide));
        self.update_url(Entry::New, at_ms);
    }

    /// Opens the lesson that a linked playground continues, where the learner last left it.
    fn resume_lesson(&mut self) {
        let Some(id) = self.play.scenario.lesson_id().map(Rc::<str>::from) else { return };
        match ResumePoint::load().filter(|point| *point.place.lesson.id == *id) {
            Some(point) => self.fetch_point(point, false),
            None => drop(self.dispatch(Msg::OpenScenario(id))),
        }
    }
}
