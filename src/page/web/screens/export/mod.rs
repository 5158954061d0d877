//! Export of the diagram as a standalone SVG document, a PNG image or a GIF clip.

#[cfg(target_arch = "wasm32")]
mod capture;
#[cfg(target_arch = "wasm32")]
mod clip;
#[cfg(target_arch = "wasm32")]
mod clip_form;
#[cfg(target_arch = "wasm32")]
mod dialog;
mod gif;
#[cfg(target_arch = "wasm32")]
mod png;
#[cfg(target_arch = "wasm32")]
mod recorder;
#[cfg(target_arch = "wasm32")]
pub(crate) mod sequence;
mod svg;

#[cfg(target_arch = "wasm32")]
pub(crate) use clip::ClipWriter;
#[cfg(target_arch = "wasm32")]
pub(crate) use clip_form::{ClipForm, ClipText};
#[cfg(target_arch = "wasm32")]
pub(crate) use dialog::ExportForm;
#[cfg(target_arch = "wasm32")]
pub(crate) use svg::file_stem;
