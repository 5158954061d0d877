//! The teaching state and requests, which components reach through a Yew context.

use std::collections::BTreeMap;
use std::rc::Rc;

use lockstep_sim::base::ids::Ms;
use yew::prelude::*;

use crate::lesson::scenario::Scenario;
use crate::lesson::slides::Slide;
use crate::playground::Challenge;
use crate::teaching::clip::{ClipRange, ClipStatus};
use crate::teaching::course::Course;
use crate::teaching::position::Position;
use crate::teaching::stopwatch::Stopwatch;
use crate::teaching::track::Track;
use crate::teaching::track::link::LinkedSlide;

/// A request to the app.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Request {
    Next,
    Previous,
    /// Goes to a slide of the open lesson, by index.
    GoTo(usize),
    /// Goes to a slide of an item of the track, by their indices.
    Jump {
        item: usize,
        slide: usize,
    },
    /// Returns to presentation mode after a reload, at this slide of the open lesson.
    Resume(usize),
    ToggleTimer,
    ResetTimer,
    ToggleCountdown,
    ResetCountdown,
    /// Opens or closes the dialog that asks for the participants' address.
    AskAddress(bool),
    OpenNotes,
    CloseNotes,
    /// Opens a dialog, or closes it.
    Show(Option<Dialog>),
    /// The downloaded track file with this name, or why it is unavailable.
    Listed(String, Result<Track, String>),
    /// Loads a track's lessons for a purpose.
    Load(Track, Purpose),
    /// The result of [`Self::Load`]: the course, or the title of a lesson that failed to load.
    Loaded(Result<Rc<Course>, String>, Purpose),
    Drawn(Rc<Diagrams>),
    /// Draws a slide for the notes window, and cancels the previous such request.
    Preview(Rc<Scenario>, Slide, Callback<Drawing>),
    /// Opens the source that the lesson form has made, in place of its earlier version.
    OpenLesson {
        source: Rc<str>,
        earlier: Rc<str>,
        purpose: LessonUse,
    },
    OpenChallenge(Rc<Challenge>),
    /// Opens a challenge under the number that a track gives it.
    OpenTrackChallenge(Rc<Challenge>, usize),
    /// Records a part of the open run, and reports on it until it is saved or cancelled.
    SaveClip(ClipRange, Callback<ClipStatus>),
    CancelClip,
    CloseHandout,
    LeaveTrack,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// Presents from the item with this index on.
    Present(usize),
    /// Opens the item with this index for a learner.
    Study(usize),
    /// Returns to the item with this index after a reload, without opening it.
    Resume(usize),
    /// Presents from the slide that a link names.
    Follow(LinkedSlide),
    Handout,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Dialog {
    /// The tracks, optionally with one from a link or the error in that link.
    Tracks(Option<Result<Track, String>>),
    /// A participant's list, or the error in its address; `None` while it is being downloaded.
    List(Option<Result<Track, String>>),
    Results,
    Export,
    Clip,
    Summary,
    MakeLesson,
    EditLesson,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum LessonUse {
    Present,
    Share,
    /// The storage key of the track; `None` for a new one.
    AddToTrack(Option<String>),
}

/// A diagram that does not follow the open run.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Drawing {
    pub svg: Html,
    /// The time that its countdowns show.
    pub at_ms: Ms,
}

/// Drawings by the index of a track's item and their time.
pub(crate) type Diagrams = BTreeMap<(usize, Ms), Drawing>;

/// The open handout.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Handout {
    pub course: Rc<Course>,
    /// `None` until they are drawn.
    pub diagrams: Option<Rc<Diagrams>>,
}

/// The context value.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Teaching {
    /// Set in presentation mode and while the notes window is open.
    pub position: Option<Rc<Position>>,
    /// The track that is being presented or studied, and the index of its current item.
    pub course: Option<(Rc<Course>, usize)>,
    pub timer: Stopwatch,
    /// The time spent on the track's current item.
    pub item_timer: Stopwatch,
    pub asks_address: bool,
    pub dialog: Option<Dialog>,
    pub is_loading: bool,
    /// The title of a lesson that could not be loaded.
    pub missing_lesson: Option<String>,
    pub handout: Option<Handout>,
    pub is_popup_blocked: bool,
    pub send: Callback<Request>,
}

impl Teaching {
    /// Returns an event handler that sends `request`.
    pub(crate) fn on<E: 'static>(&self, request: Request) -> Callback<E> {
        self.send.reform(move |_| request.clone())
    }
}

/// Returns the teaching context; outside the app, one that ignores requests.
#[hook]
pub fn use_teaching() -> Teaching {
    use_context::<Teaching>().unwrap_or_default()
}
