//! On-demand loading of lesson sources from the page's `lessons/` directory.

use std::cell::Cell;
use std::rc::Rc;

use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use yew::Callback;

use crate::app::msg::{Against, Msg, Notice, Start, With};
use crate::lesson::scenario::{FIRST, FIRST_TEXT};

/// Counter that identifies the latest request. Responses arrive in any order; one that arrives
/// after another scenario was requested or opened is discarded.
#[derive(Default)]
pub(super) struct LatestRequest {
    number: Rc<Cell<u32>>,
    is_pending: Rc<Cell<bool>>,
}

impl LatestRequest {
    /// Invalidates the requests in flight.
    pub(crate) fn forget(&self) {
        self.number.set(self.number.get().wrapping_add(1));
        self.is_pending.set(false);
    }

    pub(crate) fn is_pending(&self) -> bool {
        self.is_pending.get()
    }

    /// Starts a request. The returned closure ends it, and reports whether it is still the latest.
    fn ask(&self) -> impl Fn() -> bool + 'static {
        self.forget();
        self.is_pending.set(true);

        let own = self.number.get();
        let latest = Rc::clone(&self.number);
        let is_pending = Rc::clone(&self.is_pending);
        move || {
            let is_latest = latest.get() == own;
            if is_latest {
                is_pending.set(false);
            }
            is_latest
        }
    }
}

/// Fetches a lesson and opens it. On failure the current run stays open.
pub(super) fn fetch_lesson(
    request: &LatestRequest,
    on: &Callback<Msg>,
    id: Rc<str>,
    at: Option<Start>,
    with: Option<With>,
) {
    fetch(request, on, id, move |id, text| match text {
        Some(text) => Msg::Opened { id, text, at, with },
        None => Msg::Notice(Notice::NoLesson(id)),
    });
}

/// Fetches the lesson that `text` is an edit of, then opens `text`.
pub(super) fn fetch_edited_lesson(
    request: &LatestRequest,
    on: &Callback<Msg>,
    id: Rc<str>,
    text: Rc<str>,
    (at, with): (Option<Start>, Option<With>),
) {
    fetch(request, on, id, move |id, lesson| {
        let lesson = lesson.map(|lesson| (id, lesson));
        Msg::Changed { lesson, text, at, with }
    });
}

/// Fetches a lesson and compares the current run with it.
pub(super) fn fetch_comparison(request: &LatestRequest, on: &Callback<Msg>, id: Rc<str>) {
    fetch(request, on, id, |id, text| match text {
        Some(text) => Msg::Beside(Against::Lesson(id), text),
        None => Msg::Notice(Notice::NoLesson(id)),
    });
}

/// Fetches a lesson and emits `message`, unless a newer request has superseded this one.
fn fetch(
    request: &LatestRequest,
    on: &Callback<Msg>,
    id: Rc<str>,
    message: impl FnOnce(Rc<str>, Option<Rc<str>>) -> Msg + 'static,
) {
    let (still, on) = (request.ask(), on.clone());
    yew::platform::spawn_local(async move {
        let text = lesson_text(&id).await;
        if still() {
            on.emit(message(id, text.map(Rc::from)));
        }
    });
}

async fn lesson_text(id: &str) -> Option<String> {
    if id == FIRST {
        return Some(FIRST_TEXT.to_owned());
    }
    fetch_text(&format!("lessons/{id}.scn")).await
}

/// Downloads a file by its path relative to the page.
pub(super) async fn fetch_text(path: &str) -> Option<String> {
    let response = JsFuture::from(web_sys::window()?.fetch_with_str(path)).await.ok()?;
    let response: web_sys::Response = response.dyn_into().ok()?;
    if !response.ok() {
        return None;
    }
    JsFuture::from(response.text().ok()?).await.ok()?.as_string()
}
