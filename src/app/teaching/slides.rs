//! Moving through the slides of a lesson and the items of a track.

use std::rc::Rc;

use lockstep_view::compare::Side;

use crate::app::fetch::fetch_lesson;
use crate::app::link::{Entry, Link};
use crate::app::step_view::StepViews;
use crate::app::Root;
use crate::state::lesson::catalogue::next_of;
use crate::state::msg::{Msg, Start, Tab};
use crate::state::teaching::context::{Dialog, Position, Request};
use crate::state::teaching::slides::{locate, slides, SlideKind};

impl Root {
    pub(in crate::app) fn position(&self) -> Position {
        let play = &self.play;
        let slides = slides(&play.scenario.program, play.asks_questions());
        let visited = self.teaching.visited.filter(|(run, _)| *run == play.run);
        let slide = match self.is_in_exercise() {
            true => slides.len() - 1,
            false => locate(&slides, play.now(), &play.given, visited.map(|(_, slide)| slide)),
        };
        let course = self.teaching.shared.course.clone();
        Position { scenario: Rc::clone(&play.scenario), slides, slide, course }
    }

    pub(in crate::app) fn next_slide(&mut self) {
        let position = self.position();
        if position.interlude().is_none() && position.slide + 1 < position.slides.len() {
            return self.show_slide(position.slide + 1, true);
        }
        if self.is_in_track() {
            return self.next_in_track();
        }
        if let Some(next) = self.play.scenario.lesson_id().and_then(next_of) {
            let id = next.lesson.id;
            // A second press while the lesson loads must not add another history entry.
            if Link::written() != format!("#s={id}") {
                self.save_position();
                Link::show(id);
            }
            (self.state.tab, self.state.panel_open) = (Tab::Lesson, false);
            fetch_lesson(&self.request, &self.on, id.into(), Some(Start::Instant(0)), None);
        }
    }

    /// Whether a track is being presented or studied.
    pub(in crate::app) fn is_in_track(&self) -> bool {
        self.teaching.shared.course.is_some()
    }

    /// Opens the next item of the track. A learner skips breaks, and returns to the list of tracks
    /// after the last lesson.
    pub(in crate::app) fn next_in_track(&mut self) {
        let Some((course, index)) = &self.teaching.shared.course else { return };
        let count = course.track.items.len();
        if self.state.presenting || self.teaching.notes.is_some() {
            return self.open_item((index + 1).min(count));
        }
        match (index + 1..count).find(|index| course.scenario(*index).is_some()) {
            Some(index) => self.open_item(index),
            None => self.teaching.shared.send.emit(Request::Show(Some(Dialog::Tracks(None)))),
        }
    }

    pub(in crate::app) fn previous_slide(&mut self) {
        let position = self.position();
        // Between two slides, the one just passed is the previous one.
        let is_past = self.play.now() > position.slides[position.slide].at_ms;
        let within = position.slide.checked_sub(usize::from(!is_past));
        if let Some(index) = within.filter(|_| position.interlude().is_none()) {
            return self.show_slide(index, false);
        }
        let Some((_, index)) = position.course else { return };
        let is_detour = position.interlude().is_none() && position.item().is_none();
        if let Some(index) = index.checked_sub(usize::from(!is_detour)) {
            self.open_item(index);
            let position = self.position();
            if position.interlude().is_none() {
                self.show_slide(position.slides.len() - 1, false);
            }
        }
    }

    /// Goes to a slide of the open lesson.
    pub(in crate::app) fn show_slide(&mut self, index: usize, is_animated: bool) {
        let position = self.position();
        let Some(slide) = position.slides.get(index).copied() else { return };
        self.teaching.visited = Some((self.play.run, slide));
        self.focus.forget_visit();
        // Questions before the slide are revealed, and the others are open.
        let given = Rc::make_mut(&mut self.play.given);
        for (other, each) in position.slides.iter().enumerate() {
            let SlideKind::Answer(ask) = each.kind else { continue };
            let choices = &position.scenario.program.asks[ask].choices;
            match choices.iter().position(|choice| choice.right) {
                Some(right) if other <= index => given.give(ask, right),
                _ => given.take_back(ask),
            }
        }
        self.close_step_view();
        self.step_views = StepViews::default();
        (self.state.selection, self.state.told) = (None, None);
        // Only the way from the slide before is animated, however fast the presenter clicks.
        self.play.core_of(Side::First).write().end_animation();
        self.play.seek_time(slide.at_ms);
        if is_animated {
            self.play.animate_step();
        } else {
            self.play.core_of(Side::First).write().end_animation();
        }
        let uses_panel =
            matches!(slide.kind, SlideKind::Question(_) | SlideKind::Answer(_) | SlideKind::Goals);
        (self.state.tab, self.state.panel_open) = (Tab::Lesson, uses_panel);
        if uses_panel {
            self.keep_panel();
        }
    }

    /// Opens an item of the current track at its first slide.
    pub(super) fn open_item(&mut self, index: usize) {
        let Some((course, current)) = &mut self.teaching.shared.course else { return };
        *current = index;
        let scenario = course.scenario(index).cloned();
        self.play.clock.set_playing(false);
        self.state.panel_open = false;
        let Some(scenario) = scenario else { return };
        self.save_position();
        let (id, text) = (Rc::clone(&scenario.id), Rc::clone(&scenario.text));
        let is_presented = self.state.presenting || self.teaching.notes.is_some();
        let at = is_presented.then_some(Start::Instant(0));
        self.state.tab = Tab::Lesson;
        self.focus.is_chosen = true;
        self.dispatch(Msg::Opened { id, text, at, with: None });
        self.update_url(Entry::New, None);
        if is_presented {
            self.show_slide(0, false);
        }
    }

    /// Makes the open scenario the track's current item. Any other scenario is a detour, after
    /// which the track continues.
    pub(in crate::app) fn find_in_course(&mut self) {
        let Some((course, index)) = &mut self.teaching.shared.course else { return };
        let last_lesson = || (0..=*index).rfind(|index| course.scenario(*index).is_some());
        *index = course.find(*index, &self.play.scenario).or_else(last_lesson).unwrap_or(*index);
        self.teaching.save();
    }
}
