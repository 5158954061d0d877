//! The workbench: a timeline, a side panel and comparisons, around the diagram of any run.

#[cfg(target_arch = "wasm32")]
pub(crate) mod bottom_sheet;
#[cfg(target_arch = "wasm32")]
pub(crate) mod comparison;
#[cfg(target_arch = "wasm32")]
pub(crate) mod focused_queue;
#[cfg(target_arch = "wasm32")]
pub(crate) mod panel;
#[cfg(target_arch = "wasm32")]
mod regions;
#[cfg(target_arch = "wasm32")]
pub(crate) mod splitter;
#[cfg(target_arch = "wasm32")]
mod text;
pub(crate) mod timeline;
#[cfg(target_arch = "wasm32")]
pub(crate) mod verdicts;

#[cfg(target_arch = "wasm32")]
pub(crate) use {regions::regions, text::WorkbenchText};
