//! Browser services: animation frames, painting, storage, clipboard, media queries and workers.

pub mod animation_frame;
pub mod body_attributes;
pub mod clipboard;
pub(crate) mod embed;
pub mod flush_render;
pub mod media;
pub mod paint;
pub mod panic;
pub mod popup;
pub mod real_time;
pub mod storage;
pub(crate) mod viewport;
pub mod worker;
