//! View models checked against scenarios and conformance cases.

mod diagram;
mod itinerary;
mod processed;
mod processed_rows;
