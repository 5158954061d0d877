//! The workbench: a timeline, a side panel and comparisons, around the diagram of any run.

#[cfg(target_arch = "wasm32")]
pub mod bottom_sheet;
#[cfg(target_arch = "wasm32")]
pub mod comparison;
#[cfg(target_arch = "wasm32")]
pub mod focused_queue;
#[cfg(target_arch = "wasm32")]
pub mod panel;
#[cfg(target_arch = "wasm32")]
mod regions;
#[cfg(target_arch = "wasm32")]
pub mod splitter;
#[cfg(target_arch = "wasm32")]
mod text;
pub mod timeline;
#[cfg(target_arch = "wasm32")]
pub mod verdicts;

#[cfg(target_arch = "wasm32")]
pub(crate) use {regions::regions, text::WorkbenchText};

/// With more queues, Charts has a lag map.
pub(crate) const MAX_LANES: usize = 12;
