//! Projections: pure functions from the world and its facts to what a screen shows. They know
//! no screen; positions in pixels are the page's business.

pub mod actions;
pub mod charts;
pub mod client_log;
pub mod compare;
pub mod history;
pub mod known_queues;
pub mod log;
mod log_pop;
pub mod log_search;
pub mod order;
pub mod routing;
pub mod stage;
pub mod timeline;
