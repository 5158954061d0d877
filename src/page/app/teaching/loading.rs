//! Opening a track: from a link, from the tracks dialog, or again after a reload.

use std::rc::Rc;

use super::TeachingState;
use super::context::{AddressPrompt, Dialog, Purpose, Request};
use super::slide_link::TrackValues;
use crate::app::App;
use crate::app::address::{Address, Entry, encode};
use crate::app::effect::{Download, FocusTarget, Input};
use crate::base::preferences::{read_for_tab, write_for_tab};
use crate::lesson::scenario::Scenario;
use crate::teaching::course::Course;
use crate::teaching::joined::JoinedTrack;
use crate::teaching::stopwatch::Stopwatch;
use crate::teaching::store;
use crate::teaching::track::link::{self, LinkedSlide};
use crate::teaching::track::{Content, Track};

/// Session storage key of the current track: its item, the timer and the track file, by line.
const COURSE: &str = "lockstep.course";
/// Session storage key of the key under which that track is stored.
const COURSE_KEY: &str = "lockstep.course-key";

/// A track whose lessons are being downloaded.
pub(super) struct Loading {
    track: Track,
    purpose: Purpose,
    /// By item; `None` for a download that has failed or is pending, and for other items.
    sources: Vec<Option<Rc<str>>>,
    pending: usize,
}

impl TeachingState {
    /// Returns the stored version of the current track if it differs, and where an item is in that.
    fn edited_track(&self, track: &Track, index: usize) -> Option<(Track, usize)> {
        let stored = store::track(self.track_key.as_ref()?).filter(|stored| stored != track)?;
        let content = track.items.get(index).map(|item| &item.content);
        let same = (0..stored.items.len()).filter(|at| Some(&stored.items[*at].content) == content);
        let index = same.min_by_key(|at| at.abs_diff(index)).unwrap_or(index);
        Some((stored, index))
    }

    /// Saves the position in the current track for this browser tab.
    pub(super) fn save(&self) {
        let Some((course, index)) = &self.shared.course else {
            // A track that is still being restored must survive another reload.
            if !self.shared.is_loading {
                write_for_tab(COURSE, "");
            }
            return;
        };
        let (timer, track) = (self.shared.timer.print(), course.track.print());
        write_for_tab(COURSE, &format!("{index}\n{timer}\n{track}"));
        write_for_tab(COURSE_KEY, self.track_key.as_deref().unwrap_or_default());
    }
}

impl App {
    /// Downloads a track's lessons, and then sends [`Request::Loaded`].
    pub(super) fn load_track(&mut self, track: Track, purpose: Purpose) {
        let teaching = &mut self.teaching;
        (teaching.shared.is_loading, teaching.shared.missing_lesson) = (true, None);
        teaching.loadings += 1;

        let loading = teaching.loadings;
        let mut pending = 0;
        for (item, each) in track.items.iter().enumerate() {
            if let Content::Lesson(position) = &each.content {
                self.download_lesson(position.lesson.id, Download::TrackItem { loading, item });
                pending += 1;
            }
        }

        let sources = vec![None; track.items.len()];
        self.teaching.loading = Some(Loading { track, purpose, sources, pending });
        self.finish_loading();
    }

    pub(super) fn receive_item(&mut self, number: u32, item: usize, text: Option<Rc<str>>) {
        let is_latest = number == self.teaching.loadings;
        if let Some(loading) = self.teaching.loading.as_mut().filter(|_| is_latest) {
            loading.sources[item] = text;
            loading.pending -= 1;
            self.finish_loading();
        }
    }

    fn finish_loading(&mut self) {
        let Some(Loading { track, purpose, sources, .. }) =
            self.teaching.loading.take_if(|loading| loading.pending == 0)
        else {
            return;
        };

        let scenarios = track.items.iter().zip(&sources).map(|(item, source)| {
            let (id, text) = match &item.content {
                Content::Lesson(position) => (position.lesson.id, source.as_deref()),
                Content::Own(own) => ("", Some(&*own.source)),
                Content::Slide(_) | Content::Challenge(_) | Content::Break => return Ok(None),
            };
            let scenario = text.and_then(|text| Scenario::read(id, text).ok()).map(Rc::new);
            scenario.map(Some).ok_or_else(|| item.content.title(self.settings.locale))
        });
        let scenarios: Result<_, _> = scenarios.collect();

        let course = scenarios.map(|scenarios| Rc::new(Course::new(track, scenarios)));
        self.send(Input::Teaching(Request::Loaded(course, purpose)));
    }

    /// Restores what this tab had open before the page was loaded.
    pub(in crate::app) fn restore_teaching(&mut self) {
        self.restore_notes();
        self.teaching.restore_countdown();
        self.restore_track();
    }

    fn restore_track(&mut self) -> Option<()> {
        let saved = read_for_tab(COURSE)?;
        let mut parts = saved.splitn(3, '\n');
        let (index, timer) = (parts.next()?.parse().ok()?, Stopwatch::parse(parts.next()?)?);
        let track = Track::parse(parts.next()?).ok()?;

        self.teaching.shared.timer = timer;
        self.teaching.track_key = read_for_tab(COURSE_KEY);
        let (track, index) = self.teaching.edited_track(&track, index).unwrap_or((track, index));
        self.load_track(track, Purpose::Resume(index));
        Some(())
    }

    /// Loads the current track again if the user has edited it.
    pub(super) fn follow_stored_track(&mut self) {
        let shared = &self.teaching.shared;
        let Some((course, index)) = shared.course.as_ref().filter(|_| shared.dialog.is_none())
        else {
            return;
        };
        if let Some((track, index)) = self.teaching.edited_track(&course.track, *index) {
            self.load_track(track, Purpose::Resume(index));
        }
    }

    /// Returns the track and the slide that the address names.
    pub(in crate::app) fn linked_track(&self) -> Option<(Rc<str>, Option<LinkedSlide>)> {
        let Address::Track { value, slide } = &self.address else { return None };
        Some((Rc::clone(value), *slide))
    }

    pub(super) fn show_linked_track(&mut self) {
        let Some((value, slide)) = self.linked_track() else { return };
        self.play.pause();
        if self.open_list(&value) {
            return;
        }

        let track = link::parse(&value)
            .map(store::with_notes)
            .map_err(|error| error.message(self.settings.locale));

        if let (Ok(track), Some(slide)) = (&track, slide) {
            let is_resuming = self.teaching.left.is_some() && self.teaching.shared.is_loading;
            match self.teaching.shared.course.clone() {
                Some((course, _)) if course.track == *track => {
                    let loaded = Request::Loaded(Ok(course), Purpose::Follow(slide));
                    self.send(Input::Teaching(loaded));
                }
                _ if is_resuming => {}
                _ => self.load_track(track.clone(), Purpose::Follow(slide)),
            }
            return;
        }

        if let Some(track) = track.as_ref().ok().filter(|track| track.is_built_in()) {
            JoinedTrack::save(&encode(&value), &track.title);
        }
        self.teaching.shared.dialog = Some(Dialog::Tracks(Some(track)));
        // The dialog stores the track, so a reload must not bring back its unedited version.
        self.update_url(Entry::Same, Some(self.play.now()));
    }

    pub(super) fn use_course(&mut self, course: Result<Rc<Course>, String>, purpose: Purpose) {
        let shared = &mut self.teaching.shared;
        shared.is_loading = false;
        let course = match course {
            Ok(course) => course,
            Err(title) => {
                shared.missing_lesson = Some(title);
                shared.dialog.get_or_insert(Dialog::Tracks(None));
                return;
            }
        };

        let shows_address = match purpose {
            Purpose::Handout => true,
            Purpose::Present(_) | Purpose::Follow(_) => course.track.shows_address(),
            Purpose::Study(_) | Purpose::Resume(_) => false,
        };
        shared.address_prompt = shows_address.then_some(AddressPrompt::IfLacking);

        let is_open = shared.course.as_ref().is_some_and(|(open, _)| open.track == course.track);
        if purpose != Purpose::Handout {
            self.teaching.values = TrackValues::of(&course.track);
            self.teaching.linked = None;
            self.teaching.track_key = store::key_of(&course.track);
        }

        let first = match purpose {
            Purpose::Follow(slide) => {
                if !is_open {
                    shared.timer = Stopwatch::started((self.host.date)());
                    self.teaching.timed_item = None;
                }
                shared.course = Some((course, 0));
                shared.dialog = None;
                return self.open_linked_slide(slide);
            }
            Purpose::Resume(index) => {
                shared.course = Some((Rc::clone(&course), index.min(course.track.items.len())));
                return self.resume_track();
            }
            Purpose::Handout => return self.open_handout(course),
            Purpose::Study(index) => index,
            Purpose::Present(index) => {
                self.teaching.timed_item = None;
                // A jump within the talk leaves its timer alone.
                if index == 0 || !is_open || shared.timer == Stopwatch::default() {
                    shared.timer = Stopwatch::started((self.host.date)());
                }
                index
            }
        };
        let first_lesson =
            course.track.lessons().map(|(index, _)| index).find(|index| *index >= first);
        (shared.course, shared.dialog) = (Some((course, first)), None);
        self.state.picker_open = false;
        if matches!(purpose, Purpose::Present(_)) {
            self.present(true);
        }
        // The first lesson waits behind an opening text slide, in place of whatever was open.
        if let Some(index) = first_lesson.filter(|index| *index != first) {
            self.open_item(index);
        }
        self.open_item(first);
        self.move_focus(FocusTarget::Diagram);
    }
}
