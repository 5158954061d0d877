//! The stage: the workbench's diagram with its overview, legend and narration.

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

/// With more queues, the stage has a lag map.
#[cfg(target_arch = "wasm32")]
pub(crate) const MAX_LANES: usize = 12;
/// Below this width, in CSS px, the stage is arranged for a phone.
#[cfg(target_arch = "wasm32")]
pub(crate) const PHONE_WIDTH: f64 = 600.0;
