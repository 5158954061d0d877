//! Case parsing, comparison, reporting and simulation set-up for the drivers.

pub(super) mod answer;
pub(super) mod case;
pub(super) mod fixture;
pub(super) mod pop_fixture;
pub(super) mod popper;
pub(super) mod report;
pub(super) mod run;
pub(super) mod sender;
pub(super) mod version;
