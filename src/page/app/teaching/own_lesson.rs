//! Opens the lesson that the lesson form has made, and presents, shares or stores it.

use crate::app::Root;
use crate::app::focus_view::context::Screen;
use crate::app::link::Entry;
use crate::app::msg::{Msg, Start};
use crate::app::teaching::context::{Dialog, LessonUse};
use crate::run::opened::Opened;
use crate::teaching::draft::FinishedLesson;

impl Root {
    pub(super) fn open_own_lesson(&mut self, source: &str, earlier: &str, purpose: LessonUse) {
        let replaced = self.play.version();
        let Some(lesson) = FinishedLesson::new(source, earlier) else { return };
        self.save_position();
        if !self.run("", source, Some(Start::Instant(0))) {
            return;
        }

        self.close_playground();
        self.state.shows_results = false;
        self.focus.opened = Opened::ByStep;
        self.teaching.shared.dialog = None;
        self.teaching.shared.course = None;
        self.set_screen(Screen::Focus);
        self.play.end_animation();
        self.update_url(Entry::New, Some(0));
        self.add_to_recent(None);

        match purpose {
            LessonUse::Present => {
                lesson.keep();
                self.dispatch(Msg::Present(true));
            }
            LessonUse::Share => {
                lesson.keep();
                self.share();
            }
            LessonUse::AddToTrack(key) => {
                let track = lesson.add_to_track(key.as_deref());
                self.teaching.shared.dialog = Some(Dialog::Tracks(Some(Ok(track))));
            }
        }
        self.play.record(replaced);
    }
}
