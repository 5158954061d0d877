//! The released contents of `ui::stage` that the page has elsewhere or no longer uses.
//!
//! [`layout::Layout`], [`route::Routes`] and [`alternatives`] remain for programs that draw a
//! [`lockstep_view::stage::StageView`] themselves. In them, a lane is a queue, a port is the route of a
//! message group, a gate is a lock, the shelf holds the delay levels and the tray the dead letters.

pub mod alternatives;
pub mod layout;
pub mod route;

#[cfg(target_arch = "wasm32")]
pub use super::components::{narration::Narration, stage::Stage};
pub use crate::diagram::{keyboard, svg};
#[cfg(target_arch = "wasm32")]
pub use crate::ui::diagram::{resting, token_state};

pub mod arrows {
    pub use crate::diagram::keyboard::{moved, Arrow};
}

pub mod shows {
    pub use super::alternatives::Alternatives as Shows;
}

/// Returns the top-left corner of the nth dead letter, relative to the tray.
pub fn tray_place(nth: u32) -> (f64, f64) {
    let (column, row) = (f64::from(nth % 4), f64::from(nth / 4));
    (12.0 + 40.0 * column, 52.0 + 26.0 * row)
}
