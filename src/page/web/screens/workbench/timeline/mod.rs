//! Timeline of each queue's history under a shared ruler.
//!
//! Yew renders sheets that are wider than the viewport, and only when their content changes. Each
//! animation frame positions the sheets, the playhead and the cover that hides the future.

#[cfg(target_arch = "wasm32")]
mod comparison;
#[cfg(target_arch = "wasm32")]
mod component;
pub(crate) mod geometry;
#[cfg(target_arch = "wasm32")]
mod heading;
#[cfg(target_arch = "wasm32")]
pub(crate) mod marks;
#[cfg(target_arch = "wasm32")]
mod minimap;
#[cfg(target_arch = "wasm32")]
mod outages;
#[cfg(target_arch = "wasm32")]
mod paint;
#[cfg(target_arch = "wasm32")]
mod pointer;
#[cfg(target_arch = "wasm32")]
mod row;
#[cfg(target_arch = "wasm32")]
mod rows;
#[cfg(target_arch = "wasm32")]
mod ruler;
#[cfg(target_arch = "wasm32")]
mod size;
pub(crate) mod text;

#[cfg(target_arch = "wasm32")]
pub(crate) use component::Timeline;

/// The visible window, shared by the component, the pointer handlers and the paint loop.
#[cfg(target_arch = "wasm32")]
pub(crate) type SharedView = std::rc::Rc<std::cell::RefCell<geometry::View>>;
