//! View models checked against scenarios and conformance cases.

mod itinerary;
mod processed;
mod routing;
mod stage;
