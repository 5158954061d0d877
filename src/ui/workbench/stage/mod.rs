//! The lag map above the diagram of a large topic, and the released names of the stage.

#[cfg(target_arch = "wasm32")]
mod lag_map;
#[cfg_attr(
    not(target_arch = "wasm32"),
    allow(dead_code, reason = "drawn in the page, tested here")
)]
pub(crate) mod text_width;

#[cfg(target_arch = "wasm32")]
pub use crate::compat::components::{narration::Narration, stage::Stage};
#[cfg(target_arch = "wasm32")]
pub use crate::ui::last_event::last_sentence;
#[cfg(target_arch = "wasm32")]
pub(crate) use lag_map::LagMap;

#[doc(hidden)]
pub use crate::compat::stage::*;

/// With more queues, the stage has a lag map.
#[cfg(target_arch = "wasm32")]
pub(crate) const MAX_LANES: usize = 12;
