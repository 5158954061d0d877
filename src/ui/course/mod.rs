//! The course page: Continue, the core course, and the library with its search.

mod continue_card;
mod lessons;
mod library;
mod links;
mod page;

pub(crate) use links::{CourseLink, TeachButton};
pub(crate) use page::CoursePage;
