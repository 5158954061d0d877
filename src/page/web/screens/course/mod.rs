//! The course page: the search, Continue, the core course, the challenges and the library.

mod challenges;
mod continue_card;
mod filter;
mod lessons;
mod library;
mod links;
mod page;
mod search;
mod search_results;

pub(crate) use challenges::Challenges;
pub(crate) use links::{CourseLink, TeachButton, follow};
pub(crate) use page::CoursePage;
pub(crate) use search_results::{Props as SearchProps, SearchResults};
