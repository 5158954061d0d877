//! The teaching state and requests, which components reach through a Yew context.

use std::collections::BTreeMap;
use std::rc::Rc;

use lockstep_sim::base::ids::Ms;
use yew::prelude::*;

use super::course::Course;
use super::slides::{Slide, SlideKind};
use super::stopwatch::Stopwatch;
use super::track::{Content, Item, Track};
use crate::state::lesson::scenario::Scenario;

/// A request to the app.
#[derive(Clone, Debug, PartialEq)]
pub enum Request {
    Next,
    Previous,
    /// Goes to a slide of the open lesson, by index.
    GoTo(usize),
    ToggleTimer,
    ResetTimer,
    OpenNotes,
    CloseNotes,
    /// Opens a dialog, or closes it.
    Show(Option<Dialog>),
    /// Loads a track's lessons for a purpose.
    Load(Track, Purpose),
    /// The result of [`Self::Load`]: the course, or the title of a lesson that failed to load.
    Loaded(Result<Rc<Course>, String>, Purpose),
    Drawn(Rc<Diagrams>),
    CloseHandout,
    LeaveTrack,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    Present,
    /// Opens the item with this index for a learner.
    Study(usize),
    /// Returns to the item with this index after a reload, without opening it.
    Resume(usize),
    Handout,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Dialog {
    /// The tracks, optionally with one from a link or the error in that link.
    Tracks(Option<Result<Track, String>>),
    Results,
    Export,
}

/// The position in a presentation.
#[derive(Clone, Debug, PartialEq)]
pub struct Position {
    pub scenario: Rc<Scenario>,
    pub slides: Vec<Slide>,
    /// Index of the current slide.
    pub slide: usize,
    /// The track and the index of its current item, which is past the last one at the end.
    pub course: Option<(Rc<Course>, usize)>,
}

/// A screen that covers the diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Interlude {
    /// A break, with its length in minutes.
    Break(u32),
    End,
}

impl Position {
    pub fn kind(&self) -> SlideKind {
        self.slides[self.slide].kind
    }

    pub fn interlude(&self) -> Option<Interlude> {
        let (course, index) = self.course.as_ref()?;
        match course.track.items.get(*index) {
            Some(item) if item.content == Content::Break => {
                Some(Interlude::Break(item.planned_minutes()))
            }
            Some(_) => None,
            None => Some(Interlude::End),
        }
    }

    /// Returns the track's item for the open lesson, unless that lesson is a detour.
    pub fn item(&self) -> Option<&Item> {
        let (course, index) = self.course.as_ref()?;
        course.item_of(*index, &self.scenario)
    }

    /// Returns the item that follows the current one.
    pub fn next_item(&self) -> Option<&Item> {
        let (course, index) = self.course.as_ref()?;
        course.track.items.get(index + 1)
    }

    /// Names the position for style sheets and tests: `step-2`, `question-1`, `break`.
    pub fn name(&self) -> String {
        match (self.interlude(), self.kind()) {
            (Some(Interlude::Break(_)), _) => "break".to_owned(),
            (Some(Interlude::End), _) => "end".to_owned(),
            (None, SlideKind::Intro) => "intro".to_owned(),
            (None, SlideKind::Step(index)) => format!("step-{}", index + 1),
            (None, SlideKind::Question(index)) => format!("question-{}", index + 1),
            (None, SlideKind::Answer(index)) => format!("answer-{}", index + 1),
            (None, SlideKind::Outcome) => "outcome".to_owned(),
            (None, SlideKind::Goals) => "goals".to_owned(),
        }
    }
}

/// SVG documents by the index of a track's item and the time that they show.
pub type Diagrams = BTreeMap<(usize, Ms), AttrValue>;

/// The open handout.
#[derive(Clone, Debug, PartialEq)]
pub struct Handout {
    pub course: Rc<Course>,
    /// `None` until they are drawn.
    pub diagrams: Option<Rc<Diagrams>>,
}

/// The context value.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Teaching {
    /// Set in presentation mode and while the notes window is open.
    pub position: Option<Rc<Position>>,
    /// The track that is being presented or studied, and the index of its current item.
    pub course: Option<(Rc<Course>, usize)>,
    pub timer: Stopwatch,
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
    pub fn on<E: 'static>(&self, request: Request) -> Callback<E> {
        self.send.reform(move |_| request.clone())
    }
}

/// Returns the teaching context; outside the app, one that ignores requests.
#[hook]
pub fn use_teaching() -> Teaching {
    use_context::<Teaching>().unwrap_or_default()
}
