//! The browser's side of the page. Its components render a `Frame` and send messages to the app.
//! Geometry and texts are tested natively.

#[cfg(target_arch = "wasm32")]
pub(crate) mod context;
#[cfg(target_arch = "wasm32")]
pub(crate) mod diagram;
#[cfg(target_arch = "wasm32")]
pub(crate) mod measure;
#[cfg(target_arch = "wasm32")]
pub(crate) mod platform;
#[cfg(target_arch = "wasm32")]
pub(crate) mod root;
pub(crate) mod screens;
pub(crate) mod widgets;
