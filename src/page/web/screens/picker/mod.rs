//! Scenario picker, a popover below the header's scenario button.

#[cfg(target_arch = "wasm32")]
mod popover;

#[cfg(target_arch = "wasm32")]
pub(crate) use popover::Picker;
