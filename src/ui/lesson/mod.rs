//! The screen of a lesson, also called the focus view: one large diagram and one caption.

mod caption;
mod exercise;
mod header;
mod navigation;
mod page;
mod takeaway;
mod timeline;

pub(crate) use exercise::Exercise;
pub(crate) use navigation::replay_icon;
pub(crate) use page::FocusPage;
pub(crate) use takeaway::Takeaway;
pub(crate) use timeline::Timeline;
