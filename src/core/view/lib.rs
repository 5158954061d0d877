//! View models: pure projections from the simulation state and its facts to the data that the page
//! displays. Pixel layout is left to the page.

pub mod actions;
pub mod charts;
pub mod client_log;
pub mod compare;
pub mod diagram;
pub mod history;
pub mod itinerary;
pub(crate) mod known_queues;
pub mod legend_states;
pub mod lifecycle;
pub mod log;
mod log_pop;
pub mod log_search;
pub mod pool;
pub mod resize;
pub mod scheduled;
pub mod sequence;
#[cfg(test)]
mod test_runs;
pub mod timeline;
