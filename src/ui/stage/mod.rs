//! The stage: the SVG diagram of producers, queues and consumers. Yew renders its structure; token
//! positions, rings and countdowns are painted per animation frame.
//!
//! Terms used in this module:
//! - lane: one queue; slot: one record in it; strip: a queue drawn as a heat map
//! - token: one copy of a message; carrier: the SVG group that scrolls a lane's tokens
//! - traveller: a token between two stations of its itinerary
//! - port: the routing of one message group to its queue
//! - gate: a queue's lock, or its POP ordering block
//! - shelf: the delay levels; tray: the dead-letter queue

pub mod alternatives;
pub mod keyboard;
pub mod layout;
pub mod route;
pub mod svg;

#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code, reason = "used in the page, tested here"))]
mod topic_type;
#[cfg_attr(
    not(target_arch = "wasm32"),
    allow(unused_imports, reason = "used in the page, tested here")
)]
pub(crate) use topic_type::type_name;

#[cfg(target_arch = "wasm32")]
mod accessible_list;
#[cfg(target_arch = "wasm32")]
mod bus;
#[cfg(target_arch = "wasm32")]
mod carriers;
#[cfg(target_arch = "wasm32")]
mod commit_log;
#[cfg(target_arch = "wasm32")]
mod component;
#[cfg(target_arch = "wasm32")]
mod consumer;
#[cfg(target_arch = "wasm32")]
mod delay_shelf;
#[cfg(target_arch = "wasm32")]
mod flow_wires;
#[cfg(target_arch = "wasm32")]
mod groups;
#[cfg(target_arch = "wasm32")]
mod grpc;
#[cfg(target_arch = "wasm32")]
mod headings;
#[cfg(target_arch = "wasm32")]
mod lane;
#[cfg(target_arch = "wasm32")]
mod leg_path;
#[cfg(target_arch = "wasm32")]
mod legend;
#[cfg(target_arch = "wasm32")]
mod lock_gate;
#[cfg(target_arch = "wasm32")]
mod marker;
#[cfg(target_arch = "wasm32")]
mod narration;
#[cfg(target_arch = "wasm32")]
mod overview;
#[cfg(target_arch = "wasm32")]
mod phone;
#[cfg(target_arch = "wasm32")]
mod pool;
#[cfg(target_arch = "wasm32")]
mod processed;
#[cfg(target_arch = "wasm32")]
mod producer;
#[cfg(target_arch = "wasm32")]
mod rests;
#[cfg(target_arch = "wasm32")]
mod scroll;
#[cfg(target_arch = "wasm32")]
mod slide;
#[cfg(target_arch = "wasm32")]
mod strips;
#[cfg_attr(
    not(target_arch = "wasm32"),
    allow(dead_code, reason = "drawn in the page, tested here")
)]
pub(crate) mod text_width;
#[cfg(target_arch = "wasm32")]
mod tokens;
#[cfg(target_arch = "wasm32")]
mod travellers;
#[cfg(target_arch = "wasm32")]
mod used_parts;

#[cfg(target_arch = "wasm32")]
pub use component::Stage;
#[cfg(target_arch = "wasm32")]
pub use lane::resting;
#[cfg(target_arch = "wasm32")]
pub use narration::{last_sentence, Narration};
#[cfg(target_arch = "wasm32")]
pub use tokens::state as token_state;
#[cfg(target_arch = "wasm32")]
pub(crate) use {
    accessible_list::AccessibleList,
    component::{select_by_arrow, use_size},
    marker::skipping,
    narration::drawn_sentence,
    travellers::{travelling_state, use_travellers, Traveller},
};

#[doc(hidden)]
pub use crate::compat::ui::stage::*;

/// Returns the top-left corner of the nth dead letter, relative to the tray.
pub fn tray_place(nth: u32) -> (f64, f64) {
    let (column, row) = (f64::from(nth % 4), f64::from(nth / 4));
    (12.0 + 40.0 * column, 52.0 + 26.0 * row)
}

/// Calls `work` with the token positions of a view.
#[cfg(target_arch = "wasm32")]
fn with_routes<T>(
    view: &lockstep_view::stage::StageView,
    layout: &layout::Layout,
    work: impl FnOnce(&route::Routes<'_>) -> T,
) -> T {
    let row = |lane, client| consumer::row_rect(layout, view, lane, client);
    let levels = layout.shelf.map(|rect| delay_shelf::columns(&view.shelf, &rect));
    work(&route::Routes { view, layout, row: &row, levels: &levels.unwrap_or_default() })
}
