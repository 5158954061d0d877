//! The focus view: one large diagram and one caption.
//!
//! `scene` decides what a state of the run shows, and `layout` turns that into positioned shapes.
//! Both are independent of the browser. The other modules are Yew components.

mod contrast;
mod layout;
mod scene;
#[cfg(test)]
mod tests;
mod text;

#[cfg(target_arch = "wasm32")]
mod caption;
#[cfg(target_arch = "wasm32")]
mod clicks;
#[cfg(target_arch = "wasm32")]
mod details;
#[cfg(target_arch = "wasm32")]
mod diagram;
#[cfg(target_arch = "wasm32")]
mod drawing;
#[cfg(target_arch = "wasm32")]
mod exercise;
#[cfg(target_arch = "wasm32")]
mod header;
#[cfg(target_arch = "wasm32")]
mod lifecycle;
#[cfg(target_arch = "wasm32")]
mod look_inside;
#[cfg(target_arch = "wasm32")]
mod marks;
#[cfg(target_arch = "wasm32")]
mod navigation;
#[cfg(target_arch = "wasm32")]
mod overlay;
#[cfg(target_arch = "wasm32")]
mod page;
#[cfg(target_arch = "wasm32")]
mod playground;
#[cfg(target_arch = "wasm32")]
mod prose;
#[cfg(target_arch = "wasm32")]
mod scrolling;
#[cfg(target_arch = "wasm32")]
mod shapes;
#[cfg(target_arch = "wasm32")]
mod tabs;
#[cfg(target_arch = "wasm32")]
mod takeaway;
#[cfg(target_arch = "wasm32")]
mod time_chart;

#[cfg(target_arch = "wasm32")]
pub(crate) use {
    diagram::still, diagram::Diagram, diagram::Workbench, exercise::Exercise, header::ScreenButton,
    layout::install_rows, layout::Picture, look_inside::OpenButton, marks::marks, overlay::Overlay,
    page::FocusPage, playground::Controls, playground::ControlsProps, playground::PlaygroundPage,
    takeaway::Takeaway, text::state_name, text::DiagramText,
};
