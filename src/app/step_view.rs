//! Opens the view that a lesson step declares, and returns to the Lesson tab at the next step or
//! question without one. A tab or selection that the user chose is left alone.

use std::rc::Rc;

use lockstep_sim::world::subject::Subject;

use super::lesson_focus::{Follower, Place};
use super::Root;
use crate::platform::media::{is_narrow, is_phone};
use crate::state::lesson::focus;
use crate::state::msg::Tab;

/// The view that a step has opened.
#[derive(Default)]
pub(super) struct StepViews {
    /// The position for which the panel was last updated.
    at: Place,
    tab: Option<Tab>,
    selection: Option<Subject>,
    /// Whether the step opened the drawer.
    opened_drawer: bool,
}

impl Root {
    /// Applies the declared topic and view when the step or question changes. `is_new_step` is
    /// false if only the question has changed.
    pub(super) fn follow_declaration(&mut self, is_new_step: bool) {
        let place = self.lesson_place();
        let has_moved = std::mem::replace(&mut self.step_views.at, place) != place;
        if !has_moved && !is_new_step {
            return;
        }
        let scenario = Rc::clone(&self.play.scenario);
        let topic = scenario
            .focus(place.1, place.2)
            .and_then(|declared| focus::topic(declared, self.play.core.read().session.world()));
        self.state.topic = topic.or(self.state.topic);
        if has_moved {
            self.close_step_view();
            self.open_step_view();
        }
    }

    /// Shows the consumer group and the topic of a step on the way to it, so that the diagram does
    /// not change its subject on arrival.
    pub(super) fn follow_destination(&mut self, step: usize) {
        let place = (self.play.run, Some(step), None);
        if !self.follower.moves(place) {
            return;
        }

        let scenario = &self.play.scenario;
        let session = &self.play.core.read().session;
        let group = Follower::default().follow(place, scenario, session, self.state.group);
        let declared = scenario.focus(Some(step), None);

        self.state.group = group.unwrap_or(self.state.group);
        self.state.topic = declared.and_then(|declared| focus::topic(declared, session.world()));
    }

    /// Keeps the panel as it is at the current position, as after a reload or while scrubbing.
    pub(super) fn keep_panel(&mut self) {
        self.step_views.at = self.lesson_place();
    }

    /// Treats a restored tab as opened by the current step if the step declares it.
    pub(super) fn adopt_step_view(&mut self) {
        self.keep_panel();
        if let Some((tab, subject)) = self.declared_view().filter(|(tab, _)| *tab == self.state.tab)
        {
            (self.step_views.tab, self.step_views.selection) = (Some(tab), subject);
        }
    }

    /// Undoes what the last step did to the panel.
    pub(super) fn close_step_view(&mut self) {
        let views = &mut self.step_views;
        if views.selection.take() == self.state.selection {
            self.state.selection = None;
        }
        let opened_drawer = std::mem::take(&mut views.opened_drawer);
        if views.tab.take() == Some(self.state.tab) {
            self.state.tab = Tab::Lesson;
            self.state.panel_open &= !opened_drawer;
            self.show_question();
        }
    }

    fn open_step_view(&mut self) {
        let beat = self.play.beat().and_then(|beat| self.play.scenario.program.beats.get(beat));
        // A seek to some time after the step does not visit it.
        let is_visited =
            self.play.clock.playing() || beat.is_some_and(|beat| beat.at_ms == self.play.now());
        let view = self.declared_view().filter(|_| is_visited && self.state.tab != Tab::Scenario);
        let Some((tab, subject)) = view else { return };
        (self.step_views.tab, self.step_views.selection) = (Some(tab), subject);
        self.state.tab = tab;
        if subject.is_some() {
            (self.state.selection, self.state.told) = (subject, None);
        }
        // On a phone the panel is a bottom sheet, which would take half of the stage's height.
        if !self.state.panel_open && (self.state.presenting || is_narrow()) && !is_phone() {
            (self.state.panel_open, self.step_views.opened_drawer) = (true, true);
        }
    }

    /// Returns the tab and selection that the current step declares. Steps describe the original
    /// run, so a changed run or a comparison has none. The focus view has no panel.
    fn declared_view(&self) -> Option<(Tab, Option<Subject>)> {
        let play = &self.play;
        let is_changed = play.written.is_some() || play.scenario.told_before(play.until_ms());
        let has_panel = self.comparison.is_none() && !self.shows_focus_view();
        if is_changed || !has_panel || play.asked().is_some() {
            return None;
        }
        let declared = play.scenario.focus(play.beat(), None)?;
        let view = &declared.view.as_ref()?.value;
        let subject = focus::subjects(declared, play.core.read().session.world()).next();
        Some((focus::tab(view), subject.filter(|_| view.needs_subject())))
    }

    fn lesson_place(&self) -> Place {
        (self.play.run, self.play.beat(), self.play.asked())
    }
}
