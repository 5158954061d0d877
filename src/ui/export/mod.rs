//! Export of the diagram as a standalone SVG document or a PNG image.

#[cfg(target_arch = "wasm32")]
mod capture;
#[cfg(target_arch = "wasm32")]
mod dialog;
#[cfg(target_arch = "wasm32")]
mod png;
#[cfg(target_arch = "wasm32")]
pub(crate) mod sequence;
mod svg;

#[cfg(target_arch = "wasm32")]
pub use dialog::ExportForm;
#[cfg(target_arch = "wasm32")]
pub use svg::file_stem;
