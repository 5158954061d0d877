//! The root component, which owns the session and performs all state changes. Views send it
//! `crate::app::msg::Msg`s and read `crate::app::frame::Frame`s.

pub(crate) mod actions;
mod build_frame;
pub(crate) mod chunk;
pub(crate) mod comparison;
mod component;
mod course;
mod effects;
mod embed;
mod fetch;
pub(crate) mod focus_view;
pub(crate) mod frame;
pub(crate) mod link;
mod linked_panel;
pub(crate) mod msg;
mod persistence;
pub(crate) mod playground;
mod results;
pub(crate) mod settings;
pub(crate) mod setup;
mod share;
mod slices;
mod startup;
mod step_view;
pub(crate) mod teaching;
mod update;
mod view_state;
mod welcome;
mod worker;

use component::Root;

pub(crate) use worker::run_worker_job;

/// Mounts the application in the `#app` element.
pub(crate) fn mount() {
    crate::web::platform::panic::watch();
    let root = web_sys::window().and_then(|window| window.document()?.get_element_by_id("app"));
    if let Some(root) = root {
        yew::Renderer::<Root>::with_root(root).render();
    }
}
