//! Playing the choices of a lesson's exercise, and keeping its verdict current.

use std::rc::Rc;

use crate::app::App;
use crate::app::address::Entry;
use crate::app::address::Start;
use crate::app::effect::FocusTarget;
use crate::lesson::stops::Stop;
use crate::lesson::verdict::{Choice, ExerciseState};
use crate::player::Exercise;

impl App {
    pub(in crate::app) fn solve(&mut self, is_solved: bool) {
        if is_solved {
            return self.choose(Choice::Solution);
        }

        self.restore_lesson();
        self.go_to(Stop::Exercise);
        self.visit(Stop::Exercise);
    }

    pub(in crate::app) fn choose(&mut self, choice: Choice) {
        let scenario = Rc::clone(self.play.scenario());
        if let Some(source) = self.exercise().choose(&scenario, choice) {
            self.play_attempt(&source);
        }
    }

    /// Shows the time of the last step with another position of the slider. One drag is one entry in
    /// the history.
    pub(in crate::app) fn slide(&mut self, seconds: u32) {
        let scenario = Rc::clone(self.play.scenario());
        let choice = Choice::Slider(seconds);
        let Some(source) = self.exercise().choose(&scenario, choice) else {
            return;
        };

        if !self.focus.verdict.is_slid() {
            self.rerun(&source);
        } else if self.run_version(&source, Some(Start::Instant(0))) {
            self.update_url(Entry::Same, None);
        }
        self.play.jump_to(scenario.program.steps.last().map_or(0, |step| step.at_ms));
        self.visit(Stop::Exercise);
    }

    /// Plays the variation that breaks a lucky choice.
    pub(in crate::app) fn vary(&mut self) {
        let Some(source) = self.exercise().vary() else { return };

        self.play_attempt(&source);
        if !self.screen.is_presenting() {
            self.move_focus(FocusTarget::Exercise);
        }
    }

    /// Whether Next plays a variation.
    pub(in crate::app) fn offers_variation(&self) -> bool {
        self.focus.shared.stop == Stop::Exercise && self.focus.verdict.verdict.offer().is_some()
    }

    fn play_attempt(&mut self, source: &str) {
        self.rerun(source);
        self.play.jump_to(self.lead_in_ms());
        self.visit(Stop::Exercise);
        self.play.play_to(Stop::Exercise, (Stop::Exercise, self.play.until_ms()));
    }

    /// Returns the exercise of the open lesson.
    fn exercise(&mut self) -> &mut Exercise {
        let original = self.original();
        let exercise = &mut self.focus.exercise;

        exercise.take_if(|known| *known.original() != original);
        exercise.get_or_insert_with(|| Box::new(Exercise::new(original)))
    }

    /// Judges the open run. Returns whether to render.
    pub(in crate::app) fn follow_exercise(&mut self) -> bool {
        let has_exercise = !self.play.scenario().program.goals.is_empty()
            && self.comparison.is_none()
            && !self.is_challenge();

        let mut state = Some(ExerciseState::default());
        if has_exercise {
            self.exercise();
            let has_left = !self.current_stop().is_closing();
            if let Some(exercise) = &mut self.focus.exercise {
                if has_left && !exercise.has_made(self.play.scenario()) {
                    exercise.forget_variations();
                }
                state = exercise.judge(&self.play);
            }
        }

        let Some(state) = state else {
            self.request_frame();
            return false;
        };
        if state == *self.focus.verdict {
            return false;
        }
        self.focus.verdict = Rc::new(state);
        true
    }
}
