//! The workbench: the diagram with a timeline, a side panel and comparisons.

#[cfg(target_arch = "wasm32")]
pub mod bottom_sheet;
#[cfg(target_arch = "wasm32")]
pub mod comparison;
#[cfg(target_arch = "wasm32")]
pub mod focused_queue;
#[cfg(target_arch = "wasm32")]
pub mod header;
#[cfg(target_arch = "wasm32")]
pub mod panel;
#[cfg(target_arch = "wasm32")]
pub mod splitter;
pub mod stage;
pub mod timeline;
#[cfg(target_arch = "wasm32")]
pub mod transport;
#[cfg(target_arch = "wasm32")]
pub mod verdicts;
