//! Opening and closing the handout.

use std::rc::Rc;

use super::context::Dialog;
use crate::app::App;
use crate::app::effect::Effect;
use crate::app::settings::{Settings, Theme};
use crate::teaching::course::Course;

impl App {
    pub(super) fn open_handout(&mut self, course: Rc<Course>) {
        self.present(false);
        // Diagrams take their colours from the page, and paper is white.
        self.effects.push(Effect::Apply(Settings { theme: Theme::Light, ..self.settings }));
        self.teaching.shared.dialog = None;
        self.teaching.shared.handout = Some(course);
    }

    pub(super) fn close_handout(&mut self) {
        self.effects.push(Effect::Apply(self.settings));
        let shared = &mut self.teaching.shared;
        shared.dialog = shared.handout.take().map(|course| Dialog::Track(course.track.clone()));
    }
}
