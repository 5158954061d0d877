//! The chunks. With the `split` feature they are WebAssembly modules that are downloaded after the
//! page has started: first the lesson chunk, with rows, open nodes and time charts, and then the main
//! chunk, with all that no step of a lesson needs.
//!
//! The splitter moves everything that only [`CODE`] refers to. The first module therefore reaches
//! the workbench, the tracks and the results through this table and `crate::web::widgets::lazy` alone.

use std::rc::Rc;

use lockstep_core::bench;
use yew::prelude::*;

use super::Root;
use super::component::RootMsg;
use crate::app::focus_view::context as focus_view;
use crate::app::frame::Frame;
use crate::app::playground::context::Playground;
use crate::app::setup::context::Place;
use crate::app::teaching::context as teaching;
use crate::lesson::verdict::Choice;
use crate::web::platform::worker::EncodedJob;
use crate::web::widgets::lazy;
use crate::web::widgets::lazy::Delay;

/// The entry points of the chunk.
pub(super) struct Code {
    /// Runs once in the page, when the chunk has arrived.
    start: fn(&mut Root),
    handle: fn(&mut Root, RootMsg) -> bool,
    pub teaching: fn(&Root, &Rc<Frame>) -> Html,
    pub playground_place: fn(&Root) -> Option<Place>,
    pub playground_context: fn(&Root) -> Option<Playground>,
    pub follow_playground: fn(&mut Root) -> bool,
    pub follow_exercise: fn(&mut Root) -> bool,
    pub follow_track: fn(&mut Root),
    pub compare: fn(&mut Root, f64) -> bool,
    /// Runs a worker's job.
    pub work: fn(&EncodedJob),
    benchmark: fn(now_ms: &dyn Fn() -> f64) -> String,
}

/// The styles of views that only the chunk has.
const STYLES: &str = concat!(
    include_str!("../../../www/styles/workbench.css"),
    include_str!("../../../www/styles/timeline.css"),
    include_str!("../../../www/styles/exercise.css"),
    include_str!("../../../www/styles/lifecycle.css"),
    include_str!("../../../www/styles/lookup.css"),
    include_str!("../../../www/styles/tools.css"),
    include_str!("../../../www/styles/setup.css"),
    include_str!("../../../www/styles/notes.css"),
    include_str!("../../../www/styles/workshop.css"),
    include_str!("../../../www/styles/import.css"),
    include_str!("../../../www/styles/sequence.css"),
    include_str!("../../../www/styles/results.css"),
    include_str!("../../../www/styles/plot.css"),
    include_str!("../../../www/styles/views.css"),
    include_str!("../../../www/styles/tracks.css"),
    include_str!("../../../www/styles/handout.css"),
);

/// Fills the element that keeps their place in the cascade.
fn install_styles() {
    let document = web_sys::window().and_then(|window| window.document());
    if let Some(element) = document.and_then(|document| document.get_element_by_id("chunk-styles"))
    {
        element.set_text_content(Some(STYLES));
    }
}

static CODE: Code = Code {
    start: |root| {
        install_styles();
        lazy::install();
        root.teaching.restore();
    },
    handle: Root::handle_in_chunk,
    teaching: Root::teaching_view,
    playground_place: Root::playground_place,
    playground_context: Root::playground_context,
    follow_playground: Root::follow_playground,
    follow_exercise: Root::follow_exercise,
    follow_track: Root::follow_track,
    compare: Root::compare_in_slice,
    work: super::worker::work,
    benchmark: |now_ms| format!("{}\n{}", bench::run(now_ms), bench::search::run(now_ms)),
};

/// Downloads the chunk. The loader reports the cause of a failure on the console.
#[cfg(feature = "split")]
pub(super) async fn load() -> Option<&'static Code> {
    use wasm_split_helpers::{SplitLoaderError, wasm_split};

    #[wasm_split(chunk, fallible)]
    fn code() -> Result<&'static Code, SplitLoaderError> {
        Ok(&CODE)
    }
    code().await.ok()
}

/// Returns the code of a module that is not split.
#[cfg(not(feature = "split"))]
pub(super) async fn load() -> Option<&'static Code> {
    Some(&CODE)
}

/// Downloads and installs the lesson chunk. After a failure, the main chunk asks for it again.
#[cfg(feature = "split")]
async fn load_lesson_parts() -> bool {
    use wasm_split_helpers::{SplitLoaderError, wasm_split};

    #[wasm_split(lesson, fallible)]
    fn install() -> Result<(), SplitLoaderError> {
        lazy::install_lesson_parts();
        Ok(())
    }
    install().await.is_ok()
}

/// Runs the engine's benchmarks, which only the chunk has, and returns their report.
pub(crate) async fn run_benchmarks(now_ms: &dyn Fn() -> f64) -> Option<String> {
    Some((load().await?.benchmark)(now_ms))
}

/// The root component's view of the chunk.
pub(super) struct Chunk {
    pub code: Option<&'static Code>,
    pub has_failed: bool,
    /// Messages for the chunk that were sent before it arrived.
    waiting: Vec<RootMsg>,
    pub send: Callback<RootMsg>,
}

impl Chunk {
    /// Starts the download, which ends in [`RootMsg::Chunk`].
    pub(crate) fn request(send: Callback<RootMsg>) -> Self {
        let arrive = send.clone();
        yew::platform::spawn_local(async move {
            #[cfg(feature = "split")]
            if load_lesson_parts().await {
                arrive.emit(RootMsg::LessonChunk);
            }
            arrive.emit(RootMsg::Chunk(load().await));
        });
        Self { code: None, has_failed: false, waiting: Vec::new(), send }
    }

    pub(crate) fn is_downloading(&self) -> bool {
        self.code.is_none() && !self.has_failed
    }

    pub(crate) fn has_waiting(&self) -> bool {
        !self.waiting.is_empty()
    }

    /// Drops the waiting messages, which were meant for another scenario.
    pub(crate) fn forget_waiting(&mut self) {
        self.waiting.clear();
    }
}

impl Root {
    pub(super) fn receive_chunk(&mut self, code: Option<&'static Code>) {
        (self.chunk.code, self.chunk.has_failed) = (code, code.is_none());
        if let Some(code) = code {
            (code.start)(self);
            self.chunk.waiting.drain(..).for_each(|msg| self.chunk.send.emit(msg));
        }
    }

    /// Passes a message to the chunk, or sends it again when that arrives. Returns whether to render.
    pub(super) fn send_to_chunk(&mut self, msg: RootMsg) -> bool {
        match self.chunk.code {
            Some(code) => (code.handle)(self, msg),
            None => {
                self.chunk.waiting.push(msg);
                true
            }
        }
    }

    fn handle_in_chunk(&mut self, msg: RootMsg) -> bool {
        match msg {
            RootMsg::Public(msg) => return self.act_in_chunk(msg),
            RootMsg::Focus(focus_view::Request::Solve(is_solved)) => self.solve(is_solved),
            RootMsg::Focus(focus_view::Request::TryOption(index)) => {
                self.choose(Choice::Option(index))
            }
            RootMsg::Focus(focus_view::Request::Slide(seconds)) => self.slide(seconds),
            RootMsg::Focus(focus_view::Request::Vary) => self.vary(),
            RootMsg::Focus(focus_view::Request::OpenPlayground) => self.open_playground(),
            RootMsg::Focus(focus_view::Request::Experiment) => self.open_experiment(),
            RootMsg::Focus(focus_view::Request::WhatIf) => self.start_playground(),
            RootMsg::Focus(focus_view::Request::FixIt(finding)) => self.ask_for_fixes(finding),
            RootMsg::Playground(request) => self.handle_playground(request),
            // A clicker has only these two buttons.
            RootMsg::Teaching(teaching::Request::Next | teaching::Request::Previous)
                if self.play.is_playground() =>
            {
                self.leave_playground();
            }
            RootMsg::Setup(request) => self.handle_setup(request),
            RootMsg::Teaching(request) => self.handle_teaching(request),
            _ => return false,
        }
        true
    }

    /// Renders the state of the download, if the user is waiting for it.
    pub(super) fn chunk_indicator(&self) -> Html {
        let is_wanted = self.wants_workbench()
            || self.shows_playground()
            || self.focus.shared.shows_code
            || self.chunk.has_waiting()
            || lazy::is_wanted(&self.frame, &self.focus.shared);
        let delay = if self.chunk.has_failed { Delay::Failed } else { Delay::Downloading };
        let delay = (self.awaits_link() || is_wanted && self.chunk.code.is_none()).then_some(delay);
        lazy::indicator(delay, self.settings.locale)
    }
}
