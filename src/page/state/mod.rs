//! Data that components read (`frame`) and send (`msg`). Only the app changes it.
#![cfg_attr(fuzzing, allow(dead_code, unused_imports, reason = "the fuzzer only reads files"))]

#[cfg(any(target_arch = "wasm32", test))]
pub mod actions;
#[cfg(any(target_arch = "wasm32", test, fuzzing))]
pub(crate) mod activity;
pub mod clock;
#[cfg(any(target_arch = "wasm32", test))]
pub(crate) mod code;
#[cfg(any(target_arch = "wasm32", test, fuzzing))]
pub(crate) mod comments;
#[cfg(target_arch = "wasm32")]
pub mod comparison;
#[cfg(any(target_arch = "wasm32", test))]
pub(crate) mod deferred;
pub mod flow;
#[cfg(target_arch = "wasm32")]
pub(crate) mod focus_view;
#[cfg(target_arch = "wasm32")]
pub mod frame;
pub mod guide;
#[cfg(any(test, target_arch = "wasm32", fuzzing))]
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code, reason = "used in the page, tested here"))]
pub(crate) mod history;
#[cfg(any(target_arch = "wasm32", test))]
pub(crate) mod job;
pub mod lesson;
#[cfg(any(target_arch = "wasm32", test, fuzzing))]
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code, reason = "used in the page, tested here"))]
pub(crate) mod luck;
#[cfg(any(target_arch = "wasm32", test, fuzzing))]
pub(crate) mod message;
#[cfg(any(target_arch = "wasm32", test))]
pub(crate) mod motion;
#[cfg(any(target_arch = "wasm32", test))]
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code, reason = "used in the page, tested here"))]
pub mod msg;
#[cfg(any(target_arch = "wasm32", test))]
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code, reason = "used in the page, tested here"))]
pub(crate) mod opened;
#[cfg(any(target_arch = "wasm32", test, fuzzing))]
#[cfg_attr(
    not(target_arch = "wasm32"),
    allow(dead_code, unused_imports, reason = "used in the page, tested here")
)]
pub(crate) mod playground;
#[cfg(any(target_arch = "wasm32", test))]
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code, reason = "used in the page, tested here"))]
pub(crate) mod recent;
#[cfg(any(target_arch = "wasm32", test))]
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code, reason = "used in the page, tested here"))]
pub mod run;
#[cfg(any(target_arch = "wasm32", test))]
pub(crate) mod search;
pub mod seek;
#[cfg(target_arch = "wasm32")]
pub mod selected_violation;
#[cfg(target_arch = "wasm32")]
pub mod settings;
#[cfg(target_arch = "wasm32")]
pub(crate) mod setup;
#[cfg(any(target_arch = "wasm32", test))]
#[cfg_attr(
    not(target_arch = "wasm32"),
    allow(dead_code, unused_imports, reason = "used in the page, tested here")
)]
pub(crate) mod setup_form;
pub mod slice;
#[cfg(any(target_arch = "wasm32", test, fuzzing))]
pub(crate) mod storage;
#[cfg(any(target_arch = "wasm32", test))]
pub(crate) mod system;
#[cfg(any(target_arch = "wasm32", test, fuzzing))]
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code, reason = "used in the page, tested here"))]
pub(crate) mod teaching;
#[cfg(any(target_arch = "wasm32", test))]
pub(crate) mod timeline_stalls;
pub mod trail;
