//! The stage: the workbench's diagram with its overview, legend and narration.
//!
//! [`layout::Layout`], [`route::Routes`] and [`alternatives`] remain for programs that draw a
//! [`lockstep_view::stage::StageView`] themselves. In them, a lane is a queue, a port is the route of a
//! message group, a gate is a lock, the shelf holds the delay levels and the tray the dead letters.

pub mod alternatives;
pub mod keyboard;
pub mod layout;
pub mod route;

#[cfg(target_arch = "wasm32")]
mod component;
#[cfg(target_arch = "wasm32")]
mod lag_map;
#[cfg(target_arch = "wasm32")]
mod legend;
#[cfg(target_arch = "wasm32")]
mod narration;
#[cfg(target_arch = "wasm32")]
mod overview;
#[cfg_attr(
    not(target_arch = "wasm32"),
    allow(dead_code, reason = "drawn in the page, tested here")
)]
pub(crate) mod text_width;

#[cfg(target_arch = "wasm32")]
pub use component::Stage;
#[cfg(target_arch = "wasm32")]
pub(crate) use narration::{drawn_sentence, install_sentences};
#[cfg(target_arch = "wasm32")]
pub use narration::{last_sentence, Narration};

#[doc(hidden)]
pub use crate::compat::stage::*;

/// Returns the top-left corner of the nth dead letter, relative to the tray.
pub fn tray_place(nth: u32) -> (f64, f64) {
    let (column, row) = (f64::from(nth % 4), f64::from(nth / 4));
    (12.0 + 40.0 * column, 52.0 + 26.0 * row)
}
