//! Opening the playground, and returning from it to a lesson or slide.

use std::rc::Rc;

use lockstep_sim::base::ids::Ms;

use crate::app::App;
use crate::app::address::Start;
use crate::app::address::{Address, Entry};
use crate::app::fetch::Purpose;
use crate::app::msg::Msg;
use crate::app::msg::OpenMsg;
use crate::app::screen::View;
use crate::base::history::{History, Version};
use crate::base::preferences::{read_for_tab, write_for_tab};
use crate::base::storage::title_of;
use crate::i18n::live::ChallengeText;
use crate::lesson::answers::Answers;
use crate::lesson::resume::ResumePoint;
use crate::playground::{Challenge, NEW_SHOP, Origin, STARTER_READY_MS, SavedRun, Task};
use crate::teaching::challenge_number;

/// Session storage key of a teacher's challenge without the user's actions, which the address mixes
/// into its source.
const OWN_CHALLENGE: &str = "lockstep.challenge";

impl App {
    /// Opens the playground with its own scenario, or with the challenge that the address names.
    pub(in crate::app) fn open_playground(&mut self) {
        let (entry, name, number_in_track, question) = match self.address.clone() {
            Address::Playground => (Entry::Same, None, None, None),
            Address::Challenge { name, number_in_track } => {
                (Entry::Same, Some(name), number_in_track, None)
            }
            Address::Question(id) => (Entry::Same, None, None, Some(id)),
            _ => (Entry::New, None, None, None),
        };
        match name.as_ref().and_then(|name| Challenge::built_in(name.parse().ok()?)) {
            Some(challenge) => {
                challenge_number::save(&challenge, number_in_track);
                self.open_in_playground(&challenge.source, challenge.start_ms, None, entry);
            }
            None => {
                self.open_in_playground(NEW_SHOP, STARTER_READY_MS, None, entry);
                let error = name.map(|name| ChallengeText(self.settings.locale).unknown(&name));
                self.control(|controller, _| controller.error = error);
                match question {
                    Some(id) => self.ask_by_id(id),
                    None => self.offer_last_run(),
                }
            }
        }
    }

    /// Opens a challenge. A presenter can return from it to the slide.
    pub(in crate::app) fn open_challenge(
        &mut self,
        challenge: &Challenge,
        number_in_track: Option<usize>,
    ) {
        challenge_number::save(challenge, number_in_track);
        let earlier = self.playground.as_mut().and_then(|playground| playground.origin.take());
        let origin = self.screen.is_presenting().then(|| earlier.unwrap_or_else(|| self.origin()));
        self.open_in_playground(&challenge.source, challenge.start_ms, origin, Entry::New);
    }

    /// Opens the lesson's experiment, on the unchanged lesson at its last step.
    pub(in crate::app) fn open_experiment(&mut self) {
        let scenario = Rc::clone(self.play.scenario());
        let (program, origin) = (&scenario.program, self.origin());
        let Some(step) = program.steps.last() else { return };
        self.open_in_playground(&scenario.lesson_text(), step.at_ms, Some(origin), Entry::New);
        let task =
            program.framing.twists.first().map(|twist| Task::Experiment(twist.clone().into()));
        self.control(|controller, _| controller.task = task);
    }

    /// Opens a scenario in the playground, paused. `entry` is the history entry for its link.
    fn open_in_playground(
        &mut self,
        script: &str,
        at_ms: Ms,
        origin: Option<Origin>,
        entry: Entry,
    ) {
        self.save_position();
        if self.run("", script, Some(Start::Instant(at_ms))) {
            self.begin_document();
            self.close_playground();
            self.play.set_playground(true);
            self.set_screen(View::Diagram);
            self.play.end_animation();
            self.begin_playground(Version { text: script.into(), at_ms: Some(at_ms) }, origin);
            self.update_url(entry, Some(at_ms));
        }
    }

    /// Starts an experiment whose script and Reset are `start`.
    pub(super) fn begin_playground(&mut self, start: Version, origin: Option<Origin>) {
        if Challenge::read(&start.text).is_some_and(|challenge| challenge.number.is_none()) {
            write_for_tab(OWN_CHALLENGE, &start.text);
        }
        SavedRun::begin_visit();

        self.set_controller(start, origin);
        self.play.set_history(History::default());
    }

    /// Leaves the playground for another scenario that the user has run in the editor. A challenge
    /// restarts, with the edited source as its script.
    pub(in crate::app) fn follow_edited_source(&mut self, replaced: &str) {
        let is_challenge = self.is_challenge();
        if is_challenge {
            write_for_tab(OWN_CHALLENGE, "");
        }

        let is_other =
            self.play.is_playground() && title_of(replaced) != title_of(&self.play.text());
        if is_challenge || is_other {
            self.close_playground();
            self.play.set_playground(is_challenge);
            self.update_url(Entry::Same, None);
        }
    }

    /// Gives the controls to a scenario outside the playground. Whatever the user wrote in its source
    /// is its script, which no action replaces.
    fn attach_controls(&mut self) {
        if self.playground.is_none() && self.restore_playground() {
            return;
        }

        if !self.playground.as_ref().is_some_and(|state| state.controller.knows(&self.play)) {
            let text = Rc::clone(&self.play.scenario().text);
            self.set_controller(Version { text, at_ms: Some(0) }, None);
        }
    }

    /// Continues the open run in the playground, unless it has the controls.
    pub(in crate::app) fn start_playground(&mut self) {
        if self.play.is_interactive() && !self.play.is_playground() {
            return self.attach_controls();
        }

        let text = self.play.text();
        self.control(|controller, player| controller.follow_scenario(player));
        // The workbench may have replaced the scenario.
        self.playground.take_if(|state| title_of(state.controller.script()) != title_of(&text));
        if self.playground.is_none() && !self.restore_playground() {
            let has_steps = !self.play.scenario().program.steps.is_empty() && !self.is_welcoming();
            let has_origin = has_steps && !self.play.is_playground() || self.screen.is_presenting();
            let origin = has_origin.then(|| self.origin());
            let script = self.script();
            let at_ms = match Challenge::read(&script) {
                Some(challenge) if script == text => {
                    self.play.seek_time(challenge.start_ms);
                    challenge.start_ms
                }
                Some(challenge) => challenge.start_ms,
                None if *script == *NEW_SHOP => STARTER_READY_MS,
                None => self.play.now(),
            };
            // A tab that was stored without a record has its user's attempt only in the address.
            let is_own = self.is_reopened && !SavedRun::is_in_tab();
            self.begin_playground(Version { text: script, at_ms: Some(at_ms) }, origin);
            if is_own {
                self.control(|controller, _| controller.accept_as_own(text));
            }
        }
        if !self.play.is_playground() {
            self.begin_document();
            self.save_position();
            self.play.pause();
            self.play.set_playground(true);
            self.close_card();
            self.update_url(Entry::New, Some(self.play.now()));
        }
    }

    /// Returns the open source without the user's actions, which a link has among its lines.
    fn script(&self) -> Rc<str> {
        let (text, scenario) = (self.play.text(), self.play.scenario());
        let has_same_title = |other: &str| title_of(other) == title_of(&text);
        if self.is_challenge() {
            let is_revisit = self.is_own_entry();
            let own = read_for_tab(OWN_CHALLENGE).filter(|own| is_revisit && !own.is_empty());
            let own = own.filter(|own| Challenge::is_attempt_at(own, &text)).map(Rc::from);
            return Challenge::original_of(&text).map(Rc::from).or(own).unwrap_or(text);
        }
        if has_same_title(NEW_SHOP) {
            return NEW_SHOP.into();
        }
        let is_linked_edit = scenario.changed.is_some() && self.play.is_playground();
        if is_linked_edit { scenario.lesson_text() } else { text }
    }

    /// Returns the position from which the playground was opened, while that is shown.
    pub(in crate::app) fn playground_origin(&self) -> Option<&Origin> {
        self.playground.as_ref().filter(|_| self.shows_playground())?.origin.as_ref()
    }

    fn origin(&self) -> Origin {
        let position = self.screen.is_presenting().then(|| self.position());
        let is_unchanged = self.play.edited().is_none();
        Origin {
            version: self.play.version(),
            lesson_id: if is_unchanged {
                self.play.scenario().id.to_string()
            } else {
                String::new()
            },
            answers: self.play.answers().print(),
            stop: self.current_stop(),
            slide: position.as_ref().map(|position| position.slides[position.slide]),
            slide_number: position.map(|position| position.number()),
        }
    }

    /// Returns to the step or slide from which the playground was opened.
    pub(in crate::app) fn leave_playground(&mut self) {
        self.save_position();
        let Some(playground) = self.playground.take() else { return };
        self.play.set_playground(false);
        self.play.set_history(History::default());
        let Some(origin) = playground.origin else { return self.resume_lesson() };
        let Version { text, at_ms } = origin.version;
        self.run(&origin.lesson_id, &text, at_ms.map(Start::Instant));
        self.play.end_animation();
        self.play.set_answers(Rc::new(Answers::parse(&origin.answers)));
        if origin.slide.is_some() && !self.screen.is_presenting() {
            self.present(true);
        }
        self.visit(origin.stop);
        self.teaching.visited = origin.slide.map(|slide| (self.play.run_number(), slide));
        self.update_url(Entry::New, at_ms);
    }

    /// Opens the lesson that a linked playground continues, where the learner last left it.
    fn resume_lesson(&mut self) {
        let Some(id) = self.play.scenario().lesson_id().map(Rc::<str>::from) else { return };
        match ResumePoint::of(&id) {
            Some(point) => {
                // The playground's address would open the lesson in the playground again.
                self.write_address(Entry::New, &Address::of_lesson(&id));
                self.fetch_lesson(id, Purpose::Resume { point, is_preview: false });
            }
            None => drop(self.dispatch(Msg::Open(OpenMsg::Lesson(id)))),
        }
    }
}
