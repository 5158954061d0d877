//! Presentation mode: the slides of text and the notes window.

mod address;
mod address_dialog;
mod card;
pub(crate) mod controls_text;
mod countdown;
pub(crate) mod drawing;
mod labels;
mod notes;
mod picker;
mod preview;
mod screen;
mod still;
mod text;
mod timer;

use web_sys::KeyboardEvent;

pub(crate) use address::{
    audience_address, challenge_address, is_local, lacks_address, must_ask_address, readable,
    slide_address, track_link, web_address, with_list,
};
pub(crate) use address_dialog::{AddressButton, AddressDialog};
pub(crate) use countdown::Countdown;
pub(crate) use labels::{switched, track_heading};
pub(crate) use notes::Notes;
pub(crate) use picker::SlidePicker;
pub(crate) use screen::PresenterScreen;
pub(crate) use still::{Props as StillProps, Still};
pub(crate) use text::WorkshopText;

use crate::app::teaching::context::Request;

/// Returns the request for a key that changes the slide.
pub(crate) fn slide_key(event: &KeyboardEvent) -> Option<Request> {
    match event.key().as_str() {
        _ if event.ctrl_key() || event.meta_key() || event.alt_key() => None,
        "ArrowRight" | "ArrowLeft" if event.shift_key() => None,
        "PageDown" | "ArrowRight" => Some(Request::Next),
        "PageUp" | "ArrowLeft" => Some(Request::Previous),
        _ => None,
    }
}
