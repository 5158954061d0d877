//! The released names of the stage.

#[cfg_attr(
    not(target_arch = "wasm32"),
    allow(dead_code, reason = "drawn in the page, tested here")
)]
pub(crate) mod text_width;

#[cfg(target_arch = "wasm32")]
pub use crate::ui::last_event::last_sentence;

#[doc(hidden)]
pub use crate::compat::stage::*;

/// With more queues, Charts has a lag map.
#[cfg(target_arch = "wasm32")]
pub(crate) const MAX_LANES: usize = 12;
