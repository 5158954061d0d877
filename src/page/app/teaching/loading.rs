//! Opening a track: from a link, from the tracks dialog, or again after a reload.

use std::rc::Rc;

use js_sys::{Date, Promise};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;
use yew::Callback;

use super::TeachingState;
use super::slide_link::value_of;
use crate::app::Root;
use crate::app::fetch::{LatestRequest, fetch_lesson};
use crate::app::link::{Entry, Link};
use crate::app::msg::Msg;
use crate::app::settings::Settings;
use crate::app::teaching::context::{Dialog, Purpose, Request};
use crate::lesson::scenario::Scenario;
use crate::teaching::course::Course;
use crate::teaching::joined::JoinedTrack;
use crate::teaching::stopwatch::Stopwatch;
use crate::teaching::track::link;
use crate::teaching::track::link::LinkError;
use crate::teaching::track::{Content, Track};
use crate::web::platform::embed::is_embedded;
use crate::web::platform::storage::{read_for_tab, write_for_tab};
use crate::web::screens::presenter::must_ask_address;
use crate::web::widgets::focus;

/// Session storage key of the current track: its item, the timer and the track file, by line.
const COURSE: &str = "lockstep.course";

impl TeachingState {
    /// Loads a track's lessons and sends [`Request::Loaded`].
    pub(super) fn load(&mut self, track: Track, purpose: Purpose) {
        self.task = Rc::default();
        (self.shared.is_loading, self.shared.missing_lesson) = (true, None);
        let (task, send) = (Rc::downgrade(&self.task), self.shared.send.clone());
        yew::platform::spawn_local(async move {
            let course = load_course(track).await;
            if task.upgrade().is_some() {
                send.emit(Request::Loaded(course, purpose));
            }
        });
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
    }

    /// Restores what this tab had open before the page was loaded.
    pub(in crate::app) fn restore(&mut self) {
        self.restore_notes();
        self.restore_countdown();
        self.restore_track();
    }

    fn restore_track(&mut self) -> Option<()> {
        let saved = read_for_tab(COURSE)?;
        let mut parts = saved.splitn(3, '\n');
        let (index, timer) = (parts.next()?.parse().ok()?, Stopwatch::parse(parts.next()?)?);
        let track = Track::parse(parts.next()?).ok()?;
        self.shared.timer = timer;
        self.load(track, Purpose::Resume(index));
        Some(())
    }
}

/// Loads all lessons of a track. Fails with the title of the first that is unavailable.
async fn load_course(track: Track) -> Result<Rc<Course>, String> {
    let start = |content: &Content| match content {
        Content::Lesson(position) => Some((position.lesson.id, download(position.lesson.id))),
        Content::Own(own) => Some(("", Promise::resolve(&JsValue::from_str(&own.source)))),
        Content::Slide(_) | Content::Challenge(_) | Content::Break => None,
    };
    let downloads: Vec<_> = track.items.iter().map(|item| start(&item.content)).collect();
    let mut scenarios = Vec::new();
    for (item, download) in track.items.iter().zip(downloads) {
        let Some((id, download)) = download else {
            scenarios.push(None);
            continue;
        };
        let text = JsFuture::from(download).await.ok().and_then(|text| text.as_string());
        let scenario = text.and_then(|text| Scenario::read(id, &text).ok());
        let missing = || item.content.title(Settings::load().locale);
        scenarios.push(Some(Rc::new(scenario.ok_or_else(missing)?)));
    }
    Ok(Rc::new(Course::new(track, scenarios)))
}

/// Starts a download. The promise resolves to the lesson's source, or to null on failure.
fn download(id: &str) -> Promise {
    Promise::new(&mut |resolve, _| {
        let done = Callback::from(move |msg| {
            let text = match msg {
                Msg::Opened { text, .. } => JsValue::from_str(&text),
                _ => JsValue::NULL,
            };
            // A promise's resolver does not throw.
            let _ = resolve.call1(&JsValue::NULL, &text);
        });
        fetch_lesson(&LatestRequest::default(), &done, id.into(), None, None);
    })
}

/// Returns the encoded track in the page's URL, if it names one.
pub(in crate::app) fn linked_track() -> Option<String> {
    Link::written().strip_prefix("#track=").filter(|_| !is_embedded()).map(str::to_owned)
}

impl Root {
    /// Shows the track or the slide in the page's URL.
    pub(in crate::app) fn show_linked_track(&mut self) {
        let Some(parameters) = linked_track() else { return };
        let (value, slide) = link::split(&parameters);
        let value = js_sys::decode_uri_component(value).ok().and_then(|value| value.as_string());
        self.play.pause();
        if value.as_ref().is_some_and(|value| self.open_list(value)) {
            return;
        }

        let track = value.as_ref().map_or(Err(LinkError::Damaged), |value| link::parse(value));
        let track = track.map_err(|error| error.message(self.settings.locale));

        if let (Ok(track), Some(slide)) = (&track, slide) {
            let is_resuming = self.teaching.left.is_some() && self.teaching.shared.is_loading;
            match self.teaching.shared.course.clone() {
                Some((course, _)) if course.track == *track => {
                    let loaded = Request::Loaded(Ok(course), Purpose::Follow(slide));
                    self.teaching.shared.send.emit(loaded);
                }
                _ if is_resuming => {}
                _ => self.teaching.load(track.clone(), Purpose::Follow(slide)),
            }
            return;
        }

        if let Some(track) = track.as_ref().ok().filter(|track| track.is_built_in()) {
            JoinedTrack::save(&parameters, &track.title);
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
        shared.asks_address = shows_address && must_ask_address(&course.track);

        let is_open = shared.course.as_ref().is_some_and(|(open, _)| open.track == course.track);
        if purpose != Purpose::Handout {
            self.teaching.track_value = value_of(&course.track);
            self.teaching.linked = None;
        }

        let first = match purpose {
            Purpose::Follow(slide) => {
                if !is_open {
                    shared.timer = Stopwatch::started(Date::now());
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
                    shared.timer = Stopwatch::started(Date::now());
                }
                index
            }
        };
        let first_lesson =
            course.track.lessons().map(|(index, _)| index).find(|index| *index >= first);
        (shared.course, shared.dialog) = (Some((course, first)), None);
        self.state.picker_open = false;
        if matches!(purpose, Purpose::Present(_)) {
            self.dispatch(Msg::Present(true));
        }
        // The first lesson waits behind an opening text slide, in place of whatever was open.
        if let Some(index) = first_lesson.filter(|index| *index != first) {
            self.open_item(index);
        }
        self.open_item(first);
        focus::when_drawn("#stage");
    }
}
