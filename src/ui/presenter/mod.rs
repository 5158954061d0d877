//! Presentation mode: its title bar, the screens between lessons, and the notes window.

mod bar;
mod fit;
mod labels;
mod notes;
mod stage;
mod timer;

use web_sys::KeyboardEvent;

pub use bar::PresenterBar;
pub use labels::lesson_count;
pub use notes::Notes;
pub use stage::PresenterStage;

use crate::state::teaching::context::Request;

/// Returns the request for a key that a presentation clicker sends.
pub fn slide_key(event: &KeyboardEvent) -> Option<Request> {
    match event.key().as_str() {
        _ if event.ctrl_key() || event.meta_key() || event.alt_key() => None,
        "PageDown" => Some(Request::Next),
        "PageUp" => Some(Request::Previous),
        _ => None,
    }
}
