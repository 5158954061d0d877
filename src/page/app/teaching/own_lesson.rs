//! Opens the lesson that the lesson form has made, and presents, shares or stores it.

use std::rc::Rc;

use crate::app::App;
use crate::app::address::Entry;
use crate::app::address::Start;
use crate::app::screen::View;
use crate::app::teaching::context::{Dialog, LessonUse};
use crate::run::opened::Opened;
use crate::teaching::draft::FinishedLesson;

impl App {
    pub(super) fn open_own_lesson(
        &mut self,
        source: &Rc<str>,
        earlier: &[Rc<str>],
        purpose: LessonUse,
    ) {
        let replaced = self.play.version();
        let was_playground = self.play.is_playground();
        let Some(lesson) = FinishedLesson::new(source, earlier) else { return };
        self.save_position();
        let document = self.state.document.id;
        if !self.run("", source, Some(Start::Instant(0))) {
            return;
        }
        if earlier.contains(&replaced.text) && !was_playground {
            self.set_document(document);
        }

        self.close_playground();
        self.focus.opened = Opened::ByStep;
        self.teaching.shared.dialog = None;
        self.teaching.shared.course = None;
        self.set_screen(View::Diagram);
        self.play.end_animation();
        self.update_url(Entry::New, Some(0));
        self.add_to_recent(None);

        match purpose {
            LessonUse::Present => {
                lesson.keep();
                self.present(true);
            }
            LessonUse::Share => {
                lesson.keep();
                self.share();
            }
            LessonUse::AddToTrack(key) => {
                let track = lesson.add_to_track(key.as_deref());
                self.teaching.shared.dialog = Some(Dialog::Track(track));
            }
        }
        self.play.record(replaced);
    }
}
