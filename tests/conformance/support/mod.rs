//! Case parsing, comparison, reporting and simulation set-up for the drivers.

pub mod answer;
pub mod case;
pub mod pop_stage;
pub mod popper;
pub mod report;
pub mod run;
pub mod sender;
pub mod stage;
pub mod version;
