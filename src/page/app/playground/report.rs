//! Passing the playground's reports to the page.

use std::rc::Rc;

use crate::app::Root;
use crate::diagram::scene::PlaygroundCue;
use crate::player::Viewpoint;
use crate::state::playground::Why;

impl Root {
    pub(super) fn viewpoint(&self) -> Viewpoint {
        Viewpoint { group: self.state.group, topic: self.state.topic, locale: self.settings.locale }
    }

    /// Renews the report if it is due. Returns whether to render.
    pub(super) fn update_report(&mut self) -> bool {
        let viewpoint = self.viewpoint();
        let Some(playground) = self.playground.as_deref_mut() else { return false };
        let commentary = &mut playground.commentary;

        // The picture comes to rest behind an open answer, which already describes that state.
        let is_settling = playground.shared.why.is_some() && !self.play.is_playing();
        if is_settling && commentary.describes(&self.play, viewpoint)
            || !commentary.is_due(&self.play, viewpoint, self.real_ms)
        {
            return false;
        }

        commentary.update(&self.play, &mut playground.experiment, viewpoint, self.real_ms);
        let report = commentary.report();
        self.play.set_traffic(report.board.traffic.is_some_and(|rate| rate > 0));
        if !commentary.is_complete() {
            self.frames.request();
        }

        let shared = &mut playground.shared;
        if shared.why.take().is_none() && Rc::ptr_eq(report, &shared.report) {
            return false;
        }

        let has_same_diagram = PlaygroundCue::of(report) == PlaygroundCue::of(&shared.report);
        shared.report = Rc::clone(report);
        if has_same_diagram && self.play.is_playing() {
            self.schedule.request_rest();
            return false;
        }
        true
    }

    /// Pauses while the answer is open.
    pub(super) fn show_why(&mut self, is_shown: bool) {
        self.pause_while(is_shown);
        self.state.selection = None;
        if self.play.is_seeking() {
            return;
        }

        self.catch_up_report();
        let why = self.with_present(|playground, present| {
            let only_omitted = || Why { cause: String::new(), lesson: None, group: present.group };
            is_shown.then(|| playground.experiment.why(present).unwrap_or_else(only_omitted))
        });
        let why = why.flatten();

        if let Some(why) = why.as_ref().filter(|why| why.group.index() != self.state.group) {
            self.state.group = why.group.index();
            self.catch_up_report();
        }
        if let Some(playground) = &mut self.playground {
            playground.shared.why = why;
        }
    }

    fn catch_up_report(&mut self) {
        let viewpoint = self.viewpoint();
        let Some(playground) = self.playground.as_deref_mut() else { return };
        let commentary = &mut playground.commentary;
        commentary.catch_up(&self.play, &mut playground.experiment, viewpoint, self.real_ms);
        playground.shared.report = Rc::clone(commentary.report());
    }
}
