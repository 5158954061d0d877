//! Moving through the stops of a lesson, answering its questions and solving its exercise.

use std::rc::Rc;

use lockstep_sim::base::ids::Ms;

use crate::app::App;
use crate::app::address::Entry;
use crate::app::address::Start;
use crate::app::effect::Input;
use crate::app::msg::Msg;
use crate::app::msg::OpenMsg;
use crate::app::teaching::context::{Dialog, Request};
use crate::lesson::catalogue::{LessonPosition, next_of};
use crate::lesson::resume::ResumePoint;
use crate::lesson::stops::{Stop, locate, place, stops};
use crate::lesson::verdict::Choice;
use crate::player::Exercise;

/// Virtual time shown before the point at which a solved run diverges from the lesson.
const LEAD_IN_MS: Ms = 500;

impl App {
    pub(super) fn stops(&self) -> Vec<(Stop, Ms)> {
        stops(&self.play.scenario().program, self.play.asks_questions())
    }

    fn visited(&self) -> Option<Stop> {
        self.focus.visited.filter(|(run, _)| *run == self.play.run_number()).map(|(_, stop)| stop)
    }

    pub(in crate::app) fn visit(&mut self, stop: Stop) {
        self.focus.visited = Some((self.play.run_number(), stop));
        self.run_view.selection = None;
    }

    /// Returns the step or the question that a passage leads to.
    pub(in crate::app) fn destination(&self) -> Option<Stop> {
        let (stop, _) = self.play.playhead()?.passage.to;
        matches!(stop, Stop::Step(_) | Stop::Question(_)).then_some(stop)
    }

    /// Completes the way to a stop at once, so that a second press skips no caption. Returns false at rest.
    pub(in crate::app) fn finish_passage(&mut self) -> bool {
        let Some(at_ms) = self.play.destination_ms() else { return false };
        self.play.jump_to(at_ms);
        true
    }

    /// Pauses at a position on the timeline, but not beyond an unanswered question.
    pub(super) fn drag_to(&mut self, wanted: f64) {
        let all = self.stops();
        let current = match self.play.playhead() {
            Some(playhead) => playhead.place(&all),
            None => place(&all, (self.current_stop(), self.play.now())),
        };
        let is_open = |index: &usize| matches!(all[*index].0, Stop::Question(ask) if self.play.answers().answer(ask).is_none());
        let limit = (current.ceil() as usize..all.len()).find(is_open).unwrap_or(all.len() - 1);

        let position = wanted.min(limit as f64);
        let from = all[position.floor() as usize];
        let to = all[position.ceil() as usize];
        if from.1 == to.1 || to.0.is_closing() {
            return self.go_to(all[position.round() as usize].0);
        }

        if self.play.playhead().is_none_or(|at| at.passage.from != from || at.passage.to != to) {
            self.go_to(from.0);
            self.visit(to.0);
            self.play.play_to(from.0, to);
        }
        self.play.drag(position.fract());
    }

    /// Whether the run has diverged from the lesson, so that its steps no longer describe it.
    fn has_diverged(&self) -> bool {
        let (play, now_ms) = (&self.play, self.play.now());
        play.scenario().is_outdated_at(now_ms)
            || play.edited().is_some_and(|written| written.from_ms <= now_ms)
    }

    /// Whether the focus view shows the exercise with a changed or replayed run. An edited lesson
    /// opens there, but a manual action first shows its own outcome.
    pub(in crate::app) fn is_in_exercise(&self) -> bool {
        let has_goal = !self.play.scenario().program.goals.is_empty();
        let is_visited = self.visited() == Some(Stop::Exercise);
        let is_edited = self.has_diverged() && self.play.edited().is_none();
        self.comparison.is_none() && has_goal && (is_visited || is_edited)
    }

    /// Returns the stop of the session's position, which the picture may not have reached yet.
    pub(in crate::app) fn current_stop(&self) -> Stop {
        match self.visited() {
            Some(Stop::Takeaway) if !self.screen.is_presenting() => Stop::Takeaway,
            _ if self.is_in_exercise() => Stop::Exercise,
            _ if self.has_diverged() => Stop::Outcome,
            _ if self.screen.is_presenting() => self.position().kind().into(),
            visited => locate(&self.stops(), self.play.now(), self.play.answers(), visited),
        }
    }

    /// Whether the learner has a lesson to themselves, and rests at the time of this stop.
    pub(super) fn invites_at(&self, stop: Stop) -> bool {
        let is_shared =
            self.screen.is_presenting() || self.comparison.is_some() || self.host.is_embedded();
        let is_lesson = !self.shows_playground() && !self.is_welcoming();
        is_lesson && !is_shared && self.stops().contains(&(stop, self.play.now()))
    }

    /// Whether a stop is the step before the exercise, and shows its controls. Slides and the workbench
    /// have no room for them.
    pub(super) fn has_task(&self, stop: Stop) -> bool {
        let has_room =
            !self.screen.is_presenting() && !self.shows_workbench() && !self.host.is_embedded();
        let all = self.stops();
        let mut pairs = all.array_windows();
        let is_last = pairs.any(|[(own, _), (next, _)]| (*own, *next) == (stop, Stop::Exercise));

        has_room && is_last && matches!(stop, Stop::Step(_)) && self.comparison.is_none()
    }

    /// Whether Next would leave a question, an exercise or a takeaway.
    pub(super) fn waits_for_learner(&self) -> bool {
        let waits = match self.current_stop() {
            Stop::Question(ask) => self.play.answers().answer(ask).is_none(),
            Stop::Exercise | Stop::Takeaway => true,
            stop @ (Stop::Intro | Stop::Step(_) | Stop::Outcome) => self.has_task(stop),
        };
        waits && self.play.destination_ms().is_none()
    }

    pub(super) fn next_stop(&mut self) {
        if self.finish_passage() {
            return;
        }
        let (all, current, now_ms) = (self.stops(), self.current_stop(), self.play.now());
        let is_judged = current == Stop::Takeaway || self.focus.verdict.is_slid();
        if self.has_diverged() && now_ms < self.play.until_ms() && !is_judged {
            return self.play.play_to(current, (current, self.play.until_ms()));
        }

        let done = if self.has_task(current) { Stop::Exercise } else { current };
        let index = all.iter().position(|(stop, _)| *stop == done);
        // The outcome of a changed run takes the place of the remaining steps.
        let closing = || all.iter().position(|(stop, _)| stop.is_closing()).unwrap_or(all.len());
        let later = all.iter().skip(index.map_or_else(closing, |index| index + 1));
        let is_ahead = |(stop, at_ms): &&(Stop, Ms)| *at_ms >= now_ms || stop.is_closing();
        let Some(&(stop, at_ms)) = later.into_iter().find(is_ahead) else {
            return self.next_lesson();
        };
        self.play.pause();
        self.visit(stop);
        if !stop.is_closing() {
            self.play.play_to(current, (stop, at_ms));
        }
    }

    fn next_lesson(&mut self) {
        if self.is_in_track() {
            return self.next_in_track();
        }
        match self.play.scenario().lesson_id().and_then(next_of) {
            Some(next) => drop(self.dispatch(Msg::Open(OpenMsg::Lesson(next.lesson.id.into())))),
            None => {
                let is_core = LessonPosition::of_scenario(self.play.scenario())
                    .is_some_and(|place| place.is_core());
                self.go_to_course(false);
                if is_core {
                    self.send_to_chunk(Input::Teaching(Request::Show(Some(Dialog::Summary))));
                }
            }
        }
    }

    pub(super) fn previous_stop(&mut self) {
        if let Some(playhead) = self.play.playhead().filter(|_| self.destination().is_some()) {
            return self.go_to(playhead.passage.from.0);
        }

        let (all, current, now_ms) = (self.stops(), self.current_stop(), self.play.now());
        // In an edited run, the exercise's caption stands for all later steps.
        let goes_by_time = current == Stop::Exercise && self.keeps_edits();
        let index = all.iter().position(|(stop, _)| *stop == current).filter(|_| !goes_by_time);
        let first_closing = all.iter().position(|(stop, _)| stop.is_closing());
        if index.is_some() && index == first_closing && self.play.edited().is_some() {
            // Return to the outcome of the manual actions, which a step would discard.
            return self.focus.forget_visit();
        }
        let earlier = match index {
            // Between two stops, the one just passed is the previous one.
            Some(index) if !current.is_closing() && all[index].1 < now_ms => all.get(index),
            Some(index) => all[..index].last(),
            None => all.iter().rfind(|(stop, at_ms)| *at_ms < now_ms && !stop.is_closing()),
        };
        if let Some((stop, _)) = earlier {
            self.go_to(*stop);
        }
    }

    /// Whether the learner works on their own edit of the lesson, which no step may discard.
    fn keeps_edits(&self) -> bool {
        let is_edited = self.play.scenario().changed.is_some() && self.open_attempt().is_none();
        is_edited && self.shows_workbench() && !self.screen.is_presenting()
    }

    /// Goes to a stop without animation. Steps and questions belong to the unchanged lesson.
    pub(in crate::app) fn go_to(&mut self, stop: Stop) {
        if !stop.is_closing() && self.current_stop().is_closing() && !self.keeps_edits() {
            self.restore_lesson();
        }
        if self.screen.is_presenting() {
            let slides = self.position().slides;
            let index = slides.iter().position(|slide| Stop::from(slide.kind) == stop);
            return self.show_slide(index.unwrap_or(slides.len() - 1), false);
        }
        let Some((_, at_ms)) = self.stops().into_iter().find(|(other, _)| *other == stop) else {
            return;
        };
        // A question that a slide has revealed is still open to the learner.
        if let Stop::Question(ask) = stop
            && self.play.answers().is_skipped(ask)
        {
            self.play.answers_mut().take_back(ask);
        }
        if !stop.is_closing() || !self.has_diverged() {
            self.play.jump_to(at_ms);
        }
        self.visit(stop);
    }

    /// Returns to the exercise or the takeaway after a reload. The address holds only a time, which
    /// they share with the last step.
    pub(in crate::app) fn restore_closing_stop(&mut self) {
        let point = self.play.scenario().lesson_id().and_then(ResumePoint::of);
        let is_there = |stop: &Stop| {
            self.play.scenario().changed.is_some()
                || self.stops().contains(&(*stop, self.play.now()))
        };
        let stop = point.map(|point| point.stop).filter(|stop| stop.is_closing() && is_there(stop));
        if let Some(stop) = stop {
            self.visit(stop);
        }
    }

    pub(super) fn replay(&mut self) {
        self.finish_passage();
        let current = self.current_stop();
        let now_ms = self.play.now();

        let earlier = self.stops().into_iter().rfind(|(_, at_ms)| *at_ms < now_ms);
        let ((from, from_ms), to_ms) = match earlier {
            _ if self.has_diverged() => ((current, self.lead_in_ms()), self.play.until_ms()),
            Some(earlier) if !current.is_closing() => (earlier, now_ms),
            _ => ((current, 0), now_ms),
        };

        self.play.jump_to(from_ms);
        self.visit(current);
        self.play.play_to(from, (current, to_ms));
    }

    /// Returns the time from which a changed run is worth watching.
    pub(super) fn lead_in_ms(&self) -> Ms {
        let manual_ms = self.play.edited().map(|written| written.from_ms);
        let diverges_ms = self.play.scenario().divergence_ms().into_iter().chain(manual_ms).min();
        diverges_ms.map_or(0, |at_ms| (at_ms - LEAD_IN_MS).max(0))
    }

    pub(super) fn answer(&mut self, ask: usize, option: usize) {
        self.record_answer(ask, option);
        self.play.answers_mut().give(ask, option);
        if self.screen.is_presenting() {
            self.show_slide(self.position().slide, true);
        } else {
            self.visit(Stop::Question(ask));
            self.next_stop();
        }
    }

    /// Returns the exercise, if it has made the open source.
    fn open_attempt(&self) -> Option<&Exercise> {
        self.focus.exercise.as_deref().filter(|exercise| exercise.has_made(self.play.scenario()))
    }

    /// Whether the open source is the solution that the exercise's switch made.
    pub(in crate::app) fn runs_solution(&self) -> bool {
        self.open_attempt().is_some_and(|exercise| exercise.choice() == Some(Choice::Solution))
    }

    /// Returns the source of the lesson before any change. A user's own lesson is not in the
    /// catalogue, so only its exercise knows that.
    pub(super) fn original(&self) -> Rc<str> {
        let original = self.open_attempt().map(|exercise| Rc::clone(exercise.original()));
        original.unwrap_or_else(|| self.play.scenario().lesson_text())
    }

    /// Reopens the unchanged lesson, if it has been changed.
    pub(in crate::app) fn restore_lesson(&mut self) {
        let text = self.original();
        if text != self.play.text() {
            self.rerun(&text);
        }
    }

    /// Opens another version of the source at its start. Back and Undo return to the current one.
    pub(in crate::app) fn rerun(&mut self, source: &str) {
        self.save_position();
        let replaced = self.play.version();
        if self.run_version(source, Some(Start::Instant(0))) {
            self.play.record(replaced);
            self.update_url(Entry::New, None);
        }
    }
}
