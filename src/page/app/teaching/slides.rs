//! Moving through the slides of a lesson and the items of a track.

use std::rc::Rc;

use crate::app::App;
use crate::app::address::Start;
use crate::app::address::{Address, Entry};
use crate::app::effect::Input;
use crate::app::fetch::Purpose;
use crate::app::msg::Tab;
use crate::app::step_view::StepViews;
use crate::app::teaching::context::{Dialog, Request};
use crate::lesson::catalogue::next_of;
use crate::lesson::scenario::Scenario;
use crate::lesson::slides::{Ending, Slide, SlideKind, locate, slides_with};
use crate::teaching::joined::JoinedTrack;
use crate::teaching::position::Position;

impl App {
    pub(in crate::app) fn position(&self) -> Position {
        let (play, course) = (&self.play, self.teaching.shared.course.clone());
        let in_track =
            course.as_ref().filter(|(c, index)| c.item_of(*index, play.scenario()).is_some());
        let ending = in_track.map_or(Ending::USUAL, |(course, index)| course.ending(*index));
        let solved = self.solved_lesson();
        let scenario = Rc::clone(solved.unwrap_or(play.scenario()));
        let slides =
            slides_with(&scenario.program, solved.is_some() || play.asks_questions(), ending);
        let visited = self.teaching.visited.filter(|(run, _)| *run == play.run_number());
        let visited = visited.map(|(_, slide)| slide);
        let find = |kind| slides.iter().position(|slide| slide.kind == kind);
        let closing = match visited {
            Some(Slide { kind: SlideKind::Takeaway, at_ms }) if at_ms == play.now() => {
                find(SlideKind::Takeaway)
            }
            _ if solved.is_some() => find(SlideKind::Fix),
            _ if self.is_in_exercise() => find(SlideKind::Goals).or(find(SlideKind::Fix)),
            _ => None,
        };
        let slide = closing.unwrap_or_else(|| {
            locate(&slides, play.destination_ms().unwrap_or(play.now()), play.answers(), visited)
        });
        let awaits_fix = slides[slide].kind == SlideKind::Fix && solved.is_none();
        Position { scenario, slides, slide, awaits_fix, course }
    }

    /// Returns the slide of a track's lesson from which the playground was opened.
    pub(super) fn detour_origin(&self) -> Option<Position> {
        let left = self.playground_origin()?.slide?;
        let (course, index) = self.teaching.shared.course.as_ref()?;
        let lesson = course.scenario(*index)?;
        if lesson.program.title != self.play.scenario().program.title {
            return None;
        }

        let first = Position::first_of(course, *index, lesson);
        let slide = first.slides.iter().position(|slide| slide.kind == left.kind)?;
        Some(Position { slide, ..first })
    }

    /// Returns the track's current lesson if the run of its fix slide is open.
    fn solved_lesson(&self) -> Option<&Rc<Scenario>> {
        let (course, index) = self.teaching.shared.course.as_ref()?;
        course.scenario(*index).filter(|_| course.is_fix(*index, self.play.scenario()))
    }

    pub(super) fn next_slide(&mut self) {
        if self.finish_passage() {
            return;
        }
        if self.offers_variation() {
            return self.vary();
        }

        let position = self.position();
        if position.awaits_fix {
            return self.turn_to(position.slide, true);
        }
        if position.interlude().is_none() && position.slide + 1 < position.slides.len() {
            return self.open_slide(position.slide + 1, true);
        }
        if self.is_in_track() {
            return self.next_in_track();
        }
        if let Some(next) = self.play.scenario().lesson_id().and_then(next_of) {
            let id = next.lesson.id;
            // A second press while the lesson loads must not add another history entry.
            if self.address != Address::of_lesson(id) {
                self.save_position();
                self.write_address(Entry::New, &Address::of_lesson(id));
            }
            (self.state.tab, self.state.panel_open) = (Tab::Lesson, false);
            self.fetch_lesson(id.into(), Purpose::Open { at: Some(Start::Instant(0)), with: None });
        }
    }

    /// Whether a track is being presented or studied.
    pub(in crate::app) fn is_in_track(&self) -> bool {
        self.teaching.shared.course.is_some()
    }

    /// Opens the next item of the track. A learner skips text slides and breaks, and returns to the
    /// list after the last lesson.
    pub(in crate::app) fn next_in_track(&mut self) {
        let Some((course, index)) = &self.teaching.shared.course else { return };
        let count = course.track.items.len();
        if self.screen.is_presenting() || self.teaching.shows_notes {
            return self.open_item((index + 1).min(course.track.end()));
        }
        let challenge = |index: usize| course.track.items[index].challenge();
        let is_task =
            |index: &usize| course.scenario(*index).is_some() || challenge(*index).is_some();
        match (index + 1..count).find(is_task) {
            Some(index) if let Some(challenge) = challenge(index) => {
                let number = course.track.challenge_number(index);
                self.send(Input::Teaching(Request::OpenTrackChallenge(
                    Rc::clone(challenge),
                    number,
                )));
            }
            Some(index) => self.open_item(index),
            None => {
                let dialog = match JoinedTrack::of_tab() {
                    Some(_) => Dialog::List(Some(Ok(course.track.clone()))),
                    None => Dialog::Tracks(None),
                };
                self.send(Input::Teaching(Request::Show(Some(dialog))));
            }
        }
    }

    pub(super) fn previous_slide(&mut self) {
        let position = self.position();
        // Between two slides, the one just passed is the previous one.
        let Slide { kind, at_ms } = position.slides[position.slide];
        let is_past = self.play.now() > at_ms && !kind.is_closing();
        let within = position.slide.checked_sub(usize::from(!is_past));
        if let Some(index) = within.filter(|_| position.interlude().is_none()) {
            return self.turn_to(index, false);
        }
        let Some((_, index)) = position.course else { return };
        let is_detour = position.interlude().is_none() && position.item().is_none();
        if let Some(index) = index.checked_sub(usize::from(!is_detour)) {
            self.open_item(index);
            let position = self.position();
            if position.interlude().is_none() {
                self.turn_to(position.slides.len() - 1, false);
            }
        }
    }

    /// Goes to a slide of the open lesson, and opens the run that it shows: the solved one for the
    /// fix, and the unchanged one when leaving the exercise or the fix backwards.
    pub(super) fn turn_to(&mut self, index: usize, is_animated: bool) {
        let position = self.position();
        let Some(kind) = position.slides.get(index).map(|slide| slide.kind) else { return };
        if kind == SlideKind::Takeaway {
            self.play.pause();
            self.state.panel_open = false;
            self.teaching.visited =
                Some((self.play.run_number(), Slide { kind, at_ms: self.play.now() }));
            return;
        }
        self.show_unsolved(kind, is_animated && kind != SlideKind::Fix);
        if kind == SlideKind::Fix {
            self.solve(true);
            if !is_animated {
                self.play.jump_to(self.play.until_ms());
            }
        }
    }

    /// Like [`Self::turn_to`], but stops at the pause before a fix. The slide after that has the fixed run.
    pub(super) fn open_slide(&mut self, index: usize, is_animated: bool) {
        let position = self.position();
        let is_after_fix = index > 0
            && position.slides.get(index - 1).is_some_and(|slide| slide.kind == SlideKind::Fix);
        if is_after_fix && self.solved_lesson().is_none() {
            self.turn_to(index - 1, false);
        }

        if position.pauses_at(index) {
            self.show_unsolved(SlideKind::Fix, false);
        } else {
            self.turn_to(index, is_animated);
        }
    }

    /// Goes to a slide, after undoing the changes of the exercise or the fix.
    fn show_unsolved(&mut self, kind: SlideKind, is_animated: bool) {
        match self.solved_lesson().map(|lesson| Rc::clone(&lesson.text)) {
            Some(source) => self.rerun(&source),
            None if self.is_in_exercise() => self.restore_lesson(),
            None => {}
        }

        // An edited lesson has no questions, so the index may have changed.
        let index = self.position().slides.iter().position(|slide| slide.kind == kind);
        self.show_slide(index.unwrap_or(0), is_animated);
    }

    /// Goes to a slide of the open run.
    pub(in crate::app) fn show_slide(&mut self, index: usize, is_animated: bool) {
        let position = self.position();
        let Some(slide) = position.slides.get(index).copied() else { return };
        self.teaching.visited = Some((self.play.run_number(), slide));
        self.focus.forget_visit();
        // Questions before the slide are revealed, and the others are open.
        let given = self.play.answers_mut();
        for (other, each) in position.slides.iter().enumerate() {
            let SlideKind::Answer(ask) = each.kind else { continue };
            let choices = &position.scenario.program.asks[ask].choices;
            match choices.iter().position(|choice| choice.right) {
                Some(right) if other <= index => given.reveal(ask, right),
                _ => given.take_back(ask),
            }
        }
        self.close_step_view();
        self.step_views = StepViews::default();
        (self.run_view.selection, self.run_view.violation) = (None, None);
        // Only the way from the slide before is animated, however fast the presenter clicks.
        self.play.end_animation();
        if is_animated && slide.at_ms > self.play.now() && !slide.kind.is_closing() {
            // An answer plays the way to the slide after it, which has the same time.
            let is_answer = matches!(slide.kind, SlideKind::Answer(_));
            let to = position.slides.get(index + usize::from(is_answer)).unwrap_or(&slide);
            self.play.play_to(position.kind().into(), (to.kind.into(), slide.at_ms));
        } else {
            self.play.seek_time(slide.at_ms);
            if is_animated {
                self.play.animate_step();
            } else {
                self.play.end_animation();
            }
        }
        self.state.panel_open = false;
    }

    /// Goes to a slide of an item of the current track.
    pub(super) fn jump(&mut self, item: usize, slide: usize) {
        self.open_item(item);
        if self.position().interlude().is_none() {
            self.open_slide(slide, false);
        }
    }

    /// Opens an item of the current track at its first slide.
    pub(super) fn open_item(&mut self, index: usize) {
        let Some((course, current)) = &mut self.teaching.shared.course else { return };
        *current = index;
        let scenario = course.scenario(index).cloned();
        self.play.pause();
        self.state.panel_open = false;
        let Some(scenario) = scenario else { return };
        self.save_position();
        let (id, text) = (Rc::clone(&scenario.id), Rc::clone(&scenario.text));
        let is_presented = self.screen.is_presenting() || self.teaching.shows_notes;
        let at = is_presented.then_some(Start::Instant(0));
        self.state.tab = Tab::Lesson;
        self.focus.is_chosen = true;
        self.open_lesson(id, &text, at, None);
        self.update_url(Entry::New, None);
        if is_presented {
            self.show_slide(0, false);
        }
    }

    /// Makes the open scenario the track's current item. Any other scenario is a detour, after
    /// which the track continues.
    pub(in crate::app) fn find_in_course(&mut self) {
        // A link opens the playground before the chunk creates its state.
        if self.play.is_playground() {
            return;
        }

        let Some((course, index)) = &mut self.teaching.shared.course else { return };
        let last_lesson = || (0..=*index).rfind(|index| course.scenario(*index).is_some());
        *index = course.find(*index, self.play.scenario()).or_else(last_lesson).unwrap_or(*index);
        self.teaching.save();
    }
}
