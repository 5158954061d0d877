//! The focus view: one large diagram and one caption.

mod caption;
mod clicks;
mod details;
mod diagram;
mod drawing;
mod exercise;
mod header;
mod lifecycle;
mod look_inside;
mod marks;
mod navigation;
mod overlay;
mod page;
mod playground;
mod prose;
mod scrolling;
mod shapes;
mod tabs;
mod takeaway;
mod time_chart;

pub(crate) use {
    diagram::still, diagram::Diagram, diagram::Workbench, exercise::Exercise, header::ScreenButton,
    look_inside::OpenButton, marks::marks, overlay::Overlay, page::FocusPage, playground::Controls,
    playground::ControlsProps, playground::PlaygroundPage, takeaway::Takeaway,
};
