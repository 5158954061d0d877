//! End-to-end tests of the `lockstep` binary. They quote only the command line's own messages; other
//! text is taken from its catalogue or checked by the names, times and codes in it.
#![allow(clippy::unwrap_used, reason = "a test may fail by panic")]

mod agreement;
mod arguments;
mod causes;
mod check;
mod chinese;
mod common;
mod compare;
mod diagnose;
mod docs;
mod exit_codes;
mod explain;
mod explore;
mod fmt;
mod help;
mod import;
mod input;
mod order;
mod output;
mod remedies;
mod run_end;
#[path = "../../../../tests/support/sample.rs"]
mod sample;
mod sending_order;
mod special_settings;
mod spelling;
mod summary;
mod sweep;
mod trace;
mod tutorial;
mod untested;
