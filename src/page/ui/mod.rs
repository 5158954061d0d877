//! Yew function components that render a `crate::state::frame::Frame` and emit
//! `crate::state::msg::Msg`s. Geometry code is browser-independent and tested natively.

#[cfg(target_arch = "wasm32")]
pub mod actions;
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
pub mod draw;
#[cfg(target_arch = "wasm32")]
mod element_width;
#[cfg(target_arch = "wasm32")]
pub(crate) mod embed;
pub(crate) mod export;
#[cfg(target_arch = "wasm32")]
pub mod focus;
#[cfg(target_arch = "wasm32")]
pub mod glossary;
pub mod highlight;
#[cfg(target_arch = "wasm32")]
pub mod icon;
#[cfg(target_arch = "wasm32")]
mod job;
#[cfg(target_arch = "wasm32")]
pub mod keys;
#[cfg(target_arch = "wasm32")]
pub mod labels;
#[cfg(target_arch = "wasm32")]
pub(crate) mod last_event;
#[cfg(target_arch = "wasm32")]
pub(crate) mod lazy;
#[cfg(target_arch = "wasm32")]
pub(crate) mod lesson;
#[cfg(target_arch = "wasm32")]
mod lesson_form;
#[cfg(target_arch = "wasm32")]
pub mod notice;
#[cfg(target_arch = "wasm32")]
pub(crate) mod page_header;
pub mod picker;
#[cfg(target_arch = "wasm32")]
pub(crate) mod playground;
pub mod plot;
#[cfg(target_arch = "wasm32")]
pub(crate) mod presenter;
#[cfg(target_arch = "wasm32")]
pub(crate) mod progress;
#[cfg(target_arch = "wasm32")]
mod prose;
#[cfg(target_arch = "wasm32")]
pub(crate) mod results;
#[cfg(target_arch = "wasm32")]
pub(crate) mod run_page;
#[cfg(target_arch = "wasm32")]
mod screen_terms;
#[cfg(target_arch = "wasm32")]
pub mod select;
#[cfg(target_arch = "wasm32")]
pub(crate) mod setup;
#[cfg(target_arch = "wasm32")]
pub(crate) mod share;
#[cfg(target_arch = "wasm32")]
pub(crate) mod storage;
pub(crate) mod text_width;
#[cfg(target_arch = "wasm32")]
mod time_slider;
#[cfg(target_arch = "wasm32")]
pub mod token;
#[cfg(target_arch = "wasm32")]
pub(crate) mod track;
#[cfg(target_arch = "wasm32")]
pub(crate) mod welcome;
pub(crate) mod workbench;
