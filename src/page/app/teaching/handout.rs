//! Opening and closing the handout.

use std::rc::Rc;

use super::drawing::draw;
use crate::app::Root;
use crate::app::msg::{Msg, Theme};
use crate::app::settings::Settings;
use crate::app::teaching::context::{Diagrams, Dialog, Handout, Request};
use crate::teaching::course::Course;
use crate::web::screens::track::illustrated;

impl Root {
    pub(super) fn open_handout(&mut self, course: Rc<Course>) {
        self.dispatch(Msg::Present(false));
        // Diagrams take their colours from the page, and paper is white.
        let settings = Settings { theme: Theme::Light, ..self.settings };
        settings.apply(false);
        let teaching = &mut self.teaching;
        teaching.shared.dialog = None;
        teaching.shared.handout = Some(Handout { course: Rc::clone(&course), diagrams: None });
        let (task, send) = (Rc::downgrade(&teaching.task), teaching.shared.send.clone());
        yew::platform::spawn_local(async move {
            let mut diagrams = Diagrams::new();
            for (index, _) in course.track.lessons() {
                let Some(scenario) = course.scenario(index) else { continue };
                for slide in illustrated(&scenario.program) {
                    let Some(drawing) = draw(scenario, slide, settings, &task).await else {
                        return;
                    };
                    diagrams.insert((index, slide.at_ms), drawing);
                }
            }
            send.emit(Request::Drawn(Rc::new(diagrams)));
        });
    }

    pub(super) fn close_handout(&mut self) {
        self.teaching.task = Rc::default();
        self.settings.apply(false);
        let shared = &mut self.teaching.shared;
        let track = shared.handout.take().map(|handout| Ok(handout.course.track.clone()));
        shared.dialog = Some(Dialog::Tracks(track));
    }
}
