//! The root component, which owns the session and performs all state changes. Views send it
//! `crate::state::msg::Msg`s and read `crate::state::frame::Frame`s.

pub(crate) mod actions;
mod build_frame;
pub(crate) mod chunk;
pub(crate) mod comparison;
mod component;
mod course;
mod effects;
mod embed;
mod fetch;
mod focus_view;
pub(crate) mod link;
mod linked_panel;
mod persistence;
mod playground;
mod results;
mod setup;
mod share;
mod slices;
mod startup;
mod step_view;
mod teaching;
mod update;
mod view_state;
mod welcome;
mod worker;

use component::Root;

pub(crate) use worker::run_worker_job;

/// Mounts the application in the `#app` element.
pub(crate) fn mount() {
    crate::platform::panic::watch();
    let root = web_sys::window().and_then(|window| window.document()?.get_element_by_id("app"));
    if let Some(root) = root {
        yew::Renderer::<Root>::with_root(root).render();
    }
}
