//! The root component, which owns the session and performs all state changes. Views send it
//! `crate::state::msg::Msg`s and read `crate::state::frame::Frame`s.

/// Automatic choice of the consumer group that the diagram shows.
pub mod lesson_focus {
    pub use crate::state::lesson::follower::{Follower, Place};
}
pub mod render_schedule;

#[cfg(target_arch = "wasm32")]
pub mod actions;
#[cfg(target_arch = "wasm32")]
mod build_frame;
#[cfg(target_arch = "wasm32")]
pub(crate) mod chunk;
#[cfg(target_arch = "wasm32")]
pub mod comparison;
#[cfg(target_arch = "wasm32")]
mod component;
#[cfg(target_arch = "wasm32")]
mod course;
#[cfg(target_arch = "wasm32")]
mod effects;
#[cfg(target_arch = "wasm32")]
mod embed;
#[cfg(target_arch = "wasm32")]
mod fetch;
#[cfg(target_arch = "wasm32")]
mod focus_view;
#[cfg(target_arch = "wasm32")]
pub mod link;
#[cfg(target_arch = "wasm32")]
mod linked_panel;
#[cfg(target_arch = "wasm32")]
mod persistence;
#[cfg(target_arch = "wasm32")]
mod playground;
#[cfg(target_arch = "wasm32")]
mod public;
#[cfg(target_arch = "wasm32")]
mod results;
#[cfg(target_arch = "wasm32")]
mod setup;
#[cfg(target_arch = "wasm32")]
mod share;
#[cfg(target_arch = "wasm32")]
mod slices;
#[cfg(target_arch = "wasm32")]
mod startup;
#[cfg(target_arch = "wasm32")]
mod step_view;
#[cfg(target_arch = "wasm32")]
mod teaching;
#[cfg(target_arch = "wasm32")]
mod update;
#[cfg(target_arch = "wasm32")]
mod view_state;
#[cfg(target_arch = "wasm32")]
mod welcome;

#[cfg(target_arch = "wasm32")]
use component::Root;
#[cfg(target_arch = "wasm32")]
pub use public::{mount, App};

#[doc(hidden)]
pub use crate::compat::app::*;
#[cfg(target_arch = "wasm32")]
mod worker;
#[cfg(target_arch = "wasm32")]
#[doc(hidden)]
pub use worker::run_worker_job;
