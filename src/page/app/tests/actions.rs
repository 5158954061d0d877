//! What the components send for the things that a user does, and what they show.

use std::rc::Rc;

use super::SECRET;
use super::browser::Tab;
use crate::app::address::encode;
use crate::app::focus_view::context::Request;
use crate::app::msg::{Msg, OpenMsg, PanelMsg, RunMsg};
use crate::app::playground::context as playground;
use crate::app::teaching::context::{self as teaching, LessonUse, Purpose};
use crate::i18n::Locale;
use crate::lesson::scenario::Scenario;
use crate::lesson::stops::Stop;
use crate::playground::{Control, propose_steps, recent};
use crate::teaching::draft::{Draft, Prose};
use crate::teaching::store;
use crate::teaching::track::Track;

pub(super) fn link_to(source: &str) -> String {
    format!("#x={}", encode(source))
}

pub(super) fn recent_texts() -> Vec<String> {
    recent::entries().into_iter().map(|(_, entry)| entry.text).collect()
}

/// Returns the titles of the items of each stored track.
pub(super) fn stored_titles() -> Vec<Vec<String>> {
    let titles =
        |track: Track| track.items.iter().map(|item| item.content.title(Locale::En)).collect();
    store::tracks().into_iter().map(|(_, track)| titles(track)).collect()
}

impl Tab {
    pub(super) fn choose(&mut self, lesson: &str) {
        self.send(Msg::Open(OpenMsg::Lesson(lesson.into())));
    }

    /// Goes to the next stop, and skips the way there.
    pub(super) fn next(&mut self) {
        self.send(Request::Next);
        if self.app.play.destination_ms().is_some() {
            self.send(Request::Next);
        }
        self.rest();
    }

    pub(super) fn run(&mut self, source: &str) {
        self.send(Msg::Run(RunMsg::RunText(source.into())));
        self.rest();
    }

    pub(super) fn control(&mut self, control: Control) {
        self.send(playground::Request::Use(control));
        self.wait(3);
        self.rest();
    }

    pub(super) fn send_message(&mut self, series: &str) {
        self.control(Control::Send { series: series.into(), delay_level: 0 });
    }

    pub(super) fn undo(&mut self) {
        self.send(Msg::Run(RunMsg::Undo));
        self.rest();
    }

    /// Returns the copied link.
    pub(super) fn share(&mut self) -> Rc<str> {
        self.send(Msg::Panel(PanelMsg::Share));
        self.clipboard.pop().unwrap()
    }

    pub(super) fn open_track(&mut self, track: Track, purpose: Purpose) {
        self.send(teaching::Request::Load(track, purpose));
        self.rest();
    }

    pub(super) fn next_slide(&mut self) {
        self.send(teaching::Request::Next);
        if self.app.play.destination_ms().is_some() {
            self.send(teaching::Request::Next);
        }
        self.rest();
    }

    /// Returns the draft that "Edit lesson" or "Make a lesson" opens with.
    pub(super) fn draft(&self, is_edit: bool) -> Draft {
        let frame = self.app.frame();
        let scenario = Scenario::of_own(frame.text(), &frame.scenario).unwrap();
        let propose = || propose_steps(&scenario, frame.now_ms, Locale::En, &|| false);
        let proposals = (!is_edit).then(propose).unwrap_or_default();
        Draft::new(&scenario, proposals).of_document(frame.document.id).restored(is_edit)
    }

    /// Gives a draft a title and a note, and saves it. Returns false if the form would refuse.
    pub(super) fn finish(&mut self, mut draft: Draft, title: &str, purpose: LessonUse) -> bool {
        draft.title.set(Locale::En, title.to_owned());
        if let Some(step) = draft.steps.first_mut() {
            step.notes = vec![Prose::default()];
            step.notes[0].set(Locale::En, SECRET.to_owned());
        }
        let Ok(source) = draft.to_source() else { return false };

        draft.finish();
        let earlier = draft.earlier();
        self.send(teaching::Request::OpenLesson { source: source.into(), earlier, purpose });
        self.rest();
        true
    }

    pub(super) fn text(&self) -> Rc<str> {
        self.app.play.text()
    }

    pub(super) fn now(&self) -> i64 {
        self.app.play.now()
    }

    pub(super) fn stop(&self) -> Stop {
        self.app.current_stop()
    }

    pub(super) fn answer(&self) -> Option<usize> {
        self.app.play.answers().answer(0)
    }

    /// Returns the number and the kind of the presented slide.
    pub(super) fn slide(&self) -> (usize, String) {
        let position = self.app.teaching_context().position.unwrap();
        (position.number(), position.name())
    }
}
