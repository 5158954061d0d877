//! Handling of teaching [`Request`]s: presentation, tracks, the notes window and handouts.

mod clip;
pub(crate) mod context;
mod countdown;
mod drawing;
mod handout;
mod list;
mod loading;
mod notes;
mod own_lesson;
mod results;
mod resume;
mod slide_link;
mod slides;
mod summary_link;

use std::rc::Rc;

use js_sys::Date;
use yew::prelude::*;

use super::Root;
use super::link::Entry;
use crate::app::frame::Frame;
use crate::app::teaching::context::{Request, Teaching};
use crate::lesson::results::Status;
use crate::lesson::slides::Slide;
use crate::teaching::stopwatch::Stopwatch;
use crate::teaching::track::link::LinkedSlide;
use crate::web::platform::popup::Popup;
use crate::web::screens::presenter::{AddressDialog, Notes};
use crate::web::screens::track::{HandoutPage, TeachingDialog};

pub(super) use loading::linked_track;

pub(super) struct TeachingState {
    /// The context value, without its position.
    shared: Teaching,
    /// The slide that the presenter last moved to, and the run that it belongs to.
    pub(super) visited: Option<(u32, Slide)>,
    /// The slide to return to after a reload, until it is shown.
    left: Option<resume::LeftSlide>,
    /// The `track` parameter of the current track, which is slow to compute.
    track_value: String,
    /// The slide that was last written to the URL, and its run.
    linked: Option<(u32, LinkedSlide)>,
    /// Set while a link or a reload opens a slide, which must add no history entries.
    pub(super) keeps_history_entry: bool,
    /// The index of the item that the countdown belongs to.
    timed_item: Option<usize>,
    notes: Option<Popup>,
    /// The status last recorded for the open lesson, and its run.
    recorded: Option<(u32, Status)>,
    /// Kept alive by the state and watched by the task that loads a track or draws a handout.
    /// Replacing it cancels that task.
    task: Rc<()>,
    /// Like `task`, for the preview in the notes window.
    preview_task: Rc<()>,
    clip_task: Rc<()>,
}

impl TeachingState {
    pub(crate) fn new(send: Callback<Request>) -> Self {
        Self {
            shared: Teaching { send, ..Teaching::default() },
            visited: None,
            left: resume::LeftSlide::take(),
            track_value: String::new(),
            linked: None,
            keeps_history_entry: false,
            timed_item: None,
            notes: None,
            recorded: None,
            task: Rc::default(),
            preview_task: Rc::default(),
            clip_task: Rc::default(),
        }
    }
}

impl Root {
    /// Returns the value of the teaching context.
    pub(super) fn teaching_context(&self) -> Teaching {
        let is_needed = self.state.presenting || self.teaching.notes.is_some();
        let position =
            is_needed.then(|| Rc::new(self.detour_origin().unwrap_or_else(|| self.position())));
        Teaching { position, ..self.teaching.shared.clone() }
    }

    /// Renders the dialogs, the handout and the notes window.
    pub(super) fn teaching_view(&self, frame: &Rc<Frame>) -> Html {
        let (shared, locale) = (&self.teaching.shared, frame.locale);
        let notes = self.teaching.notes.as_ref().map(|popup| {
            let host = popup.host.clone();
            create_portal(
                html! { <Notes host={host.clone()} {locale} is_dark={frame.dark} /> },
                host,
            )
        });
        html! {<>
            <key="dialog">if let Some(dialog) = shared.dialog.clone() { <TeachingDialog {dialog} frame={frame.clone()} /> }</>
            <key="handout">if let Some(handout) = shared.handout.clone() { <HandoutPage {handout} {locale} /> }</>
            <key="address">if shared.asks_address { <AddressDialog {locale} /> }</>
            <key="notes">{ notes }</>
        </>}
    }

    /// Brings the countdown and the URL up to date with the position in the track.
    pub(super) fn follow_track(&mut self) {
        self.teaching.update_countdown();
        self.update_slide_link();
    }

    pub(super) fn handle_teaching(&mut self, request: Request) {
        let shared = &mut self.teaching.shared;
        shared.is_popup_blocked = false;
        match request {
            Request::Next => self.next_slide(),
            Request::Previous => self.previous_slide(),
            Request::GoTo(index) => {
                if self.play.is_playground() {
                    self.leave_playground();
                }
                self.find_in_course();
                self.open_slide(index, false);
            }
            Request::Jump { item, slide } => self.jump(item, slide),
            Request::Resume(slide) => self.resume_at(slide),
            Request::ToggleTimer => shared.timer = shared.timer.toggled(Date::now()),
            Request::ResetTimer => shared.timer = Stopwatch::started(Date::now()),
            Request::ToggleCountdown => {
                let timer = shared.item_timer.toggled(Date::now());
                self.teaching.set_item_timer(timer);
            }
            Request::ResetCountdown => {
                self.teaching.set_item_timer(Stopwatch::started(Date::now()))
            }
            Request::AskAddress(is_open) => shared.asks_address = is_open,
            Request::OpenNotes => self.teaching.open_notes(self.settings.locale),
            Request::CloseNotes => self.teaching.close_notes(),
            Request::Show(dialog) => {
                let was_linked = self.shows_linked_list();
                let shared = &mut self.teaching.shared;
                if shared.is_loading {
                    self.teaching.task = Rc::default();
                }
                (shared.dialog, shared.is_loading, shared.missing_lesson) = (dialog, false, None);
                self.update_summary_link();
                if was_linked {
                    self.show_course();
                    self.update_url(Entry::Same, Some(self.play.now()));
                }
                self.state.picker_open = false;
                self.play.pause();
            }
            Request::Listed(file, track) => self.show_listed(&file, track),
            Request::Load(track, purpose) => self.teaching.load(track, purpose),
            Request::Loaded(course, purpose) => self.use_course(course, purpose),
            Request::Drawn(diagrams) => {
                if let Some(handout) = &mut shared.handout {
                    handout.diagrams = Some(diagrams);
                }
            }
            Request::Preview(scenario, slide, done) => self.preview(scenario, slide, done),
            Request::OpenLesson { source, earlier, purpose } => {
                self.open_own_lesson(&source, &earlier, purpose)
            }
            Request::OpenChallenge(challenge) => {
                shared.dialog = None;
                self.open_challenge(&challenge, None);
            }
            Request::OpenTrackChallenge(challenge, number) => {
                shared.dialog = None;
                self.open_challenge(&challenge, Some(number));
            }
            Request::SaveClip(range, report) => self.save_clip(range, report),
            Request::CancelClip => self.teaching.clip_task = Rc::default(),
            Request::CloseHandout => self.close_handout(),
            Request::LeaveTrack => shared.course = None,
        }
        self.teaching.save();
        self.teaching.save_notes();
    }
}
