//! Yew function components that render a `crate::state::frame::Frame` and emit
//! `crate::state::msg::Msg`s. Geometry code is browser-independent and tested natively.

#[cfg(target_arch = "wasm32")]
pub(crate) mod actions;
#[cfg(target_arch = "wasm32")]
pub(crate) mod code;
#[cfg(target_arch = "wasm32")]
mod copy;
#[cfg(target_arch = "wasm32")]
pub(crate) mod course;
#[cfg(target_arch = "wasm32")]
mod deferred;
#[cfg(target_arch = "wasm32")]
pub(crate) mod diagram;
#[cfg(target_arch = "wasm32")]
mod dialog;
#[cfg(target_arch = "wasm32")]
mod download;
#[cfg(target_arch = "wasm32")]
pub(crate) mod draw;
#[cfg(target_arch = "wasm32")]
mod element_width;
#[cfg(target_arch = "wasm32")]
pub(crate) mod embed;
pub(crate) mod export;
#[cfg(target_arch = "wasm32")]
pub(crate) mod focus;
#[cfg(target_arch = "wasm32")]
pub(crate) mod glossary;
pub(crate) mod highlight;
#[cfg(target_arch = "wasm32")]
pub(crate) mod icon;
#[cfg(target_arch = "wasm32")]
mod job;
#[cfg(target_arch = "wasm32")]
pub(crate) mod keys;
pub(crate) mod keys_text;
#[cfg(target_arch = "wasm32")]
pub(crate) mod labels;
#[cfg(target_arch = "wasm32")]
pub(crate) mod last_event;
#[cfg(target_arch = "wasm32")]
pub(crate) mod lazy;
#[cfg(target_arch = "wasm32")]
pub(crate) mod lesson;
#[cfg(target_arch = "wasm32")]
mod lesson_form;
#[cfg(target_arch = "wasm32")]
pub(crate) mod notice;
pub(crate) mod offline_text;
#[cfg(target_arch = "wasm32")]
pub(crate) mod page_header;
pub(crate) mod picker;
#[cfg(target_arch = "wasm32")]
pub(crate) mod playground;
pub(crate) mod plot;
#[cfg(target_arch = "wasm32")]
pub(crate) mod presenter;
#[cfg(target_arch = "wasm32")]
pub(crate) mod progress;
pub(crate) mod progress_text;
#[cfg(target_arch = "wasm32")]
mod prose;
#[cfg(target_arch = "wasm32")]
pub(crate) mod results;
#[cfg(target_arch = "wasm32")]
pub(crate) mod run_page;
#[cfg(target_arch = "wasm32")]
mod screen_terms;
#[cfg(target_arch = "wasm32")]
pub(crate) mod select;
#[cfg(target_arch = "wasm32")]
pub(crate) mod setup;
#[cfg(target_arch = "wasm32")]
pub(crate) mod share;
pub(crate) mod shell_text;
#[cfg(target_arch = "wasm32")]
pub(crate) mod storage;
pub(crate) mod text_width;
#[cfg(target_arch = "wasm32")]
mod time_slider;
#[cfg(target_arch = "wasm32")]
pub(crate) mod token;
#[cfg(target_arch = "wasm32")]
pub(crate) mod track;
#[cfg(target_arch = "wasm32")]
pub(crate) mod welcome;
pub(crate) mod workbench;
