//! Opens the view that a lesson step declares, and returns to the first tab at the next step or
//! question without one. A tab that the user chose is left alone.

use std::rc::Rc;

use super::App;
use super::host::Media;
use crate::app::msg::Tab;
use crate::lesson::focus;
use crate::lesson::follower::{Follower, Place};

/// The view that a step has opened.
#[derive(Default)]
pub(super) struct StepViews {
    /// The position for which the panel was last updated.
    at: Place,
    tab: Option<Tab>,
    /// Whether the step opened the drawer.
    opened_drawer: bool,
}

impl App {
    /// Applies the declared topic and view when the step or question changes. `is_new_step` is
    /// false if only the question has changed.
    pub(super) fn follow_declaration(&mut self, is_new_step: bool) {
        let place = self.lesson_place();
        let has_moved = std::mem::replace(&mut self.step_views.at, place) != place;
        if !has_moved && !is_new_step {
            return;
        }
        let scenario = Rc::clone(self.play.scenario());
        let topic = scenario
            .focus(place.1, place.2)
            .and_then(|declared| focus::topic(declared, self.play.data().session.world()));
        self.run_view.topic = topic.or(self.run_view.topic);
        if has_moved {
            self.close_step_view();
            self.open_step_view();
        }
    }

    /// Shows the consumer group and the topic of a step on the way to it, so that the diagram does
    /// not change its subject on arrival.
    pub(super) fn follow_destination(&mut self, step: usize) {
        let place = (self.play.run_number(), Some(step), None);
        if !self.follower.moves(place) {
            return;
        }

        let scenario = self.play.scenario();
        let session = &self.play.data().session;
        let group = Follower::default().follow(place, scenario, session, self.run_view.group);
        let declared = scenario.focus(Some(step), None);

        self.run_view.group = group.unwrap_or(self.run_view.group);
        self.run_view.topic = declared.and_then(|declared| focus::topic(declared, session.world()));
    }

    /// Keeps the panel as it is at the current position, as after a reload or while scrubbing.
    pub(super) fn keep_panel(&mut self) {
        self.step_views.at = self.lesson_place();
    }

    /// Treats a restored tab as opened by the current step if the step declares it.
    pub(super) fn adopt_step_view(&mut self) {
        self.keep_panel();
        self.step_views.tab = self.declared_view().filter(|tab| *tab == self.state.tab);
    }

    /// Undoes what the last step did to the panel.
    pub(super) fn close_step_view(&mut self) {
        let views = &mut self.step_views;
        let opened_drawer = std::mem::take(&mut views.opened_drawer);
        if views.tab.take() == Some(self.state.tab) {
            self.state.tab = Tab::Lesson;
            self.state.panel_open &= !opened_drawer;
        }
    }

    fn open_step_view(&mut self) {
        let step = self.play.step().and_then(|step| self.play.scenario().program.steps.get(step));
        // A seek to some time after the step does not visit it.
        let is_visited =
            self.play.is_playing() || step.is_some_and(|step| step.at_ms == self.play.now());
        let view = self.declared_view().filter(|_| is_visited && self.state.tab != Tab::Scenario);
        let Some(tab) = view else { return };
        self.step_views.tab = Some(tab);
        self.state.tab = tab;
        // On a phone the panel is a bottom sheet, which would take half of the diagram's height.
        if !self.state.panel_open
            && (self.screen.is_presenting() || (self.host.matches)(Media::Narrow))
            && !(self.host.matches)(Media::Phone)
        {
            (self.state.panel_open, self.step_views.opened_drawer) = (true, true);
        }
    }

    /// Returns the tab that the current step declares. Steps describe the original
    /// run, so a changed run or a comparison has none.
    fn declared_view(&self) -> Option<Tab> {
        let play = &self.play;
        let is_changed = play.edited().is_some() || play.scenario().is_outdated_at(play.until_ms());
        let has_panel = self.comparison.is_none() && self.wants_workbench();
        if is_changed || !has_panel || play.asked().is_some() {
            return None;
        }
        let declared = play.scenario().focus(play.step(), None)?;
        Tab::of_view(&declared.view.as_ref()?.value)
    }

    fn lesson_place(&self) -> Place {
        (self.play.run_number(), self.play.step(), self.play.asked())
    }
}
